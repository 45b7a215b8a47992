"""Reads and checks the user's inventory."""
