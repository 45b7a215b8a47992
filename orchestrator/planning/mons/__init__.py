"""Where the mons are, and in which order they are created, repaired and removed."""
