#!/usr/bin/python3
"""Game days that a browser watches as if from another computer. Usage: staged_remote.py BIN_FOLDER

Each line of its input names a step below, and gets one line as its answer. Exit code 0 if every step went as expected.
"""

import os
import pathlib
import pwd
import re
import socket
import sys
import tempfile
import unittest

from network import wait
from shop_on_staging import HANG, SCENARIO, Certificates, PatientShop, Shop, free_port, run

Shop.bin = pathlib.Path(sys.argv[1]).resolve()
SERVER = "127.0.0.2"  # a tunnel has the same port at both ends, so its ends need two addresses


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Staged(Certificates, PatientShop):
    def runTest(self):
        self.write("deployment.yaml", self.deployment().replace("outage: 1min", "outage: 10min"))
        self.write("scenario.yaml", SCENARIO.replace("horizon: 8s", "horizon: 5min").replace("for: 3s", "for: 4min"))
        for line in sys.stdin:
            print(getattr(self, line.strip())(), flush=True)

    def serve_on(self, address):
        self.controller.terminate()
        self.controller.wait()
        config = self.folder / "controller.yaml"
        config.write_text(re.sub(r"(?m)^http: .*", f"http: {address}:{self.http}", config.read_text()))
        self.controller = self.start_controller()
        connected = re.compile('"is_connected": ?true')
        self.assertTrue(wait(lambda: connected.search(self.gameday("agents", "--json").stdout), HANG), self.logs())

    def link_through_tunnel(self):
        """The sshd never runs as root, and knows only a mock user, so it needs nothing of the system's accounts."""
        self.serve_on(SERVER)
        keys = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        uid, gid = (os.geteuid(), os.getegid()) if os.geteuid() else pwd.getpwnam("nobody")[2:4]
        port = free_port()
        for name in ("host", "user"):
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", keys / name)
        for name, text in {
            "passwd": f"maria:*:{uid}:{gid}::{keys}:/bin/false\n",
            "group": f"maria:x:{gid}:\n",
            "known": f"[127.0.0.1]:{port} {(keys / 'host.pub').read_text()}",
            "config": f"ListenAddress 127.0.0.1:{port}\nHostKey {keys}/host\nAuthorizedKeysFile user.pub\nPidFile none\n"
                      f"AuthenticationMethods publickey\nPermitOpen {SERVER}:{self.http}\nMaxSessions 0\n",
        }.items():
            (keys / name).write_text(text)
        as_maria = ["env", "LD_PRELOAD=libnss_wrapper.so", f"NSS_WRAPPER_PASSWD={keys}/passwd", f"NSS_WRAPPER_GROUP={keys}/group"]
        if os.geteuid() == 0:
            run("chown", "-R", f"{uid}:{gid}", keys)
            as_maria[:0] = ["setpriv", f"--reuid={uid}", f"--regid={gid}", "--clear-groups"]
        self.spawn("sshd", [*as_maria, "/usr/sbin/sshd", "-D", "-e", "-f", keys / "config"])
        self.assertTrue(wait(lambda: listens(port), HANG), self.logs())
        options = [f"UserKnownHostsFile={keys}/known", "IdentityAgent=none", "BatchMode=yes", "ExitOnForwardFailure=yes"]
        self.tunnel = self.spawn("ssh", [
            *as_maria, "ssh", "-N", "-F", "none", "-i", keys / "user", "-p", str(port), *(f"-o{one}" for one in options),
            "-L", f"127.0.0.1:{self.http}:{SERVER}:{self.http}", "maria@127.0.0.1"])
        self.assertTrue(wait(lambda: listens(self.http), HANG), self.logs())
        return self.link().replace(SERVER, "127.0.0.1")

    def close_tunnel(self):
        self.tunnel.terminate()
        self.tunnel.wait()

    def address_with_tls(self):
        self.serve_on("0.0.0.0")  # a loopback address gets no TLS
        return f"https://127.0.0.1:{self.http}/"

    def lift(self):
        self.nothing_is_in_place()
        self.assertEqual(self.gameday("lift").returncode, 0)

    def profile(self):
        """A profile of Firefox that trusts the authority, and has the operator's certificate."""
        profile = self.folder / "firefox"
        profile.mkdir()
        bundle = self.folder / "maria.p12"
        run("openssl", "pkcs12", "-export", "-in", self.pki / "maria.pem", "-inkey", self.pki / "maria.key", "-out", bundle,
            "-passout", "pass:")
        run("certutil", "-d", f"sql:{profile}", "-N", "--empty-password")
        run("certutil", "-d", f"sql:{profile}", "-A", "-n", "authority", "-t", "C,,", "-i", self.pki / "ca.pem")
        run("pk12util", "-d", f"sql:{profile}", "-i", bundle, "-W", "")
        return profile


if __name__ == "__main__":
    result = unittest.TextTestRunner().run(Staged())
    sys.exit(not result.wasSuccessful())
