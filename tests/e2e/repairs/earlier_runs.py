# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that processing a message again loses nothing of the run that it replaces."""

import json
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main, until
from repair_channels import accept, chain, destination, outcomes, reprocess, script_writer
from scripted_peers import Http, Peer, http_sender, reply

ONLY_ONCE = "return $('reprocessed') != true;"
COUNT_RUNS = "$gc('runs', ($gc('runs') || 0) + 1); $c('run', 'run ' + $gc('runs'));"
AFTER_SUCCESS = "return $r('d1').getStatus() == Status.SENT;"


def consuming_step(box, names):
    """Writes a report for each message, and returns a step that attaches it and deletes its file."""
    for name in names:
        (box.folder / name).write_text(f"report {name}")
    return f"""var path = '{box.folder}/' + msg;
        $c('report', addAttachment(FileUtil.read(path), 'text/plain').getAttachmentId());
        FileUtil.deleteFile(new java.io.File(path));"""


def paused_job(box, *options):
    done = box.run("reprocess", "--channel", "out", "--all", *options, code=1)
    return json.loads(done.stdout)


def kept_attachments(box, message):
    options = "--channel", "out", "--id", message["messageId"], "--attachment"
    return [
        box.output("attachment", *options, attachment["id"])
        for run in message["earlierRuns"]
        for attachment in run["attachments"]
    ]


@check
def a_report_whose_file_is_gone_can_still_be_read_and_sent(box):
    peer = Peer(box, Http, reply(500))
    sender = http_sender(peer, content="${report}")
    box.serve(box.channel("out", None, sender, consuming_step(box, "abcde")))
    box.send_all("out", "abcde")

    accept(peer)
    for _ in range(2):
        result = paused_job(box, "--process-again")
        expect((result["done"], result["remaining"], peer.received), (3, 2, []))
    expect(kept_attachments(box, box.engine.messages("out")[0]), ["report a"])

    box.serve()
    expect(reprocess(box, "--dry-run")["storedContent"]["concerns"], {"earlier-run": 3})
    reprocess(box, "--stored-content")
    expect(peer.received, [b"report %c" % each for each in b"abcde"])
    expect(outcomes(box), ["delivered"] * 5)


@check
def a_report_is_kept_before_any_destination_has_made_content(box):
    broken = destination(box, http_sender(Peer(box, Http)), "throw 'broken';")
    box.serve(chain(box, broken, step=consuming_step(box, "a")))
    box.send_all("out", "a")
    for _ in range(3):
        reprocess(box, "--process-again")
        expect(kept_attachments(box, box.engine.messages("out")[0]), ["report a"])


@check
def a_trace_keeps_the_time_of_receipt(box):
    box.serve(chain(box, destination(box, script_writer("throw 'down';"))))
    box.send_all("out", "a")

    def received():
        [trace] = box.json("trace", "--channel", "out", "--id", 1)
        return [each["receivedDate"] for each in trace["messages"][0]["connectors"]]

    before = received()
    reprocess(box, "--process-again")
    after = received()
    assert after[0] == before[0] and after[1] > before[1], (before, after)


@check
def what_a_step_has_read_is_kept_wherever_the_run_has_ended(box):
    read = f"""var path = '{box.folder}/report', text = '';
        try {{ text = FileUtil.read(path); FileUtil.deleteFile(new java.io.File(path)); }} catch (e) {{}}
        $c('text', text);"""
    down = script_writer("throw 'down';")
    for source_step, step in (
        (read + "throw 'bug';", None),
        ("1;", read),
        ("1;", read + "throw 'bug';"),
    ):
        (box.folder / "report").write_text("Benign")
        box.serve(chain(box, destination(box, down, step), step=source_step))
        box.send_all("out", "a")
        for _ in range(4):
            reprocess(box, "--process-again")

        [message] = box.engine.messages("out")
        assert "Benign" in json.dumps(message["earlierRuns"]), (source_step, step)
        expect(len(message["earlierRuns"]), 2)
        box.run("delete-messages", "--channel", "out", "--all", "--restart")


@check
def all_of_a_chain_is_sent_after_its_first_step_has_failed(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http, reply(500))
    step = "if ($('reprocessed') == true) throw 'gone';"
    box.serve(
        chain(box, destination(box, http_sender(first), step), destination(box, http_sender(last)))
    )
    box.send_all("out", "a")
    reprocess(box, "--process-again")

    accept(first, last)
    reprocess(box, "--stored-content")
    expect((first.received, last.received, outcomes(box)), ([b"a"], [b"a"], ["delivered"]))


@check
def a_waiting_message_without_new_content_pauses_the_job_at_once(box):
    peer = Peer(box, Http, reply(503))
    sender = http_sender(peer, queueEnabled=True, retryIntervalMillis=20)
    box.serve(chain(box, destination(box, sender, rule=ONLY_ONCE)))
    box.send_all("out", "abcdefgh")

    result = paused_job(box, "--include", "waiting", "--process-again")
    expect((result["done"], result["remaining"]), (1, 7))
    expect(outcomes(box), ["failed"] + ["waiting"] * 7)

    peer.answer = reply(200)
    box.wait_for("out", sent=7)
    reprocess(box, "--stored-content")
    box.wait_for("out", sent=8)
    expect(peer.received[-1], b"a")


@check
def a_delivered_message_stays_so_if_the_new_run_makes_nothing(box):
    peer = Peer(box, Http, reply(200))
    step = "if ($('reprocessed') == true && msg == 'b') throw 'gone';"
    box.serve(chain(box, destination(box, http_sender(peer), rule=ONLY_ONCE), step=step))
    box.send_all("out", "ab")

    def deliveries():
        rows = [each["connectorMessages"][1] for each in box.engine.messages("out")]
        return [
            (row["sendDate"], row["content"]["sent"], row["content"]["response"]) for row in rows
        ]

    before = deliveries()
    result = reprocess(box, "--resend", "--overwrite")
    expect((result["filtered"], result["endedInError"]), (1, 1))
    expect((outcomes(box), peer.received), (["delivered"] * 2, [b"a", b"b"]))
    expect(deliveries(), before)


@check
def a_message_that_is_put_back_has_its_attachments_and_doubts(box):
    peer = Peer(box, Http, reply(200))
    step = consuming_step(box, "a") + "router.routeMessage('misspelled', msg).getStatus();"
    box.serve(box.channel("out", None, http_sender(peer, content="${report}"), step))
    box.send_all("out", "a")
    [before] = box.engine.messages("out")
    for _ in range(2):
        reprocess(box, "--resend", "--overwrite")
        [after] = box.engine.messages("out")
        expect((after["outcome"], after["attachments"]), ("unconfirmed", before["attachments"]))

    consuming_step(box, "a")
    reprocess(box, "--resend", "--overwrite")
    expect(
        (len(box.engine.messages("out")[0]["attachments"]), peer.received), (1, [b"report a"] * 2)
    )


@check
def an_old_delivery_does_not_close_the_failure_of_a_copy(box):
    peer = Peer(box, Http, reply(200))
    box.serve(chain(box, destination(box, http_sender(peer), rule="return $('replaced') != true;")))
    box.send_all("out", "a")
    peer.answer = reply(500)
    reprocess(box, "--resend")
    box.run("reprocess", "--channel", "out", "--id", 1, "--resend", "--overwrite")
    assert "failed" in outcomes(box), outcomes(box)


@check
def a_job_pauses_behind_a_source_queue_also_after_a_success(box):
    peer = Peer(box, Http, reply(500))
    step = (
        "if ($('reprocessed') == true && msg != 'a') { java.lang.Thread.sleep(50); throw 'gone'; }"
    )
    settings = {"respondAfterProcessing": False}
    box.serve(box.channel("out", None, http_sender(peer), step, settings))
    box.send_all("out", "abcdefghij")
    until(lambda: outcomes(box) == ["failed"] * 10, "the failures")
    accept(peer)
    expect(paused_job(box, "--process-again")["done"], 4)


@check
def deleting_a_destination_removes_it_from_the_earlier_runs(box):
    peer = Peer(box, Http, reply(500))
    senders = (destination(box, http_sender(peer, content=each)) for each in ("First", "Second"))
    box.serve(chain(box, *senders, settings={"encryptData": True}))
    box.send_all("out", "a")
    reprocess(box, "--process-again")
    box.run("delete-messages", "--channel", "out", "--id", 1, "--destination", 2)
    kept = json.dumps(box.engine.messages("out")[0]["earlierRuns"])
    expect((">First<" in kept, ">Second<" in kept), (True, False))


@check
def the_reply_that_the_sender_got_is_never_replaced(box):
    peer = Peer(box, Http, reply(500, b"no"))
    box.serve(box.channel("out", None, http_sender(peer), settings={"responseVariable": "d1"}))
    box.send_all("out", "a")
    box.serve()

    def stored_reply():
        return box.engine.messages("out")[0]["connectorMessages"][0]["content"]["response"]

    told = stored_reply()
    assert told
    accept(peer, body=b"yes")
    reprocess(box, "--process-again")
    box.serve()
    expect((outcomes(box), stored_reply()), (["delivered"], told))


@check
def deleting_content_deletes_the_earlier_runs(box):
    peer = Peer(box, Http, reply(500))
    settings = {"removeContentOnCompletion": True, "removeAttachmentsOnCompletion": True}
    step = "$c('report', addAttachment('secret', 'text/plain').getAttachmentId());"
    box.serve(box.channel("out", None, http_sender(peer, content="${report}"), step, settings))
    box.send_all("out", "a")
    reprocess(box, "--process-again")
    [[kept]] = [each["attachments"] for each in box.engine.messages("out")[0]["earlierRuns"]]

    accept(peer)
    reprocess(box, "--process-again")
    assert "earlierRuns" not in box.engine.messages("out")[0]
    box.run("attachment", "--channel", "out", "--id", 1, "--attachment", kept["id"], code=1)


@check
def a_skipped_later_step_is_recorded_with_the_repair(box):
    first, last = Peer(box, Http, reply(500)), Peer(box, Http)
    waiting = destination(box, http_sender(last), rule=AFTER_SUCCESS)
    box.serve(chain(box, destination(box, http_sender(first)), waiting))
    box.send_all("out", "a")
    accept(first, last)
    box.send_all("out", "b")

    reprocess(box, "--stored-content")
    [found] = box.engine.messages("out", "--query", "follower-skipped")
    expect(found["earlierAttempts"][0]["concerns"], ["follower-skipped"])


def once(name):
    """Returns a rule that accepts only the first run, like a filter for duplicates."""
    return f"if ($gc('{name}')) return false; $gc('{name}', true); return true;"


def repair(box, way, *destinations):
    """Ignores the exit code, because these repairs leave other failures open."""
    options = [word for each in destinations for word in ("--destination", each)]
    box.run("reprocess", "--channel", "out", "--all", *way.split(), *options, code=None)


@check
def stored_content_of_an_earlier_run_keeps_what_its_destination_has_set(box):
    first, second, last = (Peer(box, Http, reply(400)) for _ in range(3))
    box.serve(
        chain(
            box,
            destination(box, http_sender(first), rule=once("first")),
            destination(box, http_sender(second), "$c('id', 'A1');", rule=once("second")),
            destination(box, http_sender(last, content="${v}"), "$co('v', $c('id') || 'unset');"),
        )
    )
    box.send("out", b"a")
    repair(box, "--process-again", 1, 2)  # The duplicate filters drop it.
    accept(first, second, last)
    repair(box, "--stored-content", 1, 2)
    repair(box, "--process-again")
    expect(last.received, [b"A1"])


@check
def stored_content_of_an_earlier_run_brings_no_old_source_value_back(box):
    first, last = (Peer(box, Http, reply(400)) for _ in range(2))
    box.serve(
        chain(
            box,
            destination(box, http_sender(first), rule=once("first")),
            destination(box, http_sender(last, content="${run}")),
            step=COUNT_RUNS,
        )
    )
    box.send("out", b"a")
    repair(box, "--process-again", 1)  # The duplicate filter drops it.
    accept(first, last)
    repair(box, "--stored-content", 1)
    repair(box, "--process-again")
    expect(last.received, [b"run 3"])


@check
def stored_content_of_an_earlier_run_brings_no_old_value_of_a_predecessor_back(box):
    first, second, last = (Peer(box, Http, reply(400)) for _ in range(3))
    box.serve(
        chain(
            box,
            destination(box, http_sender(first), COUNT_RUNS),
            destination(box, http_sender(second), rule=once("second")),
            destination(box, http_sender(last, content="${run}")),
        )
    )
    box.send("out", b"a")
    repair(box, "--process-again", 1, 2)  # The duplicate filter drops it.
    accept(first, second, last)
    repair(box, "--stored-content", 2)
    repair(box, "--process-again")
    expect(last.received, [b"run 3"])


@check
def a_delivery_that_is_put_back_brings_no_old_source_value_back(box):
    first, last = Peer(box, Http, reply(200)), Peer(box, Http, reply(400))
    delivering = destination(box, http_sender(first), rule=once("first"))
    failing = destination(box, http_sender(last, content="${run}"))
    box.serve(chain(box, delivering, failing, step=COUNT_RUNS))
    box.send("out", b"a")
    repair(box, "--resend --overwrite", 1)  # The duplicate filter drops it.
    accept(first, last)
    repair(box, "--process-again")
    expect(last.received, [b"run 3"])


@check
def a_filtered_destination_that_is_put_back_brings_no_old_source_value_back(box):
    first, second, last = (Peer(box, Http, reply(400)) for _ in range(3))
    box.serve(
        chain(
            box,
            destination(box, http_sender(first), rule="return false;"),
            destination(box, http_sender(second)),
            destination(box, http_sender(last, content="${run}")),
            step=COUNT_RUNS + "if ($gc('runs') == 2) throw 'failed';",
        )
    )
    box.send("out", b"a")
    repair(box, "--resend --overwrite", 1, 2)
    accept(first, second, last)
    repair(box, "--stored-content", 2)
    repair(box, "--process-again", 3)
    expect(last.received, [b"run 3"])


@check
def stored_content_whose_response_had_failed_brings_no_old_source_value_back(box):
    first, last = Peer(box, Http, reply(200)), Peer(box, Http, reply(400))
    fails_once = "if (!$gc('failed')) { $gc('failed', true); throw 'failed'; }"
    accepted = destination(box, http_sender(first), rule=once("first"), response=fails_once)
    failing = destination(box, http_sender(last, content="${run}"))
    box.serve(chain(box, accepted, failing, step=COUNT_RUNS))
    box.send("out", b"a")
    repair(box, "--process-again --include accepted", 1)  # The duplicate filter drops it.
    accept(first, last)
    repair(box, "--stored-content --include accepted --include may-have-arrived", 1)
    repair(box, "--process-again", 2)
    expect(last.received, [b"run 3"])


if __name__ == "__main__":
    sys.exit(main(__doc__))
