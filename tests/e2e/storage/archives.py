#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that archives, exports and imports of messages lose nothing, and that pruning frees space."""

import datetime
import json
import os
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import FAST_POLLING, TESTS, check, expect, main, until


def run(box, *arguments, code=0):
    """Runs a command on the workspace, checks its exit code, and returns all that it prints."""
    done = subprocess.run(
        [box.options.millrace, "--data-dir", box.data, *map(str, arguments)],
        capture_output=True,
        timeout=120,
    )
    assert done.returncode == code, (arguments, done.returncode, done.stdout[:500], done.stderr)
    return done.stdout + done.stderr


def pruned(file, part="MetaData"):
    """Makes all messages of a channel, or their "Content", due for archiving and pruning."""
    file.write_text(
        file.read_text().replace(
            "</channel>",
            f"""<exportData><metadata><enabled>true</enabled><pruningSettings>
        <prune{part}Days>0</prune{part}Days><archiveEnabled>true</archiveEnabled>
        </pruningSettings></metadata></exportData></channel>""",
        )
    )
    return file


@check
def an_imported_response_without_a_status_has_that_of_its_connector(box):
    box.serve(box.channel("a"))
    failed = (
        (TESTS / "engine/channel_xml/data/message.xml")
        .read_text()
        .replace("<status>SENT", "<status>ERROR")
    )
    texts = failed.replace("&lt;status>SENT&lt;/status>", ""), failed.replace(
        "&lt;response>", "plain text"
    ).replace("<messageId>41", "<messageId>42")
    run(box, "import-messages", "--channel", "a", *box.files(texts))
    run(box, "export-messages", "--channel", "a", "--all", box.folder / "out")
    lines = (box.folder / "out").read_text().splitlines()
    expect(
        [json.loads(line)["connectorMessages"][1]["response"]["status"] for line in lines],
        ["ERROR"] * 2,
    )


@check
def problems_names_a_retention_period_that_is_ignored(box):
    ignored = {("DISABLED", "MetaData"), ("DISABLED", "Content"), ("METADATA", "Content")}
    for mode in "DISABLED", "METADATA", "RAW":
        for part in "MetaData", "Content":
            file = pruned(box.channel("a", settings={"messageStorageMode": mode}), part)
            found = subprocess.run([box.binary, "validate", "--folder", file], capture_output=True)
            expect(b"The Data Pruner ignores" in found.stdout, (mode, part) in ignored)


@check
def an_import_reports_content_that_it_leaves_out(box):
    whole, bare = box.folder / "whole", box.folder / "bare"
    box.serve(pruned(box.channel("a"), "Content"), *map(box.channel, "bcd"))
    box.send("a", b"text")
    run(box, "pruner-settings", "--archive", whole)
    run(box, "prune")
    run(box, "export-messages", "--channel", "a", "--all", bare)

    report = b"is stored without content as message 1"
    run(box, "import-messages", "--channel", "b", whole, bare, whole)
    assert report in run(box, "import-messages", "--channel", "c", bare, whole, code=1)
    run(box, "import-messages", "--channel", "d", bare)
    assert report in run(box, "import-messages", "--channel", "d", whole, code=1)

    run(box, "delete-messages", "--channel", "d", "--id", 1)
    run(box, "import-messages", "--channel", "d", whole)
    for name in "bd":
        [message] = box.engine.messages(name)
        expect(message["connectorMessages"][0]["content"]["raw"]["text"], "text")


@check
def the_pruner_keeps_an_archive_of_the_same_time(box):
    box.serve(pruned(box.channel("a")))
    box.send("a", b"new")
    archive, now = box.folder / "archive", datetime.datetime.now()
    run(box, "pruner-settings", "--archive", archive)
    earlier = {
        archive / f"{now + datetime.timedelta(seconds=n):%Y-%m-%d-%H-%M-%S}/a/messages.jsonl"
        for n in range(120)
    }
    for file in earlier:
        file.parent.mkdir(parents=True)
        file.write_text("earlier")
    run(box, "prune")
    expect({file.read_text() for file in earlier}, {"earlier"})
    expect(
        ['"new"' in file.read_text() for file in set(archive.rglob("*.jsonl")) - earlier], [True]
    )


@check
def a_named_file_is_replaced_only_on_request(box):
    box.serve(box.channel("a"))
    box.send("a", b"one")
    out, messages = box.folder / "out", ["export-messages", "--channel", "a", "--all"]
    for command in messages, [*messages, "--archive", "zip"], ["events", "--export"]:
        out.write_text("precious")
        box.run(*command, out, code=1)
        assert out.read_text() == "precious"
        box.run(*command, out, "--replace")
        assert out.read_bytes() != b"precious"
    for command in messages, ["events", "--export"], ["backup", "--with-key"]:
        assert b"is a Windows path" in box.run(*command, r"C:\out", code=1, cwd=box.folder).stderr


@check
def an_export_replaces_no_file(box):
    box.serve(box.channel("a"), box.channel("b"))
    for channel, content in ("a", b"one"), ("a", b"two"), ("b", b"six"):
        box.send(channel, content)
    out = box.folder / "out"

    def export(channel, name, *options, code=0):
        return run(
            box,
            "export-messages",
            "--channel",
            channel,
            "--all",
            "--content",
            "raw",
            "--name",
            name,
            *options,
            out,
            code=code,
        )

    assert b"Add ${messageId}" in export("a", "${channelName}.hl7", code=1)
    assert b"Add ${messageId}" in export("a", "${channelName}.hl7", "--archive", "zip", code=1)
    assert b"unknown variable ${date}" in export("a", "${messageId}-${date}", code=1)
    export("a", "${message.messageId}.hl7")
    export("a", "${messageId}.hl7")
    assert b"other content" in export("b", "${messageId}.hl7", code=1)
    expect(
        {file.name: file.read_text() for file in out.iterdir()}, {"1.hl7": "one", "2.hl7": "two"}
    )


def serve_streamed(box, content, settings=None):
    """Starts the channel "a" with one message, whose streamed attachment is `content`."""
    (file,) = box.files([""])
    file.write_bytes(content)
    reader = FAST_POLLING | {
        "host": file.parent,
        "afterProcessingAction": "DELETE",
        "checkFileAge": False,
        "streaming": ET.fromstring("<streaming><enabled>true</enabled></streaming>"),
    }
    box.serve(pruned(box.channel("a", ("File Reader", "FileReceiver", reader), settings=settings)))
    until(lambda: not file.exists(), "the file to be read")


def last_attachment(box):
    message = box.engine.messages("a")[-1]
    return run(
        box,
        "attachment",
        "--channel",
        "a",
        "--id",
        message["messageId"],
        "--attachment",
        message["attachments"][0]["id"],
    )


@check
def a_large_attachment_is_archived(box):
    content, archive = os.urandom(66 << 20), box.folder / "archive"
    serve_streamed(box, content, {"properties/encryptAttachments": True})
    run(box, "pruner-settings", "--archive", archive)
    run(box, "prune")
    expect(box.engine.messages("a"), [])
    assert b"attachmentPart" not in next(archive.rglob("*.jsonl")).read_bytes()
    run(box, "import-messages", "--channel", "a", archive)
    assert last_attachment(box) == content


@check
def a_streamed_attachment_is_imported_whole_or_not_at_all(box):
    content, out = os.urandom((2 << 20) + 1), box.folder / "out"
    serve_streamed(box, content)
    for options in ["--archive", "tar.gz"], ["--archive", "zip"], []:
        run(box, "export-messages", "--channel", "a", "--id", 1, "--replace", *options, out)
        run(box, "import-messages", "--channel", "a", out)
        assert last_attachment(box) == content
        run(box, "delete-messages", "--channel", "a", "--since", 2)  # Or it would be skipped.
    lines = out.read_text().splitlines(keepends=True)
    for missing in range(len(lines)):
        run(
            box,
            "import-messages",
            "--channel",
            "a",
            *box.files(["".join(lines[:missing] + lines[missing + 1 :])]),
            code=1,
        )
    expect(len(box.engine.messages("a")), 1)


@check
def compacting_returns_the_space_of_pruned_messages(box):
    box.serve(pruned(box.channel("a")), box.channel("b"))
    box.send("a", os.urandom(1 << 20).hex().encode())
    box.send("b", b"kept")
    run(box, "prune")
    run(box, "compact", code=4)
    box.engine.stop()
    database = box.data / "millrace.db"
    before = database.stat().st_size
    freed = json.loads(run(box, "compact"))["freedBytes"]
    assert freed == before - database.stat().st_size > before / 2, (freed, before)
    expect(json.loads(run(box, "check"))["messages"], 1)


if __name__ == "__main__":
    sys.exit(main(__doc__))
