# SPDX-License-Identifier: GPL-3.0-or-later
"""Workloads on stored messages."""

import csv
import json
import shutil
import xml.etree.ElementTree as ET

import channels
import inputs
from driver import reserve_port, until
from harness import expect
from listeners import UPPER_CASE, with_family
from peers import Receiver, send_mllp
from scene import Scene, row
from window import time_window

RARE = "Sampleson"
RARE_COUNT = 5


class Stored(Scene):
    """A channel that passes on lab results without a queue, so that a refused one fails."""

    table = "messages"

    def start_channel(self):
        self.port, self.receiver = reserve_port(), Receiver(self)
        source = channels.mllp_listener(self.port, processingThreads=4)
        destination = channels.mllp_sender(self.receiver)
        self.file = channels.write_channel(self, "bench", "HL7V2", source, destination, UPPER_CASE)
        self.deploy(self.file)

    def store(self, count, code=b"AA", family=None):
        """Sends messages that the receiver answers with `code`, and returns them."""
        chance, self.receiver.code = self.chance, code
        messages = [inputs.lab_results(chance, chance.randint(4, 25), family) for _ in range(count)]
        send_mllp(4 * [self.port], messages)
        self.receiver.take(count)
        self.receiver.code = b"AA"
        return messages

    def fill(self):
        """The rare name and the failures are the oldest, so that a search has to pass all others."""
        self.start_channel()
        self.failures = self.size // 100
        self.store(RARE_COUNT, family=RARE)
        self.store(self.failures, b"AE")
        self.store(self.size - RARE_COUNT - self.failures)

    def ask_oie(self, method, path):
        return self.oie.call(method, "/channels/bench/messages" + path)


class Reprocessing(Stored):
    usual, unit = 100, "{} failures"

    def set_up(self):
        self.start_channel()

    def _has_failures(self):
        return int(ET.fromstring(self.ask_oie("GET", "/count?status=ERROR")).text) > 0

    @row("reprocess", "`reprocess`", in_oie=True)
    def reprocess(self):
        messages = self.store(self.size, b"AE")
        with self.timed():
            if self.oie:
                self.ask_oie("POST", "/_reprocess?status=ERROR&replace=true")
            else:
                self.execute(self.command("reprocess", "bench", "--status", "ERROR"))
            delivered = self.receiver.take(self.size)
        expect(sorted(delivered), sorted(with_family(each, bytes.upper) for each in messages))
        if self.oie:
            until(lambda: not self._has_failures(), "OIE's last commit")


class SmallStore(Stored):
    """As many messages as OIE can store in half a minute."""

    usual, unit = 400, "{} messages"

    def set_up(self):
        self.fill()

    @row("search", "A name as text, from an attached client", in_oie=True)
    def search(self):
        with self.timed():
            if self.oie:
                found = ET.fromstring(self.ask_oie("GET", f"?textSearch={RARE}&offset=0&limit=200"))
            else:
                query = {"channelId": "bench", "contents": [{"text": RARE}]}
                found = self.engine.session.call("messages.findMessages", query)["messages"]
        expect(len(found), RARE_COUNT)

    @row("export", "`export-messages --format oie`", in_oie=True)
    def export(self):
        file = self.folder / "export.xml"
        file.unlink(missing_ok=True)
        if self.oie:
            with self.timed():
                place = f"rootFolder={self.folder}&filePattern={file.name}"
                self.ask_oie("POST", f"/_export?pageSize=100&{place}")
        else:
            self.time_command("export-messages", "--channel=bench", "--all", "--format=oie", file)
        expect(file.read_bytes().count(b"</connectorMessages>"), self.size)


class LargeStore(Stored):
    usual, unit = 2000, "{} messages"

    def set_up(self):
        self.fill()

    def lines_of(self, *words):
        return [json.loads(line) for line in self.time_command(*words).splitlines()]

    def expect_found(self, query, count):
        expect(len(self.lines_of("messages", "bench", "--query", query)), count)

    @row("find-field", "`messages`, by a field")
    def find_field(self):
        self.expect_found(f"PID-5.1={RARE}", RARE_COUNT)

    @row("find-pattern", "`messages`, by a pattern")
    def find_pattern(self):
        self.expect_found(f"PID-5.1~^{RARE[:-2]}", RARE_COUNT)

    @row("find-number", "`messages`, by a number, which reads all")
    def find_number(self):
        self.expect_found("OBX-5>300", 0)

    @row("list", "`messages`, all")
    def list_all(self):
        expect(self.time_command("messages", "bench").count(b"\n"), self.size)

    @row("list-csv", "`messages --csv`")
    def list_as_csv(self):
        table = self.time_command("messages", "bench", "--csv", "--column", "PID-5.1")
        names = [line["PID-5.1"] for line in csv.DictReader(table.decode().splitlines())]
        expect((len(names), names.count(RARE)), (self.size, RARE_COUNT))

    @row("status", "`status`")
    def status(self):
        assert b'"error":%d' % self.failures in self.time_command("status")

    @row("errors", "`errors`")
    def errors(self):
        expect(sum(cause["count"] for cause in self.lines_of("errors", "bench")), self.failures)

    @row("fields", "`fields`")
    def field_statistics(self):
        assert b"OBX-5" in self.time_command("fields", "bench", "--limit", self.size)

    @row("check-history", "`check-history` of an edit")
    def check_history(self):
        edited = self.folder / "edited.xml"
        edited.write_text(self.file.read_text().replace("toUpperCase", "toLowerCase"))
        words = "check-history", "--channel-file", edited, "--last", self.size
        assert b"PID-5" in self.time_command(*words, code=1)

    @row("backup", "`backup`")
    def backup(self):
        folder = self.folder / "backup"
        self.time_command("backup", folder)
        assert sum(file.stat().st_size for file in folder.rglob("*")) > 500 * self.size
        shutil.rmtree(folder)

    @row("check", "`check`")
    def check(self):
        assert b"%d" % self.size in self.time_command("check")

    def import_messages(self):
        """Returns the command that copies all messages to the empty channel `copies`."""
        file = self.folder / "messages"
        if not file.exists():
            self.run("export-messages", "--channel", "bench", "--all", file)
            self.run("import", self.channel("copies"))
            self.run("deploy", "copies")
        self.run("delete-messages", "copies", "--all", "--restart")
        return "import-messages", "--channel", "copies", file

    @row("import-messages", "`import-messages`")
    def import_all(self):
        self.time_command(*self.import_messages())
        expect(self.output("messages", "copies", "--csv").count("\n"), self.size + 1)

    @row("delete-messages", "`delete-messages`, by date")
    def delete(self):
        self.run(*self.import_messages())
        self.time_command("delete-messages", "copies", "--before", "2100-01-01")
        expect(self.output("messages", "copies", "--csv").count("\n"), 1)

    @row("attached-browser", "Attached window: the Message Browser")
    def attached_browser(self):
        assert time_window(self, "browser", "bench") > 0

    @row("attached-search", "Attached window: a search")
    def attached_search(self):
        expect(time_window(self, "search", "bench", RARE), RARE_COUNT)

    # The remaining rows need the workspace for themselves.

    @row("window-browser", "Window: the Message Browser")
    def window_browser(self):
        self.stop_engine()
        self.attached_browser()

    @row("window-search", "Window: a search")
    def window_search(self):
        self.stop_engine()
        self.attached_search()


SCENES = [Reprocessing, SmallStore, LargeStore]
