"""The parts of the daily commands that need no cluster."""

import sys

import click
import pytest
from click.testing import CliRunner

from orchestrator.cli import cli
from orchestrator.cli.daily import daemons, logs, zones
from orchestrator.model.disks import smart
from orchestrator.shared.certificates import certificates
from orchestrator.workstation.init import checks
from orchestrator.workstation.procedures import bundle
from orchestrator.workstation.shells.programs import disk
from tests import pem
from tests.fakes import facts


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """Work in a folder that has the default `manifests` and `inventory.yml`, and one more file."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "manifests").mkdir()
    (tmp_path / "inventory.yml").touch()
    (tmp_path / "other.yaml").touch()


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize(
    ("line", "follow", "files"),
    [
        ("osd.1 -f", True, "manifests inventory.yml"),
        ("-f osd.1", True, "manifests inventory.yml"),
        ("osd.1 -f other.yaml", False, "other.yaml"),
        ("osd.1 -f -i other.yaml", True, "other.yaml"),
        ("osd.1 --kubeconfig other.yaml", False, ""),
    ],
)
def test_the_folder_gives_both_options_or_none(line, follow, files):
    """The working folder supplies the defaults for `-f` and `-i` only if neither is given.

    In `logs`, `-f` without a file means follow.
    """
    params = logs.logs.make_context("logs", line.split()).params
    assert params["follow"] is follow
    assert list(map(str, (*params["manifest"], *params["inventories"]))) == files.split()


@pytest.mark.usefixtures("folder")
def test_init_overwrites_nothing():
    done = CliRunner().invoke(cli, ["init", "host.invalid"])
    assert (done.exit_code, "inventory.yml exists" in done.output) == (2, True)


def test_a_clock_that_is_ahead_is_named():
    fast_clock = (
        "import sys, time\nwhile sys.stdin.readline(): print(time.time() + 600, flush=True)"
    )
    # An offset is the lower and upper bound of how many seconds a host's clock is ahead.
    clock_offsets = {"a": (0.0, 0.0), "b": checks.clock_offset([sys.executable, "-c", fast_clock])}
    assert "ahead of a" in next(checks.clock_skew_checks(clock_offsets))
    assert list(checks.clock_skew_checks({"a": (0.0, 0.0), "slow line": (-1.0, 3.0)})) == []


@pytest.mark.parametrize(
    "line",
    [
        'cmd=[{"val": "hunter2", "prefix": "config-key set"}]',
        "cmd=[{prefix=config set, name=x, value=hunter2}]",
        '{"dmcrypt_key": "hunter2"}',
        "GET /a?X-Amz-Signature=hunter2 HTTP/1.1",
        "cannot reach amqp://user:hunter2@broker",
    ],
)
def test_secrets_in_logs_are_cut(line):
    assert "hunter2" not in bundle.without_secrets(line)


@pytest.mark.parametrize(
    "report",
    [
        {"nvme_smart_health_information_log": {"percentage_used": 0, "media_errors": 3}},
        {"scsi_percentage_used_endurance_indicator": 0, "scsi_grown_defect_list": 3},
        {
            "ata_smart_attributes": {"table": [{"id": n, "raw": {"value": 3}} for n in (5, 9)]},
            "ata_device_statistics": {
                "pages": [{"table": [{"name": "Percentage Used Endurance Indicator", "value": 0}]}]
            },
        },
    ],
)
def test_health_and_wear(report):
    """A report without `smart_status` gives nothing. NVMe, SCSI and ATA reports read alike."""
    assert smart.read(report) is None
    assert smart.read({"smart_status": {"passed": True}, **report}) == smart.Smart(
        passed=True, wear=0, defects=3
    )


def test_the_slot_of_an_enclosure_is_lit(tmp_path, monkeypatch):
    monkeypatch.setattr(disk, "BLOCK", tmp_path)
    (slot := tmp_path / "sdzz/device/enclosure_device:Slot 4").mkdir(parents=True)
    (slot / "locate").write_text("0")
    assert (disk.light("on", "/dev/sdzz"), (slot / "locate").read_text()) == ("", "1")


def test_certificates_are_judged():
    """Each Secret's name is a part of the problem expected for it. The name "" has no problem."""
    # `pem.make_tls_secret(days)` is a certificate and its key, with so many of 90 days left.
    good, old = pem.make_tls_secret(9), pem.make_tls_secret(-1)
    secrets = {
        "": {"cert": f"{good['tls.key']}{good['tls.crt']}{old['tls.crt']}".replace("\n", "\r\n")},
        "expired": old,
        "not valid before": pem.make_tls_secret(100),
        "does not fit": {**good, "tls.key": old["tls.key"]},
        "no key": {"tls.crt": good["tls.crt"]},
        "no certificate": {"cert": "/etc/ssl/gateway.pem"},
    }
    problems = {
        words: certificate["problem"] for words, certificate in certificates(secrets).items()
    }
    assert problems[""] == ""
    assert [words for words in secrets if words not in problems[words]] == []


def test_radosgw_admin_guesses_no_store():
    assert "--rgw-zone=a" in zones.of_only_store(["a"], facts.healthy_cluster())
    for stores, words in ((["a", "b"], "--rgw-zone=b"), ([], "no object store")):
        with pytest.raises(click.UsageError, match=words):
            zones.of_only_store(stores, facts.healthy_cluster())


@pytest.mark.parametrize(
    ("unseen_hosts", "text"),
    [((), "there is no daemon osd.0"), (("a",), r"no reachable host .* \(unreachable: a\)")],
)
def test_a_daemon_is_denied_only_if_all_hosts_were_seen(unseen_hosts, text):
    with pytest.raises(click.ClickException, match=text):
        daemons.named([], "osd.0", unseen_hosts)
