# SPDX-License-Identifier: GPL-3.0-or-later
"""Workloads whose source polls. The time starts when the whole input appears."""

import csv
import io
import os
import time

import channels
import inputs
from database_servers import PASSWORD, Postgres
from driver import PATIENCE
from harness import expect
from listeners import UPPER_CASE, with_family
from scene import Scene, row


class Folders(Scene):
    table = "channels"

    def read_files(self, data_type, step, writer, **reader):
        self.inbox, self.outbox = self.folder / "in", self.folder / "out"
        self.inbox.mkdir()
        self.outbox.mkdir()
        source = channels.file_reader(self.inbox, **reader)
        destination = channels.file_writer(self.outbox, *writer)
        self.deploy(channels.write_channel(self, "bench", data_type, source, destination, step))

    def pass_files(self, contents):
        """Returns the contents of the files that the channel has written, ordered by name."""
        staging = self.folder / "staging"
        staging.mkdir()
        for number, content in enumerate(contents):
            (staging / f"{number:06}.txt").write_bytes(content)
        deadline = time.monotonic() + PATIENCE
        with self.timed():
            staging.replace(self.inbox)
            while self._has_input():
                assert time.monotonic() < deadline, "the files have not been read"
                time.sleep(0.005)
        files = sorted(self.outbox.iterdir())
        written = [file.read_bytes() for file in files]
        for file in files:
            file.unlink()
        return written

    def _has_input(self):
        with os.scandir(self.inbox) as entries:
            return any(entries)


class Files(Folders):
    usual, unit = 150, "{} files"

    def set_up(self):
        self.read_files("HL7V2", UPPER_CASE, ["${originalFilename}"])

    @row("files", "A file for each file", in_oie=True)
    def file_to_file(self):
        messages = [inputs.admission(self.chance) for _ in range(self.size)]
        expect(self.pass_files(messages), [with_family(each, bytes.upper) for each in messages])


class Csv(Folders):
    usual, unit = 200, "{} rows"

    def set_up(self):
        step = """var row = msg['row'];
channelMap.put('line', row['column1'] + '|' + row['column2'].toString().toUpperCase());"""
        self.read_files("DELIMITED", step, ["all.txt", "${line}\n"], processBatch=True)

    @row("csv", "A message for each row of CSV", in_oie=True)
    def rows_to_lines(self):
        chance, text = self.chance, io.StringIO()
        rows = [
            (chance.getrandbits(32), f"{inputs.name(chance)}, {inputs.name(chance)}")
            + (inputs.date(chance), chance.randrange(9999) / 100, inputs.sentence(chance, 5))
            for _ in range(self.size)
        ]
        csv.writer(text, lineterminator="\n").writerows(rows)
        wanted = "".join(f"{number}|{name.upper()}\n" for number, name, *_ in rows)
        expect(self.pass_files([text.getvalue().encode()]), [wanted.encode()])


class Database(Scene):
    usual, unit, table = 150, "{} rows", "channels"

    def set_up(self):
        self.server = Postgres(self)
        self.server.sql(
            "CREATE TABLE orders (id INT PRIMARY KEY, name TEXT, note TEXT, done BOOLEAN);"
            "CREATE INDEX ON orders (id) WHERE NOT done; CREATE TABLE copies (id TEXT, name TEXT)"
        )
        login = {"driver": "org.postgresql.Driver", "url": self.server.url}
        login |= {"username": "lab", "password": PASSWORD}
        reader = {
            "select": "SELECT id, name, note FROM orders WHERE NOT done ORDER BY id",
            "update": "UPDATE orders SET done = true WHERE id = ${id}",
            "updateMode": 3,  # After each message.
        }
        writer = {"query": "INSERT INTO copies VALUES (${key}, ${upper})"}
        step = """channelMap.put('key', msg['id'].toString());
channelMap.put('upper', msg['name'].toString().toUpperCase());"""
        source = "Database Reader", "DatabaseReceiver", channels.POLLING | login | reader
        destination = "Database Writer", "DatabaseDispatcher", login | writer
        self.deploy(channels.write_channel(self, "bench", "XML", source, destination, step))

    @row("database", "PostgreSQL table to table", in_oie=True)
    def table_to_table(self):
        self.server.sql(
            f"DELETE FROM orders; TRUNCATE copies; SELECT setseed({self.chance.random()});"
            "INSERT INTO orders SELECT n, md5(random()::text), repeat(md5(random()::text), 4), true"
            f" FROM generate_series(1, {self.size}) n"
        )
        with self.timed():
            self.server.sql(
                "DO $$ BEGIN UPDATE orders SET done = false; COMMIT;"
                f" FOR turn IN 1..{200 * PATIENCE} LOOP PERFORM pg_sleep(0.005);"
                f" EXIT WHEN (SELECT done FROM orders WHERE id = {self.size}); END LOOP; END $$"
            )
        expect(
            self.server.sql("SELECT id, name FROM copies ORDER BY id::int"),
            self.server.sql("SELECT id, upper(name) FROM orders ORDER BY id"),
        )


SCENES = [Files, Csv, Database]
