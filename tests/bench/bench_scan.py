#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares searches that read every message with those of an earlier version.

    bench_scan.py --millrace BIN --baseline BIN [--messages 200000] [--runs 3] [--keep FOLDER]

The baseline stores the messages, of which 2% have a document, and both versions search a copy.
They must find the same messages in the same order. Then the workload relay of bench_site.py runs
while another process searches. --keep saves the stored messages for the next run.
"""

import argparse
import concurrent.futures
import contextlib
import json
import pathlib
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from bench import build_client
from bench_search import SENDERS, message
from bench_site import Site, measure
from driver import Mllp, reserve_port
from harness import Sandbox

QUERIES = "OBX-5>9.5", "PID-5.1~^Ban[b-d]"


def result(number):
    """Only one in 500 has a value above 9.5."""

    def scaled(match):
        return b"||%.1f|g/L" % (9.9 if number % 500 == 3 else float(match[1]) / 11)

    return re.sub(rb"\|\|([\d.]+)\|g/L", scaled, message(number))


def send(port, numbers):
    with contextlib.closing(Mllp(port)) as connection:
        for number in numbers:
            connection.send(result(number))


def fill(options, folder):
    with Sandbox(options) as box:
        box.binary, port = options.baseline, reserve_port()
        source = {"host": "127.0.0.1", "port": port, "processingThreads": SENDERS}
        listener = "TCP Listener", "TcpReceiver", source | {"responseVariable": "ack"}
        settings = {"messageStorageMode": "PRODUCTION"}
        box.serve(box.channel("c", listener, None, "$r('ack', 'ok');", settings))
        with concurrent.futures.ThreadPoolExecutor(SENDERS) as pool:
            parts = [range(first, options.messages, SENDERS) for first in range(SENDERS)]
            list(pool.map(send, [port] * SENDERS, parts))
        box.engine.stop()
        shutil.copytree(box.data, folder)


def search(binary, data, query):
    """Returns the elapsed seconds and the IDs."""
    command = [binary, "messages", "--data-dir", data, "--channel", "c", "--query", query, "--json"]
    start = time.monotonic()
    output = subprocess.run(command, capture_output=True, check=True).stdout
    return time.monotonic() - start, [json.loads(line)["messageId"] for line in output.splitlines()]


def relay_rate(binary, data, client):
    done = threading.Event()

    def keep_searching():
        while not done.is_set():
            search(binary, data, QUERIES[0])

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        searching = pool.submit(keep_searching)
        try:
            rate = measure(binary, Site(client, "relay"), 3)["msg/s"]
        finally:
            done.set()
        searching.result()
    return rate


def report(label, pairs):
    earlier, now = (statistics.median(side) for side in zip(*pairs))
    print(f"{label}: {earlier:.2f}, now {now:.2f}, ratio {now / earlier:.2f}", flush=True)


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--baseline", required=True)
    parser.add_argument("--messages", type=int, default=200_000)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--keep", type=pathlib.Path)
    options = parser.parse_args()

    with tempfile.TemporaryDirectory(prefix="millrace-bench-") as name:
        scratch = pathlib.Path(name)
        stored = options.keep or scratch / "stored"
        if not stored.exists():
            fill(options, stored)
        sides = [
            (binary, shutil.copytree(stored, scratch / str(at)))
            for at, binary in enumerate([options.baseline, options.millrace])
        ]

        for query in QUERIES:
            runs = [[search(*side, query) for side in sides] for _ in range(options.runs)]
            ids = runs[0][0][1]
            assert ids and all(each[1] == ids for run in runs for each in run), "other matches"
            seconds = [[each[0] for each in run] for run in runs]
            report(f"{query}, {len(ids)} matches, seconds", seconds)

        build_client(scratch)
        client = scratch / "mllp_load"
        rates = [[relay_rate(*side, client) for side in sides] for _ in range(options.runs)]
        report("relay during a search, messages/s", rates)


if __name__ == "__main__":
    main()
