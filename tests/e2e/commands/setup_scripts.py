#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the scripts in packaging/ do not harm a system that already has other software."""

import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, reserve_port
from harness import check, expect, main


def stanza(name, **fields):
    fields = {"Package": name, "Version": 1, "Architecture": "all", "Maintainer": "x"} | fields
    return "".join(f"{key}: {value}\n" for key, value in fields.items()) + "Description: x\n\n"


class System:
    """The real apt with a private configuration, and a dpkg that only records its arguments."""

    def __init__(self, box):
        self.root = box.folder / "system"
        for folder in "etc/apt/apt.conf.d", "var/lib/apt/lists", "var/cache/apt", "var/log/apt":
            (self.root / folder).mkdir(parents=True)
        self.append("var/lib/dpkg/status", "")
        self.calls = self.append("calls", "")
        self.add_program("sudo", 'exec "$@"')
        recorder = self.add_program("recorder", f'echo "$@" >>{self.calls}')
        self.append(
            "apt.conf",
            f'Dir "{self.root}/"; Dir::Bin::dpkg "{recorder}"; Acquire::Retries "0";\n'
            f'Acquire::http::Proxy "http://127.0.0.1:{reserve_port()}";\n',
        )

    def append(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("a") as file:
            file.write(text)
        return path

    def add_program(self, name, script):
        path = self.append(f"bin/{name}", f"#!/bin/sh\n{script}\n")
        path.chmod(0o755)
        return path

    def add_installed(self, name, **fields):
        self.append("var/lib/dpkg/status", stanza(name, Status="install ok installed", **fields))

    def add_repository(self, origin, package, **fields):
        folder = f"{origin}/debian"
        self.append(f"{folder}/{package}.deb", "x")
        digest = hashlib.sha256(b"x").hexdigest()
        index = stanza(package, Filename=f"{package}.deb", Size=1, SHA256=digest, **fields)
        self.append(f"{folder}/Packages", index)
        self.append(
            f"{folder}/Release",
            f"Origin: {origin}\nLabel: {origin}\nDate: Sat, 01 Jan 2000 00:00:00 UTC\nSHA256:\n"
            f" {hashlib.sha256(index.encode()).hexdigest()} {len(index)} Packages\n",
        )
        self.append("etc/apt/sources.list", f"deb [trusted=yes] copy:{self.root}/{folder} ./\n")

    def run(self, script):
        """Returns the exit code and all output."""
        done = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", f". packaging/setup.sh; {script}"],
            cwd=TESTS.parent,
            env={
                "PATH": f"{self.root}/bin:{os.environ['PATH']}",
                "APT_CONFIG": self.root / "apt.conf",
                "DPKG_ADMINDIR": self.root / "var/lib/dpkg",
            },
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        return done.returncode, done.stdout

    def changes(self):
        return re.findall(r"--(unpack|remove|purge) ", self.calls.read_text())


@check
def a_conflict_is_explained_and_removes_nothing(box):
    system = System(box)
    system.add_installed("theirs")
    system.add_repository("Debian", "ours", Conflicts="theirs")
    code, output = system.run("install_packages ours")
    expect((code, system.changes()), (1, []))
    assert "sudo apt-get remove theirs" in output, output


@check
def a_broken_repository_does_not_stop_the_installation(box):
    system = System(box)
    system.add_repository("Debian", "ours")
    system.append("etc/apt/sources.list", f"deb copy:{system.root}/retired stable main\n")
    code, output = system.run("install_packages ours")
    expect((code, system.changes()), (0, ["unpack"]))
    assert "Need to get" in output, output


@check
def an_unavailable_package_is_named(box):
    system = System(box)
    system.add_repository("Debian", "ours")
    code, output = system.run("install_packages ours absent")
    expect((code, system.changes()), (1, []))
    assert "locate package absent" in output and "Podman" in output, output


@check
def a_package_of_another_architecture_does_not_count(box):
    system = System(box)
    native = system.run("dpkg --print-architecture")[1].strip()
    for name, architecture in ("both", native), ("both", "m68k"), ("foreign", "m68k"):
        system.add_installed(name, Architecture=architecture, **{"Multi-Arch": "same"})
    expect(system.run("missing_of both foreign"), (0, "foreign\n"))


@check
def quickjs_is_fetched_only_from_debian(box):
    system = System(box)
    system.add_program("dpkg-source", "exit 1")
    system.add_repository("Acme", "chat")
    system.add_repository("Debian", "ours")
    _, output = system.run(f"apt-get -qq update; packaging/quickjs.sh {box.folder}/quickjs")
    expect(re.findall(r"package from \S*/(\S+)/debian", output), ["Debian", "deb.debian.org"])


@check
def other_systems_use_an_engine_that_works(box):
    system = System(box)
    system.add_program("uname", "echo x86_64")
    select = (
        ". packaging/container.sh; is_supported_debian() { false; };"
        f"cd {box.folder}; PATH={system.root}/bin; select_engine"
    )
    code, output = system.run(select)
    assert code == 1 and "Install the package podman" in output, output

    system.add_program("podman", "echo no subordinate IDs >&2; exit 1")
    code, output = system.run("has_apt() { true; };" + select)
    assert code == 1 and "MILLRACE_CONTAINER=none" in output, output

    system.add_program("docker", "true")
    code, output = system.run(select)
    expect((code, output.splitlines()[-2:]), (0, ["no subordinate IDs", "docker"]))


def copy_python_setup(box):
    """Returns a new top folder with the files from which build/python is made."""
    top = box.folder / "clone"
    (top / "packaging").mkdir(parents=True)
    for name in ".python-version", "packaging/python.sh", "packaging/requirements.txt":
        shutil.copy(TESTS.parent / name, top / name)
    return top


@check
def a_missing_python_is_named(box):
    top = copy_python_setup(box)
    (top / ".python-version").write_text("3.999\n")
    code, output = System(box).run(f". {top}/packaging/python.sh; use_python")
    assert code == 1 and "The tests need Python 3.999" in output, output


@check
def the_python_environment_is_made_again_only_for_other_requirements(box):
    system, top = System(box), copy_python_setup(box)

    def is_made(settings=""):
        code, output = system.run(
            f". {top}/packaging/python.sh; {settings} use_python; type python3"
        )
        assert code == 0 and f"{top}/build/python/bin/python3" in output, output
        return "Making" in output

    expect([is_made(), is_made()], [True, False])

    # As in the container, whose environment must stay as it is.
    tools = (top / "build").rename(box.folder / "tools")
    prepared = (tools / "python/installed.txt").read_text()
    expect(is_made(f"MILLRACE_TOOLS={tools}"), False)
    with (top / "packaging/requirements.txt").open("a") as file:
        file.write("# Changed\n")
    expect(is_made(f"MILLRACE_TOOLS={tools}"), True)
    expect((tools / "python/installed.txt").read_text(), prepared)


if __name__ == "__main__":
    sys.exit(main(__doc__) if shutil.which("apt-get") else 77)
