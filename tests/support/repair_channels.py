# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the channel "out" with a chain of destinations, and reprocesses its messages."""

import json
import xml.etree.ElementTree as ET

from harness import DESTINATION
from scripted_peers import reply


def element(kind, tag, text):
    made = ET.XML(
        f"<com.mirth.connect.plugins.{kind}><sequenceNumber>0</sequenceNumber>"
        f"<enabled>true</enabled><{tag}/></com.mirth.connect.plugins.{kind}>"
    )
    made.find(tag).text = str(text)
    return made


def destination(box, connector, step=None, response=None, file=None, rule=None):
    """Returns a destination with these scripts. `file` is that of an External Script."""
    made = ET.parse(box.channel("scratch", destination=connector)).find(DESTINATION.rstrip("/"))
    for place, kind, tag, text in (
        ("transformer", "javascriptstep.JavaScriptStep", "script", step),
        ("responseTransformer", "javascriptstep.JavaScriptStep", "script", response),
        ("transformer", "scriptfilestep.ExternalScriptStep", "scriptPath", file),
        ("filter", "javascriptrule.JavaScriptRule", "script", rule),
    ):
        if text:
            made.find(place + "/elements").append(element(kind, tag, text))
    return made


def chain(box, *destinations, **members):
    """Returns the file of the channel "out", whose destinations are named D1, D2 and so on."""
    file = box.channel("out", **members)
    channel = ET.parse(file)
    for number, each in enumerate(destinations, 1):
        each.find("metaDataId").text, each.find("name").text = str(number), f"D{number}"
    channel.find("destinationConnectors")[:] = destinations
    channel.find("nextMetaDataId").text = str(len(destinations) + 1)
    channel.write(file)
    return file


def script_writer(script):
    return "JavaScript Writer", "JavaScriptDispatcher", {"script": script}


def reprocess(box, *options, name="out"):
    return json.loads(box.output("reprocess", "--channel", name, "--all", *options))


def warnings(box, *options):
    return box.run("reprocess", "--channel", "out", "--all", *options).stderr.decode()


def outcomes(box, name="out"):
    return [each["outcome"] for each in box.engine.messages(name)]


def accept(*peers, body=b""):
    for peer in peers:
        peer.answer, peer.received = reply(200, body), []
