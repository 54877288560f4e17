#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a repair's plan says about newer messages for the same patient."""

import http.client
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from repair_channels import accept, outcomes, reprocess, warnings
from scripted_peers import Http, Peer, http_sender, reply


def update(identifier, control_id):
    return f"MSH|^~\\&|||||||ADT^A08|{control_id}|P|2.5\rPID|1||{identifier}^^^H^MR\r"


def serve_with_newer(box, identifier, settings=None):
    """Fails three messages, of which only the first is followed by one for the same patient."""
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", None, http_sender(peer), settings=settings))
    box.send_all("out", [update(identifier, 1), update("815", 2), "plain text"])
    accept(peer)
    box.send_all("out", [update(identifier, 4), update("8150", 815)])


@check
def the_identifier_of_the_patient_is_the_default_key(box):
    serve_with_newer(box, "4711")
    plan = reprocess(box, "--dry-run")
    expect((plan["keyColumn"], plan["messages"], plan["unchecked"]), ("Patient", 2, 1))
    expect(plan["possiblyReplaced"]["reasons"], {"overtaken": 1})
    reprocess(box)
    expect(outcomes(box), ["failed"] + ["delivered"] * 4)


@check
def a_resend_is_checked_against_what_it_does_not_send(box):
    serve_with_newer(box, "47\\T\\11")
    expect(reprocess(box, "--resend", "--dry-run")["outdated"], 0)
    said = box.run("reprocess", "--channel", "out", "--id", 1, "--resend").stderr
    assert b"a newer one with the same Patient" in said, said


@check
def only_the_plan_counts_what_could_not_be_checked(box):
    serve_with_newer(box, "4711", {"removeContentOnCompletion": True})
    plan = reprocess(box, "--dry-run")
    expect((plan["outdated"], plan["unchecked"]), (None, 3))
    expect(warnings(box), "")


def serve_with_columns(box, peer, step, *names):
    """Serves a channel whose columns have the channel variables of the same names."""
    file = box.channel("out", None, http_sender(peer), step=step)
    channel = ET.parse(file)
    for name in names:
        channel.find("properties/metaDataColumns").append(
            ET.XML(
                f"<metaDataColumn><name>{name}</name><type>STRING</type>"
                f"<mappingName>{name}</mappingName></metaDataColumn>"
            )
        )
    channel.write(file)
    box.serve(file)


def fail_then_deliver(box, peer, failed, delivered):
    box.send_all("out", failed)
    accept(peer)
    box.send_all("out", delivered)
    accept(peer)


@check
def no_column_is_guessed_from_its_name(box):
    peer = Peer(box, Http, reply(500))
    step = "$c('PATIENT_NAME', String(msg).split('|')[9]); $c('MRN', 'the same');"
    serve_with_columns(box, peer, step, "PATIENT_NAME", "MRN")
    other = update("815", "Doe")
    fail_then_deliver(box, peer, [update("4711", "Unknown"), other], [update("4711", "Doe")])
    planning = "--dry-run", "--include", "possibly-replaced"
    plan = reprocess(box, *planning)
    expect((plan["keyColumn"], plan["outdated"], plan["newer"]), ("Patient", 1, [3]))
    expect(reprocess(box, *planning, "--key-column", "mrn")["outdated"], 2)
    reprocess(box, "--leave-out-outdated")
    expect(peer.received, [other.encode()])


@check
def the_column_mrn_stands_in_where_raw_has_no_identifier(box):
    peer = Peer(box, Http, reply(500))
    serve_with_columns(box, peer, r"$c('MRN', String(msg).match(/\d{4}/)[0]);", "MRN")
    failed = [update("1111", "a"), "2222,Doe", "3333,Roe"]
    fail_then_deliver(box, peer, failed, ["1111,Poe", update("2222", "b")])
    reprocess(box, "--leave-out-outdated")
    expect(peer.received, [b"3333,Roe"])


@check
def without_either_the_command_asks_for_a_column(box):
    peer = Peer(box, Http, reply(500))
    serve_with_columns(box, peer, "$c('PATIENT_ID', String(msg).split(',')[0]);", "PATIENT_ID")
    fail_then_deliver(box, peer, ["1,old", "2,old"], ["1,new"])
    box.run("reprocess", "--channel", "out", "--all", "--leave-out-outdated", code=2)
    expect(reprocess(box, "--dry-run", "--key-column", "PATIENT_ID")["outdated"], 1)
    said = warnings(box)
    assert "--key-column" in said and "PATIENT_ID" in said, said


def message(patient, kind, segments):
    return update(patient, 1).replace("ADT^A08", kind) + segments + "\r"


@check
def a_repair_holds_back_what_its_own_kind_has_overtaken(box):
    result, admission = ("ORU^R01", "OBR|1|P1|F1"), ("ADT^A01", "PV1|1")
    parent = "|" * 26 + "P0^F0"
    pairs = [  # The failed message, the newer one, and whether the first is still sent.
        (admission, ("ADT^A03", "PV1|1"), False),
        (result, ("ORU^R01", "OBR|1||F1\rNTE|1||corrected"), False),
        (("ORU^R01", "OBR|1"), result, False),
        (result, admission, True),
        (admission, result, True),
        (result, ("ORU^R01", "OBR|1|P2|F2"), True),
        (result, ("ORU^R01", "OBR|1"), True),
        (("ORM^O01", "ORC|NW|P1"), result, True),
        (("ORU^R01", "OBR|1|P1|F1" + parent), ("ORU^R01", "OBR|1|P2|F2" + parent), True),
    ]
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", None, http_sender(peer)))
    failed, newer = ([message(n, *pair[at]) for n, pair in enumerate(pairs, 1)] for at in (0, 1))
    # Failures of one patient do not hold each other back.
    stay = [message(99, *admission), message(99, "ADT^A03", "PV1|1")]
    fail_then_deliver(box, peer, failed + stay, newer)
    assert "--include possibly-replaced" in warnings(box)
    sent = [text for text, pair in zip(failed, pairs) if pair[2]] + stay
    expect(peer.received, [text.encode() for text in sent])

    accept(peer)
    reprocess(box, "--include", "possibly-replaced")
    expect(peer.received, [text.encode() for text in failed if text not in sent])


@check
def only_a_message_about_another_order_is_ignored(box):
    result = "ORU^R01", "OBR|1|P1|F1"
    pairs = [  # The failed message, the newer one, and whether the first is still sent.
        (result, ("ORU^R01", "OBR|1|P2|F2"), True),
        (result, ("ORU^R01", "OBR|1|P2|F2\rOBR|2||F1^LAB"), False),
        (result, ("ORU^R01", "OBR|1"), False),
        (result, ("ADT^A08", "OBR|1|P2|F2"), False),
        (result, ("DFT^P03", "FT1|1|T1"), True),
        (("ADT^A08", "PV1|1"), result, False),
        (("ORM^O01", "ORC|NW|P1"), ("ORU^R01", "OBR|1||F1"), False),
        (("MDM^T02", "TXA" + "|" * 12 + "D1"), ("MDM^T02", "TXA" + "|" * 12 + "D2"), True),
        (("MDM^T02", "TXA" + "|" * 12 + "D1"), ("MDM^T10", "TXA" + "|" * 12 + "D2|D1"), False),
    ]
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", None, http_sender(peer)))
    failed, newer = ([message(n, *pair[at]) for n, pair in enumerate(pairs, 1)] for at in (0, 1))
    # The last message about the second patient does not hide the correction before it.
    fail_then_deliver(box, peer, failed, newer + [message(2, "ORU^R01", "OBR|1|P3|F3")])
    reprocess(box, "--leave-out-outdated")
    expect(peer.received, [text.encode() for text, pair in zip(failed, pairs) if pair[2]])


class RefusesFirstUpdate(Http):
    def handle(self):
        self.rfile.readline()
        body = self.rfile.read(int(http.client.parse_headers(self.rfile)["Content-Length"]))
        self.wfile.write(reply(422 if b"|first|" in body else 200))


@check
def a_queue_can_hold_the_newer_message_or_have_sent_it_first(box):
    peer = Peer(box, RefusesFirstUpdate)
    sender = http_sender(peer, queueEnabled=True, rotate=True, retryIntervalMillis=20)
    box.serve(box.channel("out", None, sender))
    box.send_all("out", [update("4711", "first"), update("4711", "second")])
    box.wait_for("out", sent=1)
    box.run("stop", "--channel", "out", "--destination", 1)
    box.send_all("out", [update("4711", "third")])

    plan = reprocess(box, "--include", "waiting", "--resend", "--process-again", "--dry-run")
    expect((plan["outdated"], plan["resend"]["outdated"]), (1, 1))


@check
def an_edited_copy_is_as_old_as_its_original(box):
    peer = Peer(box, Http, reply(500))
    wrong, corrected, newer = (update("4711", each) for each in ("wrong", "corrected", "newer"))
    box.serve(box.channel("out", None, http_sender(peer)))
    box.send_all("out", [wrong])
    accept(peer)
    box.send_all("out", [newer])
    box.send_all("out", [corrected], reprocessing={"messageId": 1})
    [plan] = box.json("reprocess", "--channel", "out", "--id", 3, "--resend", "--dry-run")
    expect(plan["outdated"], 1)

    accept(peer)
    reprocess(box, "--resend")
    expect(peer.received, [corrected.encode(), newer.encode()])


if __name__ == "__main__":
    sys.exit(main(__doc__))
