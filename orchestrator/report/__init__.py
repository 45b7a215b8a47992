"""Makes the HTML page about the last run from notes that the run has left."""
