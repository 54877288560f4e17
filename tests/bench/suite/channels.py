# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the channel files of the workloads, which run unchanged on OIE."""

import copy
import xml.etree.ElementTree as ET

from driver import TESTS
from harness import FAST_POLLING, SOURCE, apply_settings

POLLING = FAST_POLLING | {"pollingFrequency": 20}
# Where a channel has the default properties of each data type.
DATA_TYPES = {
    "HL7V2": "adt_mllp_basic",
    "XML": "db_reader_aggregate",
    "EDI/X12": "x12_steps",
    "DELIMITED": "delimited_to_xml",
    "RAW": "raw_raw",
}


def mllp_listener(port, **settings):
    return "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": port} | settings


def mllp_sender(receiver):
    settings = {"remotePort": receiver.port, "keepConnectionOpen": True}
    return "TCP Sender", "TcpDispatcher", settings


def http_listener(port):
    return "HTTP Listener", "HttpReceiver", {"host": "127.0.0.1", "port": port}


def http_sender(receiver, content="${message.encodedData}"):
    settings = {"host": f"http://127.0.0.1:{receiver.port}/", "content": content}
    return "HTTP Sender", "HttpDispatcher", settings


def file_reader(folder, **settings):
    usual = {"host": folder, "checkFileAge": False, "afterProcessingAction": "DELETE"}
    return "File Reader", "FileReceiver", POLLING | usual | settings


def file_writer(folder, pattern, template="${message.encodedData}"):
    settings = {"host": folder, "outputPattern": pattern, "template": template}
    return "File Writer", "FileDispatcher", settings


def properties_of(data_type):
    if data_type == "DICOM":
        name = "com.mirth.connect.plugins.datatypes.dicom.DICOMDataTypeProperties"
        return ET.Element("properties", {"class": name, "version": "4.5.2"})
    channel = ET.parse(TESTS / "cases" / DATA_TYPES[data_type] / "channel.xml")
    return channel.find(SOURCE + "transformer/inboundProperties")


def write_channel(box, name, data_type, source, destination, step):
    """Like Sandbox.channel(), with Production storage and one data type throughout.

    `step` is a script, or the element of another kind of step.
    """
    script = step if isinstance(step, str) else ""
    file = box.channel(name, source, destination, script, {"messageStorageMode": "PRODUCTION"})
    channel = ET.parse(file).getroot()
    if not script:
        channel.find(SOURCE + "transformer/elements")[:] = [step]
    transformers = channel.findall(".//transformer")
    if data_type == "HL7V2" and destination[0] == "TCP Sender":
        transformers += channel.findall(".//responseTransformer")
    for transformer in transformers:
        for side in "inbound", "outbound":
            properties = copy.deepcopy(properties_of(data_type))
            properties.tag = side + "Properties"
            apply_settings(transformer, {side + "DataType": data_type, properties.tag: properties})
    if data_type == "DICOM":
        attachments = channel.find("properties/attachmentProperties")
        attachments.find("type").text = "DICOM"
        handler = "com.mirth.connect.server.attachments.dicom.DICOMAttachmentHandlerProvider"
        ET.SubElement(attachments, "className").text = handler
    file.write_bytes(ET.tostring(channel))
    return file


def site_channels(box, kind, port, receiver, number=0):
    """Writes the channels of a folder in tests/bench/channels/site, and returns the files."""
    files = []
    for source in sorted((TESTS / "bench/channels/site" / kind).glob("*.xml")):
        text = source.read_text().replace("@N@", str(number)).replace("@IN@", str(port))
        files.append(box.folder / f"{number}-{source.name}")
        files[-1].write_text(text.replace("@OUT@", str(receiver.port)))
    return files
