#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: postgresql odbc-postgresql openssl
"""Tests the Database Reader and Writer on PostgreSQL, directly and through ODBC."""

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
    reconnects,
    register,
    selected,
    verifies_tls,
    without_jvm,
)
from database_servers import Postgres
from harness import check, expect, main, until


class Odbc(Postgres):
    schema = "public."

    def __init__(self, box):
        super().__init__(box)
        os.environ["ODBCSYSINI"] = str(box.folder)
        # The second name lets this driver stand in for that of SQL Server.
        (box.folder / "odbcinst.ini").write_text(
            "[PostgreSQL]\nDriver=psqlodbcw.so\n[FreeTDS]\nDriver=psqlodbcw.so\n"
        )
        (box.folder / "odbc.ini").write_text(
            f"[lab]\nDriver=PostgreSQL\nServername=127.0.0.1\nPort={self.port}\nDatabase=postgres\nUseDeclareFetch=1\n"
        )
        self.url = "jdbc:odbc:lab"


def commits_several_statements_together(box, db):
    db.fill(1)
    query = "UPDATE t SET done = done + length(concat(${message.rawData})); INSERT INTO t VALUES (${message.rawData}, 0)"
    box.serve(
        box.channel("c", destination=db.writer(query)),
        box.channel("open", destination=db.writer("BEGIN; DELETE FROM t")),
    )
    box.send("open", b"x")
    box.wait_for("open", error=1)
    for content in b"22", b"1":
        box.send("c", content)
    box.wait_for("c", sent=1, error=1)
    expect(db.sql("SELECT id, done FROM t ORDER BY id"), ["1|2", "22|0"])


def too_many_values_leave_the_connection_open(box, db):
    db.fill(1)
    step = f"""var db = DatabaseConnectionFactory.createDatabaseConnection(
            '', '{db.url}', 'lab', '{PASSWORD}');
        function update(count) {{
            var values = new java.util.ArrayList(), marks = [];
            for (var i = 0; i < count; i++) {{ values.add('1'); marks.push('?'); }}
            db.executeUpdate('UPDATE t SET done = done + 1 WHERE id IN (' + marks + ')', values);
        }}
        db.setAutoCommit(false);
        update(1);
        try {{ update(65536); }} catch (e) {{ if (/at most 65535/.test(e)) update(40000); }}
        db.commit();
        db.close();"""
    box.serve(box.channel("c", step=step))
    box.send("c", b"x")
    box.wait_for("c", sent=1)
    expect(db.sql("SELECT done FROM t"), ["2"])


def keeps_types(box, db):
    """Both rows have the same local time. See jdbc_types.py for all types."""
    db.sql(
        "CREATE TABLE v (k TIMESTAMPTZ, dose DECIMAL(5, 2), born DATE, done INTEGER DEFAULT 0);"
        "INSERT INTO v VALUES ('2026-11-01 05:30:00.000001Z', 1.5, '1980-02-29'),"
        "('2026-11-01 06:30:00.000001Z', 10, NULL)"
    )
    connect = f"var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');"
    select = "SELECT k FROM v ORDER BY k"
    step = f"""{connect} var r = db.executeCachedQuery('SELECT * FROM v ORDER BY k'); db.close();
        r.next(); var dose = r.getObject('dose'), born = r.getObject('born'); $c('k', r.getObject('k')); r.next();
        $c('r', r); $c('out', [dose + 1, dose > r.getObject('dose'), dose.doubleValue(),
            DateUtil.formatDate('yyyyMMdd', born), r.getObject('k').getTime() - $c('k').getTime()].join());"""
    by_sql = db.reader(
        select, updateMode=3, update="UPDATE v SET done = done + 1 WHERE k = ${k}", **ONE_POLL
    )
    by_script = db.reader(
        f"{connect} return db.executeCachedQuery('{select}');",
        update=connect
        + "db.executeUpdate('UPDATE v SET done = done + 10 WHERE k = ?', [resultMap.get('k')]);",
        useScript=True,
        updateMode=3,
        **ONE_POLL,
    )
    db.sql("CREATE TABLE log (line TEXT)")
    writer = db.writer(
        "INSERT INTO log VALUES (concat_ws(',', ${out}, ${k}, ${r.getString('dose')}))"
    )
    with mock.patch.dict(os.environ, TZ="America/New_York"), without_jvm():
        box.serve(box.channel("sql", by_sql), box.channel("script", by_script, writer, step))
    box.wait_for("sql", sent=2)
    box.wait_for("script", sent=2)
    box.engine.stop()
    expect(db.sql("SELECT done FROM v"), ["11", "11"])
    expect(
        db.sql("SELECT DISTINCT line FROM log"),
        ["2.5,false,1.5,19800229,3600000,2026-11-01 01:30:00.000001,10.00"],
    )


def binds_dates(box, db):
    """The second instant is the first of two with the same local time."""
    db.sql("CREATE TABLE v (id SERIAL, s VARCHAR(40), z TIMESTAMPTZ)")
    step = f"""var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');
        for each (var type in [java.util.Date, java.sql.Timestamp]) {{
            for each (var time in [120, 1793511000000])
                db.executeUpdate('INSERT INTO v (s, z) VALUES (?, ?)', [new type(time), new type(time)]);
            db.setAutoCommit(false);
        }}
        db.commit();"""
    with mock.patch.dict(os.environ, TZ="America/New_York"), without_jvm():
        box.serve(box.channel("c", step=step))
    box.send("c", b"x")
    expect(
        db.sql("SELECT s, (extract(epoch FROM z) * 1000)::bigint FROM v ORDER BY id"),
        [
            "1969-12-31 19:00:00.120|120",
            "2026-11-01 01:30:00.000|1793511000000",
            "1969-12-31 19:00:00.12-05|120",
            "2026-11-01 01:30:00-04|1793511000000",
        ],
    )


def binds_days_and_local_times(box, db):
    day, text = "java.sql.Date.valueOf('2026-07-02')", "'2026-07-02T03:04'"
    local = f"java.time.LocalDateTime.parse({text})"
    cases = [
        ("SELECT ?::text", day, "2026-07-02 -04"),
        ("SELECT ?::date", day, "2026-07-02"),
        ("SELECT ?::timestamp", day, "2026-07-02 00:00:00.0"),
        ("SELECT ?::timestamptz", day, "2026-07-02 00:00:00.0"),
        ("SELECT ?::text", local, "2026-07-02 03:04:00"),
        ("SELECT DATE '2026-07-02' < ?", local, "true"),
        ("SELECT ?::text", f"new java.lang.String({text})", "2026-07-02T03:04"),
    ]
    with mock.patch.dict(os.environ, TZ="America/New_York"):
        selected(box, db, cases)


def keeps_the_time_of_a_local_time(box, db):
    def local(time):
        return f"java.time.LocalDateTime.parse('2026-07-02T{time}')"

    cases = [
        ("SELECT 1 WHERE DATE '2026-07-02' < ?", local("03:04"), "1"),
        ("SELECT 1 WHERE DATE '2026-07-02' = ?", local("00:00"), "1"),
        (
            "SELECT 1 WHERE TIMESTAMP '2026-07-02 03:04:05.123456' = ?",
            local("03:04:05.123456"),
            "1",
        ),
    ]
    selected(box, db, cases)


def binds_a_local_time_as_the_named_type(box, db):
    step = f"""var c = java.sql.DriverManager.getConnection('{db.url}', 'lab', '{PASSWORD}');
        var s = c.prepareStatement("SELECT 1 WHERE DATE '2026-07-02' = ?");
        for (var value of [java.time.LocalDateTime.parse('2026-07-02T03:04'), '2026-07-02']) {{
            s.setObject(1, value, java.sql.Types.DATE);
            if (!s.executeQuery().next()) throw 'no row';
        }}
        c.close();"""
    with without_jvm():
        box.serve(box.channel("c", step=step))
    box.send("c", b"x")
    box.wait_for("c", sent=1)


def warns_once_of_money_and_bits(box, db):
    step = f"""var c = java.sql.DriverManager.getConnection('{db.url}', 'lab', '{PASSWORD}');
        var first = (value) => {{ var r = c.createStatement().executeQuery('SELECT ' + value); r.next(); return r; }};
        first('1.5::money').getString(1);
        first('1::bit').getString(1);
        first('1.5').getString(1);
        c.close();"""
    with without_jvm():
        box.serve(box.channel("c", step=step))
    for _ in range(2):
        box.send("c", b"x")
    expect((box.data / "serve.log").read_text().count("MONEY or BIT(1)"), 2)


def chooses_parameter_types(box, db):
    db.sql(
        "CREATE TABLE v (id INTEGER PRIMARY KEY, mrn TEXT, dose REAL, due DATE);"
        "INSERT INTO v VALUES (7, '123', 0.1, '2026-01-02')"
    )
    as_with_jdbc = [
        (
            "SELECT concat_ws(',', pg_typeof(?), pg_typeof(?), pg_typeof(?), pg_typeof(?))",
            "1, int(1), new java.lang.Long(1), true",
            "double precision,integer,bigint,boolean",
        ),
        ("SELECT json_build_array(?, ?, ?)", "'1', 1.5, true", '["1", 1.5, true]'),
        (
            "INSERT INTO v (id, mrn) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET mrn = excluded.mrn RETURNING mrn",
            "7.4, 123",
            "123",
        ),
        ("SELECT 1 FROM v WHERE id = ? / 2", "15", "no row"),
    ]
    # In OIE, these numbers can come from getInt(), getLong() or getFloat().
    of_other_classes = [
        ("SELECT due + ? FROM v", "7", "2026-01-09"),
        ("SELECT ?::text", "1234567890123456", "1234567890123456"),
        ("SELECT id FROM v WHERE dose IN (?)", "0.1", "7"),
        ("SELECT pg_typeof(id / ?) FROM v WHERE mrn = ?", "2, 123", "double precision"),
        ("SELECT due - ? || ' ' || id / ? FROM v", "1, 2", "2026-01-01 3.5"),
    ]
    db.sql("ALTER DATABASE postgres SET enable_seqscan = off")
    plan = "Index Scan using v_pkey on v"
    indexed = ("EXPLAIN (COSTS OFF) SELECT mrn FROM v WHERE id = ?", "7", plan)
    selected(box, db, [*as_with_jdbc, *of_other_classes, indexed])

    update = "UPDATE v SET due = due + ${id} WHERE id = ${id}"
    box.engine.stop()
    box.serve(
        box.channel("c", db.reader("SELECT id FROM v", updateMode=3, update=update, **ONE_POLL))
    )
    until(lambda: db.sql("SELECT due FROM v") == ["2026-01-09"], "the update")


def finds_the_driver_for_a_url(box, db):
    url = f"jdbc:sqlserver://127.0.0.1:{db.port};databaseName=postgres"
    box.serve(box.channel("c", destination=db.writer("SELECT 1", url=url)))
    box.send("c", b"x")
    box.wait_for("c", sent=1)


@check
def postgres_verifies_tls(box):
    verifies_tls(box, Postgres)


register(
    Postgres,
    reconnects,
    commits_several_statements_together,
    too_many_values_leave_the_connection_open,
    keeps_types,
    binds_dates,
    binds_days_and_local_times,
    binds_a_local_time_as_the_named_type,
    warns_once_of_money_and_bits,
    chooses_parameter_types,
    binds_numbers_as_numbers,
    calls_routines,
)
register(Odbc, reconnects, finds_the_driver_for_a_url, keeps_the_time_of_a_local_time)

if __name__ == "__main__":
    sys.exit(main(__doc__, rows=6000, kills=2))
