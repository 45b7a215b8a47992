from orchestrator.ansible.launching import preloading


def test_templates_are_found_through_variables_even_if_they_use_each_other():
    variables = {
        "first": {"list": ["{{ second }}", "plain unused"]},
        "second": "{{ first.list | length }}",
        "unused": "{{ never }}",
        "own_syntax": "#jinja2:trim_blocks:False\n{{ unused }}",
    }
    found = preloading.templates_of_used_variables(
        ["first and own_syntax and undefined"], variables
    )
    assert list(found) == ["{{ second }}", "{{ first.list | length }}"]
