#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssh-server
"""Runs the service tests and UI stories with their engines attached through a real sshd.

The test programs must have been built next to the program: run packaging/test.sh first.
Set TESTS to a regular expression to select some.
"""

import os
import pathlib
import re
import shlex
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import reserve_port
from harness import TESTS, check, main, program


def start_sshd(box):
    """Returns an environment in which `ssh engine` logs in to a new server as this user."""
    folder, port = box.folder, reserve_port()
    for name in "host", "user":
        subprocess.run(
            ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / name], check=True
        )
    if os.getuid() == 0:
        os.makedirs("/run/sshd", 0o755, exist_ok=True)
    (folder / "run").mkdir(0o700)
    (folder / "sshd_config").write_text(
        f"ListenAddress 127.0.0.1:{port}\nHostKey {folder}/host\nAuthorizedKeysFile {folder}/user.pub\n"
        f"StrictModes no\nPidFile none\nSetEnv XDG_RUNTIME_DIR={folder}/run\n"
    )
    box.peer(["sshd", "-De", "-f", folder / "sshd_config"], port)
    (folder / "known_hosts").write_text("engine " + (folder / "host.pub").read_text())
    (folder / "config").write_text(
        f"HostName 127.0.0.1\nPort {port}\nHostKeyAlias engine\nIdentityFile {folder}/user\nUserKnownHostsFile {folder}/known_hosts\n"
    )
    (folder / "ssh").write_text(f'#!/bin/sh\nexec {program("ssh")} -F {folder}/config "$@"\n')
    (folder / "ssh").chmod(0o755)
    return os.environ | {
        "PATH": f"{folder}:{os.environ['PATH']}",
        "XDG_RUNTIME_DIR": f"{folder}/run",
    }


def add_check(module, name):
    def run(box):
        environment = start_sshd(box) | {
            "MILLRACE_TEST_ATTACH": "engine",
            "MILLRACE_TEST_PROGRAM": shlex.quote(box.options.millrace),
            "QT_QPA_PLATFORM": "offscreen",
            "QTEST_FUNCTION_TIMEOUT": "900000",
            "LC_ALL": "C.UTF-8",
            "TZ": "UTC",
        }
        tests = pathlib.Path(box.options.millrace).parent.parent / "tests" / f"{module}_tests"
        done = subprocess.run(
            [tests, name], env=environment, capture_output=True, text=True, errors="replace"
        )
        assert done.returncode == 0, (
            re.sub(r"(?m)^PASS.*\n", "", done.stdout)[-3000:] + done.stderr[-500:]
        )

    run.__name__ = name
    check(run)


SERVICES = "messages preview runtime services test_peer workspace workspace_files".split()
for module, folder in [
    *(("services", "engine/" + name) for name in SERVICES),
    ("stories", "stories"),
]:
    for source in sorted((TESTS / folder).glob("tst_*.cpp")):
        if re.search(os.environ.get("TESTS", ""), source.stem):
            add_check(module, source.stem)

if __name__ == "__main__":
    sys.exit(main(__doc__))
