"""Documents the check mode of modules that change something.

The diff mode is not documented here, because it differs between these modules.
"""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
attributes:
  check_mode:
    description: Shows what would change, and changes nothing.
    support: full
"""
