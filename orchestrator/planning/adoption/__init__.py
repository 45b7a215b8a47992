"""Clusters that somebody else has built: what stays as it was found, and the way back."""
