#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: mariadb-server-core mariadb-client-core openssl
"""Tests the Database Reader and Writer on MariaDB."""

import os
import pathlib
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import (
    ONE_POLL,
    PASSWORD,
    binds_numbers_as_numbers,
    calls_routines,
    last_destination,
    reconnects,
    register,
    rows,
    selected,
    verifies_tls,
    without_jvm,
)
from database_servers import MariaDb
from harness import check, expect, main


def formats_values_like_jdbc(box, db):
    db.sql(
        "CREATE TABLE v (a DATETIME, b DATETIME(2), c BOOLEAN, d BIT, e DOUBLE, f BIGINT UNSIGNED);"
        "INSERT INTO v VALUES ('2026-01-02 03:04:00', '2026-01-02 03:04:00.5', 1, 0, 3, ~0)"
    )
    box.serve(box.channel("c", db.reader("SELECT * FROM v", **ONE_POLL)))
    box.wait_for("c", sent=1)
    expect(
        list(rows(box, "c")[0].values()),
        ["2026-01-02T03:04", "2026-01-02T03:04:00.500", "true", "false", "3.0", str(2**64 - 1)],
    )


def binds_the_times_that_it_read(box, db):
    """The server's zone skips the second DATETIME, and had an odd offset at the third."""
    db.sql(
        "CREATE TABLE v (a DATETIME(6), b TIMESTAMP(6) NULL, done INT DEFAULT 0);"
        "INSERT INTO v (a) VALUES ('2026-01-02 03:04:05.123456'), ('2026-03-29 02:30:00'),"
        "('1000-01-01'), ('2026-11-01 07:30:00'); UPDATE v SET b = '2026-01-02 03:04:05'"
    )
    url = db.url + "?serverTimezone=Europe/Berlin"
    urls = {
        "mariadb": url.replace("mysql", "mariadb"),
        "mysql": url,
        "timestamps": url + "&treatMysqlDatetimeAsTimestamp=true",
    }
    channels = []
    for name, db.url in urls.items():
        step = f"""var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');
            var r = db.executeCachedQuery('SELECT a, b FROM v'), sql = 'UPDATE v SET done = done + 10 WHERE a = ? AND b = ?';
            while (r.next()) {{
                db.executeUpdate(sql, [r.getObject(1), r.getObject(2)]);
                db.executeUpdate(sql, [r.getTimestamp(1), r.getTimestamp(2)]);
            }}"""
        update = "UPDATE v SET done = done + 1 WHERE a = ${a} AND b = ${b}"
        reader = db.reader("SELECT a, b FROM v", updateMode=3, update=update, **ONE_POLL)
        channels += [box.channel(name, reader), box.channel(name + "-script", step=step)]
    with mock.patch.dict(os.environ, TZ="America/New_York"), without_jvm():
        box.serve(*channels)
    for name in urls:
        box.wait_for(name, sent=4)
        box.send(name + "-script", b"x")
    box.engine.stop()
    expect(db.sql("SELECT done FROM v"), ["63"] * 4)
    expect((box.data / "serve.log").read_text().count("did not convert a DATETIME"), 1)
    expect(
        [list(rows(box, name)[0].values()) for name in urls],
        [
            ["2026-01-02 03:04:05.123456", "2026-01-02 03:04:05.0"],
            ["2026-01-02T03:04:05.123456", "2026-01-01 21:04:05.0"],
            ["2026-01-01 21:04:05.123456", "2026-01-01 21:04:05.0"],
        ],
    )


def binds_a_local_time(box, db):
    local = "java.time.LocalDateTime.parse('2026-01-02T03:04')"
    db.url += "?serverTimezone=Europe/Berlin"
    selected(box, db, [("SELECT ?", local, "2026-01-02 03:04:00")])


def reads_the_zones_of_java(box, db):
    """The server and the engine are five hours behind UTC, so no time may be shifted."""
    db.sql(
        "SET GLOBAL time_zone = '-05:00'; SET time_zone = '-05:00';"
        "CREATE TABLE v (a TIMESTAMP); INSERT INTO v VALUES ('2026-01-02 12:00:00')"
    )
    url, channels = db.url, []
    for name, zone in enumerate(["SERVER", "GMT-5", "-05:00", "UTC-05:00", "LOCAL"]):
        db.url = f"{url}?connectionTimeZone={zone}"
        channels.append(box.channel(f"c{name}", db.reader("SELECT a FROM v", **ONE_POLL)))
    db.url = url + "?connectionTimeZone=NOWHERE"
    with mock.patch.dict(os.environ, TZ="EST5"), without_jvm():
        box.serve(*channels, box.channel("unknown", destination=db.writer("DELETE FROM v")))
    for channel in channels:
        box.wait_for(channel.stem, sent=1)
        expect(rows(box, channel.stem), [{"a": "2026-01-02 12:00:00.0"}])
    box.send("unknown", b"x")
    assert "is unknown" in str(last_destination(box, "unknown")["errors"])


def refuses_plain_text_and_local_files(box, db):
    db.fill(1)
    (box.folder / "local").write_text("2\t2\n")
    writers = {
        "TLS": db.writer("UPDATE t SET done = 1", url=db.url + "?sslMode=REQUIRED"),
        "infile": db.writer(f"LOAD DATA LOCAL INFILE '{box.folder}/local' INTO TABLE t"),
    }
    box.serve(*(box.channel(reason, destination=writer) for reason, writer in writers.items()))
    for reason in writers:
        box.send(reason, b"x")
        errors = last_destination(box, reason)["errors"]
        assert reason in str(errors), errors
    expect(db.marked(), [])


@check
def mariadb_verifies_tls(box):
    verifies_tls(box, MariaDb)


register(
    MariaDb,
    reconnects,
    binds_numbers_as_numbers,
    calls_routines,
    formats_values_like_jdbc,
    binds_the_times_that_it_read,
    binds_a_local_time,
    reads_the_zones_of_java,
    refuses_plain_text_and_local_files,
)

if __name__ == "__main__":
    sys.exit(main(__doc__, rows=6000, kills=2))
