"""What all daemons have: a type, a place, a version, a key and a supervisor."""
