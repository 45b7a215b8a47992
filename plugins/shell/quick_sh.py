"""An Ansible shell plugin that works like `sh`, but starts Python modules faster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: quick_sh
short_description: POSIX shell that starts Python modules faster
version_added: 0.1.0
description:
  - Ansible sends each module as a zip file, and Python compiles every file in a zip twice. That
    takes most of the time of a short task. With this shell, Python compiles each file once.
  - A host that this collection has set up keeps the code in C(/run/ceph-orchestrator-code).
  - It needs pipelining. Otherwise it behaves like the shell C(sh).
extends_documentation_fragment: [ansible.builtin.shell_common]
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

import json  # noqa: E402 - Ansible wants the documentation first

from ansible.plugins.shell import sh  # noqa: E402

# This program runs on the host, and executes the module that Ansible sends on standard input.
# `kept` replaces the function with which zipimport compiles each file of the module's zip. It
# caches the bytecode under /run, but only if /var/lib/ceph-orchestrator exists: otherwise
# os.stat() raises. lru_cache saves the second compilation of the same file.
# The empty entry is removed from sys.path, because root must not import from the working directory.
# gc.set_threshold() makes garbage collections rare, and gc.freeze() avoids a collection of all
# objects when Python exits.
READ_AND_RUN = """import sys
sys.path[:] = filter(None, sys.path)
import atexit, contextlib, functools, gc, hashlib, marshal, os, zipimport
def kept(name, source, plain=getattr(zipimport, "_compile_source", None)):
 folder = "/run/ceph-orchestrator-code/"
 path = folder + hashlib.sha256(sys.version.encode() + source).hexdigest()
 with contextlib.suppress(Exception), open(path, "rb") as file:
  return marshal.loads(file.read())
 code = plain(name, source)
 with contextlib.suppress(OSError):
  os.stat("/var/lib/ceph-orchestrator")
  os.makedirs(folder, 0o700, True)
  with open(path + ".new", "xb") as file: file.write(marshal.dumps(code))
  os.rename(file.name, path)
 return code
zipimport._compile_source = functools.lru_cache(1)(kept)
gc.set_threshold(100000)
atexit.register(gc.freeze)
exec(compile(sys.stdin.buffer.read(), "<stdin>", "exec"))"""


class ShellModule(sh.ShellModule):  # type: ignore[misc]
    def build_module_command(
        self, env_string: str, shebang: str | None, cmd: str, arg_path: str | None = None
    ) -> str:
        command: str = super().build_module_command(env_string, shebang, cmd, arg_path)
        is_piped_to_python = not cmd and "python" in (shebang or "")  # pipelining has no `cmd`
        # The program is put on one line, because the login shell of a host may be csh.
        line = f"exec({json.dumps(READ_AND_RUN)})"
        return f"{command} -c {self.quote(line)}" if is_piped_to_python else command
