"""Decides which hosts get mons, and in which order mons are created, repaired and removed."""
