"""Texts that are syntax somewhere. Each writer of a file or a command is tested with all."""

PRINTABLE = (
    *("ab;cd", "(memberOf=cn=s3#eu,dc=x)", "cn=Doe\\, J", "'tis", '"open', '"both"', "'both'"),
    *("a\\", "a\\\\", "\\n", "#", ";", "a # b", 'say "x"', "it's", "[global]", "a]b", "a=b"),
    *("a,b", "a b", "a  b", "-x", "--yes", "%n", "100%", "$HOME", "${HOME}", "$(HOME)", "$$"),
    *("`id`", "{{ 7 * 7 }}", "{% raw %}", "{# x", "a}b", "<a>&amp;", "a?b/../c", "a: b", "*"),
    *("[red]x[/red]", "[/nothing]", ":smile:", "größe", "日本"),
)
"""Values that arrive unchanged wherever free text is allowed."""

LINE_BREAKS = ("a\n[global]\nb = c", "a\rb", "a\r\nb", "a\n")

TERMINAL_CONTROLS = (
    *("a\x1b[2K\x1b[1Ab", "a\x1b]8;;https://example.com\x1b\\b", "a\x07b", "a\x08b", "a\x7fb"),
    *("a\x9b2Kb", "a\x85b", "a\x0bb", "a\x0cb", "a\u2028b", "a\u202eb", "a\u2066b"),
)
"""Values that move a terminal's cursor, or change the order of what it shows."""
