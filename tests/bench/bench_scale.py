#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures a message of 60,000 segments and the start of 100 channels.

    bench_scale.py --millrace BIN [--baseline BIN]
    bench_scale.py --millrace BIN --stored COUNT --fill-store BIN

The second form compares the throughput with that many stored messages to that of an empty store.
"""

import argparse
import contextlib
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from bench import Cell, build_client, cpu_seconds, measure, proc_field
from driver import Millrace, Mllp, accepted, adt, load_channel, reserve_port

LOOP = "for (var i = 0; i < msg.OBX.length(); i++) msg.OBX[i]['OBX.5']['OBX.5.1'] = i;"


def write_channel(folder, number, port, script=None):
    """Writes the benchmark channel in Development mode under an ID of its own."""
    channel = ET.parse(load_channel("development", folder, port, connections=1)[0])
    channel.find("id").text = f"00000000-0000-4000-8000-{number:012d}"
    channel.find("name").text = f"channel {number}"
    if script:
        channel.find("sourceConnector/transformer//script").text = script
    channel.write(folder / f"{number}.xml")
    return folder / f"{number}.xml"


@contextlib.contextmanager
def serving(binary, ports, script=None):
    """Runs one channel per port, and yields a function that returns the CPU seconds and peak MB."""
    with tempfile.TemporaryDirectory(prefix="millrace-bench-") as scratch:
        folder = pathlib.Path(scratch)
        (folder / "data").mkdir()
        files = [write_channel(folder, number, port, script) for number, port in enumerate(ports)]
        Millrace(binary, folder / "data", files).stop()
        engine = Millrace(binary, folder / "data", [])  # Leaves out the cost of importing.
        try:
            yield lambda: (
                cpu_seconds(engine.process.pid),
                proc_field(engine.process.pid, "status", "VmHWM") * 1024 / 1e6,
            )
        finally:
            engine.stop()


def large_message(binary, segments, script):
    results = (
        b"OBX|%d|NM|%05d-0^SYNTHETIC OBSERVATION NAME^LN||%d.5|mmol/L|3.9-5.5|N|||F\r"
        % (n, n, n % 9000)
        for n in range(segments)
    )
    message, port = adt(b"LARGE") + b"".join(results), reserve_port()
    with serving(binary, [port], script) as usage:
        start = time.monotonic()
        reply = Mllp(port, timeout=300).send(message)
        outcome = f"{time.monotonic() - start:.2f} s" if accepted(reply, b"LARGE") else "failed"
        print(
            f"  {segments} segments, {len(message) / 1e6:.1f} MB, {'indexed loop' if script else 'two fields'}: "
            f"{outcome}, {usage()[1]:.0f} MB",
            flush=True,
        )


def many_channels(binary):
    ports = [reserve_port() for _ in range(100)]
    with serving(binary, ports) as usage:
        print("  100 channels, started: %.2f CPU seconds, %.0f MB" % usage())
        assert all(accepted(Mllp(port).send(adt(b"ONE")), b"ONE") for port in ports)
        print("  after one message each: %.2f CPU seconds, %.0f MB" % usage(), flush=True)


def full_store(binary, fill_store, count, runs=5):
    """The stored messages are in Raw mode, since five million in Development need 45 GB."""
    channel_id = "00000000-0000-4000-8000-000000000001"
    with tempfile.TemporaryDirectory(prefix="millrace-bench-") as scratch:
        tools, full = pathlib.Path(scratch), pathlib.Path(scratch) / "full"
        build_client(tools)
        full.mkdir()
        subprocess.run(
            [
                fill_store,
                "--data-dir",
                full,
                "--channel",
                channel_id,
                "--count",
                str(count),
                "--mode",
                "raw",
            ],
            check=True,
            stderr=subprocess.DEVNULL,
        )
        print(
            f"  {count} messages, {(full / 'millrace.db').stat().st_size / 1e9:.1f} GB", flush=True
        )

        def rate(mode, connections, data=None):
            cell = Cell(tools, "adt", mode, connections, http=False)
            channel = ET.parse(cell.channel)
            channel.find("id").text = channel_id
            channel.write(cell.channel)
            cell.data = data or cell.data
            result = measure(binary, cell, 2)
            assert not result["bad"]
            return result["msg/s"]

        for mode, connections in (
            ("development", 1),
            ("development", 8),
            ("raw", 8),
            ("metadata", 8),
        ):
            ratios = [rate(mode, connections, full) / rate(mode, connections) for _ in range(runs)]
            print(
                f"  {mode}, {connections} connections: {statistics.median(ratios):.2f} times the rate of an empty store "
                f"({min(ratios):.2f} to {max(ratios):.2f})",
                flush=True,
            )


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--baseline")
    parser.add_argument("--stored", metavar="COUNT", type=int)
    parser.add_argument("--fill-store")
    args = parser.parse_args()
    if bool(args.stored) != bool(args.fill_store):
        parser.error("--stored and --fill-store go together")
    print(args.millrace)
    if args.stored:
        return full_store(args.millrace, args.fill_store, args.stored)
    many_channels(args.millrace)
    for segments, script in (60_000, None), (15_000, LOOP), (30_000, LOOP), (60_000, LOOP):
        large_message(args.millrace, segments, script)
    if args.baseline:
        print(args.baseline)
        many_channels(args.baseline)
        large_message(args.baseline, 60_000, None)


if __name__ == "__main__":
    main()
