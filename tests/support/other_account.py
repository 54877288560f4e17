# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks at a sandbox's own files, and at the ports of its engine, as another local account."""

import contextlib
import encodings.idna  # noqa: F401 (sockets would load it after setuid(), which may forbid that)
import multiprocessing
import os
import pathlib
import urllib.request

from amqp_peer import Client, Refused
from session import Session

NOBODY = 65534
LISTENING = "0A"  # The state in /proc/net/tcp.


def listening_ports(process):
    """Returns the TCP ports on which `process` listens."""
    folder = pathlib.Path(f"/proc/{process.pid}")
    sockets = set()
    for descriptor in (folder / "fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            sockets.add(os.readlink(descriptor))
    tables = [folder / "net" / name for name in ("tcp", "tcp6")]
    rows = [
        line.split()
        for table in tables
        if table.exists()
        for line in table.read_text().splitlines()
    ]
    # A table that changes while it is read can repeat a row.
    ports = {
        int(row[1].rpartition(":")[2], 16)
        for row in rows
        if row[3] == LISTENING and f"socket:[{row[9]}]" in sockets
    }
    return sorted(ports)


def read_port(port, queues):
    """Returns what an anonymous client gets as metrics, or else from the `queues` of a broker."""
    with contextlib.suppress(Exception):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        return opener.open(f"http://127.0.0.1:{port}/metrics").read()
    with contextlib.suppress(Refused), contextlib.closing(Client(port)) as client:
        return repr([client.bodies(queue, browse=True) for queue in queues]).encode()
    return b""


def look(folder, data, ports, queues):
    seen = {}
    if os.geteuid() == 0:
        os.setgroups([])
        os.setgid(NOBODY)
        os.setuid(NOBODY)
        for top, _, names in os.walk(folder):
            for file in (pathlib.Path(top, name) for name in names):
                with contextlib.suppress(OSError):
                    if not file.is_symlink():
                        seen[str(file.relative_to(folder))] = file.read_bytes()
        with contextlib.suppress(Exception), Session(data) as session:
            seen["the control socket"] = repr(
                session.call("configuration.exportWorkspace")
            ).encode()
    return seen | {f"port {port}": read_port(port, queues) for port in ports}


def seen_by_other_account(box):
    """Returns the content of each file and port that the account nobody can read.

    Only root can become that account. Anyone else gets just the ports.
    """
    ports, queues = [], []
    if box.engine and box.engine.process.poll() is None:
        ports = listening_ports(box.engine.process)
        destinations = box.json("broker", "status")[0]["destinations"]
        queues = [each["address"] for each in destinations if each["messages"] > 0]
    with multiprocessing.get_context("fork").Pool(1) as pool:
        return pool.apply(look, (box.folder, box.data, ports, queues))
