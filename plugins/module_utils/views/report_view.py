"""Converts the output of `ceph report` into facts, and simulates failures with it.

This runs on the workstation, and works for any Ceph cluster. `answers` has the report, and the
output of any further Ceph commands that could be run. Its keys are the commands, such as `report`
and `pg ls`.
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ..ceph import config_dump
from ..cluster.osds.osd_usage import NEARLY_EMPTY
from ..common.managed_file import HostError
from ..mon import monmap
from ..placement import forecast, losses, placement_view
from ..placement.crush_map import WEIGHT_ONE
from ..placement.dumped_crush import DumpedCrush
from . import audit_details, cluster_view, report_hosts, report_maps

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..placement.maps import Maps

    Json = Mapping[str, Any]

_AUDITED_OPTION_PREFIXES = ("auth_", "cephx_", "osd_memory_target")


class Report:
    """A parsed `ceph report`, as a substitute for the module ceph_host_info.

    `facts` returns facts in that module's format. `ask` answers a what-if query, which has the
    format of that module's option `question`.
    """

    def __init__(self, answers: Json) -> None:
        self._answers, self._report = answers, answers["report"]
        osds = self._report["osdmap"]["osds"]
        reweights = {osd["osd"]: osd["weight"] for osd in osds if osd["weight"] < 1}
        self._crush = DumpedCrush(self._report["crushmap"], reweights)
        self._losses: losses.Losses | None = None

    @placement_view.garbage_collector_paused()
    def facts(self) -> dict[str, Any]:
        errors: list[str] = []
        sections = cluster_view.build_sections(self._as_answers(), errors)
        mons = cluster_view.quorum_facts(monmap.parse_status(dict(self._report)))
        conf = {"conf": {"sections": {"global": self._local_options()}}}
        hosts = {
            name: {**host, **conf}
            for name, host in report_hosts.Hosts(self._answers).facts_by_host.items()
        }
        sections["details"] = audit_details.from_answers(self._answers)
        return {"hosts": hosts, "cluster": {**mons, **sections, "errors": errors}}

    def ask(self, question: Json) -> dict[str, Any]:
        return placement_view.answer_or_error(lambda: self._answer(question))

    def _answer(self, question: Json) -> dict[str, Any]:
        if isinstance(self._maps, HostError):
            raise self._maps
        # A question either has `edits` of the OSD map, or asks what failures would do.
        if "edits" in question:
            return {**forecast.answer(self._maps, question["edits"]), "estimate": self.estimate}
        if ratios := question.get("ratios"):
            simulator = losses.Losses(self._maps.with_ratios(ratios), self._options_of_mons())
        else:
            self._losses = self._losses or losses.Losses(self._maps, self._options_of_mons())
            simulator = self._losses
        answer = simulator.answer(question)
        if "pg ls" not in self._answers:
            # Without `pg ls`, the simulation assumes that any PG may be recovering. The report has
            # the total number of such PGs, so use that as an upper limit.
            for loss in answer["losses"]:
                reported = report_maps.recovering_pg_count(self._report)
                loss["recovering_pgs"] = min(loss["recovering_pgs"], reported)
        return {**answer, "estimate": self.estimate}

    def _options_of_mons(self) -> dict[str, str]:
        stored: dict[str, str] = {}
        for section in ("global", "mon"):  # the later section wins
            for option in self._answers.get(config_dump.COMMAND, ()):
                if option["section"] == section:
                    stored[option["name"]] = option["value"]
        return {**losses.OPTIONS, **stored}

    @cached_property
    def estimate(self) -> str:
        """Why the computed places of the PGs may be wrong, or "" if nothing contradicts them."""
        is_listed = bool(self._answers.get("pg ls"))
        if is_listed or "num_pg_by_osd" not in self._report or isinstance(self._maps, HostError):
            return ""
        return report_maps.pg_count_mismatch(self._maps, self._report)

    @cached_property
    def _maps(self) -> Maps | HostError:
        """The maps that say where each PG is, or the error if they cannot be computed."""
        try:
            return report_maps.read(self._answers, self._crush)
        except HostError as error:
            return error

    def _as_answers(self) -> dict[str, Any]:
        """Derive from the report the output of the Ceph commands that `cluster_view` runs."""
        report = self._report
        states = [
            {"state_name": entry["state"], "count": entry["num"]}
            for entry in report["num_pg_by_state"]
        ]
        return {
            "status": {
                "health": report["health"],
                "pgmap": {"pgs_by_state": states},
                "osdmap": {"num_remapped_pgs": len(report["osdmap"].get("pg_temp", ()))},
                "servicemap": report.get("servicemap", {}),
            },
            "versions": self._versions(),
            "df": self._df(),
            "osd dump": report["osdmap"],
            "osd tree": {"nodes": list(self._nodes())},
            "osd crush rule dump": report["crushmap"]["rules"],
            "fs dump": report["fsmap"],
            cluster_view.USAGE: self._usage(),
            # A report lacks our config-key entry that lists the settings that we manage.
            cluster_view.OWNED_CONFIG: None,
            **self._answers,
        }

    def _nodes(self) -> Iterator[Json]:
        crush = self._crush
        for osd, device_class in crush.classes.items():
            # CRUSH stores weights as fixed-point numbers, in which WEIGHT_ONE stands for 1.0.
            weight = crush.weights.get(osd, 0) / WEIGHT_ONE
            yield {"id": osd, "type": "osd", "device_class": device_class, "crush_weight": weight}
        for bucket in crush.buckets.values():
            if "~" in bucket["name"]:  # the shadow bucket of a device class
                continue
            children = [item["id"] for item in bucket["items"]]
            yield {**bucket, "type": bucket["type_name"], "children": children}

    def _df(self) -> Json:
        names = {pool["pool"]: pool["pool_name"] for pool in self._report["osdmap"]["pools"]}
        total = self._report["osd_sum"]
        pools = [
            {"id": pool["poolid"], "name": names[pool["poolid"]]}
            | {"stats": {"stored": report_maps.stored_bytes(pool), "objects": _objects(pool)}}
            for pool in self._report["pool_stats"]
            if pool["poolid"] in names
        ]
        stats = {"total_bytes": total["kb"] << 10, "total_used_raw_bytes": total["kb_used"] << 10}
        return {"stats": stats, "pools": pools}

    def _usage(self) -> dict[str, dict[str, int]] | None:
        """Return each OSD's size and use: None while the pools are nearly empty, {} if unknown."""
        raw = report_maps.raw_bytes(self._report)
        # Nothing is measured without the output of `osd df`. Then the maps give an estimate.
        used = report_maps.measured_used_bytes(self._answers)
        if not used and raw < NEARLY_EMPTY * (self._report["osd_sum"]["kb"] << 10):
            return None
        if not used and not isinstance(self._maps, HostError):
            used = dict(self._maps.used)
        sizes = report_maps.sizes(self._answers, self._crush)
        return {str(osd): {"size": sizes[osd], "used": used[osd]} for osd in used}

    def _versions(self) -> Json:
        """Count the daemons by version. Of the mons, only the report's author has a version."""
        report = self._report
        up = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["up"]}
        release = report["monmap"].get("min_mon_release_name", "")
        texts = {
            "mon": [f"ceph version {report['version']} ({report['commit']}) {release}"],
            "osd": [
                osd["ceph_version"]
                for osd in report.get("osd_metadata", ())
                if osd["id"] in up and "ceph_version" in osd
            ],
            "rgw": [rgw["metadata"]["ceph_version"] for rgw in report_hosts.gateways(report)],
        }
        texts_by_kind = {
            **texts,
            "overall": [text for versions in texts.values() for text in versions],
        }
        return {
            kind: dict(Counter(versions)) for kind, versions in texts_by_kind.items() if versions
        }

    def _local_options(self) -> dict[str, str]:
        """Return the options that one OSD's ceph.conf overrides. We assume them on all hosts."""
        with suppress(KeyError):
            options = self._answers["config show"]
            local = (option for option in options if option["source"] not in ("default", "mon"))
            return {
                option["name"]: option["value"]
                for option in local
                if option["name"].startswith(_AUDITED_OPTION_PREFIXES)
            }
        return {}


def _objects(stats: Json) -> int:
    return int(stats["stat_sum"]["num_objects"])
