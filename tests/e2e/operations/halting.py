#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that Halt, the time limits and a signal take effect, whatever a channel is doing."""

import json
import os
import pathlib
import signal
import socket
import subprocess
import sys
import urllib.request
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import NIGHTLY, PATIENCE, TESTS, Mllp, adt, reserve_port, until
from harness import DESTINATION, QUEUED, SOURCE, apply_settings, check, expect, main

# One call of a built-in function that takes years and has no guard.
STUCK = "Array.prototype.indexOf.call({length: 9e15}, 1);"
WAIT = "for (;;) java.lang.Thread.sleep(1000);"


def mark(box):
    """Returns a script statement that reached() waits for."""
    return f"FileUtil.write('{box.folder}/reached', false, '');"


def reached(box):
    until((box.folder / "reached").exists, "the script")
    (box.folder / "reached").unlink()


def stuck_if_bad(box, content="connectorMessage.getRawData()"):
    return f"if ({content} == 'bad') {{ {mark(box)} {STUCK} }}"


def start_send(box, channel, content):
    return box.spawn("send", "--channel", channel, *box.files([content]))


def status(box, channel):
    return next(row for row in box.json("status")[0]["channels"] if row["name"] == channel)


def stored(box, channel):
    return [json.dumps(message) for message in box.engine.messages(channel)]


def terminate(box):
    box.engine.process.send_signal(signal.SIGTERM)
    return box.engine.process.wait(PATIENCE)


def hl7_listener(box, port, step="1;", **settings):
    """Writes the channel "a", which acknowledges HL7 messages, and returns the file."""
    file = box.channel("a", source=("TCP Listener", "TcpReceiver", {"port": port}), step=step)
    tree = ET.parse(file)
    model = ET.parse(TESTS / "cases/hl7_batch/channel.xml").find(SOURCE + "transformer")
    transformer = tree.find(SOURCE + "transformer")
    for name in "inboundDataType", "outboundDataType", "inboundProperties", "outboundProperties":
        apply_settings(transformer, {name: model.find(name)})
    apply_settings(
        tree.find(SOURCE + "."),
        {"responseVariable": "Auto-generate (After source transformer)"} | settings,
    )
    tree.write(file)
    return file


@check
def a_huge_index_in_a_message_is_an_error(box):
    box.run("settings", "--set", "scriptSeconds=1")
    step = """var texts = [];
        for each (var obx in msg.OBX) texts[obx['OBX.1']['OBX.1.1'].toString()] = obx['OBX.5'].toString();
        $c('text', texts.join(''));"""
    box.serve(hl7_listener(box, port := reserve_port(), step))
    sender = Mllp(port, PATIENCE)
    assert b"MSA|AE|1" in sender.send(adt(b"1") + b"OBX|4000000000|TX|||a\r")
    assert b"MSA|AA|2" in sender.send(adt(b"2") + b"OBX|1|TX|||a\r")
    assert "scriptSeconds" in (first := stored(box, "a")[0]) and "abandoned" not in first, first


@check
def a_slow_pattern_in_a_template_is_an_error(box):
    box.run("settings", "--set", "messageSeconds=1")
    template = r"${message.rawData.replaceAll('\s{1,2000000}[xy]', '')}"
    box.serve(box.channel("a", settings={"channelTemplate": template}))
    start_send(box, "a", " " * 1_000_000).wait(PATIENCE)
    assert "messageSeconds" in stored(box, "a")[0]


@check
def a_time_limit_abandons_a_script_and_reports_it(box):
    box.run("settings", "--set", "messageSeconds=1")
    writer = ("JavaScript Writer", "JavaScriptDispatcher", QUEUED | {"script": stuck_if_bad(box)})
    box.serve(
        box.channel("a", destination=writer), options=("--metrics", str(port := reserve_port()))
    )
    box.send_all("a", ["first", "bad", "last"])
    box.wait_for("a", sent=2, error=1, queued=0)
    assert "(messageSeconds). It could not be interrupted" in stored(box, "a")[1]
    assert "Abandoned scripts are still running (1)" in status(box, "a")["problem"]
    until(lambda: "Script abandoned" in box.output("events"), "the event")
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics") as metrics:
        assert b"\nmillrace_abandoned_threads 1\n" in metrics.read()
    box.run("deploy", "--channel", "a")
    box.send("a", b"again")
    box.wait_for("a", sent=3, error=1)
    expect(terminate(box), 0)


@check
def halt_fails_a_stuck_message_for_good(box):
    stuck = stuck_if_bad(box)
    writer = ("JavaScript Writer", "JavaScriptDispatcher", QUEUED | {"script": stuck})

    def with_step(name, path):
        tree = ET.parse(file := box.channel(name, step=stuck))
        source = tree.find(SOURCE + "transformer/elements")
        tree.find(DESTINATION + path + "/elements").append(source[0])
        source.clear()
        tree.write(file)
        return file

    post = stuck_if_bad(box, "message.getConnectorMessages().get(0).getRawData()")
    channels = {
        "pre": box.channel("pre", settings={"preprocessingScript": stuck_if_bad(box, "message")}),
        "source": box.channel("source", step=stuck),
        "destination": with_step("destination", "transformer"),
        "writer": box.channel("writer", destination=writer),
        "response": with_step("response", "responseTransformer"),
        "post": box.channel("post", settings={"postprocessingScript": post}),
    }
    box.serve(*channels.values())
    for name in channels:
        start_send(box, name, "bad")
        reached(box)
    for halt in [box.spawn("halt", "--channel", name) for name in channels]:
        expect(halt.wait(PATIENCE), 0)
    for name in channels:
        # The abandoned scripts keep spinning, so this loop starts few programs.
        expect((name, box.engine.session.channel(name)["state"].upper()), (name, "STOPPED"))
        box.run("start", "--channel", name)
        box.send_all(name, ["good"])
        box.wait_for(name, queued=0)
        bad, good = stored(box, name)
        assert "did not react to a halt" in bad and '"SENT"' in good, (name, bad, good)
    assert not (box.folder / "reached").exists(), "a stuck message was tried again"


@check
def a_stuck_deploy_script_or_preview_is_abandoned(box):
    box.run("settings", "--set", "scriptSeconds=1")
    channel = box.channel("a", step=STUCK)
    preview = box.spawn("preview", "--channel-file", channel, *box.files(["m"]))
    stuck = box.channel("stuck", settings={"deployScript": STUCK})
    box.serve(stuck, box.channel("next"), options=("--keep-going",))
    assert "was abandoned" in status(box, "stuck")["problem"]
    expect(status(box, "next")["state"], "STARTED")
    assert b"was abandoned" in preview.communicate(timeout=PATIENCE)[0]
    assert preview.returncode >= 0, preview.returncode


@check
def a_waiting_deploy_script_prevents_neither_the_start_nor_the_end(box):
    waiting = box.channel("a", settings={"deployScript": mark(box) + WAIT})
    box.serve(waiting, options=("--keep-going", "--start-timeout", "1", "--stop-timeout", "0"))
    reached(box)
    expect(status(box, "a")["state"], "DEPLOYING")
    expect(terminate(box), 0)


@check
def one_signal_ends_a_wait_for_a_silent_peer(box):
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(PATIENCE)
        settings = {"remotePort": server.getsockname()[1], "responseTimeout": 0}
        sender = ("TCP Sender", "TcpDispatcher", settings)
        box.serve(
            box.channel("a", destination=sender, settings={"undeployScript": WAIT}),
            box.channel("stuck", step=stuck_if_bad(box)),
            options=("--stop-timeout", "1"),
        )
        start_send(box, "stuck", "bad")
        reached(box)
        start_send(box, "a", "m")
        with server.accept()[0] as silent:
            assert silent.recv(1)
            expect(terminate(box), 0)
    assert "RECEIVED" in box.output("messages", "--channel", "a"), "it must be left for recovery"
    assert "was abandoned" in box.output("messages", "--channel", "stuck")


@check
def a_thread_that_cannot_be_abandoned_fails_halt_and_the_exit(box):
    # E4X is a native function, inside which it converts the value.
    step = f"var x = <a/>; x.b = {{toString() {{ {mark(box)} {STUCK} }} }};"
    box.serve(box.channel("a", step=step), options=("--stop-timeout", "0"))
    start_send(box, "a", "m")
    reached(box)
    box.engine.process.send_signal(signal.SIGTERM)
    assert b"has not halted" in box.run("halt", "--channel", "a", code=1).stderr
    expect(box.engine.process.wait(PATIENCE), 1)


@check
def a_batch_that_exceeds_a_limit_is_answered(box):
    box.run("settings", "--set", "messageSeconds=1")
    split = "var line = reader.readLine(); if (line == 'bad') for (;;); return line;"
    settings = {"processBatch": True, "splitType": "JavaScript", "batchScript": split}
    port = reserve_port()
    box.serve(hl7_listener(box, port, **settings))
    first = adt(b"1").split(b"\r")[0]
    reply = Mllp(port, PATIENCE).send(first + b"\rbad\r" + b"unread\r" * 1_000_000)
    assert reply and b"MSA|AE|1" in reply, reply


@check
def recovery_says_what_it_waits_for_and_what_interrupted_it(box):
    gate = box.folder / "gate"
    step = f"{mark(box)} while (!new java.io.File('{gate}').exists()) java.lang.Thread.sleep(20);"
    box.serve(box.channel("a", step=step))

    def recoveries():
        entries = map(str, box.engine.session.call("monitor.logEntries", 0))
        return [entry for entry in entries if "Messages were recovered" in entry]

    def cause():
        # The engine can be ready before recovery has ended.
        return until(recoveries, "the end of recovery")[0]

    start_send(box, "a", "1")
    reached(box)
    box.run("halt", "--channel", "a")
    start = box.spawn("start", "--channel", "a")
    reached(box)
    until(lambda: "message 1" in str(status(box, "a").get("waitingFor")), "the reason")
    gate.touch()
    expect(start.wait(PATIENCE), 0)
    assert "a halt" in cause(), cause()

    gate.unlink()
    start_send(box, "a", "2")
    reached(box)
    # While the sender still waits, a source script may run before its message is committed.
    until(lambda: len(box.engine.session.summaries("a")) == 2, "the commit")
    box.kill()
    gate.touch()
    box.serve()
    assert "a crash" in cause(), cause()


@check
def a_command_without_an_answer_says_why_and_warns_against_repeating_it(box):
    box.serve(box.channel("a", step=mark(box) + WAIT))
    send = box.spawn("send", "--channel", "a", *box.files(["1"]), stderr=subprocess.PIPE, text=True)
    reached(box)
    # A frozen engine takes 45 seconds to notice.
    box.engine.process.send_signal(signal.SIGSTOP if NIGHTLY else signal.SIGKILL)
    said = send.communicate()[1]
    box.kill()
    reasons = ["Waiting for the engine", "has not responded"] if NIGHTLY else ["was lost"]
    assert all(text in said for text in reasons + ["before you repeat it"]), said


if __name__ == "__main__":
    os.environ["JAVA_HOME"] = "/nonexistent"  # Keeps Automatic from choosing the JVM.
    sys.exit(main(__doc__))
