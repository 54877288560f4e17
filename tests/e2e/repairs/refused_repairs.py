#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what a repair must leave alone: messages that were taken out, the queues of other
destinations, plans for another version, and failures from the future."""

import datetime
import json
import os
import pathlib
import sys
import unittest.mock
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import SOURCE, check, expect, option_parser, run_checks, until
from repair_channels import accept, chain, destination, element, outcomes, reprocess, warnings
from scripted_peers import Http, Peer, http_sender, reply

SLOW_QUEUE = {"queueEnabled": True, "retryIntervalMillis": 3_600_000}
TRANSFORMS_IN_QUEUE = SLOW_QUEUE | {"regenerateTemplate": True, "includeFilterTransformer": True}


def take_out_b_and_c(box, *other_channels, entry="out"):
    """Returns a receiver that lacks "a", which has failed, and "b" and "c", which were taken out."""
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", destination=http_sender(peer)), *other_channels)
    box.send_all(entry, "a")
    box.serve(box.channel("out", destination=http_sender(peer, **SLOW_QUEUE)))
    box.send_all(entry, "bc")
    box.run("take-out", "--channel", "out", "--all")
    box.serve(box.channel("out", destination=http_sender(peer)))
    accept(peer)
    return peer


@check
def a_message_that_was_taken_out_is_sent_only_on_request(box):
    peer = take_out_b_and_c(box)
    groups = reprocess(box, "--dry-run")["groups"]
    expect((groups["taken-out"], groups["refused"] + groups["not-sent"]), (2, 1))
    assert "--include taken-out" in warnings(box, "--process-again")
    reprocess(box, "--resend", "--overwrite")
    box.run("reprocess", "--channel", "out", "--id", 2, "--exclude", "taken-out")
    expect(peer.received, [b"a", b"a"])

    box.run("reprocess", "--channel", "out", "--id", 3, "--process-again")
    reprocess(box, "--include", "taken-out", "--process-again")
    expect(peer.received, [b"a", b"a", b"c", b"b"])


@check
def it_stays_out_if_the_job_starts_in_an_earlier_channel(box):
    writer = "Channel Writer", "VmDispatcher", {"channelId": "out"}
    peer = take_out_b_and_c(box, box.channel("in", destination=writer), entry="in")
    reprocess(box, "--process-again", name="in")
    reprocess(box, "--resend", name="in")
    expect(peer.received, [b"a", b"a"])
    reprocess(box, "--include", "taken-out", "--process-again", name="in")
    expect(peer.received, [b"a", b"a", b"b", b"c"])


@check
def one_that_may_have_arrived_needs_that_choice_too(box):
    peer = Peer(box, Http, reply(504))
    box.serve(box.channel("out", destination=http_sender(peer, **SLOW_QUEUE)))
    box.send_all("out", "a")
    until(lambda: peer.received, "the attempt")
    box.run("take-out", "--channel", "out", "--all")
    for included, count in (
        (["taken-out"], 0),
        (["may-have-arrived"], 0),
        (["taken-out", "may-have-arrived"], 1),
    ):
        options = [word for each in included for word in ("--include", each)]
        expect(reprocess(box, *options, "--dry-run")["messages"], count)


def expect_queue_to_survive(box, step, rule=None, **members):
    """The source must make "new" plus the message in the first run, and end the later ones."""
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(503))
    waiting = destination(
        box, http_sender(last, content="${message.encodedData}", **TRANSFORMS_IN_QUEUE), "1;"
    )
    file = chain(box, destination(box, http_sender(first)), waiting, step=step, **members)
    if rule:
        channel = ET.parse(file)
        rules = channel.find(SOURCE + "filter/elements")
        rules.append(element("javascriptrule.JavaScriptRule", "script", rule))
        channel.write(file)
    box.serve(file)
    box.send_all("out", "abc")
    for _ in range(2):
        box.run("reprocess", "--channel", "out", "--all", "--process-again", code=None)

    box.engine.stop()
    accept(first, last)
    box.serve()
    until(lambda: box.engine.statistics("out")["queued"] == 0, "the queue")
    expect(last.received, [b"new a", b"new b", b"new c"])
    reprocess(box, "--stored-content")
    expect((len(first.received), outcomes(box)), (3, ["delivered"] * 3))


@check
def a_repair_that_fails_at_the_source_leaves_another_queue_its_input(box):
    expect_queue_to_survive(box, "if ($('reprocessed') == true) throw 'gone'; msg = 'new ' + msg;")


@check
def so_does_one_that_fails_in_the_preprocessor(box):
    script = "if ($('reprocessed') == true) throw 'gone'; return message;"
    expect_queue_to_survive(box, "msg = 'new ' + msg;", settings={"preprocessingScript": script})


@check
def so_does_one_that_a_duplicate_filter_drops(box):
    expect_queue_to_survive(box, "msg = 'new ' + msg;", rule="return $('reprocessed') != true;")


@check
def the_input_of_that_queue_keeps_its_attachment(box):
    step = """if ($('reprocessed') == true) throw 'gone';
        msg = addAttachment('new ' + msg, 'text/plain').getAttachmentId();"""
    expect_queue_to_survive(box, step)


@check
def a_plan_is_refused_once_another_version_is_deployed(box):
    old, new = Peer(box, Http, reply(500)), Peer(box, Http, reply(200))
    box.serve(box.channel("out", destination=http_sender(old)))
    box.send_all("out", "a")
    accept(old)
    request = {
        "messages": {"query": {"channelId": "out"}},
        "recipients": "Undelivered",
        "way": "ProcessAgain",
    }

    def planned():
        [plan] = box.engine.session.call("messages.planReprocess", [request])
        return request | {"plannedVersions": [["out", plan["version"]]]}

    def expect_refusal(stale):
        try:
            box.engine.session.call("messages.reprocess", stale)
        except RuntimeError as error:
            assert "since the plan was made" in str(error), error
        expect(old.received + new.received, [])

    stale = planned()
    box.serve(box.channel("out", destination=http_sender(new)))
    expect_refusal(stale)
    stale = planned()
    box.engine.session.call(
        "configuration.saveConfigurationMap", [{"key": "url", "value": "x"}], None
    )
    expect_refusal(stale)

    # Neither a draft nor another deployment of the same version matters.
    current = planned()
    box.run("deploy", "--channel", "out")
    box.run(
        "import", "--replace", "--accept", "all", box.channel("out", destination=http_sender(old))
    )
    box.engine.session.call("messages.reprocess", current)
    expect((old.received, new.received), ([], [b"a"]))


@check
def failures_from_the_future_are_not_repaired_yet(box):
    peer = Peer(box, Http, reply(500))
    with unittest.mock.patch.dict(
        os.environ, LD_PRELOAD=box.options.shim, ASAN_OPTIONS="verify_asan_link_order=0"
    ):
        box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "abc")
    box.run("reprocess", "--channel", "out", "--all", "--only-first")

    box.serve()
    box.send_all("out", "d")
    accept(peer)
    year = str((datetime.datetime.now() + datetime.timedelta(days=400)).year)
    assert reprocess(box, "--dry-run")["notBefore"].startswith(year)
    everything = "--channel", "out", "--all"
    for options in (
        everything,
        (*everything, "--process-again"),
        (*everything, "--resend", "--overwrite"),
        ("--resume", 1),
    ):
        said = box.run("reprocess", *options, code=1).stderr.decode()
        assert f"until {year}-" in said, said

    box.run("reprocess", "--channel", "out", "--id", 4)
    expect((peer.received, len(json.loads(box.output("jobs", "--json")))), ([b"d"], 2))


parser = option_parser(__doc__)
parser.add_argument("--shim", required=True, help="the library of tools/later_shim.c")
sys.exit(run_checks(parser.parse_args()))
