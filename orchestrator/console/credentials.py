"""Prints what an application needs to reach the cluster: as files, for a shell, or as JSON.

The fields of `credentials.access` say what the credentials are for. The first match counts:

- `user` is empty: an NFS server
- `variables` (environment variables) is set: an ObjectBucketClaim
- `realm_secret` (the name of the Secret with its keys) is set: an RGW realm, named in `user`
- `peer` is set: a token for a mirroring peer
- `store` (the name of an object store) is set: an S3 user. A bucket claim has this field too.
- otherwise: a cephx user

`access.values` has further details that are not secret, such as `endpoint`. The keys and tokens
are in `credentials.secrets`.
"""

from __future__ import annotations

import json
import shlex
from typing import TYPE_CHECKING

from orchestrator.console import escaping
from orchestrator.shared import conf_syntax

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from orchestrator.model.applications.access import Credentials


def as_text(credentials: Credentials) -> str:
    """Return the credentials as text. The format depends on the kind of resource.

    - By default: one file that Ceph's programs can read both as ceph.conf and as a keyring
    - For an object store user: a configuration file for S3 clients
    - For a bucket claim: shell lines that set the claim's seven environment variables
    """
    access = credentials.access
    if not access.user:
        return f"{_example(credentials)}\n{as_environment(credentials)}"
    if access.variables:
        return as_environment(credentials)
    if access.realm_secret:
        return _inventory_variables(credentials)
    if access.peer:
        return credentials.secrets["token"]
    if access.store:
        return _s3_config_file(credentials)
    value_comments = (escaping.line(f"# {name}: {value}") for name, value in access.values.items())
    return "\n".join(
        (
            *((_example(credentials),) if access.example else ()),
            *value_comments,
            "[global]",
            conf_syntax.option("fsid", str(credentials.fsid)),
            conf_syntax.option("mon_host", credentials.mon_host),
            "",
            conf_syntax.heading(access.user),
            *(conf_syntax.option(name, value) for name, value in credentials.secrets.items()),
        )
    )


def _example(credentials: Credentials) -> str:
    """Return the example of use as a shell comment.

    Line breaks are escaped, because a shell would run the text after one as a command.
    """
    return escaping.line(f"# for example: {credentials.access.example}")


def _inventory_variables(credentials: Credentials) -> str:
    """Return the keys of an RGW realm as Ansible inventory variables, in YAML.

    A second cluster needs these variables in its inventory to pull the realm.
    """
    keys = credentials.secrets.items()
    lines = (f"    {name.replace('_', '-')}: !unsafe {json.dumps(key)}" for name, key in keys)
    return "\n".join(("ceph_secrets:", f"  {credentials.access.realm_secret}:", *lines))


def _s3_config_file(credentials: Credentials) -> str:
    """Return a configuration file for the AWS CLI. Other S3 clients can read it too."""
    names = {"AWS_ENDPOINT_URL": "endpoint_url"}
    lines = (
        f"{names.get(key, key.lower())} = {text}"
        for key, text in _aws_variables(credentials).items()
    )
    return "\n".join((_example(credentials), "[default]", *lines))


def _aws_variables(credentials: Credentials) -> dict[str, str]:
    access = credentials.access
    return {
        "AWS_ACCESS_KEY_ID": credentials.secrets["access_key"],
        "AWS_SECRET_ACCESS_KEY": credentials.secrets["secret_key"],
        **(access.variables or {"AWS_ENDPOINT_URL": access.values["endpoint"]}),
    }


def as_json(credentials: Credentials) -> str:
    return json.dumps(_credential_fields(credentials), indent=2)


def as_environment(credentials: Credentials) -> str:
    """Return the credentials as shell lines that set environment variables.

    Ceph's programs read the variable CEPH_ARGS, so they need no ceph.conf.
    """
    if not credentials.access.user:
        pairs = credentials.access.values.items()
        return _shell_assignments({f"NFS_{name.upper()}": value for name, value in pairs})
    if credentials.access.realm_secret:
        keys = credentials.secrets.items()
        return _shell_assignments({f"REALM_{name.upper()}": key for name, key in keys})
    if credentials.access.peer:
        return _shell_assignments({"CEPH_PEER_TOKEN": credentials.secrets["token"]})
    if credentials.access.store:
        return _shell_assignments(_aws_variables(credentials))
    values = _credential_fields(credentials)
    ceph_options = {
        "conf": "/dev/null",
        "id": values["user"],
        **credentials.secrets,
        "fsid": credentials.fsid,
        "mon-host": credentials.mon_host,
    }
    variables = {f"CEPH_{name.upper()}": value for name, value in values.items()}
    arguments = " ".join(f"--{name}={value}" for name, value in ceph_options.items())
    return _shell_assignments({**variables, "CEPH_ARGS": arguments})


def _shell_assignments(variables: Mapping[str, str]) -> str:
    return "\n".join(
        f"{name}={shlex.quote(value) if value else value}" for name, value in variables.items()
    )


def _credential_fields(credentials: Credentials) -> dict[str, str]:
    if not credentials.access.user:
        return dict(credentials.access.values)
    if credentials.access.variables:
        return _aws_variables(credentials)
    if credentials.access.realm_secret:
        return {"realm": credentials.access.user, **credentials.secrets}
    if credentials.access.peer:
        return {**credentials.secrets, **credentials.access.values}
    if credentials.access.store:
        owner = {"user": credentials.access.user, "store": credentials.access.store}
        return {**owner, **credentials.secrets, **credentials.access.values}
    return {
        "user": credentials.access.user.removeprefix("client."),
        **credentials.secrets,
        "fsid": str(credentials.fsid),
        "mon_host": credentials.mon_host,
        **credentials.access.values,
    }


FORMS: Mapping[str, Callable[[Credentials], str]] = {
    "text": as_text,
    "json": as_json,
    "env": as_environment,
}
"""Maps the name of each output format to the function that formats the credentials."""
