#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a repair's plan says about newer messages for the same patient."""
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


if __name__ == "__main__":
    sys.exit(main(__doc__))
