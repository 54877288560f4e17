#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests a workspace of version 1.1.0, whose repairs made copies. See tests/e2e/data/README.md."""

import json
import pathlib
import sys
import tarfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import TESTS, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply


@check
def failures_and_a_paused_job_outlast_the_upgrade(box):
    def failures():
        found = box.json("messages", "--channel", "out", "--query", "has:failure")
        expect(json.loads(box.output("status"))["attention"]["unresolved"], len(found))
        return [each["messageId"] for each in found]

    with tarfile.open(TESTS / "e2e/data/version_1_1.tar.xz") as archive:
        archive.extractall(box.folder)
    peer = Peer(box, Http, reply(200))
    box.serve(box.channel("out", destination=http_sender(peer)))
    # These three are what version 1.1.0 has printed.
    expect(failures(), [4, 8, 9, 10, 11, 12])
    outcomes = [each["outcome"] for each in box.engine.messages("out")]
    expect(outcomes, ["resolved", "delivered"] + ["failed"] * 10)
    expect(
        [(job["state"], job["results"]) for job in json.loads(box.output("jobs", "--json"))],
        [("paused", {"not-sent": 3}), ("finished", {"refused": 1}), ("finished", {"accepted": 1})],
    )

    box.run("reprocess", "--resume", 3)
    expect(failures(), [4])
    box.run("reprocess", "--channel", "out", "--all")
    expect(peer.received, [b"m1", b"m2", b"m3", b"m4", b"m5", b"twice"])
    expect((failures(), len(box.engine.messages("out"))), ([], 12))


if __name__ == "__main__":
    sys.exit(main(__doc__))
