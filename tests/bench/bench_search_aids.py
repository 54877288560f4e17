#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how long completions and facets take in a large channel. The aims are 0.5 s and 1 s."""

import argparse
import concurrent.futures
import contextlib
import copy
import pathlib
import sqlite3
import statistics
import sys
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
import bench_search
from driver import Mllp, reserve_port, until, usage
from harness import Sandbox
from session import Session

SENDERS = 8
RUNS = 5
OLD_MESSAGE = 10
STEP = "$r('ack', 'ok'); if (msg.indexOf('|ICU') >= 0) throw 'Unknown ward';"


def message(number):
    """One in 100 fails, and one in 30 has a positive result."""
    lines = bench_search.message(number).split(b"\r")
    if number % 500 != 7:
        lines = lines[:12]  # Without the document.
    lines[0] = lines[0].replace(b"NORTH", [b"NORTH", b"SOUTH", b"NORTH", b""][number % 4], 1)
    lines.insert(2, b"PV1|1|I|" + (b"ICU" if number % 100 == 1 else b"7W^%d" % (number % 40)))
    result = b"1^Detected" if number % 30 == 0 else b"2^Negative"
    if number == OLD_MESSAGE:
        result = b"3^Quixotic"
    return b"\r".join([*lines, b"OBX|11|CWE|94500-6^SARS-CoV-2||" + result])


def send(port, numbers):
    with contextlib.closing(Mllp(port)) as connection:
        for number in numbers:
            connection.send(message(number))


def channel(box, port):
    """The second of its destinations renames the ward."""
    source = {
        "host": "127.0.0.1",
        "port": port,
        "processingThreads": SENDERS,
        "responseVariable": "ack",
    }
    listener = ("TCP Listener", "TcpReceiver", source)
    file = box.channel("c", listener, None, STEP, {"messageStorageMode": "PRODUCTION"})
    root = ET.parse(file).getroot()
    destinations = root.find("destinationConnectors")
    destinations.append(copy.deepcopy(destinations[0]))
    for number, name in enumerate(["EHR", "Pharmacy"]):
        destinations[number].find("name").text = name
        destinations[number].find("metaDataId").text = str(number + 1)
    step = copy.deepcopy(root.find("sourceConnector/transformer/elements")[0])
    step.find("script").text = "msg = msg.replace('|7W^', '|UNKNOWN^');"
    destinations[1].find("transformer/elements").append(step)
    root.find("nextMetaDataId").text = "3"
    file.write_bytes(ET.tostring(root))
    return file


def stored(box, sql):
    file = f"file:{box.data}/millrace.db?mode=ro"
    with contextlib.closing(sqlite3.connect(file, uri=True)) as database:
        return database.execute(sql).fetchone()[0]


def start(box, messages):
    """Starts the engine, fills a new workspace, and waits for the word lists."""
    if (box.data / "millrace.db").exists():
        box.serve()
    else:
        port = reserve_port()
        box.serve(channel(box, port))
        with concurrent.futures.ThreadPoolExecutor(SENDERS) as pool:
            parts = [range(first, messages, SENDERS) for first in range(SENDERS)]
            list(pool.map(send, [port] * SENDERS, parts))

    count = stored(box, "SELECT count(*) FROM d_m1")
    lists = "SELECT count(*) FROM d_mw1 WHERE content NOT NULL"
    until(lambda: stored(box, lists) >= count // 256 - 1, "the word lists", seconds=1800)
    print(f"{count} messages; wall time is the median and the maximum of {RUNS} runs")


def measure(box, client, label, method, request):
    times, before = [], usage(box.engine.process)["cpu_seconds"]
    for _ in range(RUNS):
        begin = time.monotonic()
        result = client.call(method, request)
        times.append(time.monotonic() - begin)
    cpu = (usage(box.engine.process)["cpu_seconds"] - before) / RUNS
    print(f"{label:36} wall {statistics.median(times):.2f} s, {max(times):.2f} s; CPU {cpu:.2f} s")
    return result


def shown(name, count):
    return f"{name} {count['messages']}{'+' if count['isPartial'] else ''}"


def complete(box, client, label, queries, typed, field=""):
    request = {"queries": queries, "typed": typed, "field": field}
    result = measure(box, client, f"{label}: {typed}", "messages.completeSearch", request)
    assert result["completions"], "nothing was offered"
    print("   ", "; ".join(shown(each["condition"], each) for each in result["completions"][:3]))


def count_facets(box, client, label, queries):
    request = {
        "outcomeQueries": queries,
        "destinationQueries": queries,
        "fields": [{"path": path, "queries": queries} for path in ["MSH-4", "sent:PV1-3.1"]],
    }
    result = measure(box, client, f"Facets of {label}", "messages.searchFacets", request)
    for facet in result["outcomes"], result["destinations"], *result["fields"]:
        print("   ", "; ".join(shown(each["value"] or "none", each) for each in facet["counts"]))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--messages", type=int, default=200_000)
    parser.add_argument("--keep", type=pathlib.Path, help="a workspace to fill once and reuse")
    options = parser.parse_args()

    with Sandbox(options) as box:
        if options.keep:
            box.data = options.keep.resolve()
            box.data.mkdir(mode=0o700, exist_ok=True)
        start(box, options.messages)
        with Session(box.data) as client:
            everything = [{"channelId": "c"}]
            positive = [{"channelId": "c", "contents": [{"text": "Detected"}]}]
            name = bench_search.patient(OLD_MESSAGE)[0]
            for label, typed in [
                ("Nothing", ""),
                ("One letter", "n"),
                ("Name of a field", "facil"),
                ("Path", "PV1-"),
                ("In one old message", "quixo"),
                ("Old patient", name),
                ("In 1 of 30", "detec"),
                ("Very common", "north"),
                ("Only in Sent", "unknown"),
                ("Outcome", "fail"),
            ]:
                complete(box, client, label, everything, typed)
            complete(box, client, "Values of MSH-4", everything, "", "MSH-4")
            complete(box, client, "Old value of OBX-5.2", everything, "quixo", "OBX-5.2")
            complete(box, client, "Within a text search", positive, "7w")
            count_facets(box, client, "all messages", everything)
            count_facets(box, client, "a text search", positive)
            female = [everything[0] | {"contents": [{"text": "F", "field": "PID-8"}]}]
            count_facets(box, client, "a search by field", female)
            count_facets(
                box, client, "an old value", [everything[0] | {"contents": [{"text": "quixotic"}]}]
            )


if __name__ == "__main__":
    main()
