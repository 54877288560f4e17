# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the preview of a golden case with the messages that its deployed channel stored."""

import json
import subprocess
import xml.etree.ElementTree as ET

PEERS = ["helpers", "database", "responder", "httpPeer", "smtpPeer"]
TIMES = ["receivedDate", "sendDate", "responseDate"]
LISTENER_KEYS = ["localAddress", "localPort", "remoteAddress", "remotePort"]


def applies(spec, channel):
    """Whether the inputs of a case are messages, and its connectors have no external side effects."""
    destinations = ET.parse(channel).iterfind("destinationConnectors/connector")
    return (
        spec["transport"] in ("inject", "mllp")
        and not any(key in spec for key in PEERS)
        and all(
            d.findtext("transportName") == "JavaScript Writer"
            or d.findtext("properties/channelId") == "none"
            for d in destinations
        )
    )


def preview(binary, channel, inputs, data, *options):
    done = subprocess.run(
        [
            binary,
            "preview",
            "--data-dir",
            data,
            "--channel-file",
            channel,
            "--timeout",
            "120",
            "--allow",
            "files",
            "--allow",
            "jvm",
            *options,
            *inputs,
        ],
        capture_output=True,
        timeout=300,
    )
    if not done.stdout:
        raise RuntimeError(
            f"preview: exit {done.returncode}: {done.stderr.decode(errors='replace')[-600:]}"
        )
    return [json.loads(line) for line in done.stdout.splitlines()]


def comparable(messages):
    """Drops the times, the revision that the workspace assigns, and what a listener adds: its variables,
    and whether it sent a reply."""
    for message in messages:
        for row in [message, *message["connectorMessages"]]:
            for key in (*TIMES, "revision"):
                row.pop(key, None)
            for key in LISTENER_KEYS:
                row.get("maps", {}).get("source", {}).pop(key, None)
        del message["connectorMessages"][0]["sendAttempts"]
        for attachment in message.get("attachments", []):
            del attachment["id"]
    return messages


def stores_everything(channel):
    settings = ET.parse(channel).find("properties")
    return settings.findtext("messageStorageMode") == "DEVELOPMENT" and not any(
        settings.findtext(key) == "true"
        for key in ("removeContentOnCompletion", "removeAttachmentsOnCompletion")
    )


def differences(deployed, previewed, is_complete, path=""):
    """Yields each place where the two differ. Unless `is_complete`, the deployed one may lack values."""
    if isinstance(deployed, dict) and isinstance(previewed, dict):
        for key in sorted({*deployed, *previewed}):
            yield from differences(
                deployed.get(key), previewed.get(key), is_complete, f"{path}.{key}"
            )
    elif (
        isinstance(deployed, list)
        and isinstance(previewed, list)
        and len(deployed) == len(previewed)
    ):
        for i, pair in enumerate(zip(deployed, previewed)):
            yield from differences(*pair, is_complete, f"{path}[{i}]")
    elif deployed != previewed and (is_complete or deployed not in (None, [])):
        yield f"{path}: deployed {str(deployed)[:400]!r}, previewed {str(previewed)[:400]!r}"
