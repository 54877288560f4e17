#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: iproute2 libmemcached11 libmemcachedutil2 mariadb-client-core mariadb-server-core mount
# packages: openssh-server openssl postfix postgresql samba vsftpd
# unpacked: proftpd-core proftpd-mod-crypto
"""Tests the file, mail and database connectors against Debian's servers, under bad conditions.

Each pair of a server and a condition gets namespaces of its own, so this needs root. Contents are
compared by checksum. The result is a table.
"""

import argparse
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import debian_servers as debian
from database_checks import output
from driver import Tally, poll, until
from harness import QUEUED, Sandbox, option_parser

TIMEOUT = 5  # seconds; a large file takes longer on the slow link
QUEUE = "tc", "qdisc", "replace", "dev", "lo", "root"


def text(size):
    return random.randbytes(size // 2).hex().encode()


def contents(server, repeats=1):
    return [text(size) for size in (*[800, 60_000] * repeats, server.largest)]


def limit_rate(rate):
    """Without netem in the kernel, only the queue delays packets."""
    output("ip", "link", "set", "lo", "mtu", "1500")
    delayed = [*QUEUE, "netem", "rate", rate, "delay", "10ms", "limit", "400"]
    if subprocess.run(delayed, capture_output=True).returncode:
        output(*QUEUE, "tbf", "rate", rate, "burst", "4k", "latency", "500ms")


def bytes_on_the_link():
    return int(re.search(r"lo:\s*(\d+)", pathlib.Path("/proc/net/dev").read_text())[1])


def deploy_writer(box, server, **settings):
    name, properties, own = server.writer(TIMEOUT)
    box.serve(box.channel("writer", destination=(name, properties, own | settings)))


def deploy_reader(box, server):
    (box.folder / "read").mkdir()
    copy = {"host": box.folder / "read", "outputPattern": "${UUID}", "temporary": True}
    copy = "File Writer", "FileDispatcher", copy | {"template": "${message.rawData}"}
    box.serve(box.channel("reader", server.reader(TIMEOUT), copy))


def expect_checksums(found, wanted):
    wanted = sorted(map(debian.checksum, wanted))
    if not poll(lambda: sorted(found()) == wanted, 15, 1):
        whole = len(set(found()) & set(wanted))
        raise AssertionError(f"{whole} of {len(wanted)} are whole, {len(found()) - whole} others")


def expect_read(box, wanted):
    def found():
        files = (file.read_bytes() for file in (box.folder / "read").iterdir())
        return [debian.checksum(max(re.split(rb"[<>]", each), key=len)) for each in files]

    until(lambda: box.engine.statistics("reader")["sent"] >= len(wanted), "the reader", 150)
    expect_checksums(found, wanted)


def write(box, server, texts):
    deploy_writer(box, server)
    for each in texts:
        box.send("writer", each)
    sent = box.engine.statistics("writer")["sent"]
    assert sent == len(texts), f"{sent} of {len(texts)} are SENT"
    expect_checksums(server.arrived, texts)


def read(box, server, texts):
    if server.has_reader:
        for each in texts:
            server.offer(each)
        deploy_reader(box, server)
        expect_read(box, texts)


def slow(box, server):
    limit_rate("10mbit")
    write(box, server, contents(server, repeats=4))
    read(box, server, contents(server))


def silent(box, server):
    """All packets are lost in the middle of a transfer, until the connector has noticed that."""

    def interrupt(channel, begin):
        def is_failing():
            return any(
                each["isRetrying"] for each in box.engine.session.channel(channel)["connectors"]
            )

        limit_rate("40mbit")
        start = bytes_on_the_link()
        begin()
        until(lambda: bytes_on_the_link() > start + server.largest / 3, "the transfer", pause=0.05)
        output(*QUEUE, "pfifo", "limit", "0")
        assert poll(is_failing, 4 * TIMEOUT), f"the {channel} does not time out"
        limit_rate("40mbit")

    content = text(server.largest)
    deploy_writer(box, server, **QUEUED)
    interrupt("writer", lambda: box.send("writer", content))
    box.wait_for("writer", sent=1)
    expect_checksums(server.arrived, [content])
    if server.has_reader:
        deploy_reader(box, server)
        interrupt("reader", lambda: server.offer(content))
        expect_read(box, [content])


def zone(box, server):
    """The server is five hours behind UTC. A file that is still growing must be left alone."""
    write(box, server, contents(server))
    if not isinstance(server, debian.FileServer):
        return read(box, server, contents(server))
    deploy_reader(box, server)
    pieces = [text(800) for _ in range(12)]
    for piece in pieces:
        server.offer(piece, "growing")
        time.sleep(0.5)
    expect_read(box, [b"".join(pieces)])


def write_only(box, server):
    server.allow_only_writing()
    write(box, server, contents(server))


def full_disk(box, server):
    """Exactly what is SENT must be on the server, and all must arrive once there is room."""
    sent = [text(800)]
    write(box, server, sent)
    for free in 0, 30_000, None:
        server.leave_free(free)
        for each in contents(server):
            before = box.engine.statistics("writer")["sent"]
            box.send("writer", each)
            if box.engine.statistics("writer")["sent"] > before:
                sent.append(each)
            else:
                assert free is not None, "it still fails when there is room"
        assert free is None or server.largest not in map(len, sent), "SENT without room"
        if free is None or isinstance(server, debian.FileServer):
            expect_checksums(server.arrived, sent)


CONDITIONS = slow, silent, zone, write_only, full_disk


def run_inside(options, kind, condition):
    debian.isolate(pathlib.Path(options.scratch))
    environment = os.environ | ({"TZ": "EST5"} if condition is zone else {})
    with Sandbox(options) as box:
        try:
            condition(box, kind(box, environment))
        except (AssertionError, RuntimeError) as error:
            for log in box.folder.glob("*.log"), box.data.glob("serve.log"):
                print(*(each.read_text(errors="replace")[-1500:] for each in log))
            print(error)
            return 1
    return 0


def run_isolated(options, name):
    """Returns what went wrong, or nothing. No process outlives the namespaces."""
    unshare = "unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"
    with tempfile.TemporaryDirectory(prefix="millrace-") as scratch:
        own = "--millrace", options.millrace, "--only", name, "--scratch", scratch
        done = subprocess.run(
            [*unshare, sys.executable, __file__, *own],
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
    problem = done.stdout.strip() or "no output" if done.returncode else ""
    print("FAIL" if problem else "ok  ", name, problem, flush=True)
    return problem


def main():
    parser = option_parser(__doc__, jobs=3)
    parser.add_argument("--scratch", help=argparse.SUPPRESS)
    options = parser.parse_args()
    cases = {
        f"{kind.__name__}.{condition.__name__}": (kind, condition)
        for kind in debian.SERVERS
        for condition in CONDITIONS
        if kind.has_rights or condition is not write_only
    }
    if options.scratch:
        return run_inside(options, *cases[options.only])

    names = [name for name in cases if options.only in name]
    with ThreadPoolExecutor(options.jobs) as pool:
        problems = dict(zip(names, pool.map(lambda name: run_isolated(options, name), names)))
    tally = Tally()
    print(" " * 16, *(f"{each.__name__:11}" for each in CONDITIONS))
    for kind in debian.SERVERS:
        cells = [problems.get(f"{kind.__name__}.{each.__name__}") for each in CONDITIONS]
        words = ("-" if cell is None else "FAIL" if cell else "ok" for cell in cells)
        print(f"{kind.__name__:16}", *(f"{word:11}" for word in words))
    for problem in problems.values():
        tally.add(not problem)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
