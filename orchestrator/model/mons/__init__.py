"""The addresses, zones and outages of mons."""
