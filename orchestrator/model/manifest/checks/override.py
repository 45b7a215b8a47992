"""Warns that the options in Rook's ConfigMap `rook-config-override` are ignored on bare hosts.

In Kubernetes, the daemons read the ConfigMap as a part of ceph.conf. Bare hosts have their own
ceph.conf. The warning lists the ignored options and says where to put them in `cephConfig`.
"""

import configparser
from collections.abc import Iterator, Mapping

from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.manifest.documents import Document
from orchestrator.model.manifest.mistakes.problems import Path, Problem, path_text
from orchestrator.model.spec import CephClusterSpec
from orchestrator.shared import conf_syntax
from orchestrator.shared.well_known import CONFIG_OVERRIDE

_CONFIG_PATH: Path = ("data", "config")


def is_override_config_map(document: Document, cluster: Document) -> bool:
    """Return whether a document is the cluster's ConfigMap `rook-config-override`.

    A per-node variant of this ConfigMap counts too.
    """
    name = document.key.name
    has_override_name = name == CONFIG_OVERRIDE or name.startswith(f"{CONFIG_OVERRIDE}-")
    return (
        has_override_name
        and document.kind == "ConfigMap"
        and document.key.namespace == cluster.key.namespace
    )


def ignored_option_warnings(document: Document, spec: CephClusterSpec) -> Iterator[Problem]:
    """Warn about options that are in `rook-config-override` but not in `spec.cephConfig`.

    There is one warning for each section.
    """
    name = document.key.name
    for section, options in _options_by_section(document).items():
        target = _ceph_config_section(name, section)
        configured = {
            _normalize_option_name(key): value
            for key, value in spec.ceph_config.get(target, {}).items()
        }
        missing = [key for key, value in options.items() if configured.get(key) != value]
        if missing:
            yield document.problem(
                at=_CONFIG_PATH,
                message=f"{name} has {', '.join(missing)}: not used on hosts",
                remedy=f"write {'it' if len(missing) == 1 else 'them'} under "
                f"{path_text(('spec', 'cephConfig', target))}",
            )


def _ceph_config_section(name: str, section: str) -> str:
    """Return where in `cephConfig` the user should put options from `rook-config-override`.

    Options from the section `[global]` go to `global`, and so on. Options from the per-node
    ConfigMap `rook-config-override-<node>` go to `osd/host:<node>`.
    """
    node = name.removeprefix(CONFIG_OVERRIDE).removeprefix("-")
    return f"osd/host:{node}" if node else section


def _options_by_section(document: Document) -> Mapping[str, Mapping[str, str]]:
    """Return the Ceph options in the override ConfigMap, by section.

    If the text in the ConfigMap is invalid, it is ignored, as in Rook.
    """
    text = str(mapping_at(document.raw, "data").get("config", ""))
    lines = (line.strip() for line in text.splitlines())
    reader = configparser.RawConfigParser(
        delimiters=("=",),
        comment_prefixes=("#", ";"),
        strict=False,
        default_section="",
    )
    reader.optionxform = _normalize_option_name  # type: ignore[method-assign,assignment]
    try:
        reader.read_string("\n".join(("[global]", *lines)))
    except configparser.Error:
        return {}
    return {
        section: {name: conf_syntax.read_value(value) for name, value in reader.items(section)}
        for section in reader.sections()
    }


def _normalize_option_name(name: str) -> str:
    """Normalize the name of a Ceph option: `osd max-backfills` becomes `osd_max_backfills`."""
    return name.strip().lower().replace(" ", "_").replace("-", "_")
