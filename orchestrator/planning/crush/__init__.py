"""Decides where hosts and OSDs are in the CRUSH map."""
