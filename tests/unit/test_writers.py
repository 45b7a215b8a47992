"""Each writer of a file or a command gets all awkward values, and its reader gets them back.

`awkward` has values that need quoting or escaping. `wanted.render` fills in a template for an
add-on, and `permanent_settings.create` creates a claim's bucket.
"""

import configparser
import re
import shlex
import subprocess
from unittest.mock import Mock
from xml.etree import ElementTree as ET

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import (
    permanent_settings,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import (
    pool_removal,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.layout import Place
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    container_unit,
    daemon_description,
    service_setup,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import bucket_files
from prometheus_client.parser import text_string_to_metric_families

from orchestrator.addons import wanted
from orchestrator.adoption import cephadm
from orchestrator.kinds.nvmeof import config as nvmeof_config
from orchestrator.kinds.nvmeof.spec import NvmeofGatewaySpec
from orchestrator.model import addon_requests
from orchestrator.model.formats import prometheus
from tests import awkward

EVERY = (*awkward.PRINTABLE, *awkward.LINE_BREAKS, *awkward.TERMINAL_CONTROLS)


def setting_of_unit(text, name):
    """Split the last such setting into words, by the rules of systemd.syntax(7)."""
    line = [line for line in re.split(r"[\r\n]", text) if line.startswith(f"{name}=")][-1]
    # An unescaped % or $ would be expanded. Replace it with a word, so that the comparison fails.
    line = re.sub("%(.)", lambda mark: "%" if mark[1] == "%" else "specifier", line)
    if name.startswith("Exec"):
        line = re.sub(r"\$(.)", lambda mark: "$" if mark[1] == "$" else "variable", line)
    words = re.findall(r'"((?:\\.|[^"\\])*)"|([^ ]+)', line.partition("=")[2])
    return [
        re.sub(r"\\x(..)|\\(.)", lambda mark: mark[2] or chr(int(mark[1], 16)), quoted or bare)
        for quoted, bare in words
    ]


def test_units_of_daemons_services_and_addons():
    for value in EVERY:
        step = daemon_description.SetupCommand(("/bin/a", value), creates="")
        daemon = daemon_description.Daemon(
            "osd", "1", "", "", "", before_start_commands=(step,), environment=(("A", value),)
        )
        assert setting_of_unit(daemon.drop_in().content, "Environment") == [f"A={value}"]
        assert setting_of_unit(daemon.drop_in().content, "ExecStartPre") == ["/bin/a", value]
        service = service_setup.Service(name="a", present=True, command=step.argv)
        assert setting_of_unit(service.units()[0].content, "ExecStart") == ["/bin/a", value]
        addon = wanted.render("unit", about=value, command=step.argv, service=())
        assert setting_of_unit(addon, "ExecStart") == ["/bin/a", value]
        assert len(addon.split("\n")) == len(plain_addon().split("\n"))


def plain_addon():
    """Return the unit of an add-on whose command needs no quoting."""
    return wanted.render("unit", about="a", command=("/bin/a", "--b=[::1]:9,c/d"), service=())


def test_a_plain_command_of_an_addon_has_no_quotes():
    assert "\nExecStart=/bin/a --b=[::1]:9,c/d\n" in plain_addon()


def words_of_bash(script, words):
    """Run `script` in bash, and return the arguments to which `words` then expands."""
    command = ["bash", "-c", f"{script}\nprintf '%s\\0' {words}"]
    return subprocess.check_output(command).decode().split("\0")[:-1]


def test_scripts_of_containers_and_files_of_buckets():
    additions = container_unit.unit_more_file(Place("rgw", "a", "f"), EVERY, (), ())
    assert words_of_bash(additions.content, '"${options[@]}"') == list(EVERY)
    variables = {f"V{number}": value for number, value in enumerate(EVERY)}
    names = " ".join(f'"${name}"' for name in variables)
    assert words_of_bash(bucket_files.content(variables), names) == list(EVERY)


def test_the_file_of_an_nvmeof_gateway():
    for value in awkward.PRINTABLE:
        spec = {"group": "g", "pool": "p", "instances": 1, "nvmeofConfig": {"a": {"b": value}}}
        reader = configparser.ConfigParser()
        reader.read_string(nvmeof_config.text("gateway", NvmeofGatewaySpec.model_validate(spec)))
        assert reader["a"]["b"] == value


def test_labels_of_prometheus():
    for value in (*awkward.PRINTABLE, "a\nb", "a\tb", "a\x1bb"):
        (family,) = text_string_to_metric_families(f"m{prometheus.labels({'a': value})} 1\n")
        assert family.samples[0].labels == {"a": value}


def test_a_name_with_a_dash_is_no_option_of_rbd():
    assert (
        shlex.join(pool_removal.pool_and_namespace_options("-v", "--help"))
        == "--pool=-v --namespace=--help"
    )


def test_a_virtual_address_has_no_zone():
    """An IPv6 address with a zone (after %) is refused, since the zone may hold any text."""
    assert addon_requests.address({addon_requests.ADDRESS: "fd00::1%a } b"}) == ""


def test_the_placement_of_a_bucket_in_xml():
    for value in awkward.PRINTABLE:
        store = Mock()
        permanent_settings.create(store, {}, "a", {"bucketPlacement": value})
        body = store.s3().bucket.call_args.kwargs["body"]
        assert ET.fromstring(body).findtext("LocationConstraint") == f":{value}"  # noqa: S314


@pytest.mark.parametrize("value", ["{{ 7 * 7 }}", "{% if 1 %}a{% endif %}", "{# a #}"])
def test_an_adopted_inventory_has_no_template(value):
    spec = {"service_type": "host", "hostname": "a", "addr": value, "location": {"rack": value}}
    inventory = cephadm.translate({"spec.yaml": yaml.safe_dump(spec)}, "main").inventory
    scalars = (event for event in yaml.parse(inventory) if isinstance(event, yaml.ScalarEvent))
    assert [scalar.tag for scalar in scalars if scalar.value == value] == ["!unsafe"] * 2
