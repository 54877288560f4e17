#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that `preview --variations` prints cases that show the mistakes which a sample hides."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS
from harness import DESTINATION, SOURCE, apply_settings, check, expect, main

RESULT = (
    "MSH|^~\\&|LAB|GH|EHR|GH|20260102||ORU^R01|1|P|2.5.1\r"
    "PID|1||1001^^^GH^MR||Doe^Jo||19440211|F\r"
    "PV1|1|I|W1^2\r"
    "OBR|1||F1|GLU^Glucose\r"
    "OBX|1|NM|GLU^Glucose||5.4|mmol/L|||||F\r"
)
PRELUDE = (
    "var pid = msg['PID'], family = XMLList(XMLList(pid['PID.5'][0])['PID.5.1']);"
    " var name = '' + XMLList(family.children()[0]);\n"
)
OUT = "msg['MSH']['MSH.5']['MSH.5.1']"
WHOLE = "${message.encodedData}"

# The step, the destination's template, the case that shows the mistake, and part of the text.
MISTAKES = [
    (
        "$c('v', pid['PID.3']['PID.3.1'].toString());",
        "id=${v}",
        "PID-3.1: Two that differ",
        "component of PID.3",
    ),
    ("pid['PID.5']['PID.5.1'] = 'X';", WHOLE, "PID-5.1: Two that differ", ""),
    (
        "DateUtil.getDate('yyyyMMdd', pid['PID.7']['PID.7.1'].toString());",
        WHOLE,
        "PID-7.1: Empty",
        "",
    ),
    (OUT + " = '' + {F: 'female'}[pid['PID.8']['PID.8.1']];", WHOLE, "PID-8.1: Empty", "undefined"),
    ("$c('v', msg['PV1'][0]['PV1.2'].toString());", WHOLE, "No PV1", "undefined"),
    (
        "for each (var x in msg.OBX) x['OBX.5']['OBX.5.1'] = parseFloat(x['OBX.5']['OBX.5.1']) * 18;",
        WHOLE,
        "OBX-5.1: Empty",
        "“NaN”",
    ),
    (
        "$c('v', msg['OBR']['OBR.3']['OBR.3.1'].toString());",
        "id=${v}",
        "OBR-3.1: Second OBR",
        "component of OBR.3",
    ),
    (
        "$c('v', JSON.stringify({name: name}));",
        "${v}",
        "PID-5.1: Escaped",
        "escape sequence",
    ),
    (
        r"$c('v', '<name>' + name.replace('\\T\\', '&') + '</name>');",
        "${v}",
        "PID-5.1: Escaped",
        "XML",
    ),
    (OUT + r" = name.replace(/\\/g, '\\E\\');", WHOLE, "PID-5.1: Escaped", "twice"),
    ("$c('v', pid['PID.7']['PID.7.1'].toString());", '{"born": ${v}}', "PID-7.1: Empty", "JSON"),
]

CORRECT = [
    (OUT + " = name;", WHOLE),
    (r"$c('v', JSON.stringify({name: name.replace('\\T\\', '&')}));", "${v}"),
    ("$c('v', JSON.stringify({hl7: String(connectorMessage.getRawData())}));", "${v}"),
    ("$c('v', msg.toString());", "${v}"),
    ("if ($gc('seen')) throw 'Duplicate'; $gc('seen', true);", WHOLE),
    ("if (pid['PID.7']['PID.7.1'].toString() == '') FileUtil.read('/no/such/file');", WHOLE),
]


def vary(w, step, template=WHOLE, message=RESULT):
    """Returns the arguments that vary `message` for a channel with this step and template."""
    if not any(w.data.iterdir()):
        w.run("create-channel", "mllp-to-file", "--name=other", "--port=6661", "--folder", w.folder)
    channel = ET.fromstring(w.output("export", "--channel", "other"))
    element = ET.SubElement(
        channel.find(SOURCE + "transformer/elements"),
        "com.mirth.connect.plugins.javascriptstep.JavaScriptStep",
    )
    for key, text in {"sequenceNumber": "0", "enabled": "true", "script": PRELUDE + step}.items():
        ET.SubElement(element, key).text = text
    apply_settings(channel, {"id": "c", "name": "c", DESTINATION + "properties/template": template})
    file, sample = w.files([ET.tostring(channel, "unicode"), message])
    return "preview", "--variations", "--channel-file", file, sample


def problems(w, *arguments):
    return {line["variation"]: line for line in w.json(*arguments) if line["severity"] != "none"}


@check
def hidden_mistakes_are_shown(w):
    for step, template, case, text in MISTAKES:
        found = problems(w, *vary(w, step, template))
        assert case in found and "This sample" not in found, (step, found)
        assert text in found[case]["problem"], (step, found)


@check
def correct_channels_show_no_problem(w):
    for step, template in CORRECT:
        expect((step, problems(w, *vary(w, step, template))), (step, {}))


@check
def each_case_has_its_input_and_output(w):
    arguments = vary(w, "$c('sex', pid['PID.8']['PID.8.1'].toString().toLowerCase());")
    cases = {line["variation"]: line for line in w.json(*arguments)}
    unlisted = cases["PID-8.1: Unlisted code"]
    expect((unlisted["in"], unlisted["out"]), (["XX"], "sex = xx"))
    expect(unlisted["where"], "Source, transformer, step 1")
    copied = w.json(*vary(w, OUT + " = name;"))
    expect(copied[0]["out"], "MSH-5.1 = Doe")


@check
def malformed_values_of_the_sample_itself_are_named(w):
    for born, is_valid in (
        ("11.02.1944", False),
        ("19440230", False),
        ("194402", True),
        ("19440211235959.1+0100", True),
    ):
        said = w.run(*vary(w, f"pid['PID.7']['PID.7.1'] = '{born}';")).stderr
        expect((born, b"PID-7 is not a date" not in said), (born, is_valid))


@check
def a_plain_preview_names_the_file_of_each_problem(w):
    step = f"if (name == 'Roe') throw 'Unknown'; {OUT} = '' + {{}}.missing;"
    *_, channel, doubtful = vary(w, step)
    failing = w.folder / "failing.hl7"
    failing.write_text(RESULT.replace("Doe", "Roe"))
    said = w.run("preview", "--channel-file", channel, doubtful, failing).stderr.decode()
    assert f"{doubtful}: error: File: Not sent: MSH-5 has “undefined”" in said, said
    assert f"{failing}: error: Source, transformer, step 1, line 2: " in said, said
    expect(said.count("Unknown"), 1)


def vary_with_rule(w, script):
    arguments = vary(w, "")
    channel = ET.parse(arguments[-2])
    rule = ET.SubElement(
        channel.find(SOURCE + "filter/elements"),
        "com.mirth.connect.plugins.javascriptrule.JavaScriptRule",
    )
    ET.SubElement(rule, "script").text = script
    channel.write(arguments[-2])
    return w.run(*arguments)


@check
def a_step_behind_a_filter_is_not_reached(w):
    lines = vary_with_rule(w, "return false;").stdout.splitlines()
    assert lines and all(b"not reached" in line for line in lines), lines


@check
def a_rule_that_chooses_a_repetition_accepts_several(w):
    rule = "return msg['PID']['PID.5']%s['PID.5.1'].toString() == 'Doe';"
    assert b"repetition-filtered" in vary_with_rule(w, rule % "").stdout
    assert b"repetition-filtered" not in vary_with_rule(w, rule % "[0]").stdout


@check
def the_examples_withstand_variations(w):
    examples = TESTS.parent / "resources/examples"
    w.run("import", w.channel("other"))
    for name in "adt_example", "hl7_to_fhir", "hl7_to_database":
        options = "--channel-file", examples / f"{name}.xml", examples / "messages/01-a01-admit.hl7"
        failing = set(problems(w, "preview", "--variations", *options))
        expect((name, failing - {"No PID"}), (name, set()))  # An admission needs a patient.


@check
def side_effects_and_other_formats_are_refused(w):
    w.run(*vary(w, ""), "--allow", "files", code=2)
    assert b"no fields to vary" in w.run(*vary(w, "", message="a,b"), code=1).stderr


if __name__ == "__main__":
    sys.exit(main(__doc__))
