#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what `test --record` says and saves, besides the results."""

import datetime
import os
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import check, expect, option_parser, run_checks

DATES = """
msg = [
    DateUtil.getDate('yyyyMMddHHmm', '202001020304').getTime(),
    new Date(2020, 6, 2, 3, 4).getTime(),
    new Date(0).getHours(),
    String(new Date(0)),
    java.time.ZoneId.systemDefault(),
    // Neither of these looks like the present time, so no rule ignores them.
    Math.floor((Date.now() - Date.UTC(1980, 0, 1)) / 86400000 / 365.25),
    DateUtil.getCurrentDate('EEEE') + ' ' + (DateUtil.getCurrentDate('yyyy') - 1980),
].join('|');
"""


def record(box, step, content="x", settings=None, **options):
    box.run("import", "--replace", box.channel("lab", step=step, settings=settings))
    arguments = "test", "--channel", "lab", "--record", "One", "--input", "-"
    return box.output(*arguments, stdin=content.encode(), **options)


@check
def a_test_passes_in_another_zone_and_a_year_later(box):
    said = record(box, DATES, env=os.environ | {"TZ": "America/Chicago"})
    assert "America/Chicago" in said and "encoded" not in said, said
    later = {"TZ": "Asia/Kolkata", "LD_PRELOAD": box.options.shim}
    assert "1 passed" in box.output("test", env=os.environ | later)
    # The channel's results do depend on both.
    (message,) = box.files(["x"])
    there = box.output("preview", "--channel", "lab", message, env=os.environ | later)
    year = (datetime.datetime.now() + datetime.timedelta(days=400)).year - 1980
    assert "Asia/" in there and any(f'day {year + d}"' in there for d in (-1, 0, 1)), there


@check
def a_recording_says_what_it_has_assumed(box):
    step = """
        router.routeMessageByChannelId($g('NEXT'), 'k');
        var db = DatabaseConnectionFactory.createDatabaseConnection(
            'org.postgresql.Driver', 'jdbc:postgresql://127.0.0.1:1/lab', 'lab', 'lab');
        if (db.executeUpdate('update visits set seen = 1') == 0)
            db.executeUpdate('insert into visits values (1)');
        if (!globalChannelMap.containsKey('seen')) $c('site', $cfg('site'));
        throw 'no such ward';
    """
    said = record(box, step)
    assert "$gc('seen') had no value" in said and "$cfg('site') had no value" in said, said
    for expected in "$g('NEXT')", "route null", "seen = 1", "changed 1 row", "no such ward":
        assert expected in said, said


@check
def a_batch_gets_one_rule_for_all_its_messages(box):
    settings = {"processBatch": True, "batchScript": "return reader.readLine();"}
    rows = "".join(f"row {number}\n" for number in range(12))
    said = record(box, "$c('id', UUIDGenerator.getUUID());", rows, settings)
    assert "message12/source/status" in said, said
    rules = [line.split(":")[0].strip() for line in said.splitlines() if ": ignored" in line]
    expect(rules, ["*source/channelMap/id"])
    box.run("test")
    step = "$c('id', UUIDGenerator.getUUID()); if (msg == 'row 7') msg = 'other';"
    box.run("import", "--replace", box.channel("lab", step=step, settings=settings))
    assert "message8/source/encoded" in box.output("test", code=1)


parser = option_parser(__doc__)
parser.add_argument("--shim", required=True, help="the library of tools/later_shim.c")
sys.exit(run_checks(parser.parse_args()))
