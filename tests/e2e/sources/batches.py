#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what is reported about a batch that is incomplete, empty or wrongly encoded."""

import pathlib
import sys
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import Mllp, reserve_port
from harness import FAST_POLLING, check, expect, main, until
from scripted_peers import make_strict
from warning_checks import TCP, local_source, warned, warnings_of


@check
def a_batch_that_breaks_off_says_where(box):
    make_strict(box)
    port = reserve_port()
    script = "var line = reader.readLine(); if (line == 'bad') throw 'no'; return line;"
    box.serve(
        box.channel(
            "in", local_source(TCP, port, processBatch=True), settings={"batchScript": script}
        )
    )
    expect(Mllp(port).send(b"a\nb\nbad\nc"), None)
    box.wait_for("in", sent=2, error=1)
    expect(warned(box, "in", "broke off", 0), [])
    assert "broke off after its message 2" in str(box.engine.messages("in")[2])

    box.serve()
    failed = "--channel", "in", "--status", "ERROR"
    for options in [], ["--overwrite"]:
        done = box.run("reprocess", *failed, *options, code=1)
        assert b"raw content is not stored" in done.stdout + done.stderr, done
    expect(len(box.engine.messages("in")), 3)

    open_failures = "messages", "--channel", "in", "--query", "has:failure"
    assert "broke off" in box.output(*open_failures)
    box.run("resolve", *failed, "--note", "sent again")
    assert "broke off" not in box.output(*open_failures)


def line_reader(box, **settings):
    """Starts a reader whose batches break at the line "bad". Returns a function that adds a file."""
    inbox = box.folder / "inbox"
    inbox.mkdir()
    reader = {"host": inbox, "processBatch": True, "afterProcessingAction": "DELETE"}
    reader |= FAST_POLLING | {"checkFileAge": False, "sortBy": "name"} | settings
    script = "var line = reader.readLine(); if (line == 'bad') throw 'no'; return line;"
    box.serve(
        box.channel("in", ("File Reader", "FileReceiver", reader), settings={"batchScript": script})
    )
    return lambda name, text: box.files([text])[0].rename(inbox / name)


@check
def a_broken_file_that_stays_is_not_repeated(box):
    add = line_reader(box)
    add("1", "a\nbad")
    for _ in range(2):
        later = add("2", "b")
        until(lambda: not later.exists(), "another poll")
        box.serve()
    statuses = [each["connectorMessages"][0]["status"] for each in box.engine.messages("in")]
    expect(statuses, ["TRANSFORMED", "ERROR", "TRANSFORMED", "TRANSFORMED"])


@check
def a_failed_file_does_not_replace_an_earlier_one(box):
    failed = box.folder / "failed"
    add = line_reader(box, errorReadingAction="MOVE", errorMoveToDirectory=failed)
    texts = ["bad\n1", "bad\n2"]
    for text in texts:
        file = add("results.txt", text)
        until(lambda: not file.exists(), "the error action")
    expect(sorted(each.read_text() for each in failed.iterdir()), texts)


@check
def a_file_that_breaks_off_leaves_an_error(box):
    file = line_reader(box, errorReadingAction="DELETE")("1", "a\nbad\nc")
    until(lambda: not file.exists(), "the error action")
    sources = [each["connectorMessages"][0] for each in box.engine.messages("in")]
    expect([each["status"] for each in sources], ["TRANSFORMED", "ERROR"])


@check
def each_message_of_a_batch_has_its_own_msh_18_checked(box):
    message = "MSH|^~\\&|||||||A|1||||||||%s\rOBX|µg\r"
    batch = "".join(message % name for name in ("8859/1", "UNICODE UTF-8", "8859/15")).encode()
    script = "var a = reader.readLine(); return a && a + '\\r' + reader.readLine();"
    split = {"sourceConnector/transformer/inboundProperties//batchScript": script}
    ports = {"Http": reserve_port(), "Tcp": reserve_port()}
    files = []
    for name, port in ports.items():
        source = f"{name.upper()} Listener", f"{name}Receiver", {"port": port, "processBatch": True}
        files.append(box.channel(name, source, settings=split))
    box.serve(*files)
    headers = {"Content-Type": "text/plain; charset=UTF-8"}
    request = urllib.request.Request(f"http://127.0.0.1:{ports['Http']}/", batch, headers)
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).close()
    connection = Mllp(ports["Tcp"])
    box.callback(connection.close)
    connection.socket.sendall(b"\v" + batch + b"\x1c\r")
    warning = "MSH-18 declares the character set ISO-8859-%d, but the connector uses UTF-8."
    for name in ports:
        box.wait_for(name, sent=3)
        expect(warnings_of(box, name), [[warning % 1], [], [warning % 15]])


@check
def a_batch_without_a_message_is_an_event_at_the_level_warn(box):
    box.run("warnings", "--set", "no-message=warn", "--yes")
    file = box.files(["a\nb\n"])[0]
    reader = {"host": file.parent, "processBatch": True, "afterProcessingAction": "DELETE"}
    reader |= {"pollOnStart": True, "checkFileAge": False}
    script = {"sourceConnector/transformer/inboundProperties//batchScript": "return null;"}
    box.serve(box.channel("a", ("File Reader", "FileReceiver", reader), settings=script))
    (event,) = until(lambda: box.json("events", "--text", "may be incomplete"), "the event")
    expect((event["level"], box.engine.messages("a")), ("WARNING", []))
    assert "gave no message" in event["attributes"]["warning"], event


@check
def a_batch_script_that_ends_early_is_reported(box):
    settings = {"processBatch": True, "batchScript": "return reader.readLine();"}
    box.serve(box.channel("c", settings=settings))
    rests = "b\n", "", " \r\n\x1a", "BTS|1\rFTS|1\r", "</all>", "BTS|1\rMSH|"
    box.send_all("c", ["a\n\n" + rest for rest in rests])
    found = ["unread-batch" in str(each) for each in box.engine.messages("c")]
    expect(found, [False, True, False, False, False, False, False, True])


if __name__ == "__main__":
    sys.exit(main(__doc__))
