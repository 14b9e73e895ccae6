"""Gives each run a network namespace of its own, where the system permits that."""
import functools
import json
import os
import subprocess

from .proof import output_of


@functools.cache
def isolating_command() -> list[str]:
    """The prefix that starts a command in a new network namespace. Empty if this user cannot create one."""
    prefix = ["unshare", "--net", *(["--map-current-user", "--keep-caps"] if os.geteuid() else [])]
    return prefix if subprocess.run([*prefix, "true"], capture_output=True).returncode == 0 else []


def set_up_new_namespace() -> bool:
    """Brings up the loopback interface of a new namespace. In a network that is in use, does nothing and returns False."""
    if any("UP" in link["flags"] for link in json.loads(output_of("ip -json link show"))):
        return False
    output_of("ip link set lo up")
    return True
