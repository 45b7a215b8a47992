"""Where the mgrs are, and which modules they run."""
