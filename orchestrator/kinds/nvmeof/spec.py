"""The fields of a CephNVMeOFGateway, and those of its status."""

from collections.abc import Mapping
from typing import Annotated

from pydantic import Field

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section, StringMap
from orchestrator.model.spec.health import ProbeSpec
from orchestrator.model.spec.kube import Placement, Resources

Port = Annotated[int, Field(ge=1, le=65535)]
Name = Annotated[str, Field(min_length=1)]


class Ports(Section):
    discovery_port: Port = 8009
    gateway_port: Port = 5500
    io_port: Port = 4420
    monitor_port: Port = 5499


class NvmeofGatewaySpec(Section):
    group: Name
    instances: Annotated[int, Field(ge=1)]
    pool: Name = ".nvmeof"
    annotations: StringMap = Field(default_factory=dict)
    config_map_ref: str = ""
    host_network: bool | None = None
    image: Annotated[str, Field(max_length=1024)] = ""
    labels: StringMap = Field(default_factory=dict)
    liveness_probe: ProbeSpec | None = None
    nvmeof_config: Mapping[str, StringMap] = Field(default_factory=dict)
    placement: Placement = Placement()
    ports: Ports = Ports()
    priority_class_name: str = ""
    resources: Resources = Resources()


class Cephx(Section):
    daemon: Key = Key()


class NvmeofGatewayStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
