#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the choice between sending the stored content and processing a message again."""

import http.client
import json
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main, until
from repair_channels import accept, chain, destination, outcomes, reprocess, script_writer, warnings
from scripted_peers import Http, Peer, http_sender, reply
from session import Session

ROUTE = "router.routeMessage('audit', msg);"
AFTER_SUCCESS = "return $r('d1').getStatus() == Status.SENT;"


class Paths(Http):
    """Records the path of each request instead of its body."""

    def handle(self):
        path = self.rfile.readline().split()[1]
        self.rfile.read(int(http.client.parse_headers(self.rfile)["Content-Length"]))
        self.server.received.append(path)
        self.wfile.write(self.server.answer)


def sender_to(peer, path, **settings):
    name, kind, properties = http_sender(peer, **settings)
    return name, kind, properties | {"host": properties["host"].rstrip("/") + path}


def stored_plan(box):
    return reprocess(box, "--dry-run")["storedContent"]


def expect_question(box):
    said = box.run("reprocess", "--channel", "out", "--all", code=2).stderr.decode()
    assert " --stored-content\n" in said and " --process-again\n" in said, said


@check
def neither_way_sends_the_global_value_of_another_message(box):
    first, last = Peer(box, Http), Peer(box, Http)
    second = destination(box, http_sender(last, content="${mrn}:${message.rawData}"))
    box.serve(chain(box, destination(box, http_sender(first)), second, step="$gc('mrn', msg);"))
    for way in "stored-content", "process-again":
        first.answer = last.answer = reply(500)
        box.send_all("out", "abc")
        accept(first, last)
        expect_question(box)
        expect(first.received + last.received, [])

        reprocess(box, "--" + way)
        expect(last.received, [b"a:a", b"b:b", b"c:c"])
        attempts = box.engine.messages("out")[-1]["earlierAttempts"]
        expect([each["way"] for each in attempts], [way] * 2)


@check
def what_has_waited_for_the_success_runs_or_is_named(box):
    first, waiting, other = Peer(box, Http, reply(500)), Peer(box, Http), Peer(box, Http)
    forward = "if ($r('d1').getStatus() == Status.SENT) router.routeMessage('audit', 'x'); return;"
    file = chain(
        box,
        destination(box, http_sender(first)),
        destination(box, http_sender(waiting), rule=AFTER_SUCCESS),
        destination(box, http_sender(other), rule="return false;"),
        settings={"postprocessingScript": forward},
    )
    box.serve(box.channel("audit"), file)
    box.send_all("out", "a")
    accept(first, waiting, other)
    expect(stored_plan(box)["concerns"], {"follower-skipped": 1, "postprocessor-skipped": 1})

    reprocess(box, "--process-again")
    expect((first.received, waiting.received, other.received), ([b"a"], [b"a"], []))
    expect((outcomes(box), len(outcomes(box, "audit"))), (["delivered"], 1))


@check
def a_filtered_destination_that_a_copy_has_served_is_left_alone(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(200))
    second = destination(box, http_sender(last), rule="return $('reprocessed') == true;")
    box.serve(chain(box, destination(box, http_sender(first)), second))
    box.send_all("out", "a")
    reprocess(box, "--resend", "--destination", 2)
    accept(first)
    reprocess(box, "--process-again")
    expect((first.received, last.received), ([b"a"], [b"a"]))


@check
def each_kind_of_edit_is_named_and_decides_nothing(box):
    down, up = Peer(box, Http, reply(500)), Peer(box, Http, reply(200))

    def serve(sender, **settings):
        box.serve(box.channel("audit"), box.channel("out", None, sender, ROUTE, settings))

    serve(http_sender(down, content="${UUID}"))
    box.send_all("out", "a")
    serve(http_sender(down, content="${UUID}", retryIntervalMillis=7), description="New")
    for method, value, concern in (
        ("saveLookupTables", {"name": "Wards", "values": [["a", "b"]]}, "lookup-table-edited"),
        ("saveConfigurationMap", {"key": "ward", "value": "3A"}, "configuration-map-edited"),
    ):
        expect(reprocess(box, "--dry-run")["way"], "stored-content")
        with Session(box.data) as session:
            session.call("configuration." + method, [value], None)
            expect(stored_plan(box)["concerns"], {concern: 1})
            session.call("configuration." + method, [], None)

    regenerating = dict.fromkeys(
        ["queueEnabled", "regenerateTemplate", "includeFilterTransformer"], True
    )
    serve(http_sender(up, content="edited", **regenerating))
    expect(stored_plan(box)["concerns"], {"channel-edited": 1})
    expect(reprocess(box, "--dry-run")["processAgain"]["routed"], {"audit": 1})
    reprocess(box, "--stored-content")
    box.wait_for("out", sent=1)
    expect((up.received, len(outcomes(box, "audit"))), (down.received, 1))


@check
def an_address_is_current_unless_it_needs_a_global_map(box):
    peer = Peer(box, Paths, reply(500))

    def serve(path):
        step = "$gc('shared', 's' + msg); $c('own', 'o' + msg);"
        box.serve(box.channel("out", None, sender_to(peer, path), step))

    serve("/${shared}")
    box.send_all("out", "ab")
    box.serve()
    reprocess(box)
    expect(peer.received, [b"/sa", b"/sb"] * 2)

    accept(peer)
    serve("/new/${shared}")
    expect(stored_plan(box)["obstacles"], {"address": 2})
    done = box.run("reprocess", "--channel", "out", "--all", "--stored-content", code=1)
    expect((json.loads(done.stdout)["leftOpen"], outcomes(box)), (2, ["failed"] * 2))
    serve("/${own}")
    reprocess(box, "--stored-content")
    expect(peer.received, [b"/oa", b"/ob"])


@check
def a_queue_is_not_readdressed_with_the_global_value_of_another_message(box):
    old, new = Peer(box, Paths, reply(503)), Peer(box, Paths, reply(200))
    for peer, text in (old, "a"), (new, "b"):
        sender = sender_to(peer, "/${mrn}", queueEnabled=True, retryIntervalMillis=20)
        box.serve(box.channel("out", None, sender, "$gc('mrn', msg);"))
        box.send_all("out", text)

    result = box.run("readdress", "--channel", "out", "--destination", 1, code=1)
    expect(json.loads(result.stdout)["failed"], 1)
    box.run("reprocess", "--channel", "out", "--id", 1, "--include", "waiting")
    box.wait_for("out", sent=2)
    expect(new.received, [b"/a", b"/b"])


@check
def stored_content_is_impossible_where_the_send_reads_more(box):
    peer = Peer(box, Http, reply(500))
    file = chain(
        box,
        destination(box, http_sender(peer)),
        destination(box, http_sender(peer, useHeadersVariable=True, headersVariable="h")),
        destination(box, script_writer("throw 'down';")),
        destination(box, http_sender(peer), "throw 'broken';"),
        step="$gc('h', Maps.map('X-Patient', '' + msg));",
    )
    box.serve(file)
    box.send_all("out", "a")
    accept(peer)
    expect(stored_plan(box)["obstacles"], {"maps-not-stored": 1, "script": 1, "no-content": 1})
    expect_question(box)

    result = reprocess(box, "--stored-content")
    expect((result["done"], result["leftOpen"], peer.received), (1, 1, [b"a"]))
    plan = reprocess(box, "--dry-run")
    expect((plan["way"], plan["processAgain"]["skippedEarlier"]), (None, {"1": 1}))


@check
def one_job_repairs_the_failures_and_copies_the_rest_in_order(box):
    archive, lab = Peer(box, Http, reply(200)), Peer(box, Http)
    box.serve(chain(box, *(destination(box, http_sender(each)) for each in (archive, lab))))
    for text, status in ("a", 200), ("b", 500), ("c", 200), ("d", 504):
        lab.answer = reply(status)
        box.send_all("out", text)

    accept(archive, lab)
    reprocess(box, "--resend", "--stored-content")
    expect((b"".join(archive.received), b"".join(lab.received)), (b"abcd", b"abc"))
    expect(outcomes(box)[:4], ["delivered"] * 3 + ["failed"])


@check
def a_resend_holds_back_earlier_tries_even_if_they_are_resolved(box):
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", None, http_sender(peer), settings={"responseVariable": "d1"}))
    box.send_all("out", "aaa")
    accept(peer)
    reprocess(box)
    box.run("resolve", "--channel", "out", "--id", 1, "--note", "Tried again")
    replacements = reprocess(box, "--dry-run")["possiblyReplaced"]["replacements"]
    expect(replacements, [{"messageId": 2, "by": 3, "sent": True}])

    assert "2 messages are held back" in warnings(box, "--resend")
    expect(peer.received, [b"a"] * 2)


@check
def copies_do_not_repeat_what_is_open_in_a_later_channel(box):
    peer = Peer(box, Http)
    writer = "Channel Writer", "VmDispatcher", {"channelId": "audit"}
    box.serve(
        box.channel("audit", None, http_sender(peer, content="${UUID}")),
        box.channel("writer", None, writer),
        box.channel("script", step=ROUTE),
    )
    for name in "writer", "script":
        for status in 504, 500:
            peer.answer = reply(status)
            box.send_all(name, [f"{name} {status}"])
        refused = peer.received[-1]
        accept(peer)
        reprocess(box, "--resend", "--stored-content", name=name)
        expect(peer.received, [refused])


@check
def repairs_and_copies_keep_their_order_behind_a_source_queue(box):
    archive, lab = Peer(box, Http, reply(200)), Peer(box, Http)
    destinations = (destination(box, http_sender(each)) for each in (archive, lab))
    box.serve(chain(box, *destinations, settings={"respondAfterProcessing": False}))

    def settle():
        until(lambda: all(each["processed"] for each in box.engine.messages("out")), "the queue")

    for way in "--stored-content", "--process-again":
        for text, status in ("a", 200), ("b", 500), ("c", 500):
            lab.answer = reply(status)
            box.send_all("out", text)
            settle()
        accept(archive, lab)
        reprocess(box, "--resend", way)
        settle()
        expect((b"".join(archive.received), b"".join(lab.received)), (b"abc", b"abc"))
        box.run("delete-messages", "--channel", "out", "--all", "--restart")


@check
def neither_way_forgets_that_a_message_may_have_arrived(box):
    peer = Peer(box, Http, reply(504))
    box.serve(box.channel("out", None, http_sender(peer)))
    box.send_all("out", "a")
    peer.answer = reply(500)
    for way in "--stored-content", "--process-again":
        reprocess(box, "--include", "may-have-arrived", way)
        [message] = box.engine.messages("out")
        expect(message["connectorMessages"][1]["sendResult"], "may-have-arrived")


@check
def the_attempts_of_a_regenerating_queue_leave_stored_content_possible(box):
    peer = Peer(box, Http, reply(400, b"no"))
    sender = http_sender(peer, queueEnabled=True, regenerateTemplate=True, retryIntervalMillis=20)
    box.serve(chain(box, destination(box, sender, response="$c('answer', 'no');")))
    box.send_all("out", "a")
    until(lambda: len(peer.received) > 2, "the retries")
    box.run("take-out", "--channel", "out", "--id", 1)
    stored = reprocess(box, "--include", "taken-out", "--dry-run")["storedContent"]
    expect((stored["possible"], stored["concerns"]), (1, {"response-transformer": 1}))


@check
def a_response_transformer_does_not_get_another_messages_global_value_unasked(box):
    peer, back = Peer(box, Http, reply(422)), Peer(box, Http, reply(200))
    step = "$gc('id', String(msg)); $c('own', String(msg));"
    response = (
        "if (responseStatus == SENT) router.routeMessage('back', $gc('id') + ':' + $c('own'));"
    )
    box.serve(
        box.channel("back", destination=http_sender(back)),
        chain(box, destination(box, http_sender(peer), response=response), step=step),
    )
    box.send_all("out", ["p1", "p2", "p3"])
    accept(peer, body=b"ok")
    expect_question(box)
    expect((stored_plan(box)["concerns"], back.received), ({"response-transformer": 3}, []))
    reprocess(box, "--process-again")
    expect(back.received, [b"p1:p1", b"p2:p2", b"p3:p3"])


@check
def a_way_that_is_possible_for_no_message_is_not_offered_and_fails(box):
    first, last = Peer(box, Http, reply(200)), Peer(box, Http, reply(200))
    broken = destination(box, http_sender(last), "if (!$('reprocessed')) throw 'bug';")
    box.serve(chain(box, destination(box, http_sender(first)), broken))
    box.send_all("out", "a")
    said = box.run("reprocess", "--channel", "out", "--all", code=2).stderr.decode()
    assert " --process-again\n" in said and "(D1) is skipped" in said, said
    assert "stored" not in said and "choose" not in said, said

    done = box.run("reprocess", "--channel", "out", "--all", "--stored-content", code=1)
    expect((json.loads(done.stdout)["leftOpen"], last.received), (1, []))
    reprocess(box, "--process-again")
    expect((first.received, last.received), ([b"a"], [b"a"]))


@check
def a_run_that_ends_at_the_source_hides_neither_routes_nor_content(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(500))
    destinations = (destination(box, http_sender(each)) for each in (first, last))
    step = "if ($('reprocessed') == true) throw 'duplicate';" + ROUTE
    box.serve(box.channel("audit"), chain(box, *destinations, step=step))
    box.send_all("out", "a")
    reprocess(box, "--process-again", "--destination", 2)
    expect(reprocess(box, "--dry-run")["processAgain"]["routed"], {"audit": 1})

    accept(first, last)
    reprocess(box, "--stored-content")
    expect((first.received, last.received, outcomes(box)), ([b"a"], [b"a"], ["delivered"]))


@check
def a_postprocessor_sees_the_new_response_after_a_kill(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(200))
    gate = box.folder / "gate"
    gate.write_text("open")
    script = (
        f"while (FileUtil.read('{gate}') != 'open') java.lang.Thread.sleep(20);"
        "if ($r('d1').getStatus() == Status.SENT) router.routeMessage('audit', 'x'); return;"
    )
    destinations = (destination(box, http_sender(each)) for each in (first, last))
    file = chain(box, *destinations, settings={"postprocessingScript": script})
    box.serve(box.channel("audit"), file)
    box.send_all("out", "a")

    gate.write_text("closed")
    accept(first)
    box.spawn("reprocess", "--channel", "out", "--all", "--process-again")
    until(lambda: first.received, "the repair")
    box.kill()
    gate.write_text("open")
    box.serve()
    expect(outcomes(box, "audit"), ["delivered"])


@check
def no_way_is_preselected_that_may_send_the_values_of_another_message(box):
    peer = Peer(box, Http, reply(200))
    file = f"'{box.folder}/report'"
    writer = destination(box, script_writer("return;"), f"FileUtil.write({file}, false, msg);")
    reader = destination(box, http_sender(peer), f"FileUtil.read({file}); throw 'broken';")
    box.serve(chain(box, writer, reader))
    box.send_all("out", "abc")
    box.run("reprocess", "--channel", "out", "--all", code=2)

    box.run("delete-messages", "--channel", "out", "--all", "--restart")
    route = "Channel Writer", "VmDispatcher", {"channelId": "stopped"}
    box.serve(box.channel("out", None, route, "$g('mrn', msg);"))
    box.send_all("out", "abc")
    expect(stored_plan(box)["concerns"], {"channel-writer": 3})
    expect_question(box)


@check
def changed_credentials_go_to_the_server_of_a_variable_only_after_confirmation(box):
    old, new = Peer(box, Http, reply(401)), Peer(box, Http, reply(200))

    def serve(peer, password):
        login = {"useAuthentication": True, "username": "lab", "password": password}
        sender = http_sender(peer, host="${url}", usePreemptiveAuthentication=True, **login)
        box.serve(box.channel("out", None, sender, f"$c('url', '{peer.url}' + msg);"))

    serve(old, "first")
    box.send_all("out", "a")
    serve(new, "first")
    expect(stored_plan(box)["serversToConfirm"], {})

    accept(old)
    serve(new, "second")
    server = f"127.0.0.1:{old.port}"
    for way, peer in ("--stored-content", old), ("--process-again", new):
        [planned] = reprocess(box, way, "--dry-run")["destinations"]
        expect(planned["servers"], [f"127.0.0.1:{peer.port}"])
    said = box.run("reprocess", "--channel", "out", "--all", "--stored-content", code=2).stderr
    assert f"--confirm-server {server}" in said.decode() and not old.received, said

    reprocess(box, "--stored-content", "--confirm-server", server)
    expect((old.received, new.received), ([b"a"], []))


@check
def processing_again_takes_no_new_credentials_to_the_server_of_a_skipped_destination(box):
    first, old, new = Peer(box, Http, reply(200)), Peer(box, Http, reply(401)), Peer(box, Http)
    for peer, token in (old, "first"), (new, "second"):
        lookup = destination(box, http_sender(first), f"$c('url', '{peer.url}');")
        box.serve(
            chain(box, lookup, destination(box, http_sender(peer, host="${url}?token=" + token)))
        )
        if peer is old:
            box.send_all("out", "a")

    accept(old, new)
    done = box.run("reprocess", "--channel", "out", "--all", "--process-again", code=1)
    assert "would get the changed credentials" in done.stdout.decode(), done.stdout
    reprocess(box, "--resend")
    expect((old.received, new.received), ([], [b"a"]))


@check
def a_preview_says_what_would_change_and_has_no_effects(box):
    lab, billing = Peer(box, Http, reply(500)), Peer(box, Http)

    def serve(step):
        waiting = destination(box, http_sender(billing), rule=AFTER_SUCCESS)
        file = chain(box, destination(box, http_sender(lab)), waiting, step=step + ROUTE)
        box.serve(box.channel("audit"), file)

    serve("")
    box.send_all("out", "abcd")
    accept(lab, billing)
    serve("if (msg == 'a') msg = 'A'; if (msg == 'b') throw 'broken';")
    plan = reprocess(box, "--dry-run")
    preview = plan["processAgain"]["preview"]
    counts = [preview[each] for each in ("covered", "changed", "withoutContent", "added")]
    expect((counts, preview["addedAt"]), ([4, 1, 1, 2], {"2": 3}))
    expect([each["metaDataId"] for each in plan["destinations"]], [1])
    expect((plan["way"], lab.received, len(outcomes(box, "audit"))), (None, [], 4))


@check
def only_the_first_leaves_the_job_paused(box):
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", None, http_sender(peer)))
    box.send_all("out", "abc")
    accept(peer)
    result = reprocess(box, "--only-first")
    expect((result["remaining"], peer.received), (2, [b"a"]))
    expect(json.loads(box.output("jobs", "--json"))[0]["state"], "paused")

    box.serve()
    box.run("reprocess", "--resume", result["job"])
    expect(peer.received, [b"a", b"b", b"c"])


if __name__ == "__main__":
    sys.exit(main(__doc__))
