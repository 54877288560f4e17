#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Damage, encryption, keys, backups and upgrades of a workspace.

    stored_data.py --millrace BIN [--flips 1000] [--only NAME]
    stored_data.py --millrace OLD_BIN --write-fixture FILE

The fixture in tests/engine/store/data was written by commit 5f6e235.
"""

import base64
import contextlib
import ctypes
import ctypes.util
import gzip
import json
import os
import pathlib
import random
import re
import shutil
import struct
import sys
import threading

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Mllp, accepted, until
from harness import QUEUED, check, expect, option_parser, run_checks
from queue_sandbox import (
    ATTACHED,
    CHANNEL,
    COLUMN,
    ENCRYPTION,
    PASSWORD,
    PATIENT,
    QueueSandbox,
    message,
)
from repair_channels import chain, destination
from scripted_peers import Http, Peer, http_sender, reply

RAW_CONTENT, ENCODED_CONTENT, SENT_CONTENT, RESPONSE_CONTENT = 1, 4, 5, 6
FIXTURE_MESSAGES = 5


def searchable(content):
    """Returns `content` and all zstd frames in it, so that compression cannot pass for encryption."""
    decompress = ctypes.CDLL(ctypes.util.find_library("zstd")).ZSTD_decompress
    decompress.argtypes = [ctypes.c_char_p, ctypes.c_size_t] * 2
    parts = [content]
    for frame in re.finditer(re.escape(b"\x28\xb5\x2f\xfd"), content):
        source, target = content[
            frame.start() : frame.start() + 65536
        ], ctypes.create_string_buffer(65536)
        decompress(target, len(target), source, len(source))  # Fails on the bytes after the frame.
        parts.append(target.raw)
    return b"".join(parts)


def marks_in(*folders):
    text = b"".join(
        searchable(f.read_bytes()) for folder in folders for f in folder.rglob("*") if f.is_file()
    )
    return {mark for mark in (PATIENT, PASSWORD, ATTACHED, COLUMN) if mark in text}


@check
def flipped_bits(w, encrypted=(), flips=None):
    flips, chance = flips or w.options.flips, random.Random(14)
    every = range(1, flips + 21)
    damaged = set(chance.sample(every, flips))
    w.queue(len(every), encrypted)
    with w.sql() as db:
        for number in damaged:
            table, rows = chance.choice(
                [
                    ("d_ma1", "TRUE"),
                    ("d_mc1", f"content_type = {SENT_CONTENT}"),
                    ("d_mc1", "metadata_id = 1"),
                ]
            )
            row, content = chance.choice(
                db.execute(
                    f"SELECT rowid, content FROM {table} WHERE message_id = {number} AND {rows}"
                ).fetchall()
            )
            content = bytearray(content)
            content[chance.randrange(len(content))] ^= 1 << chance.randrange(8)
            db.execute(f"UPDATE {table} SET content = ? WHERE rowid = ?", (content, row))
    assert w.deliver() == (set(every) - damaged, flips)
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == len(every)
    w.run("export-messages", "--channel", CHANNEL, "--text", PATIENT, "export", code=1)
    exported = {
        json.loads(line)["messageId"] for line in (w.folder / "export").read_bytes().splitlines()
    }
    assert exported >= set(every) - damaged
    assert w.json("check", code=1)[0]["problemCount"] == len(every) - len(exported)


@check
def flipped_bits_in_ciphertext(w):
    flipped_bits(w, ENCRYPTION, 30)


@check
def content_in_the_wrong_row(w):
    w.queue(3)
    with w.sql() as db:
        db.execute(
            "UPDATE d_ma1 SET content = (SELECT content FROM d_ma1 WHERE message_id = 3) WHERE message_id = 2"
        )
    assert w.deliver() == ({1, 3}, 1)


def zero_a_content_page(w):
    """Returns the messages that had a row on it."""
    with w.sql() as db:
        pages = db.execute(
            "SELECT pgoffset, pgsize, ncell FROM dbstat WHERE name = 'd_mc1' AND pagetype = 'leaf'"
        ).fetchall()
        owners = [row[0] for row in db.execute("SELECT message_id FROM d_mc1 ORDER BY rowid")]
    offset, size, rows = pages[len(pages) // 2]
    first = sum(page[2] for page in pages[: len(pages) // 2])
    with open(w.database, "r+b") as file:
        file.seek(offset)
        file.write(bytes(size))
    return set(owners[first : first + rows])


@check
def zeroed_page(w):
    w.queue(60)
    damaged = zero_a_content_page(w)
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == 60
    w.run("check", code=1)
    delivered, errors = w.deliver()
    failed = set(range(1, 61)) - delivered
    assert failed and failed <= damaged and errors == len(failed), (errors, failed, damaged)


@check
def lost_attachment(w):
    w.queue(3)
    with w.sql() as db:
        db.execute("DELETE FROM d_ma1 WHERE message_id = 2")
    assert w.deliver() == ({1, 3}, 1)


def writing_channel(w, template, step="1;", settings=None, **more):
    writer = {"host": w.folder / "target", "outputPattern": "f", "template": template} | more
    return w.channel("c", None, ("File Writer", "FileDispatcher", writer), step, settings)


def send_after_losing(w, channel, content, attachment):
    """Deletes an attachment of a queued message, and returns what becomes of the send."""
    (w.folder / "target").touch()
    with w.running(channel):
        w.send("c", content)
    with w.sql() as db:
        assert db.execute("DELETE FROM d_ma1 WHERE id LIKE ?", [attachment]).rowcount == 1
    (w.folder / "target").unlink()
    with w.running() as engine:
        w.wait_for("c", queued=0)
        return engine.messages("c")[0]["connectorMessages"][1]


@check
def lost_attachment_with_a_chosen_id(w):
    step = "updateAttachment('scan', 'x', 'text/plain');"
    channel = writing_channel(w, "${ATTACH:scan}", step, {"storeAttachments": True}, **QUEUED)
    assert "no such attachment" in send_after_losing(w, channel, b"a", "scan")["warnings"][0]


@check
def lost_last_fragment_of_an_image(w):
    settings = {"storeAttachments": True, "attachmentProperties/type": "DICOM"}
    channel = writing_channel(w, "${DICOMMESSAGE}", settings=settings, **QUEUED)
    text = re.sub(r"(?s)<(in|out)boundProperties.*?</\1boundProperties>", "", channel.read_text())
    channel.write_text(text.replace("DataType>RAW<", "DataType>DICOM<"))
    image = bytes(128) + b"DICM" + struct.pack("<HH2sHI", 2, 0, b"UL", 4, 30)
    image += struct.pack("<HH2sH", 2, 0x10, b"UI", 22) + b"1.2.840.10008.1.2.4.50"
    image += struct.pack("<HH2sHi", 0x7FE0, 0x10, b"OB", 0, -1)
    for tag, data in (0xE000, b""), (0xE000, b"ab"), (0xE000, b"cd"), (0xE0DD, b""):
        image += struct.pack("<HHI", 0xFFFE, tag, len(data)) + data
    row = send_after_losing(w, channel, base64.b64encode(image), "F2-%")
    assert row["status"] == "ERROR" and "missing" in str(row), row["status"]


@check
def message_that_is_left_behind_has_a_warning(w):
    w.serve(writing_channel(w, "${message.rawData}")).stop()
    with w.sql() as db:
        db.execute(
            "CREATE TRIGGER broken BEFORE UPDATE ON d_mm1 WHEN new.status = 'S' AND new.message_id % 2"
            " BEGIN SELECT raise(ABORT, 'broken'); END"
        )
    for sent, is_direct in (1, True), (2, False):
        settings = {"respondAfterProcessing": is_direct}
        with w.running(writing_channel(w, "${message.rawData}", settings=settings)):
            for number in 2 * sent - 1, 2 * sent:
                with contextlib.suppress(RuntimeError):
                    w.send("c", b"%d" % number)
            w.wait_for("c", sent=sent)
    with w.sql() as db:
        db.execute("DROP TRIGGER broken")
    with w.running() as engine:
        w.wait_for("c", sent=4)
        warned = [each["messageId"] for each in engine.messages("c", "--warnings")]
    assert warned == [1, 3], (warned, (w.folder / "target/f").read_text())


@check
def failed_extraction_is_stored_with_its_message(w):
    w.run("settings", "--set", "messageMegabytes=1")
    w.queue(1)
    with w.sql() as db:  # Has the effect of a crash just before ERROR is committed.
        db.execute(
            "CREATE TRIGGER crash BEFORE UPDATE ON d_mm1 WHEN new.status = 'E' BEGIN SELECT raise(ABORT, 'crash'); END"
        )
    with w.running():
        assert (
            b"crash"
            in w.run(
                "send", "--channel", CHANNEL, "-", stdin=message(2) + b"ZAT|x|" * 50000, code=1
            ).stderr
        )
    with w.sql() as db:
        assert not db.execute("SELECT message_id FROM d_mm1 WHERE status = 'R'").fetchall()


@check
def queue_waits_if_no_status_can_be_stored(w):
    w.queue(3)
    with w.sql() as db:
        db.execute(
            "CREATE TRIGGER broken BEFORE UPDATE ON d_mm1 BEGIN SELECT raise(ABORT, 'broken'); END"
        )
    w.out.unlink()
    with w.running() as engine:
        until(
            lambda: (w.out / "2").exists() or b"storageProblem" in w.run("status").stdout,
            seconds=240,
        )
        assert os.listdir(w.out) == ["1"]
        with w.sql() as db:
            db.execute("DROP TRIGGER broken")
        until(lambda: engine.statistics(CHANNEL)["sent"] == 3, seconds=240)
    assert (w.out / "1").read_bytes() == message(1)


def damage(w, message_id, connector, content_type):
    with w.sql() as db:
        changed = db.execute(
            "UPDATE d_mc1 SET content = zeroblob(length(content))"
            " WHERE message_id = ? AND metadata_id = ? AND content_type = ?",
            (message_id, connector, content_type),
        )
        expect(changed.rowcount, 1)


def destination_rows(w):
    """Also works if a message is damaged, which makes the command fail."""
    found = w.json("messages", "--channel", "out", code=None)
    found.sort(key=lambda each: each["messageId"])
    return [row for each in found for row in each["connectorMessages"][1:]]


@check
def queue_regenerates_nothing_from_lost_content(w):
    peer = Peer(w, Http, reply(503))
    sender = http_sender(peer, content="${message.encodedData}", regenerateTemplate=True, **QUEUED)
    with w.running(w.channel("out", destination=sender)):
        w.send_all("out", "abc")
    with w.sql() as db:
        lost = db.execute(
            "DELETE FROM d_mc1 WHERE message_id = 2 AND metadata_id = 1 AND content_type = ?",
            [ENCODED_CONTENT],
        )
        expect(lost.rowcount, 1)
    peer.answer, peer.received = reply(200), []
    w.serve()
    w.wait_for("out", sent=2, queued=0)
    expect(peer.received, [b"a", b"c"])
    rows = destination_rows(w)
    expect([row["status"] for row in rows], ["SENT", "ERROR", "SENT"])
    assert "Encoded content is missing" in str(rows[1]), rows[1]
    w.run("reprocess", "--channel", "out", "--all", "--process-again")
    w.wait_for("out", sent=3, queued=0)
    expect(peer.received, [b"a", b"c", b"b"])


@check
def damaged_response_does_not_repeat_its_message(w):
    peer = Peer(w, Http, reply(200, b"accepted"))
    endless = "while (true) java.lang.Thread.sleep(10);"
    w.serve(chain(w, destination(w, http_sender(peer), response=endless)))
    w.spawn("send", "--channel", "out", *w.files(["a"]))
    until(lambda: [row["status"] for row in destination_rows(w)] == ["PENDING"], "the response")
    w.kill()
    damage(w, 1, 1, RESPONSE_CONTENT)
    w.serve()
    w.wait_for("out", error=1)
    [row] = destination_rows(w)
    assert "was sent, but its response cannot be processed" in str(row), row
    w.serve(w.channel("out", destination=http_sender(peer)))
    [result] = w.json("reprocess", "--channel", "out", "--all", "--process-again")
    expect((result["done"], peer.received), (0, [b"a"]))


def refuse_three(w):
    """Returns a receiver that has refused three messages, and now accepts. Stops the engine."""
    peer = Peer(w, Http, reply(400))
    with w.running(w.channel("out", destination=http_sender(peer))):
        w.send_all("out", "abc")
    peer.answer, peer.received = reply(200), []
    return peer


@check
def resumed_job_reports_a_damaged_message_and_sends_the_rest(w):
    peer = refuse_three(w)
    with w.running():
        w.run("reprocess", "--channel", "out", "--all", "--process-again", "--only-first")
    damage(w, 2, 0, RAW_CONTENT)
    w.serve()
    [result] = w.json("reprocess", "--resume", 1, code=1)
    expect(peer.received, [b"a", b"c"])
    expect([each["messageId"] for each in result["failures"]], [2])
    assert "is damaged" in result["failures"][0]["reason"], result
    expect([row["status"] for row in destination_rows(w)], ["SENT", "ERROR", "SENT"])


@check
def job_without_its_list_is_not_resumed_and_blocks_no_other(w):
    peer = refuse_three(w)
    with w.running():
        w.run("reprocess", "--channel", "out", "--all", "--resend", "--only-first")
    with w.sql() as db:
        lost = db.execute("DELETE FROM configuration WHERE category = 'reprocess.items'")
        expect(lost.rowcount, 1)
    w.serve()
    assert b"list of job 1 is incomplete" in w.run("reprocess", "--resume", 1, code=1).stderr
    expect(peer.received, [b"a"])
    w.run("reprocess", "--channel", "out", "--id", 2, "--id", 3, "--resend")
    expect(peer.received, [b"a", b"b", b"c"])
    jobs = json.loads(w.output("jobs", "--json"))
    expect([(job["id"], job["state"]) for job in jobs], [(2, "finished"), (1, "paused")])


@check
def zeroed_page_prevents_an_upgrade(w):
    install_fixture(w)
    zero_a_content_page(w)
    before = w.database.read_bytes()
    for command in "serve", "check":
        error = w.run(command, code=1).stderr
        assert w.database.read_bytes() == before
        assert not (w.data / "millrace.key").exists()
        assert b"previous version" in error, error


@check
def truncated_or_missing_database(w):
    w.queue(1)
    for size in w.database.stat().st_size - 100, 8192, 0:
        os.truncate(w.database, size)
        assert b"millrace.db" in w.run("settings", "--set", "scriptSeconds=1", code=1).stderr
        assert w.database.stat().st_size == size
    w.database.unlink()
    assert b"missing" in w.run("serve", code=1).stderr and not w.database.exists()


@check
def copy_without_its_log(w):
    with w.running(w.queue_channel()):
        w.send_messages(3)
        shutil.copytree(
            w.data, "copy", ignore=shutil.ignore_patterns("*-wal", "*-shm", "*.sock", "*.reserve")
        )
    assert b"write-ahead log" not in w.run("events").stderr
    w.data = w.folder / "copy"
    assert b"write-ahead log" in w.run("events").stderr


@check
def each_option_encrypts_its_part(w):
    # The column's value comes from the content, so either can reveal it.
    for option, readable in zip(ENCRYPTION, [{PATIENT, COLUMN}, {ATTACHED}, {COLUMN}]):
        w.data = w.folder / option
        w.data.mkdir()
        w.queue(1, set(ENCRYPTION) - {option})
        assert marks_in(w.data) == readable, (option, marks_in(w.data))


@check
def a_backup_says_what_is_readable_without_the_key(w):
    w.use_key_file(w.folder / "key")
    w.queue(1, set())
    said = w.run("backup", "backup", "--without-key").stderr
    assert PATIENT in marks_in(w.folder / "backup")
    assert b"can read the patient data" in said and b"needs the workspace key" in said, said


@check
def nothing_is_readable_with_encryption(w):
    w.use_key_file(w.folder / "key")
    with w.running(w.queue_channel(ENCRYPTION)):
        w.send_messages(3)
        assert w.json("backup", "backup", "--without-key") == [
            {"messages": 3, "includesKey": False}
        ]
        assert not marks_in(w.data, w.folder / "backup")
    assert w.deliver() == ({1, 2, 3}, 0)
    with w.running() as engine:
        w.run("pruner-settings", "--archive", w.data / "archive")
        w.run("prune")
        w.run("import-messages", "--channel", CHANNEL, *(w.data / "archive").rglob("*.jsonl"))
        assert [m["connectorMessages"][0]["metaData"] for m in engine.messages(CHANNEL)] == [
            {"MRN": COLUMN.decode()}
        ] * 3
        assert not marks_in(w.data)
    assert not marks_in(w.data) and not (w.data / "millrace.key").exists()
    assert PASSWORD in w.run("export", "--channel", CHANNEL).stdout


@check
def wrong_or_missing_key(w):
    w.queue(2, ENCRYPTION)
    w.run("export-key", "key")
    (w.data / "millrace.key").unlink()
    (w.folder / "wrong").write_text("ab" * 32)
    (w.folder / "short").write_text("ab")
    assert b"exists" in w.run("export-key", "wrong", "--key-file", "key", code=1).stderr
    with w.sql() as db:
        before = list(db.iterdump())
    for command in "serve", "check":
        assert b"is missing" in w.run(command, code=1).stderr
        for file, text in (
            ("absent", b"is missing"),
            ("wrong", b"wrong key"),
            ("short", b"64 hexadecimal"),
        ):
            assert text in w.run(command, "--key-file", file, code=1).stderr
    with w.sql() as db:
        assert list(db.iterdump()) == before
    assert not (w.data / "millrace.key").exists() and not (w.folder / "absent").exists()
    w.use_key_file(w.folder / "key")
    assert w.deliver() == ({1, 2}, 0)


@check
def exposed_key_is_reported(w):
    w.queue(1, ENCRYPTION)
    assert b"contains its key" in w.run("backup", "with").stderr
    key = (w.data / "millrace.key").rename(w.folder / "key")
    assert (
        b"contains its key"
        not in w.run("backup", "without", "--without-key", "--key-file", key).stderr
    )
    key.chmod(0o644)
    assert b"readable by all users" in w.run("check", "--key-file", key).stderr


@check
def backup_under_load(w):
    acknowledged, stop = [], threading.Event()

    def send():
        with contextlib.closing(Mllp(w.port)) as connection:
            while not stop.wait(0.002):
                number = len(acknowledged) + 1
                assert accepted(connection.send(message(number)), b"M%d" % number)
                acknowledged.append(number)

    with w.running(w.queue_channel(ENCRYPTION)):
        sender = threading.Thread(target=send, daemon=True)
        sender.start()
        until(lambda: len(acknowledged) >= 30, seconds=240)
        promised = set(acknowledged)
        w.run("backup", "backup")
        assert sender.is_alive()
        stop.set()
        sender.join()
    assert b"not empty" in w.run("backup", "backup", code=1).stderr
    assert b"not empty" in w.run("restore", "backup", code=1).stderr
    w.data = w.folder / "restored"
    w.run("restore", "--release", "backup")
    assert w.json("check")[0]["messages"] >= len(promised)
    delivered, errors = w.deliver()
    assert delivered >= promised and errors == 0

    os.truncate("backup/millrace-backup.db", 8192)
    w.data = w.folder / "refused"
    assert b"damaged" in w.run("restore", "backup", code=1).stderr and not w.data.exists()


def write_fixture(w, path):
    with w.running(w.queue_channel(listens=False)):
        for number in range(1, FIXTURE_MESSAGES + 1):
            w.run("send", "--channel", CHANNEL, "-", stdin=message(number))
    with w.sql() as db:
        db.execute("PRAGMA wal_checkpoint")
    path.write_bytes(gzip.compress(w.database.read_bytes(), mtime=0))


def install_fixture(w):
    w.database.write_bytes(
        gzip.decompress((TESTS / "engine/store" / "data" / "version1.db.gz").read_bytes())
    )


@check
def upgrade(w):
    install_fixture(w)
    assert w.deliver() == (set(range(1, FIXTURE_MESSAGES + 1)), 0)
    assert w.json("check")[0]["messages"] == FIXTURE_MESSAGES
    assert PASSWORD not in marks_in(w.data)


@check
def interrupted_upgrade_of_a_damaged_workspace(w):
    install_fixture(w)
    with w.sql() as db:
        db.execute("DROP TABLE event")  # The earliest workspaces had none.
        huge_frame = b"\x28\xb5\x2f\xfd\xe0" + (1 << 46).to_bytes(8, "little") + bytes(8)
        db.execute(
            f"UPDATE d_mc1 SET content = ?, is_compressed = 1 WHERE message_id = 2 AND content_type = {SENT_CONTENT}",
            (huge_frame,),
        )
        db.execute(
            "CREATE TRIGGER last_step BEFORE UPDATE ON schema_version BEGIN SELECT raise(ABORT, 'interrupted'); END"
        )
        before = sorted(db.iterdump())
    assert b"interrupted" in w.run("messages", "--channel", CHANNEL, code=1).stderr
    with w.sql() as db:
        assert sorted(db.iterdump()) == before
        db.execute("DROP TRIGGER last_step")
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == FIXTURE_MESSAGES
    assert w.deliver() == ({1, 3, 4, 5}, 1) and w.json("events")


def main():
    parser = option_parser(__doc__, flips=1000)
    parser.add_argument("--write-fixture", type=lambda text: pathlib.Path(text).resolve())
    options = parser.parse_args()
    if not options.write_fixture:
        return run_checks(options, QueueSandbox)
    with QueueSandbox(options) as w:
        write_fixture(w, options.write_fixture)
    return 0


if __name__ == "__main__":
    sys.exit(main())
