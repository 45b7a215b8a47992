"""Builds the ganesha.conf of an NFS server, for hosts and for Kubernetes."""

from __future__ import annotations

POOL = ".nfs"
ACTIVE, STANDBY = "active", "standby"
_CEPH_CONF = "/etc/ceph/ceph.conf"


def cluster_of(server_id: str) -> str:
    """Return the name of a server's NFS cluster: `shares` for `shares.a`."""
    return server_id.rpartition(".")[0]


def index_object_name(cluster: str) -> str:
    """Return the name of the RADOS object that lists the exports. `ceph nfs` expects this name."""
    return f"conf-nfs.{cluster}"


def url(cluster: str, name: str) -> str:
    return f"rados://{POOL}/{cluster}/{name}"


def node_id(server_id: str, role: str) -> str:
    """Return the node id that identifies a server to the MDS and in the NFS recovery data."""
    return f"{cluster_of(server_id)}.{ACTIVE}" if role == ACTIVE else server_id


def render(server_id: str, port: int, role: str = "") -> str:
    """Return a server's ganesha.conf. Behind a virtual IP, `role` is ACTIVE or STANDBY.

    The active server always has the same node id, so clients and the MDS see a failover as a
    restart.

    A standby has no exports: if it mounted CephFS and then died, the MDS would wait for it. It also
    listens only on localhost, because it would report a client's file handles as stale.

    Each node has its own grace database, so that no server waits for the grace period of a dead
    server.
    """
    cluster = cluster_of(server_id)
    node = node_id(server_id, role)
    exports = url(cluster, index_object_name(cluster))
    login = {"ceph_conf": f'"{_CEPH_CONF}"', "userid": f'"nfs-ganesha.{server_id}"'}
    grace_database = {"nodeid": f'"{node}"', "pool": f'"{POOL}"', "namespace": f'"{cluster}"'}
    if role:
        grace_database["grace_oid"] = f'"grace.{node}"'
    blocks = (
        _block(
            "NFS_CORE_PARAM",
            Enable_NLM="false",
            Enable_RQUOTA="false",
            Protocols="4",
            NFS_Port=str(port),
            allow_set_io_flusher_fail="true",  # it needs CAP_SYS_RESOURCE, which containers lack
            **({"Bind_addr": "127.0.0.1"} if role == STANDBY else {}),
        ),
        # Ganesha does not need to cache directories. libcephfs has its own cache, which also sees
        # the changes of other clients.
        _block("MDCACHE", Dir_Chunk="0"),
        _block("EXPORT_DEFAULTS", Attr_Expiration_Time="0"),
        _block(
            "NFSv4",
            Delegations="false",
            RecoveryBackend='"rados_cluster"',
            Minor_Versions="0, 1, 2",
            **({"Server_Scope": f'"{node}"', "Server_Owner": f'"{node}"'} if role else {}),
        ),
        _block("RADOS_KV", **login, **grace_database),
        _block("RADOS_URLS", **login, watch_url=f'"{exports}"'),
        _block("RGW", name=f'"client.nfs-ganesha.{server_id}"'),
    )
    return "\n".join(blocks if role == STANDBY else (*blocks, f"%url {exports}\n"))


def kerberos_block(principal: str) -> str:
    return _block(
        "NFS_KRB5", PrincipalName=f'"{principal}"', KeytabPath="/etc/krb5.keytab", Active_krb5="YES"
    )


def _block(title: str, /, **values: str) -> str:
    lines = "".join(f"    {name} = {value};\n" for name, value in values.items())
    return f"{title} {{\n{lines}}}\n"
