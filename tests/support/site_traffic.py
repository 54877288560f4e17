# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the people of a site, and messages about them in five formats.

Each message also names other people of the list, as relatives, doctors or letters of a document.
Only its `about` says whose message it is.
"""

import base64
import dataclasses
import datetime
import json
import re

from dicom_wire import elements

FAMILIES = ["Chen", "Lee", "Müller", "Núñez", "O'Brien", "Dvořák", "Berg", "Bergmann", "Li"]
GIVEN_NAMES = ["Ann", "Anna", "José", "Zoë", "Kathleen", "Robin", "Renée", "Jo"]
ISA = "ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*00501*000000001*0*P*:~"


@dataclasses.dataclass(frozen=True)
class Record:
    """A person under one identifier. A duplicate registration differs only in that."""

    family: str
    given: str
    born: datetime.date
    id: str

    @property
    def person(self):
        return self.family, self.given, self.born

    @property
    def digits(self):
        return self.born.strftime("%Y%m%d")


@dataclasses.dataclass
class Message:
    control: str
    data_type: str
    content: bytes
    about: list


def records(chance):
    """Returns the records of eight people. The last two records duplicate the first two."""

    def born():
        return datetime.date(1930, 1, 1) + datetime.timedelta(chance.randrange(30000))

    families, given = chance.sample(FAMILIES, 4), chance.sample(GIVEN_NAMES, 5)
    twins = born()
    people = [
        (families[0], given[0], born()),
        (families[1], given[1], twins),
        (families[0], given[0], born()),  # A namesake.
        (families[1], given[2], twins),
        (families[2], given[0], twins),
        (families[0], given[3], born()),
        (given[0], families[0], born()),  # The same words in the other order.
        (families[3], given[4], born()),
    ]
    numbers = [str(number) for number in chance.sample(range(40000, 50000), 8)]
    numbers += [numbers[2] + "0", "7" + numbers[3]]  # These contain the identifiers of others.
    return [Record(*person, number) for person, number in zip(people + people[:2], numbers)]


def document(chance, other):
    """Returns Base64 whose letters spell out somebody's name, identifier and birth date."""
    words = "+".join(re.findall("[A-Za-z0-9]+", f"{other.family} {other.given} {other.id}"))
    noise = base64.b64encode(chance.randbytes(900)).decode()
    spelled = f"/{words}+{other.digits}/"
    return noise[:400] + spelled + noise[400 + len(spelled) :]


def pid(patient):
    return (
        f"PID|1||{patient.id}^^^H^MR||{patient.family}^{patient.given}||{patient.digits}|U|||"
        "1 Main St^^Ann Arbor^MI"
    )


def hl7(control, event, *segments):
    header = f"MSH|^~\\&|HIS|H|HUB|H|20260102||{event}|{control}|P|2.5||||||UNICODE UTF-8"
    return "".join(segment + "\r" for segment in (header, *segments)).encode()


def admission(chance, control, patient, relative, doctor):
    kin = f"NK1|1|{relative.family}^{relative.given}|SPO{'|' * 13}{relative.digits}"
    visit = f"PV1|1|I|||||{doctor.id}^{doctor.family}^{doctor.given}"
    return hl7(control, "ADT^A01", pid(patient), kin + "|" * 17 + relative.id, visit)


def result(chance, control, patient, relative, doctor):
    order = f"OBR|1|{relative.id}||GLU{'|' * 12}{doctor.id}^{doctor.family}^{doctor.given}"
    report = f"OBX|1|ED|PDF||^application^pdf^Base64^{document(chance, relative)}"
    return hl7(control, "ORU^R01", pid(patient), order, report)


def cda(chance, control, patient, relative, doctor):
    def name(each):
        return f"<name><given>{each.given}</given><family>{each.family}</family></name>"

    text = f"""<ClinicalDocument xmlns="urn:hl7-org:v3"><id root="1.2.3" extension="{control}"/>
<recordTarget><patientRole><id root="1.2.4" extension="{patient.id}"/>
<patient>{name(patient)}<birthTime value="{patient.digits}"/>
<guardian><id root="1.2.4" extension="{relative.id}"/><guardianPerson>{name(relative)}</guardianPerson></guardian>
</patient></patientRole></recordTarget>
<author><time value="{doctor.digits}"/><assignedAuthor><id root="1.2.5" extension="{doctor.id}"/>
<assignedPerson>{name(doctor)}</assignedPerson></assignedAuthor></author>
<component><nonXMLBody><text representation="B64">{document(chance, doctor)}</text></nonXMLBody></component>
</ClinicalDocument>"""
    return text.encode(chance.choice(["ascii", "utf-8"]), "xmlcharrefreplace")


def fhir(chance, control, patient, relative, doctor):
    def resource(kind, each):
        return {
            "resourceType": kind,
            "identifier": [{"system": "urn:h", "value": each.id}],
            "name": [{"family": each.family, "given": [each.given]}],
            "birthDate": each.born.isoformat(),
        }

    contact = {"contact": [{"name": {"family": relative.family, "given": [relative.given]}}]}
    resources = [
        resource("Patient", patient) | contact,
        resource("RelatedPerson", relative),
        resource("Practitioner", doctor),
        {"resourceType": "Binary", "data": document(chance, relative)},
    ]
    chance.shuffle(resources)
    entries = [{"resource": each} for each in resources]
    bundle = {"resourceType": "Bundle", "id": control, "type": "collection", "entry": entries}
    return json.dumps(bundle, ensure_ascii=chance.random() < 0.7).encode()


def claim(chance, control, patient, relative, doctor):
    def named(role, each):
        return [f"NM1*{role}*1*{each.family}*{each.given}****MI*{each.id}", f"DMG*D8*{each.digits}"]

    if chance.random() < 0.5:
        people = ["HL*2*1*22*0", "SBR*P*18", *named("IL", patient)]
    else:  # The patient is insured through the relative.
        people = ["HL*2*1*22*1", "SBR*P", *named("IL", relative)]
        people += ["HL*3*2*23*0", "PAT*01", *named("QC", patient)]
    segments = ["ST*837*0001", f"BHT*0019*00*{control}", "HL*1**20*1", *people, "CLM*1*100"]
    segments += [f"NM1*82*1*{doctor.family}*{doctor.given}****XX*{doctor.id}", "SE*12*0001"]
    return (ISA + "".join(segment + "~" for segment in segments)).encode()


def image(chance, control, patient, relative, doctor):
    charset, codec = chance.choice([("ISO_IR 192", "utf-8"), ("ISO_IR 101", "iso8859-2")])
    if re.search("[ñ]", patient.family + patient.given + doctor.family + doctor.given):
        charset, codec = "ISO_IR 192", "utf-8"
    values = {
        0x00080005: charset,
        0x00080020: relative.digits,
        0x00080050: control,
        0x00080090: f"{doctor.family}^{doctor.given}",
        0x00100010: f"{patient.family}^{patient.given}",
        0x00100020: patient.id,
        0x00100030: patient.digits,
        0x00200010: relative.id,
    }
    encoded = {tag: text.encode(codec) for tag, text in values.items()}
    padded = {tag: value + b" " * (len(value) % 2) for tag, value in encoded.items()}
    return base64.b64encode(elements(padded))


WRITERS = [
    ("HL7V2", admission),
    ("HL7V2", result),
    ("HL7V3", cda),
    ("JSON", fhir),
    ("EDI/X12", claim),
    ("DICOM", image),
]


def traffic(chance, everybody):
    """Returns messages of each kind about each record, merges, and results for two patients."""
    messages = []

    def control():
        return f"CTL{len(messages):05}"

    for patient in everybody:
        others = [each for each in everybody if each.person != patient.person]
        for data_type, write in WRITERS + chance.sample(WRITERS, 2):
            content = write(chance, control(), patient, *chance.sample(others, 2))
            messages.append(Message(control(), data_type, content, [patient]))

    for survivor, duplicate in zip(everybody, everybody[-2:]):
        for _ in range(2):
            merged = f"MRG|{duplicate.id}^^^H^MR||||||{duplicate.family}^{duplicate.given}"
            content = hl7(control(), "ADT^A40", pid(survivor), merged)
            messages.append(Message(control(), "HL7V2", content, [survivor, duplicate]))

    for _ in range(4):
        pair = chance.sample(everybody, 2)
        content = hl7(control(), "ORU^R01", pid(pair[0]), "OBR|1", pid(pair[1]), "OBR|2")
        messages.append(Message(control(), "HL7V2", content, pair))

    chance.shuffle(messages)
    return messages


def control_id_in(text):
    """Returns the control ID of a message, which may be DICOM in Base64."""
    found = re.search(r"CTL\d{5}", text)
    if not found:
        dataset = base64.b64decode(max(re.findall("[A-Za-z0-9+/=]+", text), key=len))
        found = re.search(r"CTL\d{5}", dataset.decode("latin-1"))
    return found[0]
