"""Finds fields of a CephNVMeOFGateway that would break its pods or its configuration file."""

import re
from collections.abc import Iterator

from orchestrator.kinds.nvmeof.spec import NvmeofGatewaySpec
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding

_NAME = re.compile(r"[\w.-]+", re.ASCII)
_MAX_INSTANCES = 256
_NAME_REMEDY = "use letters, digits, and any of . _ -"


def _check_names_and_count(spec: NvmeofGatewaySpec) -> Iterator[Finding]:
    for field, name in (("group", spec.group), ("pool", spec.pool)):
        if not _NAME.fullmatch(name) or name.startswith("-"):
            yield Finding((field,), "must be a plain name", _NAME_REMEDY, name)
    if spec.instances > _MAX_INSTANCES:
        yield Finding(
            ("instances",), "is too high", f"use {_MAX_INSTANCES} or fewer", spec.instances
        )


def _check_ports(spec: NvmeofGatewaySpec) -> Iterator[Finding]:
    name_by_port: dict[int, str] = {}
    for name, port in spec.ports.model_dump(by_alias=True).items():
        if port in name_by_port:
            message = f"is also the {name_by_port[port]}"
            yield Finding(("ports", name), message, "use another port", port)
        else:
            name_by_port[port] = name


def _check_options(spec: NvmeofGatewaySpec) -> Iterator[Finding]:
    for section, options in spec.nvmeof_config.items():
        path = ("nvmeofConfig", section)
        if not _NAME.fullmatch(section):
            yield Finding(path, "is not the name of a section", _NAME_REMEDY)
        for name, value in options.items():
            if not _NAME.fullmatch(name):
                yield Finding((*path, name), "is not the name of an option", _NAME_REMEDY)
            elif not value.isprintable():
                yield Finding((*path, name), "must be one line of text", "join the lines", value)


def _check_resources(spec: NvmeofGatewaySpec) -> Iterator[Finding]:
    return resource_rules.check_limits(("resources",), spec.resources)


def _warn_unused_options(spec: NvmeofGatewaySpec) -> Iterator[Finding]:
    if spec.config_map_ref and spec.nvmeof_config:
        remedy = "write these options into the ConfigMap"
        yield Finding(("nvmeofConfig",), "has no effect beside configMapRef", remedy)


ERROR_RULES: tuple[Rule[NvmeofGatewaySpec], ...] = (
    Rule(_check_names_and_count, ("group", "instances", "pool")),
    Rule(_check_ports, ("ports.**",)),
    Rule(_check_options, ("nvmeofConfig.**",)),
    Rule(_check_resources, ("resources.**",)),
)
WARNINGS: tuple[Rule[NvmeofGatewaySpec], ...] = (Rule(_warn_unused_options),)
