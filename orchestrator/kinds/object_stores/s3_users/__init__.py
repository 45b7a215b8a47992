"""Plans the users and accounts of an object store, and the Secrets with their keys."""
