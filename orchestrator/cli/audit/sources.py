"""Reads a cluster for `audit` and `what-if`: from a report, one host, a pod, or an inventory."""

from __future__ import annotations

import difflib
import shlex
import tempfile
import time
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import click

from orchestrator.ansible.passwords import NONE
from orchestrator.cli import init
from orchestrator.cli.common import ending, folder, options, passwords, texts

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from orchestrator.model.disks.forecast import Forecast
    from orchestrator.model.facts import Cluster, Facts
    from orchestrator.model.names import HostName
    from orchestrator.planning.moves.what_if import Ask
    from orchestrator.workstation import on_hosts

    Query = Callable[[Mapping[str, Any]], Cluster | None]

R = TypeVar("R")

USAGE = (
    "name a cluster: `ceph report | orchestrator {0} -`, `orchestrator {0} root@HOST`, "
    "--kubeconfig, or the inventory with -i"
)
# Seconds to wait before each attempt. After a PG split or a mgr failover, the PGs need a few
# seconds to report their state.
_FORECAST_PAUSE_SECONDS = (0, 5, 10, 15)
_FILE_ENDINGS = (
    ".json",
    ".txt",
    ".log",
    ".gz",
    ".bz2",
    ".xz",
    ".zip",
    ".zst",
    ".tar",
    ".tgz",
    ".yml",
    ".yaml",
)
_UNKNOWN_WITHOUT = {
    "pg ls": "the size of each PG and the fill of each OSD, which are estimated",
    "config dump": "the options for memory and cephx",
    "mgr metadata": "where the mgrs are",
}
"""For each Ceph command, what is unknown if its output is missing."""

_UNVERIFIED_PG_PLACEMENT = (
    "whether the PGs are where they were computed to be: an estimate without num_pg_by_osd"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """The facts of a cluster, and ways to query it.

    - `forecast`: returns a forecast of where the data would be after a described change
    - `unknowns`: texts for the user that say what is not known
    - `unreachable`: those of the `unknowns` that are about an unreachable host, by its name
    - `query`: gathers facts again with a question, such as `{"details": True}`; None if the facts
      are derived from a report
    - `report`: the output of `ceph report`, if the facts are derived from it
    - `has_more_than_report`: whether further Ceph commands have contributed
    """

    name: str
    facts: Facts
    cluster: Cluster
    forecast: Ask
    unknowns: tuple[str, ...] = ()
    unreachable: Mapping[HostName, str] = field(default_factory=dict)
    query: Query | None = None
    report: Mapping[str, Any] | None = None
    has_more_than_report: bool = False


def source_options(command: Callable[..., R]) -> Callable[..., R]:
    """Add the options that name a cluster. The command gets `named`, `ssh_words` and `target`."""
    named = click.argument("named", metavar="[REPORT|[USER@]HOST]", required=False)
    for_ssh = click.option(
        "--ssh-common-args",
        "ssh_words",
        default="",
        help="With a host: more arguments for ssh, such as '-i KEY' or '-J bastion'.",
    )
    return named(for_ssh(options.target_options(command)))


@contextmanager
def open_source(
    named: str | None, ssh_words: str, target: options.Target, *, by_kubectl: bool = False
) -> Iterator[Source]:
    """Yield the cluster that the options name.

    `named` is the command's argument: a report file, `-` for standard input, or `[USER@]HOST`.
    `ssh_words` has further arguments for ssh, and `target` the options -f, -i and --kubeconfig.

    In Kubernetes, `by_kubectl` queries Ceph in an existing pod. Otherwise a Job gathers the facts,
    as it does for a plan.
    """
    from orchestrator.workstation.shells import any_cluster

    if named and folder.is_cluster_on_command_line():
        raise click.UsageError(f"give {named} alone, or -f, -i and --kubeconfig without it")
    if named and folder.is_of_a_cluster(Path(named)):
        raise click.UsageError(f"{named} is a cluster's folder; go there, and omit its name")
    if named:
        yield _of_answers(named, _read_answers(named, ssh_words, target))
    elif target.kubeconfig and by_kubectl:
        namespace = target.namespace or target.operator_namespace
        run_ceph_commands = partial(
            any_cluster.from_pod, target.kubeconfig, target.operator_namespace, namespace
        )
        yield _of_answers("Kubernetes", _run_and_parse(namespace, run_ceph_commands))
    elif target.inventories and not (target.manifest or target.kubeconfig):
        with tempfile.TemporaryDirectory() as scratch:
            yield ending.report_user_errors(_source_from_inventory)(target, Path(scratch))
    else:
        yield ending.report_user_errors(_source_from_manifest)(target)


def _read_answers(named: str, ssh_words: str, target: options.Target) -> dict[str, Any]:
    """Return the output of Ceph's commands, by command: from a report file, or from a host."""
    from orchestrator.cli.audit import report_files
    from orchestrator.workstation.shells import any_cluster

    path = Path(named)
    looks_like_path = "/" in named or path.suffix in _FILE_ENDINGS
    if path == texts.STANDARD_INPUT or path.exists() or looks_like_path:
        return {"report": report_files.read(path)}
    if "@" not in named and (similar_files := _files_like(named)):
        raise click.UsageError(
            f"there is no file {named}; write {similar_files[0]}, or USER@{named} if it is a host"
        )
    login = init.parse_login(named)
    login_passwords = (
        passwords.prompt_for_passwords(target.password_options) if target.password_options else NONE
    )
    return _run_and_parse(
        named, partial(any_cluster.from_host, login, shlex.split(ssh_words), login_passwords)
    )


def _run_and_parse(name: str, run_ceph_commands: Callable[[], str]) -> dict[str, Any]:
    """Run Ceph's commands on a host or in a pod, and return the output of each by command."""
    from orchestrator.cli.audit import report_files
    from orchestrator.workstation.shells import UnreachableError

    try:
        return report_files.split_answers(run_ceph_commands(), name)
    # The normal exit code for this error, 3, means a warning in `audit`.
    except UnreachableError as error:
        raise click.ClickException(str(error)) from None


def _files_like(named: str) -> list[str]:
    """Return existing files that differ from `named` only by a mistyped extension.

    A name without an extension is taken as a host, even if a file has a similar name.
    """
    stem, _, extension = named.rpartition(".")
    endings = difflib.get_close_matches(f".{extension}", _FILE_ENDINGS) if stem else []
    return [stem + suffix for suffix in endings if Path(stem + suffix).is_file()]


def of_report(name: str, report: Mapping[str, Any]) -> Source:
    return _of_answers(name, {"report": report})


def _of_answers(name: str, answers: Mapping[str, Any]) -> Source:
    """Build a Source from `answers`, which maps Ceph commands such as `report` to their output."""
    from orchestrator.ansible import content
    from orchestrator.ansible.results import facts as parsing
    from orchestrator.cli.audit.bundles import UnreadableError
    from orchestrator.model.facts import Facts
    from orchestrator.planning.moves.what_if import OTHER_SERVICES

    try:
        # `module_util` imports Python code of our Ansible collection. `raw` has the facts as JSON.
        report = content.module_util("views.report_view").Report(answers)
        raw = report.facts()
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError) as error:
        raw = {"hosts": {}, "cluster": {"errors": [f"{type(error).__name__}: {error}"]}}
    cluster = parsing.parse_cluster(raw["cluster"])
    if cluster is None or cluster.errors:
        why = "; ".join(cluster.errors if cluster else raw["cluster"]["errors"]) or "its monmap"
        raise UnreadableError(
            f"the report is not understood ({why}); give it as Ceph has printed it"
        )
    # Without the output of `ceph orch ps`, NFS servers and proxies are unknown. `unanswered` lists
    # the parts of the facts that could not be read.
    if not answers.get("orch ps"):
        cluster = replace(cluster, unanswered=(*cluster.failed_queries, OTHER_SERVICES))
    hosts = {host: parsing.parse_host(host, raw_host) for host, raw_host in raw["hosts"].items()}
    facts = _require_osds(Facts(hosts=hosts, cluster=cluster))
    unknowns = [text for command, text in _UNKNOWN_WITHOUT.items() if command not in answers]
    if not answers.get("pg ls") and "num_pg_by_osd" not in answers["report"]:
        unknowns.append(_UNVERIFIED_PG_PLACEMENT)
    return Source(
        name=cluster.fsid if name == "-" else name,
        facts=facts,
        cluster=cluster,
        forecast=lambda question: parsing.parse_forecast(report.ask(question)),
        unknowns=tuple(unknowns),
        report=answers["report"],
        has_more_than_report=len(answers) > 1,
    )


def _source_from_manifest(target: options.Target) -> Source:
    from orchestrator.cli.common import kubernetes, reading, workstations
    from orchestrator.cli.daily import daemons

    if not (target.manifest or kubernetes.is_targeted(target)):
        raise click.UsageError(USAGE.format(click.get_current_context().info_name))
    workstation = workstations.build_workstation(
        target, reading.quiet_progress_view(), reads_secrets=False
    )
    return _source_from_facts(
        str(workstation.cluster.key), daemons.gather_facts(workstation), _make_query(workstation)
    )


def forecaster(workstation: on_hosts.Workstation) -> Ask:
    """Return a function that asks the cluster for a forecast of its data placement."""
    return partial(_forecast_with_retries, _make_query(workstation))


def _make_query(workstation: on_hosts.Workstation) -> Query:
    """Return a function that gathers the cluster's facts with a question about data placement."""
    from orchestrator.reconcile import one_round

    def query(question: Mapping[str, Any]) -> Cluster | None:
        with workstation.interruption.catch_signals():
            return one_round.ask(workstation.dependencies, question)

    return query


def _source_from_inventory(target: options.Target, scratch: Path) -> Source:
    from orchestrator.ansible.results import facts as parsing
    from orchestrator.cli.common import reading
    from orchestrator.model.facts import FactsQuery
    from orchestrator.workstation.without_manifest import Hosts

    login_passwords = passwords.prompt_for_passwords(target.password_options)
    hosts = Hosts(target.inventories, reading.quiet_progress_view(), login_passwords, scratch)

    @ending.report_user_errors
    def query(question: Mapping[str, Any]) -> Cluster | None:
        return parsing.reported_cluster_state(
            hosts.observe(FactsQuery(placement_question=question))
        )

    return _source_from_facts(str(target.inventories[0]), hosts.facts(), query)


def unreachable_texts(facts: Facts, cluster: Cluster) -> dict[HostName, str]:
    """Say of each host that does not answer whether the answers count it as lost already."""
    from orchestrator.model.daemons import roster, survival

    unreachable = [host for host in facts.hosts.values() if not host.reachable]
    # Ceph does not say where a mon or a mgr runs, so it may be on any of these hosts.
    rows = roster.rows(facts) if unreachable else ()
    has_unplaced = any(row.serves and not row.host and row.type != "osd" for row in rows)
    buckets_in_use = {osd.host for osd in cluster.osds if osd.up}
    text_by_host = {}
    for host in unreachable:
        consequence = ", and its daemons are counted as down"
        if has_unplaced or survival.location(host, cluster)["host"] in buckets_in_use:
            consequence = f"; if it is off, add `--lose host/{host.name}` to what-if"
        text_by_host[host.name] = f"{host.name} is unreachable{consequence}"
    return text_by_host


def _source_from_facts(name: str, facts: Facts, query: Query) -> Source:
    if facts.cluster is None:
        raise click.ClickException("Ceph does not answer; see `orchestrator plan`")
    unreachable = unreachable_texts(facts, facts.cluster)
    return Source(
        name=name,
        facts=_require_osds(facts),
        cluster=facts.cluster,
        forecast=partial(_forecast_with_retries, query),
        unknowns=tuple(unreachable.values()),
        unreachable=unreachable,
        query=query,
    )


def with_details(source: Source) -> Source:
    """Add the facts that only the audit needs. A source that is a report has them already."""
    cluster = source.cluster
    unknowns = source.unknowns
    if source.query:
        answer = source.query({"details": True})
        cluster = replace(cluster, details=answer.details) if answer else cluster
        if not cluster.details.date:
            unknowns += (
                "the OSDs' formats, the OSD maps and the tunables, as `ceph report` failed",
            )
    if cluster.details.disks is None:
        unknowns += ("the wear of the disks",)
    return replace(
        source, facts=replace(source.facts, cluster=cluster), cluster=cluster, unknowns=unknowns
    )


def _require_osds(facts: Facts) -> Facts:
    from orchestrator import audit

    if not (facts.cluster and audit.is_known(facts.cluster)):
        raise click.ClickException("Ceph has no OSD, or does not tell its pools")
    return facts


def _forecast_with_retries(query: Query, question: Mapping[str, Any]) -> Forecast:
    from orchestrator.model.disks.forecast import Forecast

    for pause in _FORECAST_PAUSE_SECONDS:
        time.sleep(pause)
        cluster = query(question)
        forecast = cluster.forecast if cluster else None
        if not (forecast and forecast.transient):
            break
    return forecast or Forecast(error="it does not answer", transient=True)
