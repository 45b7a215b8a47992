"""Test inventory variables that have the same names as arguments of our roles."""

from orchestrator.ansible.arguments import role_defaults


def test_only_arguments_of_roles_are_reset_to_defaults():
    defaults = role_defaults.defaults_to_restore(
        {
            "osd_restarts": [1],
            "osd_memory_target": 1,
            "mgr_removed_users": ["mgr.x"],
            "osd_up_timeout": 900,
            "daemon_supervisor": "systemd",
            "ceph_labels": {"disk": "fast"},
            "ansible_host": "192.0.2.1",
            "_x": 1,
        }
    )

    assert defaults == {"osd_restarts": [], "mgr_removed_users": []}
