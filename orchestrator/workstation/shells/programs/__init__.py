"""Programs that are sent to a host as text. Each stands alone, and runs with Python 3.9."""
