"""Clusters that other tools or people made, for the tests of adoption."""
