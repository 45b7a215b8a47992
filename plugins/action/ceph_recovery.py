"""Runs the module `ceph_recovery` with the secrets of a backup."""

from __future__ import annotations

from ..plugin_utils.secret_options import SecretOptions

ActionModule = SecretOptions
