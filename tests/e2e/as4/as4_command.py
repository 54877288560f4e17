#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `millrace as4`, and split, signed and encrypted transfers from file to file between two processes."""

import contextlib
import copy
import hashlib
import json
import os
import pathlib
import random
import sqlite3
import sys
import time
import xml.etree.ElementTree as ET
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from as4_partner import FRAGMENT, REMOVES_ATTACHMENTS, SPLIT, Partner, connect, sha256
from harness import apply_settings, check, expect, main, until


def serve(sender, receiver, *others):
    receiver.box.serve(receiver.receiving_channel([sender.name]))
    tables = {
        key: ET.fromstring(
            f"<{key}><entry><string>{name}</string><list><string>{value}</string></list></entry></{key}>"
        )
        for key, name, value in [
            ("ebmsProperties", "n", "${originalFilename}"),
            ("ebmsPropertyTypes", "n", "urn:name"),
            ("ebmsPartProperties", "Schema", "v2"),
        ]
    }
    sending = sender.sending_channel(
        "files", ebmsConversationId="c-${originalFilename}", ebmsRefToMessageId="q@test", **tables
    )
    sender.box.serve(sender.receiving_channel([receiver.name]), sending, *others)


def expect_delivered(sender, receiver, digests, seconds=90):
    """Waits for the receipts, and checks that the files arrived once and in order and left nothing behind."""
    until(lambda: sender.count_acknowledged() >= len(digests), "the receipts", seconds)
    until(
        lambda: {path.name for path in receiver.inbox.glob("[0-9]*[0-9]")} == set(digests),
        "the files",
    )
    maps = [
        each["connectorMessages"][0]["maps"]["source"]
        for each in receiver.box.engine.messages("in")
    ]
    expect(
        [
            (each["originalFilename"], each["as4ConversationId"], each["as4Properties"])
            for each in maps
        ],
        [(name, "c-" + name, {"n": name}) for name in digests],
    )
    for each in maps:
        expect((each["as4PropertyTypes"], each["as4RefToMessageId"]), ({"n": "urn:name"}, "q@test"))
        expect(each["as4Payloads"][0]["properties"]["Schema"], "v2")
    expect({name: sha256(receiver.inbox / name) for name in digests}, digests)
    expect(len(sender.transfers()), len(digests))
    for partner in sender, receiver:
        until(lambda: not partner.spool_files(), f"an empty spool at {partner.name}", seconds)


def drop(sender, digests, size):
    name, content = f"{len(digests):05}", os.urandom(size)
    digests[name] = hashlib.sha256(content).hexdigest()
    sender.drop(name, content)


@check
def sends_a_test_message(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, {}, "push")
    serve(sender, receiver)
    expect(sender.lines("as4", "test", "files"), [{"id": 1}])
    until(
        lambda: sender.count_acknowledged() and receiver.transfers("state=ACKNOWLEDGED"),
        "the receipt",
    )
    expect(receiver.box.engine.statistics("in")["received"], 0)


@check
def push_over_tls_with_notifications_and_commands(box):
    sender, receiver = Partner.pair(box, tls=True)
    connect(sender, receiver, SPLIT, "push", notificationTarget="channel://notes")
    serve(sender, receiver, box.channel("notes"))
    digests = {}
    for size in 5 * FRAGMENT, 0, 100:
        drop(sender, digests, size)
    expect_delivered(sender, receiver, digests)
    box.wait_for("notes", received=3)
    first = sender.transfers()[0]
    assert first["fragmentCount"] > 5, first
    expect(sender.transfers("message-id=" + first["messageId"][2:].upper()), [first])
    for partner in sender, receiver:
        (payload,) = partner.box.engine.session.call("as4.transfer", 1)["payloads"]
        expect(payload["fileName"], "00000")
    assert first["messageId"] in json.dumps(box.engine.messages("notes"))

    exported = json.loads(sender.run("as4", "export"))
    exported["profiles"][0] |= {
        "notificationTarget": "queue://notes",
        "pull": {"user": "u", "password": "secret"},
    }
    exported["settings"]["SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE"] = True
    sender.run("as4", "import", "-", stdin=json.dumps(exported).encode())
    assert "secret" not in sender.run("as4", "export")
    drop(sender, digests, 2 * FRAGMENT)
    until(lambda: "queue://notes" in sender.run("broker", "status"), "the queue")
    last = sender.transfers()[-1]
    until(lambda: '"number"' in sender.run("broker", "browse", "queue://notes"), "the notification")

    receiver.box.engine.stop()
    drop(sender, digests, 1)
    stuck = until(lambda: sender.transfers()[4:], "the transfer")[0]["id"]
    assert "unfinished" in sender.run("as4", "remove-profile", "files", code=1)
    box.engine.stop()
    sender.run("rotate-key")
    assert first["messageId"] in sender.run("as4", "receipt", first["id"])
    sender.run("as4", "source", last["id"], box.folder / "source")
    assert (
        (box.folder / "source").read_bytes().lower().startswith(b"content-type: multipart/related")
    )
    for action, state in ("cancel", "FAILED"), ("resubmit", "SENDING"), ("cancel", "FAILED"):
        sender.run("as4", action, stuck)
        expect(sender.lines("as4", "show", stuck)[0]["state"], state)
    sender.run("as4", "remove", stuck)
    assert "uses the policy" in sender.run("as4", "remove-policy", "policy", code=1)
    sender.run("as4", "remove-profile", "files")
    assert "receipts.reply" in sender.run(
        "as4",
        "import",
        "-",
        code=1,
        stdin=b'{"policies": [{"name": "a", "fileSize": {"splitJoin": true}}]}',
    )
    assert "WAITING_FOR_PULL" in sender.run("as4", "transfers", "state=lost", code=1)


@check
def failed_transfers_are_resubmitted_in_order(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push", action="Wrong")
    serve(sender, receiver)
    digests = {}
    for size in 10, 2 * FRAGMENT, 10:
        drop(sender, digests, size)
    until(lambda: len(sender.transfers("state=failed")) == 3, "the failures")
    connect(sender, receiver, SPLIT, "push")
    sender.run("as4", "resubmit-failed", "unknown", code=1)
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 3}])
    expect_delivered(sender, receiver, digests)
    expect(sender.lines("as4", "resubmit-failed", "files"), [{"resubmitted": 0}])


@check
def a_failed_transfer_is_the_outcome_of_its_message(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push", action="Wrong")
    with mock.patch.dict(REMOVES_ATTACHMENTS, clear=True):  # Reprocessing needs them.
        serve(sender, receiver)
    digests = {}
    for _ in range(3):
        drop(sender, digests, 10)
    until(lambda: len(sender.transfers("state=failed")) == 3, "the failures")

    def failed():
        return sender.lines("messages", "--all-channels", "--query", "outcome:failed")

    def unresolved():
        return json.loads(sender.run("status"))["attention"]["unresolved"]

    expect(([each["outcome"] for each in failed()], unresolved()), (["failed"] * 3, 3))
    connect(sender, receiver, SPLIT, "push")
    # A transfer is resolved by its own destination, whatever the others do.
    file = sender.box.folder / "out.xml"
    channel = ET.parse(file).getroot()
    destinations = channel.find("destinationConnectors")
    destinations.append(copy.deepcopy(destinations[0]))
    apply_settings(destinations[1], {"metaDataId": 2, "name": "off", "enabled": False})
    apply_settings(channel, {"nextMetaDataId": 3})
    file.write_bytes(ET.tostring(channel))
    sender.box.serve(file)
    sender.run("reprocess", "--channel", failed()[0]["channel"], "--id", "1", "--resend")
    expect((len(failed()), unresolved()), (2, 2))
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 2}])
    expect((failed(), unresolved()), ([], 0))


# What each version did not record of its failed transfers.
AS_IN_1_0 = "DELETE FROM path_entry"
AS_IN_1_1 = "UPDATE path_entry SET metadata_id = NULL, resolved_by = NULL"


def make_transfers_old(box, statement):
    """Stops the engine. `statement` must change the rows of both failed transfers."""
    box.engine.stop()
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        expect(database.execute(statement).rowcount, 2)
        database.execute("UPDATE schema_version SET version = 17")


def with_destination_of(second, file, **settings):
    """Adds the destination of the channel file `second` to `file`, and returns that."""
    channel = ET.parse(file).getroot()
    other = ET.parse(second).find("destinationConnectors/connector")
    apply_settings(other, {"metaDataId": 2, "name": "other"} | settings)
    channel.find("destinationConnectors").append(other)
    apply_settings(channel, {"nextMetaDataId": 3})
    file.write_bytes(ET.tostring(channel))
    return file


def with_two_failures(box):
    """Returns a sender whose next transfers succeed."""
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push", action="Wrong")
    with mock.patch.dict(REMOVES_ATTACHMENTS, clear=True):
        serve(sender, receiver)
    digests = {}
    for _ in range(2):
        drop(sender, digests, 10)
    until(lambda: len(sender.transfers("state=failed")) == 2, "the failures")
    connect(sender, receiver, SPLIT, "push")
    return sender


def resend(sender, message, *options):
    sender.run("reprocess", "--channel", "out", "--id", message, "--resend", *options)


@check
def a_transfer_of_version_1_0_is_resolved_by_a_resend_to_one_of_two_senders(box):
    sender, file = with_two_failures(box), box.folder / "out.xml"
    make_transfers_old(box, AS_IN_1_0)
    box.serve(with_destination_of(file, file))
    resend(sender, 1, "--destination", 1)
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 1}])
    expect([each["id"] for each in sender.transfers("state=failed")], [1])
    assert "Workspace upgraded" not in box.output("events")


@check
def a_transfer_of_version_1_1_is_held_if_its_message_was_resent(box):
    sender = with_two_failures(box)
    resend(sender, 1)
    until(lambda: len(sender.transfers("state=acknowledged")) == 1, "the receipt")
    make_transfers_old(box, AS_IN_1_1)
    box.serve(box.folder / "out.xml")
    expect(box.output("events").count("have been sent again: 1."), 1)
    sender.run("as4", "resubmit-failed", code=1)
    expect([each["id"] for each in sender.transfers("state=failed")], [1, 2])
    sender.run("as4", "remove", 1)
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 1}])


@check
def a_transfer_of_version_1_1_is_not_held_by_another_document_of_its_message(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push", action="Wrong")
    serve(sender, receiver)
    file = box.folder / "out.xml"
    box.serve(with_destination_of(file, file, **{"properties/template": "An invoice. " * 20}))
    drop(sender, {}, 10)
    until(lambda: len(sender.transfers("state=failed")) == 2, "the failures")
    connect(sender, receiver, SPLIT, "push")
    make_transfers_old(box, AS_IN_1_1)
    box.serve(file)
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 2}])


@check
def a_transfer_of_version_1_1_is_resolved_by_a_resend_to_the_as4_sender(box):
    sender = with_two_failures(box)
    make_transfers_old(box, AS_IN_1_1)
    box.serve(with_destination_of(box.channel("other"), box.folder / "out.xml"))
    for each in 1, 2:
        resend(sender, each, "--destination", each)
    expect([each["outcome"] for each in box.engine.messages("out")][1], "failed")
    expect(sender.lines("as4", "resubmit-failed"), [{"resubmitted": 1}])


@check
def what_the_channel_cannot_store_is_not_acknowledged(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push")
    channel = receiver.receiving_channel()
    channel.write_text(
        channel.read_text().replace("<storeAttachments>true", "<storeAttachments>false")
    )
    receiver.box.serve(channel)
    box.serve(
        sender.receiving_channel(), sender.sending_channel("files", payloadMimeType="text/plain")
    )
    for name, content in ("1", b"\0"), ("2", bytes(2 * FRAGMENT)), ("3", b"text"):
        sender.drop(name, content)
    outcomes = [("FAILED", "EBMS:0202")] * 2 + [("ACKNOWLEDGED", "")]
    until(
        lambda: [(each["state"], each["error"][:9]) for each in sender.transfers()] == outcomes,
        "the outcomes",
    )
    until((receiver.inbox / "3").exists, "the text")


@check
def control_characters_in_a_file_name_are_encoded(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, {}, "push")
    receiver.box.serve(receiver.receiving_channel())
    box.serve(sender.sending_channel("files"))
    sender.drop("a\x01b\nc", b"text")
    until((receiver.inbox / "a%01b%0Ac").exists, "the file")


def survive_kills(box, binding):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT | {"receipts": {"reply": "callback", "timeoutSec": 5}}, binding)
    serve(sender, receiver)
    digests = {}
    for kill in range(box.options.kills):
        for size in random.randrange(FRAGMENT, 12 * FRAGMENT), random.randrange(FRAGMENT):
            drop(sender, digests, size)
        time.sleep(random.uniform(0, 0.6))
        victim = random.choice([sender, receiver])
        victim.box.kill()
        if kill % 2:
            victim.run("rotate-key")
        victim.box.serve()
    drop(sender, digests, 3 * FRAGMENT)
    expect_delivered(sender, receiver, digests, seconds=120 + 5 * box.options.kills)


@check
def push_survives_kills(box):
    survive_kills(box, "push")


@check
def pull_survives_kills(box):
    survive_kills(box, "pull")


if __name__ == "__main__":
    sys.exit(main(__doc__, kills=3))
