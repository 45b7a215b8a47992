"""Decides which hosts get mgrs, and which modules the mgrs run."""
