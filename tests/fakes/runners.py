"""Makes the real ClusterRunner without a cluster. A test replaces the parts that it needs."""

from orchestrator.ansible.kubernetes.runner import ClusterRunner


def make_cluster_runner(tmp_path, cluster=dict, *, canceled=False, **more):
    """Return a ClusterRunner with artifacts in `tmp_path`. `cluster` returns the CephCluster."""
    return ClusterRunner(
        cluster=cluster,
        connection=None,
        kubeconfig=None,
        artifacts=tmp_path / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: canceled,
        **more,
    )
