"""Values that the whole package uses. They are parsed once, and never change after that."""
