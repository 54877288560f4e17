#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: curl
# python: hl7
"""Tests test-send and test-listen with curl, python-hl7 and Python's HTTP server, and uses them to
check the commands for queues, traces and events."""

import base64
import csv
import http.server
import json
import pathlib
import subprocess
import sys
import threading

import hl7
import hl7.client

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import reserve_port
from harness import check, expect, main, program, until

ADT = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|ID7|P|2.5\rPID|1||7\r"


def run(box, *arguments, stdin=b"", code=0):
    done = subprocess.run(
        [box.options.millrace, *map(str, arguments), "--data-dir", box.data],
        input=stdin,
        capture_output=True,
        timeout=120,
    )
    expect((done.returncode, done.stderr), (code, done.stderr))
    return json.loads(done.stdout) if done.stdout else None


def start(box, *arguments):
    process = subprocess.Popen(
        [box.options.millrace, *map(str, arguments), "--data-dir", box.data],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    )
    box.callback(process.kill)
    return process


def listen(box, port, *options):
    listener = start(box, "test-listen", "--port", port, *options)
    expect(listener.stderr.readline(), f"millrace: listening on 127.0.0.1:{port}\n".encode())
    return listener


def received(listener):
    lines = listener.communicate(timeout=120)[0].splitlines()
    expect(listener.returncode, 0)
    return [json.loads(line) for line in lines]


@check
def listener_acknowledges_python_hl7(box):
    for reply, code in ("ack", "AA"), ("nack", "AE"):
        listener = listen(
            box, port := reserve_port(), "--count", 1, "--reply", reply, "--delay", 50
        )
        with hl7.client.MLLPClient("127.0.0.1", port) as client:
            ack = hl7.parse(client.send_message(ADT).strip(b"\x0b\x1c\r").decode())
        expect((ack["MSA.1"], ack["MSA.2"]), (code, "ID7"))
        [exchange] = received(listener)
        expect(base64.b64decode(exchange["message"]["bytes"]), b"\x0b" + ADT.encode() + b"\x1c\r")


@check
def listener_answers_curl(box):
    (box.folder / "reply").write_text("thanks")
    empty_reply = 52
    for options, expected in (
        (["--reply-file", box.folder / "reply"], (0, b"thanks200")),
        (["--reply", "nack"], (0, b"500")),
        (["--reply", "drop"], (empty_reply, b"000")),
    ):
        listener = listen(box, port := reserve_port(), "--http", "--count", 1, *options)
        curl = subprocess.run(
            [
                program("curl"),
                "-qs",
                "--noproxy",
                "*",
                "-w",
                "%{http_code}",
                "-H",
                "X-Ward: 7",
                "-u",
                "ann:secret",
                "-d",
                "hello",
                f"http://127.0.0.1:{port}/in?a=1",
            ],
            capture_output=True,
            timeout=120,
        )
        expect((curl.returncode, curl.stdout), expected)
        [exchange] = received(listener)
        expect(exchange["message"]["content"], "hello")
        head = exchange["message"]["head"]
        assert (
            head.startswith("POST /in?a=1 HTTP/1.1")
            and "X-Ward: 7" in head
            and "Authorization: *" in head
        ), head


@check
def sender_reaches_pythons_http_server(box):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_PUT(self):
            body = self.headers["X-Ward"].encode() + self.rfile.read(
                int(self.headers["Content-Length"])
            )
            self.send_response(201)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    server = box.enter_context(http.server.HTTPServer(("127.0.0.1", 0), Handler))
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    box.callback(server.shutdown)
    to = ("test-send", "--to", f"http://127.0.0.1:{server.server_port}/")
    reply = run(box, *to, "--method", "PUT", "--header", "X-Ward: 7", "-", stdin=b"hello")["reply"]
    expect((reply["summary"], reply["content"]), ("201", "7hello"))
    expect(run(box, *to, "--method", "GET", code=1)["reply"]["summary"], "501")
    run(box, *to, "--timeout", "soon", code=2)


@check
def a_failing_queue_is_explained_retried_and_traced(box):
    port = reserve_port()
    sender = (
        "TCP Sender",
        "TcpDispatcher",
        {
            "remoteAddress": "127.0.0.1",
            "remotePort": port,
            "queueEnabled": True,
            "retryIntervalMillis": 3600000,
            "keepConnectionOpen": True,  # The listener prints in order only for one connection.
            "validateResponse": False,
        },
    )
    box.serve(
        box.channel("out", destination=sender),
        box.channel("in", step="router.routeMessage('out', msg);"),
    )
    for number in range(3):
        box.send("in", ADT.replace("ID7", f"ID{number}").encode())
    [queue] = until(
        lambda: [each for each in run(box, "queues")["queues"] if each["nextAttempt"]],
        "the first attempt",
    )
    expect(
        (queue["channel"], queue["queued"], queue["attempts"], queue["oldestMessageId"]),
        ("out", 3, 1, 1),
    )
    assert "refused" in queue["lastError"], queue
    listener = listen(box, port, "--count", 3)
    run(box, "retry", "--channel", "out", "--destination", 1)
    expect(
        [each["message"]["content"].split("|")[9] for each in received(listener)],
        ["ID0", "ID1", "ID2"],
    )
    run(box, "retry", "--channel", "in", "--destination", 1, code=1)

    trace = run(box, "trace", "--channel", "out", "--id", 2)
    expect(
        [(each["channel"], each["messageId"], each.get("sender")) for each in trace["messages"]],
        [("in", 2, None), ("out", 2, 0)],
    )
    until(lambda: run(box, "events", "--text", "retry queue", "--outcome", "failure"), "the event")
    expect(
        run(box, "events", "--text", "retry queue", "--export", box.folder / "events.csv"),
        {"done": 2},
    )
    with open(box.folder / "events.csv", newline="") as file:
        expect([row["Outcome"] for row in csv.DictReader(file)], ["SUCCESS", "FAILURE"])


@check
def stop_says_what_it_waits_for(box):
    box.serve(box.channel("in", step="while (true) java.lang.Thread.sleep(50);"))
    (box.folder / "message").write_text("m")
    start(box, "send", "--channel", "in", box.folder / "message")
    box.wait_for("in", received=1)
    stop = start(box, "stop", "--channel", "in")
    expect(
        stop.stderr.readline(),
        b'millrace: waiting for message 1 in the filter or transformer of "Source"; '
        b'"millrace halt" interrupts it\n',
    )
    run(box, "halt", "--channel", "in")
    expect(stop.wait(120), 0)


if __name__ == "__main__":
    sys.exit(main(__doc__))
