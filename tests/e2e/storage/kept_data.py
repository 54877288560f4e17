#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that deleting messages and changing metadata columns destroy no more than was chosen.

kept_data.py --millrace BIN
"""

import copy
import json
import pathlib
import sys
import xml.etree.ElementTree as xml

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import until
from harness import check, configure, main
from queue_sandbox import CHANNEL, COLUMN, QueueSandbox


@check
def deletes_only_what_matches(w):
    # Destinations 1 and 2 queue, and 3 sends.
    path = w.queue_channel()
    channel = xml.parse(path)
    destinations = channel.find("destinationConnectors")
    for number in 2, 3:
        destinations.append(copy.deepcopy(destinations[0]))
        destinations[-1].find("metaDataId").text = str(number)
        destinations[-1].find("name").text = f"d{number}"
    destinations[1].find("properties/template").text = "OnlyInSecond"
    destinations[1].find("properties/destinationConnectorProperties/sendFirst").text = "true"
    configure(destinations[2], "Channel Writer", "VmDispatcher", {})
    channel.find("nextMetaDataId").text = "4"
    channel.write(path)

    def delete(options):
        return w.run("delete-messages", "--channel", CHANNEL, *options.split())

    def counted(options):
        answer = json.loads(delete(options + " --dry-run").stdout)
        return {row["metaDataId"]: row["count"] for row in answer["undelivered"]}, answer["exact"]

    def stored():
        return {
            m["messageId"]: [c["metaDataId"] for c in m["connectorMessages"]]
            for m in engine.messages(CHANNEL)
        }

    with w.running(path) as engine:
        w.send_messages(9)
        until(lambda: counted("--since 1") == ({1: 9, 2: 9}, True), "the messages to be finished")
        assert counted("--all") == ({1: 9, 2: 9}, True)
        assert counted("--id 1 --destination 2") == ({2: 1}, True)
        assert counted("--text GIVEN^M1") == ({1: 1, 2: 1}, True)
        expected = {number: [0, 1, 2, 3] for number in range(1, 10)}
        assert stored() == expected
        for options, remaining, warning in (
            ("--since 9", {9: None}, "1 of destination 1, 1 of destination 2"),
            (
                "--since 8 --status SENT --destination 0",
                {8: None},
                "1 of destination 1, 1 of destination 2",
            ),
            ("--text GIVEN^M7", {7: None}, "1 of destination 1, 1 of destination 2"),
            (
                "--since 6 --text OnlyInSecond",
                {6: [0, 1, 3]},
                "1 of destination 2",
            ),
            ("--since 6 --status SENT", {6: [0, 1]}, ""),
            (
                "--since 5 --status QUEUED",
                {5: [0, 3], 6: [0]},
                "2 of destination 1, 1 of destination 2",
            ),
            (
                "--text GIVEN^M4 --status QUEUED",
                {4: [0, 3]},
                "1 of destination 1, 1 of destination 2",
            ),
            (
                "--status QUEUED --connector 2",
                dict.fromkeys((1, 2, 3), [0, 1, 3]),
                "3 of destination 2",
            ),
            ("--id 3", {3: None}, "1 of destination 1"),
        ):
            result = delete(options)
            expected = {number: parts for number, parts in (expected | remaining).items() if parts}
            assert stored() == expected, (options, stored())
            assert json.loads(result.stdout) == {"done": len(remaining)}, (options, result.stdout)
            assert result.stderr.decode().strip().split("undelivered messages: ")[-1] == warning, (
                options,
                result.stderr,
            )
        w.out.unlink()
        until(lambda: engine.statistics(CHANNEL)["queued"] == 0, "the other queue to drain")
        assert {"1", "2"} == {file.name for file in w.out.iterdir()}


@check
def columns_keep_their_values(w, encrypted=()):
    def deployed(name, kind):
        path = w.queue_channel(encrypted)
        path.write_text(
            path.read_text().replace("MRN</name><type>STRING", f"{name}</name><type>{kind}")
        )
        return w.running(path)

    def values():
        return [
            m["connectorMessages"][0]["metaData"] for m in w.json("messages", "--channel", CHANNEL)
        ]

    # Each variant of the column gets one message.
    variants = (
        ("MRN", "STRING", COLUMN.decode()),
        ("MRN", "NUMBER", int(COLUMN)),
        ("P" * 63, "STRING", COLUMN.decode()),
    )
    for name, kind, _ in variants:
        with deployed(name, kind):
            w.send_messages(1)
    w.run("backup", w.folder / "backup")
    if not (w.data / "database").exists():  # On PostgreSQL, restoring would need a second database.
        w.data = w.folder / "restored"
        w.run("restore", "--release", w.folder / "backup")
    for index, (name, kind, value) in enumerate(variants):
        with deployed(name, kind):
            assert values() == [
                {name: value if each == index else None} for each in range(3)
            ], values()


@check
def encrypted_columns_keep_their_values(w):
    columns_keep_their_values(w, ["encryptCustomMetaData"])


if __name__ == "__main__":
    sys.exit(main(__doc__, QueueSandbox))
