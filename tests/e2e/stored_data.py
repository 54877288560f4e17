#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Damage, encryption, keys, backups and upgrades of a workspace.

    stored_data.py --millrace BIN [--flips 1000] [--only NAME]...
    stored_data.py --millrace OLD_BIN --write-fixture FILE

The channel queues each message for a File Writer, whose folder is blocked until the test opens it.
The fixture in tests/engine/store/data was written by commit 5f6e235.
"""
import argparse, contextlib, ctypes, ctypes.util, gzip, json, os, pathlib, random, re, shutil
import sqlite3, subprocess, sys, tempfile, threading, time, traceback
import xml.etree.ElementTree as xml

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import TESTS, Millrace, Mllp, Tally, accepted, adt, load_channel, reserve_port

CHANNEL = "stored"
PATIENT, PASSWORD, ATTACHED, COLUMN = b"TESTFAMILY", b"MarkedPassword", b"MarkedScan", b"0000100001"
ENCRYPTION = ("encryptData", "encryptAttachments", "encryptCustomMetaData")
SENT_CONTENT = 5
FIXTURE_MESSAGES = 5


def message(number):
    return adt(b"M%d" % number) + b"ZAT|" + ATTACHED + b"%d|\r" % number


def wait_until(condition):
    deadline = time.monotonic() + 240
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.2)


def searchable(content):
    """Returns `content` and all zstd frames in it, so that compression cannot pass for encryption."""
    decompress = ctypes.CDLL(ctypes.util.find_library("zstd")).ZSTD_decompress
    decompress.argtypes = [ctypes.c_char_p, ctypes.c_size_t] * 2
    parts = [content]
    for frame in re.finditer(re.escape(b"\x28\xb5\x2f\xfd"), content):
        source, target = content[frame.start():frame.start() + 65536], ctypes.create_string_buffer(65536)
        decompress(target, len(target), source, len(source))  # Fails on the bytes after the frame.
        parts.append(target.raw)
    return b"".join(parts)


def marks_in(*folders):
    text = b"".join(searchable(f.read_bytes()) for folder in folders for f in folder.rglob("*") if f.is_file())
    return {mark for mark in (PATIENT, PASSWORD, ATTACHED, COLUMN) if mark in text}


class Workspace:
    """A workspace in the current directory, which the engine's relative output folder is in too."""

    def __init__(self, options):
        self.binary, self.flips, self.top = options.millrace, options.flips, pathlib.Path.cwd()
        self.data, self.out, self.port = self.top / "data", self.top / "out", reserve_port()
        self.database = self.data / "millrace.db"
        self.data.mkdir()
        self.out.touch()

    def channel(self, encrypted=(), listens=True):
        path, _ = load_channel("production", self.top, self.port, connections=1)
        channel = xml.parse(path).getroot()
        channel.find("name").text = CHANNEL
        destinations = channel.find("destinationConnectors")
        del destinations[1:]
        self.configure(destinations[0], "File Writer", "FileDispatcherProperties", {
            "host": "out", "outputPattern": "${message.messageId}", "template": "${message.rawData}",
            "password": PASSWORD.decode(), "destinationConnectorProperties/queueEnabled": "true",
            "destinationConnectorProperties/retryIntervalMillis": "500"})
        if not listens:
            self.configure(channel.find("sourceConnector"), "Channel Reader", "VmReceiverProperties", {})
        for elements in channel.iter("elements"):
            elements.clear()
        channel.find("preprocessingScript").text = "$c('mrn', /PID\\|1\\|\\|(\\d+)/.exec(message)[1]); return message;"
        for parent, text in [("properties", f"<{option}>true</{option}>") for option in (*encrypted, "storeAttachments")] + [
                ("properties", "<metaDataColumns><metaDataColumn><name>MRN</name><type>STRING</type>"
                               "<mappingName>mrn</mappingName></metaDataColumn></metaDataColumns>"),
                ("properties", "<attachmentProperties><type>Regex</type><properties>"
                               "<entry><string>regex.pattern0</string><string>ZAT\\|([^|]*)</string></entry>"
                               "<entry><string>regex.mimetype0</string><string>text/plain</string></entry>"
                               "</properties></attachmentProperties>"),
                (".", "<exportData><metadata><enabled>true</enabled><pruningSettings><pruneMetaDataDays>0</pruneMetaDataDays>"
                      "<archiveEnabled>true</archiveEnabled></pruningSettings></metadata></exportData>")]:
            parent, element = channel.find(parent), xml.fromstring(text)
            parent[:] = [child for child in parent if child.tag != element.tag] + [element]
        path.write_bytes(xml.tostring(channel))
        return path

    @staticmethod
    def configure(connector, transport, defaults, settings):
        properties = xml.parse(TESTS / "engine/connectors" / "data" / f"{defaults}.xml").getroot()
        properties.set("class", properties.tag)
        properties.tag = "properties"
        for key, value in settings.items():
            properties.find(key).text = value
        connector.remove(connector.find("properties"))
        connector.append(properties)
        connector.find("transportName").text = transport

    def run(self, *arguments, code=0, stdin=None):
        result = subprocess.run([self.binary, *arguments, "--data-dir", self.data], input=stdin, capture_output=True, timeout=120)
        assert result.returncode == code, (arguments, result.returncode, result.stderr[-600:], result.stdout[-600:])
        return result

    def json(self, *arguments, code=0):
        return [json.loads(line) for line in self.run(*arguments, code=code).stdout.splitlines()]

    @contextlib.contextmanager
    def engine(self, *channels):
        engine = Millrace(self.binary, self.data, channels)
        try:
            yield engine
        finally:
            engine.stop()

    @contextlib.contextmanager
    def sql(self):
        with contextlib.closing(sqlite3.connect(self.database)) as connection, connection:
            yield connection

    def send(self, count):
        with contextlib.closing(Mllp(self.port)) as connection:
            for number in range(1, count + 1):
                assert accepted(connection.send(message(number)), b"M%d" % number)

    def queue(self, count, encrypted=()):
        with self.engine(self.channel(encrypted)):
            self.send(count)

    def deliver(self):
        """Drains the queue and verifies the output. Returns the delivered IDs and the error count."""
        self.out.unlink()
        with self.engine() as engine:
            wait_until(lambda: engine.statistics(CHANNEL)["queued"] == 0)
            errors = engine.statistics(CHANNEL)["error"]
        files = {int(f.name): f.read_bytes() for f in self.out.iterdir()}
        altered = [number for number, content in files.items() if content != message(number)]
        assert not altered, f"{len(altered)} altered messages were delivered"
        return set(files), errors

    def use_key_file(self, path):
        wrapper = self.top / "with-key"
        wrapper.write_text(f'#!/bin/sh\nexec "{self.binary}" "$@" --key-file "{path}"\n')
        wrapper.chmod(0o700)
        self.binary = str(wrapper)


def flipped_bits(w, encrypted=(), flips=None):
    flips, chance = flips or w.flips, random.Random(14)
    every = range(1, flips + 21)
    damaged = set(chance.sample(every, flips))
    w.queue(len(every), encrypted)
    with w.sql() as db:
        for number in damaged:
            table, rows = chance.choice([("d_ma1", "TRUE"), ("d_mc1", f"content_type = {SENT_CONTENT}"), ("d_mc1", "metadata_id = 1")])
            row, content = chance.choice(db.execute(f"SELECT rowid, content FROM {table} WHERE message_id = {number} AND {rows}").fetchall())
            content = bytearray(content)
            content[chance.randrange(len(content))] ^= 1 << chance.randrange(8)
            db.execute(f"UPDATE {table} SET content = ? WHERE rowid = ?", (content, row))
    assert w.deliver() == (set(every) - damaged, flips)
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == len(every)
    w.run("export-messages", "--channel", CHANNEL, "--text", PATIENT, "export", code=1)
    exported = {json.loads(line)["messageId"] for line in (w.top / "export").read_bytes().splitlines()}
    assert exported >= set(every) - damaged
    assert w.json("check", code=1)[0]["problemCount"] == len(every) - len(exported)


def flipped_bits_in_ciphertext(w):
    flipped_bits(w, ENCRYPTION, 30)


def content_in_the_wrong_row(w):
    w.queue(3)
    with w.sql() as db:
        db.execute("UPDATE d_ma1 SET content = (SELECT content FROM d_ma1 WHERE message_id = 3) WHERE message_id = 2")
    assert w.deliver() == ({1, 3}, 1)


def zero_a_content_page(w):
    with w.sql() as db:
        pages = db.execute("SELECT pgoffset, pgsize FROM dbstat WHERE name = 'd_mc1' AND pagetype = 'leaf'").fetchall()
    offset, size = pages[len(pages) // 2]
    with open(w.database, "r+b") as file:
        file.seek(offset)
        file.write(bytes(size))


def zeroed_page(w):
    w.queue(60)
    zero_a_content_page(w)
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == 60
    w.run("check", code=1)
    delivered, errors = w.deliver()
    assert 1 <= errors <= 3 and len(delivered) == 60 - errors, (errors, delivered)


def lost_attachment(w):
    w.queue(3)
    with w.sql() as db:
        db.execute("DELETE FROM d_ma1 WHERE message_id = 2")
    assert w.deliver() == ({1, 3}, 1)


def failed_extraction_is_stored_with_its_message(w):
    w.run("settings", "--set", "messageMegabytes=1")
    w.queue(1)
    with w.sql() as db:  # Has the effect of a crash just before ERROR is committed.
        db.execute("CREATE TRIGGER crash BEFORE UPDATE ON d_mm1 WHEN new.status = 'E' BEGIN SELECT raise(ABORT, 'crash'); END")
    with w.engine():
        assert b"crash" in w.run("send", "--channel", CHANNEL, "-", stdin=message(2) + b"ZAT|x|" * 50000, code=1).stderr
    with w.sql() as db:
        assert not db.execute("SELECT message_id FROM d_mm1 WHERE status = 'R'").fetchall()


def queue_waits_if_no_status_can_be_stored(w):
    w.queue(3)
    with w.sql() as db:
        db.execute("CREATE TRIGGER broken BEFORE UPDATE ON d_mm1 BEGIN SELECT raise(ABORT, 'broken'); END")
    w.out.unlink()
    with w.engine() as engine:
        wait_until(lambda: (w.out / "2").exists() or b"storageProblem" in w.run("status").stdout)
        assert os.listdir(w.out) == ["1"]
        with w.sql() as db:
            db.execute("DROP TRIGGER broken")
        wait_until(lambda: engine.statistics(CHANNEL)["sent"] == 3)
    assert (w.out / "1").read_bytes() == message(1)


def zeroed_page_prevents_an_upgrade(w):
    install_fixture(w)
    zero_a_content_page(w)
    before = w.database.read_bytes()
    for command in "serve", "check":
        error = w.run(command, code=1).stderr
        assert w.database.read_bytes() == before
        assert not (w.data / "millrace.key").exists()
        assert b"previous version" in error, error


def truncated_or_missing_database(w):
    w.queue(1)
    for size in w.database.stat().st_size - 100, 8192, 0:
        os.truncate(w.database, size)
        assert b"millrace.db" in w.run("settings", "--set", "scriptSeconds=1", code=1).stderr
        assert w.database.stat().st_size == size
    w.database.unlink()
    assert b"missing" in w.run("serve", code=1).stderr and not w.database.exists()


def copy_without_its_log(w):
    with w.engine(w.channel()):
        w.send(3)
        shutil.copytree(w.data, "copy", ignore=shutil.ignore_patterns("*-wal", "*-shm", "*.sock", "*.reserve"))
    assert b"write-ahead log" not in w.run("events").stderr
    w.data = w.top / "copy"
    assert b"write-ahead log" in w.run("events").stderr


def each_option_encrypts_its_part(w):
    # The column's value comes from the content, so either can reveal it.
    for option, readable in zip(ENCRYPTION, [{PATIENT, COLUMN}, {ATTACHED}, {COLUMN}]):
        w.data = w.top / option
        w.data.mkdir()
        w.queue(1, set(ENCRYPTION) - {option})
        assert marks_in(w.data) == readable, (option, marks_in(w.data))


def nothing_is_readable_with_encryption(w):
    w.use_key_file(w.top / "key")
    with w.engine(w.channel(ENCRYPTION)):
        w.send(3)
        assert w.json("backup", "backup") == [{"messages": 3, "includesKey": False}]
        assert not marks_in(w.data, w.top / "backup")
    assert w.deliver() == ({1, 2, 3}, 0)
    with w.engine() as engine:
        w.run("pruner-settings", "--archive", w.data / "archive")
        w.run("prune")
        w.run("import-messages", "--channel", CHANNEL, *(w.data / "archive").rglob("*.jsonl"))
        assert [m["connectorMessages"][0]["metaData"] for m in engine.messages(CHANNEL)] == [{"MRN": COLUMN.decode()}] * 3
        assert not marks_in(w.data)
    assert not marks_in(w.data) and not (w.data / "millrace.key").exists()
    assert PASSWORD in w.run("export", "--channel", CHANNEL).stdout


def wrong_or_missing_key(w):
    w.queue(2, ENCRYPTION)
    w.run("export-key", "key")
    (w.data / "millrace.key").unlink()
    (w.top / "wrong").write_text("ab" * 32)
    (w.top / "short").write_text("ab")
    assert b"exists" in w.run("export-key", "wrong", "--key-file", "key", code=1).stderr
    with w.sql() as db:
        before = list(db.iterdump())
    for command in "serve", "check":
        assert b"is missing" in w.run(command, code=1).stderr
        for file, text in ("absent", b"is missing"), ("wrong", b"wrong key"), ("short", b"64 hexadecimal"):
            assert text in w.run(command, "--key-file", file, code=1).stderr
    with w.sql() as db:
        assert list(db.iterdump()) == before
    assert not (w.data / "millrace.key").exists() and not (w.top / "absent").exists()
    w.use_key_file(w.top / "key")
    assert w.deliver() == ({1, 2}, 0)


def exposed_key_is_reported(w):
    w.queue(1, ENCRYPTION)
    assert b"contains its key" in w.run("backup", "with").stderr
    key = (w.data / "millrace.key").rename(w.top / "key")
    assert w.run("backup", "without", "--key-file", key).stderr == b""
    key.chmod(0o644)
    assert b"readable by all users" in w.run("check", "--key-file", key).stderr


def backup_under_load(w):
    acknowledged, stop = [], threading.Event()

    def send():
        with contextlib.closing(Mllp(w.port)) as connection:
            while not stop.wait(0.002):
                number = len(acknowledged) + 1
                assert accepted(connection.send(message(number)), b"M%d" % number)
                acknowledged.append(number)

    with w.engine(w.channel(ENCRYPTION)):
        sender = threading.Thread(target=send, daemon=True)
        sender.start()
        wait_until(lambda: len(acknowledged) >= 30)
        promised = set(acknowledged)
        w.run("backup", "backup")
        assert sender.is_alive()
        stop.set()
        sender.join()
    assert b"not empty" in w.run("backup", "backup", code=1).stderr
    assert b"not empty" in w.run("restore", "backup", code=1).stderr
    w.data = w.top / "restored"
    w.run("restore", "backup")
    assert w.json("check")[0]["messages"] >= len(promised)
    delivered, errors = w.deliver()
    assert delivered >= promised and errors == 0

    os.truncate("backup/millrace-backup.db", 8192)
    w.data = w.top / "refused"
    assert b"damaged" in w.run("restore", "backup", code=1).stderr and not w.data.exists()


def write_fixture(w, path):
    with w.engine(w.channel(listens=False)):
        for number in range(1, FIXTURE_MESSAGES + 1):
            w.run("send", "--channel", CHANNEL, "-", stdin=message(number))
    with w.sql() as db:
        db.execute("PRAGMA wal_checkpoint")
    path.write_bytes(gzip.compress(w.database.read_bytes(), mtime=0))


def install_fixture(w):
    w.database.write_bytes(gzip.decompress((TESTS / "engine/store" / "data" / "version1.db.gz").read_bytes()))


def upgrade(w):
    install_fixture(w)
    assert w.deliver() == (set(range(1, FIXTURE_MESSAGES + 1)), 0)
    assert w.json("check")[0]["messages"] == FIXTURE_MESSAGES
    assert PASSWORD not in marks_in(w.data)


def interrupted_upgrade_of_a_damaged_workspace(w):
    install_fixture(w)
    with w.sql() as db:
        db.execute("DROP TABLE event")  # The earliest workspaces had none.
        huge_frame = b"\x28\xb5\x2f\xfd\xe0" + (1 << 46).to_bytes(8, "little") + bytes(8)
        db.execute(f"UPDATE d_mc1 SET content = ?, is_compressed = 1 WHERE message_id = 2 AND content_type = {SENT_CONTENT}", (huge_frame,))
        db.execute("CREATE TRIGGER last_step BEFORE UPDATE ON schema_version BEGIN SELECT raise(ABORT, 'interrupted'); END")
        before = sorted(db.iterdump())
    assert b"interrupted" in w.run("messages", "--channel", CHANNEL, code=1).stderr
    with w.sql() as db:
        assert sorted(db.iterdump()) == before
        db.execute("DROP TRIGGER last_step")
    assert len(w.json("messages", "--channel", CHANNEL, code=1)) == FIXTURE_MESSAGES
    assert w.deliver() == ({1, 3, 4, 5}, 1) and w.json("events")


CHECKS = {test.__name__: test for test in (
    flipped_bits, flipped_bits_in_ciphertext, content_in_the_wrong_row, zeroed_page, truncated_or_missing_database,
    copy_without_its_log, each_option_encrypts_its_part, nothing_is_readable_with_encryption, wrong_or_missing_key,
    backup_under_load, upgrade, interrupted_upgrade_of_a_damaged_workspace,
    lost_attachment,
    failed_extraction_is_stored_with_its_message,
    queue_waits_if_no_status_can_be_stored,
    exposed_key_is_reported,
    zeroed_page_prevents_an_upgrade)}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--flips", type=int, default=1000)
    parser.add_argument("--only", action="append", choices=CHECKS)
    parser.add_argument("--write-fixture", type=lambda text: pathlib.Path(text).resolve())
    options = parser.parse_args()
    steps = {name: CHECKS[name] for name in options.only or CHECKS}
    if options.write_fixture:
        steps = {"write_fixture": lambda w: write_fixture(w, options.write_fixture)}
    tally = Tally()
    for name, step in steps.items():
        print(name, flush=True)
        with tempfile.TemporaryDirectory(prefix="millrace-stored-") as top:
            os.chdir(top)
            try:
                step(Workspace(options))
                tally.add(True)
            except Exception:
                traceback.print_exc()
                tally.add(False)
            os.chdir(TESTS)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
