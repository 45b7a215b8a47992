"""Rules for daemons of every type: when a daemon needs a repair, and how it is removed."""
