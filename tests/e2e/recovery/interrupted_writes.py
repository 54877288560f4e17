#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills the engine in the middle of a local file or a batch, and checks what recovery leaves."""

import contextlib
import os
import pathlib
import subprocess
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import Mllp, accepted, adt, load_channel, reserve_port
from harness import FAST_POLLING, QUEUED, TESTS, check, expect, main, until
from scripted_peers import Http, Peer, http_sender, reply

PAGE = 4096
CONTENT = b"".join(b"%07d " % number for number in range(3000))


def die_writing(box, count, before=None, kind="File", **settings):
    """Kills the engine after it has written `count` bytes of CONTENT, and returns the file."""
    file, shim = box.folder / "out/a", box.folder / "shim.so"
    file.parent.mkdir()
    if before:
        file.write_bytes(before)
    subprocess.run(
        ["cc", "-shared", "-fPIC", "-o", shim, TESTS / "interop/data/dying_write.c"], check=True
    )
    own = {"host": file.parent, "outputPattern": file.name, "template": "${message.rawData}"}
    with mock.patch.dict(
        os.environ,
        LD_PRELOAD=str(shim),
        DYING_WRITE_BYTES=str(count),
        ASAN_OPTIONS="verify_asan_link_order=0",
    ):
        box.serve(
            box.channel(
                "writer",
                destination=(kind + " Writer", kind + "Dispatcher", QUEUED | own | settings),
            )
        )
    with contextlib.suppress(RuntimeError):
        box.send("writer", CONTENT)
    box.engine.process.wait(60)
    return file


def recovered(box, file):
    box.serve()
    box.wait_for("writer", sent=1, queued=0)
    expect(list(file.parent.iterdir()), [file])
    return file.read_bytes()


def is_refused(box):
    until(lambda: "File exists" in str(box.engine.messages("writer")[-1]), "the file to be refused")


@check
def removes_an_appended_fragment(box):
    file = die_writing(box, 2 * PAGE - 3, b"old")
    expect(recovered(box, file), b"old" + CONTENT)


@check
def keeps_what_another_program_appended(box):
    file = die_writing(box, PAGE)
    both = file.read_bytes() + b"x" * PAGE
    file.write_bytes(both)
    expect(recovered(box, file), both + CONTENT)
    assert "may remain in a file" in (box.data / "serve.log").read_text()


@check
def recognizes_its_own_file_but_not_an_equal_message(box):
    file = die_writing(box, len(CONTENT), errorOnExists=True)
    expect(recovered(box, file), CONTENT)
    box.send("writer", CONTENT)
    is_refused(box)


@check
def finishes_its_own_empty_file(box):
    expect(recovered(box, die_writing(box, 0, errorOnExists=True)), CONTENT)


@check
def keeps_an_empty_file_that_another_program_is_writing(box):
    with open(die_writing(box, 0, errorOnExists=True), "wb") as file:
        box.serve()
        until(lambda: box.engine.messages("writer")[0]["connectorMessages"][1]["sendAttempts"])
        expect(os.path.getsize(file.name), 0)


@check
def returns_to_the_file_that_it_has_counted(box):
    file = die_writing(box, len(CONTENT), outputAppend=False, outputPattern="${COUNT}")
    expect(recovered(box, file.with_name("1")), CONTENT)


@check
def leaves_no_fragment_under_an_earlier_name(box):
    file = die_writing(
        box, PAGE, errorOnExists=True, outputPattern="${UUID}", regenerateTemplate=True
    )
    box.serve()
    box.wait_for("writer", sent=1)
    expect([each.read_bytes() for each in file.parent.iterdir()], [CONTENT])


@check
def keeps_a_file_that_replaced_its_own(box):
    file = die_writing(box, PAGE, errorOnExists=True)
    file.write_bytes(b"x" * PAGE)
    box.serve()
    is_refused(box)
    expect(file.read_bytes(), b"x" * PAGE)


@check
def keeps_a_short_file_that_it_cannot_have_renamed(box):
    file = die_writing(box, PAGE, errorOnExists=True, temporary=True)
    file.write_bytes(CONTENT[:8])
    box.serve()
    until(
        lambda: file.read_bytes() != CONTENT[:8]
        or "File exists" in str(box.engine.messages("writer")),
        "the retry",
    )
    expect(file.read_bytes(), CONTENT[:8])


@check
def leaves_no_part_of_a_document(box):
    file = die_writing(box, 100, kind="Document", template="<html><body>a</body></html>")
    assert recovered(box, file).rstrip().endswith(b"%%EOF")


@check
def an_acknowledged_batch_is_stored(box):
    port = reserve_port()
    file, name = load_channel("production", box.folder, port)
    file.write_text(
        file.read_text()
        .replace("<processBatch>false", "<processBatch>true")
        .replace("<firstResponse>false", "<firstResponse>true")
    )
    box.serve(file)
    reply = Mllp(port, timeout=120).send(b"".join(adt(b"N%d" % number) for number in range(100)))
    box.kill()
    assert accepted(reply, b"N0"), reply
    expect(len(box.serve().messages(name)), 100)


@check
def a_batch_that_now_splits_differently_is_read_from_its_start(box):
    class Unanswering(Http):
        def handle(self):
            super().handle()
            self.rfile.read()  # Keeps the sender waiting if the answer is empty.

    def deploy(script):
        own = {"host": file.parent, "afterProcessingAction": "DELETE", "checkFileAge": False}
        reader = "File Reader", "FileReceiver", FAST_POLLING | own
        settings = {"processBatch": True, "batchScript": script}
        box.serve(box.channel("batch", reader, http_sender(peer), settings=settings))

    peer, [file] = Peer(box, Unanswering), box.files(["a\nb\nc\nd\n"])
    deploy("return reader.readLine();")
    until(lambda: peer.received, "the first message")
    box.kill()
    peer.answer = reply(200)
    deploy("var first = reader.readLine(); return first && first + reader.readLine();")
    until(lambda: not file.exists(), "the input to go")
    # Recovery repeats the message in flight. Skipping one message of the batch would lose "b".
    expect(peer.received, [b"a", b"a", b"ab", b"cd"])


if __name__ == "__main__":
    sys.exit(main(__doc__))
