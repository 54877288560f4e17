# SPDX-License-Identifier: GPL-3.0-or-later
"""Channels of one step and one File Writer, for tests that judge the written bytes."""

import dataclasses
import pathlib
import xml.etree.ElementTree as ET

from harness import SOURCE

MSH = "MSH|^~\\&|A||B||||ADT^A01|1|P|2.5\r"
PATIENT = MSH + "PID|1||7~8||Doe \\T\\ Son^Ann|||F\r"
NO_STEP = {SOURCE + "transformer//enabled": "false"}
TYPE_CLASSES = {
    "HL7V2": "hl7v2.HL7v2",
    "JSON": "json.JSON",
    "DELIMITED": "delimited.Delimited",
}


def set_data_type(transformer, name):
    kind = f"com.mirth.connect.plugins.datatypes.{TYPE_CLASSES[name]}DataTypeProperties"
    for side in "inbound", "outbound":
        transformer.find(side + "DataType").text = name
        transformer.remove(transformer.find(side + "Properties"))
        ET.SubElement(transformer, side + "Properties", {"class": kind})


@dataclasses.dataclass
class Case:
    """A channel that writes a file, and the code that one message gets there, if any."""

    code: str
    step: str = "1;"
    template: str = "${message.encodedData}"
    message: str = "a"
    data_type: str = None
    writer: dict = dataclasses.field(default_factory=dict)
    settings: dict = dataclasses.field(default_factory=dict)
    output: str = None
    is_mended: bool = False  # Whether the output is right only because the engine corrects it.
    advice: dict = None  # The members that change when the user follows the advice.

    def file(self, box, name):
        writer = {"host": box.folder / name, "outputPattern": "out", "template": self.template}
        destination = "File Writer", "FileDispatcher", writer | self.writer
        file = box.channel(name, None, destination, self.step, self.settings)
        if self.data_type:
            channel = ET.parse(file)
            set_data_type(channel.find(SOURCE + "transformer"), self.data_type)
            channel.write(file)
        return file


def hl7(code, step, template="${message.encodedData}", **members):
    return Case(code, step, template, **{"message": PATIENT, "data_type": "HL7V2"} | members)


def value(expression):
    return f"$c('v', {expression});"


def written(box, name):
    files = filter(pathlib.Path.is_file, (box.folder / name).rglob("*"))
    return "".join(sorted(file.read_bytes().decode() for file in files))
