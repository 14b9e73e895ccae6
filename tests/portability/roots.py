"""New, minimal Debian systems in folders, with the host's settings for apt and npm."""

import os
import shutil
import ssl
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "packages"))
from host import KEYRING, PROJECT, apt_settings, output, release, say  # noqa: E402

FOLDER = PROJECT / "build/portability"
USER, USER_ID = "tester", 1000
GCC, TOOLCHAIN = "/opt/gcc", "/opt/toolchain"
CERTIFICATES = "/etc/host-certificates.pem"


def sources_for(suite):
    """The host's mirrors of Debian, also for updates, as lines of sources.list."""
    targets = output("apt-get", "indextargets", "--format", "$(REPO_URI) $(CODENAME)", "Origin: Debian", "Component: main")
    return [f"deb [signed-by={KEYRING}] {mirror} {name.replace(release(), suite)} main"
            for mirror, name in dict.fromkeys(tuple(line.split()) for line in targets.splitlines())
            if "backports" not in name]


def network_settings():
    settings = {name: value for name, value in os.environ.items() if name.lower().endswith("_proxy")}
    settings["NODE_EXTRA_CA_CERTS"] = CERTIFICATES
    for name in ("registry", "proxy", "https-proxy") if shutil.which("npm") else ():
        if (value := output("npm", "config", "get", name).strip()) not in ("null", ""):
            settings[f"npm_config_{name.replace('-', '_')}"] = value
    return settings


def minimal_system(suite):
    """Made once: the essential packages, apt, and a user."""
    folder = FOLDER / f"minimal-{suite}"
    if not folder.exists():
        say(f"making a minimal Debian {suite}")
        unfinished = folder.with_suffix(".part")
        shutil.rmtree(unfinished, ignore_errors=True)
        FOLDER.mkdir(parents=True, exist_ok=True)
        options = [f"--aptopt={line}" for line in apt_settings().splitlines()]
        output("mmdebstrap", "--variant=minbase", "--dpkgopt=force-unsafe-io", *options,
               f'--customize-hook=chroot "$1" useradd --create-home --uid {USER_ID} {USER}',
               suite, unfinished, *sources_for(suite))
        unfinished.rename(folder)
    return folder


class Root:
    def __init__(self, name, suite, keep=False):
        self.path = FOLDER / name
        self.ccache = ""
        self.environment = {"LANG": "C.UTF-8", **network_settings()}
        if not (keep and self.path.exists()):
            shutil.rmtree(self.path, ignore_errors=True)
            output("cp", "--archive", minimal_system(suite), self.path)
        for file in ("etc/resolv.conf", "etc/hosts"):
            shutil.copyfile(Path("/", file), self / file)
        if certificates := ssl.get_default_verify_paths().cafile:
            shutil.copyfile(certificates, self / CERTIFICATES)

    def __truediv__(self, path):
        return self.path / str(path).lstrip("/")

    def prefix(self, as_root=False):
        """The words before a command that runs in this system."""
        words = ["unshare", "--mount", "--pid", "--kill-child", HERE / "enter.sh", self.path, self.ccache]
        if as_root:
            own = {"HOME": "/var/tmp", "PATH": "/usr/sbin:/usr/bin", "DEBIAN_FRONTEND": "noninteractive"}
        else:
            words += ["setpriv", f"--reuid={USER_ID}", f"--regid={USER_ID}", "--clear-groups"]
            own = {"HOME": f"/home/{USER}", "USER": USER, "PATH": "/usr/local/bin:/usr/bin:/bin"}
        settings = [f"{name}={value}" for name, value in (own | self.environment).items()]
        return [*words, "env", "--ignore-environment", f"--chdir={own['HOME']}", *settings]

    def run(self, script, as_root=False):
        say(f"{self.path.name} {'#' if as_root else '$'} {script}")
        subprocess.run([*self.prefix(as_root), "bash", "-euo", "pipefail", "-c", script], check=True,
                       stdin=subprocess.DEVNULL)

    def install_toolchain(self):
        """GCC, CMake and Node.js from conda-forge, as docs/guides/install.md shows. The host needs micromamba."""
        for prefix, packages in {GCC: ["gxx_impl_linux-64=16"], TOOLCHAIN: ["cmake=4.4", "nodejs=26"]}.items():
            if not (self / prefix).exists():
                output("micromamba", "create", "--yes", "--quiet", "--prefix", self / prefix, "--relocate-prefix", prefix,
                       "--channel", "conda-forge", *packages)
        self.run(f"ln -sf {TOOLCHAIN}/bin/{{cmake,cpack,ctest,node,npm}} /usr/local/bin", as_root=True)
        compiler = self / "usr/local/bin/g++"
        compiler.write_text(f'#!/bin/sh\nexec {GCC}/bin/x86_64-conda-linux-gnu-g++ --sysroot=/ "$@"\n')
        compiler.chmod(0o755)

    def install(self, packages):
        self.run(f"apt-get update -qq; apt-get install -y -qq --no-install-recommends {packages} > /dev/null", as_root=True)
