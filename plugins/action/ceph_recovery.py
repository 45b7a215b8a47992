"""Runs the module `ceph_recovery` with the secrets of a backup."""

from __future__ import annotations

from ..plugin_utils import secret_options

ActionModule = secret_options.action("ceph_recovery")
