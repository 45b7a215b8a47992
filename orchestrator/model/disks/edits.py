"""Keys that group planned edits of Ceph's maps, so that the forecast can evaluate each group.

The forecast predicts how an edit moves data, and may refuse a group that would do harm. Edits of a
pool use the pool's subject, such as `pool images`, as their key.
"""

NEW, OUT, OF_OSDS = "the new OSDs", "the drain", "the weights and classes of OSDs"
FORCED = {"key": "what is forced", "forced": True}
"""Fields to merge into an edit that the forecast must not refuse."""
