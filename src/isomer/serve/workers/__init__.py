"""The worker processes of the server, and their tasks. Only they open what clients have uploaded."""
