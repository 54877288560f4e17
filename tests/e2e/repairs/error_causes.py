#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests which errors have the same cause, and what Needs attention says about several causes."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import DESTINATION, TESTS, apply_settings, check, configure, expect, main
from repair_channels import reprocess, script_writer
from scripted_peers import Peer
from session import Session
from warning_checks import Frames, tcp_sender

HEADER = "MSH|^~\\&|A|B|C|D|2026||ACK|1|P|2.5\r"
IN_XML = (
    "<ACK><MSH/><MSA><MSA.1>AE</MSA.1><MSA.2>1</MSA.2><MSA.3>No Kim</MSA.3></MSA><ERR><ERR.2>"
    "<ERL.1>PID</ERL.1><ERL.3>3</ERL.3></ERR.2><ERR.3><CWE.1>204</CWE.1></ERR.3></ERR></ACK>"
)


def nack(text, *segments):
    return "\r".join((f"{HEADER}MSA|AE|1|{text}", *segments))


# The answers in each list have one cause.
CAUSES = [
    [
        nack("No Ann", "ERR||PID^1^3|204^Unknown key|E"),
        nack("No Bob", "ERR||PV1^1^2|103|W", "ERR||PID^1^3|204|E"),
        nack("No Cem", "ERR|PID^1^3^204&Unknown key"),
        nack("No Dan", "ERR||PID^1^3|204|E").replace("|", "#").replace("^", "*"),
        IN_XML,
    ],
    [nack("Invalid", "ERR||OBX^1^5|102|E"), nack("Invalid", "ERR||OBX^7^5|102|E")],
    [nack("Invalid", "ERR||OBX^1^6|102|E")],
    [nack("Invalid", "ERR||OBX^1^5|101|E")],
    [nack("Ann exists|||205^Duplicate"), nack("Bob exists|||205")],
    [nack("Disk full", "ERR|||207|E")],
    [nack("No license", "ERR|||207|E")],
]


def hl7_channel(box, peer):
    channel = ET.parse(TESTS / "cases/hl7_no_steps/channel.xml").getroot()
    sender = channel.find(DESTINATION.rstrip("/"))
    configure(sender, *tcp_sender(peer, validateResponse=True))
    apply_settings(channel, {"id": "out", "name": "out"})
    return box.files([ET.tostring(channel, "unicode")])[0]


def attention(box):
    with Session(box.data) as session:
        (item,) = session.call("monitor.attention")["items"]
    return item


@check
def nacks_are_grouped_by_code_and_location(box):
    peer = Peer(box, Frames)
    box.serve(hl7_channel(box, peer))
    expected, newest = {}, 0
    for answers in CAUSES:
        for answer in answers:
            peer.answer = answer.encode()
            box.send_all("out", [f"{HEADER}NTE|{len(peer.received)}"])
        newest += len(answers)
        expected[newest] = len(answers)

    rows = box.json("errors", "--channel", "out")
    expect({row["newestId"]: row["count"] for row in rows}, expected)
    item = attention(box)
    assert item["reason"].endswith("No …"), item
    expect((item["failed"], item["withReason"], item["otherCauses"]), (newest, 5, 6))

    peer.answer = (HEADER + "MSA|AA|1").encode()
    reprocess(box, "--stored-content")
    repaired = box.json("errors", "--channel", "out", "--query", "has:repair")
    expect({row["cause"] for row in repaired}, {row["cause"] for row in rows})


@check
def a_failing_destination_is_not_explained_by_older_failures(box):
    writer = script_writer(
        "var m = connectorMessage.getRawData();\nif (m == 'a') throw 'old';\nif (m == 'b') throw 'new';"
    )
    box.serve(box.channel("out", destination=writer))
    for texts, reason, count in ("aaaab.", "old", 4), ("bb", "new", 3):
        box.send_all("out", texts)
        item = attention(box)
        assert reason in item["reason"], item
        expect((item["withReason"], item["otherCauses"]), (count, 1))


@check
def the_causes_of_a_postprocessor_are_counted(box):
    script = "if (message.getMessageId() < 3) throw 'often';\nthrow 'once';"
    box.serve(box.channel("out", settings={"postprocessingScript": script}))
    box.send_all("out", "abc")
    assert "often" in attention(box)["reason"]
    (item,) = box.json("status")[0]["attention"]["items"]
    expect((item["messages"], item["withReason"], item["otherCauses"]), (3, 2, 1))


if __name__ == "__main__":
    sys.exit(main(__doc__))
