"""Turns what a playbook reports into facts, progress and files."""
