#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that no periodic query, and none on a message's path, scans a table that grows.

    query_plans.py --millrace BIN --shim libsql_log_shim.so [--only NAME]

The statements are those of a real run, and the plans are the databases' own. So a new statement or
table is covered without a change here. Each run is repeated after ANALYZE of its few rows.
"""

import json
import os
import pathlib
import re
import subprocess
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from database_checks import output
from driver import poll, reserve_port
from harness import FAST_POLLING, check, expect, option_parser, run_checks, until
from large_site import LargeSite
from postgres_server import Server, programs

# These grow only with the configuration.
SMALL_TABLES = (
    r"schema_version|configuration|channel|d_channels|(removed|indexed)_channels|channel_route"
    r"|d_msq?\d+|volume_(position|total)|broker_(sequence|destination|subscription)|sqlite_\w+|pg_\w+"
)
# These hold only what still waits, which the counts have to read.
BACKLOG_TABLES = r"outbound_document|as4_outbox|journal_rejected"
BURST = 60


def grows(table):
    return not re.fullmatch(f"{SMALL_TABLES}|{BACKLOG_TABLES}", table)


def shape(sql):
    """Returns a statement without its values."""
    value = r"('\w')|x?'[^']*'|qpsql\w+|(?<!as)\d+"  # A status decides which index applies.
    return re.sub(r"(N, ?)+N", "N", re.sub(value, lambda found: found[1] or "N", sql))


class Traffic:
    """Uses each store, and asks for everything that the engine or a window reads periodically."""

    def __init__(self, box):
        self.box, self.site, self.inbox = box, LargeSite(box), box.folder / "in"
        self.inbox.mkdir()
        reader = FAST_POLLING | {
            "host": self.inbox,
            "checkFileAge": False,
            "afterProcessingAction": "DELETE",
            "processBatch": True,
        }
        batches = box.channel(
            "batches",
            ("File Reader", "FileReceiver", reader),
            step="addAttachment('text', 'text/plain');",
            settings={
                "batchScript": "return reader.readLine();",
                "removeContentOnCompletion": True,
                "removeAttachmentsOnCompletion": True,
            },
        )
        box.serve(*self.site.files, batches)
        box.run("broker", "settings", f"port={reserve_port()}")
        box.run("document-types", "--save", "note", "--format", "text")
        box.run("broker", "status")  # The broker reads all of its messages once.

    def run_examples(self):
        for name in "broker", "as4":
            self.box.run("example", name)
        until(lambda: "ACKNOWLEDGED" in self.box.output("as4", "transfers"), "the receipt", pause=1)

    def run(self, count):
        box, site = self.box, self.site
        site.send(1, "FAIL")
        site.send(1, "WARN")
        site.send(count)
        box.files(["line\n" * count])[0].rename(self.inbox / "batch")
        box.run("publish", "--type", "note", *box.files(["text"] * count))
        until(lambda: not any(self.inbox.iterdir()), "the batch")

        box.run("stop", "--channel", "relay0", "--destination", "1")
        site.send(2)
        for command in "status", "queues", "volume", "prune":
            box.run(command, code=None)
        box.run("start", "--channel", "relay0", "--destination", "1")
        site.wait_for_delivery()
        box.engine.session.summaries("hub", limit=20)


def expect_no_scans(statements, scans):
    print(f"     {len(statements)} statements")
    for table in "d_mm", "d_ma", "batch_position", "broker_interest", "as4_transfer", "volume_":
        assert any(table in each for each in statements), f"the run has not used {table}"
    assert not scans, "\n" + "\n".join(f"{how}: {sql}" for sql, how in scans.items())


def ask_sqlite(file, statements):
    """Returns the rows of each statement, from the SQLite library that the engine uses.

    The tests' Python may bring another version, with another planner. Debian's uses the system's.
    """
    program = (
        "import json, sqlite3, sys\n"
        "database = sqlite3.connect(sys.argv[1], timeout=60)\n"
        "print(json.dumps([database.execute(sql).fetchall() for sql in json.load(sys.stdin)]))\n"
        "database.close()"
    )
    command = ["/usr/bin/python3", "-c", program, file]
    return json.loads(subprocess.check_output(command, input=json.dumps(statements), text=True))


def scans_on_sqlite(schema, sql, plan):
    """Returns the steps of a statement's plan that read all rows of a table that grows."""
    aliases = {
        alias: name for name, alias in re.findall(r"(?=\b(\w+) (\w)\b)", sql) if name in schema
    }
    steps = [row[3] for row in plan]
    for step in steps:
        found = re.match(r"(SCAN|SEARCH) (\w+)(?:.*INDEX (\w+))?", step)
        table = found and aliases.get(found[2], found[2])
        if table not in schema or not grows(table) or table == "journal_position":
            continue
        has_key = found[1] == "SEARCH" and not re.search("AUTOMATIC|ANY", step)
        has_partial_index = "WHERE" in schema.get(found[3], "")
        reads_first_rows = re.search(r"(DESC|_interest) LIMIT \d+$", sql) and len(steps) == 1
        if not (has_key or has_partial_index or reads_first_rows):
            yield step


@check
def sqlite(box):
    log = box.folder / "statements"
    box.enter_context(mock.patch.dict(os.environ, LD_PRELOAD=box.options.shim, SQL_LOG=str(log)))
    traffic = Traffic(box)
    log.write_bytes(b"")
    traffic.run_examples()
    traffic.run(3)
    statements = {
        shape(sql): sql
        for sql in log.read_text(errors="replace").split("\0")[:-1]
        if re.match("SELECT|INSERT|UPDATE|DELETE|WITH", sql)
    }

    database = box.data / "millrace.db"

    def find_scans():
        questions = ["SELECT name, coalesce(sql, '') FROM sqlite_master"]
        questions += ["EXPLAIN QUERY PLAN " + sql for sql in statements.values()]
        schema, *plans = ask_sqlite(database, questions)
        return {
            key: scan
            for (key, sql), plan in zip(statements.items(), plans, strict=True)
            for scan in scans_on_sqlite(dict(schema), sql, plan)
        }

    expect_no_scans(statements, find_scans())
    box.engine.stop()
    ask_sqlite(database, ["ANALYZE"])
    box.serve()
    poll(lambda: not find_scans(), pause=1)  # The engine discards the results of ANALYZE.
    expect_no_scans(statements, find_scans())


def scans_on_postgres(node, indexes, parent=""):
    """Like scans_on_sqlite(), for a node of a plan. `indexes` has their definitions by name."""
    kind = node["Node Type"]
    if kind == "Seq Scan" and grows(node["Relation Name"]):
        yield f"{kind} on {node['Relation Name']}"
    if definition := indexes.get(node.get("Index Name")):
        table, first_column = re.search(r"\.(\w+) USING \w+ \(\"?(\w+)", definition).groups()
        has_key = re.search(rf"\(\"?{first_column}\b", node.get("Index Cond", ""))
        if grows(table) and not (has_key or "WHERE" in definition or parent == "Limit"):
            yield f"{kind} of all of {node['Index Name']}"
    for child in node.get("Plans", []):
        yield from scans_on_postgres(child, indexes, kind)


@check
def postgres(box):
    if not programs():
        return print("     skipped: PostgreSQL is not installed")
    server = Server(box.folder)
    with open(server.home / "data/postgresql.conf", "a") as settings:
        print("shared_preload_libraries = auto_explain\nautovacuum = off", file=settings)
        print("auto_explain.log_min_duration = 0\nauto_explain.log_format = json", file=settings)
    server.start()
    box.callback(server.stop)
    url = f"postgresql://millrace@/postgres?host={server.home}"
    (box.data / "database").write_text(url)

    def ask(sql):
        return output(server.bin / "psql", "-XAtq", "-d", url, "-c", sql)

    traffic = Traffic(box)
    start = server.log.stat().st_size
    traffic.run(3)
    ask("ANALYZE")
    traffic.run_examples()
    traffic.run(BURST)
    box.engine.stop()

    text = server.log.read_bytes()[start:].decode()
    plans = [json.loads(each) for each in re.findall(r"(?ms)^\t\{$.*?^\t\}$", text)]
    indexes = dict(line.split("|") for line in ask("SELECT indexname, indexdef FROM pg_indexes"))
    executions = {}
    for plan in plans:
        found = list(scans_on_postgres(plan["Plan"], indexes))
        executions.setdefault(shape(plan["Query Text"]), []).append(found)

    # The writers keep their plans, so none may ever scan. Any other statement is planned anew each
    # time. It may read the whole index of a table of one page, if it has shown a better plan.
    scans = {}
    for sql, runs in executions.items():
        keeps_plan = "$N" in sql and not sql.startswith("PREPARE")
        for scan in (scan for found in runs for scan in found):
            if keeps_plan or scan.startswith("Seq Scan") or all(runs):
                scans[sql] = scan
    expect_no_scans(executions, scans)

    # A row that each commit rewrites has far more updates than its table has had rows.
    rewritten = (
        f"SELECT relname FROM pg_stat_user_tables WHERE n_tup_upd > 20 * n_tup_ins + {BURST // 2}"
    )
    until(lambda: not ask("SELECT 1 FROM pg_stat_activity WHERE application_name = 'millrace'"))
    expect(ask(rewritten), [])


parser = option_parser(__doc__)
parser.add_argument("--shim", required=True, type=os.path.abspath)
sys.exit(run_checks(parser.parse_args()))
