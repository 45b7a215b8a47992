"""Runs `make test`, `make test-more` and `make test-long`.

All but `recording` needs only the standard library, because one of the jobs installs the rest.
"""
