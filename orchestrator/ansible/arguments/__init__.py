"""Turns a step of the plan into the variables of its roles."""
