"""Options that the OSDs' scheduler mClock controls since Ceph 17: the limits of recovery."""

OVERRIDE = "osd_mclock_override_recovery_settings"
"""If this option is on, OSDs keep the limits that people set."""

LIMITS = frozenset(
    {
        "osd_max_backfills",
        "osd_recovery_max_active",
        "osd_recovery_max_active_hdd",
        "osd_recovery_max_active_ssd",
    }
)
"""OSDs remove these options from the mons' store, unless OVERRIDE is on."""
