"""What a plan or a loss does to the data, and how data moves gently."""
