"""The operator as a process: leader election, signals, logs, metrics and the HTTP server."""
