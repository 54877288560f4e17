#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a repair's plan says about newer messages for the same patient."""
import http.client
import pathlib
import sys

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
    expect((plan["keyColumn"], plan["outdated"], plan["unchecked"]), ("Patient", 1, 1))
    reprocess(box, "--leave-out-outdated")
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
