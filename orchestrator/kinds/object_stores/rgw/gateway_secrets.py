"""Plans the options and files that the gateways of an object store get from Secrets.

A plan has only digests of the values. `known.secrets` returns them, by Secret name and key.

In Kubernetes we also store a "note" in the mons' config-key store. It has the digest of the TLS
certificate that the pods had when we first saw them (the "first" certificate), and the host names
and the expiry time of the one that is served. On hosts, where `platform.has_secrets` is false, the
Secrets come from the inventory and there is no note.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import known, pod_daemons, takeover
from orchestrator.kinds.object_stores import external
from orchestrator.kinds.object_stores.rgw import options, vault
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec, SecretValue, VolumeMount
from orchestrator.model import certificates, unreadable_secrets
from orchestrator.model.facts import Certificate, Daemon, DaemonType, Facts
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.records import CertificateNote
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.options import option_values
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared.well_known import RGW_MOUNTS

AUTHORITIES = "cabundle"
"""The key of the CA bundle in its Secret, and also the name of the gateways' file with it."""


def names(store: Child[ObjectStoreSpec]) -> tuple[str, ...]:
    """Return the Secrets that the operator must read. The kubelet mounts the others itself."""
    if store.spec.gateway.external_rgw_endpoints:
        return external.secret_names(store)
    sources = options.secret_options(store.spec) | _vault_and_ca_files(store.spec)
    certificate = (
        options.certificate_secret_name(store.spec) if store.spec.gateway.secure_port else ""
    )
    secret_names = {certificate, *(source.name for source in sources.values())}
    return tuple(sorted(name for name in secret_names if name))


def _vault_and_ca_files(spec: ObjectStoreSpec) -> dict[str, SecretValue]:
    files = {
        name: source
        for vault_config in vault.configured_vaults(spec)
        for name, source in vault_config.files.items()
    }
    if secret := spec.gateway.ca_bundle_ref:
        files[AUTHORITIES] = SecretValue(name=secret, key=AUTHORITIES)
    return files


def mount_path(mount: VolumeMount) -> str:
    return f"{RGW_MOUNTS}/{mount.sub_path.strip('/')}"


@dataclass(frozen=True)
class GatewaySecrets:
    """Compares the Secrets that a store refers to with the existing ones, and with the mons."""

    store: str
    spec: ObjectStoreSpec
    facts: Facts

    def _digest(self, source: SecretValue) -> str:
        return known.secrets(self.facts).get(source.name, {}).get(source.key, "")

    def _without_absent(self, sources: dict[str, SecretValue]) -> dict[str, SecretValue]:
        """Leave out the optional values that do not exist. Those of unreadable Secrets remain."""
        return {
            name: source
            for name, source in sources.items()
            if self._digest(source)
            or not source.optional
            or unreadable_secrets.find(source.name, self.facts)
        }

    @cached_property
    def _options(self) -> dict[str, SecretValue]:
        return self._without_absent(options.secret_options(self.spec))

    @cached_property
    def _files(self) -> dict[str, SecretValue]:
        """The files from Secrets, by name. On hosts, an absolute name is the path that RGW sees."""
        files = _vault_and_ca_files(self.spec)
        if not self.facts.platform.has_secrets:
            files |= self._certificate_files()
            for mount in self.spec.gateway.additional_volume_mounts:
                files |= self._files_of_mount(mount)
        return self._without_absent(files)

    def _certificate_files(self) -> dict[str, SecretValue]:
        name = self.spec.gateway.ssl_certificate_ref
        has_combined_pem = "cert" in known.secrets(self.facts).get(name, {})
        if not options.has_https_on_hosts(self.spec):
            return {}
        return {
            "certificate": SecretValue(name=name, key="cert" if has_combined_pem else "tls.crt"),
            "key": SecretValue(name=name, key="cert" if has_combined_pem else "tls.key"),
        }

    def _files_of_mount(self, mount: VolumeMount) -> dict[str, SecretValue]:
        source = mapping_at(mount.volume_source, "secret")
        name = text_at(source, "secretName")
        optional = bool(source.get("optional"))
        keys = {item["path"]: item["key"] for item in source.get("items") or ()}
        # Without `items`, all keys are mounted. The key "" stands in for those of a missing Secret,
        # so that `missing_secret_blockers` reports it.
        keys = keys or {key: key for key in known.secrets(self.facts).get(name, [""])}
        return {
            f"{mount_path(mount)}/{path}": SecretValue(name=name, key=key, optional=optional)
            for path, key in keys.items()
            if source
        }

    @property
    def files(self) -> dict[str, dict[str, str]]:
        return {name: source.as_input for name, source in self._files.items()}

    @property
    def environment(self) -> dict[str, str]:
        """A variable with a hash of the Secrets, so that gateways restart when a value changes.

        The hash is short, so that it does not help to guess a secret. Changing its format would
        restart all gateways.
        """
        values = {
            name: self._digest(source) for name, source in (self._options | self._files).items()
        }
        if self._first_digest and self._first_digest != self._current_digest:
            values["certificate"] = self._current_digest
        if self.spec.auth.keystone:
            values |= options.keystone_options(self.spec)
        return {"GIVEN_SECRETS": config_hash(values=values)[:6]} if values else {}

    @property
    def _certificate_name(self) -> str:
        is_used = self.facts.platform.has_secrets or options.has_https_on_hosts(self.spec)
        name = options.certificate_secret_name(self.spec)
        return name if is_used and self.spec.gateway.secure_port else ""

    @property
    def _current_digest(self) -> str:
        """The digest of the certificate that the kubelet gives to new pods, or ""."""
        # `secret_keys` returns where the Secret has the certificate, and where it has the private
        # key.
        source = certificates.secret_keys(self._certificate_name, self.facts)[0]
        keys = known.secrets(self.facts).get(source.name, {})
        return keys.get(source.key, "") if self.facts.platform.has_secrets else ""

    @property
    def _stored_note(self) -> CertificateNote:
        """The note about the pods' certificate. It is needed because we cannot read their files."""
        note = self.facts.requests.certificates.get(self.store)
        return note if note and self._certificate_name else CertificateNote()

    @property
    def _first_digest(self) -> str:
        return self._stored_note.digest

    def plan_certificate_note(self, *, is_served: bool) -> ObjectPlan:
        """Plan to store the digest of the pods' first certificate, and what the served one covers.

        The pods restart only when the certificate differs from that first one. So pods that were
        created by Rook or by release 0.1 need no restart.

        `is_served` says that all gateways serve, and that no change of them is pending.
        """
        certificate = certificates.by_secret(self.facts).get(self._certificate_name, Certificate())
        note = {"digest": self._first_digest or self._current_digest}
        if certificate.names:
            note["names"] = " ".join(certificate.names)
        if is_served and certificate.expires:
            note |= {"secret": self._certificate_name, "expires": certificate.expires}
        needs_note = not self._first_digest or (is_served and note != self._stored_note.document)
        if not (needs_note and self._current_digest):
            return ObjectPlan()
        subject = Subject(Noun.OBJECT_STORE, self.store).part("certificate")
        why = "it is noted, so that a renewed one restarts the RGWs"
        if self._first_digest:
            # With the same subject, this second note would look like a first one without effect.
            subject = Subject(Noun.OBJECT_STORE, self.store).part("served certificate")
            why = "its names and its end are noted, so that both are watched"
        return ObjectPlan(
            changes=(Change(action=Action.SET, subject=subject, reason=why),),
            # The role `intents` writes these keys and values to the mons' config-key store.
            roles={
                "intents": {"intents_stored": [{StoredRequests.certificates.key(self.store): note}]}
            },
        )

    def former_certificate_notices(self, gateways: Iterable[Daemon]) -> Iterator[Reason]:
        """Say so if pods present another certificate than the Secret has.

        That happens if they started between a renewal and its undo, which then restarts nothing.
        """
        name = self._certificate_name
        for gateway in gateways:
            presented = gateway.presented_certificates
            if any(certificates.describe_if_new(name, pem, self.facts) for pem in presented):
                text = f"a pod of {gateway.name} serves another certificate than that of the "
                text += f"Secret {name}; `orchestrator restart {gateway.name}` loads it"
                yield Reason(code="CertificateNotLoaded", message=text)

    def with_new_certificate(self, change: Change) -> Change:
        """Extend the text of a gateway's change with its new certificate, if it gets one."""
        host = self.facts.hosts.get(change.host) if change.host else None
        served = host.served_certificates.get(change.subject, "") if host else ""
        is_new = change.action is Action.CREATE or any(
            delta.name.endswith(("GIVEN_SECRETS", "certificate")) for delta in change.differs
        )
        if not is_new:
            return change
        certificate_text = certificates.describe_if_new(self._certificate_name, served, self.facts)
        return (
            replace(change, reason=f"{change.reason}; {certificate_text}")
            if certificate_text
            else change
        )

    def lost_host_name_blockers(self, confirmed: Collection[str]) -> Iterator[Reason]:
        """Yield a blocker if the Secret's certificate lacks a host name that is served now.

        `confirmed` has the names that the admin has allowed to go, in an annotation.
        """
        if self._certificate_name:
            served = certificates.names_of_store(self.store, self.facts)
            served.update(self._stored_note.names)
            needed_by = f"object store {self.store}"
            yield from certificates.lost_names(
                self._certificate_name, needed_by, served, confirmed, self.facts
            )

    def certificate_errors(self) -> Iterator[Reason]:
        """Yield the reasons why no gateway may start with the certificate."""
        name = self._certificate_name
        cluster = self.facts.cluster
        yield from certificates.refusals(name, f"object store {self.store}", self.facts)
        is_gone = not (self._current_digest or unreadable_secrets.find(name, self.facts))
        if is_gone and (self._first_digest or self._adds_certificate_to_pods):
            text = f"object store {self.store} needs the Secret {name}, for its certificate"
            yield Reason(code="SecretMissing", message=text, transient=True)
        if self._current_digest and cluster and not cluster.requests.are_known:
            text = f"Ceph did not tell which certificate object store {self.store} has"
            yield Reason(code="CephUnanswered", message=text, transient=True)

    @property
    def _adds_certificate_to_pods(self) -> bool:
        """Whether the manifest names a Secret for gateways that serve without TLS so far."""
        deployments = pod_daemons.existing_daemons(DaemonType.RGW, self.facts)
        _, gateway = deployments.get(pod_gateway_id(self.store), (None, None))
        is_named = self._certificate_name and self.spec.gateway.ssl_certificate_ref
        return bool(is_named and gateway and gateway.ready_pods and not gateway.served_secret)

    def missing_secret_blockers(self) -> Iterator[Reason]:
        """Yield a blocker for each needed value whose Secret or key is missing or unreadable."""
        platform = self.facts.platform
        for option_or_file, source in (self._options | self._files).items():
            needed_by = f"object store {self.store}"
            if unreadable := unreadable_secrets.refusal(source.name, needed_by, self.facts):
                yield unreadable
            elif not self._digest(source):
                key = f" with the key {source.key}" if source.key else ""
                text = f"object store {self.store} needs the Secret {source.name}{key} in "
                text += f"{platform.place_of_secrets(self.facts.namespace)}, for {option_or_file}"
                yield Reason(
                    code="SecretMissing",
                    message=text,
                    transient=platform.missing_objects_may_appear,
                )

    def settings(self, ids: Iterable[str]) -> dict[str, dict[str, Any]]:
        """Return the gateways' secret options for the mon config database, by `SECTION/NAME`.

        `ids` are the gateways' ids. Each gateway's section is its Ceph user, `client.rgw.ID`.
        """
        return {
            f"{section}/{name}": {"section": section, "name": name, "secret": source.as_input}
            for section in map(DaemonType.RGW.traits.entity, sorted(ids))
            for name, source in self._options.items()
        }

    def differences(self, ids: Iterable[str]) -> list[str]:
        """Return the names of the options to set or remove in the mon config database.

        Our config-key entry `GatewaySecrets/STORE` lists the options that we set earlier, each as
        `SECTION/NAME`. In the facts, the value of such an option is replaced by its digest.
        """
        wanted = self.settings(ids)
        cluster = self.facts.cluster
        recorded = takeover.stored_record(f"GatewaySecrets/{self.store}", cluster).split()
        config = cluster.config if cluster and wanted else ()
        present = {f"{setting.who}/{setting.name}": setting.value for setting in config}
        differing = wanted.keys() ^ set(recorded)
        for key, setting in wanted.items():
            digest = self._digest(self._options[setting["name"]])
            if not option_values.are_equivalent(present.get(key, ""), digest):
                differing.add(key)
        return sorted({key.partition("/")[2] for key in differing})
