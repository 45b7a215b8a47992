"""Reads the state of a cluster in Kubernetes and runs the steps of its plan.

For clusters on hosts, `orchestrator.ansible.run` does the same over SSH.
"""

import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import asdict, replace
from functools import cached_property
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from orchestrator.addons import orch_backend
from orchestrator.ansible import private
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes import (
    disk_notes,
    inventory,
    jobs,
    manifest_secrets,
    nodes,
    other_namespaces,
    reports,
    workers,
)
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.cache_renewal import CacheRenewal
from orchestrator.ansible.kubernetes.client_pod import ClientPod
from orchestrator.ansible.kubernetes.disk_notes import NodeState
from orchestrator.ansible.kubernetes.disks import Disks
from orchestrator.ansible.kubernetes.fact_gathering import (
    NEXT_PODS,
    PULSE,
    FactsError,
    FactsReader,
)
from orchestrator.ansible.kubernetes.jobs import JobType
from orchestrator.ansible.kubernetes.mon_search import MonData, MonSearch, recorded_fsid
from orchestrator.ansible.kubernetes.reports import FACTS_PLAYBOOK
from orchestrator.ansible.kubernetes.versions import ImageDetector
from orchestrator.ansible.kubernetes.visits import Visit, VisitorApi
from orchestrator.ansible.launch import PlaybookRequest
from orchestrator.ansible.processes import Processes
from orchestrator.ansible.results import facts as fact_results
from orchestrator.ansible.results.facts import Member
from orchestrator.ansible.run import (
    Callbacks,
    OnProgress,
    Runner,
    fork_count,
    silent_callbacks,
)
from orchestrator.model.facts import USUAL_QUERY, FactsQuery, StartBlocker
from orchestrator.model.formats.raw import Raw, mapping_at, text_at, value_at
from orchestrator.model.mons import mon_objects
from orchestrator.model.names import HostName
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.outcome import OPERATOR, Failure, Outcome
from orchestrator.model.thorough import is_thorough
from orchestrator.planning.services import read_affinity
from orchestrator.shared.secret_values import Secrets
from orchestrator.shared.well_known import (
    COMMAND_SECONDS,
    IN_PROCESS,
    MON_ENDPOINTS,
    MON_SECRET,
    OPERATOR_CREDENTIALS,
)
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import Connection

SLOW_SCAN_SECONDS = 20.0
"""The time after which a disk scan counts as slow.

After a slow scan, the state of the pods and of Ceph is read again.
"""

JOB_TYPE_BY_PLAYBOOK: Mapping[str, JobType] = {
    "osd.yml": jobs.PREPARE,
    "wipe.yml": jobs.PREPARE,
    "cleanup.yml": jobs.CLEANUP,
}
"""The playbooks that need access to the nodes' disks, each with its type of Kubernetes Job."""

MON_PLAYBOOK = "mon.yml"
"""The playbook that creates the first mons.

To save time, the disks are scanned while the pods of these mons start.
"""

PAUSE_SECONDS = 0.3


def _no_mon_data() -> MonData:
    return {}


class ClusterRunner:
    """Runs playbooks for one CephCluster in Kubernetes.

    Its callbacks include:

    - `cluster()`: returns the current CephCluster object
    - `alone()`: returns False if an operator manages the cluster. We then use the operator's cached
      disk scans instead of scanning.
    - `on_detection()`: is called before a Job starts that detects the image's Ceph version

    `visit` is set if a user's command, and not the operator, uses this runner. While
    `visit.is_active()` is true, that command works without the operator's Lease. See `visits.py`.

    Ceph and the API server are queried in a subprocess. Disks are reached through the pods of Jobs,
    and the result of each disk scan is cached.
    """

    def __init__(  # noqa: PLR0913 - one keyword for each thing that it is given
        self,
        *,
        cluster: Callable[[], Raw],
        connection: Connection,
        kubeconfig: Path | None,
        artifacts: Path,
        on_progress: OnProgress,
        canceled: Callable[[], bool],
        alone: Callable[[], bool] = lambda: True,
        on_detection: Callable[[], None] = lambda: None,
        settings: OperatorSettings = nodes.USUAL,
        operator_namespace: str = "",
        visit: Visit | None = None,
    ) -> None:
        self._visit = visit
        self._is_on_workstation = kubeconfig is not None
        self._cluster = cluster
        self._settings = settings
        self._operator_namespace = operator_namespace
        self._alone = alone
        self._canceled = canceled
        self._connection = connection
        home = private.long_lived_directory(self, Processes(artifacts.with_name("processes")))
        environment = {
            "CEPH_CONF": str(home / "ceph" / "ceph.conf"),
            IN_PROCESS: "1",
            COMMAND_SECONDS: str(settings.command_seconds),
        }
        if operator_namespace:
            environment["POD_NAMESPACE"] = operator_namespace
        if value_at(cluster(), "spec", "external", "enable"):
            # For an external cluster, our config-key entries go into a Secret in this namespace.
            environment["CEPH_ORCHESTRATOR_RECORDS_IN"] = text_at(
                cluster(), "metadata", "namespace"
            )
        if kubeconfig:
            environment["K8S_AUTH_KUBECONFIG"] = str(kubeconfig.resolve())
        self._looker = FactsReader(environment)
        self._cache = CacheRenewal(FactsReader(environment), home)
        self._runner = Runner(
            inventories=(),
            artifacts=artifacts,
            on_progress=on_progress,
            canceled=canceled,
            environment=environment,
        )
        self._nodes_to_scan_early: list[HostName] = []
        self._more_secrets: frozenset[str] = frozenset()
        self._search_abandoned = threading.Event()
        self._disks = Disks(
            lambda: self._api,
            self._cluster_object,
            lambda: canceled() or self._search_abandoned.is_set(),
            settings,
            lambda: self._discovery_api,
        )
        self._images = ImageDetector(
            lambda: self._api,
            self._cluster_object,
            canceled,
            lambda: None if self._is_without_lease else on_detection(),
        )

    def members(self) -> tuple[Member, ...]:
        return tuple(node.member for node in self._nodes())

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        """Read the state of the nodes, their daemons and Ceph.

        A node's disks are scanned only if its cached scan is outdated.
        """
        started = time.monotonic()
        try:
            read = self._check_image_and_read if self._alone() else self._read_full_state
            outcome = read(query)
        except (OSError, StoreError) as error:
            outcome = self._failed_outcome(FACTS_PLAYBOOK, str(error))
        return replace(outcome, seconds=time.monotonic() - started)

    def _check_image_and_read(self, query: FactsQuery) -> Outcome:
        """Read the state of the whole cluster, unless its image must not be used.

        For a new cluster, the search for mon data runs at the same time as the check of the
        image. So the nodes also download the image at the same time.
        """
        self._disks.delete_jobs_and_pods()  # left over from an earlier pass
        search_early = (
            not recorded_fsid(self._cluster()) and self._images.is_unchecked_but_plausible()
        )
        with ThreadPoolExecutor(max_workers=1) as pool:
            wait_for_search: Callable[[], MonData] = _no_mon_data
            if search_early:
                wait_for_search = pool.submit(self._search_mons_early).result
            image_error = self._image_error()
            if not image_error:
                return self._read_full_state(query, wait_for_search)
            self._search_abandoned.set()  # its pods would wait minutes for the same image
        self._search_abandoned.clear()
        return self._failed_outcome(FACTS_PLAYBOOK, image_error)

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        """Run the playbook of one step. If it needs disks, its tasks run in the pods of Jobs."""
        job_type = JOB_TYPE_BY_PLAYBOOK.get(variables.playbook)
        early_scans = (
            self._nodes_to_scan_early if variables.playbook == MON_PLAYBOOK and not check else []
        )
        # The host variable `osd_claimed` lists OSDs on PVCs. They need no access to a node's disks.
        on_pvcs = any("osd_claimed" in host for host in variables.hosts.values())
        disk_nodes = variables.targets if job_type and not on_pvcs else ()
        try:
            # `pods` maps each node to its pod with disk access, if that pod could start.
            with self._disks.access_pods(disk_nodes, job_type or jobs.PREPARE) as pods:
                nodes_without_pod = [name for name in disk_nodes if name not in pods]
                if nodes_without_pod:
                    return self._missing_pod_outcome(variables.playbook, nodes_without_pod)
                states_before_scan = self._node_states(self._nodes()) if pods else {}
                with self._scan_in_background(early_scans):
                    outcome = self._run_playbook(variables, pods, check=check)
            if not outcome.ok and not check:
                self._disks.expire_cached_scans(disk_nodes)
            if outcome.canceled or check:
                return outcome
            return self._refresh_reports(outcome, variables, states_before_scan)
        except (OSError, StoreError) as error:
            return self._failed_outcome(variables.playbook, str(error))

    def _failed_outcome(self, playbook: str, why: str) -> Outcome:
        """Return the Outcome for a run that failed completely, with the given error message.

        If the run was cancelled, the outcome says so.
        """
        return replace(reports.failed_outcome(playbook, why), canceled=self._canceled())

    def gather_without_disks(
        self, canceled: Callable[[], bool], query: FactsQuery = USUAL_QUERY
    ) -> Outcome:
        """Read the state of the nodes, their daemons and Ceph.

        The state of the disks comes from the cached scans, even if they are outdated.
        """
        all_nodes = self._nodes()
        answer = self._query_cluster(all_nodes, query, canceled)
        return reports.build_outcome(all_nodes, answer, self._disks.notes())

    def beside(
        self, variables: Variables, canceled: Callable[[], bool], *, check: bool = False
    ) -> Outcome:
        """Run a playbook that needs no disks. Another playbook may run at the same time."""
        try:
            return self._run_playbook(variables, {}, silent_callbacks(canceled), check=check)
        except (OSError, StoreError) as error:
            return replace(
                reports.failed_outcome(variables.playbook, str(error)), canceled=canceled()
            )

    def use_secrets(self, names: frozenset[str]) -> None:
        """Tell the runner which Secrets the child resources (such as object stores) need.

        From now on, the runner also reads these Secrets when it gathers facts or runs a playbook.
        """
        self._more_secrets = names

    def at_work(self) -> AbstractContextManager[None]:
        """Return a context manager that keeps the pods for disk access running.

        All steps inside the `with` statement share these pods.
        """
        return self._disks.keeping_pods()

    def start_blockers(self, question: Mapping[str, Sequence[str]]) -> dict[str, StartBlocker]:
        """Return, by daemon, why a new pod of that daemon could not start.

        `question` maps each daemon to check to the names of its edited settings. If Kubernetes
        cannot be asked, that error is the blocker of every daemon.
        """
        parameters = {"module": NEXT_PODS, "cluster": self._cluster_object(), "daemons": question}
        try:
            answers_by_daemon = self._looker.look(parameters)["obstacles"]
        except OSError as error:
            unknown = StartBlocker(message=f"Kubernetes could not be asked: {error}")
            return dict.fromkeys(question, unknown)
        return {name: StartBlocker(**answer) for name, answer in answers_by_daemon.items()}

    def upgrade_image_error(self, image: str) -> str:
        """Return why `image` cannot replace the current image, or "" if it can."""
        cluster = self._cluster_object()
        version = {**cluster["spec"]["cephVersion"], "image": image}
        upgraded_cluster = {**cluster, "spec": {**cluster["spec"], "cephVersion": version}}
        try:
            return self._images.image_error(upgraded_cluster, is_upgrade=True)
        except (OSError, StoreError) as error:  # such as a quota that allows no Job
            return f"the image {image} could not be checked: {error}"

    def _image_error(self) -> str:
        """Return the reason why the manifest's image must not be used, or "" if there is none.

        The image isn't checked while the cluster is being deleted.
        """
        return "" if self._is_deleted else self._images.image_error()

    @property
    def _is_deleted(self) -> bool:
        return "deletionTimestamp" in self._cluster_object()["metadata"]

    def release(self, variables: Variables) -> Outcome:
        """Do nothing, because there is no cluster lock to release in Kubernetes.

        The operator's Lease is the only lock there.
        """
        return Outcome(ok=True, run="", playbook=variables.playbook)

    def health(self) -> Raw | None:
        """Return Ceph's state, or None if there is no cluster yet.

        Raises OSError if the cluster had a quorum in the past but does not answer now.

        A subprocess queries Ceph, so no Job is needed. This method reads the mon addresses and
        the Ceph key for the subprocess, because the subprocess would read them more slowly.
        """
        return self._query_mons(only_claims=())  # read the bucket of no ObjectBucketClaim

    def pulse(self) -> Raw | None:
        """Like `health`, but read only the small part that the PodDisruptionBudgets depend on."""
        return self._query_mons(module=PULSE)

    def _query_mons(self, **question: object) -> Raw | None:
        """Query Ceph's state. `question` has further parameters for the subprocess."""
        secret = self._api.secret(MON_SECRET)
        endpoints = self._api.config_map(MON_ENDPOINTS)
        if secret is None or endpoints is None:
            return None
        connection_objects = {
            f"Secret/{MON_SECRET}": secret,
            f"ConfigMap/{MON_ENDPOINTS}": endpoints,
        }
        if "ceph-secret" not in (secret.get("data") or {}):
            credentials = self._api.secret(OPERATOR_CREDENTIALS) or {}
            connection_objects[f"Secret/{OPERATOR_CREDENTIALS}"] = credentials
        parameters = {
            "stored": connection_objects,
            "timeout": self._settings.command_seconds,
            **question,
        }
        ceph_state = self._looker.look(parameters)["cluster"]
        if isinstance(ceph_state, Mapping):
            return ceph_state
        if mon_objects.had_quorum(endpoints):
            raise FactsError("no mon in quorum answered")
        return None

    @contextmanager
    def _scan_in_background(self, names: list[HostName]) -> Iterator[None]:
        """Scan the disks of the given nodes in a thread, while the `with` body runs.

        Errors are ignored, because a failed scan is repeated later.
        """
        if not names:
            yield
            return
        ended = threading.Event()
        with ThreadPoolExecutor(max_workers=1) as pool:
            scan = pool.submit(self._scan_when_mons_start, names, ended)
            try:
                yield
            finally:
                ended.set()
        with suppress(OSError, StoreError):
            scan.result()

    def _scan_when_mons_start(self, names: list[HostName], playbook_ended: threading.Event) -> None:
        """Scan the disks once a mon pod exists. An earlier scan would slow down the playbook."""
        while not self._api.pods("app=rook-ceph-mon"):
            if playbook_ended.wait(PAUSE_SECONDS):
                return
        self._scan_disks(names, silent_callbacks(self._canceled))

    def _run_playbook(
        self,
        variables: Variables,
        pods: Mapping[HostName, str],
        callbacks: Callbacks | None = None,
        *,
        check: bool = False,
    ) -> Outcome:
        # A user's command without the Lease may send its Ceph commands from a client pod. That pod
        # then takes the place of the inventory's host `OPERATOR`.
        is_request = self._is_without_lease and _only_sends_ceph_commands(variables)
        overlay = inventory.step_inventory(
            variables,
            read_affinity.remove_if_unsafe(self._cluster_object(), self._images.detected().version),
            {**pods, OPERATOR: self._pod_for_ceph()} if is_request else pods,
            allow_loop_devices=self._settings.allow_loop_devices,
            secrets=self._secrets(),
        )
        if self._is_without_lease:
            inventory.without_kubectl(overlay)
        request = PlaybookRequest(
            playbook=variables.playbook,
            extra=inventory.extra_variables(variables, [str(name) for name in pods]),
            overlay=overlay,
            forks=workers.within_memory(fork_count(variables)),
            check=check,
        )
        return self._runner.run(request, callbacks)

    def _refresh_reports(
        self,
        outcome: Outcome,
        variables: Variables,
        states_before_scan: Mapping[HostName, NodeState],
    ) -> Outcome:
        """Cache the disk reports of a playbook run, then read the cluster's state again.

        Returns the run's outcome with the new state.
        """
        self._cache_disk_scans(outcome, states_before_scan)
        # The step's `facts_*` variables say what else to query after it, such as `ok-to-stop`.
        query = FactsQuery(
            osds_to_stop=tuple(variables.extra.get("facts_restarting_osds") or ()),
            stops_at_once=int(variables.extra.get("facts_restarting_at_once") or 1),
            thorough=bool(variables.extra.get("facts_thorough")),
        )
        observed = self._read_full_state(query)
        if not observed.reports:
            failures = (*outcome.failures, *observed.failures)
            return replace(outcome, ok=False, failures=failures, reports={})
        return replace(outcome, reports=observed.reports)

    def _read_full_state(
        self, query: FactsQuery, early_search: Callable[[], MonData] = _no_mon_data
    ) -> Outcome:
        """Read the state of the whole cluster, and repeat each disk scan that is outdated.

        `early_search` waits for a search for mon data that runs already, and returns its result.
        """
        all_nodes = self._nodes()
        cluster_answer = self._query_cluster(all_nodes, query)
        began = time.monotonic()
        mon_data = early_search()
        outcome = reports.build_outcome(all_nodes, cluster_answer, self._disks.notes())
        has_answered = fact_results.reported_cluster_state(outcome) is not None
        if not has_answered and self._alone():
            outcome = self._mon_search.add_foreign_mons(all_nodes, outcome, mon_data)
        stale_nodes = (
            self._nodes_to_rescan(all_nodes, outcome, ceph_has_answered=has_answered)
            if self._alone()
            else []
        )
        # A new cluster has no mons yet. Its disks are scanned later, while the first mons start.
        is_new_cluster = not has_answered and not stale_nodes and self._alone()
        self._nodes_to_scan_early = (
            self._nodes_to_rescan(all_nodes, outcome, ceph_has_answered=True)
            if is_new_cluster
            else []
        )
        if not stale_nodes:
            return outcome
        failures = self._scan_disks(stale_nodes)
        if failures or time.monotonic() - began > SLOW_SCAN_SECONDS:
            all_nodes = self._nodes()
            cluster_answer = self._query_cluster(all_nodes, query)
        outcome = reports.build_outcome(all_nodes, cluster_answer, self._disks.notes())
        return reports.mark_failed_scans(outcome, failures)

    def _search_mons_early(self) -> MonData:
        all_nodes = self._nodes()
        outcome = reports.build_outcome(all_nodes, self._query_cluster(all_nodes, USUAL_QUERY), {})
        return self._mon_search.run(all_nodes, outcome)

    @property
    def _mon_search(self) -> MonSearch:
        return MonSearch(
            api=self._api, disks=self._disks, stored=self._cluster(), cluster=self._cluster_object()
        )

    def _cache_disk_scans(
        self, outcome: Outcome, states_before_scan: Mapping[HostName, NodeState]
    ) -> None:
        for name, report in outcome.reports.items():
            self._disks.cache_scan(name, states_before_scan.get(name, NodeState()), report["host"])

    def _query_cluster(
        self,
        all_nodes: Sequence[nodes.Node],
        query: FactsQuery,
        canceled: Callable[[], bool] | None = None,
    ) -> Raw:
        """Query the API server about each Ready node, and query Ceph for its state."""
        ready = reports.ready_nodes(all_nodes)
        secret_facts = Secrets(self._secrets()).facts()
        image = self._images.detected() if self._alone() else self._images.detected_or_from_tag()
        pod = self._pod_for_ceph()
        pod_location = {"pod": pod, "container": inventory.CONTAINER}
        answer = self._looker.look(
            {
                "pod": {**pod_location, "namespace": self._api.namespace} if pod else None,
                "cluster": read_affinity.remove_if_unsafe(self._cluster_object(), image.version),
                "nodes": {
                    str(node.member.name): {
                        "memory_bytes": node.memory_bytes,
                        # The first node's report also gets the facts that belong to no node.
                        "first": node is ready[0],
                    }
                    for node in ready
                },
                "timeout": self._settings.command_seconds,
                "restarting_osds": list(query.osds_to_stop),
                "restarting_at_once": query.stops_at_once,
                "grown_osds": _needs_osd_sizes(self._cluster_object()),
                "thorough": query.thorough or is_thorough(self._cluster()),
                "question": query.placement_question,
                "only_claims": query.only_claims,
                "digests": secret_facts["secrets"],
                "image": asdict(image),
                "cache_folder": str(self._cache.folder),
            },
            canceled or self._canceled,
        )
        self._cache.start_if_needed(text_at(self._cluster(), "metadata", "namespace"))
        return {**answer, "of_all_nodes": {**secret_facts, **self._other_namespaces()}}

    def _other_namespaces(self) -> dict[str, Any]:
        """Return the fact about other Ceph clusters, if the manifest lets their disks be wiped."""
        if not value_at(self._cluster(), "spec", "cleanupPolicy", "wipeDevicesFromOtherClusters"):
            return {}
        fsids = other_namespaces.list_fsids(self._connection, self._api.namespace)
        return {"fsids_in_kubernetes": fsids}

    def _pod_for_ceph(self) -> str:
        """Return the pod in which to talk to Ceph, or "" to do that on this machine."""
        if not (
            self._is_without_lease and self._is_on_workstation and self._api.secret(MON_SECRET)
        ):
            return ""
        raw = self._cluster()  # the spec of a preview may name an image that does not exist
        running_image = text_at(raw, "status", "version", "image")
        image = running_image or text_at(raw, "spec", "cephVersion", "image")
        try:
            return self._client_pod.name(self._cluster_object(), image)
        except StoreError:
            if not find_spec("rados"):
                raise
        # The pod is unavailable, but this machine has librados. Connect directly from now on.
        self._is_on_workstation = False
        return ""

    @cached_property
    def _client_pod(self) -> ClientPod:
        return ClientPod(self._api, self._canceled)

    @property
    def _is_without_lease(self) -> bool:
        """Whether a user's command uses this runner without holding the operator's Lease."""
        return bool(self._visit and self._visit.is_active())

    def _nodes_to_rescan(
        self, all_nodes: Sequence[nodes.Node], outcome: Outcome, *, ceph_has_answered: bool
    ) -> list[HostName]:
        """Return the nodes that may hold OSDs and need a new disk scan.

        Until Ceph has answered, no node is scanned for new OSDs.
        """
        hosts = disk_notes.possible_osd_nodes(
            self._cluster_object(),
            all_nodes,
            outcome,
            ceph_has_answered=ceph_has_answered,
            scanned=self._disks.notes,
        )
        if not hosts:
            return []
        current_states = self._node_states(all_nodes)
        self._disks.update_cached_states(current_states)
        return disk_notes.hosts_to_rescan(hosts, current_states, self._disks.notes())

    def _scan_disks(
        self, names: list[HostName], callbacks: Callbacks | None = None
    ) -> tuple[Failure, ...]:
        """Scan the disks of the given nodes with Ansible, and cache the results.

        Returns a failure for each node that gave no report.
        """
        job_type = jobs.LAST_SCAN if self._is_deleted else jobs.PREPARE
        with self._disks.scan_pods(names, job_type) as pods:
            states_before_scan = self._node_states(self._nodes())
            reached = [name for name in names if name in pods]
            outcome = self._missing_pod_outcome(
                FACTS_PLAYBOOK, [name for name in names if name not in pods]
            )
            if reached:
                hosts: dict[HostName, dict[str, Any]] = {name: {} for name in reached}
                scan_variables = Variables(
                    playbook=FACTS_PLAYBOOK, targets=(), hosts=hosts, extra={}
                )
                scan = self._run_playbook(scan_variables, pods, callbacks)
                outcome = replace(scan, failures=(*outcome.failures, *scan.failures))
        self._cache_disk_scans(outcome, states_before_scan)
        return reports.missing_report_failures(names, outcome)

    def _missing_pod_outcome(self, playbook: str, names: list[HostName]) -> Outcome:
        reasons = {name: self._disks.why_stuck.get(name, "") for name in names}
        return reports.missing_pod_outcome(playbook, reasons, canceled=self._canceled())

    def _node_states(self, all_nodes: Sequence[nodes.Node]) -> dict[HostName, NodeState]:
        return disk_notes.node_states(
            all_nodes, self._cluster_object()["spec"], self._disks.discovery_reports()
        )

    def _secrets(self) -> manifest_secrets.Values:
        spec = self._cluster_object()["spec"]
        return manifest_secrets.read(spec, self._api.secret, self._more_secrets)

    def _nodes(self) -> tuple[nodes.Node, ...]:
        return nodes.read(self._api.nodes(), self._settings)

    @property
    def _discovery_api(self) -> Api:
        """Return the API client that reads the discovery daemon's reports.

        As in Rook, these reports are in the operator's namespace.
        """
        namespace = self._operator_namespace
        return Api(self._connection, namespace) if namespace else self._api

    @property
    def _api(self) -> Api:
        namespace = str(self._cluster_object()["metadata"]["namespace"])
        if self._visit and self._visit.is_active():
            return VisitorApi(self._connection, namespace, self._visit)
        return Api(self._connection, namespace)

    def _cluster_object(self) -> dict[str, Any]:
        """Return the CephCluster object without its status.

        The operator's settings are added to the result, in the field `operator`.
        """
        raw = self._settings.applied(self._cluster())
        # Non-default settings that affect Kubernetes objects.
        operator_fields = self._settings.non_default_fields
        if orch_backend.is_requested(mapping_at(raw, "metadata", "annotations")):
            operator_fields = {**operator_fields, "mgrModule": orch_backend.module_source()}
        metadata_fields = ("name", "namespace", "uid", "deletionTimestamp")
        metadata = {
            name: raw["metadata"][name] for name in metadata_fields if name in raw["metadata"]
        }
        return {
            "apiVersion": "ceph.rook.io/v1",
            "kind": "CephCluster",
            "metadata": metadata,
            "spec": raw.get("spec") or {},
            **({"operator": operator_fields} if operator_fields else {}),
        }


def _needs_osd_sizes(cluster: Raw) -> bool:
    return bool((cluster["spec"].get("storage") or {}).get("allowOsdCrushWeightUpdate"))


def _only_sends_ceph_commands(variables: Variables) -> bool:
    """Return whether a run only sends commands to Ceph, and so needs no API server.

    `request.yml` stores or removes requests in the mons, and `shutdown.yml` sets flags.
    `retirement.yml` takes OSDs and hosts out of service, and needs the API server only if it is
    given daemons to act on.
    """
    daemon_variables = ("retirement_units", "retirement_deployments")
    touches_daemons = any(
        host.get(name) for host in variables.hosts.values() for name in daemon_variables
    )
    return (
        variables.playbook in {"retirement.yml", "request.yml", "shutdown.yml"}
        and not touches_daemons
    )
