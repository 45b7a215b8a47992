"""Tests that share the two small clusters of tests/e2e/small_clusters.py."""
