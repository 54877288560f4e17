# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds a channel with a destination for each of many small scripts, so that one command tries all."""

import copy
import re
import xml.etree.ElementTree as ET

from driver import TESTS

MESSAGE = (
    "MSH|^~\\&|LAB|A|EHR|B|20240305143000||ORU^R01|1|P|2.5\r"
    "PID|1||123^^^A||Doe^Ann||19801231|F\r"
    "OBX|1|NM|A||5\rOBX|2|NM|B||7\rOBX|3|NM|C||9\r"
)
WRONG, RIGHT = 1, 2
PACKAGES = {
    "JavaScriptStep": "plugins.javascriptstep",
    "JavaScriptRule": "plugins.javascriptrule",
    "MapperStep": "plugins.mapper",
    "MessageBuilderStep": "plugins.messagebuilder",
    "RuleBuilderRule": "plugins.rulebuilder",
    "XsltStep": "plugins.xsltstep",
    "IteratorStep": "model",
}


def fill(parent, settings):
    """Adds a child for each setting. A value is a text, a dictionary, or a list of texts or elements."""
    for name, value in settings.items():
        child = ET.SubElement(parent, name)
        if isinstance(value, str):
            child.text = value
        elif isinstance(value, dict):
            fill(child, value)
        else:
            for item in value:
                fill(child, {"string": item}) if isinstance(item, str) else child.append(item)
    return parent


def element(kind, **settings):
    """Returns a step or a rule."""
    made = ET.Element(f"com.mirth.connect.{PACKAGES[kind]}.{kind}")
    return fill(made, {"name": "", "sequenceNumber": "0", "enabled": "true"} | settings)


def rule(script):
    return element("JavaScriptRule", script=script)


def write_channel(file, cases, settings=None):
    """Writes a channel of HL7 messages, and returns `file`. Each case becomes a destination.

    A case is a step's script, an element, a dictionary of the transformer's settings, or a list of those.
    """
    channel = ET.parse(TESTS / "cases/raw_raw/channel.xml").getroot()
    channel.set("version", "4.5.0")  # Only a channel from OIE has notes about OIE in Problems.
    channel.find("sourceConnector/transformer//script").text = ""
    for path, text in ({"id": file.stem, "name": file.stem} | (settings or {})).items():
        channel.find(path).text = text

    destinations = channel.find("destinationConnectors")
    model = destinations[0]
    destinations.clear()
    for number, case in enumerate(cases, 1):
        destination = copy.deepcopy(model)
        destinations.append(destination)
        destination.find("metaDataId").text = destination.find("name").text = str(number)
        destination.find("waitForPrevious").text = "false"
        transformer = destination.find("transformer")
        transformer.clear()
        steps = ET.SubElement(transformer, "elements")
        own = {"inboundDataType": "HL7V2", "outboundDataType": "HL7V2"}
        for part in case if isinstance(case, list) else [case]:
            if isinstance(part, dict):
                own |= part
                continue
            made = element("JavaScriptStep", script=part) if isinstance(part, str) else part
            parent = destination.find("filter/elements") if made.tag.endswith("Rule") else steps
            made.find("sequenceNumber").text = str(len(parent))
            parent.append(made)
        fill(transformer, own)
    channel.find("nextMetaDataId").text = str(len(cases) + 1)
    file.write_bytes(ET.tostring(channel, "utf-8"))
    return file


def version(file, side):
    """Writes a copy of a channel that has one side of each «wrong¦right», and returns its file."""
    copied = file.with_stem(f"{file.stem}{side}")
    text = file.read_text().replace(f">{file.stem}<", f">{copied.stem}<")
    copied.write_text(re.sub("«(.*?)¦(.*?)»", lambda match: match[side], text, flags=re.S))
    return copied


def out(expression):
    """Returns a statement that sets the variable `out`."""
    return f"$c('out', '' + ({expression}));"


def preview(box, file, *options, message=MESSAGE):
    """Returns the message that a channel file makes of `message`."""
    return box.json("preview", "--channel-file", file, *options, *box.files([message]), code=None)[
        0
    ]


def outputs(message):
    """Returns the variable `out` of each connector of a previewed message, by its number."""
    return {
        each["metaDataId"]: each["maps"]["channel"].get("out")
        for each in message["connectorMessages"]
    }
