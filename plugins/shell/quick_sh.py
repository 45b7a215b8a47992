"""An Ansible shell plugin that works like `sh`, but starts Python modules faster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: quick_sh
short_description: POSIX shell that starts Python modules faster
version_added: 0.1.0
description:
  - Ansible sends each module as a zip file, and Python compiles every file in a zip twice. That
    takes most of the time of a short task. With this shell, Python compiles each file once.
  - It needs pipelining, and it stores nothing on the host. In all else it is the shell C(sh).
extends_documentation_fragment: [ansible.builtin.shell_common]
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

from ansible.plugins.shell import sh  # noqa: E402 - Ansible wants the documentation first

# One line, because the login shell of a host may be csh.
_READ_AND_RUN = (
    "import sys;"
    "sys.path[:]=filter(None,sys.path);"  # root must not import from the working directory
    "import functools,zipimport as z;"
    'z._compile_source=functools.lru_cache(1)(getattr(z,"_compile_source",id));'
    'exec(compile(sys.stdin.buffer.read(),"<stdin>","exec"))'
)


class ShellModule(sh.ShellModule):  # type: ignore[misc]
    def build_module_command(
        self, env_string: str, shebang: str | None, cmd: str, arg_path: str | None = None
    ) -> str:
        command: str = super().build_module_command(env_string, shebang, cmd, arg_path)
        is_piped_to_python = not cmd and "python" in (shebang or "")
        return f"{command} -c {self.quote(_READ_AND_RUN)}" if is_piped_to_python else command
