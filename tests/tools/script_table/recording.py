# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the rows, and keeps OIE's results in table.jsonl."""

import collections
import json

import rows
from channels import returning_channels
from harness import Sandbox
from runs import HERE, OnMillrace, OnOie, Run

FILE = HERE / "table.jsonl"
REFLECTION = (HERE / "reflection.js").read_text() + """
if (name != 'sent, source filter')
    return reflectedRows(this);
return reflectedRows(this).concat(%s.map((each) => '"methods ' + each + ' ' + reflectedMethods(this[each]) + '"'));
""" % json.dumps(rows.OBJECTS)

# Lists what Millrace has, so that the table also says whether OIE has it.
OWN_MEMBERS = """var rows = [];
for (var variable of [...Object.getOwnPropertyNames(this), 'router', 'alerts', 'replacer']) {
    rows.push('typeof ' + variable);
    var isListed = /^sent, (source filter|response|postprocessor)|batch$/.test(name)
        && typeof this[variable] == 'object' && !/^(msg|phase|[A-Z]+)$/.test(variable);
    for (var at = isListed && this[variable]; at && at != Object.prototype; at = Object.getPrototypeOf(at)) {
        for (var member of Object.getOwnPropertyNames(at).filter((each) => !/_$|^constructor$/.test(each)))
            rows.push('typeof ' + variable + '.' + member);
    }
}
return rows;"""


def record(options, admin):
    with Sandbox(options) as box:
        table = Run(box, OnOie(box, admin), {}, REFLECTION).results()
    with Sandbox(options) as box:
        own = Run(box, OnMillrace(box), {}, OWN_MEMBERS).results()

    lists = [row for row in table["sent, source filter"] if row.startswith('"methods')]
    references = rows.template_rows([*table["sent, writer"], *table["sent, postprocessor"]])
    for place, cells in table.items():
        found = sorted({*cells, *own.get(place, [])} - set(lists))
        table[place] = references if place.endswith("template") else found
    table["calls"] = rows.call_rows(dict(row.strip('"').split()[1:] for row in lists))
    for channel in returning_channels("", str):
        table[channel.name] = rows.split(rows.RESULTS)
    table["result of reader"] = rows.split(rows.RESULTS + "| new RawMessage('a')")
    table["result of authentication"] = rows.split(
        rows.RESULTS
        + "| 'true' | new Boolean(true) | SUCCESS | AuthenticationResult.Success() | AuthenticationResult.Failure()"
    )

    with Sandbox(options) as box:
        results = Run(box, OnOie(box, admin), table).results()
    write(
        {
            place: {row: results[place].get(row, "no result") for row in table[place]}
            for place in table
        }
    )


def write(table):
    """The first line has the places. Each other has a row, a result, and the indexes of its places."""
    places, lines = sorted(table), collections.defaultdict(list)
    for index, place in enumerate(places):
        for cell in table[place].items():
            lines[cell].append(index)
    values = [places] + [[*cell, indexes] for cell, indexes in sorted(lines.items())]
    FILE.write_text("".join(json.dumps(each, separators=(",", ":")) + "\n" for each in values))


def read():
    places, *lines = map(json.loads, FILE.read_text().splitlines())
    table = {place: {} for place in places}
    for row, result, indexes in lines:
        for index in indexes:
            table[places[index]][row] = result
    return table
