#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that commands name rules and rows as the editor does, and never show their generated code."""

import html
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from driver import TESTS
from harness import SOURCE, check, expect, main

SAVED = TESTS / "ui/editor/steps/data/conditions_1_5"
LABELS = ['any OBX-8.1 is "HH" where OBX-3.1 is "K"', 'Only if OBX-2 is "ED"']
CODE = ["function", "Mapping", "mapping table", "(script)", ", line"]


def channel_files(box):
    """Returns a channel without rules and rows, and the same with some that the editor has made."""
    channel = ET.parse(SAVED / "rows/channel.xml").getroot()
    channel.find("name").text = "lab"
    rules = ET.parse(SAVED / "same_item/channel.xml").find(SOURCE + "filter/elements")
    channel.find(SOURCE + "filter/elements").extend(rules)
    (box.folder / "edited.xml").write_bytes(ET.tostring(channel))

    for part in "filter", "transformer":
        channel.find(f"{SOURCE}{part}/elements").clear()
    (box.folder / "blank.xml").write_bytes(ET.tostring(channel))
    return box.folder / "blank.xml", box.folder / "edited.xml"


@check
def commands_show_labels(box):
    blank, edited = channel_files(box)
    with box.running(blank):
        box.send("lab", (SAVED / "same_item/messages/1.txt").read_bytes())
    checked = box.run("check-history", "--channel-file", edited, code=None)
    said = (checked.stdout + checked.stderr).decode()
    assert "OBX" in said, said
    expect([text for text in CODE + ["No message has got through"] if text in said], [])

    box.run("import", "--replace", edited)
    box.run("report", "--include-values", "--output", box.folder / "report.html")
    report = html.unescape((box.folder / "report.html").read_text())
    difference = box.output("history", "--channel", "lab", "--diff", 1)
    for text in report.split("<h2 id=")[-1], difference.replace('\\"', '"'):
        expect([label for label in LABELS if label not in text], [])
        expect([code for code in CODE if code in text], [])


@check
def missing_functions_are_a_difference(box):
    edited = channel_files(box)[1]
    box.run("import", edited)
    channel = ET.parse(edited)
    del channel.find(SOURCE + "transformer/elements")[0]
    channel.write(edited)
    box.run("import", "--replace", edited)
    assert "missing" in box.output("history", "--channel", "lab", "--diff", 1)


sys.exit(main(__doc__))
