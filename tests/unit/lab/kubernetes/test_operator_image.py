"""Test how the operator's image is built."""

import subprocess
from pathlib import Path

import pytest
import yaml

from lab.kubernetes import operator_image


def test_the_version_is_read_from_the_wheel():
    assert operator_image.version("ceph_orchestrator-0.1.0-py3-none-any.whl") == "0.1.0"


def test_wheels_are_downloaded_for_the_python_of_the_image():
    command = operator_image.download_command(Path("w.whl"), "3.14", Path("out"))
    assert command[command.index("--python-version") + 1] == "3.14"
    assert "w.whl[kubernetes]" in command


def test_nothing_is_pulled_while_the_image_is_built():
    command = operator_image.build_command(Path("context"), "IMAGE", {"BASE_IMAGE": "BASE"})
    assert "--pull-never" in command
    assert "--build-arg=BASE_IMAGE=BASE" in command
    assert command[-3:] == ["--tag", "IMAGE", "context"]


def test_ceph_has_the_name_that_the_example_has():
    example = operator_image.ROOT / "examples" / "cluster-kubernetes.yaml"
    (cluster,) = yaml.safe_load_all(example.read_text())
    assert cluster["spec"]["cephVersion"]["image"] == operator_image.CEPH


def test_the_image_needs_no_mounts_which_older_builders_lack():
    assert "--mount" not in operator_image.CONTAINERFILE.read_text()


@pytest.mark.parametrize(
    ("platform", "wheels"), [("linux/amd64", "x86_64"), ("linux/arm64/v8", "aarch64")]
)
def test_wheels_and_image_are_for_the_same_platform(platform, wheels):
    make = ("make", "--dry-run", "--directory", str(operator_image.ROOT), "image")
    commands = subprocess.check_output([*make, f"IMAGE_PLATFORM={platform}"], text=True)
    # The Makefile passes `--platform=manylinux{_2_28,_2_17,2014}_ARCH` for the wheels.
    assert f"2014}}_{wheels} " in commands
    assert f" --platform={platform} dist/image" in commands
