#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fills a workspace with an earlier version, and compares the CPU time of finding a patient,
and of making the word lists."""

import argparse
import base64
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
    if number % 50 == 7:
        document = base64.b64encode(rng.randbytes(75_000)).decode()
        lines.append(f"OBX|10|ED|PDF||^application^pdf^Base64^{document}||||||F")
    return "\r".join(lines).encode()


def send(port, numbers):
    with contextlib.closing(Mllp(port)) as connection:
        for number in numbers:
            connection.send(message(number))


def cpu_seconds(box, work, runs=1):
    start = usage(box.engine.process)["cpu_seconds"]
    for _ in range(runs):
        work()
    return (usage(box.engine.process)["cpu_seconds"] - start) / runs


def search_seconds(box, condition, runs):
    """Includes all that the window asks for."""
    with session.Session(box.data) as client:
        query = {"channelId": client.channel("c")["id"], "contents": [condition]}

        def search():
            assert client.call("messages.findMessages", query)["messages"]
            client.call("messages.searchGaps", [query])
            if condition.get("kind") == "Patient":
                assert client.call("messages.people", [{"query": query}])["count"]

        return cpu_seconds(box, search, runs)


def indexer_seconds(box, messages):
    """Starts the engine, and returns the CPU time that it needs for the lists."""

    def lists():
        file = f"file:{box.data}/millrace.db?mode=ro"
        with contextlib.closing(sqlite3.connect(file, uri=True)) as database:
            return {
                each
                for each, in database.execute("SELECT content FROM d_mw1 WHERE content NOT NULL")
            }

    earlier = lists()
    box.serve()
    wanted = (messages - 32) // 256
    return cpu_seconds(
        box, lambda: until(lambda: len(lists() - earlier) >= wanted, "the lists", seconds=900)
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--baseline", required=True, help="millrace-server of version 1.4")
    parser.add_argument("--baseline-protocol", type=int, default=11)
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
        box.binary, protocol, session.PROTOCOL = (
            options.baseline,
            session.PROTOCOL,
            options.baseline_protocol,
        )
        box.serve(
            box.channel(
                "c", ("TCP Listener", "TcpReceiver", source), None, "$r('ack', 'ok');", settings
            )
        )
        with concurrent.futures.ThreadPoolExecutor(SENDERS) as pool:
            parts = [range(first, options.messages, SENDERS) for first in range(SENDERS)]
            list(pool.map(send, [port] * SENDERS, parts))
        box.engine.stop()
        with contextlib.closing(sqlite3.connect(database)) as connection, connection:
            connection.execute("DELETE FROM d_mw1")

        name, identifier = patient(options.messages // 3)
        searches = {"name": name, "identifier": identifier}
        indexer = indexer_seconds(box, options.messages)
        before = {label: search_seconds(box, {"text": text}, 3) for label, text in searches.items()}
        box.engine.stop()

        box.binary, session.PROTOCOL = options.millrace, protocol
        print(f"The lists: {indexer:.2f} s, now {indexer_seconds(box, options.messages):.2f} s")
        for label, text in searches.items():
            for kind in "Text", "Patient":
                after = search_seconds(box, {"text": text, "kind": kind}, 20)
                ratio = before[label] / after
                print(
                    f"{label}: {before[label]:.2f} s, now as {kind} {after:.3f} s, {ratio:.0f} times as fast"
                )


if __name__ == "__main__":
    main()
