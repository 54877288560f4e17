#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the failures and repairs in workspaces of earlier versions. See tests/e2e/data/README.md."""

import copy
import json
import pathlib
import re
import sys
import tarfile
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import TESTS, check, expect, main, until
from scripted_peers import Http, Peer, http_sender, reply


def ended_jobs(box):
    """Returns the ID of each job that an event of the upgrade names."""
    return sorted(map(int, re.findall(r"Job (\d+) has been ended", box.output("events"))))


@check
def failures_of_a_paused_job_outlast_the_upgrade(box):
    def failures():
        found = box.json("messages", "--channel", "out", "--query", "has:failure")
        expect(json.loads(box.output("status"))["attention"]["unresolved"], len(found))
        return [each["messageId"] for each in found]

    with tarfile.open(TESTS / "e2e/data/version_1_1.tar.xz") as archive:
        archive.extractall(box.folder, filter="fully_trusted")
    peer = Peer(box, Http, reply(200))
    box.serve(box.channel("out", destination=http_sender(peer)))
    # These two are what version 1.1.0 has printed.
    expect(failures(), [4, 8, 9, 10, 11, 12])
    outcomes = [each["outcome"] for each in box.engine.messages("out")]
    expect(outcomes, ["resolved", "delivered"] + ["failed"] * 10)
    expect(
        [(job["state"], job["results"]) for job in json.loads(box.output("jobs", "--json"))],
        [
            ("finished", {"not-sent": 3, "left-out": 2}),
            ("finished", {"refused": 1}),
            ("finished", {"accepted": 1}),
        ],
    )
    expect(ended_jobs(box), [3])

    box.run("reprocess", "--channel", "out", "--all", "--process-again")
    expect(peer.received, [b"twice", b"m1", b"m2", b"m3", b"m4", b"m5"])
    expect((failures(), len(box.engine.messages("out"))), ([], 12))


def serve_version_1_3(box, peer, sizes):
    """Replaces each channel by one that sends to `peer`. `sizes` are the numbers of destinations."""
    with tarfile.open(TESTS / "e2e/data/version_1_3.tar.xz") as archive:
        archive.extractall(box.folder, filter="fully_trusted")

    files = []
    for name, size in sizes.items():
        sender = http_sender(peer, queueEnabled=name == "queue")
        files.append(box.channel(name, destination=sender, step="$gc('patient', String(msg));"))
        channel = ET.parse(files[-1])
        connectors = channel.find("destinationConnectors")
        connectors[:] = [copy.deepcopy(connectors[0]) for _ in range(size)]
        for number, each in enumerate(connectors, 1):
            each.find("metaDataId").text, each.find("name").text = str(number), f"D{number}"
            each.find("properties/content").text = f"{name} {number} ${{patient}} new"
        channel.find("nextMetaDataId").text = str(size + 1)
        channel.write(files[-1])

    session = box.serve(*files).session
    until(lambda: all(each["processed"] for name in sizes for each in session.summaries(name)))


@check
def interrupted_repairs_of_version_1_3_become_failures(box):
    def send_results(name):
        rows = [each["connectorMessages"][1:] for each in box.engine.messages(name)]
        return [[row["sendResult"] for row in each] for each in rows]

    def open_failures():
        return json.loads(box.output("status"))["attention"]["unresolved"]

    # Version 1.3 has not recorded whether a destination without a queue had begun to send.
    expected = {
        "failed": [["refused"], ["may-have-arrived"]],
        "single": [["may-have-arrived"], ["refused"]],
        "sending": [["may-have-arrived"], ["refused"]],
        "chain": [["accepted", "may-have-arrived", "refused"], ["refused"] * 3],
        "unreached": [["may-have-arrived", "not-sent"], ["not-sent"]],
        "queue": [["not-sent"], ["not-sent"]],
        "stored": [["may-have-arrived"], ["refused"]],
        "mixed": [["may-have-arrived", "refused"], ["refused"] * 2],
    }
    peer, sizes = Peer(box, Http, reply(200)), {name: len(m1) for name, (m1, _) in expected.items()}
    serve_version_1_3(box, peer, sizes)
    expect({name: send_results(name) for name in expected}, expected)
    expect((open_failures(), peer.received), (16, []))

    # No job says how it is to go on.
    expect(ended_jobs(box), [1, 2, 3, 4, 5, 6, 7])
    assert b"has finished" in box.run("reprocess", "--resume", 6, code=1).stderr
    expect(peer.received, [])

    for name in expected:
        options = "--all", "--include", "may-have-arrived", "--process-again"
        box.run("reprocess", "--channel", name, *options)
    box.wait_for("queue", sent=2)
    everything = {
        f"{name} {number} {patient} new".encode()
        for name, size in sizes.items()
        for number in range(1, size + 1)
        for patient in ("m1", "m2")
    }
    expect(sorted(peer.received), sorted(everything - {b"chain 1 m1 new"}))
    until(lambda: open_failures() == 0, "the failures to be closed")


if __name__ == "__main__":
    sys.exit(main(__doc__))
