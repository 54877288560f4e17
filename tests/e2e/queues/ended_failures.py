#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what a destination keeps of its failed attempts once a retry has ended them."""

import datetime
import getpass
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import until
from harness import check, expect, main, plugins
from repair_channels import chain, destination
from scripted_peers import Http, Peer, http_sender, reply
from session import Session
from warning_checks import InTurn

QUEUE = {"queueEnabled": True, "retryIntervalMillis": 20}
DOWN = reply(503, b"Maintenance for Sampleson")


def row(box, number=1, connector=1):
    return box.engine.messages("out")[number - 1]["connectorMessages"][connector]


def found(box, query):
    return [
        each["messageId"] for each in box.json("messages", "--channel", "out", "--query", query)
    ]


def groups(box, *options):
    return [each for each in box.json("errors", "--channel", "out", *options) if "code" not in each]


def outage(box, **settings):
    """Lets message 1 fail a few times, and then delivers it."""
    peer = Peer(box, Http, DOWN)
    file = box.channel("out", destination=http_sender(peer, **QUEUE))
    channel = ET.parse(file)
    properties = channel.find("properties")
    for name, value in settings.items():
        properties[:] = [child for child in properties if child.tag != name]
        ET.SubElement(properties, name).text = value
    channel.write(file)
    box.serve(file)
    box.send_all("out", "a")
    until(lambda: len(peer.received) > 2, pause=0.02)
    peer.answer = reply(200)
    box.wait_for("out", sent=1, queued=0)


@check
def a_recovered_queue_keeps_its_last_failure_across_a_restart(box):
    peer = Peer(box, Http, reply(502))
    box.serve(box.channel("out", destination=http_sender(peer, **QUEUE)))
    box.send_all("out", "ab")
    until(lambda: len(peer.received) > 2, pause=0.02)
    assert "endedFailure" not in row(box)
    expect([each["ended"] for each in groups(box)], [False])

    box.engine.stop()
    restarted = datetime.datetime.now(datetime.timezone.utc)
    peer.answer, before = DOWN, len(peer.received)
    box.serve()
    until(lambda: len(peer.received) > before + 2, pause=0.02)
    peer.answer = reply(200)
    box.wait_for("out", sent=2, queued=0, error=0)

    first = row(box)
    ended = first["endedFailure"]
    expect((first["status"], first["errorCode"]), ("SENT", 0))
    expect(ended["reason"], "503 Maintenance for Sampleson")
    expect(ended["attempts"], first["sendAttempts"] - 1)
    assert ended["attempts"] >= 4, ended
    times = [
        datetime.datetime.fromisoformat(ended[key].replace("Z", "+00:00"))
        for key in ("first", "last")
    ]
    assert times[0] < restarted < times[1], ended
    assert "endedFailure" not in row(box, 2)

    (group,) = groups(box)
    expect((group["ended"], group["count"], group["unresolved"]), (True, 1, 0))
    expect((group["first"], group["last"]), (ended["first"], ended["last"]))
    for query in "error:maintenance", "cause:" + group["cause"]:
        expect(found(box, query), [1])
    for query in "has:repair", "has:error", "outcome:failed":
        expect(found(box, query), [])
    assert "earlierAttempts" not in box.engine.messages("out")[0]
    with Session(box.data) as session:
        expect(session.call("monitor.attention")["items"], [])

    delivered = len(peer.received)
    box.run("reprocess", "--channel", "out", "--query", "error:maintenance", code=None)
    box.wait_for("out", sent=2, queued=0)
    expect(len(peer.received), delivered)


@check
def a_group_of_failures_excludes_those_that_have_ended(box):
    # Message 1 gets through to D1 at its second attempt, and fails at D2. Message 2 fails at D1.
    first = Peer(box, InTurn, [DOWN, reply(200), DOWN, DOWN, reply(200)])
    second = Peer(box, InTurn, [reply(400), reply(200)])
    senders = http_sender(first, retryCount=1, retryIntervalMillis=1), http_sender(second)
    box.serve(chain(box, *(destination(box, each) for each in senders)))
    box.send_all("out", "ab")
    expect(row(box)["endedFailure"]["attempts"], 1)
    assert "endedFailure" not in row(box, 2)

    at_first = {each["ended"]: each for each in groups(box) if each["metaDataId"] == 1}
    expect({ended: each["newestId"] for ended, each in at_first.items()}, {True: 1, False: 2})
    box.run(
        "reprocess",
        "--channel",
        "out",
        "--query",
        "cause:" + at_first[False]["cause"],
        "--stored-content",
    )
    expect((len(first.received), len(second.received)), (5, 2))
    expect(found(box, "outcome:failed"), [1])
    (attempt,) = box.engine.messages("out")[1]["earlierAttempts"]
    expect(attempt["user"], getpass.getuser())


@check
def a_refusal_after_an_outage_keeps_both(box):
    peer = Peer(box, InTurn, [DOWN, DOWN, reply(400, b"No ward")])
    sender = http_sender(peer, **QUEUE, **plugins(GiveUp={"refusals": 1}))
    box.serve(box.channel("out", destination=sender))
    box.send_all("out", "a")
    box.wait_for("out", error=1)
    expect(row(box)["endedFailure"]["attempts"], 2)
    expect(
        [(each["error"], each["ended"], each["unresolved"]) for each in groups(box)],
        [("400 No ward", False, 1), ("503 Maintenance for Sampleson", True, 0)],
    )

    box.run("resolve", "--channel", "out", "--query", "error:maintenance", "--note", "Over")
    expect(found(box, "outcome:failed"), [1])


@check
def it_is_encrypted_like_content(box):
    outage(box, encryptData="true")
    assert "Sampleson" in row(box)["endedFailure"]["reason"]
    expect(found(box, "error:sampleson"), [1])
    for file in box.data.rglob("*"):
        assert not file.is_file() or b"Sampleson" not in file.read_bytes(), file


@check
def it_is_removed_with_the_content(box):
    outage(box, removeContentOnCompletion="true")
    assert "endedFailure" not in row(box)
    expect((groups(box), found(box, "error:sampleson")), ([], []))


if __name__ == "__main__":
    sys.exit(main(__doc__))
