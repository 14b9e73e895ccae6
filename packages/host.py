"""What the packaging scripts need to know of the Debian system that they run on."""

import platform
import subprocess
import sys
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[1]
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def output(*command: str | Path, cwd: Path | None = None) -> str:
    """The output of a command. If it fails, the script ends with all that it printed."""
    done = subprocess.run([str(word) for word in command], cwd=cwd, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}{done.stderr}{' '.join(map(str, command))}: exit code {done.returncode}")
    return done.stdout


def say(text: str) -> None:
    print(f"== {text}", file=sys.stderr, flush=True)


def release() -> str:
    return platform.freedesktop_os_release()["VERSION_CODENAME"]


def apt_settings() -> str:
    """The host's settings for proxies and for dates of indexes, in the syntax of apt.conf."""
    names = ("Acquire::http", "Acquire::https", "Acquire::Check-Valid-Until", "Acquire::Check-Date")
    return output("apt-config", "dump", "--no-empty", *names)
