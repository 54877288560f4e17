#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: samba smbclient
"""Tests the file connectors against Samba."""

import getpass
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
import whole_files as whole
from harness import expect, main, until


class Samba(files.FileServer):
    scheme, prefix, denial = "SMB", "/share", "Permission denied"

    def __init__(self, box):
        super().__init__(box)
        self.settings["username"] = "WORKGROUP/" + getpass.getuser()

    def start(self):
        state, config = self.box.folder / "samba", self.box.folder / "smb.conf"
        if not state.exists():
            state.mkdir()
            folders = "\n".join(
                f"{name} = {state}"
                for name in (
                    "private dir",
                    "lock directory",
                    "state directory",
                    "cache directory",
                    "pid directory",
                    "ncalrpc dir",
                )
            )
            config.write_text(f"""[global]
                {folders}
                log file = {state}/log
                smb ports = {self.port}
                interfaces = 127.0.0.1
                bind interfaces only = yes
                server min protocol = SMB3_00
                load printers = no
                [share]
                path = {self.root}
                read only = no
                """)
            subprocess.run(
                ["pdbedit", "-s", config, "-a", "-t", "-u", getpass.getuser()],
                check=True,
                input=2 * (files.PASSWORD + "\n"),
                text=True,
                stdout=subprocess.DEVNULL,
            )
        return self.box.peer(
            ["smbd", "-F", "--no-process-group", "--debug-stdout", "-s", config], self.port
        )


def honors_the_versions_of_each_connector(box, server):
    server.start()
    box.serve(
        server.writer(),
        server.writer("old", **files.scheme_properties("Smb", smbMaxVersion="SMB210")),
    )
    box.send("old", b"a=")
    files.stays_queued(box, "SMB request failed", "old")
    box.send("writer", b"b:stream=")
    box.send("writer", b"b=")
    box.wait_for("writer", sent=1, error=1)


def waits_for_a_client_that_has_the_file_open(box, server):
    server.start()
    (server.root / "in").mkdir()
    login = f"{getpass.getuser()}%{files.PASSWORD}"
    command = ["smbclient", "//127.0.0.1/share", "-p", str(server.port), "-U", login]
    with subprocess.Popen([*command, "-c", "put - in/a"], stdin=subprocess.PIPE) as client:
        until(lambda: "in/a" in server.names(), "the upload to begin")
        server.put("in/later", [b"later"])
        box.serve(server.reader())
        until(lambda: "later" in files.received(box), "the later file")
        client.stdin.write(b"whole")
    until(lambda: not server.names(), "the files to be deleted")
    expect(files.received(box), ["later", "whole"])


files.check_server(
    Samba,
    [
        *files.COMMON,
        *whole.SLOW_WRITERS,
        *whole.NAMES,
        waits_for_a_client_that_has_the_file_open,
        files.an_outage_is_no_reading_error,
        honors_the_versions_of_each_connector,
    ],
)
if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=40))
