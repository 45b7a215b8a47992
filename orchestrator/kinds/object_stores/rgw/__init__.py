"""Plans the RGW daemons of an object store, with their options, addresses and Secrets."""
