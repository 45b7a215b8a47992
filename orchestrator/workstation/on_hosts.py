"""Builds the Workstation, which manages a cluster on bare hosts from the command line.

`Workstation.dependencies` bundles what the reconcile loop needs: the Ansible runner, the state
files and the facts cache. For Kubernetes, see `on_nodes`.
"""

import signal
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from orchestrator import planning, status
from orchestrator.addons import orch_backend
from orchestrator.ansible.arguments import variables
from orchestrator.ansible.launch import Launch
from orchestrator.ansible.passwords import NONE, Passwords
from orchestrator.ansible.processes import Processes
from orchestrator.ansible.run import Runner
from orchestrator.console import signals
from orchestrator.console.progress import ProgressView
from orchestrator.kinds import leaving
from orchestrator.model.applications.access import (
    Access,
    Credentials,
    Granting,
    check_user_exists,
    with_key_needs,
)
from orchestrator.model.applications.store_contents import Contents
from orchestrator.model.daemons.placements import PlacementDecision
from orchestrator.model.disks import device_report
from orchestrator.model.disks.device_report import Listing
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.formats.times import timestamp
from orchestrator.model.manifest import Manifest
from orchestrator.model.mons import endpoints
from orchestrator.model.names import ClusterKey, Fsid, HostName
from orchestrator.model.objects import Child, Children, Objects
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import MoveStep, Plan, Reason, Step
from orchestrator.model.spec import CephCluster
from orchestrator.planning import ok_to_stop
from orchestrator.reconcile import one_round
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.memory import Memory
from orchestrator.report.record import RunRecord, document
from orchestrator.report.recorder import Recorder
from orchestrator.shared.wording import pluralize
from orchestrator.status import format_reason
from orchestrator.stores import files, optional_writes
from orchestrator.workstation import metrics_files


@dataclass(slots=True)
class Interruption:
    """Remembers that Ctrl-C or SIGTERM arrived, so that the run can stop cleanly."""

    event: threading.Event = field(default_factory=threading.Event)
    signal_number: int = 0  # 0 if none has arrived

    def catch_signals(self) -> AbstractContextManager[None]:
        """Catch SIGINT and SIGTERM inside a `with` block."""
        return signals.temporary_handler((signal.SIGINT, signal.SIGTERM), self._record_signal)

    def _record_signal(self, number: int) -> None:
        self.signal_number = number
        self.event.set()

    def sleep(self, seconds: float) -> None:
        """Sleep for the given seconds, but return early if Ctrl-C or SIGTERM arrives."""
        self.event.wait(seconds)


Secrets = Callable[[HostName, Mapping[str, Any]], tuple[Outcome, Mapping[str, Any]]]
"""A function that reads the Ceph credentials of an application. It does this on the given host."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Workstation:
    """Runs commands such as `run` and `plan` for one cluster, from an admin's machine.

    The cluster is described by one manifest and its Ansible inventory.
    """

    cluster: CephCluster
    home: files.Home
    dependencies: one_round.Dependencies
    interruption: Interruption
    recorder: Recorder
    secrets: Secrets | None = None

    def run(self, *, timeout_seconds: float, lock_seconds: float) -> one_round.Result:
        """Change the cluster to match the manifest. Only one run at a time may do this."""
        timeout = WaitLimit(seconds=timeout_seconds, sleep=self.interruption.sleep)
        with files.FileLock(self.home).hold(self.cluster.key), self.interruption.catch_signals():
            self._clear_deleting_status()
            files.store_generation(self.home, self.cluster)
            owner = files.ensure_lock_owner(self.home, self.cluster.key)
            self.dependencies.owner = replace(owner, seconds=lock_seconds)
            self._tolerate_write_errors()
            self.recorder.begin(self.cluster)
            with metrics_files.reporting_before_steps(self.cluster, self.dependencies):
                result = self.recorder.end(converge(self.cluster.key, self.dependencies, timeout))
            result = self._update_orch_backend(result)
            notices = (*result.plan.notices, *self.report_operations(result.facts))
            return replace(result, plan=replace(result.plan, notices=notices))

    def report_operations(self, facts: Facts | None) -> tuple[Reason, ...]:
        """Tell the hosts' Prometheus, if there is one, which operations are still under way.

        Return a notice for each host that was not told.
        """
        if facts is None or self.interruption.event.is_set():
            return ()
        with self.interruption.catch_signals():
            return metrics_files.store_operations(self.cluster, facts, self.dependencies)

    def _update_orch_backend(self, result: one_round.Result) -> one_round.Result:
        """Store a snapshot of the cluster for our `ceph orch` backend, if that is enabled."""
        facts = result.facts
        plan = result.plan
        if not facts or not plan.admin_host or not orch_backend.is_on(facts):
            return result
        if self.interruption.signal_number:
            return result
        objects = Objects(cluster=self.cluster, children=self.dependencies.children(self.cluster))
        records = orch_backend.snapshot(objects, facts, timestamp(self.dependencies.now()))
        storing = variables.for_admin_host(plan.layout, "snapshot.yml", snapshot_records=records)
        outcome = self.apply_unlocked(storing, check=False)
        failure_notices = (
            Reason(code="OrchOutdated", message=f"`ceph orch` was not told of this run: {why}")
            for why in outcome.failures
        )
        return replace(result, plan=replace(plan, notices=(*plan.notices, *failure_notices)))

    def _tolerate_write_errors(self) -> None:
        """Let the run continue if the state files on the workstation cannot be written.

        Otherwise a full disk could stop the run and leave the hosts half changed.
        The state files hold the cluster's status. They also record whether the mons have ever
        reached a quorum.
        """
        dependencies = self.dependencies
        report_error = self.recorder.record_write_error
        if not isinstance(
            dependencies.statuses, optional_writes.Statuses
        ):  # --wait runs many times
            dependencies.statuses = optional_writes.Statuses(dependencies.statuses, report_error)
            dependencies.identities = optional_writes.Identities(
                dependencies.identities, report_error
            )

    def plan(self) -> tuple[Plan, Outcome | None]:
        """Return the plan that `run` would apply now, and the outcome of gathering facts.

        Nothing is changed on the hosts.
        """
        with self.interruption.catch_signals():
            facts, gathering = one_round.get_or_gather_facts(
                self.cluster.key, self.dependencies, self.cluster
            )
            _, plan = one_round.compute_plan(self.cluster, self.dependencies, facts, all_steps=True)
        if not plan.steps:
            return planning.locks.block_if_locked(plan, facts), gathering
        notices = (*planning.locks.foreign_lock_reasons(facts), *plan.notices)
        return replace(plan, notices=notices), gathering

    def request(self, step: Step, *, check: bool = False) -> Outcome:
        """Run a step that stores a user's request, for example to drain an OSD.

        Call `plan()` first, because this method uses the facts that `plan()` caches. The cached
        facts are discarded afterwards, because they may have become outdated while the user was
        asked to confirm.

        This method takes no cluster lock, so it can store or cancel a request during another run.
        """
        facts = self.dependencies.cache.facts.pop(self.cluster.key)
        step_variables = variables.for_step(step, facts, step.fsid or Fsid(""))
        with self.interruption.catch_signals():
            return self.apply_unlocked(step_variables, check=check)

    def store_requests(self, plan: Plan, stored: Sequence[str], removed: Sequence[str]) -> Outcome:
        """Store and remove requests that consist only of a name. No cluster lock is taken."""
        self.dependencies.cache.facts.clear()
        # The document None removes a request.
        documents: dict[str, object] = {**dict.fromkeys(removed), **{name: {} for name in stored}}
        run_variables = variables.for_requests(plan.layout, documents, days=1)
        with self.interruption.catch_signals():
            return self.apply_unlocked(run_variables, check=False)

    def apply_unlocked(self, run_variables: variables.Variables, *, check: bool = False) -> Outcome:
        """Run a playbook beside any other run, without the cluster lock."""
        return self.dependencies.ansible.apply(run_variables, check=check)

    def deletable_resources(self) -> tuple[Children, Outcome | None]:
        """Return the deletable resources (such as pools), and the outcome of gathering facts."""
        with self.interruption.catch_signals():
            facts, gathering = one_round.get_or_gather_facts(
                self.cluster.key, self.dependencies, self.cluster
            )
        objects = Objects(cluster=self.cluster, children=self.dependencies.children(self.cluster))
        return leaving.deletable_resources(objects, facts), gathering

    def dry_run(self) -> tuple[tuple[Step, Outcome], ...]:
        """Run all steps in Ansible's check mode to show their changes."""
        with self.interruption.catch_signals():
            steps = one_round.dry_run(self.cluster.key, self.dependencies)
            return tuple((step, outcome) for _, step, outcome in steps)

    def placements(self, plan: Plan) -> tuple[PlacementDecision, ...]:
        """Explain for each host why it gets daemons, or why it gets none.

        The explanation uses the facts that were gathered for the last plan.
        """
        facts, _ = one_round.get_or_gather_facts(self.cluster.key, self.dependencies, self.cluster)
        return planning.explain(self.cluster.spec, facts, plan)

    def _clear_deleting_status(self) -> None:
        """Clear the cluster's status if it still says "Deleting" after an interrupted deletion.

        That status would be wrong, because the command `run` now sets up the cluster again.
        """
        status = self.dependencies.statuses.get(self.cluster.key)
        if status.get("phase") == "Deleting" and not self.cluster.deleting:
            self.dependencies.statuses.put(self.cluster.key, {})

    def devices(self) -> tuple[Listing, Outcome | None]:
        """Return the data for `orchestrator devices`, and the outcome of gathering facts."""
        with self.interruption.catch_signals():
            facts, gathering = one_round.get_or_gather_facts(
                self.cluster.key, self.dependencies, self.cluster
            )
        # `survey` has the decision for each disk, and `skipped_host_messages` a message for each
        # skipped host. `unmatched` reports the names in the manifest that match no host or device.
        survey, skipped_host_messages = planning.survey(self.cluster.spec, facts)
        unmatched = tuple(planning.unmatched(survey))
        devices = device_report.drop_redundant_volumes(survey.devices)
        listing = Listing(
            devices=devices, skipped_host_messages=skipped_host_messages, unmatched=unmatched
        )
        return listing, gathering

    def credentials(
        self, child: Child[Any], describe_access: Granting
    ) -> tuple[Credentials, Outcome | None]:
        """Read the credentials of a child resource, such as a CephClient.

        `describe_access` returns an `Access`: the resource's user, and in `playbook_variables` the
        variables for the playbook that reads its secrets.

        Returns the credentials and the outcome of the last Ansible run.
        """
        with self.interruption.catch_signals():
            facts, outcome = one_round.get_or_gather_facts(
                self.cluster.key, self.dependencies, self.cluster
            )
            _, plan = one_round.compute_plan(self.cluster, self.dependencies, facts)
            host = plan.admin_host
            if facts.cluster is None or host is None or self.secrets is None:
                reasons = "; ".join(map(format_reason, plan.blocked))
                problem = "the cluster does not answer"
                if reasons:
                    problem += f": {reasons}"
                return Credentials(access=Access(problem=problem)), outcome
            objects = Objects(
                cluster=self.cluster, children=self.dependencies.children(self.cluster)
            )
            access = check_user_exists(describe_access(child, objects, facts), facts.cluster)
            if access.problem or not access.user:
                return Credentials(access=access), outcome
            if problem := _why_keys_are_unreadable(access, facts.cluster):
                return Credentials(access=Access(problem=problem)), outcome
            outcome, secrets = self.secrets(
                host, {"ceph_fsid": facts.cluster.fsid, **access.playbook_variables}
            )
        credentials = Credentials(
            access=with_key_needs(access, facts.cluster),
            fsid=facts.cluster.fsid,
            mon_host=",".join(
                endpoints.address_vector(*endpoints.parse_ip_and_ports(mon.addrs))
                for mon in facts.cluster.mons
            ),
            secrets=secrets.get(access.user, {}),
        )
        return credentials, outcome

    def refresh(self, *, wait_seconds: float) -> Outcome | None:
        """Gather facts and update the status until Ceph is HEALTH_OK or the timeout expires.

        Returns the outcome of the last Ansible run.
        """
        deadline = time.monotonic() + wait_seconds
        with self.interruption.catch_signals():
            while True:
                self.dependencies.cache.facts.pop(self.cluster.key, None)
                outcome = one_round.refresh_status(self.cluster.key, self.dependencies)
                must_stop = time.monotonic() >= deadline or self.interruption.event.is_set()
                if must_stop or self.health() == "HEALTH_OK":
                    return outcome
                self.interruption.sleep(1.0)

    def health(self) -> str:
        stored = self.dependencies.statuses.get(self.cluster.key)
        return str((stored.get("ceph") or {}).get("health", ""))


def _why_keys_are_unreadable(access: Access, cluster: Cluster) -> str:
    """Say why a read of S3 keys would hang, or return "". The mons have all other keys."""
    are_in_pools = access.realm_secret or (access.store and not access.realm.get("external"))
    inactive = ok_to_stop.count_stopped_pgs(ok_to_stop.pgmap(cluster))
    stores = cluster.object_stores
    is_unread = stores.error or stores.stores.get(access.store, Contents()).error
    if not (are_in_pools and inactive and is_unread):
        return ""
    return (
        f"its keys are in a pool that cannot be read, with {pluralize(inactive, 'PG')} inactive; "
        "`orchestrator ceph -- health detail` says why"
    )


def last_status(home: files.Home, key: ClusterKey) -> dict[str, Any]:
    """Return the last stored status of the cluster, with whether a command is at work.

    A killed run leaves an outdated message behind, such as "Configuring Ceph OSDs". In that
    case, the status is corrected to say that no run is active.
    """
    stored = files.StatusFile(home).get(key)
    if not stored:
        return stored
    if files.FileLock(home).is_held(key):
        return status.mark_active_command(stored)
    return status.mark_no_active_run(stored, datetime.now(UTC))


def build_workstation(  # noqa: PLR0913 - the last three are for Ansible
    manifest: Manifest,
    inventories: tuple[Path, ...],
    home: files.Home,
    view: ProgressView,
    passwords: Passwords = NONE,
    *,
    reads_secrets: bool = True,
    head_start: Launch | None = None,
) -> Workstation:
    """Build the Workstation for one cluster.

    If an earlier run was killed, its leftover processes are terminated first. `head_start` is an
    Ansible process that was launched early, to save time.
    """
    Processes(home.cluster_folder(manifest.cluster.key) / "processes").end_leftovers()
    cluster = files.with_generation(home, manifest.cluster)
    interruption = Interruption()
    facts: dict[ClusterKey, Facts] = {}
    recorder = create_recorder(cluster, home, view, lambda: facts.get(cluster.key))
    runner = Runner(
        inventories=inventories,
        artifacts=home.runs(cluster.key),
        on_progress=recorder.on_progress,
        canceled=interruption.event.is_set,
        on_trouble=recorder.record_write_error,
        passwords=passwords,
        reads_secrets=reads_secrets,
        head_start=head_start,
    )

    def on_step(plan: Plan, step: Step) -> None:
        # Remember the admin host, so that a command that pauses this work from another terminal
        # can reach the mons without gathering facts.
        if isinstance(step, MoveStep) or plan.upgrade:
            files.add_hints(home, cluster.key, mon_host=step.admin_host)
        recorder.on_step(plan, step)

    dependencies = one_round.Dependencies(
        specs=files.OneSpec(cluster),
        children=lambda _cluster: manifest.children,
        has_all_children=True,
        statuses=files.StatusFile(home),
        identities=files.IdentityFile(home),
        ansible=runner,
        now=lambda: datetime.now(UTC),
        owner=files.read_lock_owner(home, cluster.key),
        on_step=on_step,
        on_result=view.on_result,
        on_wait=view.on_wait,
        pause=interruption.sleep,
        keeps_records=True,
        remember_seen=partial(files.store_seen_descriptions, home, cluster.key),
        memory=Memory(seen_descriptions=files.seen_descriptions(home, cluster.key)),
        cache=one_round.Cache(facts=facts),
    )
    return Workstation(
        cluster=cluster,
        home=home,
        dependencies=dependencies,
        interruption=interruption,
        recorder=recorder,
        secrets=runner.credentials,
    )


def create_recorder(
    cluster: CephCluster,
    home: files.Home,
    view: ProgressView,
    get_facts: Callable[[], Facts | None],
) -> Recorder:
    """Create the Recorder that writes last-run.json for `orchestrator report`."""

    def write(record: RunRecord) -> None:
        files.LastRunFile(home).put(cluster.key, document(record))

    return Recorder(view, write, lambda: datetime.now(UTC), get_facts)
