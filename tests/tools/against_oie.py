#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks pulling, proving and pushing at scale, on the real OIE server that load_oie.py has filled.

OIE_URL and OIE_PASSWORD name the server; see support/oie_sandbox.py.
"""

import collections
import functools
import os
import pathlib
import re
import signal
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "support"))
from driver import adt, until
from harness import check, expect, main
from oie_sandbox import OieSandbox

SOURCE = "sourceConnector/transformer/elements"
STEP = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep"
RULE = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"
SETTINGS = "destinationConnectors/connector/properties/"
HEADER = "<entry><string>X-New</string><list><string>1</string></list></entry>"


def add_script(path, script, kind=STEP):
    def change(channel):
        elements = channel.find(path)
        element = ET.SubElement(elements, kind, version="4.5.2")
        number = str(len(elements) - 1)
        for name, text in ("sequenceNumber", number), ("enabled", "true"), ("script", script):
            ET.SubElement(element, name).text = text

    return change


def edit(path, old, new):
    """Replaces the regular expression `old` in the first element that has it."""

    def change(channel):
        found = next(e for e in channel.iterfind(path) if re.search(old, e.text or "", re.S))
        found.text = re.sub(old, new, found.text or "", count=1, flags=re.S)

    return change


PLANTED = [
    ("adt_mllp_basic", add_script(SOURCE, "msg['PID']['PID.8']['PID.8.1'] = 'X';")),
    ("adt_mllp_basic", add_script(SOURCE, "createSegment('ZZ1', msg);")),
    ("adt_mllp_basic", add_script(SOURCE, "delete msg['EVN'];")),
    ("adt_mllp_basic", add_script(SOURCE, "msg['MSH']['MSH.7']['MSH.7.1'] = '20260102030406';")),
    ("adt_mllp_basic", add_script("sourceConnector/filter/elements", "return false;", RULE)),
    ("adt_mllp_basic", edit("destinationConnectors/connector/enabled", "true", "false")),
    ("adt_mllp_basic", edit(SETTINGS + "outputPattern", "$", ".new")),
    ("adt_mllp_basic", edit(SETTINGS + "template", "$", " ")),
    ("raw_raw", add_script(SOURCE, "channelMap.put('len', 1 + $('len'));")),
    ("raw_raw", add_script(SOURCE, "if (connectorMessage.getMessageId() == 2) throw 'x';")),
    ("raw_raw", edit("preprocessingScript", ".*", "return message.toUpperCase() + '!';")),
    ("json_no_steps", add_script(SOURCE, "msg.added = 1;")),
    ("http_sender_requests", lambda c: c.find(SETTINGS + "headers").append(ET.fromstring(HEADER))),
    ("http_sender_requests", edit(SETTINGS + "parameters/entry/list/string", "$", "x")),
    ("http_sender_requests", edit(SETTINGS + "method", "(?i)post", "put")),
    ("response_transformer", edit(SETTINGS + "remotePort", ".+", "1")),
    (
        "response_transformer",
        add_script(".//responseTransformer/elements", "responseStatus = FILTERED;"),
    ),
    ("storage_production", edit(SETTINGS + "script", "throw 'no'", "throw 'nein'")),
    ("http_listener_paths", add_script(SOURCE, "$c('host', $('headers').getHeader('Host'));")),
    ("xml_batch_level", add_script(SOURCE, "msg.@added = 'x';")),
]


def pull_all(box, *options):
    box.add_server()
    box.run("oie", "pull", "prod", "--rate", 1000, "--accept", "all", *options, timeout=600)


def replace_channel(box, name, change):
    """Returns the XML that the channel had."""
    original = box.run("export", "--channel", name).stdout
    channel = ET.fromstring(original)
    change(channel)
    box.run("import", "--replace", "-", stdin=ET.tostring(channel).replace(b"\r", b"&#xd;"))
    return original


@check
def planted_changes_are_found(box):
    pull_all(box)
    prove = "oie", "prove", "prod", "--report", box.folder / "proof.html"
    verdicts = re.findall("^[A-Z][A-Z]+", box.output(*prove, code=None, timeout=600), re.M)
    print(dict(collections.Counter(verdicts)))
    missed = []
    for number, (name, change) in enumerate(PLANTED):
        assert box.output(*prove, "--channel", name).startswith("EQUAL"), name
        original = replace_channel(box, name, change)
        if not (said := box.output(*prove, "--channel", name, code=None)).startswith("DIFFERENT"):
            missed.append((number, said))
        box.run("import", "--replace", "-", stdin=original)
    expect(missed, [])
    expect(box.changes_sent(), [])


@check
def a_push_changes_only_the_revision_and_date(box):
    """An unedited channel is not even sent, so each is pushed with an edit and then without it."""

    def stored(channel_id):
        xml = box.oie.call("GET", "/channels/" + channel_id)
        return re.sub(r"\s*<(revision|lastModified)>.*?</\1>", "", xml, flags=re.S)

    def list_only(channel_id, method, target, forward):
        """Listing all channels for each push would take the server most of the time."""
        if not re.fullmatch(r"/channels(/statuses\?includeUndeployed=true)?", target):
            return forward()
        return 200, box.oie.call(
            "GET", f"{target}{'&' if '?' in target else '?'}channelId={channel_id}"
        )

    box.add_server()
    rows, changed = box.json("oie", "status", "prod"), []
    for row in rows[:: box.options.every]:
        before = stored(row["id"])
        box.front.intercept = functools.partial(list_only, row["id"])
        box.data = box.folder / row["id"]  # A push also reads all channels of its workspace.
        box.data.mkdir(mode=0o700)
        box.add_server("--access", "read-write")
        box.run("oie", "pull", "prod", "--channel", row["name"], "--messages", 0, "--accept", "all")
        push = "oie", "push", "prod", "--channel", row["name"], "--yes"
        original = box.run("export", "--channel", row["name"]).stdout
        for xml in original.replace(b"<description>", b"<description>x", 1), original:
            box.run("import", "--replace", "-", stdin=xml)
            assert "has saved" in box.output(*push), row
        if stored(row["id"]) != before:
            changed.append(row["name"])
        print("changed" if row["name"] in changed else "same", row["name"], flush=True)
    print(len(rows[:: box.options.every]), "channels")
    expect(changed, [])


@check
def many_messages_are_pulled_in_little_memory(box):
    count = box.options.messages
    channel = ET.fromstring(box.channel_xml())
    destinations = channel.find("destinationConnectors")
    for number in 2, 3:
        destinations.append(ET.fromstring(ET.tostring(destinations[0])))
        destinations[-1].find("metaDataId").text = destinations[-1].find("name").text = str(number)
    channel.find("nextMetaDataId").text = "4"
    box.run_on_server(xml=ET.tostring(channel))
    for number in range(count):
        box.oie.send(box.name, adt(b"%d" % number), [1, 2, 3])
    box.add_server()
    pull = "oie", "pull", "prod", "--channel", box.name, "--messages", count, "--rate", 1000
    first = box.spawn(*pull)
    until(lambda: len(box.front.requests) > count // 3, seconds=600)
    first.send_signal(signal.SIGKILL)
    first.wait()
    second = box.spawn(*pull)
    said = second.stdout.read().decode().strip()
    megabytes = os.wait4(second.pid, 0)[2].ru_maxrss / 1024
    print(said, f"{megabytes:.0f} MB")
    assert megabytes < 300
    expect([message["importId"] for message in box.stored()], list(range(1, count + 1)))


sys.exit(main(__doc__, OieSandbox, messages=5000, every=1))
