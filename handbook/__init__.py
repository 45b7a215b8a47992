"""Makes pages of docs/ from the sources, so that they are always correct."""
