"""Makes the page of the reason codes from their table.

To add a code:

1. Give it a `meaning` and a `remedy` in orchestrator/console/reason_codes.toml, below its subject.
2. List it in orchestrator/validation/codes.py if files can decide it, and otherwise in
   tests/contract/codes_that_need_facts.txt.
3. Run `make reference`.
"""

from collections.abc import Iterator

from orchestrator.console.explanations import Subject, subjects

HEAD = """\
# Troubleshoot by message code

<!-- `make reference` writes this page. Edit orchestrator/console/reason_codes.toml instead. -->

Every message about a problem has a code, which stays the same from release to release. Search for
the code on this page, or follow the link that the command prints. If you have no code, start from
[the symptom](troubleshooting-by-symptom.md).

| what a command prints | what it means |
|---|---|
| `blocked: CODE: …` | Part of the manifest cannot be applied. Everything else continues, and the \
exit code is 3 |
| `note: CODE: …` | This is information, and stops nothing |
| `waiting: CODE: …` | This should pass by itself. `run` waits for up to `--timeout` seconds |
| a line of `orchestrator devices` | It says whether a disk is used, and why: see \
[Devices](#devices) |

`plan -o json`, the JSON of `run`, and `status.storage.devices` have the same codes. The printed
links lead to a copy of this page that is installed with the program. If you serve the site that
`make docs` builds, set `ORCHESTRATOR_DOCS` to its address, and the links lead there."""


def page() -> str:
    """Return the whole page, with a section for each subject and a heading for each code."""
    parts = (part for subject in subjects() for part in _section(subject))
    return "\n\n".join((HEAD, *parts)) + "\n"


def _section(subject: Subject) -> Iterator[str]:
    yield f"## {subject.title}"
    if subject.intro:
        yield subject.intro
    for level, codes in (("###", subject.codes), ("####", subject.reasons)):
        for code, explanation in codes.items():
            yield f"{level} {code}\n\n{explanation.markdown}"
