#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the Database Reader and Writer on SQLite, including what does not depend on the driver."""

import os
import pathlib
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from database_checks import MARK_EACH, ONE_POLL, UNREAD, Sqlite, last_destination, register, rows
from driver import Mllp, accepted, adt, reserve_port
from harness import TESTS, expect, main, until


def marks_nothing_after_a_failed_query(box, db):
    db.fill(3)
    overflows = "SELECT abs(-9223372036854775805 - id) FROM t"
    box.serve(
        *(
            box.channel(name, db.reader(select, updateMode=2, update="UPDATE t SET done = 1"))
            for name, select in (("a", overflows), ("b", "SELECT id, done AS ID FROM t"))
        )
    )
    until(
        lambda: (box.data / "serve.log").read_text().count("could not poll") == 2, "both failures"
    )
    expect((db.marked(), rows(box, "a"), rows(box, "b")), ([], [], []))


def logs_a_failed_post_process_step(box, db):
    db.fill(2)
    box.serve(
        box.channel("c", db.reader(UNREAD, updateMode=3, update="UPDATE t SET hidden = ${id}"))
    )
    until(lambda: len(rows(box, "c")) > 4, "the third poll")
    log = (box.data / "serve.log").read_text()
    expect(
        log.count("post-process step failed, so a row that was not marked will be read again"), 1
    )
    assert "no such column" not in log, log


def writes_no_name_of_an_unset_variable(box, db):
    db.fill(2)
    step = "if (msg.includes('<id>1<')) $c('ack', 7);"
    marks = db.reader(UNREAD, updateMode=3, update="UPDATE t SET done = ${ack} WHERE id = ${id}")
    asks = db.reader("SELECT id FROM t WHERE id > ${last}")
    resumes = db.reader("SELECT id FROM t WHERE 'n' || id > ${last}")
    first = box.channel("resumes", resumes, step="$gc('last', 'n2');")
    box.serve(box.channel("marks", marks, step=step), box.channel("asks", asks), first)
    until(lambda: db.sql("SELECT done FROM t ORDER BY id") == ["7", ""], "both updates")
    box.wait_for("resumes", received=2)
    until(
        lambda: "could not poll channel=asks" in (box.data / "serve.log").read_text(), "a failure"
    )


def stops_without_loss_or_duplicates(box, db):
    db.fill(60)
    db.sql("CREATE TABLE consumed AS SELECT id FROM t")
    slow = "java.lang.Thread.sleep(20);"
    box.serve(
        box.channel("each", db.reader(UNREAD, **MARK_EACH), step=slow),
        box.channel("consuming", db.reader("DELETE FROM consumed RETURNING id"), step=slow),
    )
    until(lambda: db.marked() and not db.sql("SELECT id FROM consumed"), "both polls")
    box.engine.stop()
    expect([int(row["id"]) for row in rows(box, "each")], db.marked())
    expect(len(rows(box, "consuming")), 60)


def reports_rows_that_a_halt_drops(box, db):
    def logged(text):
        return [line for line in (box.data / "serve.log").read_text().splitlines() if text in line]

    db.fill(50)
    db.sql("CREATE TABLE consumed AS SELECT id, done FROM t")
    stuck = "if (connectorMessage.getMessageId() == 5) java.lang.Thread.sleep(600000);"
    box.serve(
        box.channel("each", db.reader(UNREAD + " /* ; UPDATE t */", **MARK_EACH), step=stuck),
        box.channel(
            "consuming",
            db.reader("-- Claim\nupdate consumed SET done = 1 WHERE done = 0 RETURNING id"),
            step=stuck,
        ),
    )
    for name in "each", "consuming":
        box.wait_for(name, received=5)
        box.engine.cli("halt", "--data-dir", str(box.data), "--channel", name)
    box.engine.stop()
    expect({"consuming" in line for line in logged("it changes rows")}, {True})
    expect(
        ["consuming" in line and "rows=45" in line for line in logged("read but not stored")],
        [True],
    )


def reads_a_list_of_maps(box, db):
    script = "return Lists.list(Maps.map('A b', new java.lang.String('x').getBytes())).append({c: null});"
    box.serve(
        box.channel("c", db.reader(script, useScript=True, aggregateResults=True, **ONE_POLL))
    )
    box.wait_for("c", sent=2)
    expect(rows(box, "c"), [{"a_b": "x"}, {}])


def guards_urls(box, db):
    data = "${message.rawData}"
    attacks = [
        (f"jdbc:sqlite:{box.folder}/a/{data}", "../b.db", "message data"),
        (f"jdbc:sqlite:{data}", f"{box.data}/millrace.db", "do not allow"),
        (f"jdbc:postgresql://127.0.0.1:1/{data}", "a?sslmode=disable", "message data"),
        (f"jdbc:sqlserver://127.0.0.1:1;databaseName={data}", "a;encrypt=false", "message data"),
        ("jdbc:sqlserver://127.0.0.1:1;password={a;hidden}", "x", "Error writing"),
        ("jdbc:oracle:thin:ann/hidden@127.0.0.1:1:lab", "x", "Error writing"),
    ]
    box.serve(
        *(
            box.channel(f"c{i}", destination=db.writer("SELECT 1", url=attack[0]))
            for i, attack in enumerate(attacks)
        )
    )
    for i, (_, value, reason) in enumerate(attacks):
        box.send(f"c{i}", value.encode())
        result = last_destination(box, f"c{i}")
        assert (
            result["status"] == "ERROR" and reason in str(result) and "hidden" not in str(result)
        ), result


def runs_the_example(box, db):
    port, file = reserve_port(), box.folder / "example.xml"
    file.write_text(
        (TESTS.parent / "resources/examples/hl7_to_database.xml")
        .read_text()
        .replace("6663", str(port))
    )
    with mock.patch.dict(os.environ, HOME=str(box.folder)):
        box.serve(file)
    assert accepted(Mllp(port).send(adt(b"1")), b"1")
    db.file = box.folder / "millrace-example.db"
    expect(
        db.sql("SELECT id || family || given || born FROM patient"),
        ["0000100001TESTFAMILYGIVEN19700101"],
    )


register(
    Sqlite,
    runs_the_example,
    reports_rows_that_a_halt_drops,
    marks_nothing_after_a_failed_query,
    logs_a_failed_post_process_step,
    writes_no_name_of_an_unset_variable,
    stops_without_loss_or_duplicates,
    reads_a_list_of_maps,
    guards_urls,
)

if __name__ == "__main__":
    sys.exit(main(__doc__, rows=6000, kills=2))
