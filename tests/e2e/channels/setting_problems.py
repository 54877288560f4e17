#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the problems that validation reports about the settings of a channel."""

import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import QUEUED, check, expect, main
from warning_checks import problems


def validation_output(box, **parts):
    command = [box.binary, "validate", "--folder", box.channel("checked", **parts)]
    return subprocess.run(command, capture_output=True, text=True).stdout


@check
def problems_names_a_subscription_that_misses_messages(box):
    for topic, durable in (True, False), (True, True), (False, False):
        settings = {
            "destinationName": "a",
            "clientId": "c",
            "topic": topic,
            "durableTopic": durable,
        }
        found = validation_output(box, source=("JMS Listener", "JmsReceiver", settings))
        expect("misses what is published" in found, topic and not durable)


@check
def problems_names_a_rotation_that_defeats_the_thread_assignment(box):
    for rotate, variable in (True, "mrn"), (False, "mrn"), (True, ""):
        settings = QUEUED | {
            "threadCount": 2,
            "rotate": rotate,
            "threadAssignmentVariable": variable,
        }
        found = validation_output(box, destination=("TCP Sender", "TcpDispatcher", settings))
        expect("is overtaken" in found, rotate and variable != "")


@check
def problems_names_attachments_that_are_discarded(box):
    for handler, stores, mode, is_lost in [
        ("DICOM", False, "PRODUCTION", True),
        ("DICOM", True, "DISABLED", True),
        ("DICOM", True, "PRODUCTION", False),
        ("None", False, "DISABLED", False),
    ]:
        settings = {
            "attachmentProperties/type": handler,
            "storeAttachments": stores,
            "messageStorageMode": mode,
        }
        expect("sent without them" in validation_output(box, settings=settings), is_lost)


@check
def a_hidden_setting_may_have_a_variable(box):
    sender = (
        "TCP Sender",
        "TcpDispatcher",
        {"remotePort": reserve_port(), "sendTimeout": "${ms}", "keepConnectionOpen": False},
    )
    box.serve(box.channel("c", destination=sender))
    box.send("c", b"text")
    expect(box.engine.messages("c")[0]["connectorMessages"][1]["sendAttempts"], 1)


@check
def problems_are_grouped_by_function_drive_and_setting(box):
    writer = "Channel Writer", "VmDispatcher", {"fork": ET.XML("<fork>1</fork>")}
    steps = {"a": "lacking('C:/a');", "b": r"lacking('c:\\b');", "c": "other('D:/a');"}
    text = problems(box, *(box.channel(name, None, writer, step) for name, step in steps.items()))
    phrases = "there is no function", "is a Windows path", "setting is unknown"
    expect([text.count(each) for each in phrases], [2, 2, 1])


if __name__ == "__main__":
    sys.exit(main(__doc__))
