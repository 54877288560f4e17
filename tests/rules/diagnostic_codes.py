#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the table of warnings and problems agrees with the code, the tests and the list in
docs/reference/warnings.md. With --update, rewrites that list first."""

import argparse
import json
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/reference/warnings.md"
SECTIONS = {
    "message": "Warnings of messages",
    "sample": "Warnings of the preview",
    "problem": "Problems of channels",
    "portability": "Differences from OIE",
}
# The page's introduction says this once, for all entries that say nothing else.
USUAL_LEVELS = "Levels: Off, Warn (default)."


def text_of(folders, suffixes):
    files = (file for folder in folders for file in (ROOT / folder).rglob("*"))
    return "\n".join(file.read_text(errors="replace") for file in files if file.suffix in suffixes)


def names_in_table():
    """Returns each "code" and "code/variant" that has a text."""
    names = set()
    for row in text_of(["engine/model/diagnostics"], [".cpp"]).split('.code = "')[1:]:
        code, texts = row.partition('"')[0], row.partition(".texts")[2]
        names |= {f"{code}/{each}".rstrip("/") for each in re.findall(r'\{\s*"([\w-]*)",', texts)}
    return names


def levels_of(row):
    if row["allowedLevels"] == ["fail"]:
        return "This is an error."
    if row["allowedLevels"] == ["warn"]:
        return "This warning cannot be turned off."
    names = (
        level.title() + (" (default)" if level == row["defaultLevel"] else "")
        for level in row["allowedLevels"]
    )
    return f"Levels: {', '.join(names)}."


def page_for(rows):
    """Returns the page with its own introduction, followed by an entry for each row."""
    parts = [PAGE.read_text().partition("## " + SECTIONS["message"])[0].rstrip()]
    for category, title in SECTIONS.items():
        parts.append("## " + title)
        for row in rows:
            if row["category"] == category:
                explanation = f"{row['meaning']} {row['remedy']}".rstrip()
                parts += ["### " + row["code"], explanation]
                if levels_of(row) != USUAL_LEVELS:
                    parts.append(levels_of(row))
    return "\n\n".join(parts) + "\n"


def complaints(rows):
    codes, names = [row["code"] for row in rows], names_in_table()
    product = re.sub("///.*", "", text_of(["engine", "ui", "app"], [".cpp", ".h", ".js"]))
    tests = text_of(["tests"], [".py", ".cpp"])

    # A comparison may name only the code, but a new diagnostic needs one of its texts.
    for comparison, name in re.findall(r'(\bis\(\s*)?"([\w/-]+)"_code', product):
        if name not in names and not (comparison and name in codes):
            yield f"The table has no text for {name}"
    for name in re.findall(r"(?:native|Mapping)\.warn\(\s*'([^']+)'", product):
        if name not in names:
            yield f"The table has no text for {name}"

    raised = set(re.findall(r"""["']([\w-]+)(?:/[\w-]*)?(?:"_code|')""", product))
    tested = set(re.findall(r"[\w-]+", tests))
    for code in codes:
        if codes.count(code) > 1:
            yield f"The table has {code} twice"
        if code not in raised:
            yield f"Nothing raises {code}"
        if code not in tested:
            yield f"No test names {code}"

    if PAGE.read_text() != page_for(rows):
        yield f"{PAGE.name} is out of date; run this script with --update"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--update", action="store_true")
    options = parser.parse_args()

    listed = subprocess.check_output([options.millrace, "warnings", "--all"])
    rows = [json.loads(line) for line in listed.splitlines()]
    if options.update:
        PAGE.write_text(page_for(rows))
    return "\n".join(sorted(set(complaints(rows)))) or 0


if __name__ == "__main__":
    sys.exit(main())
