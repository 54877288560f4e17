#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the throughput of a built millrace under MLLP load, per storage mode and connection count.

    bench.py --millrace BIN [--baseline BIN | --http] [--modes development,…] [--conns 1,8] [--secs 10] [--runs 3]
             [--workload adt|oru|queued] [--oie URL [--oie-warm-up 30]] [--sync-share] [--json FILE]

Channels: ../bench/channels/load_MODE_K.xml (MLLP in with K processing threads, one script step, a File Writer
and a Channel Writer). Client: mllp_load.c, which waits for each ACK before its next message on that
connection. Every run gets a fresh data folder. Each row is the median over the runs. With --baseline
the two builds run alternately and the last columns are the ratios of msg/s and p99:
compare ratios within one run, never figures from different machines.
With --http the source is an HTTP Listener, and the baseline is MLLP on the same build.
The run fails if an ACK is not AA or the output does not have the expected size (column `bad`).

--workload    adt: an ADT^A01 of 1 KB. oru: an ORU^R01 of 100 KB. queued: the ADT, with a TCP Sender that always
              queues in place of the File Writer. Its rate counts until the last message is delivered, and its
              default modes are the two that can have such a queue.
--oie         An Open Integration Engine that runs on this machine takes turns too (see bench_oie.py).
              x_oie is Millrace's msg/s divided by OIE's. On a small machine, a newly started JVM needs
              minutes to reach its full rate: raise --oie-warm-up until OIE's runs no longer get faster.
--sync-share  Measures each run again with the syncs of the process disabled. sync = 1 - rate / rate without syncs.
--json        Writes the medians and all runs, for bench_chart.py.

on_postgres.py moves only --millrace to PostgreSQL, and --sync-share does not disable that server's syncs.
Needs only the standard library and a C compiler.
"""

import argparse
import contextlib
import json
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from bench_oie import Oie
from driver import TESTS, Millrace, load_channel, reserve_port
from harness import DESTINATION, SOURCE, use_connector

WARM_UP = 1  # seconds before each measurement
GROWTH = 1  # bytes that the channel's script adds to a message
COLUMNS = {
    "msg/s": 0,
    "p50_ms": 2,
    "p99_ms": 2,
    "cpu_us": 0,
    "wrote_KB": 1,
    "stored_B": 0,
    "peak_MB": 0,
    "fsync/s": 0,
}  # name: decimals; cpu, wrote and stored are per message


def fdatasync_rate(folder, n=600):
    fd = os.open(folder / "probe", os.O_CREAT | os.O_WRONLY)
    block, start = b"x" * 4096, time.monotonic()
    for i in range(n):
        os.pwrite(fd, block, (i % 64) * 4096)
        os.fdatasync(fd)
    os.close(fd)
    return n / (time.monotonic() - start)


def proc_field(pid, file, name):
    lines = pathlib.Path(f"/proc/{pid}/{file}").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(name))


def cpu_seconds(pid):
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def listen_for_http(file):
    """Replaces a channel's TCP Listener with an HTTP Listener that has the same shared settings."""
    channel = ET.parse(file)
    before = channel.find(SOURCE + "properties")
    use_connector(channel.getroot(), SOURCE, "HTTP Listener", "HttpReceiver")
    for name in "listenerConnectorProperties", "sourceConnectorProperties":
        channel.find(SOURCE + "properties/" + name)[:] = list(before.find(name))
    channel.write(file)


def send_from_queue(file, port):
    """Replaces a channel's File Writer with a TCP Sender that always queues."""
    channel = ET.parse(file)
    use_connector(channel.getroot(), DESTINATION, "TCP Sender", "TcpDispatcher")
    for name, text in {
        "queueEnabled": "true",
        "keepConnectionOpen": "true",
        "remotePort": str(port),
    }.items():
        channel.find(DESTINATION + "properties//" + name).text = text
    channel.write(file)


def oru():
    """A synthetic ORU^R01 of 100 KB with about 1,300 OBX segments, the same on every call."""
    pick = random.Random(1)
    tests = [
        ("GLUCOSE", "mg/dL"),
        ("SODIUM", "mmol/L"),
        ("POTASSIUM", "mmol/L"),
        ("HEMOGLOBIN", "g/dL"),
        ("CREATININE", "mg/dL"),
        ("PLATELETS", "10*3/uL"),
        ("BILIRUBIN", "umol/L"),
        ("FERRITIN", "ng/mL"),
    ]
    text = (
        "MSH|^~\\&|LOADAPP|LOADFAC|RECVAPP|RECVFAC|20260102030405||ORU^R01^ORU_R01|@ID@|P|2.5\r"
        "PID|1||0000100001^^^HOSP^MR~0000200002^^^HOSP^PI||TESTFAMILY^GIVEN||19700101|F\r"
        "OBR|1|ORDER1|FILLER1|PANEL^TEST PANEL^L|||20260102030000\r"
    )
    number = 0
    while len(text) < 100_000:
        number += 1
        (name, unit), low = pick.choice(tests), pick.randint(1, 150)
        text += (
            f"OBX|{number}|NM|{pick.randint(10000, 99999)}-{pick.randrange(10)}^{name}^LN||{pick.uniform(0, 300):.2f}|"
            f"{unit}|{low}-{low * 2}|{pick.choice('NNNHL')}|||F|||20260102{pick.randrange(24):02}{pick.randrange(60):02}00\r"
        )
    return text.encode()


def build_client(tools):
    """Puts what a Cell needs into the folder `tools`."""
    subprocess.run(
        ["cc", "-O2", "-pthread", "-w", "-o", tools / "mllp_load", TESTS / "tools/mllp_load.c"],
        check=True,
    )
    (tools / "oru.hl7").write_bytes(oru())


def build_no_sync(folder):
    """Returns a library for LD_PRELOAD that disables syncs."""
    shim = pathlib.Path(folder, "no_sync.so")
    code = "".join(f"int {f}() {{ return 0; }}" for f in ("fsync", "fdatasync", "sync_file_range"))
    command = ["cc", "-shared", "-fPIC", "-w", "-o", shim, "-xc", "-"]
    subprocess.run(command, input=code, text=True, check=True)
    return shim


class Cell(contextlib.ExitStack):
    """The folders, the channel file and the load of one measurement."""

    def __init__(self, tools, workload, mode, connections, http):
        super().__init__()
        scratch = pathlib.Path(
            self.enter_context(tempfile.TemporaryDirectory(prefix="millrace-bench-"))
        )
        self.data, self.out = scratch / "data", scratch / "out"
        self.data.mkdir(), self.out.mkdir()
        port, self.connections = reserve_port(), connections
        self.channel, _ = load_channel(mode, self.out, port, connections)
        self.client = [tools / "mllp_load", *(["--http"] if http else []), "127.0.0.1", str(port)]
        self.message = [tools / "oru.hl7"] if workload == "oru" else []
        self.sent = self.bad = self.size = 0
        self.receiver = None
        if http:
            listen_for_http(self.channel)
        if workload == "queued":
            port = reserve_port()
            send_from_queue(self.channel, port)
            self.receiver = self.enter_context(
                subprocess.Popen(
                    [tools / "mllp_load", "--serve", str(port)],
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    text=True,
                )
            )

    def delivered(self):
        """Waits until the receiver has all messages that were sent."""
        print(self.sent, file=self.receiver.stdin, flush=True)
        return json.loads(self.receiver.stdout.readline())

    def load(self, count):
        count = max(int(count), 2 * self.connections)
        run = subprocess.run(
            [*self.client, str(count), str(self.connections), *self.message],
            capture_output=True,
            text=True,
        )
        result = json.loads(run.stdout)
        if not result["messages"]:
            raise RuntimeError(f"no message was acknowledged: {run.stderr}")
        self.sent, self.size = self.sent + count, result["bytes"]
        self.bad += result["not_aa"] + result["failed"]
        rate = result["msgs_per_s"]
        if self.receiver:
            seconds = self.delivered()["last"] - result["started"]
            if seconds <= 0:
                raise RuntimeError("the queue delivered no message")
            rate = min(rate, count / seconds)
        return {
            "msg/s": rate,
            "p50_ms": result["p50_ms"],
            "p99_ms": result["p99_ms"],
            "messages": count,
        }

    def warm_up(self, seconds):
        """Sends growing batches for about this long. Returns the rate of the last one."""
        self.load(0)  # the first messages start the script runtime
        deadline, result = time.monotonic() + seconds, self.load(0)
        while (left := deadline - time.monotonic()) > seconds / 4:
            result = self.load(min(8 * result["messages"], left * result["msg/s"]))
        return result["msg/s"]

    def failures(self):
        """Counts the messages without an AA, and one more if the output has the wrong size."""
        size = (
            self.delivered()["bytes"]
            if self.receiver
            else sum(f.stat().st_size for f in self.out.glob("load.txt"))
        )
        expected = self.sent * (self.size + GROWTH)
        if size != expected:
            print(f"the output has {size} bytes instead of {expected}", file=sys.stderr)
        return self.bad + (size != expected)


@contextlib.contextmanager
def preloaded(library):
    """Loads a library, if one is given, into the processes that start meanwhile."""
    before = dict(os.environ)
    if library:
        os.environ["LD_PRELOAD"] = str(library)
    try:
        yield
    finally:
        os.environ.clear()
        os.environ.update(before)


def measure(binary, cell, seconds, preload=None):
    with cell:
        sync = fdatasync_rate(cell.out)
        with preloaded(preload):
            engine = Millrace(binary, cell.data, [cell.channel])
        pid = engine.process.pid
        try:
            rate = cell.warm_up(WARM_UP)
            cpu, written = cpu_seconds(pid), proc_field(pid, "io", "wchar")
            result = cell.load(rate * seconds)
            time.sleep(0.3)  # work deferred to background threads counts too
            cpu, written = cpu_seconds(pid) - cpu, proc_field(pid, "io", "wchar") - written
            peak = proc_field(pid, "status", "VmHWM") / 1024
        finally:
            engine.stop()
        stored, count = (
            sum(f.stat().st_size for f in cell.data.glob("millrace.db*")),
            result["messages"],
        )
        return {
            **result,
            "cpu_us": cpu * 1e6 / count,
            "wrote_KB": written / 1e3 / count,
            "stored_B": stored / cell.sent,
            "peak_MB": peak,
            "fsync/s": sync,
            "bad": cell.failures(),
        }


def measure_oie(oie, cell, seconds, warm_up=2 * WARM_UP):
    with cell:
        with oie.deployed(cell.channel):
            result = cell.load(cell.warm_up(warm_up) * seconds)
        return {**result, "bad": cell.failures()}


def summarize(runs):
    """Turns {contestant: [result of each run]} into medians, and medians of the ratios within each run."""

    def ratio(other, column):
        return statistics.median(
            a[column] / b[column] for a, b in zip(runs["millrace"], runs[other])
        )

    row = {
        name: {c: statistics.median(r[c] for r in results) for c in results[0] if c != "bad"}
        for name, results in runs.items()
    }
    row["bad"], row["comparison"] = sum(r["bad"] for results in runs.values() for r in results), {}
    if "baseline" in runs:
        row["comparison"] |= {
            "x_rate": ratio("baseline", "msg/s"),
            "x_p99": ratio("baseline", "p99_ms"),
        }
    if "oie" in runs:
        row["comparison"] |= {
            "oie_msg/s": row["oie"]["msg/s"],
            "x_oie": ratio("oie", "msg/s"),
            "x_oie_p99": ratio("oie", "p99_ms"),
        }
    if "no_sync" in runs:
        row["comparison"]["sync"] = 1 - ratio("no_sync", "msg/s")
    return {**row, "runs": runs}


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    comparison = parser.add_mutually_exclusive_group()
    comparison.add_argument("--baseline")
    comparison.add_argument("--http", action="store_true")
    parser.add_argument("--modes")
    parser.add_argument("--conns", default="1,8")
    parser.add_argument("--secs", type=float, default=10)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--workload", choices=("adt", "oru", "queued"), default="adt")
    parser.add_argument("--oie", metavar="URL")
    parser.add_argument("--oie-warm-up", metavar="SECS", type=float, default=30)
    parser.add_argument("--sync-share", action="store_true")
    parser.add_argument("--json", metavar="FILE", type=pathlib.Path)
    args = parser.parse_args()
    if args.http:
        args.baseline = args.millrace
    modes = (
        args.modes
        or "development,production" + ",raw,metadata,disabled" * (args.workload != "queued")
    ).split(",")
    connection_counts = [int(count) for count in args.conns.split(",")]
    oie, rows = args.oie and Oie(args.oie), []
    with tempfile.TemporaryDirectory(prefix="millrace-bench-") as scratch:
        tools = pathlib.Path(scratch)
        build_client(tools)

        def cell(mode, connections, http=args.http):
            return Cell(tools, args.workload, mode, connections, http)

        contestants = {"millrace": lambda *key: measure(args.millrace, cell(*key), args.secs)}
        if args.sync_share:
            shim = build_no_sync(tools)
            contestants["no_sync"] = lambda *key: measure(
                args.millrace, cell(*key), args.secs, shim
            )
        if args.baseline:
            contestants["baseline"] = lambda *key: measure(
                args.baseline, cell(*key, http=False), args.secs
            )
        if oie:
            contestants["oie"] = lambda *key: measure_oie(oie, cell(*key), args.secs)
            for mode in modes if args.oie_warm_up > 0 else ():
                measure_oie(
                    oie, cell(mode, max(connection_counts)), 0, args.oie_warm_up / len(modes)
                )
        for mode in modes:
            for connections in connection_counts:
                runs = {name: [] for name in contestants}
                for _ in range(args.runs):
                    for name, run in contestants.items():
                        runs[name].append(run(mode, connections))
                row = {"mode": mode, "connections": connections, **summarize(runs)}
                if not rows:
                    print(
                        f"{'mode':12} conns",
                        *(f"{c:>8}" for c in COLUMNS),
                        " bad",
                        *(f"{c:>9}" for c in row["comparison"]),
                    )
                print(
                    f"{mode:12} {connections:5d}",
                    *(f"{row['millrace'][c]:8.{d}f}" for c, d in COLUMNS.items()),
                    f"{row['bad']:4d}",
                    *(f"{value:9.2f}" for value in row["comparison"].values()),
                    flush=True,
                )
                rows.append(row)
                if args.json:
                    results = {
                        "workload": args.workload,
                        "seconds": args.secs,
                        "oie_version": oie and oie.version,
                        "cells": rows,
                    }
                    args.json.write_text(json.dumps(results, indent=1) + "\n")
    return 1 if any(row["bad"] for row in rows) else 0


if __name__ == "__main__":
    sys.exit(main())
