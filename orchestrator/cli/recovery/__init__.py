"""The commands `backup` and `recover`."""
