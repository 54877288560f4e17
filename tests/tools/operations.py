#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what docs/operations.md describes.

    operations.py --millrace BIN [--only NAME]
"""
import argparse, os, pathlib, socket, subprocess, tempfile

from rig import NOT_DEPLOYED


def notifies_systemd(binary, folder):
    def notifications(name, *options):
        """Returns what `serve` reports if it is stopped once it is ready, and its exit code."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(name.replace("@", "\0"))
            with subprocess.Popen([binary, "serve", "--data-dir", folder / "data", *options], stdout=subprocess.PIPE,
                                  stderr=subprocess.DEVNULL, env={**os.environ, "NOTIFY_SOCKET": name}) as process:
                if process.stdout.readline() == b"ready\n":
                    process.terminate()
            manager.setblocking(False)
            received = []
            try:
                while True:
                    received.append(manager.recv(4096).decode())
            except BlockingIOError:
                return received, process.returncode

    starting = ["STATUS=Opening the workspace", "STATUS=Deploying channels"]
    stopping = "STOPPING=1\nSTATUS=Stopping"
    assert notifications(str(folder / "notify")) == (starting + ["READY=1\nSTATUS=Running", stopping], 0)
    abstract, missing = f"@{folder}/notify", ("--deploy", folder / "missing.xml")
    assert notifications(abstract, *missing) == (starting, NOT_DEPLOYED)
    received, code = notifications(abstract, *missing, "--keep-going")
    assert code == 0 and received[2].startswith("READY=1\nSTATUS=Running; not all"), received


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--millrace", required=True)
    tests = {test.__name__: test for test in (notifies_systemd,)}
    parser.add_argument("--only", choices=tests)
    arguments = parser.parse_args()
    for name in [arguments.only] if arguments.only else tests:
        with tempfile.TemporaryDirectory(prefix="millrace-operations-") as top:
            tests[name](arguments.millrace, pathlib.Path(top))
        print("passed:", name)


if __name__ == "__main__":
    main()
