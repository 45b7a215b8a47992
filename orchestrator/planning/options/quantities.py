"""Parses Kubernetes quantities, such as `4Gi`."""

from orchestrator.model.quantities import exact, thousandths, whole

__all__ = ["exact", "thousandths", "whole"]
