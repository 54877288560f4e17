#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time of `millrace validate` for channels that share code templates.

With --baseline, runs that program too, and fails unless this one needs at most a quarter of its time.
"""

import argparse
import pathlib
import resource
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET

CHANNEL = pathlib.Path(__file__).resolve().parents[1] / "cases/adt_mllp_basic/channel.xml"
TEMPLATE_BYTES = 15_000
CONTEXTS = [
    "CHANNEL_DEPLOY",
    "CHANNEL_PREPROCESSOR",
    "SOURCE_FILTER_TRANSFORMER",
    "DESTINATION_FILTER_TRANSFORMER",
    "DESTINATION_RESPONSE_TRANSFORMER",
]
FUNCTION = """
/** Returns the codes of the observations in `message` that table {name} knows. */
function {name}(message, fallback) {{
    var codes = new java.util.ArrayList();
    for each (var segment in message['OBX']) {{
        var code = segment['OBX.3']['OBX.3.1'].toString().trim();
        if (code.length > 0 && /^[0-9]+-[0-9]$/.test(code))
            codes.add(code + '^{name}');
        else if (fallback)
            logger.debug('Unknown code ' + code + ' in ' + channelName);
    }}
    channelMap.put('{name}', codes.size());
    return codes.isEmpty() ? fallback : String(codes.get(0));
}}
"""


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def write_library(folder, templates):
    contexts = "".join(f"<contextType>{each}</contextType>" for each in CONTEXTS)
    for number in range(templates):
        count = TEMPLATE_BYTES // len(FUNCTION)
        code = "".join(FUNCTION.format(name=f"codes{number}x{each}") for each in range(count))
        write(
            folder / f"T{number}.xml",
            f"<codeTemplate><id>t{number}</id><name>T{number}</name><contextSet><delegate>"
            f"{contexts}</delegate></contextSet><properties><type>FUNCTION</type>"
            f"<code><![CDATA[{code}]]></code></properties></codeTemplate>",
        )
    members = "".join(f"<codeTemplate><id>t{each}</id></codeTemplate>" for each in range(templates))
    write(
        folder / "index.xml",
        "<codeTemplateLibrary><id>site</id><name>Site</name><includeNewChannels>true"
        f"</includeNewChannels><codeTemplates>{members}</codeTemplates></codeTemplateLibrary>",
    )


def write_channel(folder, number, templates):
    root = ET.fromstring(CHANNEL.read_text().replace("@OUT@", str(folder)))
    root.find("id").text = root.find("name").text = f"c{number}"
    root.find("sourceConnector//port").text = str(20000 + number)
    for script in root.iterfind("sourceConnector/transformer//script"):
        script.text = f"codes{number % templates}x0(msg, {number});\n{script.text}"
    root.find("deployScript").text = f"logger.info('c{number}');"
    write(folder / f"c{number}.xml", ET.tostring(root, encoding="unicode"))


def cpu_seconds(program, folder):
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([program, "validate", "--folder", folder], check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    seconds = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    print(f"{program}: {seconds:.1f} CPU seconds")
    return seconds


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--baseline", help="an earlier program, built with the same preset")
    parser.add_argument("--channels", type=int, default=60)
    parser.add_argument("--kilobytes", type=int, default=1500, help="the size of all templates")
    options = parser.parse_args()
    templates = max(1, options.kilobytes * 1000 // TEMPLATE_BYTES)
    with tempfile.TemporaryDirectory(prefix="millrace-") as name:
        folder = pathlib.Path(name)
        write_library(folder / "CodeTemplates/Site", templates)
        for number in range(options.channels):
            write_channel(folder / "Channels/Default Group", number, templates)
        seconds = cpu_seconds(options.millrace, folder)
        return bool(options.baseline) and seconds > cpu_seconds(options.baseline, folder) / 4


if __name__ == "__main__":
    sys.exit(main())
