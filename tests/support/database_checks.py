# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that the Database Reader and Writer must pass on every kind of database."""

import contextlib
import json
import os
import sqlite3
import subprocess
import xml.etree.ElementTree as ET
from unittest import mock

from certificates import Authority, tls_plugin
from harness import FAST_POLLING, QUEUED, check, expect, plugins, until

PASSWORD = "s3cr;et"
HOSTILE = "O'Zoë\\'); -- ? <&> \U0001f600\r\n" + "x" * 9000
ONE_POLL = {"pollOnStart": True, "pollingFrequency": 2147483647}
UNREAD = "SELECT id FROM t WHERE done = 0 ORDER BY id"
MARK_EACH = {"updateMode": 3, "update": "UPDATE t SET done = done + 1 WHERE id = ${id}"}


class Database:
    """A subclass starts an empty database, sets `url`, and has sql(), which returns output lines."""

    binary, timestamp, schema = "BLOB", "TIMESTAMP(6)", ""
    settings = {"username": "lab", "password": PASSWORD}

    def numbers(self, count):
        """Returns a table whose column n runs from 1 to `count`."""
        return f"(WITH RECURSIVE s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < {count}) SELECT n FROM s) numbers"

    def fill(self, count):
        self.sql("CREATE TABLE t (id INTEGER PRIMARY KEY, done INTEGER)")
        self.sql(f"INSERT INTO t SELECT n, 0 FROM {self.numbers(count)}")

    def marked(self):
        return [int(n) for n in self.sql("SELECT id FROM t WHERE done > 0 ORDER BY id")]

    def reader(self, select, **others):
        return (
            "Database Reader",
            "DatabaseReceiver",
            {"url": self.url, "select": select, "retryCount": 0}
            | self.settings
            | FAST_POLLING
            | others,
        )

    def writer(self, query, **others):
        return (
            "Database Writer",
            "DatabaseDispatcher",
            {"url": self.url, "query": query} | self.settings | others,
        )


class Sqlite(Database):
    def __init__(self, box):
        self.file = box.folder / "lab.db"
        self.url = f"jdbc:sqlite:{self.file}?busy_timeout=60000"

    def sql(self, statement):
        with contextlib.closing(
            sqlite3.connect(self.file, timeout=60, isolation_level=None)
        ) as connection:
            return [str(row[0]) for row in connection.execute(statement)]


def output(*command):
    result = subprocess.run(command, capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
    return result.stdout.splitlines()


def rows(box, channel):
    texts = (
        m["connectorMessages"][0]["content"]["raw"]["text"] for m in box.engine.messages(channel)
    )
    return [{column.tag: column.text or "" for column in ET.fromstring(text)} for text in texts]


def last_destination(box, channel):
    return box.engine.messages(channel)[-1]["connectorMessages"][-1]


def keeps_values(box, db):
    db.sql(
        f"CREATE TABLE v (id BIGINT, a TEXT, b TEXT, c TEXT, d {db.binary}, e {db.timestamp}, f DECIMAL(9, 3), done INTEGER)"
    )
    insert = "INSERT INTO v VALUES (${id}, ${message.rawData}, ${none}, ${null}, 'bytes', ${time}, 1.125, 0 /* it's ${old} */ -- , ${old}\n); "
    step = "$c('id', '9007199254740993'); $c('none', ''); $c('null', null); $c('time', '2026-01-02 03:04:05.123456');"
    update = "UPDATE v SET done = 1 WHERE id = ${ID} AND a = ${a} AND d = ${d} AND e = ${e}"
    box.serve(
        box.channel("in", destination=db.writer(insert, **QUEUED), step=step),
        box.channel(
            "quoted", destination=db.writer("INSERT INTO v (a) VALUES ('${message.rawData}')")
        ),
        box.channel(
            "out",
            source=db.reader(
                "SELECT * FROM v WHERE done = 0",
                updateMode=3,
                update=update,
                cacheResults=False,
                fetchSize=1,
            ),
        ),
    )
    box.send("in", HOSTILE.encode())
    box.wait_for("in", sent=1)
    until(lambda: db.sql("SELECT done FROM v") == ["1"], "the update")
    expect(
        rows(box, "out"),
        [
            {
                "id": "9007199254740993",
                "a": HOSTILE,
                "b": "",
                "d": "bytes",
                "e": "2026-01-02 03:04:05.123456",
                "f": "1.125",
                "done": "0",
            }
        ],
    )
    assert PASSWORD not in str(box.engine.messages("in"))
    box.send("quoted", b"x")
    box.wait_for("quoted", error=1)


def generates_statements(box, db):
    db.sql("CREATE TABLE copied (id INTEGER, done INTEGER)")
    db.fill(3)
    step = "$c('id', String(/<id>(\\d+)/.exec(msg)[1]));"
    file = box.channel("c", db.reader("", **ONE_POLL), db.writer(""), step)
    millrace, data = box.options.millrace, ("--data-dir", box.data)
    output(millrace, "import", file, *data)

    def act(connector, *arguments):
        return output(
            millrace,
            "connector-action",
            "--channel",
            "c",
            "--connector",
            connector,
            *arguments,
            *data,
        )

    assert "Connected" in act("1", "test-connection")[0]
    act("0", "generate-select", db.schema + "t", "id,done", "--save")
    act("1", "generate-insert", db.schema + "copied", "id", "--save")
    box.serve(options=["--deploy-all"])
    box.wait_for("c", sent=3)
    expect(db.sql("SELECT id FROM copied ORDER BY id"), ["1", "2", "3"])


def fetches_sample_rows(box, db):
    db.fill(12)
    data = "--data-dir", box.data

    def fetch(select):
        file = box.channel("c", db.reader(select, **MARK_EACH), db.writer(""))
        output(box.options.millrace, "import", "--replace", file, *data)
        action = "connector-action", "--channel", "c", "--connector", "0", "fetch-sample-rows"
        done = subprocess.run([box.options.millrace, *action, *data], capture_output=True)
        return (done.stdout + done.stderr).decode()

    said = fetch("SELECT * FROM t WHERE done = 0 ORDER BY id")
    assert said.count("<done>0</done>") == 10 and "<id>10</id>" in said, said
    assert "no rows" in fetch("SELECT id FROM t WHERE done = 1")
    for change in "UPDATE t SET done = 1 RETURNING id", "SELECT 1; DELETE FROM t":
        assert "changes nothing" in fetch(change), change
    expect(db.sql("SELECT COUNT(*) FROM t WHERE done = 0"), ["12"])


def serves_scripts(box, db):
    db.fill(2)
    connect = f"var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');"
    select = (
        f"{connect} try {{ return db.executeCachedQuery('{UNREAD}'); }} finally {{ db.close(); }}"
    )
    update = connect + """db.setAutoCommit(false); db.executeUpdate('DELETE FROM t'); db.rollback();
        for each (var row in results.toArray()) db.executeUpdate('UPDATE t SET done = ? WHERE id = ?', [1, row.get('ID')]);
        db.commit(); db.executeUpdate('DELETE FROM t'); db.close();"""
    box.serve(
        box.channel(
            "c",
            db.reader(select, useScript=True, aggregateResults=True, updateMode=2, update=update),
        )
    )
    until(lambda: db.marked() == [1, 2], "the update")
    box.engine.stop()
    expect((len(rows(box, "c")), db.marked()), (1, [1, 2]))


def loses_no_row_when_killed(box, db):
    kills = box.options.kills
    count = 60 * kills
    db.fill(count)
    channels = [
        box.channel("c", db.reader(UNREAD, **MARK_EACH), step="java.lang.Thread.sleep(10);")
    ]
    for _ in range(kills):
        before = len(db.marked())
        box.serve(*channels)
        channels = []
        until(lambda: len(db.marked()) > before or before == count, "progress")
        box.kill()
        assert set(db.marked()) <= {
            int(row["id"]) for row in rows(box, "c")
        }, "a marked row has no message"
    box.serve()
    until(lambda: len(db.marked()) == count, "all rows")
    ids = [int(row["id"]) for row in rows(box, "c")]
    expect((sorted(set(ids)), ids), (list(range(1, count + 1)), sorted(ids)))
    assert len(ids) <= count + kills, f"{len(ids) - count} duplicates"


def streams_a_large_result(box, db):
    count = box.options.rows
    db.fill(1)
    select = f"SELECT n, '{'x' * 400}' AS filler FROM {db.numbers(count)} ORDER BY n"
    step = "if (/<n>(\\d+)/.exec(msg)[1] == Number($gc('n')) + 1) $gc('n', String(Number($gc('n')) + 1));"
    source = db.reader(select, updateMode=2, update="UPDATE t SET done = ${n}", **ONE_POLL)
    box.serve(box.channel("c", source, step=step, settings={"messageStorageMode": "DISABLED"}))
    until(db.marked, "the end of the poll", 90 + count / 200)
    expect(db.sql("SELECT done FROM t"), [str(count)])
    print(f"     {count} rows, peak {box.peak_megabytes():.0f} MB")
    assert box.peak_megabytes() < 200


def without_jvm():
    """Makes the engines that start in this context use the built-in drivers for scripts too."""
    return mock.patch.dict(os.environ, JAVA_HOME="/nonexistent")


def calls_routines(box, db):
    """`db.routines` creates note(n), which adds a row to t, twice(n), and o(OUT a, n, INOUT b, OUT d)."""
    db.fill(1)
    for routine in db.routines:
        db.sql(routine)
    step = f"""var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');
        var T = java.sql.Types, c = db.getConnection(), o = c.prepareCall('{{call o(?, ?, ?, ?)}}');
        o.registerOutParameter(1, T.DECIMAL); o.setInt(2, 3); o.setString(3, 'a?');
        o.registerOutParameter(3, T.VARCHAR); o.registerOutParameter(4, T.DATE); o.execute();
        var f = c.prepareCall('{{? = call twice(?)}}'); f.registerOutParameter(1, T.INTEGER); f.setInt(2, 21); f.execute();
        var r = db.executeCachedQuery("SELECT {{fn ucase({{fn concat('{{d a,', 'b}}')}})}}, {{d '2026-01-02'}} "
            + "WHERE 'a%' LIKE 'a!%' {{escape '!'}}"); r.next();
        $c('out', [o.getObject(1) + 1, o.getString(3), o.getObject(4).getDate(), f.getInt(1), r.getString(1), r.getString(2)].join('|'));
        db.close();"""
    writer = db.writer("{call note(${message.rawData})}", url=db.usual_url)
    with without_jvm():
        box.serve(box.channel("c", destination=writer, step=step))
    box.send("c", b"7")
    result = last_destination(box, "c")
    assert result["status"] == "SENT", result
    expect(result["maps"]["channel"]["out"], "2.5|a?!|2|42|{D A,B}|2026-01-02")
    expect(db.marked(), [7])


def selected(box, db, cases):
    """Expects each case, a query and its parameters as script text, to select the given text."""
    calls = ",".join(f"first({json.dumps(sql)}, [{values}])" for sql, values, _ in cases)
    step = f"""var db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');
        var int = (n) => new java.lang.Integer(n);
        function first(sql, values) {{
            var r = db.executeCachedQuery(sql, values);
            return r.next() ? String(r.getString(1)) : 'no row';
        }}
        var all = () => [{calls}], committed = all();
        db.close();
        db = DatabaseConnectionFactory.createDatabaseConnection('', '{db.url}', 'lab', '{PASSWORD}');
        db.setAutoCommit(false);
        $c('out', JSON.stringify([committed, all(), all()])); db.close();"""
    with without_jvm():
        box.serve(box.channel("selected", step=step))
    box.send("selected", b"x")
    source = box.engine.messages("selected")[0]["connectorMessages"][0]
    assert "out" in source["maps"]["channel"], source["errors"]
    expect(json.loads(source["maps"]["channel"]["out"]), [[case[2] for case in cases]] * 3)


def binds_numbers_as_numbers(box, db):
    cases = [
        ("SELECT CAST(3450 / ? AS DECIMAL(3, 2))", "1000", "3.45"),
        ("SELECT 'yes' WHERE ? > ?", "10, 9", "yes"),
        ("SELECT 'yes' WHERE ? BETWEEN 70 AND 99", "85.5", "yes"),
        ("SELECT 'yes' WHERE ? AND NOT ?", "true, false", "yes"),
        ("SELECT greatest(?, ?)", "int(10), int(9)", "10"),
        ("SELECT substring('abcde', ?, ?)", "int(2), int(3)", "bcd"),
    ]
    selected(box, db, cases)


def reconnects(box, db):
    db.fill(1)
    box.serve(
        box.channel(
            "in", destination=db.writer("INSERT INTO t VALUES (${message.rawData}, 0)", **QUEUED)
        ),
        box.channel("out", db.reader(UNREAD, **MARK_EACH)),
    )
    for n in 2, 3:
        box.send("in", b"%d" % n)
        until(lambda: len(db.marked()) == n, f"row {n}")
        box.wait_for("in", sent=n - 1)
        db.disconnect_clients()


def verifies_tls(box, start):
    """`start` takes the sandbox, a Certificate and the Authority whose clients it requires."""
    ca, stranger = Authority(box.folder), Authority(box.folder, "stranger")
    db = start(box, ca.issue("server", hosts=["localhost"]), ca)
    for certificate in ca, stranger, ca.issue("lab"):
        certificate.install(box.options.millrace, box.data)
    named = db.url.replace("127.0.0.1", "localhost")
    cases = {
        "good": (named, "lab", "ca"),
        "untrusted": (named, "lab", "stranger"),
        "wrong_host": (db.url, "lab", "ca"),
        "anonymous": (named, "", "ca"),
    }
    files = []
    for name, (url, local, trusted) in cases.items():
        plugins = ET.fromstring(
            f"<pluginProperties>{tls_plugin(local, [trusted])}</pluginProperties>"
        )
        writer = db.writer(
            "SELECT 1", url=url, pluginProperties=plugins, queueEnabled=True, sendFirst=True
        )
        files.append(box.channel(name, destination=writer))
    box.serve(*files)
    for name in cases:
        box.send(name, b"x")
        result = last_destination(box, name)
        assert result["status"] == ("SENT" if name == "good" else "QUEUED"), (name, result)
        assert name == "good" or any(
            word in str(result) for word in ("certificate", "SSL", "denied")
        ), result


def gives_up_only_refused_values(box, db):
    settings = QUEUED | plugins(GiveUp={"refusals": 1})
    writer = db.writer("INSERT INTO g VALUES (${message.rawData})", **settings)
    box.serve(box.channel("in", destination=writer))
    box.send("in", b"1")
    until(lambda: last_destination(box, "in")["sendAttempts"] > 1, "a retry without the table")

    db.sql("CREATE TABLE g (id INTEGER PRIMARY KEY)")
    box.send_all("in", ["1", "no number", "2"])
    box.wait_for("in", sent=2, error=2, queued=0)
    expect(db.sql("SELECT id FROM g ORDER BY id"), ["1", "2"])


def register(start, *extra):
    """Registers the common checks and `extra` ones for the Database subclass `start`."""
    for function in (
        keeps_values,
        gives_up_only_refused_values,
        generates_statements,
        fetches_sample_rows,
        serves_scripts,
        loses_no_row_when_killed,
        streams_a_large_result,
        *extra,
    ):

        def run(box, function=function):
            function(box, start(box))

        run.__name__ = f"{start.__name__.lower()}_{function.__name__}"
        check(run)
