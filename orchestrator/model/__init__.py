"""The immutable data types that the whole package uses. Input is parsed into them once."""
