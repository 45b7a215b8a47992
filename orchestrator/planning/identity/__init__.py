"""Finds out which cluster this is, and which other clusters are on its hosts."""
