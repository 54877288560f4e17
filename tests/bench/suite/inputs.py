# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates synthetic messages from a random.Random. No two have the same names, codes or times."""

import base64
import struct

from dicom_wire import CAPTURE, IMPLICIT, elements

SYLLABLES = "an ber co da el fi gor ha in jo ka lu mar ne os pe qui ro sa tu ul vi wen xa".split()
UNITS = "mg/dL", "mmol/L", "g/dL", "U/L", "ng/mL"


def name(chance):
    return "".join(chance.choices(SYLLABLES, k=chance.randint(2, 4))).capitalize()


def sentence(chance, words):
    return " ".join(name(chance).lower() for _ in range(words))


def date(chance, first_year=2020):
    return f"{chance.randint(first_year, 2025)}{chance.randint(1, 12):02}{chance.randint(1, 28):02}"


def moment(chance):
    """Avoids the night, in which clocks are changed."""
    return f"{date(chance)}{chance.randint(6, 22):02}{chance.randrange(60):02}00"


def hl7(chance, event, *segments, family=None):
    """Returns a message with a header, a patient and these segments."""
    head = (
        f"MSH|^~\\&|ORDERS|HOSP|EHR|HOSP|{moment(chance)}||{event}|{chance.getrandbits(48)}|P|2.5",
        f"PID|1||{chance.getrandbits(32)}^^^HOSP^MR||{family or name(chance)}^{name(chance)}||"
        f"{date(chance, 1930)}|{chance.choice('FM')}|||{chance.randint(1, 999)} {name(chance)} St"
        f"^^{name(chance)}^TS^{chance.randrange(100000):05}||555-01{chance.randrange(100):02}",
    )
    return "\r".join((*head, *segments, "")).encode()


def admission(chance):
    doctor = f"{chance.randrange(10000)}^{name(chance)}^{name(chance)}^^^DR"
    return hl7(
        chance,
        "ADT^A01",
        f"NK1|1|{name(chance)}^{name(chance)}|SPO|{chance.randint(1, 99)} {name(chance)} Rd",
        f"PV1|1|I|W{chance.randrange(30)}^{chance.randrange(400)}^1||||{doctor}|||MED",
        *(
            f"DG1|{n}||J{chance.randrange(99):02}^{sentence(chance, 6)}^I10||{moment(chance)}|A"
            for n in range(1, chance.randint(4, 8))
        ),
        f"IN1|1|{chance.randrange(1000)}|{chance.getrandbits(20)}|{name(chance)} Mutual",
    )


def lab_results(chance, count, family=None):
    return hl7(
        chance,
        "ORU^R01",
        f"OBR|1|O{chance.getrandbits(24)}|F{chance.getrandbits(24)}|PANEL^Panel",
        *(
            f"OBX|{n}|NM|T{chance.randrange(5000)}^{sentence(chance, 2)}||"
            f"{chance.randrange(300)}.{chance.randint(1, 9)}|{chance.choice(UNITS)}|1-50|"
            f"{chance.choice('NNNHL')}|||F|||{moment(chance)}"
            for n in range(1, count + 1)
        ),
        family=family,
    )


def document(chance, size):
    """Returns a result with `size` random bytes in Base64."""
    content = base64.b64encode(chance.randbytes(size)).decode()
    return hl7(chance, "ORU^R01", f"OBX|1|ED|DOC||^AP^PDF^Base64^{content}")


def fields(message, segment):
    """Returns the list of fields for each such segment of an HL7 message."""
    return [line.split("|") for line in message.decode().split("\r") if line[:3] == segment]


def order(chance, count):
    items = "".join(
        f'<item code="C{chance.randrange(10000)}"><name>{sentence(chance, 3)}</name>'
        f"<quantity>{chance.randint(1, 40)}</quantity><ward>W{chance.randrange(8)}</ward></item>"
        for _ in range(count)
    )
    return f'<order id="{chance.getrandbits(32)}"><items>{items}</items></order>'.encode()


def claims(chance, count):
    """Returns an X12 837 with `count` claims."""
    body = ["ST*837*0001*005010X222A1", f"BHT*0019*00*{chance.getrandbits(20)}*20260102*0304*CH"]
    for number in range(1, count + 1):
        amount = chance.randint(20, 900)
        body += [
            f"HL*{number}**22*0",
            f"NM1*IL*1*{name(chance)}*{name(chance)}****MI*{chance.getrandbits(30)}",
            f"CLM*{chance.getrandbits(30)}*{amount}***11:B:1*Y*A*Y*Y",
            f"SV1*HC:{chance.randint(99201, 99499)}*{amount}*UN*1",
            f"DTP*472*D8*{date(chance)}",
        ]
    segments = (
        f"ISA*00*{'':10}*00*{'':10}*ZZ*{'CLINIC':15}*ZZ*{'PAYER':15}*260102*0304*^*00501"
        "*000000001*0*T*:",
        "GS*HC*CLINIC*PAYER*20260102*0304*1*X*005010X222A1",
        *body,
        f"SE*{len(body) + 1}*0001",
        "GE*1*1",
        "IEA*1*000000001",
    )
    return "".join(segment + "~" for segment in segments).encode()


def image(chance, pixels):
    """Returns a DICOM file with these pixel data, whose size is a multiple of 500 bytes."""
    uid = b"2.25.%d" % chance.getrandbits(100)
    meta = b""
    for element, value in (2, CAPTURE), (3, uid), (0x10, IMPLICIT):
        padded = value + bytes(len(value) % 2)
        meta += struct.pack("<HH2sH", 2, element, b"UI", len(padded)) + padded
    values = {
        0x00080016: CAPTURE,
        0x00080018: uid,
        0x00080060: b"OT",
        0x00100010: f"{name(chance)}^{name(chance)}".encode().ljust(32),
        0x00100020: b"%010d" % chance.getrandbits(32),
        0x00280002: 1,
        0x00280004: b"MONOCHROME2 ",
        0x00280010: len(pixels) // 500,
        0x00280011: 250,
        0x00280100: 16,
        0x7FE00010: pixels,
    }
    length = struct.pack("<HH2sHI", 2, 0, b"UL", 4, len(meta))
    return bytes(128) + b"DICM" + length + meta + elements(values)
