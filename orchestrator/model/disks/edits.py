"""The keys by which the forecast groups the edits of Ceph's maps, and evaluates each group.

The edits of a pool have the subject of that pool as their key.
"""

NEW, OUT, OF_OSDS = "the new OSDs", "the drain", "the weights and classes of OSDs"
FORCED = {"key": "what is forced", "forced": True}
"""The start of an edit that no forecast can refuse."""
