"""The commands of every day. Those that need a stream or a terminal use a `Shell`."""
