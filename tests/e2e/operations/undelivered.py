#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that `status`, metrics, events and alerts show what is stuck or has failed, in every store."""

import contextlib
import http.client
import json
import pathlib
import re
import resource
import socket
import sqlite3
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from as4_partner import Partner
from driver import reserve_port
from harness import DESTINATION, QUEUED, SOURCE, check, expect, main, until
from repair_channels import chain, destination, script_writer

ALERT = """<alertModel version="4.5.2"><id>a</id><name>a</name><enabled>true</enabled><trigger class="defaultTrigger">
<alertChannels>{}</alertChannels><errorEventTypes><errorEventType>DESTINATION_CONNECTOR</errorEventType></errorEventTypes>
</trigger><actionGroups><alertActionGroup><actions><alertAction><protocol>Channel</protocol><recipient>alerts</recipient>
</alertAction></actions><template>${{error}}</template></alertActionGroup></actionGroups></alertModel>"""
ONLY_OUT = "<enabledChannels><string>out</string></enabledChannels>"


def run(box, *arguments, stdin=b""):
    return box.engine.cli("--data-dir", str(box.data), *arguments, stdin=stdin)


def serve(box, *channels):
    box.metrics_port = reserve_port()
    box.serve(box.channel("alerts"), *channels, options=["--metrics", str(box.metrics_port)])
    run(box, "broker", "settings", "port=0")


def add_alert(box, channels):
    run(box, "import", str(*box.files([ALERT.format(channels)])))
    run(box, "alerts", "--enable", "a")


def expect_undelivered(box, *items):
    """Waits until `status` and the metrics have exactly these items: (store, name, waiting, failed)."""

    def in_status():
        work = json.loads(run(box, "status"))["undelivered"]
        if "problem" in work:
            return None
        for state in "waiting", "failed":
            expect(work[state], sum(each[state] for each in work["items"]))
        return {
            (each["store"], each["name"], each["waiting"], each["failed"]) for each in work["items"]
        }

    def in_metrics():
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", box.metrics_port, timeout=60)
        ) as client:
            client.request("GET", "/metrics")
            return set(
                re.findall(
                    r'undelivered_messages{store="(.*)",name="(.*)",state="(.*)"} (\d+)',
                    client.getresponse().read().decode(),
                )
            )

    until(lambda: in_status() == set(items), f"{items} in the status")
    series = {
        (store, name, state, str(count))
        for store, name, *counts in items
        for state, count in zip(("waiting", "failed"), counts)
    }
    until(lambda: in_metrics() == series, f"{series} in the metrics")


def row_counts(box, name):
    """Returns Waiting and Failed of a channel's row, after checking the searches behind them."""
    (row,) = (each for each in json.loads(run(box, "status"))["channels"] if each["id"] == name)
    for column, term in ("waiting", "has:waiting"), ("failed", "has:failure"):
        found = run(box, "messages", "--channel", name, "--query", term)
        expect(len(found.splitlines()), row[column])
    return row["waiting"], row["failed"]


def reasons(box, name):
    """Returns the reasons that the list gives for a channel's failures further along their path."""
    failed = run(box, "messages", "--channel", name, "--query", "has:failure").splitlines()
    return [json.loads(line)["decidedBy"]["reason"] for line in failed]


def expect_reported(box, name, count):
    until(lambda: name in run(box, "events", "--level", "WARNING"), "the event")
    until(lambda: name in json.dumps(box.engine.messages("alerts")), "the alert")
    box.engine.stop()  # Reports the failures that followed the first.
    events = map(json.loads, run(box, "events", "--level", "WARNING").splitlines())
    expect(sum(int(each["attributes"]["count"]) for each in events if each["name"] == name), count)


def queue_one_and_undeploy(box):
    serve(
        box,
        box.channel(
            "out",
            destination=("TCP Sender", "TcpDispatcher", QUEUED | {"remotePort": reserve_port()}),
            settings={DESTINATION + "name": "lab"},
        ),
    )
    box.send("out", b"1")
    run(box, "undeploy", "--channel", "out")


@check
def queues_of_undeployed_channels(box):
    queue_one_and_undeploy(box)
    serve(
        box,
        box.channel(
            "slow",
            step="while (true) java.lang.Thread.sleep(50);",
            settings={SOURCE + "properties//respondAfterProcessing": False},
        ),
    )
    for _ in range(3):
        box.send("slow", b"1")
    for command in "halt", "undeploy":
        run(box, command, "--channel", "slow")
        expect_undelivered(
            box, ("destination_queue", "out / lab", 1, 0), ("source_queue", "slow / Source", 3, 0)
        )
        expect([each["queued"] for each in json.loads(run(box, "queues"))["queues"]], [1, 3])


@check
def counters_return_after_a_failed_read(box):
    def rename(old, new):
        with contextlib.closing(sqlite3.connect(box.data / "millrace.db", timeout=60)) as database:
            ((local,),) = database.execute(
                "SELECT local_channel_id FROM d_channels WHERE channel_id = 'out'"
            )
            database.execute(f"ALTER TABLE {old}{local} RENAME TO {new}{local}")

    queue_one_and_undeploy(box)
    box.engine.stop()
    rename("d_ms", "hidden")
    serve(box)
    status = json.loads(run(box, "status"))
    (row,) = (each for each in status["channels"] if each["id"] == "out")
    expect((row["statistics"], row["waiting"], status["undelivered"]["waiting"]), (None,) * 3)
    rename("hidden", "d_ms")
    box.wait_for("out", received=1, queued=1)


@check
def a_broken_spool_is_a_storage_problem(box):
    def has_problem():
        return "storageProblem" in json.loads(run(box, "status"))["channels"][0]

    serve(box)
    (box.data / "spool").touch()
    until(has_problem, "the problem")
    (box.data / "spool").unlink()
    until(lambda: not has_problem(), "its end")


@check
def a_listener_that_cannot_accept_is_failing(box):
    port = reserve_port()
    source = "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": port}
    process = box.serve(box.channel("in", source)).process.pid
    session = box.engine.session  # It needs no further descriptor.

    def failing():
        items = session.call("monitor.attention")["items"]
        return [each["channelId"] for each in items if each["kind"] == "Failing"]

    expect(failing(), [])
    limit = resource.prlimit(process, resource.RLIMIT_NOFILE)
    resource.prlimit(process, resource.RLIMIT_NOFILE, (4, limit[1]))
    with socket.create_connection(("127.0.0.1", port), 60):
        try:
            until(lambda: failing() == ["in"], "the failure")
        finally:
            resource.prlimit(process, resource.RLIMIT_NOFILE, limit)
        until(lambda: not failing(), "its end")


@check
def waiting_and_dead_broker_messages(box):
    serve(box)
    add_alert(box, "<newChannelDestination>true</newChannelDestination>")
    run(box, "broker", "save", "queue://orders", "maxNumMsgs=1", "limitBehavior=REMOVE_OLDEST")
    for queue in "orders", "orders", "orders", "SECRET":
        run(box, "broker", "send", "queue://" + queue, "-", stdin=b"1")
    expect_reported(box, "Message moved to the dead message queue", 2)
    serve(box)  # Nothing starts the broker now.
    expect_undelivered(
        box,
        ("broker", "queue://orders", 1, 0),
        ("broker", "other", 1, 0),
        ("dead_message_queue", "queue://mq.sys.dmq", 0, 2),
    )
    assert "queue://SECRET" in str(box.engine.session.call("monitor.attention")["work"])


@check
def a_status_that_a_script_sets_without_an_error_has_a_reason(box):
    writer = script_writer("return 'fine';")
    queued = *writer[:2], writer[2] | QUEUED
    destinations = [
        destination(
            box, writer, response="responseStatus = ERROR; responseStatusMessage = 'No ward';"
        ),
        destination(box, writer, response="responseStatus = ERROR;"),
        destination(box, queued, response="responseStatus = QUEUED;"),
    ]
    box.serve(chain(box, *destinations))
    box.send("out", b"a")
    unexplained = "The status became {} while the response was processed."
    reasons = {"D1": "No ward", "D2": unexplained.format("ERROR")}

    def needs_attention():
        items = str(box.engine.session.call("monitor.attention")["items"])
        return all(reason in items for reason in reasons.values())

    def in_queue():
        return [each.get("lastError") for each in box.json("queues")[0]["queues"]]

    until(needs_attention, "the reasons under Needs attention")
    assert "No ward" not in box.output("status"), "it may quote a message"
    until(lambda: in_queue() == [unexplained.format("QUEUED")], "the reason of the queue")
    groups = [each for each in box.json("errors", "--channel", "out") if "code" not in each]
    expect({each["connectorName"]: each["error"] for each in groups}, reasons)
    for group in groups:
        expect(
            len(box.json("messages", "--channel", "out", "--query", "cause:" + group["cause"])), 1
        )


@check
def a_broker_whose_port_is_taken_needs_attention(box):
    def kinds():
        return [each["kind"] for each in box.json("status")[0]["attention"]["items"]]

    serve(box)
    with socket.create_server(("127.0.0.1", reserve_port())) as other:
        box.run("broker", "settings", f"port={other.getsockname()[1]}", "allowsAnonymous=true")
        box.run("broker", "online", code=1)
        expect(kinds(), ["broker"])
    box.run("broker", "online")
    expect(kinds(), [])


@check
def an_interrupted_message_that_is_queued_counts_once(box):
    down = "TCP Sender", "TcpDispatcher", {"remotePort": reserve_port()} | QUEUED
    stuck = {"postprocessingScript": "while (true) java.lang.Thread.sleep(50);"}
    box.serve(box.channel("out", destination=down, settings=stuck))
    box.spawn("send", "--channel", "out", *box.files(["1"]))
    until(lambda: "QUEUED" in str(box.engine.messages("out")), "the queue")
    box.run("halt", "--channel", "out")
    expect(box.json("status")[0]["undelivered"]["waiting"], 1)


@check
def stored_and_parked_documents(box):
    serve(
        box,
        box.channel(
            "out",
            destination=(
                "Document Publisher",
                "DocumentPublisher",
                {"documentType": "order", "recipient": "lab"},
            ),
        ),
    )
    add_alert(box, ONLY_OUT)
    run(box, "document-types", "--save", "order", "--format", "text")
    run(box, "broker", "save", "queue://client.lab", "maxBytesPerMsg=1000")
    run(box, "broker", "offline")
    box.send("out", b"too long" * 200)
    expect_undelivered(box, ("outbound_store", "local", 1, 0))

    def outcomes():
        return [each["outcome"] for each in box.engine.messages("out")]

    box.send("out", b"a")
    expect(outcomes(), ["waiting"] * 2)
    (gap,) = box.json("trace", "--channel", "out", "--id", 1)[0]["gaps"]
    expect(gap["reason"], "BROKER")
    assert ",0," not in box.output("messages", "--channel", "out", "--csv")  # It has no delay yet.
    expect(row_counts(box, "out"), (2, 0))
    run(box, "broker", "online")
    arrived = "broker", "queue://client.lab", 1, 0
    expect_undelivered(box, ("outbound_store", "local", 0, 1), arrived)
    expect(outcomes(), ["failed", "delivered"])
    (parked,) = reasons(box, "out")
    expect(parked, json.loads(run(box, "publish-audit").splitlines()[0])["error"])
    expect(json.loads(run(box, "status"))["attention"]["unresolved"], 1)
    run(box, "resolve", "--channel", "out", "--id", "1", "--note", "Sent by fax")
    expect_undelivered(box, arrived)
    expect(outcomes(), ["resolved", "delivered"])
    expect_reported(box, "Document parked", 1)


@check
def waiting_and_failed_transfers(box):
    sender = Partner(box, "alpha")
    unreachable = sender.profile(
        "files", "outbound", "alpha", f"http://127.0.0.1:{reserve_port()}/"
    )
    sender.configure({"retry": {"count": 1000, "intervalSec": 1, "factor": 1}}, unreachable)
    serve(
        box,
        box.channel("out", destination=("AS4 Sender", "As4Sender", {"exchangeProfile": "files"})),
    )
    add_alert(box, ONLY_OUT)
    for content in b"1", b"2":
        box.send("out", content)
    expect_undelivered(box, ("as4", "files", 2, 0))
    expect(row_counts(box, "out"), (2, 0))
    sender.configure({"retry": {"count": 0}}, unreachable)
    expect_undelivered(box, ("as4", "files", 0, 2))
    expect(row_counts(box, "out"), (0, 2))
    expect(reasons(box, "out"), ["EBMS:0005 Connection refused"] * 2)
    sender.run("as4", "remove", sender.transfers()[0]["id"])
    expect_undelivered(box, ("as4", "files", 0, 1))
    expect_reported(box, "AS4 transfer failed", 2)


@check
def alerts_that_wait_are_sent_before_the_channels_stop(box):
    failing = ("JavaScript Writer", "JavaScriptDispatcher", {"script": "throw new Error('down');"})
    gate = box.folder / "gate"
    slow = f"while (!new java.io.File('{gate}').exists()) java.lang.Thread.sleep(20);"
    box.serve(box.channel("alerts", step=slow), box.channel("out", destination=failing))
    add_alert(box, ONLY_OUT)
    box.send_all("out", ["1", "2", "3"])
    until(lambda: "3" in str(box.engine.session.call("monitor.alertCounts")), "the alerts")
    box.engine.process.terminate()
    gate.touch()
    box.engine.process.wait()
    expect(len(box.json("messages", "--channel", "alerts")), 3)


if __name__ == "__main__":
    sys.exit(main(__doc__))
