#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests which content the fields of searches and columns are read from."""

import json
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from repair_channels import chain, destination
from scripted_peers import Http, Peer, http_sender, reply
from search_checks import order, search
from session import Session


def ack(code, application="EHR"):
    return f"MSH|^~\\&|{application}|||WARD|||ACK|1|P|2.5\rMSA|{code}|1\r"


def ids(box, query):
    return [int(row["ID"]) for row in search(box, query)[0]]


@check
def a_field_means_raw_unless_it_has_a_stage(box):
    first, second = (Peer(box, Http, reply(200, ack("AA").encode())) for _ in range(2))
    edit = r"msg = msg.replace('OBX|1||||a\r', '');"
    content = {"content": "${message.encodedData}"}
    box.serve(
        chain(
            box,
            destination(box, http_sender(first, **content), step=edit),
            destination(box, http_sender(second, **content)),
        )
    )
    box.send_all("out", [order(1)])
    second.answer = reply(200, ack("AE").encode())
    box.send_all("out", [order(2), ack("AA", "LAB")])

    for query, found in {
        "MSH-3=EHR": [],
        "response:MSH-3=EHR": [1, 2, 3],
        "all:MSH-3=EHR": [1, 2, 3],
        "all:MSH-3!=EHR": [],
        "OBX[1]-5=b": [],
        "sent[D1]:OBX[1]-5=b sent[2]:OBX[1]-5=a": [1, 2],
        "connector:D2 sent:OBX[1]-5=b": [],
        "connector:D1 ORC-2=O1": [1],
        'connector:D1 ORC-2=O2 "MSA|AE"': [],
        "MSA-1!=AA": [2],
        "MSA-1=AE": [2],
        "connector:D1 MSA-1!=AA": [],
        "sent:OBX|2": [1, 2],
    }.items():
        expect((query, ids(box, query)), (query, found))

    cells = {
        "MSH-6": "",
        "all:MSH-6": "WARD",
        "OBX[1]-5": "a",
        "sent[D1]:OBX[1]-5": "b",
        "sent:ORC-2.1": "O2",
        "MSA-1": "D1: AA | D2: AE",
    }
    (row,), _ = search(box, "id:2 sent[1]:PID-1=1", *cells)
    expect({name: row[name] for name in cells}, cells)
    expect(row["sent[D1]:PID-1"], "1")

    expect(box.json("messages", "--channel", "out", "--field", "MSH-3=EHR"), [])
    expect(len(box.json("messages", "--channel", "out", "--field", "all:MSH-3=EHR")), 3)


@check
def a_negated_field_does_not_match_another_format(box):
    x12 = "ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*00501*000000001*0*P*:~ST*837*1~"
    box.serve(box.channel("c"))
    box.send_all("c", [order(1), x12, '{"a": 1}', "<a>1</a>", "plain text"])
    for query, found in (
        ("PV1-2!=I", 1),
        ("PID-8 is empty", 1),
        ("-CLM-1=7", 2),
        ("$.a!=2", 3),
        ("/a!=2", 4),
    ):
        expect((query, ids(box, query)), (query, [found]))


@check
def x12_has_the_same_fields_as_xml(box):
    isa = "ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*00501*000000001*0*P*:~"
    types = {
        f"sourceConnector/transformer/{side}DataType": "EDI/X12" for side in ("inbound", "outbound")
    }
    box.serve(box.channel("c", settings=types))
    box.send("c", (isa + "ST*837*1~N3*First~N3*A&B**x~SV1*HC:99213~").encode())
    for stage in "raw:", "transformed:":
        for term in (
            "ST-1=837",
            "ISA-6=A",
            "N3[2]-1=A&B",
            "N3[2]-2 is empty",
            "SV1-1.2=99213",
            "SV1-1=HC^99213",
            "CLM-1!=7",
        ):
            expect((stage + term, ids(box, stage + term)), (stage + term, [1]))
        expect(ids(box, stage + "N3[2]-1=First"), [])


@check
def plain_words_do_not_match_the_status_of_a_success(box):
    writer = "Channel Writer", "VmDispatcher", {"channelId": "to"}
    box.serve(box.channel("to"), box.channel("from", destination=writer))
    box.send_all("from", ["Kim", "Ann"])
    expect(
        [ids(box, word) for word in ("Ann", "Ted", "response:routed")], [[2, 2], [], [1, 1, 2, 2]]
    )


@check
def the_patient_is_read_from_cda_and_fhir(box):
    name = {"name": [{"family": "Müller", "given": ["Ann", "B"]}], "identifier": [{"value": "7"}]}
    doctor = {"resourceType": "Practitioner", "name": [{"family": "House"}]}
    entries = [{"resource": each} for each in (doctor, name | {"resourceType": "Patient"})]
    patients = {
        json.dumps({"resourceType": "Bundle", "entry": entries}): "Müller, Ann · 7",
        json.dumps(doctor): "",
        json.dumps(
            {"resourceType": "Observation", "subject": {"reference": "Patient/8"}}
        ): "Patient/8",
        json.dumps({"resourceType": "Observation", "subject": {"reference": "Device/8"}}): "",
        '<Patient xmlns="http://hl7.org/fhir"><identifier><value value="9"/></identifier>'
        '<name><family value="Doe"/></name></Patient>': "Doe · 9",
        '<ClinicalDocument><id extension="1"/><recordTarget><patientRole><id extension="10"/>'
        "<patient><name><given>Jo</given><family>Roe</family></name></patient>"
        "</patientRole></recordTarget></ClinicalDocument>": "Roe, Jo · 10",
        "MSH|^~\\&|\rPID|||123456789^^^^SS~11^^^H^MR||Poe": "Poe · 11",
        "MSH|^~\\&|\rPID||12|123456789^^^USSSA||Poe": "Poe · 12",
        "MSH|^~\\&|\rPID|||123-45-6789||Poe": "Poe",
        '<a><recordTarget><patientRole><id root="2.16.840.1.113883.4.1" extension="1"/>'
        '<id extension="13"/></patientRole></recordTarget></a>': "13",
        '{"resourceType": "Patient", "identifier": [{"value": "1",'
        ' "system": "http://hl7.org/fhir/sid/us-ssn"}, {"value": "14"}]}': "14",
    }
    box.serve(box.channel("c"))
    box.send_all("c", list(patients))
    with Session(box.data) as session:
        rows = session.summaries("c", fields=["Patient"])
    expect([row["fields"][0] for row in reversed(rows)], list(patients.values()))


if __name__ == "__main__":
    sys.exit(main(__doc__))
