"""The routes of the HTTP API, and the checks of what clients send."""
