"""Reads and checks the user's inventory."""


class InventoryError(Exception):
    """The inventory cannot be used. The message says why and what to do."""
