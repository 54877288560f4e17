#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates people as different systems spell them, and checks the list of a search for a patient.

The oracle knows whom each message is about, and which of that person's facts it states.
"""

import dataclasses
import itertools
import json
import pathlib
import random
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import NIGHTLY, check, main

AUTHORITIES = {"NORTH": "1.2.840.1", "SOUTH": "1.2.840.2"}
GIVEN_NAMES = "Ann", "Anna", "José", "Mary-Ann", "Bo", "Zoë"


@dataclasses.dataclass(frozen=True)
class Record:
    """What one message says. `person` is the truth, which no message has."""

    person: str
    number: str
    family: str
    given: str
    born: str
    hospital: str = "NORTH"
    former: str = ""


def hl7(rng, record):
    oid = AUTHORITIES[record.hospital]
    authority = rng.choice([record.hospital, f"&{oid}&ISO", f"{record.hospital}&{oid}&ISO", ""])
    identifiers = [f"{record.number}^^^{authority}^MR"]
    if rng.random() < 0.3:
        identifiers.insert(rng.randrange(2), "999-99-9999^^^^SS")
    born = record.born and record.born + rng.choice(["", "0930"])
    event = "A40" if record.former else "A08"
    return (
        f"MSH|^~\\&|A|B|C|D|20260102||ADT^{event}|1|P|2.5\r"
        f"PID|1||{'~'.join(identifiers)}||{record.family}^{record.given}||{born}\r"
    ) + (f"MRG|{record.former}^^^{authority}\r" if record.former else "")


def cda(_, record):
    return (
        f'<ClinicalDocument><recordTarget><patientRole><id root="{AUTHORITIES[record.hospital]}" '
        f'extension="{record.number}"/><patient><name><given>{record.given}</given><family>'
        f'{record.family}</family></name><birthTime value="{record.born}"/></patient>'
        "</patientRole></recordTarget></ClinicalDocument>"
    )


def fhir(rng, record):
    system = rng.choice(["urn:oid:" + AUTHORITIES[record.hospital], "http://hospital.test/mrn"])
    identifier = {"system": system, "value": record.number}
    if not record.born and rng.random() < 0.5:
        subject = {"type": "Patient", "identifier": identifier}
        subject["display"] = f"{record.given} {record.family}"
        return json.dumps({"resourceType": "Observation", "subject": subject})
    patient = {"resourceType": "Patient", "identifier": [identifier]}
    patient["name"] = [{"family": record.family, "given": record.given.split()}]
    if record.born:
        patient["birthDate"] = f"{record.born[:4]}-{record.born[4:6]}-{record.born[6:]}"
    return json.dumps(patient)


def household(rng, at):
    """Returns the records of one story. Its family names and numbers occur in no other."""
    letters = "".join(chr(ord("a") + int(digit)) for digit in f"{at:03}")
    family, number = rng.choice(["Fam", "O'Fam", "Müll"]) + letters, f"{at:03}100"
    given, other = rng.sample(GIVEN_NAMES, 2)
    first = Record(f"{at}a", number, family, given, f"19{rng.randint(30, 99)}0211")
    second = dataclasses.replace(first, person=f"{at}b")
    change = dataclasses.replace
    stories = [
        [first],
        [first, change(first, family="New" + letters)],
        [first, change(second, number=f"{at:03}200", given=other)],  # Twins.
        [change(first, given="Baby A"), change(second, given="Baby B")],
        [first, change(second, given="Babygirl", born="20260101")],  # With the mother's number.
        [first, change(second, family="Far" + letters, given=other, hospital="SOUTH")],
        [first, change(second, born="20010101", hospital="SOUTH")],
        [first, change(second, number=f"{at:03}200")],  # A namesake.
        [first, change(first, number=f"{at:03}200"), change(first, former=f"{at:03}200")],
    ]
    records = []
    for record in stories[at % len(stories)]:
        for _ in range(1 if record.former else rng.randint(2, 4)):
            case = rng.choice([str, str.upper])
            born = record.born if rng.random() < 0.7 else ""
            records.append(
                change(record, family=case(record.family), given=case(record.given), born=born)
            )
    return records


def differ(one, other):
    return one.person != other.person and (
        one.number != other.number
        or one.given.lower() != other.given.lower()
        or (one.born and other.born and one.born != other.born)
    )


def faults_of(box, records, story):
    def search(query):
        done = box.run("messages", "--channel", "c", "--query", query, "--json")
        ids = {json.loads(line)["messageId"] for line in done.stdout.splitlines()}
        return ids, done.stderr.decode()

    def under(number):
        return {at for at, each in enumerate(records, 1) if number in (each.number, each.former)}

    def warning_fault(query, ids):
        done = box.run("reprocess", "--channel", "c", "--query", query, "--dry-run")
        warns = b"concern" in done.stderr
        chosen = [records[at - 1] for at in ids]
        if any(differ(*pair) for pair in itertools.combinations(chosen, 2)):
            return [] if warns else [f"{query}: no warning about two people"]
        is_one = len({(each.person, each.former or each.number) for each in chosen}) == 1
        return [f"{query}: a warning about one person"] if is_one and warns else []

    faults = []
    for query in f'patient:"{story[0].family}"', f"patient:{story[0].number}":
        ids, said = search(query)
        faults += warning_fault(query, ids)
        for label, term in re.findall(r"   (.*): (patient:.*)", said):
            if hidden := under(re.search(r"\d{6}", label)[0]) - search(term)[0]:
                faults.append(f"{term} hides {sorted(hidden)}")

    ids, said = search(f"patient:{story[0].number}")
    if ids != under(story[0].number):
        faults.append(f"{story[0].number} finds {sorted(ids)}")
    faults += [f"{each.former} is not offered" for each in story if each.former not in said]
    return faults


@check
def nobody_is_hidden_and_two_people_are_not_taken_for_one(box):
    rng = random.Random(1)
    stories = [household(rng, at) for at in range(180 if NIGHTLY else 18)]
    records = list(itertools.chain(*stories))
    rng.shuffle(records)
    box.serve(box.channel("c"))
    box.send_all(
        "c", [(hl7 if each.former else rng.choice([hl7, cda, fhir]))(rng, each) for each in records]
    )
    faults = [fault for story in stories for fault in faults_of(box, records, story)]
    assert not faults, f"{len(faults)} faults in {len(stories)} stories: {faults[:10]}"


@check
def what_a_warning_does_not_cover_is_still_shown(box):
    header = "MSH|^~\\&|A|B|C|D|20260102||ADT^A40|1|P|2.5\rPID|1||"

    def reference(number, name):
        subject = {"type": "Patient", "identifier": {"value": number}, "display": name}
        return json.dumps({"resourceType": "Observation", "subject": subject})

    def search(query, code=0):
        done = box.run("messages", "--channel", "c", "--query", query, "--json", code=code)
        return len(done.stdout.splitlines()), done.stderr.decode()

    box.serve(box.channel("c"))
    box.send_all(
        "c",
        [
            header + "100^^^NORTH^MR||Smith^John||19440211",
            header + "100^^^SOUTH^MR||Brown^John",
            header + "E1~500||Lee^Ann\rMRG|E1~501",
            header + "600||Ray^Bo\rMRG|601",
            header.replace("ADT^A40", "ORU^R01") + "600||Ray^Bo",
            header + "700||Whole^Mary||19500101",
            reference("700", "Babygirl Mary Whole"),
            reference("800", "Ann B. Lake"),
        ],
    )
    for query, text in ("100", "Brown"), ("500", 'patient:"501"'), ("700", "given names differ"):
        assert text in search("patient:" + query)[1], query
    assert 'patient:"601"' in search("patient:600 raw:ORU")[1]
    assert search("patient:Blake")[0] == 0
    assert "ICD10" in search("ICD10=E11", code=None)[1] and search("ICD10=E11", code=None)[0] == 0


if __name__ == "__main__":
    sys.exit(main(__doc__))
