#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Frees a queue that a refused message blocks: by taking it out, correcting it or giving it up."""

import concurrent.futures
import copy
import http.client
import json
import pathlib
import socketserver
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import Sandbox, apply_settings, check, expect, main, plugins, until
from scripted_peers import Peer, http_sender, reply, soap_sender
from session import Session

# Files in the sandbox control the source transformer, so that they also apply after a restart.
STEP = """
function has(name) { return new java.io.File('%s/' + name).exists(); }
var text = String(connectorMessage.getRawData());
if (has('fix')) text = text.replace('bad', 'fixed');
while (text == 'fixed' && has('gate')) java.lang.Thread.sleep(10);
if (text == 'throws') throw new Error('broken');
if (text == 'dropped') destinationSet.removeAll();
$c('text', text);
"""


class Receiver(socketserver.StreamRequestHandler):
    """Refuses what contains "bad", and answers only while the peer's event `answers` is set."""

    def handle(self):
        self.rfile.readline()
        size = int(http.client.parse_headers(self.rfile)["Content-Length"])
        text, peer = self.rfile.read(size).decode(), self.server
        peer.attempts.append(text)
        peer.answers.wait()
        if "bad" in text:
            self.wfile.write(reply(peer.answer, b'{"message": "No ward"}'))
        else:
            peer.received.append(text)
            self.wfile.write(reply(200))


class Lab(Sandbox):
    def __init__(self, options):
        super().__init__(options)
        self.receiver = Peer(self, Receiver, 422)
        self.receiver.attempts, self.receiver.answers = [], threading.Event()
        self.receiver.answers.set()
        self.session = self.enter_context(Session(self.data))
        self.background = concurrent.futures.ThreadPoolExecutor().submit

    def start(self, *texts, channel=None, second=None, **queue):
        """Deploys a queue that waits an hour to retry. `second` configures another destination."""
        queue = {"queueEnabled": True, "retryIntervalMillis": 3600000, "content": "${text}"} | queue
        sender = http_sender(self.receiver, **queue)
        file = self.channel("lab", destination=sender, step=STEP % self.folder, settings=channel)
        if second:
            tree = ET.parse(file)
            destinations = tree.find("destinationConnectors")
            destinations.append(copy.deepcopy(destinations[0]))
            apply_settings(destinations[1], {"metaDataId": 2, "name": "Second"} | second)
            tree.write(file)
        self.session.close()
        self.serve(file)
        self.send_all("lab", texts)

    def block(self, **settings):
        self.start("bad", "2", "3", **settings)
        until(lambda: self.row(1).get("sendResult") == "Refused" and self.row(3), "the refusal")

    def row(self, id, connector=1):
        found = self.session.summaries("lab", ids=[id])
        rows = [row for each in found for row in each["connectors"]]
        return next((row for row in rows if row["metaDataId"] == connector), {})

    def having(self, outcome, channel="lab"):
        return sorted(m["messageId"] for m in self.session.summaries(channel, outcomes=[outcome]))

    def on_lab(self, command, *arguments, **options):
        return self.output(command, "--channel", "lab", *arguments, **options)

    def take_out(self, *arguments):
        queues = json.loads(self.on_lab("take-out", *arguments))["queues"]
        return [(each["destination"], each["messages"], each["overtaking"]) for each in queues]

    def resolve(self, *arguments, **options):
        self.on_lab("resolve", "--note", "By hand", *arguments, **options)

    def edit(self, id, text):
        self.send_all("lab", [text], reprocessing={"messageId": id})

    def process_again(self, id):
        (self.folder / "fix").touch()
        self.on_lab("reprocess", "--id", id, "--include", "waiting", "--process-again")

    def expect_received(self, *texts):
        until(lambda: not self.having("Waiting"), "the queue to drain")
        expect(self.receiver.received, list(texts))


@check
def a_message_that_is_taken_out_is_an_ordinary_failure(box):
    box.block()
    reason = box.row(1)["error"]
    assert reason.endswith("No ward"), reason
    expect(box.take_out("--id", 1, "--dry-run"), [(1, 1, 2)])
    expect(box.having("Waiting"), [1, 2, 3])

    expect(box.take_out("--id", 1), [(1, 1, 2)])
    box.expect_received("2", "3")
    expect((box.row(1)["sendResult"], box.row(1)["error"]), ("Refused", reason))
    box.wait_for("lab", queued=0, error=1, sent=2)
    expect(box.output("events").count("Take messages out of queue"), 1)

    box.process_again(1)
    box.expect_received("2", "3", "fixed")


@check
def taking_out_needs_no_running_channel(box):
    box.start("bad", "2", "3", "4")
    box.on_lab("stop")
    expect(box.take_out("--id", 3), [(1, 1, 1)])
    box.on_lab("undeploy")
    expect(box.take_out("--id", 2), [(1, 1, 1)])
    box.engine.stop()
    expect(box.take_out("--id", 1), [(1, 1, 1)])
    box.start()
    box.expect_received("4")
    expect((box.having("Failed"), box.row(2)["sendResult"]), ([1, 2, 3], "NotSent"))


@check
def busy_threads_and_a_rotating_queue_let_go(box):
    for number, rotates in enumerate([False, True], 1):
        texts = ["bad"] * 12
        box.start(*texts, threadCount=3, rotate=rotates, retryIntervalMillis=1)
        expect(box.take_out("--all"), [(1, 12, 0)])
        box.receiver.attempts.clear()
        box.send_all("lab", ["good"])
        box.wait_for("lab", queued=0, error=12 * number, sent=number)
        expect(box.receiver.attempts, ["good"])


@check
def a_send_in_progress_decides(box):
    box.receiver.answers.clear()
    box.start("1")
    until(lambda: box.receiver.attempts, "the send")
    taken, edited = box.background(box.take_out, "--id", 1), box.background(box.edit, 1, "again")
    # Nothing shows that they are waiting, so this gives them the time of a few other commands.
    for _ in range(5):
        expect(box.take_out("--id", 1, "--dry-run"), [(1, 1, 0)])
    box.receiver.answers.set()
    expect(taken.result(), [])
    assert "has left the queue" in str(edited.exception())
    assert "has the status SENT" in str(edited.exception()), edited.exception()
    box.expect_received("1")


@check
def a_correction_names_the_refusal_that_ended_the_wait(box):
    box.receiver.answers.clear()
    box.start("bad", **plugins(GiveUp={"refusals": 1}))
    until(lambda: box.receiver.attempts, "the send")
    edited = box.background(box.edit, 1, "again")
    for _ in range(5):  # See the previous check.
        expect(box.take_out("--id", 1, "--dry-run"), [(1, 1, 0)])
    box.receiver.answers.set()
    assert "status ERROR with the result refused" in str(edited.exception()), edited.exception()


@check
def resolving_takes_nothing_out(box):
    box.block()
    box.resolve("--all")
    for ids in [1], [2, 3], [1, 2, 3]:
        named = [word for each in ids for word in ("--id", each)]
        said = box.run("resolve", "--channel", "lab", "--note", "By hand", *named, code=1).stderr
        assert b"millrace take-out" in said, said
    expect(box.having("Waiting"), [1, 2, 3])


@check
def resolving_a_warning_keeps_the_message_in_its_queue(box):
    box.start("bad", content="bad US$x[")
    until(lambda: box.row(1).get("sendAttempts"), "the refusal")
    done = box.run("resolve", "--channel", "lab", "--note", "Seen", "--id", 1)
    expect(json.loads(done.stdout), {"done": 1})
    assert b"millrace take-out" in done.stderr, done.stderr
    expect(box.having("Waiting"), [1])


@check
def resolving_keeps_the_wait_at_another_destination(box):
    box.block(second={"queueEnabled": True})
    until(lambda: box.row(1, 2)["sendAttempts"], "the second refusal")
    box.resolve("--id", 1, code=1)
    expect(box.take_out("--id", 1, "--destination", 2), [(2, 1, 2)])
    box.resolve("--id", 1)
    box.resolve("--id", 1, code=1)
    expect((box.having("Failed"), box.row(1)["status"]), ([], "Queued"))


def correct_while_messages_arrive(box, way, interruption, **settings):
    box.block(**settings)
    gate = box.folder / "gate"
    gate.touch()
    if way == "copy":
        id, correction = 4, box.background(box.edit, 1, "fixed")
    else:
        id, correction = 1, box.background(box.process_again, 1)
    until(lambda: box.row(id, 0).get("status") == "Received", "the correction to begin")
    box.send_all("lab", ["later"])

    if interruption == "kill":
        box.kill()
        gate.unlink()
        box.start(**settings)
    elif interruption == "halt":
        box.on_lab("halt")
        gate.unlink()
        box.on_lab("start")
    else:
        gate.unlink()
        correction.result()
    box.expect_received("fixed", "2", "3", "later")
    expect(box.having("Failed"), [])


def correct_in_each_channel(box, interruption):
    source_queue = {"channel": {"respondAfterProcessing": False}}
    send_first = {"channel": {"processingThreads": 2}, "sendFirst": True}
    for way in "copy", "overwrite":
        for settings in source_queue, send_first:
            with Lab(box.options) as each:
                correct_while_messages_arrive(each, way, interruption, **settings)


@check
def a_correction_keeps_the_order(box):
    correct_in_each_channel(box, None)


@check
def a_correction_keeps_the_order_through_a_kill(box):
    correct_in_each_channel(box, "kill")


@check
def a_correction_keeps_the_order_through_a_halt(box):
    correct_in_each_channel(box, "halt")


@check
def a_copy_passes_its_place_on(box):
    box.block(**{"destinationConnectorProperties/queueBufferSize": 1})
    box.edit(2, "second")
    box.edit(1, "bad again")
    box.edit(5, "still bad")
    box.process_again(6)
    box.expect_received("still fixed", "second", "3")
    expect(box.having("Failed"), [])


@check
def another_destination_is_repaired_in_the_same_run(box):
    box.block(second={"queueEnabled": False, "content": "other ${text}"})
    box.process_again(1)
    box.expect_received("other 2", "other 3", "other fixed", "fixed", "2", "3")


@check
def a_correction_that_sends_nothing_is_a_failure(box):
    box.block()
    box.edit(2, "dropped")
    box.edit(1, "throws")
    box.expect_received("3")
    expect([m["messageId"] for m in box.session.summaries("lab", hasFailure=True)], [5, 4])


@check
def reprocessed_messages_do_not_hold_the_queue(box):
    box.start(*["bad", "good"] * 4, **plugins(GiveUp={"refusals": 1}))
    box.wait_for("lab", error=4, sent=4)
    box.on_lab("reprocess", "--all", "--overwrite")
    box.send_all("lab", ["bad", "live"])
    box.expect_received(*["good"] * 4, "live")


@check
def a_held_queue_goes_on_without_its_first_message(box):
    box.start(*["bad"] * 4, "good", **plugins(GiveUp={"refusals": 1}))
    until(lambda: box.row(4)["sendResult"] == "Refused", "the fourth refusal")
    expect(box.take_out("--id", 4), [(1, 1, 1)])
    box.expect_received("good")


def giving_up_on(statuses):
    return plugins(GiveUp={"refusals": 1}, Refusals={"httpStatuses": statuses})


@check
def the_statuses_of_refusals_can_be_chosen(box):
    box.receiver.answer = 412
    box.block(**giving_up_on("404, 422"))
    expect(box.having("Failed"), [])
    assert "<httpStatuses>404, 422<" in box.on_lab("export")
    box.start(**plugins(GiveUp={"refusals": 1}))
    box.expect_received("2", "3")
    expect(json.loads(box.on_lab("reprocess", "--id", 1, "--dry-run"))["way"], "stored-content")

    box.receiver.answer = 404
    settings = giving_up_on("404") | {"queueEnabled": True}
    senders = {"http": http_sender(box.receiver, **settings)}
    senders["soap"] = soap_sender(box, box.receiver, **settings)
    box.serve(*[box.channel(name, destination=sender) for name, sender in senders.items()])
    for name in senders:
        box.send_all(name, ["bad"])
        box.wait_for(name, error=1, queued=0)

    wrong = http_sender(box.receiver, **settings | giving_up_on("404, 200"))
    box.run("import", box.channel("wrong", destination=wrong), code=None)
    done = box.run("validate", "--channel", "wrong", code=1)
    assert b"400 to 599" in done.stdout + done.stderr


@check
def an_edit_also_replaces_a_queued_copy(box):
    box.start("bad", "2")
    box.on_lab("reprocess", "--id", 1, "--resend")
    box.edit(1, "fixed")
    box.wait_for("lab", sent=2, queued=0)
    expect(box.receiver.received, ["fixed", "2"])


@check
def a_message_in_the_source_queue_cannot_be_edited(box):
    (box.folder / "gate").touch()
    box.start("fixed", "2", channel={"respondAfterProcessing": False})
    assert "not been processed" in str(box.background(box.edit, 2, "edited").exception())
    (box.folder / "gate").unlink()


if __name__ == "__main__":
    sys.exit(main(__doc__, Lab))
