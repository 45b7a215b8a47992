"""Test the options of a single mgr, which some releases list without the mgr's name.

SHORT is such an entry of `config dump`. STORED has the full names, as the config-key store does.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_dump

OSD = {"section": "osd", "mask": "class:hdd", "name": "osd_max_scrubs", "value": "2"}
SHORT = {"section": "mgr", "mask": "", "name": "mgr/dashboard/ssl_server_port", "value": "8444"}
STORED = {
    "config/mgr/mgr/dashboard/b/ssl_server_port": "8444",
    "config/mgr/mgr/dashboard/ssl_server_port": "8443",
}


class Ceph:
    """A fake client of this Ceph version. `asked` lists the commands that it got."""

    def __init__(self, version, dump):
        self.answers = {
            "config dump": dump,
            "config-key dump": STORED,
            "version": {"version": f"ceph version {version} (0123) quincy (stable)"},
        }
        self.asked = []

    def command(self, prefix, **arguments):
        self.asked.append((prefix, arguments))
        return self.answers[prefix]


@pytest.mark.parametrize("version", ["17.2.6", "18.2.1"])
def test_the_store_gives_the_full_name(version):
    ceph = Ceph(version, [OSD, SHORT, SHORT])
    assert [(option["name"], option["value"]) for option in config_dump.read_options(ceph)] == [
        ("osd_max_scrubs", "2"),
        ("mgr/dashboard/b/ssl_server_port", "8444"),
        ("mgr/dashboard/ssl_server_port", "8443"),
    ]
    assert ceph.asked[-1] == ("config-key dump", {"key": "config/mgr/mgr/"})


@pytest.mark.parametrize("version", ["16.2.15", "19.2.3", "20.2.4"])
def test_other_releases_need_no_correction(version):
    assert config_dump.read_options(Ceph(version, [OSD, SHORT])) == [OSD, SHORT]


def test_the_store_is_not_asked_without_options_of_modules():
    ceph = Ceph("17.2.6", [OSD])
    assert config_dump.read_options(ceph) == [OSD]
    assert ceph.asked == [("config dump", {})]
