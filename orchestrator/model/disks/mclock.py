"""The OSD recovery limits that the mClock scheduler controls since Ceph 17."""

OVERRIDE = "osd_mclock_override_recovery_settings"
"""The Ceph option that lets users set their own recovery limits when mClock is in use."""

LIMITS = frozenset(
    {
        "osd_max_backfills",
        "osd_recovery_max_active",
        "osd_recovery_max_active_hdd",
        "osd_recovery_max_active_ssd",
    }
)
"""The Ceph options for recovery limits. Users can set them only while `OVERRIDE` is on.

Otherwise the OSDs remove these options from the mon config database.
"""
