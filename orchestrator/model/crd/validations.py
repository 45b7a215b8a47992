"""The CEL rules (`x-kubernetes-validations`) that validate a CephCluster.

Our rules are on the same fields as Rook's rules, and are never stricter. API servers before
Kubernetes 1.25 ignore CEL rules, so the parser and the planner must not rely on them.

Attach each rule to the smallest possible field, because a stored object may already break
the rule. For example, if an object breaks a rule on all of `network`, Kubernetes refuses
even unrelated edits inside `network`.
"""

from dataclasses import dataclass

from orchestrator.model.spec import KIND, health, mon


@dataclass(frozen=True, slots=True, kw_only=True)
class Validation:
    """A CEL validation rule for the field at `path` below `spec`.

    A rule that uses `oldSelf` applies only if the field is set both before and after an update.
    """

    path: str
    rule: str
    message: str


def _key_generation_rules(path: str) -> tuple[Validation, ...]:
    return (
        Validation(
            path=f"{path}.keyGeneration",
            rule="self >= oldSelf",
            message="cannot be lowered: keep the present number, or raise it to rotate the keys",
        ),
        Validation(
            path=path,
            rule="has(self.keyGeneration) || !has(oldSelf.keyGeneration)",
            message="must keep its keyGeneration: to stop rotating keys, set keyRotationPolicy to "
            "Disabled",
        ),
    )


_MON_COUNT = f"(has(self.count) && self.count > 0 ? self.count : {mon.DEFAULT_COUNT})"
_CEPH_CLUSTER = (
    Validation(
        path="dataDirHostPath",
        rule="oldSelf == '' || self == oldSelf",
        message="cannot be changed, because the mons keep their data there: keep the present path",
    ),
    Validation(
        path="healthCheck.muteHealthWarning",
        rule=f"self.all(code, code.matches('^{health.CODE_PATTERN}$'))",
        message="must have health check codes as keys: write them as `ceph health detail` prints "
        "them, such as OSD_DOWN",
    ),
    Validation(
        path="mon",
        rule=f"!has(self.zones) || size(self.zones) <= {_MON_COUNT}",
        message="must not have more zones than mons: remove zones, or raise count",
    ),
    Validation(
        path="mon",
        rule="!has(self.stretchCluster) || "
        "(has(self.stretchCluster.zones) && size(self.stretchCluster.zones) == 3)",
        message="must have exactly 3 zones in stretchCluster: name two for data and one for the "
        "arbiter",
    ),
    Validation(
        path="network",
        rule="!has(self.provider) || self.provider != 'multus' || "
        "(has(self.selectors) && size(self.selectors) > 0)",
        message="needs a selector if the provider is multus: add selectors.public or "
        "selectors.cluster",
    ),
    Validation(
        path="network",
        rule="!(has(self.hostNetwork) && self.hostNetwork && "
        "has(self.provider) && self.provider != '')",
        message="must not have both hostNetwork and a provider: remove hostNetwork",
    ),
    Validation(
        path="network.provider",
        rule="self == oldSelf || '' in [self, oldSelf]",
        message="cannot switch from one provider to another: remove it first, then set the new one",
    ),
    *_key_generation_rules("security.cephx.csi"),
    *_key_generation_rules("security.cephx.daemon"),
    *_key_generation_rules("security.cephx.rbdMirrorPeer"),
)

BY_KIND = {KIND: _CEPH_CLUSTER}
