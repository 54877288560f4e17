#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fills a workspace with an earlier version, and compares the CPU time of finding a patient."""
import argparse
import concurrent.futures
import contextlib
import pathlib
import random
import sqlite3
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
import session
from driver import Mllp, reserve_port, until, usage
from harness import Sandbox

SYLLABLES = [a + b + c for a in "BDFGHKLMNPRSTVW" for b in "aeiou" for c in ("", "n", "r", "l")]
SENDERS = 8


def patient(number):
    rng = random.Random(number)
    return "".join(rng.choices(SYLLABLES, k=3)).title(), str(rng.randrange(10**8, 10**9))


def message(number):
    rng, (name, identifier) = random.Random(-number), patient(number)
    sent = time.strftime("%Y%m%d%H%M%S", time.gmtime(1.7e9 + 37 * number))
    lines = [
        f"MSH|^~\\&|LAB|NORTH|EHR|NORTH|{sent}||ORU^R01|{number}|P|2.5",
        f"PID|1||{identifier}^^^NORTH^MR||{name}^{rng.choice(SYLLABLES)}a||19{rng.randrange(30, 99)}0"
        f"{rng.randrange(101, 928)}|F|||{rng.randrange(999)} {rng.choice(SYLLABLES)}ton Road^^"
        f"{rng.choice(SYLLABLES)}ville^^{rng.randrange(10**5)}||555-{rng.randrange(10**7)}",
        f"OBR|1|{rng.randrange(10**8)}||58410-2^Blood count^LN|||{sent}",
    ]
    for at, test in enumerate(rng.sample(range(300), 9), 1):
        lines.append(
            f"OBX|{at}|NM|{700 + test}-7^{SYLLABLES[test]}ocytes^LN||{rng.random() * 99:.1f}|g/L|4-11|N|||F|||{sent}"
        )
    return "\r".join(lines).encode()


def send(port, numbers):
    with contextlib.closing(Mllp(port)) as connection:
        for number in numbers:
            connection.send(message(number))


def search_seconds(box, count, runs):
    name, identifier = patient(count // 3)
    searches = {
        "name": {"text": name},
        "identifier": {"text": identifier},
        "PID-3.1": {"text": identifier, "field": "PID-3.1"},
    }
    with session.Session(box.data) as client:

        def seconds(condition):
            start = usage(box.engine.process)["cpu_seconds"]
            for _ in range(runs):
                assert client.summaries("c", contents=[condition])
            return (usage(box.engine.process)["cpu_seconds"] - start) / runs

        return {label: seconds(each) for label, each in searches.items()}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--baseline", required=True, help="millrace-server of version 1.3")
    parser.add_argument("--messages", type=int, default=100_000)
    parser.add_argument("--encrypted", action="store_true")
    options = parser.parse_args()

    with Sandbox(options) as box:
        port, database = reserve_port(), box.data / "millrace.db"
        source = {
            "host": "127.0.0.1",
            "port": port,
            "processingThreads": SENDERS,
            "responseVariable": "ack",
        }
        settings = {"messageStorageMode": "PRODUCTION", "encryptData": options.encrypted}
        box.binary, protocol, session.PROTOCOL = options.baseline, session.PROTOCOL, 10
        box.serve(
            box.channel(
                "c", ("TCP Listener", "TcpReceiver", source), None, "$r('ack', 'ok');", settings
            )
        )
        with concurrent.futures.ThreadPoolExecutor(SENDERS) as pool:
            parts = [range(first, options.messages, SENDERS) for first in range(SENDERS)]
            list(pool.map(send, [port] * SENDERS, parts))
        before = search_seconds(box, options.messages, 1)
        box.engine.stop()
        size = database.stat().st_size

        def lists():
            with contextlib.closing(sqlite3.connect(f"file:{database}?mode=ro", uri=True)) as db:
                return db.execute("SELECT count(content) FROM d_mw1").fetchone()[0]

        box.binary, session.PROTOCOL, start = options.millrace, protocol, time.monotonic()
        box.serve()
        until(lambda: lists() >= (options.messages - 32) // 256, "the lists", seconds=900)
        print(f"The lists took {time.monotonic() - start:.1f} s")
        for label, after in search_seconds(box, options.messages, 20).items():
            print(
                f"{label}: {before[label]:.2f} s, now {after:.3f} s, {before[label] / after:.0f} times as fast"
            )
        box.engine.stop()
        print(f"The store of {size >> 20} MiB grew by {database.stat().st_size / size - 1:.1%}")


if __name__ == "__main__":
    main()
