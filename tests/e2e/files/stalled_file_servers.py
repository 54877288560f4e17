#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the file connectors time out and halt while a server says nothing."""

import json
import os
import pathlib
import socket
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

import file_servers as files
from harness import main, until

SCHEMES = ["FTP", "SFTP", "S3", "WEBDAV", "SMB"]


class Silent(files.FileServer):
    def start(self):
        os.environ["AWS_ENDPOINT_URL"] = "http://" + self.host
        listener = self.box.enter_context(socket.create_server(("127.0.0.1", self.port)))
        listener.settimeout(90)
        return listener


def times_out(box, server):
    server.start()
    schemes = SCHEMES[:-1]  # libsmbclient has its own limit for connecting.
    box.serve(
        *(
            server.writer(scheme, scheme=scheme, timeout=100, queueEnabled=False)
            for scheme in schemes
        )
    )
    for scheme in schemes:
        box.send(scheme, b"a=")
        box.wait_for(scheme, error=1)


def halts(box, server):
    listener = server.start()
    box.serve(*(server.writer(scheme, scheme=scheme, timeout=0) for scheme in SCHEMES))
    for scheme in SCHEMES:
        box.send(scheme, b"a=")
        box.enter_context(listener.accept()[0])
        box.engine.cli("halt", "--data-dir", str(box.data), "--channel", scheme)
        until(
            lambda: any(
                (row["name"], row["state"]) == (scheme, "STOPPED")
                for row in json.loads(box.engine.cli("status", "--data-dir", str(box.data)))[
                    "channels"
                ]
            ),
            "the halt",
        )
        box.wait_for(scheme, queued=1)


files.check_server(Silent, [times_out, halts])
if __name__ == "__main__":
    sys.exit(main(__doc__))
