# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a private PostgreSQL server."""

import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time


def programs():
    folders = [
        p for p in pathlib.Path("/usr/lib/postgresql").glob("*/bin") if (p / "initdb").exists()
    ]
    if folders:
        return max(folders, key=lambda p: float(p.parent.name))
    initdb = shutil.which("initdb")
    return pathlib.Path(initdb).parent if initdb else None


class Server:
    """A private server in the folder `top`. Its Unix socket is in `home`."""

    def __init__(self, top):
        self.bin, self.home, self.log = programs(), top / "server", top / "log"
        os.chmod(top, 0o755)
        self.owner = ["setpriv", "--pdeathsig", "TERM"]
        self.home.mkdir()
        if os.geteuid() == 0:  # a server refuses to be root
            shutil.chown(self.home, "postgres", "postgres")
            self.owner += ["--reuid=postgres", "--regid=postgres", "--init-groups"]
        subprocess.run(
            [
                *self.owner,
                self.bin / "initdb",
                "-D",
                self.home / "data",
                "-U",
                "millrace",
                "-A",
                "trust",
                "-E",
                "UTF8",
                "--no-locale",
                "--no-sync",
            ],
            check=True,
            stdout=subprocess.DEVNULL,
        )

    def start(self):
        self.process = subprocess.Popen(
            [
                *self.owner,
                self.bin / "postgres",
                "-D",
                self.home / "data",
                "-k",
                self.home,
                "-c",
                "listen_addresses=",
                "-c",
                "max_connections=200",
                "-c",
                "shared_buffers=256MB",
                "-c",
                "max_wal_size=4GB",
            ],
            stdout=subprocess.DEVNULL,
            stderr=open(self.log, "a"),
        )
        ask = [
            self.bin / "psql",
            "-X",
            "-q",
            "-d",
            f"postgresql://millrace@/postgres?host={self.home}",
            "-c",
            "SELECT 1",
        ]
        deadline = time.monotonic() + 60
        while subprocess.run(ask, capture_output=True).returncode:
            if self.process.poll() is not None or time.monotonic() > deadline:
                self.stop()
                sys.exit(self.log.read_text())
            time.sleep(0.05)

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        self.process.wait(60)
