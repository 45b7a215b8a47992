"""Sets up or removes an add-on, which is a service beside Ceph, such as haproxy.

If the add-on's own config check rejects the new files, the old files are restored.
"""

from __future__ import annotations

import json
import socket
import time
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import managed_file, program, records
from ..common.managed_file import HostError, ManagedFile
from ..host import firewall, found_addons
from ..packages import installation
from ..shared import redact
from ..systemd import systemctl
from . import readiness

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_SECONDS = 90.0
_RELOAD_SECONDS = 30.0
_SHORTEST_SECRET = 6


@dataclass(frozen=True)
class Addon:
    """One add-on. `given` has all options of `ceph_addon`, and `entry` is an item of `addons`.

    The keys of `entry` whose names do not explain them:

    - `unit`: the text of the unit file; empty if the add-on consists only of files
    - `given_files`: for each secret file, the name and key of the values in `given["secrets"]` that
      form its content
    - `check`: a command that validates the add-on's files
    - `probe`: a URL at which the add-on must respond
    - `protocol`, `peers`: a further protocol, such as vrrp, and the hosts that may send it
    - `free_address`: a virtual IP that no machine may have yet

    The add-on's state file on the host has the config hash and the digests of the files that we
    wrote last. `records.read` and `found_addons.read_state_file` both read that file.
    """

    entry: Mapping[str, Any]
    given: Mapping[str, Any] = field(repr=False)

    @property
    def name(self) -> str:
        return str(self.entry["name"])

    @property
    def unit(self) -> str:
        return found_addons.unit(self.name)

    def files(self) -> list[ManagedFile]:
        texts = dict(self.entry["files"])
        if self.entry["unit"]:
            texts[f"{systemctl.FOLDER}/{self.unit}"] = self.entry["unit"]
        values = self.given["secrets"]
        files = [
            ManagedFile(path, text, 0o755 if text.startswith("#!") else 0o644)
            for path, text in texts.items()
        ]
        for path, sources in self.entry["given_files"].items():
            text = "".join(f"{values[source['name']][source['key']]}\n" for source in sources)
            files.append(ManagedFile(path, text, 0o400, self.entry["owner"], secret=True))
        return files

    def is_current(self) -> bool:
        """Return whether the add-on matches its state file and `entry`, and its unit runs.

        `entry["record"]` is the hash of the desired config.
        """
        record = records.read(found_addons.KIND, self.name)
        if (
            record.config_hash != self.entry["record"]
            or record.describe_drift()
            or found_addons.missing_programs(self.name)
            or record.files != self._digests()
            or found_addons.unloaded_files(self.name)
        ):
            return False
        unit = systemctl.show([self.unit])[self.unit]
        return not self.entry["unit"] or (unit.active == "active" and unit.enabled)

    def set_up(self) -> None:
        """Install and configure the add-on, wait until it serves, and delete its obsolete files."""
        began = time.time()
        _refuse_used_address(self.entry["free_address"])
        self._install()
        self.open_firewall()
        previous_state = found_addons.read_state_file(self.name)
        changed = managed_file.outdated_files(self.files())
        self._write_or_roll_back(changed)
        # Store a placeholder instead of the config hash until the program has loaded its files.
        # After an interruption, the next run then repeats the setup.
        self._write_state_file("unfinished", {**previous_state.get("files", {}), **self._digests()})
        if self.entry["unit"]:
            path = f"{systemctl.FOLDER}/{self.unit}"
            previous_digest = previous_state.get("files", {}).get(path)
            self._start_and_wait(unit_file_changed=previous_digest != self._digests()[path])
        for path in previous_state.get("files", {}).keys() - self._digests().keys():
            Path(path).unlink(missing_ok=True)
        self._write_state_file(self.entry["record"], self._digests())
        # This comes last, so that after a failure the next plan still names the refused file.
        self._wait_until_loaded(began)

    def open_firewall(self) -> None:
        if self.given["firewall"]:
            firewall.open_ports([f"{port}/tcp" for port in self.entry["ports"]])
            if self.entry["protocol"]:
                firewall.allow_protocol(self.entry["protocol"], self.entry["peers"].values())

    def _install(self) -> None:
        names = self.entry["packages"] if installation.manager_name() else ()
        to_install = installation.missing_packages(names) if names else ()
        if to_install:
            if not self.given["install"]:
                raise HostError(
                    f"{self.name} needs {', '.join(to_install)}, and ceph_packages is unmanaged"
                )
            installation.install_without_starting(
                to_install, self.given["repository"], self.given["release"]
            )

    def _write_or_roll_back(self, files: Sequence[ManagedFile]) -> None:
        old = [replace(file, content=managed_file.read(file.path)) for file in files]
        for file in files:
            managed_file.write(file)
        try:
            if self.entry["check"]:
                program.run(self.entry["check"], _SECONDS)
        except HostError as error:
            for file in old:
                if file.content:
                    managed_file.write(file)
                else:
                    managed_file.remove(Path(file.path))
            output = self._hide_secrets(
                program.last_output_lines(getattr(error, "output", "") or str(error))
            )
            secret_names = {
                source["name"]
                for sources in self.entry["given_files"].values()
                for source in sources
            }
            remedy = "".join(
                f"; it also reads {name} of ceph_secrets" for name in sorted(secret_names)
            )
            raise HostError(
                f"{self.name} was left as it is: {' '.join(output.split())}{remedy}"
            ) from None

    def _start_and_wait(self, *, unit_file_changed: bool) -> None:
        began = time.time()
        systemctl.run("daemon-reload")
        systemctl.run("enable", [self.unit])
        if unit_file_changed or systemctl.show([self.unit])[self.unit].active != "active":
            systemctl.require_next_start([self.unit])
            with suppress(HostError):  # the wait below reports a failure, with the unit's journal
                systemctl.restart([self.unit], seconds=_SECONDS)
        elif "ExecReload=" in self.entry["unit"]:
            systemctl.run("reload", [self.unit])

        def probe() -> readiness.ProbeResult:
            active = systemctl.show([self.unit])[self.unit].active
            problem = f"it is {active}"
            if active == "active":
                problem = found_addons.probe_url(self.entry["probe"])
            return readiness.ProbeResult([problem] if problem else [], return_values={})

        last_probe, __ = readiness.wait_until_ready(probe, _SECONDS)
        if missing := last_probe.missing:
            log = self._hide_secrets(systemctl.journal_tail(self.unit, since=began))
            raise HostError(f"{self.name} does not serve: {missing[0]}\n{log}")

    def _wait_until_loaded(self, began: float) -> None:
        """Wait for the end of a reload. It is only a signal, and the program may refuse a file."""
        last_probe, __ = readiness.wait_until_ready(
            lambda: readiness.ProbeResult(found_addons.unloaded_files(self.name), return_values={}),
            _RELOAD_SECONDS,
        )
        if last_probe.missing:
            log = self._hide_secrets(systemctl.journal_tail(self.unit, since=began))
            raise HostError(
                f"{self.name} keeps its former rules after a reload; "
                f"correct the file that its log names\n{log}"
            )

    def _hide_secrets(self, text: str) -> str:
        """Hide secret values in the program's output, because its errors may quote them."""
        secret_files = [file for file in self.files() if file.secret]
        for file in secret_files:
            for word in file.content.split():
                value = word.strip("\"'[]{},")
                is_key_name = word.endswith(":")
                if not is_key_name and len(value) >= _SHORTEST_SECRET:
                    text = text.replace(value, redact.HIDDEN)
        return text

    def _digests(self) -> dict[str, str]:
        return {file.path: file.sha256 for file in self.files()}

    def _write_state_file(self, config_hash: str, files: Mapping[str, str]) -> None:
        content = {key: self.entry[key] for key in ("peers", "ports", "probe")}
        content |= {
            "record": config_hash,
            "files": files,
            "described": self.given["descriptions"].get(config_hash),
        }
        path = records.state_file_path(found_addons.KIND, self.name)
        managed_file.write(ManagedFile(str(path), json.dumps(content, indent=1), 0o600))


def _refuse_used_address(address: str) -> None:
    """Raise HostError if another machine has the virtual IP.

    We connect to the address only to make the kernel send an ARP request, and then read the
    neighbour table. A machine with a firewall drops the connection, but it still answers ARP.
    """
    if not address:
        return
    program.run(["ip", "neighbour", "flush", address], _SECONDS)
    with suppress(OSError):
        socket.create_connection((address, 9), 1.0).close()
    neighbour_entry = program.run(["ip", "neighbour", "show", address], _SECONDS)
    if "REACHABLE" in neighbour_entry:
        raise HostError(
            f"another machine has the virtual IP ({neighbour_entry.strip()}); choose a free one"
        )


def remove(name: str) -> None:
    """Stop an add-on and remove its files. Its packages and its data are not removed."""
    unit = found_addons.unit(name)
    if systemctl.show([unit])[unit].loaded:
        systemctl.run("disable", [unit], "--now", seconds=2 * _SECONDS)
    for path in found_addons.read_state_file(name).get("files", ()):
        managed_file.remove(Path(path))
    systemctl.run("daemon-reload")
    records.state_file_path(found_addons.KIND, name).unlink()
