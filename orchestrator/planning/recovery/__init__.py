"""Decides whether waiting can bring a quorum back, and if not, which recovery is enough."""
