"""Documents the check mode of modules that change something, and their usual diff modes."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
attributes:
  check_mode:
    description: Shows what would change, and changes nothing.
    support: full
"""
    _WITH_DIFF = DOCUMENTATION + "  diff_mode:\n    description: {}\n    support: {}\n"
    COMMANDS = _WITH_DIFF.format("It shows the commands.", "full")
    KEYS = _WITH_DIFF.format("There is no diff, because it would show keys.", "none")
