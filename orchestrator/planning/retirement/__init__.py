"""How OSDs and hosts are taken out of service: drained, removed, replaced, or in maintenance."""
