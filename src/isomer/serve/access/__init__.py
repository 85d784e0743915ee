"""Who may use the server: tokens, hosts, proxies and the limits of connections."""
