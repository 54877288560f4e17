# SPDX-License-Identifier: GPL-3.0-or-later
"""Scenarios in which no part of a file may be delivered, and no file may replace another.

They take a FileServer. A server's wrong clock is imitated by setting the times of its files.
"""

import os
import time

from file_servers import FileServer, received, stays_queued
from harness import FAST_POLLING, expect, plugins, until

CLOCKS = {"right": 0, "ahead": 5 * 3600, "behind": -5 * 3600}
AGE_SECONDS = 1
NEW_WRITER = {"errorOnExists": True, "temporary": True}


class LocalFolder(FileServer):
    """Stands in for a server, so that the same scenarios run on this computer's files."""

    scheme = "FILE"

    def __init__(self, box):
        super().__init__(box)
        self.host, self.prefix = "", str(self.root)

    def start(self):
        pass


def append(server, clock, text):
    """Appends to the file "a" in the folder that is named after `clock`."""
    file = server.root / clock / "a"
    with open(file, "a") as opened:
        opened.write(text)
    os.utime(file, (time.time() + CLOCKS[clock],) * 2)


def readers(box, server, step="1;", **settings):
    """Returns a channel for each of the CLOCKS, which reads the folder of that name and deletes."""
    own = {"afterProcessingAction": "DELETE", "fileAge": AGE_SECONDS * 1000}
    channels = []
    for clock in CLOCKS:
        (server.root / clock).mkdir()
        folder = {"host": f"{server.host}{server.prefix}/{clock}"}
        source = server.settings | FAST_POLLING | own | folder | settings
        channels.append(box.channel(clock, ("File Reader", "FileReceiver", source), step=step))
    return channels


def expect_everywhere(box, server, texts):
    """Waits until the files are gone, and compares what each of the readers has got."""
    try:
        until(lambda: not server.names(), "the files to be deleted", 30)
    finally:
        expect({clock: received(box, clock) for clock in CLOCKS}, dict.fromkeys(CLOCKS, texts))


def takes_a_slow_upload_whole(box, server):
    server.start()
    box.serve(*readers(box, server))
    pieces = [f"OBX|{number}|NM|GLU||120\n" for number in range(15)]
    longest_pause, last = 0, time.monotonic()
    for piece in pieces:
        started = time.monotonic()
        for clock in CLOCKS:
            append(server, clock, piece)
        longest_pause, last = max(longest_pause, time.monotonic() - last), started
        time.sleep(AGE_SECONDS / 10)

    if longest_pause < AGE_SECONDS:
        expect_everywhere(box, server, ["".join(pieces)])
        return
    # A busy machine has made the writer pause for longer than the file age.
    until(lambda: not server.names(), "the files to be deleted")
    for clock in CLOCKS:
        assert pieces[-1] in received(box, clock)[-1], clock


def a_daily_poll_takes_a_finished_file(box, server):
    server.start()
    channels = readers(box, server, pollingFrequency=24 * 3600 * 1000)
    for clock in CLOCKS:
        append(server, clock, "whole")
    box.serve(*channels)
    expect_everywhere(box, server, ["whole"])


def keeps_a_file_that_grows_after_it_was_read(box, server):
    server.start()
    file = f"'{server.root}/' + channelId + '/a'"
    channels = readers(box, server, f"if (msg == '1') FileUtil.write({file}, true, '20');")
    for clock in CLOCKS:
        append(server, clock, "1")
    box.serve(*channels)
    expect_everywhere(box, server, ["1", "120"])


def skips_unfinished_uploads(box, server):
    server.start()
    unfinished = {"in/a.hl7.filepart", "in/b.PART", "in/c.hl7.tmp"}
    for name in *unfinished, "in/d.particle":
        server.put(name, [name.encode()])
    box.serve(server.reader())
    until(lambda: "in/d.particle" not in server.names(), "the finished file to be deleted")
    expect((received(box), server.names()), (["in/d.particle"], unfinished))
    box.serve(server.reader(fileFilter="*.part, *.tmp, a*"))
    until(lambda: "in/c.hl7.tmp" not in server.names(), "the named file to be deleted")
    expect(received(box), ["in/d.particle", "in/c.hl7.tmp"])


def a_new_writer_replaces_nothing(box, server):
    server.start()
    others = {"out/a": b"old", "out/b.tmp": b"another's upload"}
    for name, content in others.items():
        server.put(name, [content])
    box.serve(server.writer("patient", **NEW_WRITER))
    box.send("patient", b"a=1")
    stays_queued(box, "exists", "patient")

    giving_up = plugins(GiveUp={"refusals": 2})
    giving_up["pluginProperties"].extend(server.settings.get("pluginProperties", []))
    box.serve(server.writer(**NEW_WRITER, **giving_up))
    box.send_all("writer", ["a=2", "b=3", "b=4", "c=5"])
    box.wait_for("writer", sent=2, error=2, queued=0)
    expect(server.files(), others | {"out/b": b"b=3", "out/c": b"c=5"})

    server.put("counted/1.hl7", [b"old"])
    counted = {"host": f"{server.host}{server.prefix}/counted", "outputPattern": "${COUNT}.hl7"}
    box.serve(server.writer("counted", **NEW_WRITER, **counted))
    box.send("counted", b"new")
    box.wait_for("counted", sent=1)
    expect((server.get("counted/1.hl7"), server.get("counted/2.hl7")), (b"old", b"new"))


def a_new_reader_moves_each_file_once(box, server):
    server.start()
    moving = {"afterProcessingAction": "MOVE", "moveToDirectory": "${fileDirectory}/processed"}
    for text in "1", "2":
        server.put("in/a.hl7", [text.encode()])
        server.put("in/ward/a.hl7", [b"ward " + text.encode()])
        box.serve(server.reader(directoryRecursion=True, **moving))
        until(lambda: "in/ward/a.hl7" not in server.names(), "the last file to be moved")
        box.engine.stop()
    moved = {"in/processed/a.hl7": b"1", "in/ward/processed/a.hl7": b"ward 1"}
    moved |= {"in/processed/a_2.hl7": b"2", "in/ward/processed/a_2.hl7": b"ward 2"}
    expect((server.files(), received(box)), (moved, ["1", "ward 1", "2", "ward 2"]))


def expect_no_retry(box, channel="writer"):
    """Checks the one message of a writer whose temporary file could not be renamed."""
    box.wait_for(channel, error=1, queued=0)
    [message] = box.engine.messages(channel)
    row = message["connectorMessages"][1]
    expect((row["sendAttempts"], row["sendResult"]), (1, "may-have-arrived"))
    assert "Create temp file" in str(row), row


SLOW_WRITERS = [
    takes_a_slow_upload_whole,
    a_daily_poll_takes_a_finished_file,
    keeps_a_file_that_grows_after_it_was_read,
]
NAMES = [skips_unfinished_uploads, a_new_reader_moves_each_file_once, a_new_writer_replaces_nothing]
