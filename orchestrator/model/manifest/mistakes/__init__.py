"""Says where a mistake is, how much it matters, and how to correct it."""
