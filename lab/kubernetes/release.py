"""Downloads the programs from the official Kubernetes release, if micromamba is not installed."""

import hashlib
import platform
import shutil
import tarfile
import tempfile
import urllib.request
from collections.abc import Collection
from pathlib import Path
from typing import IO

from lab.proc import LabError

SITE = "https://dl.k8s.io"
PROCESSORS = {"x86_64": "amd64", "aarch64": "arm64"}
SECONDS = 60.0  # how long a download may pause


def unpack(version: str, names: Collection[str], out: Path) -> None:
    """Download the release, check its hash, and put the named programs into a folder."""
    url = address(version)
    with tempfile.TemporaryFile() as archive:
        try:
            published = _published(url)
            with urllib.request.urlopen(url, timeout=SECONDS) as answer:  # noqa: S310  # https
                shutil.copyfileobj(answer, archive)
        except OSError as error:
            raise LabError(
                f"{url}: {error}; install micromamba, which brings the programs another way"
            ) from None
        archive.seek(0)
        found = hashlib.file_digest(archive, "sha512").hexdigest()
        if found != published:
            raise LabError(f"{url} has the sum {found}, but {published} was published for it")
        archive.seek(0)
        _extract(archive, names, out)


def address(version: str) -> str:
    """Return the download URL of the release for this machine's CPU architecture."""
    processor = PROCESSORS.get(platform.machine(), platform.machine())
    return f"{SITE}/v{version}/kubernetes-server-linux-{processor}.tar.gz"


def _published(url: str) -> str:
    with urllib.request.urlopen(f"{url}.sha512", timeout=SECONDS) as answer:  # noqa: S310  # https
        text: str = answer.read().decode()
    return text.strip().partition(" ")[0]


def _extract(archive: IO[bytes], names: Collection[str], out: Path) -> None:
    with tarfile.open(fileobj=archive, mode="r:gz") as members:
        for member in members:
            name = Path(member.name).name
            content = members.extractfile(member) if name in names else None
            if content:
                with (out / name).open("wb") as program:
                    shutil.copyfileobj(content, program)
                (out / name).chmod(0o755)
