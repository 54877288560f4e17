#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests which attachment tokens are expanded; see docs/security.md."""

import json
import pathlib
import re
import sys
import uuid

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import DESTINATION, FAST_POLLING, QUEUED, check, expect, main, until

DICOM = "${DICOMMESSAGE}"
ENCODED = "${message.encodedData}"
STORING = {"properties/storeAttachments": True}
ENTIRE = STORING | {"properties/attachmentProperties/type": "Entire Message"}
# Tokens that a peer can make up. The last one names a stored attachment.
GUESSES = DICOM + " ${ATTACH:x} ${ATTACH:vault:1:chosen}"
CHOOSE_ID = "updateAttachment('chosen', 'CHOSEN', 'text/plain');"


def writer(box, template=ENCODED, **settings):
    return (
        "File Writer",
        "FileDispatcher",
        {
            "host": box.folder / "out",
            "outputPattern": "${channelName}${message.messageId}",
            "template": template,
        }
        | settings,
    )


def route(target, template=ENCODED):
    """Returns the settings of a Channel Writer that passes tokens on."""
    return {
        DESTINATION + "properties/channelId": target,
        "channelTemplate": template,
        "reattachAttachments": False,
    }


def output(box, name):
    return (box.folder / "out" / name).read_text()


def run(box, command, channel, *arguments, stdin=None):
    return box.engine.cli(
        command, "--data-dir", str(box.data), "--channel", channel, *arguments, stdin=stdin
    )


def serve_with_secret(box, *channels):
    """Returns the absolute token of an attachment in a further channel."""
    box.serve(
        box.channel(
            "vault", step="$g('id', getAttachmentIds().get(0));" + CHOOSE_ID, settings=ENTIRE
        ),
        *channels,
    )
    box.send("vault", b"SECRET")
    return "${ATTACH:vault:1:%s}" % re.search(
        r"ATTACH:([0-9a-f-]{36})", json.dumps(box.engine.messages("vault"))
    ).group(1)


def outcomes(box, name, connector=1):
    """Returns each message's status and number of warnings."""
    rows = [message["connectorMessages"][connector] for message in box.engine.messages(name)]
    return [(row["status"], len(row.get("warnings", []))) for row in rows]


@check
def text_survives_queue_restart_and_reprocessing(box):
    (box.folder / "out").touch()  # Keeps the messages queued.
    text, token = GUESSES, serve_with_secret(
        box,
        box.channel(
            "plain",
            destination=writer(box, **QUEUED),
            step="msg = msg.replace('PID ', '');",
            settings=STORING,
        ),
        box.channel(
            "mixed",
            destination=writer(box, ENCODED + "|" + DICOM + "|${ATTACH:vault:1:${id}}", **QUEUED),
        ),
        box.channel("entire", destination=writer(box, **QUEUED), settings=ENTIRE),
    )
    expected = {"plain": text, "mixed": f"PID {text}|PID {text}|SECRET", "entire": "PID " + text}
    for name in expected:
        box.send(name, b"PID " + text.encode())
    box.engine.stop()
    (box.folder / "out").unlink()
    box.serve(box.channel("id", settings={"deployScript": f"$g('id', '{token[-37:-1]}');"}))
    for name, content in expected.items():
        box.wait_for(name, queued=0)
        run(box, "reprocess", name, "--id", "1", "--resend")
        box.wait_for(name, queued=0)
        expect([output(box, name + number) for number in "12"], [content] * 2)
        expect(outcomes(box, name), [("SENT", 1)] * 2)


@check
def a_generated_id_is_valid_on_any_way(box):
    staging = box.folder / "staging"
    staging.mkdir()
    reader = (
        "File Reader",
        "FileReceiver",
        FAST_POLLING | {"host": staging, "afterProcessingAction": "DELETE", "checkFileAge": False},
    )
    box.serve(
        box.channel(
            "staged",
            destination=writer(box, f"a<{ENCODED}>b", reattachAttachments=False),
            settings=ENTIRE,
        ),
        box.channel("linked", settings=ENTIRE | route("end", f"a<{ENCODED}>b")),
        box.channel("end", reader, writer(box)),
    )
    box.send("staged", b"DOCUMENT")
    (box.folder / "out/staged1").rename(staging / "file")
    box.wait_for("end", sent=1)
    box.send("linked", b"DOCUMENT")
    raw = box.engine.messages("end")[1]["connectorMessages"][0]["content"]["raw"]["text"]
    assert "${ATTACH:" in raw, raw
    box.send("end", raw.encode())
    expect([output(box, f"end{n}") for n in (1, 2, 3)], ["a<DOCUMENT>b"] * 3)
    expect(outcomes(box, "staged") + outcomes(box, "end"), [("SENT", 0)] * 4)


@check
def any_id_is_valid_along_the_route(box):
    attach = (
        CHOOSE_ID
        + "msg = msg + '${ATTACH:chosen}' + addAttachment('OWN', 'text/plain').getAttachmentId();"
    )
    serve_with_secret(
        box,
        box.channel("writer", step=attach, settings=STORING | route("unstored")),
        box.channel("script", step=attach + "router.routeMessage('hop', msg);", settings=STORING),
        box.channel("unstored", settings=route("hop") | {"messageStorageMode": "DISABLED"}),
        box.channel("hop", settings=route("end")),
        box.channel("end", destination=writer(box), settings=STORING),
    )
    for name in "writer", "script":
        box.send(name, GUESSES.encode())
    run(box, "reprocess", "end", "--all", "--resend")
    expect([output(box, f"end{n}") for n in range(1, 5)], [GUESSES + "CHOSENOWN"] * 4)


@check
def a_missing_attachment_is_an_error(box):
    local, absolute = (f"${{ATTACH:{prefix}{uuid.uuid4()}}}" for prefix in ("", "gone:1:"))
    box.serve(
        box.channel("on", destination=writer(box), settings=STORING),
        box.channel("off", destination=writer(box, reattachAttachments=False), settings=STORING),
        box.channel(
            "unstored", destination=writer(box), settings={"properties/storeAttachments": False}
        ),
    )
    for name, expected in (
        ("on", [("ERROR", 0)] * 2),
        ("off", [("SENT", 0)] * 2),
        ("unstored", [("SENT", 1), ("ERROR", 0)]),
    ):
        for token in local, absolute:
            box.send(name, token.encode())
        expect(outcomes(box, name), expected)
    expect([output(box, name) for name in ("off1", "off2", "unstored1")], [local, absolute, local])


@check
def message_data_cannot_ask_for_the_whole_message(box):
    redact = "msg = msg.replace('PID ', '').toUpperCase(); // not ${DICOMMESSAGE}"
    box.serve(
        box.channel("comment", destination=writer(box), step=redact),
        box.channel(
            "branch",
            destination=writer(box, f"#if($image){DICOM}#{{else}}{ENCODED}#end", **QUEUED),
            step=redact,
        ),
        box.channel(
            "script",
            destination=writer(box),
            step=f"msg = 'x' + AttachmentUtil.reAttachMessage('{DICOM}', connectorMessage);",
        ),
    )
    for name, content, warnings in (
        ("comment", DICOM, 1),
        ("branch", DICOM, 1),
        ("script", "xPID ${dicommessage}", 0),
    ):
        box.send(name, b"PID ${dicommessage}")
        box.wait_for(name, sent=1)
        expect((output(box, name + "1"), outcomes(box, name)), (content, [("SENT", warnings)]))


@check
def a_file_name_takes_no_attachment(box):
    token = serve_with_secret(
        box, box.channel("c", destination=writer(box, "x", outputPattern=ENCODED))
    )
    for name in token, DICOM, "plain":
        box.send("c", name.encode())
    expect(outcomes(box, "c"), [("ERROR", 0), ("SENT", 1), ("SENT", 0)])


def send_during_outage(box, channel, meanwhile=lambda: None):
    box.serve(channel)
    # The writer keeps the file open, but no reader can connect.
    database = box.data / "millrace.db"
    hidden = database.rename(box.data / "hidden")
    database.symlink_to(box.folder)
    box.send("c", b"content")
    until(
        lambda: "storageProblem"
        in json.loads(box.engine.cli("status", "--data-dir", str(box.data))),
        "the message to wait",
    )
    meanwhile()
    hidden.rename(database)


def expect_content(box):
    box.wait_for("c", sent=1, error=0)
    expect((output(box, "c1"), outcomes(box, "c", 0)), ("content", [("TRANSFORMED", 0)]))


def mapping_channel(box, expression):
    """Returns a channel whose step hides errors, as a Mapper does."""
    step = f"try {{ $c('v', {expression}); }} catch (e) {{ $c('v', ''); }}"
    return box.channel(
        "c",
        destination=writer(box, "${v}"),
        step=step,
        settings=ENTIRE | {"respondAfterProcessing": False},
    )


@check
def reattaching_waits_for_the_database(box):
    send_during_outage(
        box,
        box.channel(
            "c", destination=writer(box), settings=ENTIRE | {"respondAfterProcessing": False}
        ),
    )
    expect_content(box)


@check
def a_script_waits_for_the_database(box):
    send_during_outage(box, mapping_channel(box, "getAttachments().get(0).getContentString()"))
    expect_content(box)


@check
def a_halt_ends_the_wait_of_a_script(box):
    send_during_outage(
        box,
        mapping_channel(box, "AttachmentUtil.reAttachMessage(connectorMessage)"),
        lambda: run(box, "halt", "c"),
    )
    run(box, "start", "c")
    expect_content(box)


@check
def a_copied_short_attachment_token_is_refused_with_the_form_that_works(box):
    settings = {"host": box.folder / "out", "outputPattern": "a", "template": "${message.rawData}"}
    writer = ("File Writer", "FileDispatcher", settings)
    box.serve(box.channel("a", destination=writer, settings={"storeAttachments": True}))
    box.send_all("a", ["${ATTACH:5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d01}"])
    destination = box.engine.messages("a")[0]["connectorMessages"][-1]
    assert destination["status"] == "ERROR", destination
    assert "ATTACH:channelId:messageId:id" in str(destination), destination


if __name__ == "__main__":
    sys.exit(main(__doc__))
