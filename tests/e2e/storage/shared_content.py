#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that stages which are stored as deltas stay intact when other rows change or go.

    shared_content.py --millrace BIN [--previous BIN]

With --previous, that version stores the first half of the messages, in its own form.
"""

import copy
import pathlib
import random
import shutil
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import DESTINATION, SOURCE, apply_settings, check, expect, option_parser, run_checks

SOURCE_STEP = "msg = msg.indexOf('convert') == 0 ? msg.split('').reverse().join('') : msg + '%s';"
STEPS = {
    1: "msg = 'one ' + msg;",
    2: "if (msg.indexOf('fail') == 0) throw 'failed'; msg += ' two';",
}
RULE = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"


def texts_from(seed):
    """Has each kind of message at a small size, at both sides of the limit, and at a large size."""
    chance = random.Random(seed)
    return [
        f"{kind} " + "".join(chance.choices("abcdefghij klmnop|^&<\r", k=size)) + "ü."
        for kind in ("plain", "convert", "fail", "skip")
        for size in (3, 700, 16_368, 40_000)
    ]


def write_channel(box, mark, settings, export_data=""):
    """The source appends `mark` or reverses the text. Destination 1 filters "skip"."""
    file = box.channel("c", step=SOURCE_STEP % mark, settings=settings)
    channel = ET.parse(file).getroot()
    first = channel.find(DESTINATION + ".")
    channel.find("destinationConnectors").append(second := copy.deepcopy(first))
    for (number, script), destination in zip(STEPS.items(), (first, second)):
        step = copy.deepcopy(channel.find(SOURCE + "transformer/elements")[0])
        apply_settings(step, {"script": script})
        destination.find("transformer/elements").append(step)
        apply_settings(destination, {"metaDataId": number, "name": f"to{number}"})
    rule = "<sequenceNumber>0</sequenceNumber><enabled>true</enabled>"
    rule += "<script>return msg.indexOf('skip') != 0;</script>"
    first.find("filter/elements").append(ET.fromstring(f"<{RULE}>{rule}</{RULE}>"))
    apply_settings(channel, {"nextMetaDataId": 3})
    file.write_text(
        ET.tostring(channel, "unicode").replace("</channel>", export_data + "</channel>")
    )
    return file


def stages_of(text, mark):
    """Returns what each connector should have, without asking the engine."""
    encoded = text[::-1] if text.startswith("convert") else text + mark
    stages = {(0, "raw"): text, (0, "encoded"): encoded}
    for number, made, refused in (1, "one " + encoded, "skip"), (2, encoded + " two", "fail"):
        if not text.startswith(refused):
            stages |= {(number, "encoded"): made, (number, "sent"): made}
    return stages


def stored_stages(message):
    stages = {}
    for row in message["connectorMessages"]:
        number = row["metaDataId"]
        for name in ("encoded", "sent") if number else ("raw", "encoded"):
            if content := row["content"][name]:
                text = content["text"]
                if name == "sent":
                    text = ET.fromstring(text).findtext("channelTemplate")
                stages[number, name] = text
    return stages


def compare(box, expected):
    found = {m["messageId"]: stored_stages(m) for m in box.json("messages", "--channel", "c")}
    expect(sorted(found), sorted(expected))
    for number, stages in expected.items():
        expect((number, found[number]), (number, stages))
    expect(box.json("check")[0]["problems"], [])


def run_life_cycle(box, settings):
    texts = dict(enumerate(texts_from(1) + texts_from(2), 1))
    expected = {number: stages_of(text, "!") for number, text in texts.items()}
    halves = list(texts.values())[:16], list(texts.values())[16:]
    for binary, half in zip((box.options.previous or box.binary, box.binary), halves):
        box.binary = binary
        with box.running(write_channel(box, "!", settings)):
            for text in half:  # A Session would not have the protocol of the previous version.
                box.run("send", "--channel", "c", "-", stdin=text.encode(), code=None)
    compare(box, expected)

    def ids(numbers):
        return [word for number in numbers for word in ("--id", number)]

    # The source's rows are replaced, and those of destination 2 stay.
    again = [number for number, text in texts.items() if text.startswith(("plain", "convert"))]
    box.serve(write_channel(box, "?", settings))
    box.run(
        "reprocess", "--channel", "c", *ids(again), "--resend", "--overwrite", "--destination", 1
    )
    for number in again:
        expected[number] |= {k: v for k, v in stages_of(texts[number], "?").items() if k[0] != 2}
    compare(box, expected)

    box.run("delete-messages", "--channel", "c", *ids(again[::2]), "--destination", 1)
    for number in again[::2]:
        expected[number] = {k: v for k, v in expected[number].items() if k[0] != 1}
    compare(box, expected)

    removal = {"removeContentOnCompletion": True, "removeOnlyFilteredOnCompletion": True}
    box.serve(write_channel(box, "?", settings | removal))
    box.send_all("c", texts_from(3))
    expected |= {number: stages_of(text, "?") for number, text in enumerate(texts_from(3), 33)}
    compare(box, expected)

    box.engine.stop()
    box.run("rotate-key")
    compare(box, expected)

    box.run("backup", box.folder / "backup")
    shutil.rmtree(box.data)
    box.run("restore", box.folder / "backup", "--release")
    compare(box, expected)

    # The pruner spares the messages that have failed.
    retention = "<pruningSettings><pruneContentDays>0</pruneContentDays></pruningSettings>"
    export_data = (
        f"<exportData><metadata><enabled>true</enabled>{retention}</metadata></exportData>"
    )
    box.serve(write_channel(box, "?", settings, export_data))
    box.run("prune")
    compare(box, {n: s if s[0, "raw"].startswith("fail") else {} for n, s in expected.items()})


@check
def in_production(box):
    run_life_cycle(box, {"messageStorageMode": "PRODUCTION"})


@check
def encrypted_in_development(box):
    run_life_cycle(box, {"encryptData": True})


@check
def byte_order_mark_is_printed(box):
    box.serve(write_channel(box, "!", {}))
    box.send("c", "\ufeffplain".encode())
    expect(stored_stages(box.json("messages", "--channel", "c")[0])[0, "raw"], "\ufeffplain")


if __name__ == "__main__":
    parser = option_parser(__doc__)
    parser.add_argument("--previous")
    sys.exit(run_checks(parser.parse_args()))
