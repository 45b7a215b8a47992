"""The lab's command line: `python -m lab up`."""

import dataclasses
import os
import sys
from collections.abc import Callable, Mapping
from typing import Any

import click

from lab import disks, guests, hosts, images, keys, labs, network, proc, registry, trial
from lab.cephadm import Cephadm
from lab.kubernetes import binaries, cluster
from lab.kubernetes.cli import kubernetes
from lab.proc import LabError
from lab.settings import SUITES, Lab, Options


def _folder(context: click.Context, _parameter: click.Parameter, value: str | None) -> None:
    if value:
        context.obj = Lab.at(value)


def command(**settings: Any) -> Callable[[Callable[..., None]], click.Command]:  # noqa: ANN401
    """Return a decorator that registers a function as a command of this program.

    The function gets the lab as its first argument.
    """

    def declare(function: Callable[..., None]) -> click.Command:
        where = click.option(
            "--dir",
            callback=_folder,
            expose_value=False,
            is_eager=True,
            help="The lab's folder.  [default: .lab]",
        )
        return cli.command(**settings)(where(click.pass_obj(function)))

    return declare


@click.group()
@click.option("--dir", "folder", default=".lab", help="The lab's folder.  [default: .lab]")
@click.pass_context
def cli(context: click.Context, folder: str) -> None:
    """Throw-away hosts with systemd, sshd, Ceph and their own disks."""
    context.obj = Lab.at(folder)


@command()
@click.option("--hosts", "count", type=click.IntRange(1, 99), help="How many.  [default: 3]")
@click.option("--ceph", type=click.Choice([str(major) for major in SUITES]), help="[default: 20]")
@click.option("--disks", type=click.IntRange(0, 26), help="Disks of each host.  [default: 2]")
@click.option("--disk-size", help="[default: 6G]")
@click.option("--ipv6", is_flag=True, default=None, help="Add IPv6 addresses.")
@click.option("--cluster-network", is_flag=True, default=None, help="Add a second network.")
@click.option("--own-kernel", is_flag=True, default=None, help="Needed for LVM and encryption.")
@click.option("--guest", metavar="HOST", help="Like --own-kernel, for only this host.")
@click.option("--empty", is_flag=True, default=None, help="Debian without Ceph's packages.")
@click.option(
    "--podman",
    is_flag=True,
    default=None,
    envvar="LAB_PODMAN",
    help="A registry, and ceph_runtime: podman.",
)
@click.option("--cephadm", is_flag=True, default=None, help="podman and cephadm, but no Ceph.")
@click.option("--docker", is_flag=True, default=None, help="Docker and cephadm, but no Ceph.")
@click.option("--rebuild", is_flag=True, help="If the options have changed, rebuild the lab.")
def up(lab: Lab, count: int | None, rebuild: bool, **asked: str | int | None) -> None:  # noqa: FBT001
    """Start the hosts that don't run yet."""
    booted = labs.up(lab, count, _options(lab, asked), rebuild=rebuild)
    for host in booted:
        print(f"{host} is up")
    print(f"{len(lab.hosts())} hosts; inventory: {os.path.relpath(lab.inventory)}")


@command()
def down(lab: Lab) -> None:
    """Remove the lab and everything it made, also its Kubernetes."""
    cluster.down(cluster.Cluster(lab.dir))
    labs.down(lab)


@command()
def status(lab: Lab) -> None:
    """Show each host: its state, address and disks."""
    net, states = network.subnet(lab), hosts.states(lab)
    for host in lab.hosts():
        address = network.address(net, host) if net else "-"
        letters = ",".join(disks.letters(lab, host)) or "-"
        print(f"{host:10} {states.get(host, 'gone'):10} {address:16} disks {letters}")


@command(name="hosts")
def list_hosts(lab: Lab) -> None:
    """Print the hosts' names, one a line."""
    print("\n".join(lab.hosts()))


@command(context_settings={"ignore_unknown_options": True, "allow_interspersed_args": False})
@click.argument("host")
@click.argument("words", nargs=-1, type=click.UNPROCESSED)
def ssh(lab: Lab, host: str, words: tuple[str, ...]) -> None:
    """Log in to a host, or run a command there."""
    labs.known(lab, host)
    login = keys.ssh_command(lab, network.address(labs.subnet(lab), host))
    os.execvp(login[0], [*login, *words])  # noqa: S606  # the terminal is handed over


@command()
@click.argument("host")
def kill(lab: Lab, host: str) -> None:
    """Switch a host off as in a power cut. Its disks and files stay."""
    labs.known(lab, host)
    hosts.kill(lab, host)


@command()
@click.argument("host")
def start(lab: Lab, host: str) -> None:
    """Boot a host after `kill`, or after a reboot, which only switches it off."""
    labs.start(lab, host)


@command(name="add-disk")
@click.argument("host")
@click.option("--size", help="[default: like the others]")
def add_disk(lab: Lab, host: str, size: str | None) -> None:
    """Add an empty disk to a host. The host may be running."""
    print(labs.add_disk(lab, host, size))


@command()
@click.argument("ceph", type=click.Choice([str(major) for major in SUITES]))
def image(lab: Lab, ceph: str) -> None:
    """Put a release of Ceph into the lab's registry, and print the image's name."""
    if not _options(lab, {}).has_containers:
        raise LabError("only a lab with --podman or --cephadm has a registry")
    print(registry.offer(labs.subnet(lab), int(ceph)))


@command(name="cephadm")
def build_with_cephadm(lab: Lab) -> None:
    """Let cephadm build a cluster with a filesystem and gateways, to try a take-over."""
    if not ((options := _options(lab, {})).cephadm or options.docker):
        raise LabError("this needs a lab with --cephadm or --docker")
    builder = Cephadm(lab)
    builder.pull()
    builder.build()
    builder.add_applications()


@command(name="try")
def try_cluster(lab: Lab) -> None:
    """Wait until the cluster of examples/demo.yaml has settled, and store data in it."""
    login = keys.ssh_command(lab, network.address(labs.subnet(lab), lab.hosts()[0]))
    print("waiting until the new pools have all their placement groups", flush=True)
    trial.run(lambda script: proc.run([*login, script]), _options(lab, {}).ceph)
    print("all placement groups are active; client.app has stored an image and read it back")


@command(name="remove-images")
def remove_images(_lab: Lab) -> None:
    """Remove the images of all labs, their cached tarballs and Kubernetes' programs."""
    images.remove_all()
    guests.remove_all()
    registry.remove_images()
    binaries.remove_all()


cli.add_command(kubernetes)


def _options(lab: Lab, asked: Mapping[str, Any]) -> Options:
    """Return the options for the lab.

    An option from the command line has priority. Other options keep the values that the lab
    was created with. A new lab uses the defaults.
    """
    made = lab.options() or Options()
    given = {name: value for name, value in asked.items() if value is not None}
    return dataclasses.replace(made, **{**given, "ceph": int(given.get("ceph", made.ceph))})


def main() -> None:
    try:
        cli()
    except LabError as error:
        print(f"lab: {error}", file=sys.stderr)
        raise SystemExit(1) from None


if __name__ == "__main__":
    main()
