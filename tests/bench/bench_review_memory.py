#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the peak memory of checking an edit on a large message, beside that of processing it.

Each edit changes every record of the message. The check runs in the engine, with the channel
deployed. Fails if a check takes more than twice the memory.
"""

import argparse
import json
import os
import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_cases
from driver import usage
from harness import DESTINATION, SOURCE, Sandbox

file_cases.TYPE_CLASSES |= {"XML": "xml.XML", "EDI/X12": "edi.EDI"}
ORU = "MSH|^~\\&|LAB|A|EHR|B|20260102030405||ORU^R01|1|P|2.5\rPID|1||7||Doe^Ann\rOBR|1||9\r"
OBX = "OBX|{0}|NM|{0}-7^Test number {0}^LN||{0}.5|mmol/L^^UCUM|3.5-5.1|N|||F|||20260102030405\r"
ISA = (
    "ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER       *260102*0304*^*00501*"
    "000000001*0*P*:~"
)

# The data type, the start, a record and the end of the message, and a step in which @ is edited.
CASES = {
    "HL7, E4X": (
        "HL7V2",
        (ORU, OBX, ""),
        "for each (var obx in msg['OBX']) obx['OBX.6']['OBX.6.1'] = '@';",
    ),
    "HL7, as text": ("RAW", (ORU, OBX, ""), "msg = msg.split('mmol/L').join('@');"),
    "HL7, a document": (
        "HL7V2",
        (ORU + "OBX|1|ED|||^AP^PDF^Base64^", "QUJD+/{0:06}", "\r"),
        "msg['OBX']['OBX.5']['OBX.5.5'] = '@' + msg['OBX']['OBX.5']['OBX.5.5'];",
    ),
    "XML": (
        "XML",
        (
            "<report><results>",
            '<result id="{0}"><code>{0}-7</code><value>{0}.5</value><unit>mmol/L</unit></result>',
            "</results></report>",
        ),
        "for each (var result in msg.results.result) result.unit = '@';",
    ),
    "JSON": (
        "JSON",
        ('{"entry":[', '{{"id":{0},"code":"{0}-7","value":{0}.5,"unit":"mmol/L"}},', "{}]}"),
        "msg.entry.forEach(function(each) { each.unit = '@'; });",
    ),
    "CSV": (
        "DELIMITED",
        ("", "{0},Test number {0},{0}.5,mmol/L,20260102030405\n", ""),
        "for each (var row in msg.row) row.column4 = '@';",
    ),
    "X12": (
        "EDI/X12",
        (ISA, "NM1*IL*1*Member {0}*Ann****MI*{0}~", "IEA*0*000000001~"),
        "for each (var name in msg['NM1']) name['NM1.04']['NM1.04.1'] = '@';",
    ),
    "text": ("RAW", ("", "Line {0} of a report\n", ""), "msg = msg.split('report').join('@');"),
}


def message_of(start, record, end, size):
    count = size // len(record.format(100_000))
    return (start + "".join(record.format(number + 1) for number in range(count)) + end).encode()


def channel_file(box, data_type, step):
    file = box.channel("large", step=step)
    if data_type != "RAW":
        tree = ET.parse(file)
        for connector in SOURCE, DESTINATION:
            file_cases.set_data_type(tree.find(connector + "transformer"), data_type)
        tree.write(file)
    return file


def peak_megabytes(process):
    status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1024


def measure(box, data_type, parts, step):
    """Returns the megabytes and CPU seconds of processing, and those of the check."""
    box.run("settings", "--set", "scriptMegabytes=1024")  # X12 has very many short segments.
    engine = box.serve(channel_file(box, data_type, step.replace("@", "mM"))).process
    message = message_of(*parts, int(box.options.megabytes * 1e6))
    box.run("send", "--channel", "large", "-", stdin=message, timeout=600)
    processing = peak_megabytes(engine), usage(engine)["cpu_seconds"]

    engine = box.serve().process
    edited = channel_file(box, data_type, step.replace("@", "mEq"))
    done = box.run("check-history", "--channel-file", edited, "--json", code=1, timeout=600)
    assert json.loads(done.stdout or "{}").get("changed") == 1, done
    return *processing, peak_megabytes(engine), usage(engine)["cpu_seconds"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--megabytes", type=float, default=10)
    parser.add_argument("--only", default="", help="a pattern for the rows")
    options = parser.parse_args()

    print(f"{'':16} {'processing':>18} {'checking':>18}  ratio")
    worst = 0
    for name, case in CASES.items():
        if not re.search(options.only, name):
            continue
        with Sandbox(options) as box:
            figures = measure(box, *case)
        ratio = figures[2] / figures[0]
        worst = max(worst, ratio)
        row = "{:16} {:7.0f} MB {:5.1f} s {:7.0f} MB {:5.1f} s {:6.2f}"
        print(row.format(name, *figures, ratio), flush=True)
    return worst > 2


if __name__ == "__main__":
    sys.exit(main())
