"""Devices, volume claims and the OSDs on them."""
