#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the tables that tst_generated_mappings has written on OIE, and compares the output.

    MILLRACE_MAPPINGS_FOLDER=tables build/release/tests/authoring_tests tst_generated_mappings
    OIE_URL=https://127.0.0.1:8443 OIE_PASSWORD=admin tests/tools/mappings_on_oie.py tables

The server must be on this machine. Each channel is removed from it again.
"""

import itertools
import operator
import os
import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from oie_admin import OieAdmin


def read(file):
    return file.read_bytes().decode()


def differences(admin, folder):
    """Yields OIE's output and Millrace's for each message where they differ."""
    xml = read(folder / "channel.xml")
    channel = re.search("<id>([^<]*)", xml)[1]
    inputs = sorted((folder / "messages").iterdir(), key=lambda file: int(file.stem))
    admin.save(xml)
    try:
        admin.deploy(channel)
        for file in inputs:
            admin.send(channel, read(file), [1])
        stored = admin.tree(f"/channels/{channel}/messages?includeContent=true&offset=0&limit=100")
    finally:
        admin.remove(channel)
    sources = {
        int(row.findtext("messageId")): row
        for row in stored.iterfind("message/connectorMessages/entry/connectorMessage")
        if row.findtext("metaDataId") == "0"
    }
    for file in inputs:
        row = sources[int(file.stem)]
        ours = read(folder / "encoded" / file.name)
        if (row.findtext("encoded/content") or "") != ours:
            yield row.findtext("encoded/content") or row.findtext(
                "processingErrorContent/content"
            ), ours


def main():
    admin = OieAdmin(os.environ["OIE_URL"], "admin", os.environ["OIE_PASSWORD"])
    folders = sorted(pathlib.Path(sys.argv[1]).iterdir())
    different = 0
    for folder in folders:
        if found := next(differences(admin, folder), None):
            different += 1
            same = itertools.takewhile(bool, map(operator.eq, found[0] or "", found[1]))
            start = max(0, sum(same) - 60)
            print(f"{folder.name}\n  OIE:      {(found[0] or '')[start:][:500]!r}")
            print(f"  Millrace: {found[1][start:][:200]!r}")
    print(f"{len(folders) - different} of {len(folders)} tables give the same output")
    sys.exit(different > 0)


if __name__ == "__main__":
    main()
