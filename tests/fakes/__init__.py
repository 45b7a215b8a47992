"""Fakes for unit tests and property tests. Other tests use the real thing."""
