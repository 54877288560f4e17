#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests how warnings are grouped and resolved, and how their levels are kept."""

import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import QUEUED, check, expect, main, until
from repair_channels import accept, chain, destination, outcomes, reprocess
from scripted_peers import Http, Peer, http_sender, reply
from session import EditorSession
from warning_checks import OK, RETRIES, InTurn

MISMATCH = {"code": "charset-mismatch"}


def warned(box):
    return box.json("status")[0]["attention"]["warned"]


def groups(box, *options):
    rows = box.json("errors", "--channel", "out", *options)
    rows = [row for row in rows if not row.get("ended")]  # An outage is no warning.
    return sorted((row.get("code", ""), row["metaDataId"], row["unresolved"]) for row in rows)


def resolve(box, *options):
    note = () if "--reopen" in options else ("--note", "Phoned")
    return box.json("resolve", "--channel", "out", *options, *note)[0]["done"]


def found(box, query):
    return sorted(
        row["messageId"] for row in box.json("messages", "--channel", "out", "--query", query)
    )


def correct_the_typo(box):
    with EditorSession(box.data) as session:
        session.replace_in_channel("out", "$mnr[x", "corrected")
    box.run("deploy", "--channel", "out")


def resend(box, number, *options):
    box.run(
        "reprocess",
        "--channel",
        "out",
        "--id",
        number,
        "--resend",
        "--include-resent",
        *options,
        code=None,
    )


@check
def resolving_warnings_leaves_failures_open(box):
    sender = http_sender(Peer(box, Http, reply(500)), content="$mnr[x")
    box.serve(box.channel("out", destination=sender))
    box.send_all("out", ["a", "b"])
    box.send_all("out", ["c"], warnings=[MISMATCH])
    everything = [("", 1, 3), ("charset-mismatch", 0, 1), ("invalid-template-text", 1, 3)]
    expect(groups(box), everything)

    key = box.json("errors", "--channel", "out", "--query", "cause:invalid-template-text")[0][
        "cause"
    ]
    expect(resolve(box, "--query", "cause:" + key), 3)
    expect((warned(box), groups(box)), (1, everything[:2]))
    expect(groups(box, "--query", "has:resolved-warning"), [("invalid-template-text", 1, 0)])
    expect(found(box, "has:warning cause:invalid-template-text"), [])
    expect(found(box, "warning:template note:phoned -cause:charset-mismatch"), [1, 2])
    row = box.engine.messages("out")[0]["connectorMessages"][1]
    expect(
        [row["warningCodes"], row["warningsResolved"], row["warningNote"]],
        [["invalid-template-text"], [True], "Phoned"],
    )

    for selection in ("--query", "has:warning has:failure"), ("--all", "--warnings"):
        resolve(box, *selection)
        expect((warned(box), outcomes(box)), (0, ["failed"] * 3))
        expect(resolve(box, "--all", "--reopen"), 3)
        expect(groups(box), everything)
    expect(resolve(box, "--query", "warning:template"), 3)
    expect(groups(box), everything[:2])
    resolve(box, "--all", "--reopen")
    events = box.output("events")
    assert "Resolve warnings" in events and "Phoned" not in events, events

    expect(resolve(box, "--query", "has:failure id:1"), 1)
    expect(resolve(box, "--id", 2, "--failures"), 1)
    expect(warned(box), 3)
    box.engine.stop()
    expect(resolve(box, "--all"), 3)
    expect(groups(box), [("", 1, 0)])


@check
def a_copy_resolves_what_it_has_delivered_without_the_warning(box):
    peers = Peer(box, Http, OK), Peer(box, Http, OK)
    box.serve(
        chain(box, *(destination(box, http_sender(each, content="$mnr[x")) for each in peers))
    )
    box.send_all("out", "a")
    resend(box, 1)
    expect(warned(box), 2)

    correct_the_typo(box)
    resend(box, 1, "--destination", 1)
    expect(groups(box), [("invalid-template-text", 2, 2)])
    peers[1].answer = reply(500)
    resend(box, 1, "--destination", 2)
    expect(groups(box), [("", 2, 1), ("invalid-template-text", 2, 2)])

    accept(*peers)
    reprocess(box, "--stored-content")
    expect((warned(box), peers[1].received), (0, [b"corrected"]))
    expect(resolve(box, "--all", "--reopen"), 0)


@check
def a_warning_of_the_source_needs_all_destinations(box):
    direct, queued = Peer(box, Http, OK), Peer(box, Http, OK)
    senders = http_sender(direct), http_sender(queued, **QUEUED)
    step = "if ('$mnr[x'.length == 6) destinationSet.removeAllExcept(['D1', 'D2', 'D3']);"
    box.serve(chain(box, *(destination(box, each) for each in senders), step=step))
    box.send_all("out", "a")
    box.wait_for("out", sent=2)

    correct_the_typo(box)
    resend(box, 1, "--destination", 1)
    queued.answer = reply(503)
    resend(box, 1)
    expect(warned(box), 1)
    accept(queued)
    until(lambda: warned(box) == 0, "the queue to deliver the copy")


@check
def a_copy_does_not_undo_a_possible_duplicate(box):
    sender = http_sender(Peer(box, InTurn, [b"", OK, OK]), content="$mnr[x", **RETRIES)
    box.serve(box.channel("out", destination=sender))
    box.send_all("out", "a")
    correct_the_typo(box)
    reprocess(box, "--resend")
    expect(groups(box), [("possible-duplicate", 1, 1)])


@check
def a_copy_does_not_resolve_what_was_noticed_on_receipt(box):
    box.serve(box.channel("out"))
    codes = "charset-mismatch", "rounded-number", "unclassified"
    box.send_all("out", "a", warnings=[{"code": code} for code in codes])
    resend(box, 1)
    expect(groups(box), [("charset-mismatch", 0, 1), ("unclassified", 0, 1)])


@check
def a_queued_message_stays_resolved_until_it_gets_another_warning(box):
    peer = Peer(box, Http, reply(503))
    sender = http_sender(peer, content="$mnr[x", regenerateTemplate=True, **QUEUED)
    box.serve(box.channel("out", destination=sender, settings={"removeContentOnCompletion": True}))
    box.send_all("out", "a")
    until(lambda: warned(box) == 1, "the first attempt")
    expect(resolve(box, "--id", 1, "--warnings"), 1)

    def two_more_attempts():
        count = len(peer.received)
        until(lambda: len(peer.received) > count + 1, "two attempts")

    two_more_attempts()
    expect((warned(box), outcomes(box)), (0, ["waiting"]))
    peer.answer = b""
    two_more_attempts()
    accept(peer)
    box.wait_for("out", sent=1)
    assert ("possible-duplicate", 1, 1) in groups(box)
    expect((resolve(box, "--all"), warned(box)), (1, 0))


@check
def a_queue_does_not_resolve_a_reopened_warning_again(box):
    peer = Peer(box, Http, reply(503))
    file = box.channel("out", destination=http_sender(peer, content="$mnr[x", **QUEUED))
    box.serve(file)
    box.send_all("out", "a")
    until(lambda: warned(box) == 1, "the first attempt")
    resolve(box, "--id", 1, "--warnings")
    box.serve(file)  # The new queue loads the warning as resolved.
    count = len(peer.received)
    until(lambda: len(peer.received) > count, "an attempt of the new queue")
    resolve(box, "--id", 1, "--warnings", "--reopen")

    peer.answer, count = b"", len(peer.received)
    until(lambda: len(peer.received) > count + 1, "an attempt without an answer")
    accept(peer)
    box.wait_for("out", sent=1)
    expect(groups(box), [("invalid-template-text", 1, 1), ("possible-duplicate", 1, 1)])


def level(box, *options):
    return next(
        row["level"]
        for row in box.json("warnings", *options)
        if row["code"] == "invalid-template-text"
    )


@check
def a_channel_overrides_the_level_of_the_workspace(box):
    peer = Peer(box, Http, OK)
    box.serve(box.channel("out", destination=http_sender(peer, content="$mnr[x")))
    xml = box.output("export", "--channel", "out")
    box.run("warnings", "--channel", "out", "--set", "invalid-template-text=off")
    box.run("warnings", "--set", "invalid-template-text=fail", "--yes")
    box.send_all("out", "a")
    expect((outcomes(box), found(box, "has:warning")), (["delivered"], []))
    expect(box.output("export", "--channel", "out"), xml)
    assert "level of invalid-template-text in channel out" in box.output("events")

    for arguments, reason in (
        (("warnings", "--set", "invalid-tempalte-text=off"), "no warning with the code"),
        (("warnings", "--reset", "invalid-tempalte-text"), "no warning with the code"),
        (("warnings", "--set", "invalid-template-text=loud"), "CODE=off"),
        (("warnings", "--set", "possible-duplicate=fail"), "can only be off or warn"),
        (("settings", "--set", "warningLevels=possible-duplicate=fail"), "can only be off or warn"),
    ):
        assert reason in box.run(*arguments, code=1).stderr.decode(), arguments
    expect(level(box, "--channel", "out", "--reset", "invalid-template-text"), "fail")
    box.run("deploy", "--channel", "out")
    box.send_all("out", "b")
    expect(outcomes(box), ["delivered", "failed"])


@check
def levels_follow_their_channel_and_an_import_must_be_accepted(box):
    file = box.channel("out")
    box.run("import", file)
    box.run("warnings", "--channel", "out", "--set", "invalid-template-text=off")
    (lax,) = box.files([box.output("export", "--all")])
    box.run("settings", "--set", "warningLevels=out/invalid-template-text=fail", "--yes")
    assert b"warningLevels" in box.run("import", "--replace", lax, code=None).stderr
    expect(level(box, "--channel", "out"), "fail")
    box.run("import", "--replace", "--accept", "all", lax)
    expect(level(box, "--channel", "out"), "off")

    box.serve()
    with EditorSession(box.data) as session:
        session.call("channels.removeChannel", "out")
    expect(box.json("settings")[0]["warningLevels"], "")
    box.run("history", "--channel", "out", "--revert", 1)
    expect(level(box, "--channel", "out"), "off")


if __name__ == "__main__":
    sys.exit(main(__doc__))
