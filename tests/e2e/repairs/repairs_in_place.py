#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that a repair adds no message, when it runs the scripts again, and which failures it closes."""

import http.client
import json
import pathlib
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import DESTINATION, SOURCE, check, expect, main, until
from scripted_peers import Http, Peer, http_sender, reply

ROUTE = "router.routeMessage('audit', msg);"
ANSWERS = {
    SOURCE
    + "properties/sourceConnectorProperties/responseVariable": (
        "Auto-generate (Destinations completed)"
    )
}
SILENT = dict.fromkeys(ANSWERS, "None")


def reprocess(box, *options, name="out"):
    options = options if "--id" in options else ("--all", *options)
    return json.loads(box.output("reprocess", "--channel", name, *options))


def outcomes(box, name="out"):
    return [each["outcome"] for each in box.engine.messages(name)]


def unresolved(box):
    return json.loads(box.output("status"))["attention"]["unresolved"]


def refusing(box, *others, texts="a", step="1;", settings=None, **sender):
    """Returns a receiver that has refused `texts`, has forgotten them, and now accepts."""
    peer = Peer(box, Http, reply(500))
    destination = http_sender(peer, **sender)
    box.serve(box.channel("out", destination=destination, step=step, settings=settings), *others)
    box.send_all("out", texts)
    peer.answer, peer.received = reply(200), []
    return peer


def with_filter(file, connector, script):
    channel = ET.parse(file)
    rule = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"
    channel.find(connector + "filter/elements").append(
        ET.XML(
            f"<{rule}><sequenceNumber>0</sequenceNumber><enabled>true</enabled>"
            f"<script>{script}</script></{rule}>"
        )
    )
    channel.write(file)
    return file


def serve_with_queue(box, peer, *others):
    """Serves "out" with a queue, in which the answer "final" fails a message for good."""
    queue = {"queueEnabled": True, "retryIntervalMillis": 20}
    step = "if (typeof responseStatus != 'undefined' && msg == 'final') responseStatus = ERROR;"
    file = box.channel("out", destination=http_sender(peer, **queue), step=step)
    channel = ET.parse(file)
    channel.find(DESTINATION + "responseTransformer/elements").extend(
        channel.find(SOURCE + "transformer/elements")
    )
    channel.write(file)
    box.serve(file, *others)


class RefusesWrong(Http):
    def handle(self):
        self.rfile.readline()
        body = self.rfile.read(int(http.client.parse_headers(self.rfile)["Content-Length"]))
        self.server.received.append(body)
        answer = reply(400, b"final") if body == b"wrong" else reply(200)
        self.wfile.write(self.server.answer or answer)


def writer(box, name, target, text):
    settings = {"channelId": target, "channelTemplate": text}
    return box.channel(name, destination=("Channel Writer", "VmDispatcher", settings))


@check
def stored_content_is_sent_again_without_the_scripts(box):
    peer = refusing(box, box.channel("audit"), step=ROUTE, content="${UUID}")
    box.serve()
    expect(reprocess(box, "--dry-run")["scriptsRunAgain"]["count"], 0)
    peer.answer = reply(400)
    expect(reprocess(box)["endedInError"], 1)
    peer.answer = reply(200)
    expect(reprocess(box)["scriptsRanAgain"], 0)
    expect((len(peer.received), len(set(peer.received))), (2, 1))
    expect((outcomes(box), len(outcomes(box, "audit"))), (["delivered"], 1))
    counts = box.engine.statistics("out")
    expect((counts["received"], counts["sent"], counts["error"]), (1, 1, 0))
    attempts = box.engine.messages("out")[0]["earlierAttempts"]
    expect([(each["metaDataId"], each["sendResult"]) for each in attempts], [(1, "refused")] * 2)
    assert attempts[0]["time"] < attempts[1]["time"] and attempts[0]["reason"], attempts


@check
def a_script_that_sends_gets_its_objects_back(box):
    script = (
        f"if (!$g('ready')) throw 'down'; FileUtil.write('{box.folder}/sent', true, $('doc').b);"
    )
    step = "$c('doc', new XML('<a><b>text</b></a>'));"
    box.serve(
        box.channel(
            "out", None, ("JavaScript Writer", "JavaScriptDispatcher", {"script": script}), step
        ),
        box.channel("ready", step="$g('ready', true);"),
    )
    box.send_all("out", "a")
    box.send_all("ready", "a")
    expect(reprocess(box)["scriptsRanAgain"], 1)
    expect((box.folder / "sent").read_text(), "text")


@check
def a_failure_whose_repair_is_filtered_stays_open(box):
    peer = refusing(box)
    for connector in SOURCE, DESTINATION:
        file = box.channel("out", destination=http_sender(peer))
        box.serve(with_filter(file, connector, "return false;"))
        expect(reprocess(box, "--process-again")["filtered"], 1)
        expect((outcomes(box), unresolved(box)), (["failed"], 1))
    box.serve(box.channel("out", destination=http_sender(peer)))
    reprocess(box, "--process-again")
    expect((peer.received, outcomes(box)), ([b"a"], ["delivered"]))


@check
def a_repaired_message_joins_the_end_of_its_queue(box):
    peer = Peer(box, Http, reply(400, b"final"))
    serve_with_queue(box, peer)
    box.send_all("out", "ab")
    box.wait_for("out", error=2)

    peer.answer = reply(503)
    box.send_all("out", "cd")
    expect(reprocess(box, "--id", 2, "--stored-content")["scriptsRanAgain"], 0)
    box.send_all("out", "e")
    box.serve()
    expect(reprocess(box, "--id", 1, "--overwrite")["waiting"], 1)
    box.send_all("out", "f")
    box.engine.stop()
    peer.answer, peer.received = reply(200), []
    box.serve()
    box.wait_for("out", sent=6, queued=0)
    # An attempt that the stop has interrupted may reach the receiver late.
    expect(peer.received[-6:], [b"c", b"d", b"b", b"e", b"a", b"f"])


@check
def recovery_leaves_a_repaired_message_at_the_end_of_the_source_queue(box):
    arrived, released = threading.Event(), threading.Event()
    box.callback(released.set)

    class Holding(Http):
        def finish(self):
            if self.server.received[-1] == b"b":
                arrived.set()
                released.wait()
            super().finish()

    peer = Peer(box, Holding, reply(400))
    queued = {SOURCE + "properties/sourceConnectorProperties/respondAfterProcessing": False}
    box.serve(box.channel("out", destination=http_sender(peer), settings=queued))
    box.send_all("out", "a")
    until(lambda: outcomes(box) == ["failed"], "the failure")
    peer.answer = b""
    box.send_all("out", "bc")
    assert arrived.wait(60)
    expect(reprocess(box, "--id", 1, "--overwrite")["waiting"], 1)
    box.kill()
    released.set()
    peer.answer, peer.received = reply(200), []
    box.serve()
    until(lambda: outcomes(box) == ["delivered"] * 3, "the deliveries")
    expect(peer.received, [b"b", b"c", b"a"])


@check
def content_that_fails_after_its_correction_was_queued_is_left_out(box):
    peer = Peer(box, RefusesWrong, reply(503))
    middle = writer(box, "middle", "out", "${message.rawData}")
    serve_with_queue(box, peer, middle, writer(box, "in", "middle", "wrong"))
    box.send_all("in", "abc")
    box.serve(writer(box, "in", "middle", "right"))
    reprocess(box, "--id", 1, "--resend", name="in")
    reprocess(box, "--id", 2, "--resend", "--overwrite", name="in")
    box.send_all("out", ["wrong"])
    reprocess(box, "--id", 6, "--resend")
    peer.answer = b""
    box.wait_for("out", sent=2, error=5, queued=0)
    peer.received = []
    expect(reprocess(box, "--dry-run")["possiblyReplaced"]["messageIds"], [1, 2, 6])
    reprocess(box, "--all", "--stored-content")
    box.wait_for("out", queued=0)
    expect(peer.received, [b"wrong"] * 2)  # 3 was not routed again, and 7 is the last copy.


@check
def a_correction_counts_if_it_was_overwritten_or_went_to_another_channel(box):
    def sender(*routes):
        calls = "".join(f"router.routeMessage('{to}', '{text}');" for to, text in routes)
        return box.channel("in", step=calls or "1;")

    def resend(*options):
        reprocess(box, "--resend", "--id", *options, name="in")

    peer = Peer(box, RefusesWrong, reply(503))
    others = box.channel("audit"), box.channel("elsewhere"), writer(box, "middle", "out", "wrong")
    serve_with_queue(box, peer, *others, sender(("audit", "seen"), ("middle", "x")))
    box.send_all("in", "abcde")
    box.serve(writer(box, "middle", "out", "right"))
    resend(1, "--overwrite")
    box.serve(sender(("audit", "seen"), ("elsewhere", "right")))
    resend(2)
    resend(3, "--overwrite")
    box.serve(sender())  # Nothing is routed in place of 4 and 5.
    resend(4)
    for message in 1, 5:
        resend(message, "--overwrite")
    peer.answer = b""
    box.wait_for("out", sent=1, error=5, queued=0)
    expect(reprocess(box, "--dry-run")["possiblyReplaced"]["messageIds"], [1, 2, 3])
    peer.received = []
    reprocess(box, "--all", "--stored-content")
    box.wait_for("out", queued=0)
    expect(peer.received, [b"wrong"] * 2)


@check
def content_is_removed_when_the_repair_completes_the_message(box):
    refusing(box, settings={"removeContentOnCompletion": True})
    reprocess(box)
    [message] = box.engine.messages("out")
    expect(
        (message["outcome"], message["connectorMessages"][0]["content"]["raw"]), ("delivered", None)
    )
    assert "earlierAttempts" not in message


@check
def routing_again_closes_the_failures_below_the_earlier_run(box):
    peer = Peer(box, Http)
    box.serve(
        writer(box, "middle", "out", "${message.rawData}"),
        box.channel("out", destination=http_sender(peer)),
    )
    for options in ["--resend"], ["--resend", "--overwrite"]:
        box.serve(writer(box, "in", "middle", "wrong"))
        peer.answer = reply(400)
        box.send_all("in", "a")
        box.serve(writer(box, "in", "middle", "right"))
        peer.answer, peer.received = reply(200), []
        reprocess(box, "--id", len(outcomes(box, "in")), *options, name="in")
        expect((unresolved(box), reprocess(box)["done"], peer.received), (0, 0, [b"right"]))


@check
def a_duplicate_filter_does_not_swallow_a_failure_that_is_routed_again(box):
    peer = Peer(box, Http, reply(400))
    first_only = "return $gc('seen') ? false : ($gc('seen', true), true);"
    box.serve(
        box.channel("in", step="router.routeMessage('out', msg);"),
        with_filter(box.channel("out", destination=http_sender(peer)), SOURCE, first_only),
    )
    box.send_all("in", "a")
    reprocess(box, "--resend", name="in")
    expect((outcomes(box), unresolved(box)), (["failed"] * 2, 1))


@check
def a_duplicate_filter_on_the_way_to_a_failure_does_not_swallow_it(box):
    peer = Peer(box, Http, reply(400))
    first_only = "return $gc('seen') ? false : ($gc('seen', true), true);"
    writer = ("Channel Writer", "VmDispatcher", {"channelId": "out"})
    others = (
        box.channel("in", step="router.routeMessage('middle', msg);"),
        box.channel("out", destination=http_sender(peer)),
    )
    box.serve(with_filter(box.channel("middle", destination=writer), SOURCE, first_only), *others)
    box.send_all("in", "a")
    reprocess(box, "--resend", name="in")
    expect(
        (outcomes(box, "middle")[1], outcomes(box), unresolved(box)), ("filtered", ["failed"], 1)
    )
    peer.answer, peer.received = reply(200), []
    reprocess(box, "--include", "possibly-replaced", name="in")
    expect((peer.received, unresolved(box)), ([b"a"], 0))


@check
def a_filter_does_not_swallow_the_failed_part_of_a_split_message(box):
    split = "router.routeMessage('out', 'a'); router.routeMessage('out', 'b');"
    peer = Peer(box, Http, reply(200))
    step = "if (connectorMessage.getRawData() == 'b') throw 'broken';"
    box.serve(
        box.channel("in", step=split), box.channel("out", destination=http_sender(peer), step=step)
    )
    box.send_all("in", "x")
    box.serve(
        with_filter(box.channel("out", destination=http_sender(peer)), SOURCE, "return false;")
    )
    reprocess(box, "--resend", name="in")
    expect((outcomes(box), unresolved(box)), (["delivered", "failed", "filtered", "failed"], 1))
    box.serve(box.channel("out", destination=http_sender(peer)))
    reprocess(box)
    expect((peer.received, unresolved(box)), ([b"a", b"b"], 0))


@check
def a_filter_does_not_swallow_a_failure_of_a_sender_that_was_overwritten(box):
    peer = Peer(box, Http, reply(200))
    file = box.channel("out", destination=http_sender(peer))
    box.serve(box.channel("in", step="router.routeMessage('out', msg);"), file)
    box.send_all("in", "a")
    peer.answer = reply(400)
    reprocess(box, "--resend", "--overwrite", name="in")
    box.serve(with_filter(file, SOURCE, "return false;"))
    reprocess(box, "--resend", "--overwrite", name="in")
    expect((outcomes(box)[2], unresolved(box)), ("failed", 1))


@check
def a_failure_that_routing_again_has_left_open_is_not_sent_twice(box):
    peer = refusing(
        box, box.channel("in", step="router.routeMessage('out', msg);"), texts="", settings=SILENT
    )
    peer.answer = reply(400)
    box.send_all("in", "aba")
    # A failure that is closed during the resend gets no successor.
    box.run("resolve", "--channel", "out", "--all", "--note", "closed")
    reprocess(box, "--id", 1, "--resend", name="in")
    peer.answer = reply(200)
    reprocess(box, "--id", 2, "--resend", name="in")
    box.run("resolve", "--channel", "out", "--all", "--reopen")
    peer.received = []
    expect(reprocess(box, "--dry-run")["possiblyReplaced"]["messageIds"], [1, 2])
    for _ in range(2):
        reprocess(box)
    expect(peer.received, [b"a", b"a"])  # The sender has sent it twice.
    expect(outcomes(box), ["failed"] * 2 + ["delivered"] * 3)


@check
def a_repair_says_if_it_does_not_apply_a_correction(box):
    peer = refusing(box, box.channel("in", step="router.routeMessage('out', msg);"), texts="")
    peer.answer = reply(400)
    box.send_all("in", "a")
    box.run("import", "--replace", box.channel("out", destination=http_sender(peer), step="2;"))
    said = box.run("reprocess", "--channel", "in", "--all").stderr.decode()
    for text in (
        '"out" has changed since',
        '1 message has failed in "out"',
        "1 message has ended in an error",
    ):
        assert text in said, said


@check
def the_earlier_tries_of_a_sender_are_held_back(box):
    peer = refusing(box, texts="aaabb", settings=ANSWERS)
    box.send_all("out", "b")
    plan = reprocess(box, "--dry-run")
    expect((plan["messages"], plan["possiblyReplaced"]["messageIds"]), (1, [1, 2, 4, 5]))
    for _ in range(2):
        reprocess(box)
    expect(peer.received, [b"b", b"a"])
    expect(outcomes(box), ["failed"] * 2 + ["delivered"] + ["failed"] * 2 + ["delivered"])


@check
def equal_messages_that_were_not_answered_are_all_repaired(box):
    peer = refusing(box, texts="aa", settings=SILENT)
    reprocess(box)
    expect(peer.received, [b"a"] * 2)


@check
def an_imported_failure_is_repaired_as_a_copy_if_it_is_named(box):
    peer = refusing(box)
    box.run("export-messages", "--channel", "out", "--all", box.folder / "exported")
    box.run("delete-messages", "--channel", "out", "--id", 1)
    box.run("import-messages", "--channel", "out", box.folder / "exported")
    expect(
        [reprocess(box, *options)["done"] for options in ([], ["--id", 2], ["--id", 2])], [0, 1, 0]
    )
    expect((peer.received, box.engine.messages("out")[1]["originalId"]), ([b"a"], 2))


@check
def a_resend_uses_the_copy_of_an_original_that_has_lost_its_content(box):
    peer = Peer(box, Http, reply(200))
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "a")
    reprocess(box, "--resend")
    removing = {"removeContentOnCompletion": True}
    box.serve(box.channel("out", destination=http_sender(peer), settings=removing))
    reprocess(box, "--id", 1, "--resend", "--overwrite")
    expect(box.engine.messages("out")[0]["connectorMessages"][0]["content"]["raw"], None)
    expect((reprocess(box, "--resend")["done"], len(peer.received)), (1, 4))


if __name__ == "__main__":
    sys.exit(main(__doc__))
