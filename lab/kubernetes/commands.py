"""The command lines of the programs of a control plane."""

from lab.kubernetes import binaries
from lab.kubernetes.where import API_PORT, Where

LAST_WITH_PLAIN_PORT = 23


def of(where: Where, name: str) -> list[str]:
    """Return the program's name and its options."""
    match name:
        case "etcd":
            return _etcd(where)
        case "kube-apiserver":
            return _api_server(where)
        case "kube-controller-manager":
            return _controller_manager(where)
        case "kube-scheduler":
            return _scheduler(where)
        case _:
            raise ValueError(f"a control plane has no {name}")


def _etcd(where: Where) -> list[str]:
    client, peer = f"http://{where.loopback}:2379", f"http://{where.loopback}:2380"
    return [
        "etcd",
        f"--data-dir={where.folder / 'etcd'}",
        f"--listen-client-urls={client}",
        f"--advertise-client-urls={client}",
        f"--listen-peer-urls={peer}",
        f"--initial-advertise-peer-urls={peer}",
        f"--initial-cluster=default={peer}",
        "--unsafe-no-fsync",  # the lab does not outlive this machine
        "--logger=zap",
        "--log-level=warn",
    ]


def _api_server(where: Where) -> list[str]:
    pki = where.pki
    return [
        "kube-apiserver",
        f"--etcd-servers=http://{where.loopback}:2379",
        f"--bind-address={where.address}",
        f"--secure-port={API_PORT}",
        *_endpoint(where),
        f"--service-cluster-ip-range={where.services}",
        "--authorization-mode=Node,RBAC",
        "--allow-privileged",
        f"--client-ca-file={pki / 'ca.crt'}",
        f"--tls-cert-file={pki / 'server.crt'}",
        f"--tls-private-key-file={pki / 'server.key'}",
        f"--kubelet-client-certificate={pki / 'kubelet-client.crt'}",
        f"--kubelet-client-key={pki / 'kubelet-client.key'}",
        # The API server can't resolve the names of nodes.
        "--kubelet-preferred-address-types=InternalIP",
        f"--service-account-key-file={pki / 'service-accounts.key'}",
        f"--service-account-signing-key-file={pki / 'service-accounts.key'}",
        "--service-account-issuer=https://kubernetes.default.svc",
    ]


def _endpoint(where: Where) -> list[str]:
    """Return options for the address at which pods find the API server."""
    if where.reached_at:
        return [f"--advertise-address={where.reached_at}"]
    # Without nodes there are no pods. The API server still needs an address, and it refuses a
    # loopback address. 192.0.2.1 is reserved for documentation (RFC 5737).
    return ["--advertise-address=192.0.2.1", "--endpoint-reconciler-type=none"]


def _controller_manager(where: Where) -> list[str]:
    pki = where.pki
    return [
        "kube-controller-manager",
        f"--kubeconfig={where.kubeconfig('kube-controller-manager')}",
        f"--bind-address={where.loopback}",
        *_no_plain_port(),
        "--leader-elect=false",  # only one runs, and it must not end with the API server
        f"--root-ca-file={pki / 'ca.crt'}",
        f"--service-account-private-key-file={pki / 'service-accounts.key'}",
        "--use-service-account-credentials",
        f"--service-cluster-ip-range={where.services}",
        # A node that died is noticed in seconds, not in minutes.
        "--node-monitor-period=2s",
        "--node-monitor-grace-period=16s",
    ]


def _scheduler(where: Where) -> list[str]:
    return [
        "kube-scheduler",
        f"--kubeconfig={where.kubeconfig('kube-scheduler')}",
        f"--bind-address={where.loopback}",
        *_no_plain_port(),
        "--leader-elect=false",  # only one runs, and it must not end with the API server
    ]


def _no_plain_port() -> list[str]:
    """Return the option that closes the unencrypted port of controller manager and scheduler.

    Both programs had such a port until Kubernetes 1.23. The port numbers are the same in
    every control plane, so two control planes would collide.
    """
    minor = int(binaries.version().split(".")[1])
    return ["--port=0"] if minor <= LAST_WITH_PLAIN_PORT else []
