#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests whom `patient:` finds in each format, and what a search for text reads."""

import base64
import json
import pathlib
import random
import re
import struct
import sys
import textwrap
import urllib.parse

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main

ISA = (
    "ISA*00*          *00*          *ZZ*SENDER         *ZZ*RECEIVER       "
    "*260102*1200*^*00501*000000001*0*P*:~GS*HC*S*R*20260102*1200*1*X*005010~"
)


def hl7(*segments, event="ADT^A08"):
    return "\r".join([f"MSH|^~\\&|A|B|C|D|20260102||{event}|1|P|2.5", *segments]) + "\r"


def pid(identifier, name, born=""):
    return f"PID|1||{identifier}||{name}||{born}|F|||1 Main St^^Ann Arbor"


def x12(*segments):
    return ISA + "".join(each + "~" for each in segments)


def dicom(name, identifier, born):
    def element(group, number, kind, value):
        value += b" " * (len(value) % 2)
        return struct.pack("<HH2sH", group, number, kind, len(value)) + value

    syntax = element(2, 0x10, b"UI", b"1.2.840.10008.1.2.1\0")
    meta = element(2, 0, b"UL", struct.pack("<I", len(syntax))) + syntax
    data = (
        element(8, 5, b"CS", b"ISO_IR 100")
        + element(8, 0x90, b"PN", b"Referrer^Rita")
        + element(0x10, 0x10, b"PN", name.encode("latin-1"))
        + element(0x10, 0x20, b"LO", identifier.encode())
        + element(0x10, 0x30, b"DA", born.encode())
    )
    return base64.b64encode(bytes(128) + b"DICM" + meta + data).decode()


def store(box, messages):
    """Sends the values of `messages`, and returns a function that finds their keys."""
    box.serve(box.channel("c"))
    box.send_all("c", messages.values())

    def found(query):
        matches = box.json("messages", "--channel", "c", "--query", query)
        return " ".join(list(messages)[each["messageId"] - 1] for each in matches)

    return found


def expect_all(found, expected):
    expect({query: found(query) for query in expected}, expected)


def warnings(box, *arguments):
    return box.run(*arguments).stderr.decode()


@check
def parts_of_different_people_and_identifiers_are_not_combined(box):
    found = store(
        box,
        {
            "one": hl7(pid("A-200", "Kim^Jo")),
            "two": hl7(pid("A-100~B-200", "Lee^Ann^A")),
            "claim": x12(
                "ST*837*1~HL*3*2*23*0~NM1*QC*1*Young*Yo~DMG*D8*20100101",
                "CLM*1*5~SBR*S~DMG*D8*19700505",
            ),
        },
    )
    expect_all(
        found, {"patient:A-200": "one", "patient:2010-01-01": "claim", "patient:1970-05-05": ""}
    )


@check
def a_patient_is_found_in_each_format(box):
    name = {"family": "Müller", "given": ["José", "Maria"]}
    fhir = {"resourceType": "Patient", "id": "p9", "name": [name], "birthDate": "1944-02-11"}
    fhir |= {"identifier": [{"value": "4711"}], "contact": [{"name": {"family": "Relative"}}]}
    claim = x12(
        "ST*837*1",
        "HL*1**20*1~NM1*85*1*Referrer*Rita~HL*2*1*22*1~NM1*IL*1*Relative*Rolf****MI*900",
        "DMG*D8*19100101~HL*3*2*23*0~NM1*QC*1*MULLER*JOSE~DMG*D8*19440211~CLM*1*5~REF*EA*4711",
        "NM1*IL*1*Relative*Ruth",
    )
    found = store(
        box,
        {
            "er7": hl7(
                pid("4711^^^H", "Müller^José^Maria", "194402110930"),
                "NK1|1|Relative^Rolf",
                "PV1|1|I|||||7^Referrer^Rita",
            ),
            "escaped": hl7(pid("4711", "M\\XFC\\ller^Jose\u0301", "19440211")),
            "xml": "<HL7Message><PID><PID.3><PID.3.1>4711</PID.3.1></PID.3><PID.5><PID.5.1>"
            "M&#252;ller</PID.5.1><PID.5.2>José</PID.5.2></PID.5><PID.7><PID.7.1>19440211"
            "</PID.7.1></PID.7></PID></HL7Message>",
            "cda": '<ClinicalDocument><recordTarget><patientRole><id root="1.2" extension="4711"/>'
            "<patient><name><given>José</given><given>Maria</given><family>Müller</family></name>"
            '<birthTime value="19440211"/><guardian><name>Relative</name></guardian></patient>'
            "</patientRole></recordTarget><author><name>Referrer</name></author></ClinicalDocument>",
            "json": json.dumps(fhir),
            "fhirxml": '<Patient xmlns="http://hl7.org/fhir"><identifier><value value="4711"/>'
            '</identifier><name><family value="Müller"/><given value="José"/></name>'
            '<birthDate value="1944-02-11"/></Patient>',
            "claim": claim,
            "wrapped": "\r\n".join(claim[at : at + 7] for at in range(0, len(claim), 7)),
            "dicom": dicom("Müller^José", "4711", "19440211"),
            "reference": '{"resourceType":"Observation","subject":{"reference":"Patient/p9"}}',
            "insured": x12("ST*837*1~HL*2*1*22*0~NM1*IL*1*Self*Sam****MI*901~DMG*D8*19500304"),
            "text": "José Müller 4711 1944-02-11",
        },
    )
    everywhere = "er7 escaped xml cda json fhirxml claim wrapped dicom"
    expect_all(
        found,
        {
            'patient:"jose MULLER"': everywhere,
            'patient:"Müller, José 4711 02/11/1944"': everywhere,
            'patient:"muller 11.2.44"': everywhere,
            'patient:"11 Feb 1944"': everywhere,
            "patient:maria": "er7 cda json",
            "patient:p9": "json reference",
            'patient:"self 901 1950"': "insured",
            "patient:relative": "",
            "patient:referrer": "",
            "patient:900": "",
            "-patient:muller": "reference insured",
        },
    )


@check
def all_words_must_be_whole_words_of_one_patient(box):
    found = store(
        box,
        {
            "ann": hl7(pid("1^^^H~123-45-6789^^^^SS", "Lee^Ann~Maiden^Ann", "19440211")),
            "november": hl7(pid("2^^^H", "Lee^Ann", "19441102")),
            "kathleen": hl7(pid("123^^^H", "Leeds^Kathleen", "19440212"), "PV1|1|I|||||7^Lee^Ann"),
            "two": hl7(pid("4", "Lee^Bo"), pid("5", "Weiß^Ann")),
            "merge": hl7(pid("1^^^H", "Lee^Ann", "19440211"), "MRG|77^^^H", event="ADT^A40"),
            "move": hl7(pid("6", "Roe^Kim"), "MRG|88", event="ADT^A44"),
        },
    )
    expect_all(
        found,
        {
            'patient:"Ann Lee"': "ann november merge",
            'patient:"Ann Lee 02/11/1944"': "ann november merge",
            'patient:"Ann Lee 1944-02-11"': "ann merge",
            "patient:19441102": "november",
            "patient:1944": "",
            "patient:maiden": "ann",
            "patient:weiss": "two",
            "patient:123": "kathleen",
            "patient:123-45-6789": "ann",
            'patient:"lee 77"': "merge",
            "patient:88": "move",
            'patient:"roe 88"': "",
            "patient:bo patient:ann": "two",
            'patient:"lee" A40': "merge",
            "patient:bo connector:1": "two",
        },
    )
    for query, advice in {
        "patient:Ann Lee": "in quotes",
        "patient:Le*": "whole words",
        "patient:1,2": "one patient",
        "patient:": "needs a value",
    }.items():
        done = box.run("messages", "--channel", "c", "--query", query, code=None)
        assert done.returncode != 0 and advice in done.stderr.decode(), (query, done.stderr)


@check
def people_are_listed_by_identifier(box):
    found = store(
        box,
        {
            "a": hl7(pid("1^^^NORTH", "Lee^Ann", "19440211")),
            "again": hl7(pid("1^^^&1.2.3&ISO", "LEE^ANN", "194402110930")),
            "undated": hl7(pid("1", "Lee^Ann")),
            "married": hl7(pid("1^^^NORTH", "Roe^Ann", "19440211")),
            "born": hl7(pid("2^^^NORTH", "Lee^Ann", "19550101")),
            "secret": hl7(pid("111-22-3333", "Lee^Bo")),
            "other": hl7(pid("111-22-4444", "Lee^Bo"), pid("9", "Roe^Kim")),
        },
    )
    said = warnings(box, "messages", "--channel", "c", "--query", "patient:lee")
    assert "share no identifier" in said and "111-22" not in said, said
    expect(
        [(label, found(term)) for label, term in re.findall(r"   (.*): (patient:.*)", said)],
        [
            ("1: LEE, ANN · 1944-02-11 (2); Lee, Ann (1)", "a again undated married"),
            ("Lee, Bo (2)", "secret other"),
            ("2: Lee, Ann · 1955-01-01 (1)", "born"),
        ],
    )

    for command, *options in (
        ["export-messages", box.folder / "export"],
        ["reprocess", "--dry-run"],
        ["take-out"],
        ["resolve", "--note", "n"],
    ):
        said = warnings(box, command, "--channel", "c", "--query", "patient:lee", *options)
        assert "several patients" in said and "also named in 1 message" in said, (command, said)
    delete = "delete-messages", "--channel", "c", "--query"
    assert "several patients" in warnings(box, *delete, 'patient:"bo lee"')
    assert "patient" not in warnings(box, *delete, "patient:1")
    expect(found("patient:lee"), "born")


@check
def an_apostrophe_may_be_left_out(box):
    names = {"mark": "O'Neil", "curly": "O’Neil", "joined": "ONEIL", "space": "O Neil"}
    messages = {key: hl7(pid("1", name + "^Ann")) for key, name in names.items()}
    found = store(box, messages | {"initial": hl7(pid("2", "O^Neil"))})
    everyone = " ".join(names)
    expect_all(found, {"patient:ONeil": everyone, "patient:O'Neil": everyone})


@check
def channels_without_a_patient_are_named(box):
    box.serve(box.channel("adt"), box.channel("csv"), box.channel("empty"))
    box.send_all("adt", [hl7(pid("1", "Lee^Ann")), hl7("MSA|AA")])
    box.send_all("csv", ["Lee,Ann"])
    expect(
        warnings(box, "messages", "--all-channels", "--query", "patient:lee").splitlines(),
        [
            'millrace: warning: not searched in "csv": messages without a recognized patient, '
            'as in message 1; to search their text, leave out "patient:"'
        ],
    )


@check
def text_is_decoded(box):
    found = store(
        box,
        {
            "json": json.dumps({"name": "Müller & Söhne", "ref": "x\U00020bb7"}),
            "xml": "<a>M&#xfc;ller &amp; S&#246;hne</a>",
            "hl7": hl7("NTE|1||M\\XC3BC\\ller \\T\\ S\\XF6\\hne"),
            "slash": '{"ref":"Patient\\/7"}',
            "plain": "Muller",
        },
    )
    expect_all(
        found,
        {
            '"müller & söhne"': "json xml hl7",
            "sent:MÜLLER": "json xml hl7",
            "any:söhne,x1": "json xml hl7",
            "x\U00020bb7": "json",
            "Patient/7": "slash",
            "u00fc": "json",
            "-müller": "slash plain",
        },
    )


@check
def a_pattern_sees_the_decoded_field(box):
    found = store(
        box,
        {
            "escaped": hl7(pid("1", "A\\T\\B^Ann")),
            "own": "MSH|^~!&|A|B|C|D|20260102||ADT^A08|1|P|2.5\r" + pid("2", "A!T!B^Ann"),
            "other": hl7(pid("3", "A\\F\\B^Ann")),
        },
    )
    expect_all(
        found,
        {
            'PID-5.1~"^A&B"': "escaped own",
            'PID-5.1~"^A.B$"': "escaped own other",
            'PID-5.1!~"^A&B$"': "other",
            'any PID-5.1 matches "^A&B$"': "escaped own",
        },
    )


@check
def text_skips_base64_and_fields_do_not(box):
    letters = base64.b64encode(random.Random(1).randbytes(1500)).decode()
    document = letters[:1000] + "/Chen+AA" + letters[1000:]
    lines = textwrap.wrap(document, 76)
    found = store(
        box,
        {
            "hl7": hl7(f"OBX|1|ED|||^^^Base64^{document}", "ZZZ|after"),
            "breaks": hl7("OBX|1|ED|||" + "\\.br\\".join(lines)),
            "mime": "before\r\n" + "\r\n".join(lines) + "\r\nafter",
            "indented": "<a>\n    " + "&#13;\n    ".join(lines) + "</a>",
            "json": json.dumps({"a": "\r\n".join(lines)}).replace("/", "\\/"),
            "dotnet": json.dumps({"a": document}).replace("+", "\\u002B"),
            "form": "before=" + urllib.parse.quote(document, safe=""),
            "token": "Chen" + letters[:251],
            "digits": "0123456789abcdef" * 20 + "chen",
            "prose": "\n".join(["Chen", "Word"] * 100),
        },
    )
    expect_all(
        found,
        {
            "Chen": "token digits prose",
            "any:chen,x1": "prose",
            "raw~Chen.AA": "",
            "before": "mime form",
            "after": "hl7 mime",
            "ZZZ": "hl7",
            "OBX-5=*/Chen+*": "hl7 breaks",
        },
    )


if __name__ == "__main__":
    sys.exit(main(__doc__))
