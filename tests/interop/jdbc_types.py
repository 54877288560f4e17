#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: postgresql mariadb-server-core mariadb-client-core default-jre-headless librhino-java maven
# packages: libpostgresql-jdbc-java libmariadb-java libxerial-sqlite-jdbc-java
"""Compares the values of each column type with those that the database's JDBC driver gives.

Every value passes through a script, a Database Reader with its post-process SQL, and a Database
Writer. Rhino makes the same calls on the real driver. data/jdbc_differences.txt lists the results
that are meant to differ.
"""

import fnmatch
import json
import os
import pathlib
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import ONE_POLL, PASSWORD, Sqlite, last_destination, output, without_jvm
from database_servers import MariaDb, Postgres
from harness import check, expect, main, maven_classpath, program, until

DATA = pathlib.Path(__file__).resolve().parent / "data"
JARS = "/usr/share/java/"
os.environ["TZ"] = "America/New_York"
REPEATED, SKIPPED = "2026-11-01 01:30:00", "2026-03-08 02:30:00"

# Each type has the families of its probes and its values. NULL is added to all.
TEXTS = ["''", "' a '", "'Zoë <&> \U0001f600'", "'007'"]
LONGS = ["0", "5", "-9007199254740992", "9223372036854775807"]
DECIMALS = ["1.50", "0", "-0.00000001", "10", "12345678901234567890.12345678"]
DOUBLES = ["0.1", "3", "-1e10", "12345678.5", "0.0001", "1.7976931348623157e308", "1e-300"]
DATES = ["'2026-01-02'", "'1900-01-01'", "'1000-01-01'", "'9999-12-31'"]
TIMES = ["'03:04:05'", "'00:00:00'", "'23:59:59.999999'"]
STAMPS = ["'2026-01-02 03:04:00'", "'2026-07-02 03:04:05.123456'", f"'{REPEATED}'"]
EXTREME_STAMPS = [f"'{SKIPPED}'", "'1969-12-31 23:59:59.5'", "'9999-12-31 23:59:59.999999'"]
COMMON = {
    "SMALLINT": ("number", ["-32768", "32767"]),
    "INTEGER": ("number", ["-2147483648", "0", "2147483647"]),
    "BIGINT": ("number", LONGS),
    "DECIMAL(5,2)": ("number", ["1.50", "-999.99", "0"]),
    "DECIMAL(28,8)": ("number", DECIMALS),
    "DOUBLE PRECISION": ("number", DOUBLES),
    "CHAR(12)": ("text", TEXTS),
    "VARCHAR(20)": ("text", TEXTS),
    "TEXT": ("text", TEXTS),
    "BOOLEAN": ("boolean", ["TRUE", "FALSE"]),
    "DATE": ("time", DATES),
    "TIME(6)": ("time", TIMES),
}
POSTGRES = COMMON | {
    "NUMERIC": ("number", ["2.5", "100", "1e30", "'NaN'"]),
    "REAL": ("number", ["0.1", "2.5", "3.4e38", "'Infinity'"]),
    "MONEY": ("number", ["1.50"]),
    "BIT(1)": ("boolean", ["B'1'", "B'0'"]),
    "DATE": ("time", [*DATES, "'0001-01-01'", "'infinity'"]),
    "TIMETZ": ("time", ["'03:04:05+01'"]),
    "TIMESTAMP": ("time timestamp", [*STAMPS, *EXTREME_STAMPS, "'0001-01-01'", "'infinity'"]),
    "TIMESTAMPTZ": (
        "time timestamp",
        [*STAMPS[:2], "'2026-11-01 05:30Z'", "'2026-11-01 06:30:00.000001Z'", "'1900-01-02 0:0Z'"],
    ),
    "BYTEA": ("binary", ["''", "'text'", r"'\x00ff80'"]),
    "UUID": ("text", ["'123e4567-e89b-12d3-a456-426614174000'"]),
}
MARIADB = COMMON | {
    "TINYINT": ("number", ["-128", "127"]),
    "MEDIUMINT": ("number", ["-8388608"]),
    "INT UNSIGNED": ("number", ["1", "4294967295"]),
    "BIGINT UNSIGNED": ("number", ["1", "18446744073709551615"]),
    "FLOAT": ("number", ["0.1", "2.5", "3.4e38"]),
    "BIT(1)": ("boolean", ["1", "0"]),
    "BIT(8)": ("binary", ["65"]),
    "YEAR": ("time", ["2026", "1901"]),
    "DATETIME": ("time timestamp", [STAMPS[0], STAMPS[2]]),
    "DATETIME(6)": ("time timestamp", [*STAMPS, *EXTREME_STAMPS, "'1000-01-01'"]),
    "TIMESTAMP(6) NULL": ("time timestamp", [*STAMPS, "'2038-01-18 00:00:00'"]),
    "ENUM('a','b')": ("text", ["'b'"]),
    "VARBINARY(9)": ("binary", ["''", "'text'", "x'00ff80'"]),
    "BLOB": ("binary", ["''", "'text'", "x'00ff80'"]),
}
SQLITE = COMMON | {
    "TIMESTAMP": ("text", [*STAMPS, f"'{SKIPPED}'"]),
    "DATE": ("text", DATES),
    "TIME(6)": ("text", TIMES),
    "BLOB": ("binary", ["x''", "x'74657874'", "x'00ff80'"]),
}


def create_tables(db, types):
    """Returns the name, probes and values of a new table for each type."""
    tables = []
    for declared, (families, values) in types.items():
        name = "t_" + "_".join("".join(c if c.isalnum() else " " for c in declared.lower()).split())
        values = [*values, "NULL"]
        tables.append({"name": name, "families": families.split(), "values": values})
        db.sql(f"CREATE TABLE {name} (id INTEGER, v {declared}, done INTEGER)")
        db.sql(
            f"INSERT INTO {name} VALUES " + ",".join(f"({i}, {v}, 0)" for i, v in enumerate(values))
        )
        for copy in "jdbc", "ours":
            db.sql(f"CREATE TABLE {name}_{copy} (id INTEGER, v {declared})")
    return tables


def written(db, tables, copy):
    """Returns what a writer stored, in the database's own words."""
    results = {}
    for table in tables:
        name = table["name"]
        results |= {f"{name} {i} writer": "refused" for i in range(len(table["values"]))}
        ids = db.sql(f"SELECT id FROM {name}_{copy} ORDER BY id")
        texts = db.sql(f"SELECT {db.quoted} FROM {name}_{copy} ORDER BY id")
        results |= {f"{name} {i} writer": text for i, text in zip(ids, texts, strict=True)}
    return results


def of_jdbc(box, db, tables, driver, jar):
    script = box.folder / "reference.js"
    script.write_text(
        (DATA / "jdbc_reference.js").read_text()
        + (DATA / "jdbc_probes.js").read_text()
        + f"var db = connect('{driver}', '{db.url}', 'lab', '{PASSWORD}');"
        + f"var tables = {json.dumps(tables)}, results = probeTables(db, tables);"
        + "pollTables(db, tables, results); print(JSON.stringify(results));"
    )
    lines = output(
        program("java"),
        "--add-exports=java.sql.rowset/com.sun.rowset=ALL-UNNAMED",
        "-Dfile.encoding=UTF-8",
        "-Dstdout.encoding=UTF-8",
        "-cp",
        f"{JARS}rhino.jar:{jar}",
        "org.mozilla.javascript.tools.shell.Main",
        *"-version 200 -opt -1".split(),
        script,
    )
    return json.loads(lines[-1]) | written(db, tables, "jdbc")


def of_script(box, db, tables, driver, name):
    step = (
        (DATA / "jdbc_probes.js").read_text()
        + "var db = DatabaseConnectionFactory.createDatabaseConnection("
        + f"'{driver}', '{db.url}', 'lab', '{PASSWORD}');"
        + f"$c('results', JSON.stringify(probeTables(db, {json.dumps(tables)}))); db.close();"
    )
    box.serve(box.channel(name, step=step))
    box.send(name, b"x")
    source = box.engine.messages(name)[0]["connectorMessages"][0]
    assert "results" in source["maps"]["channel"], source["errors"]
    return json.loads(source["maps"]["channel"]["results"])


def of_connectors(box, db, tables):
    # The message cannot be parsed as XML if it has a NUL character.
    step = r"""var v = /<v(?:\/>|>([^<]*))/.exec(msg), named = {lt: '<', gt: '>', amp: '&'};
        $c('id', /<id>(\d+)/.exec(msg)[1]);
        $c('text', v && (v[1] || '').replace(/&(#?)(\w+);/g,
            (all, isNumber, name) => isNumber ? String.fromCodePoint(Number('0' + name)) : named[name]));"""
    channels = []
    for name in (table["name"] for table in tables):
        update = f"UPDATE {name} SET done = 1 WHERE id = ${{id}} AND (v = ${{v}} OR v IS NULL)"
        reader = db.reader(
            f"SELECT id, v FROM {name} ORDER BY id", updateMode=3, update=update, **ONE_POLL
        )
        writer = db.writer(f"INSERT INTO {name}_ours VALUES (${{id}}, ${{text}})")
        channels.append(box.channel(name, reader, writer, step))
    box.serve(*channels)
    for table in tables:
        box.wait_for(table["name"], received=len(table["values"]))
    box.engine.stop()
    results = written(db, tables, "ours")
    for name in (table["name"] for table in tables):
        for i, message in enumerate(box.engine.messages(name)):
            results[f"{name} {i} reader"] = message["connectorMessages"][0]["maps"]["channel"][
                "text"
            ]
        for i, done in enumerate(db.sql(f"SELECT done FROM {name} ORDER BY id")):
            results[f"{name} {i} postProcess"] = int(done)
    return results


def compare(label, tables, ours, theirs):
    """Fails unless exactly those results differ that jdbc_differences.txt lists for `label`."""
    patterns = [
        line.split(None, 1)[1]
        for line in (DATA / "jdbc_differences.txt").read_text().splitlines()
        if line.startswith("    ") and label in line.split()[0].split(",")
    ]
    values = {f"{t['name']} {i}": value for t in tables for i, value in enumerate(t["values"])}
    differing, unexpected, unused = 0, [], set(patterns)
    for key, expected in theirs.items():
        if ours.get(key) == expected:
            continue
        differing += 1
        table, row, probe = key.split()
        case = f"{table[2:]} {values[f'{table} {row}']} {probe}"
        listed = {pattern for pattern in patterns if fnmatch.fnmatchcase(case, pattern)}
        unused -= listed
        if not listed:
            unexpected.append(f"{case}: {ours.get(key)!r:.80}, with JDBC {expected!r:.80}")
    print(
        f"     {label}: {len(theirs)} compared, {differing} differ, {len(unexpected)} unexpectedly"
    )
    return unexpected + [f"no difference: {pattern}" for pattern in sorted(unused)]


def use_workspace_with(box, jar):
    box.data = box.folder / "with-driver"
    (box.data / "custom-lib").mkdir(parents=True)
    box.data.chmod(0o700)
    shutil.copy(jar, box.data / "custom-lib")


def compare_all(box, label, db, types, driver, jar):
    tables = create_tables(db, types)
    theirs = of_jdbc(box, db, tables, driver, jar)
    of_scripts = {
        k: v for k, v in theirs.items() if k.split()[2] not in ("reader", "writer", "postProcess")
    }
    with without_jvm():
        ours = of_script(box, db, tables, driver, "built-in") | of_connectors(box, db, tables)
    problems = compare(label, tables, ours, theirs)

    use_workspace_with(box, jar)
    ours = of_script(box, db, tables, driver, "jvm")
    problems += compare(label + "-on-jvm", tables, ours, of_scripts)
    assert not problems, "\n" + "\n".join(problems)


@check
def postgresql(box):
    db = Postgres(box)
    db.url += "?stringtype=unspecified"  # The writer's text fits no other column without it.
    db.quoted = "quote_nullable(v)"
    compare_all(box, "postgresql", db, POSTGRES, "org.postgresql.Driver", JARS + "postgresql.jar")


@check
def mariadb(box):
    db = MariaDb(box)
    db.url, db.quoted = db.url.replace("mysql", "mariadb"), "hex(concat(v))"
    jar = JARS + "mariadb-java-client.jar"
    compare_all(box, "mariadb", db, MARIADB, "org.mariadb.jdbc.Driver", jar)


@check
def mysql(box):
    """Uses the driver that OIE ships, which Debian does not have."""
    db = MariaDb(box)
    db.quoted = "hex(concat(v))"
    jar = maven_classpath(["com.mysql:mysql-connector-j:8.2.0"])
    compare_all(box, "mysql", db, MARIADB, "com.mysql.cj.jdbc.Driver", jar)


@check
def another_driver_does_not_stand_in(box):
    """MariaDB's driver 2 accepts these URLs, but ignores that they ask for TLS."""
    url = MariaDb(box).url + "?sslMode=REQUIRED"
    own_url = url.replace("mysql", "mariadb").replace("REQUIRED", "trust")
    settings = [["com.mysql.cj.jdbc.Driver", url], ["", url], ["org.mariadb.jdbc.Driver", own_url]]
    use_workspace_with(box, JARS + "mariadb-java-client.jar")
    step = f"""new java.util.zip.Adler32(); // Needs the JVM.
        $c('out', {settings}.map(function(each) {{
            try {{
                DatabaseConnectionFactory.createDatabaseConnection(each[0], each[1], 'lab', '{PASSWORD}').close();
                return 'connected';
            }} catch (e) {{
                return /TLS|SSL/.test(e) ? 'refused' : e;
            }}
        }}).join());"""
    box.serve(box.channel("c", step=step))
    box.send("c", b"x")
    expect(last_destination(box, "c")["maps"]["channel"]["out"], "refused,refused,refused")


@check
def abandoned_connections_end(box):
    """A statement in a Java map keeps its connection. The others hold a lock when the script fails."""
    for db, driver, sessions in (
        (Postgres(box), "org.postgresql.Driver", "pg_stat_activity WHERE client_addr IS NOT NULL"),
        (
            MariaDb(box),
            "org.mariadb.jdbc.Driver",
            "information_schema.processlist WHERE host LIKE '%:%'",
        ),
    ):
        db.sql("CREATE TABLE v (a INTEGER)")
        count = f"SELECT count(*) FROM {sessions}"
        others = int(db.sql(count)[0])
        step = f"""new java.util.zip.Adler32(); // Needs the JVM.
            var open = () => DatabaseConnectionFactory.createDatabaseConnection('{driver}', '{db.url}', 'lab', '{PASSWORD}');
            if ($gc('kept'))
                return $gc('kept').get('s').executeUpdate('INSERT INTO v VALUES (1)') > 0;
            $gc('kept', java.util.Collections.singletonMap('s', open().getConnection().createStatement()));
            var db = open(), real = open().getConnection();
            db.setAutoCommit(false); db.executeUpdate('INSERT INTO v VALUES (2)');
            real.setAutoCommit(false); real.createStatement().executeUpdate('INSERT INTO v VALUES (3)');
            throw 'abandoned';"""
        box.serve(box.channel(driver, step=step))
        box.send(driver, b"x")
        errors = box.engine.messages(driver)[0]["connectorMessages"][0]["errors"]
        assert "abandoned" in errors["processing"], errors
        until(lambda: int(db.sql(count)[0]) == others + 1, "one session")
        box.send(driver, b"x")
        expect(db.sql("SELECT a FROM v"), ["1"])
        box.engine.stop()


@check
def sqlite(box):
    db = Sqlite(box)
    db.quoted = "quote(v)"
    compare_all(box, "sqlite", db, SQLITE, "org.sqlite.JDBC", JARS + "sqlite-jdbc.jar")


if __name__ == "__main__":
    sys.exit(main(__doc__))
