#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests canceling, resuming and listing repairs and resends. Deliveries are counted at the receiver."""

import json
import pathlib
import signal
import subprocess
import sys
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port, until
from harness import check, expect, main
from oie_sandbox import library_xml, template_xml
from scripted_peers import Http, Peer, http_sender, reply

TEXTS = [b"m%d" % number for number in range(1, 9)]


class Receiver(Peer):
    """Accepts everything, but can hold back its answer to one message."""

    def __init__(self, box):
        self.held, self.released, self.pause = None, threading.Event(), 0
        self.refused = None
        super().__init__(box, Http)
        box.callback(self.released.set)

    @property
    def answer(self):
        if self.received[-1] == self.held:
            self.released.wait()
        time.sleep(self.pause)
        return reply(400 if self.received[-1] == self.refused else 200)

    @answer.setter
    def answer(self, _):
        pass


def delivered(box, **settings):
    """Returns a receiver that has got TEXTS, and has forgotten them."""
    peer = Receiver(box)
    box.serve(box.channel("out", destination=http_sender(peer), settings=settings))
    box.send_all("out", [text.decode() for text in TEXTS])
    peer.received.clear()
    return peer


def reprocess(box, *options, code=0):
    """Returns the result and the warnings."""
    done = box.run("reprocess", "--channel", "out", "--all", *options, code=code)
    return json.loads(done.stdout), done.stderr.decode()


def resend_until(box, peer, text, *options):
    """Returns the process of a resend that waits for the answer to `text`."""
    peer.held = text
    peer.released.clear()
    options = options or ("--channel", "out", "--all", "--resend")
    process = box.spawn("reprocess", *options, stderr=subprocess.PIPE)
    until(lambda: text in peer.received, "the held message", pause=0.02)
    return process


def cancel(box, peer, process):
    process.send_signal(signal.SIGINT)
    while b"canceling" not in (line := process.stderr.readline()):
        assert line
    expect(jobs(box)[0]["state"], "running")
    peer.pause = 0.3  # Nothing shows when the cancellation has reached the engine.
    peer.released.set()
    expect(process.wait(), 1)
    peer.pause = 0


def jobs(box):
    return json.loads(box.output("jobs", "--json"))


def progress(box):
    return [(job["id"], job["state"], job["results"]) for job in jobs(box)]


def job_events(box, count):
    def found():
        events = [each for each in box.json("events") if each["name"] == "Reprocess messages"]
        return sorted(events, key=lambda each: each["id"])

    until(lambda: len(found()) >= count, "the events", pause=0.02)
    return [(each["outcome"], each["attributes"]) for each in found()]


@check
def a_canceled_resend_is_resumed(box):
    peer = delivered(box)
    process = resend_until(box, peer, b"m1")
    assert b"is running" in box.run("reprocess", "--resume", 1, code=1).stderr
    expect(reprocess(box, "--resend")[0]["done"], 0)  # The first job has them all.
    cancel(box, peer, process)
    sent = len(peer.received)
    assert sent < len(TEXTS), sent
    expect(progress(box), [(1, "canceled", {"accepted": sent})])
    expect((jobs(box)[0]["channelId"], jobs(box)[0]["total"]), ("out", 8))
    outcome, event = job_events(box, 3)[-1]
    expect((outcome, event["state"], event["count"]), ("FAILURE", "canceled", str(sent)))
    expect(event["messageIds"], "1" if sent == 1 else f"1-{sent}")

    box.serve()
    box.send("out", b"later")
    box.run("reprocess", "--resume", 1)
    expect(peer.received, TEXTS[:sent] + [b"later"] + TEXTS[sent:])
    expect(progress(box), [(1, "finished", {"accepted": 8})])
    assert b"has finished" in box.run("reprocess", "--resume", 1, code=1).stderr
    assert b"no job 2" in box.run("reprocess", "--resume", 2, code=1).stderr
    box.run("reprocess", "--resume", 1, "--all", code=2)


@check
def another_user_can_cancel_a_job(box):
    peer = delivered(box)
    process = resend_until(box, peer, b"m1")
    box.run("jobs", "--cancel", 1)
    peer.released.set()
    expect(process.wait(), 1)
    expect(peer.received, TEXTS[: TEXTS.index(b"m1") + 1])
    expect(jobs(box)[0]["state"], "canceled")
    assert b"is not running" in box.run("jobs", "--cancel", 1, code=1).stderr
    box.run("reprocess", "--resume", 1)
    expect(peer.received, TEXTS)


@check
def starting_a_canceled_resend_again_sends_only_the_rest(box):
    peer = delivered(box)
    cancel(box, peer, resend_until(box, peer, b"m1"))
    sent = len(peer.received)
    expect(reprocess(box, "--resend", "--include-resent", "--dry-run")[0]["messages"], 8)
    cancel(box, peer, resend_until(box, peer, TEXTS[sent]))
    assert "an unfinished job has sent them" in reprocess(box, "--resend")[1]
    expect(peer.received, TEXTS)
    expect({job["state"] for job in jobs(box)}, {"finished"})
    expect(reprocess(box, "--resend")[0]["done"], 8)


@check
def what_a_canceled_resend_could_not_deliver_is_sent_again(box):
    peer = delivered(box)
    peer.refused = b"m1"
    cancel(box, peer, resend_until(box, peer, b"m2"))
    sent, peer.refused = len(peer.received), None
    reprocess(box, "--resend")
    expect(peer.received, TEXTS[:sent] + [b"m1"] + TEXTS[sent:])


@check
def a_job_is_not_resumed_without_its_destination(box):
    peer = delivered(box)
    cancel(box, peer, resend_until(box, peer, b"m1"))
    renumbered = {"destinationConnectors/connector/metaDataId": 2, "nextMetaDataId": 3}
    box.serve(box.channel("out", destination=http_sender(peer), settings=renumbered))
    assert b"disabled or removed" in box.run("reprocess", "--resume", 1, code=1).stderr
    expect(jobs(box)[0]["state"], "canceled")


@check
def a_resumed_job_does_not_send_other_messages_that_have_got_its_ids(box):
    peer = delivered(box)
    reprocess(box, "--resend", "--only-first")
    box.run("undeploy", "--channel", "out")
    box.engine.session.call("channels.removeChannel", "out")
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "abc")
    expect([each["messageId"] for each in box.engine.messages("out")], [1, 2, 3])
    done = box.run("reprocess", "--resume", 1, code=1)
    expect(peer.received, [b"m1", b"a", b"b", b"c"])
    assert b"its ID was used again" in done.stdout, done


@check
def overwriting_is_refused_if_it_would_lose_content(box):
    peer = Receiver(box)

    def deploy(**settings):
        step = "addAttachment('scan', 'text/plain');"
        settings = {"storeAttachments": True} | settings
        box.serve(box.channel("out", destination=http_sender(peer), step=step, settings=settings))

    deploy()
    box.send("out", b"a")
    before = box.engine.messages("out")
    for settings, lost in (
        ({"messageStorageMode": "METADATA"}, b"raw content"),
        ({"storeAttachments": False}, b"attachments"),
    ):
        deploy(**settings)
        done = box.run("reprocess", "--channel", "out", "--all", "--resend", "--overwrite", code=1)
        assert b"its %s would be lost" % lost in done.stdout + done.stderr, done
        expect(peer.received, [b"a"])
        expect(box.engine.messages("out"), before)


@check
def a_job_does_not_repeat_what_a_later_one_has_sent(box):
    peer = delivered(box)
    cancel(box, peer, resend_until(box, peer, b"m1"))
    box.run("reprocess", "--channel", "out", "--id", 8, "--resend", "--overwrite")
    box.run("reprocess", "--resume", 1)
    expect(sorted(peer.received), TEXTS)
    expect(progress(box)[1], (1, "finished", {"accepted": 7, "left-out": 1}))


@check
def a_killed_resend_is_reported_and_resumed(box):
    peer = delivered(box)
    resend_until(box, peer, b"m3")
    box.kill()
    peer.released.set()
    expect(jobs(box)[0]["state"], "interrupted")
    box.serve()
    until(lambda: progress(box) == [(1, "interrupted", {"accepted": 3})], "the recovery")
    [(outcome, event)] = job_events(box, 1)
    expect((outcome, event["state"], event["messageIds"]), ("FAILURE", "interrupted", "1-3"))
    assert "Job 1 was interrupted after 3 of 8" in event["error"]
    box.run("reprocess", "--resume", 1)
    expect(peer.received, TEXTS[:3] + TEXTS[2:])  # Recovery has repeated the one in flight.
    box.serve()
    expect([outcome for outcome, _ in job_events(box, 2)], ["FAILURE", "SUCCESS"])


@check
def a_killed_overwrite_is_resumed_without_recovery(box):
    peer = delivered(box, messageStorageMode="RAW")
    resend_until(box, peer, b"m3", "--channel", "out", "--all", "--resend", "--overwrite")
    box.kill()
    peer.released.set()
    box.serve()
    box.run("reprocess", "--resume", 1)
    expect(peer.received, TEXTS[:3] + TEXTS[2:])


@check
def a_job_pauses_if_it_cannot_connect(box):
    peer = Receiver(box)
    down = http_sender(peer, host=f"http://127.0.0.1:{reserve_port()}/")
    box.serve(box.channel("out", destination=down))
    box.send_all("out", [text.decode() for text in TEXTS])
    assert "reprocess --resume 1" in reprocess(box, code=1)[1]
    expect(progress(box), [(1, "paused", {"not-sent": 3})])
    box.run("reprocess", "--resume", 1, code=1)
    expect(progress(box), [(1, "paused", {"not-sent": 4})])
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.run("reprocess", "--resume", 1)
    expect(peer.received, TEXTS)
    expect(progress(box), [(1, "finished", {"accepted": 8})])


@check
def results_follow_the_queue(box):
    peer = Peer(box, Http, reply(500))
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "abcd")
    expect(reprocess(box, code=1)[0]["endedInError"], 3)
    box.run("reprocess", "--resume", 1)  # It does not repeat what the receiver has refused.
    queue = {"queueEnabled": True, "retryIntervalMillis": 20}
    box.serve(box.channel("out", destination=http_sender(peer, **queue)))
    expect(reprocess(box)[0]["waiting"], 4)
    expect(progress(box), [(2, "finished", {"waiting": 4}), (1, "finished", {"refused": 4})])
    peer.answer = reply(200)
    until(lambda: jobs(box)[0]["results"] == {"accepted": 4}, "the deliveries")
    box.run("delete-messages", "--channel", "out", "--id", 4)
    expect(jobs(box)[0]["results"], {"accepted": 3, "no-longer-stored": 1})
    expect(jobs(box)[1]["results"], {"refused": 4})  # Although the second job has replaced them.


def changed_outputs(box):
    preview = reprocess(box, "--dry-run")[0]["processAgain"]["preview"]
    return preview["changed"], [each["field"] for each in preview["differences"]]


@check
def the_preview_finds_a_changed_attachment_with_the_deployed_shared_code(box):
    def save(text):
        library = library_xml("all", template_xml("t", f"function text() {{ return '{text}'; }}"))
        box.run(
            "import", "--replace", "--accept", "all", "-", stdin=f"<list>{library}</list>".encode()
        )

    save("first")
    step = "msg = addAttachment(text(), 'text/plain').getAttachmentId();"
    sender = http_sender(Peer(box, Http, reply(500)), content="${message.encodedData}")
    box.serve(box.channel("out", destination=sender, step=step))
    box.send_all("out", ["a"])
    save("second")
    expect(changed_outputs(box), (0, []))
    box.run("deploy", "--channel", "out")
    expect(changed_outputs(box), (1, ["d1/attachments"]))


def paused_jobs(box):
    items = json.loads(box.output("status", "--json"))["attention"]["items"]
    return [(each["job"], each["remaining"]) for each in items if each["kind"] == "paused_job"]


@check
def a_job_needs_attention_until_it_is_resumed_or_canceled(box):
    peer = delivered(box)
    reprocess(box, "--resend", "--only-first")
    expect(paused_jobs(box), [(1, 7)])
    box.serve()
    expect(paused_jobs(box), [(1, 7)])
    box.run("jobs", "--cancel", 1)
    expect((paused_jobs(box), jobs(box)[0]["state"], peer.received), ([], "canceled", TEXTS[:1]))

    resend_until(box, peer, b"m3", "--resume", 1)
    expect(paused_jobs(box), [])
    box.kill()
    peer.released.set()
    box.serve()
    expect(paused_jobs(box), [(1, 5)])
    box.run("reprocess", "--resume", 1)
    expect(paused_jobs(box), [])


if __name__ == "__main__":
    sys.exit(main(__doc__))
