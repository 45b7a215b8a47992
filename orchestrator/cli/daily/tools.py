"""`orchestrator ceph`, `rbd`, `rados` and `radosgw-admin`: run Ceph's own programs as the admin."""

import subprocess
import sys
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons

# The arguments with which each program reads or writes a local file.
_FILE_ARGUMENTS = {
    "ceph": {"-i", "-o", "--in-file", "--out-file"},
    "rbd": {"export", "import", "export-diff", "import-diff"},
    "rados": {"get", "put", "append", "export", "import"},
    "radosgw-admin": {"--infile"},
}


def _command(program: str) -> click.Command:
    @click.command(
        program,
        help=f"Run `{program}` as client.admin.\n\nWrite its arguments after --. It runs on "
        "a mon's host or in the operator's pod, so pass files through standard input and output. "
        "The exit code is its own.",
        context_settings={"ignore_unknown_options": True, "allow_interspersed_args": False},
    )
    @click.argument("words", metavar="-- ARGS", nargs=-1, type=click.UNPROCESSED)
    @options.target_options
    @ending.report_user_errors
    def run(target: options.Target, words: tuple[str, ...]) -> NoReturn:
        names_a_file = any(word.partition("=")[0] in _FILE_ARGUMENTS[program] for word in words)
        if names_a_file and "-" not in words:
            ending.print_to_stderr(
                f"Warning: {program} does not run here, so that file is not one of yours; "
                "write - for standard input or output"
            )
        # A terminal changes line ends, and mixes errors into the output.
        terminal = all(stream.isatty() for stream in (sys.stdin, sys.stdout, sys.stderr))
        workstation = daemons.quiet_workstation(target)
        if program == "radosgw-admin":
            from orchestrator.cli.daily import zones

            words = (*zones.arguments(words, workstation), *words)
        with daemons.opened_shell(target, workstation) as shell:
            sys.exit(subprocess.call(shell.as_admin((program, *words), terminal=terminal)))

    return run


COMMANDS = tuple(map(_command, _FILE_ARGUMENTS))
