#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the settings that name an item of the workspace."""

import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from as4_partner import Partner, connect
from harness import check, expect, main, until


def codes_of(box, channel):
    return [each["code"] for each in box.json("validate", "--channel", channel, code=None)]


def sender(box, name, profile):
    return box.channel(
        name,
        destination=("AS4 Sender", "As4Sender", {"exchangeProfile": profile}),
        step="$c('profile', 'files');",
    )


@check
def an_exchange_profile_must_exist_and_be_outbound(box):
    ours, theirs = Partner.pair(box)
    connect(ours, theirs, {}, "push")
    theirs.box.serve(theirs.receiving_channel([ours.name]), sender(box, "inbound", "files"))
    ours.box.serve(
        ours.receiving_channel([theirs.name]),
        sender(box, "misspelled", "fil"),
        sender(box, "variable", "${profile}"),
        sender(box, "correct", "files"),
    )
    expect(codes_of(theirs.box, "inbound"), ["unknown-exchange-profile"])
    expect(codes_of(ours.box, "misspelled"), ["unknown-exchange-profile"])
    expect(codes_of(ours.box, "variable") + codes_of(ours.box, "correct"), [])

    ours.box.send("correct", b"text")
    until(ours.count_acknowledged, "the receipt")


@check
def a_document_type_must_exist(box):
    box.serve(
        box.channel(
            "out", destination=("Document Publisher", "DocumentPublisher", {"documentType": "note"})
        )
    )
    expect(codes_of(box, "out"), ["unknown-document-type"])

    box.run("document-types", "--save", "note", "--format", "text")
    expect(codes_of(box, "out"), [])
    box.send("out", b"text")
    box.wait_for("out", sent=1)

    # A build server has only the files.
    box.run("folder", "--link", box.folder / "files")
    done = subprocess.run(
        [box.binary, "validate", "--folder", box.folder / "files"], capture_output=True
    )
    expect((done.returncode, done.stdout), (0, b""))


if __name__ == "__main__":
    sys.exit(main(__doc__))
