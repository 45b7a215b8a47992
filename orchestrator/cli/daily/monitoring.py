"""`orchestrator monitoring`: prints config files for the user's own Prometheus or Grafana."""

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console.output import echo


@click.command()
@click.argument("file", type=click.Choice(["targets", "datasource"]))
@options.target_options
@ending.report_user_errors
def monitoring(target: options.Target, file: str) -> None:
    """Print the targets for your own Prometheus, or the data source for your own Grafana."""
    from orchestrator.addons import monitoring as addons
    from orchestrator.console import documents
    from orchestrator.model.addon_requests import PROMETHEUS_HOSTS
    from orchestrator.workstation.shells import UnreachableError

    if target.kubeconfig:
        raise click.UsageError("this is for hosts; in Kubernetes, set spec.monitoring.enabled")
    workstation = daemons.quiet_workstation(target)
    daemons.gather_facts(workstation)  # this fills the cache that is read below
    cluster = workstation.cluster
    facts = workstation.dependencies.cache.facts[cluster.key]
    if file == "targets":
        unreachable = [host.name for host in facts.hosts.values() if not host.reachable]
        if unreachable or facts.cluster is None:
            why = (
                f"unreachable: {', '.join(unreachable)}"
                if unreachable
                else "no answer from the mons"
            )
            raise UnreachableError(f"{why}; keep your file")
        echo(documents.dumps(addons.targets(cluster, facts), "json"))
        return
    url = cluster.spec.dashboard.prometheus_endpoint or addons.url(
        addons.PROMETHEUS, cluster, facts
    )
    if not url:
        raise click.UsageError(f"set {PROMETHEUS_HOSTS}, or spec.dashboard.prometheusEndpoint")
    # Ceph's dashboard asks Grafana for a source of this name.
    source = {"name": "Dashboard1", "type": "prometheus", "access": "proxy", "url": url}
    echo(documents.dumps({"apiVersion": 1, "datasources": [source]}, "yaml"))
