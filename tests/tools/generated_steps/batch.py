# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs cases of one format into a channel, with one destination and one message for each."""

import base64
import copy
import functools
import itertools
import pathlib
import xml.etree.ElementTree as ET

from formats import FORMATS
from idioms import BUILDER

CHANNEL_ID = "generated_steps"
SIZE = 50
GOLDEN_CASES = pathlib.Path(__file__).resolve().parents[2] / "cases"
CASE_WITH_TYPE = {"HL7V2": "script_e4x_write", "XML": "script_e4x_ns", "JSON": "json_no_steps"}

# A message starts with the number of its destination and a colon.
PREPROCESSOR = """var text = String(message), colon = text.indexOf(':');
destinationSet.removeAllExcept([Number(text.substring(0, colon))]);
return text.substring(colon + 1);"""


def batches(cases):
    """Yields lists of cases that can share a channel."""
    for _, group in itertools.groupby(sorted(set(cases)), lambda case: case.format):
        while batch := list(itertools.islice(group, SIZE)):
            yield batch


def messages(batch):
    return [f"{number}:{case.message}" for number, case in enumerate(batch, 1)]


def channel_xml(batch):
    """The destinations are named d1, d2 and so on."""
    form = FORMATS[batch[0].format]
    channel = copy.deepcopy(_golden_channel("JSON"))
    for path, text in {
        "id": CHANNEL_ID,
        "name": CHANNEL_ID,
        "nextMetaDataId": str(len(batch) + 1),
        "preprocessingScript": PREPROCESSOR,
        ".//responseVariable": "None",
        ".//channelTemplate": "sent",
    }.items():
        channel.find(path).text = text
    _set_types(channel.find("sourceConnector/transformer"), form.inbound, form.inbound, form)

    destinations = channel.find("destinationConnectors")
    model = destinations[0]
    destinations.remove(model)
    _set_types(model.find("transformer"), form.inbound, form.outbound, form)
    if form.template:
        template = ET.SubElement(model.find("transformer"), "outboundTemplate", encoding="base64")
        template.text = base64.b64encode(form.template.encode()).decode()
    for number, case in enumerate(batch, 1):
        destination = copy.deepcopy(model)
        destination.find("metaDataId").text = str(number)
        destination.find("name").text = f"d{number}"
        for line in case.step.split("\n"):
            _add_step(destination.find("transformer/elements"), line)
        destinations.append(destination)
    return ET.tostring(channel)


@functools.cache
def _golden_channel(data_type):
    channel = ET.parse(GOLDEN_CASES / CASE_WITH_TYPE[data_type] / "channel.xml").getroot()
    for element in channel.iter():
        element.tail = None
    return channel


def _set_types(transformer, inbound, outbound, form):
    for side, data_type in ("inbound", inbound), ("outbound", outbound):
        transformer.find(side + "DataType").text = data_type
        transformer.remove(transformer.find(side + "Properties"))
        properties = _golden_channel(data_type).find(f"sourceConnector//{side}Properties")
        transformer.append(copy.deepcopy(properties))
    for setting in transformer.iter("stripNamespaces"):
        setting.text = str(form.strips_namespaces).lower()


def _add_step(elements, line):
    def add(parent, **children):
        for name, text in children.items():
            ET.SubElement(parent, name).text = text

    is_builder = line.startswith(BUILDER)
    kind = "messagebuilder.MessageBuilderStep" if is_builder else "javascriptstep.JavaScriptStep"
    step = ET.SubElement(elements, "com.mirth.connect.plugins." + kind, version="4.5.2")
    add(step, sequenceNumber=str(len(elements) - 1), enabled="true")
    if not is_builder:
        add(step, script=line)
        return
    segment, mapping, default, *replacement = line.removeprefix(BUILDER).split("\t")
    add(step, messageSegment=segment, mapping=mapping, defaultValue=default)
    replacements = ET.SubElement(step, "replacements")
    if replacement:
        pair = ET.SubElement(replacements, "org.apache.commons.lang3.tuple.ImmutablePair")
        for side, text in zip(("left", "right"), replacement):
            ET.SubElement(pair, side, {"class": "string"}).text = text
