"""Services that hosts run beside their daemons, and the ports that must be open."""
