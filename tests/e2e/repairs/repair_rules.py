#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that a guess never closes a failure, and what a repair keeps of the earlier run."""

import http.client
import pathlib
import sys
import threading

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import SOURCE, check, expect, main, until
from repair_channels import accept, chain, destination, outcomes, reprocess, warnings
from scripted_peers import Http, Peer, http_sender, reply
from session import Session

ROUTE = "router.routeMessage('audit', msg);"
SPLIT = "String(msg).split(',').forEach(function (part) { router.routeMessage('out', part); });"


def held_back(box):
    return reprocess(box, "--dry-run")["possiblyReplaced"]["messageIds"]


@check
def equal_bodies_for_other_resources_are_other_messages(box):
    peer, port = Peer(box, Http, reply(500)), reserve_port()
    listener = "HTTP Listener", "HttpReceiver", {"port": port, "responseVariable": "d1"}
    box.serve(box.channel("out", listener, http_sender(peer, content="${method} ${uri}")))
    requests = ["POST /Order/1", "POST /Order/2", "PUT /Order/2", "PUT /Order/2?a", "POST /Order/1"]
    for request in requests:
        client = http.client.HTTPConnection("127.0.0.1", port)
        client.request(*request.split(), b'{"status":"canceled"}')
        expect(client.getresponse().status, 500)

    accept(peer)
    said = warnings(box)
    expect(peer.received, [each.encode() for each in requests[1:]])
    expect(outcomes(box), ["failed"] + ["delivered"] * 4)
    assert "1 message is held back" in said, said
    reprocess(box, "--include", "possibly-replaced")
    expect(outcomes(box), ["delivered"] * 5)


@check
def earlier_tries_are_known_without_a_stored_response(box):
    sender = http_sender(Peer(box, Http, reply(500)))
    box.serve(
        box.channel(
            "out", None, sender, settings={"messageStorageMode": "RAW", "responseVariable": "d1"}
        )
    )
    box.send_all("out", "aa")
    until(lambda: held_back(box) == [1], "the record of the answer")


@check
def one_part_closes_one_equal_part(box):
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("in", step=SPLIT), box.channel("out", destination=http_sender(peer)))
    box.send_all("in", ["p1,p2,p2,p3"])

    accept(peer)
    box.send_all("in", ["p2"], reprocessing={"messageId": 1})
    expect(outcomes(box), ["failed", "failed", "resolved", "failed", "delivered"])
    expect((held_back(box), reprocess(box)["done"]), ([1, 2, 4], 0))


@check
def a_part_with_other_variables_closes_nothing(box):
    def sender(ward):
        variables = f"Maps.map('ward', '{ward}')"
        return box.channel(
            "in", step=f"router.routeMessage('out', new RawMessage(msg, null, {variables}));"
        )

    peer = Peer(box, Http, reply(500))
    box.serve(sender("3A"), box.channel("out", destination=http_sender(peer)))
    box.send_all("in", "a")
    accept(peer)
    for ward, outcome in ("4B", "failed"), ("3A", "resolved"):
        box.serve(sender(ward))
        reprocess(box, "--resend", name="in")
        expect(outcomes(box)[0], outcome)


@check
def a_failure_in_the_target_does_not_put_a_later_attempt_in_doubt(box):
    writer = "Channel Writer", "VmDispatcher", {"channelId": "target"}
    sender = destination(box, writer, "if (msg == 'edited') throw 'no';", "responseStatus = ERROR;")
    box.serve(box.channel("target", step="throw 'no';"), chain(box, sender))
    box.send_all("out", "a")
    box.send_all("out", ["edited"], reprocessing={"messageId": 1})
    expect(reprocess(box, "--dry-run")["groups"]["not-sent"], 1)


@check
def a_later_destination_gets_the_new_response_of_an_earlier_one(box):
    lookup, middle, last = (Peer(box, Http, reply(status, b"DOWN")) for status in (503, 200, 400))
    step = "$c('id', $('D1').getMessage()); $c('runs', $c('runs') + 'x');"
    file = chain(
        box,
        destination(
            box, http_sender(lookup), response="if (responseStatus != SENT) $c('ok', 'no');"
        ),
        destination(box, http_sender(middle), "$c('m', 'kept'); channelMap.remove('gone');"),
        destination(box, http_sender(last, content="${id} ${runs} ${m} ${ok}$!{gone}"), step),
        step=ROUTE + "$c('runs', ''); $c('ok', 'yes'); $c('gone', '!');",
    )
    box.serve(box.channel("audit"), file)
    box.send_all("out", "ab")

    accept(lookup, middle, last, body=b"4711")
    box.run("reprocess", "--channel", "out", "--id", 2, "--destination", 1, "--stored-content")
    reprocess(box, "--process-again")
    expect((last.received, middle.received), ([b"4711 x kept yes"] * 2, []))
    expect((outcomes(box), len(outcomes(box, "audit"))), (["delivered"] * 2, 4))


@check
def a_later_destination_gets_what_an_earlier_queue_has_found_out_since(box):
    lookup, middle, last = (Peer(box, Http, reply(status, b"DOWN")) for status in (503, 200, 400))
    queue = {"queueEnabled": True, "sendFirst": True, "retryIntervalMillis": 20}
    first = destination(box, http_sender(lookup, **queue), response="$c('id', msg);")
    box.serve(
        chain(
            box,
            first,
            destination(box, http_sender(middle)),
            destination(box, http_sender(last, content="${id}")),
        )
    )
    box.send_all("out", "a")
    reprocess(box, "--process-again")

    accept(lookup, last, body=b"42")
    box.wait_for("out", queued=0)
    reprocess(box, "--process-again")
    expect(last.received, [b"42"])


@check
def a_skipped_destination_without_a_response_brings_no_old_values_back(box):
    first, last = Peer(box, Http, reply(200, b"ok")), Peer(box, Http, reply(500))
    broken = destination(box, http_sender(first), response="throw 'no';")
    sender = destination(box, http_sender(last, content="${v}"))
    box.serve(chain(box, broken, sender, step="$c('v', 'old');"))
    box.send_all("out", "a")

    box.serve(chain(box, broken, sender, step="$c('v', 'new');"))
    for _ in range(2):
        reprocess(box, "--overwrite")
    expect(last.received, [b"old", b"new", b"new"])


@check
def a_repair_after_a_resend_in_place_brings_no_old_values_back(box):
    first, last = Peer(box, Http, reply(200, b"ok")), Peer(box, Http, reply(500))
    lookup = destination(box, http_sender(first), response="$c('id', '7');")
    sender = destination(box, http_sender(last, content="${v} ${id}"))
    box.serve(chain(box, lookup, sender, step="$c('v', 'old');"))
    box.send_all("out", "a")

    box.serve(chain(box, lookup, sender, step="$c('v', 'new');"))
    reprocess(box, "--resend", "--overwrite", "--destination", "2")
    reprocess(box, "--overwrite")
    expect(last.received, [b"old 7", b"new 7", b"new 7"])


@check
def an_external_script_belongs_to_its_channel(box):
    peer, script = Peer(box, Http, reply(500)), box.folder / "step.js"
    script.write_text("$c('v', 'wrong');")
    box.serve(chain(box, destination(box, http_sender(peer, content="${v}"), file=script)))
    box.send_all("out", "a")

    script.write_text("$c('v', 'right');")
    box.serve()
    accept(peer)
    expect(reprocess(box, "--dry-run")["storedContent"]["concerns"], {"channel-edited": 1})
    reprocess(box, "--process-again")
    expect(peer.received, [b"right"])


@check
def a_stage_that_runs_again_replaces_its_attachments(box):
    first, peer = Peer(box, Http, reply(200)), Peer(box, Http, reply(500))

    def serve(of_source, of_destination):
        add = "$c('token', addAttachment('%s', 'text/plain').getAttachmentId());"
        listed = (
            "var all = []; for each (var a in getAttachments().toArray()) all.push(a.getContentString());"
            "$c('all', all.join());"
        )
        second = destination(
            box, http_sender(peer, content="${all}"), add % of_destination + listed
        )
        box.serve(
            chain(
                box,
                destination(box, http_sender(first, content="${token}")),
                second,
                step=add % of_source,
            )
        )

    serve("s1", "d1")
    box.send_all("out", "a")
    for versions in ("s1", "d2"), ("s2", "d2"):
        serve(*versions)
        reprocess(box, "--process-again")
    reprocess(box, "--resend")
    expect(peer.received, [b"s1,d1", b"s1,d2", b"s2,d2", b"s2,d2"])


@check
def a_correction_holds_back_a_repair_and_warns_a_resend(box):
    peer = Peer(box, Http, reply(500))
    box.serve(chain(box, destination(box, http_sender(peer)), destination(box, http_sender(peer))))
    box.send_all("out", ["wrong"])
    accept(peer)
    box.send_all("out", ["right"], reprocessing={"messageId": 1}, destinationIds=[1])
    expect((reprocess(box)["done"], held_back(box)), (0, [1]))
    expect(reprocess(box, "--resend", "--dry-run")["possiblyReplaced"]["messageIds"], [1])
    said = warnings(box, "--resend", "--include", "possibly-replaced")
    assert "1 message has since been edited" in said, said


@check
def the_hint_for_a_filtered_message_does_not_lead_to_duplicates(box):
    box.serve(chain(box, destination(box, None, rule="return false;")))
    box.send_all("out", "a")
    said = warnings(box)
    assert "--resend --destination N" in said and "--resend would" not in said, said


def serve_with_stuck_first(box, last):
    """Returns a receiver for D1 that hangs while it has no answer, and an event for when it does."""
    arrived, released = threading.Event(), threading.Event()
    box.callback(released.set)

    class Holding(Http):
        def handle(self):
            hangs = not self.server.answer
            super().handle()
            if hangs:
                arrived.set()
                released.wait()

    first = Peer(box, Holding)
    queued = {SOURCE + "properties/sourceConnectorProperties/respondAfterProcessing": False}
    box.serve(
        chain(
            box, *(destination(box, http_sender(each)) for each in (first, last)), settings=queued
        )
    )
    return first, arrived


@check
def a_killed_repair_does_not_repeat_stored_content_or_forget_the_rest(box):
    last = Peer(box, Http, reply(500))
    first, arrived = serve_with_stuck_first(box, last)
    first.answer = reply(500)
    box.send_all("out", "a")
    until(lambda: box.engine.messages("out")[0]["processed"], "the failures")

    first.answer = b""
    box.spawn("reprocess", "--channel", "out", "--all", "--stored-content")
    assert arrived.wait(60)
    box.kill()
    accept(first, last)
    box.serve()
    expect((first.received, outcomes(box)), ([], ["failed"]))
    box.run(
        "resolve",
        "--channel",
        "out",
        "--status",
        "ERROR",
        "--connector",
        1,
        "--note",
        "It has arrived",
    )
    box.run("reprocess", "--resume", 1)
    expect((first.received, last.received, outcomes(box)), ([], [b"a"], ["resolved"]))


@check
def deleting_a_stuck_destination_leaves_the_next_one_failed(box):
    last = Peer(box, Http, reply(200))
    first, arrived = serve_with_stuck_first(box, last)
    box.send_all("out", "a")
    assert arrived.wait(60)
    box.run("halt", "--channel", "out")
    box.run("delete-messages", "--channel", "out", "--id", 1, "--destination", 1)
    box.run("start", "--channel", "out")
    expect(outcomes(box), ["failed"])

    reprocess(box)
    until(lambda: outcomes(box) == ["resolved"], "the repair")
    expect((first.received, last.received), ([b"a"], [b"a"]))


@check
def a_deleted_delivery_is_not_repeated_in_raw_mode(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(200))
    destinations = (destination(box, http_sender(each)) for each in (first, last))
    box.serve(chain(box, *destinations, settings={"messageStorageMode": "RAW"}))
    box.send_all("out", "a")
    box.run("delete-messages", "--channel", "out", "--id", 1, "--destination", 2)
    accept(first, last)
    reprocess(box)
    expect((first.received, last.received), ([b"a"], []))


@check
def an_import_says_how_many_attachments_are_missing(box):
    box.serve(box.channel("out"), box.channel("other"))
    box.send_all("out", ["${ATTACH:one} ${ATTACH:two} ${ATTACH:one}"])
    box.run("export-messages", "--channel", "out", "--all", box.folder / "exported")
    said = box.run("import-messages", "--channel", "other", box.folder / "exported").stderr
    assert b"2 attachments that the messages refer to are not" in said, said


@check
def a_resend_closes_only_the_writers_message_in_metadata_mode(box):
    peer = Peer(box, Http)
    settings = {"messageStorageMode": "METADATA"}
    target = box.channel("audit", destination=http_sender(peer), settings=settings)
    writer = "Channel Writer", "VmDispatcher", {"channelId": "audit"}
    step = "if (msg == 'also by script') " + ROUTE
    box.serve(target, chain(box, destination(box, writer, step=step)))

    peer.answer = reply(500)
    box.send_all("out", ["plain", "also by script"])
    peer.answer = reply(200)
    reprocess(box, "--resend")
    with Session(box.data) as session:
        for name, failed in ("out", [2]), ("audit", [3, 2]):
            expect([m["messageId"] for m in session.summaries(name, outcomes=["Failed"])], failed)


if __name__ == "__main__":
    sys.exit(main(__doc__))
