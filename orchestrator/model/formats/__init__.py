"""How durations, quantities, names and lists are written."""
