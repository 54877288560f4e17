#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that the errors of the real connectors form exactly one group for each cause.

Each check provokes several causes at one destination, for each of four patients. The test knows the
cause of each message, and compares that with the messages that the key of each group selects.
"""

import contextlib
import json
import pathlib
import socketserver
import sqlite3
import sys
import xml.etree.ElementTree as ET
from string import Template

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import DESTINATION, TESTS, apply_settings, check, configure, main
from repair_channels import script_writer
from scripted_peers import ENVELOPE, Http, Peer, http_sender, soap_sender
from session import Session
from warning_checks import Frames, Smtp, smtp_sender, tcp_sender

PATIENTS = [
    dict(zip(("mrn", "order", "name", "login", "uuid", "time", "index"), values))
    for values in (
        (
            "4001234",
            "ORD-7",
            "Ann Lee",
            "ann",
            "3f2b8c1e-aaaa-4bbb-8ccc-0123456789ab",
            "2026-03-01T08:15:02Z",
            "1",
        ),
        (
            "77",
            "ORD-12",
            "José Müller",
            "jm",
            "deadbeef-face-4ace-bead-abcdefabcdef",
            "2026-03-02T23:59:59Z",
            "2",
        ),
        (
            "A930011",
            "LAB-20260301-5",
            "Mary Jo O'Neil",
            "mary.o",
            "00000000-0000-4000-8000-000000000001",
            "2026-11-12T01:00:00Z",
            "14",
        ),
        (
            "503",
            "E77120034",
            "CHEN WEI",
            "wei",
            "9c5b94b1-35ad-49bb-b118-8e8fc24abf80",
            "2027-01-04T12:00:00Z",
            "3",
        ),
    )
]
HEADER = "MSH|^~\\&|A|B|C|D|2026||ACK|1|P|2.5\r"


def expect_one_group_each(box, causes, provoke):
    """Calls provoke(cause, patient), which must fail one message of the channel "out"."""
    expected = {name: set() for name in causes}
    for number, (patient, name) in enumerate(((p, n) for p in PATIENTS for n in causes), 1):
        provoke(causes[name], patient)
        expected[name].add(number)

    with Session(box.data) as session:
        groups = [
            (row, {each["messageId"] for each in session.summaries("out", causes=[row["cause"]])})
            for row in box.json("errors", "--channel", "out")
            if "code" not in row
        ]
    wrong = {
        name: [(row["count"], row["error"]) for row, found in groups if found & ids]
        for name, ids in expected.items()
        if [(found, row["count"]) for row, found in groups if found & ids] != [(ids, len(ids))]
    }
    print(f"     {len(causes) - len(wrong)} of {len(causes)} causes, {len(groups)} groups")
    assert not wrong, json.dumps(wrong, indent=1, ensure_ascii=False)
    return {name: row for name, ids in expected.items() for row, found in groups if found == ids}


def answering(box, peer, wrap=lambda text: text.encode(), message="x"):
    """Returns a `provoke` for causes that are templates of the peer's answer."""

    def provoke(cause, patient):
        peer.answer = wrap(Template(cause).substitute(patient))
        box.send_all("out", [message])

    return provoke


def sending(box):
    """Returns a `provoke` for causes that are templates of the message."""
    return lambda cause, patient: box.send_all("out", [Template(cause).substitute(patient)])


def http_answer(text):
    status, _, body = text.partition("\n")
    head = f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {len(body.encode())}"
    return f"{head}\r\n\r\n{body}".encode() if status else b""


def outcome(code, text):
    issue = {"severity": "error", "code": code, "diagnostics": text}
    return "422 \n" + json.dumps({"resourceType": "OperationOutcome", "issue": [issue]})


@check
def http_statuses_and_bodies(box):
    peer = Peer(box, Http)
    box.serve(box.channel("out", destination=http_sender(peer)))
    causes = {
        "401": "401 ",
        "409": "409 ",
        "503": "503 ",
        "404 with a phrase": "404 Not Found",
        "a phrase of its own": "404 No order $order",
        "502 page": "502 Bad Gateway\n<html><body>Request $uuid failed at $time</body></html>",
        "504 page": "504 \n<html><body>Request $uuid failed at $time</body></html>",
        "duplicate": '400 \n{"Message":"Duplicate order $order"}',
        "unknown": '400 \n{"Message":"Unknown patient $mrn","TraceId":"$uuid"}',
        "the same text at 500": '500 \n{"Message":"Unknown patient $mrn","TraceId":"$uuid"}',
        "code 1001": '400 Bad Request\n{"code":1001,"message":"Rejected","time":"$time"}',
        "code 1002": '400 Bad Request\n{"code":1002,"message":"Rejected","time":"$time"}',
        "result A": '400 \n{"result":"DUPLICATE","patientName":"$name","id":"$uuid"}',
        "result B": '400 \n{"result":"LOCKED","patientName":"$name","id":"$uuid"}',
        "no gender": "400 \nField 'gender' is required for patient '$name'",
        "no birth date": "400 \nField 'birthDate' is required for patient '$name'",
        "no ward": '400 \n{"title":"Validation failed","errors":{"Beds[$index].Ward":["Required"]}}',
        "no room": '400 \n{"title":"Validation failed","errors":{"Beds[$index].Room":["Required"]}}',
        "XML code 17": "400 \n<error><code>17</code><text>Refused $order</text></error>",
        "XML code 18": "400 \n<error><code>18</code><text>Refused $order</text></error>",
        "no Patient": outcome("not-found", "Resource Patient/$uuid is not known"),
        "no Encounter": outcome("not-found", "Resource Encounter/$uuid is not known"),
        "a long text": "400 \nOrder $order of $mrn: " + "it is not as the guide says; " * 20,
        "hangs up": "",
    }
    groups = expect_one_group_each(box, causes, answering(box, peer, http_answer))
    assert (groups["503"]["error"], groups["503"]["texts"]) == ("503", 1), groups["503"]
    assert groups["duplicate"]["texts"] == len(PATIENTS), groups["duplicate"]

    # Closing one group leaves the others open.
    box.run(
        "resolve",
        "--channel",
        "out",
        "--query",
        "cause:" + groups["401"]["cause"],
        "--note",
        "Faxed",
    )
    closed = [
        row["error"] for row in box.json("errors", "--channel", "out") if not row["unresolved"]
    ]
    assert closed == ["401"], closed


@check
def nacks(box):
    peer = Peer(box, Frames)
    channel = ET.parse(TESTS / "cases/hl7_no_steps/channel.xml").getroot()
    configure(channel.find(DESTINATION.rstrip("/")), *tcp_sender(peer, validateResponse=True))
    apply_settings(channel, {"id": "out", "name": "out"})
    box.serve(box.files([ET.tostring(channel, "unicode")])[0])
    missing = "\rERR|||101^Required field missing^HL70357|E"
    causes = {
        "PID-3": "MSA|AE|1|Required field PID-3 is missing in $order",
        "PV1-19": "MSA|AE|1|Required field PV1-19 is missing in $order",
        "PID-3 with a code": "MSA|AE|1|Required field PID-3 is missing for $name" + missing,
        "PID-5 with a code": "MSA|AE|1|Required field PID-5 is missing for $name" + missing,
        "AE": "MSA|AE|1|Cannot store $mrn",
        "AR": "MSA|AR|1|Cannot store $mrn",
        "CE": "MSA|CE|1|Cannot store $mrn",
        "207": "MSA|AE|1|Cannot store $mrn\rERR|||207|E",
        "A08": "MSA|AR|1|ADT^A08 is not supported (message $uuid)",
        "A40": "MSA|AR|1|ADT^A40 is not supported (message $uuid)",
        "a name": "MSA|AE|1|Patient $name is not admitted",
        "unknown patient": "MSA|AE|1|$name: unknown patient\rERR|||204|E",
        "unknown order": "MSA|AE|1|$name: unknown order $order\rERR|||204|E",
        "OBX-5": "MSA|AE|1|Not valid for $login\rERR||OBX^$index^5|102|E",
        "OBX-6": "MSA|AE|1|Not valid for $login\rERR||OBX^$index^6|102|E",
        "no acknowledgment": "NTE|1||$mrn",
    }
    provoke = answering(box, peer, lambda text: (HEADER + text).encode(), HEADER + "NTE|1")
    expect_one_group_each(box, causes, provoke)


class Unhelpful(socketserver.StreamRequestHandler):
    """Hangs up or stays silent, as its `answer` says."""

    def handle(self):
        self.request.recv(1000)
        while self.server.answer == "silent" and self.request.recv(1000):
            pass


@check
def connections(box):
    peer = Peer(box, Unhelpful)
    sender = tcp_sender(
        peer, remotePort="${message.rawData}", responseTimeout=200, keepConnectionOpen=False
    )
    box.serve(box.channel("out", destination=sender))

    def provoke(cause, _):
        peer.answer = cause
        box.send_all("out", [str(reserve_port() if cause == "refused" else peer.port)])

    expect_one_group_each(box, {name: name for name in ("refused", "silent", "hangs up")}, provoke)


@check
def smtp_replies(box):
    peer = Peer(box, Smtp)
    box.serve(box.channel("out", destination=smtp_sender(peer)))
    causes = {
        "no user": "550 5.1.1 <$login@example.org>: Recipient address rejected",
        "policy": "550 5.7.1 <$login@example.org>: Recipient address rejected",
        "451": "451 Try again later (queue $uuid)",
        "452": "452 Try again later (queue $uuid)",
    }
    expect_one_group_each(box, causes, answering(box, peer, lambda text: f"{text}\r\n".encode()))


@check
def soap_faults(box):
    peer = Peer(box, Http)
    box.serve(box.channel("out", destination=soap_sender(box, peer)))
    prefix = ENVELOPE[1 : ENVELOPE.index("Envelope")]
    fault = "500 \n" + ENVELOPE % (
        f"<{prefix}Fault><faultcode>Server</faultcode><faultstring>%s</faultstring></{prefix}Fault>"
    )
    causes = {
        "401": "401 ",
        "503": "503 ",
        "ORA-00001": fault % "ORA-00001 while storing $order",
        "ORA-01400": fault % "ORA-01400 while storing $order",
    }
    expect_one_group_each(box, causes, answering(box, peer, http_answer))


@check
def files(box):
    folder = box.folder / "files"
    settings = {
        "host": f"{folder}/${{kind}}",
        "outputPattern": "${file}",
        "outputAppend": False,
        "errorOnExists": True,
        "template": "x",
    }
    step = "var parts = String(msg).split(' '); $c('kind', parts[0]); $c('file', parts[1]);"
    (folder / "full").mkdir(parents=True)
    (folder / "blocked").touch()
    for patient in PATIENTS:
        (folder / "full" / f"{patient['login']}.txt").touch()
    box.serve(
        box.channel("out", destination=("File Writer", "FileDispatcher", settings), step=step)
    )
    causes = {
        "exists": "full $login.txt",
        "not a folder": "blocked $login.txt",
        "too long": "free ${mrn}" + "x" * 300,
    }
    expect_one_group_each(box, causes, sending(box))


@check
def database_constraints(box):
    file = box.folder / "site.db"
    with contextlib.closing(sqlite3.connect(file)) as database, database:
        database.execute(
            "create table t (mrn unique, visit unique, addr1 not null, addr2 not null)"
        )
        database.executemany("insert into t values (:mrn, :order, 1, 1)", PATIENTS)
    settings = {
        "driver": "org.sqlite.JDBC",
        "url": f"jdbc:sqlite:{file}",
        "query": "insert into t values (${a}, ${b}, nullif(${c}, '-'), nullif(${d}, '-'))",
    }
    step = "String(msg).split(' ').forEach(function(value, at) { $c('abcd'[at], value); });"
    box.serve(
        box.channel(
            "out", destination=("Database Writer", "DatabaseDispatcher", settings), step=step
        )
    )
    causes = {
        "same MRN": "$mrn $uuid 1 1",
        "same visit": "$uuid $order 1 1",
        "no first line": "$uuid $uuid - 1",
        "no second line": "$uuid $uuid 1 -",
    }
    expect_one_group_each(box, causes, sending(box))


@check
def scripts(box):
    script = """var text = String(connectorMessage.getRawData());
        if (text[0] == '1') throw new Error(text.slice(1));
        if (text[0] == '2') throw new Error(text.slice(1));
        if (text[0] == '3') return undefined[text.slice(1)];
        return ResponseFactory.getErrorResponse(text);"""
    box.serve(box.channel("out", destination=script_writer(script)))
    causes = {
        "no ward": "1no ward for $name ($mrn)",
        "no insurer on that line": "1no insurer for $name ($mrn)",
        "duplicate": "1Duplicate order $order",
        "unknown": "1Unknown order $order",
        "status 401": "1the index answered with status 401 for $mrn",
        "status 503": "1the index answered with status 503 for $mrn",
        "no ward on another line": "2no ward for $name ($mrn)",
        "a mistake": "3$order",
        "a response": "4$mrn",
    }
    expect_one_group_each(box, causes, sending(box))


if __name__ == "__main__":
    sys.exit(main(__doc__))
