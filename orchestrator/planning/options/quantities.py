"""Parses Kubernetes quantities, such as `4Gi`."""

from orchestrator.model.formats.quantities import exact, thousandths, whole

__all__ = ["exact", "thousandths", "whole"]
