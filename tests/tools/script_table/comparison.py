# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether two results of a cell are equal, and whether a difference has a note."""

import html
import re
import subprocess

from channels import Peers, returning_channels, scope_channels, writer
from runs import calling_channel

# A preview neither polls nor retries, and templates leave no notes. docs/compatibility.md lists
# these under "Differences without a note".
# Each is a pattern for the place and one for the row.
DOCUMENTED = [
    (
        "polled rows, update",
        r"(?i)(channelName|connector|connectorMessage|connectorName|status|encoded|encodedData)(\(\))?$",
    ),
    ("result of reader", r"^(\d+$|\[|\(\{|new Date|new Response\('a'\))"),
    ("sent, global (un)?deploy", "^typeof alerts$"),
    (".*, template", "(?i)receivedDate"),
    ("queued, .* again", "(?i)processedResponse|responseTransformed"),
]


def _without_wording(place, row, result):
    if row.startswith("router"):
        return re.sub(r"(?s)(ERROR,String [^,]*),String .*,String .* ->", r"\1", result)
    if "failed" not in place:
        return result
    is_text = not re.fullmatch(r"null|undefined|throws|no result|(?i:string )?|\$\{.*", result)
    if is_text and re.search("(?i)error|statusMessage", row) and not row.startswith("typeof"):
        return re.match("(?i:string )?", result)[0] + "TEXT"
    return re.sub(r"(?s)(ERROR: |<error>).+", r"\1", result)


def is_equal(place, row, theirs, ours):
    # Java prints the address of an object that has no text. Then any object of ours will do.
    if "@HASH" in theirs and not place.startswith("result"):
        if place.endswith("template"):
            return ours not in (row, "no result")
        pattern = ".*".join(map(re.escape, re.split(r"\S+@HASH", theirs)))
        return bool(re.fullmatch(pattern, ours, re.S))
    return _without_wording(place, row, theirs) == _without_wording(place, row, ours)


def is_documented(place, row):
    return any(re.fullmatch(where, place) and re.search(what, row) for where, what in DOCUMENTED)


def _notes(box, xml):
    file, message = box.files([xml, "text"])
    command = box.binary, "preview", "--timeout", "60", "--channel-file", file, message
    trace = subprocess.run(
        command, cwd=file.parent, capture_output=True, timeout=120
    ).stderr.decode()
    return re.findall("(.*): differs on OIE: ", trace)


def noted_cells(box, cells):
    """Returns those of `cells`, a list of (place, row), for which a preview has a note."""
    lines = {}

    def probe(place, first_line=1):
        """Puts each row on a line whose number no other row has."""
        code = ""
        for cell in cells:
            if cell[0].replace("global ", "") != place:
                continue
            line = 200 + len(lines)
            lines[line] = cell
            # To test for a method leaves no note, but to call it does.
            source = re.sub(r"^typeof (\w+\..*)", r"\1()", cell[1])
            code += "\n" * (line - first_line - code.count("\n"))
            code += f"try {{ String({source}); }} catch (error) {{}}\n"
        return code

    channels = scope_channels(Peers(box), probe, lambda _: writer("return;"))
    start = calling_channel("").source.findtext("filter//script").count("\n") + 1
    channels.append(calling_channel(probe("calls", start)))
    noted = set()
    for channel in channels:
        if any(place.split(",")[0] == channel.name for place, _ in cells):
            numbers = re.findall(r"line (\d+)", "\n".join(_notes(box, channel.xml().decode())))
            noted |= {lines.get(int(number)) for number in numbers}

    returning = {
        each.name: each.xml().decode() for each in returning_channels("@ROW@", lambda _: "")
    }
    for place, row in cells:
        # A preview does not run a Database Writer, whose result the same code converts.
        xml = returning.get(place.replace("database", "writer"))
        if xml and _notes(box, xml.replace("@ROW@", html.escape(row))):
            noted.add((place, row))
    return noted & set(cells)
