"""Programs whose source is sent to a host. Each is self-contained, and runs with Python 3.9."""
