#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the codes of the notes about OIE, their advice and their levels.

In the scripts, «wrong¦right» marks what OIE does differently, and what the note advises.
"""

import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from script_channels import (
    MESSAGE,
    RIGHT,
    WRONG,
    element,
    out,
    outputs,
    preview,
    version,
    write_channel,
)

XML = "var x = <a b='1'><c>2</c></a>;"
STYLESHEET = """'<x:stylesheet version="1.0" xmlns:x="http://www.w3.org/1999/XSL/Transform"><x:template match="/"><html/></x:template></x:stylesheet>'"""
ER7 = "SerializerFactory.getSerializer('HL7V2').fromXML(msg).split('\\r')[1]"

# The code, a step, and the variable `out` after following the advice, if there is any.
IN_THE_TEXT = [
    ("oie-lookup-plugin", out("«LookupHelper.get('sex', 'F')¦{F: 'female'}['F']»"), "female"),
    (
        "oie-missing-api",
        out("SerializerFactory.getSerializer('XML', null«¦, null»).toXML('<a/>')"),
        "<a/>",
    ),
    ("oie-missing-built-in", out("«Number.EPSILON¦Math.pow(2, -52)»"), "2.220446049250313e-16"),
    ("oie-odbc-driver", "«var url = 'jdbc:odbc:lab';¦»", None),
    ("oie-template-literal", out("«`a${1}`¦'a' + 1»"), "a1"),
    ("oie-unsupported-regex", out("/(«?<n>¦»a)/.exec('a')[1]"), "a"),
    ("oie-unsupported-syntax", out("«2 ** 3¦Math.pow(2, 3)»"), "8"),
    (
        "oie-variable-scope",
        "for (var i = 0; i < 2; i++) { «const¦let» n = i; " + out("n") + "}",
        "1",
    ),
]
IN_A_RUN = [
    (
        "oie-argument-type",
        "createSegmentAfter('NTE', msg.PID«['PID.1']¦»);" + out("msg.NTE.childIndex()"),
        "2",
    ),
    (
        "oie-field-order",
        "for each (var n in «[10, 9]¦[9, 10]») msg.PID['PID.' + n] = n;" + out(ER7),
        "PID|1||123^^^A||Doe^Ann||19801231|F|9|10",
    ),
    (
        "oie-hl7-structure",
        "msg.PID['PID.3'][0] = msg.PID['PID.3']['PID.3.1']«¦.toString()»;" + out(ER7),
        "PID|1||123||Doe^Ann||19801231|F",
    ),
    ("oie-iteration", "for «(var s of¦each (var s in» msg.OBX)" + out("s.childIndex()"), "4"),
    ("oie-java-string", "$c('a', 'b');" + out("«¦String»($c('a')).replace(/b/, 'c')"), "c"),
    ("oie-json-value", XML + out("JSON.stringify([x.c«¦.toString()»])"), '["2"]'),
    ("oie-map-call", "connectorMap.put(«1¦'1'», 'a');" + out("connectorMap.get('1')"), "a"),
    ("oie-missing-method", out("'aa'.«replaceAll('a'¦replace(/a/g», 'b')"), "bb"),
    ("oie-number-format", out("(1.5).«toLocaleString('en')¦toFixed(1)»"), "1.5"),
    ("oie-response", out("new Response(«¦Status.SENT, »'a').getStatus()"), "SENT"),
    ("oie-utility-result", "«XmlUtil.decode('a &amp; b');¦»", None),
    ("oie-xml-assignment", XML + "x.c[0].«*[0] = '3'¦setChildren('3')»;" + out("x.c"), "3"),
    ("oie-xml-assignment", XML + "x.c = «null¦''»;" + out("'[' + x.c + ']'"), "[]"),
    ("oie-xml-attribute", XML + out("x.@b.«toXMLString¦toString»()"), "1"),
    ("oie-xml-method", XML + out("x.c«¦.toString()».replace('2', '3')"), "3"),
    ("oie-xml-parsing", "«new XML(' <a></a>');¦»", None),
    ("oie-xml-writing", "«new XML('<p>a <b>b</b> <i>c</i></p>').toXMLString();¦»", None),
    (
        "oie-xslt",
        element(
            "XsltStep",
            enabled="«true¦false»",
            sourceXml="msg",
            resultVariable="html",
            template=STYLESHEET,
        ),
        None,
    ),
]


def notes_of_run(box, file):
    """Returns the connector and the code of each note of the preview."""
    said = box.run("preview", "--channel-file", file, *box.files([MESSAGE])).stderr.decode()
    return set(re.findall(r"^millrace: (\w+).*differs on OIE: [A-Z].* \[(.*)\]$", said, re.M))


def notes_of_text(box, file):
    """Returns the destination's number, if any, and the code of each note in Problems."""
    return {
        ("".join(re.findall(r"^Destination (\d+)", each["where"])), each["code"])
        for each in box.json("validate", "--channel", file.stem, code=None)
        if each["code"].startswith("oie-")
    }


def imported_versions(box, cases, settings=None):
    file = write_channel(box.folder / "notes.xml", cases, settings)
    versions = version(file, WRONG), version(file, RIGHT)
    box.run("import", *versions)
    return versions


def follow_advice(box, rows, notes_of):
    wrong, right = imported_versions(box, [case for _, case, _ in rows])
    expect(notes_of(box, wrong) ^ {(str(n), row[0]) for n, row in enumerate(rows, 1)}, set())
    expect(notes_of(box, right), set())
    expect(list(outputs(preview(box, right)).values())[1:], [result for _, _, result in rows])


@check
def notes_about_the_text_have_codes(box):
    follow_advice(box, IN_THE_TEXT, notes_of_text)


@check
def notes_about_a_run_have_codes(box):
    follow_advice(box, IN_A_RUN, notes_of_run)


@check
def notes_about_a_preprocessor_have_codes(box):
    wrong, right = imported_versions(
        box,
        [out("msg.OBX.length()")],
        {"preprocessingScript": "logger.info(1);«¦ return message;»"},
    )
    expect(notes_of_text(box, wrong), {("", "oie-missing-return")})
    expect({code for _, code in notes_of_run(box, wrong)}, {"oie-missing-return"})
    expect(notes_of_text(box, right) | notes_of_run(box, right), set())
    expect(outputs(preview(box, right))[1], "3")


@check
def notes_about_results_and_variables_have_codes(box):
    scripts = {
        "preprocessingScript": "return «¦JSON.stringify»({a: 1});",
        "postprocessingScript": "«logger.info(channelName);¦»",
    }
    wrong, right = imported_versions(
        box, [[{"inboundDataType": "RAW", "outboundDataType": "RAW"}, out("msg")]], scripts
    )
    expect(
        {code for _, code in notes_of_run(box, wrong)}, {"oie-returned-value", "oie-missing-value"}
    )
    expect(notes_of_run(box, right), set())
    expect(outputs(preview(box, right))[1], '{"a":1}')


@check
def the_preview_obeys_the_level_of_a_note(box):
    one, other = imported_versions(box, ["'a'.at(0); new XML(' <a></a>');"])
    box.run("warnings", "--channel", one.stem, "--set", "oie-missing-method=off")
    expect(notes_of_run(box, one), {("1", "oie-xml-parsing")})
    expect(notes_of_run(box, other), {("1", "oie-xml-parsing"), ("1", "oie-missing-method")})


@check
def arrays_of_java_have_the_methods_of_arrays(box):
    make = "java.lang.reflect.Array.newInstance(java.lang.{}.TYPE, 2)"
    arrays = [make.format(name) for name in ("Short", "Integer", "Long", "Float", "Double")]
    arrays.append(f"java.util.Arrays.copyOf({arrays[1]}, 2)")
    cases = [out(f"«new Int32Array(2)¦{array}».map(n => 'a' + n).join()") for array in arrays]
    typed, of_java = imported_versions(box, cases)
    expect(set(outputs(preview(box, of_java)).values()), {None, "a0,a0"})
    expect(notes_of_run(box, of_java), set())
    expect(len(notes_of_run(box, typed)), len(arrays))


if __name__ == "__main__":
    sys.exit(main(__doc__))
