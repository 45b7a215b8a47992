"""Installs programs from conda-forge with micromamba."""

from pathlib import Path


def install_command(micromamba: str, prefix: Path, *packages: str) -> list[str]:
    """Return the micromamba command. It ignores the user's settings and channels."""
    words = ("create", "--yes", "--quiet", "--no-rc", "--prefix", str(prefix))
    return [micromamba, *words, "--channel", "conda-forge", "--override-channels", *packages]
