"""Documents the check mode of modules that change something, and their usual diff modes."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
attributes:
  check_mode:
    description: Shows what would change, and changes nothing.
    support: full
"""
    # The yamllint of ansible-test crashes on a computed text, unless it has an annotation.
    _WITH_DIFF: str = DOCUMENTATION + "  diff_mode:\n    description: {}\n    support: {}\n"
    COMMANDS: str = _WITH_DIFF.format("It shows the commands.", "full")
    KEYS: str = _WITH_DIFF.format("There is no diff, because it would show keys.", "none")
