#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how much disk a stored message takes, with the channels in channels/site.

    bench_disk.py --millrace BIN [--baseline BIN] [--workloads a,b] [--messages 1024] [--mode PRODUCTION]

adt    A relay edits admissions. No two messages have the same patient, names or times.
lab    The relay gets 4 to 25 lab results for each order.
hub    A channel with a source queue feeds the admissions to three channels.
fhir   The lab results become a FHIR bundle.

The size is what the pages in use of the SQLite database grow by, so it includes statuses, custom
metadata, indexes and word lists. Each workload runs without and with encrypted content.
"""

import contextlib
import datetime
import pathlib
import random
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import TESTS, Mllp, accepted, reserve_port, until
from harness import Sandbox, apply_settings, option_parser
from hub_channels import Receiver

ANALYTES = (
    "Glucose Sodium Potassium Chloride Calcium Creatinine Albumin Bilirubin Hemoglobin Hematocrit "
    "Leukocytes Platelets Erythrocytes Ferritin Troponin Lipase Amylase Magnesium Phosphate Urea "
    "Cholesterol Triglyceride Thyrotropin Lactate Fibrinogen Neutrophils Lymphocytes Monocytes"
).split()


class Traffic:
    """Makes the message with the control ID `number`."""

    def __init__(self, number):
        self.number, self.chance = number, random.Random(number)

    def digits(self, count):
        return "".join(self.chance.choices("0123456789", k=count))

    def name(self):
        pick, count = self.chance.choice, self.chance.randint(2, 5)
        return "".join(pick("bcdfghklmnprstvw") + pick("aeiou") for _ in range(count)).title()

    def time(self):
        seconds = datetime.timedelta(seconds=self.chance.randrange(30_000_000))
        return f"{datetime.datetime(2026, 1, 1) + seconds:%Y%m%d%H%M%S}"

    def address(self):
        return f"{self.digits(3)} {self.name()} Street^^{self.name()}^NY^{self.digits(5)}"

    def doctor(self):
        return f"{self.digits(6)}^{self.name()}^{self.name()}^^^Dr"

    def message(self, kind, segments):
        pick, name, digits = self.chance.choice, self.name, self.digits
        patient = [
            f"MSH|^~\\&|HIS|GENERAL|EHR|GENERAL|{self.time()}||{kind}|{self.number}|P|2.5",
            f"PID|1||{digits(8)}^^^GENERAL^MR~{digits(9)}^^^STATE^SS||{name()}^{name()}||"
            f"19{digits(2)}{self.time()[4:8]}|{pick('FM')}|||{self.address()}||555-{digits(7)}",
            f"PV1|1|{pick('IOE')}|{name().upper()}^{digits(3)}^{digits(1)}^GENERAL||||"
            f"{self.doctor()}|||{pick(['MED', 'SUR', 'CAR'])}|||||||||{digits(10)}",
        ]
        return ("\r".join(patient + segments) + "\r").encode()

    def admission(self):
        name, digits = self.name, self.digits
        optional = [
            f"NK1|1|{name()}^{name()}|SPO^Spouse|{self.address()}|555-{digits(7)}",
            f"AL1|1|DA|{digits(5)}^{name()}|MO|{name()}",
            f"DG1|1||J{digits(2)}.{digits(1)}^{name()} {name()}^I10||{self.time()}|A",
            f"GT1|1|{digits(7)}|{name()}^{name()}||{self.address()}|555-{digits(7)}",
            f"IN1|1|{digits(4)}|{digits(6)}|{name()} Health|{self.address()}|||{digits(8)}",
        ]
        segments = [each for each in optional if self.chance.random() < 0.8]
        event = self.chance.choice(["A01", "A04", "A08"])
        return self.message(f"ADT^{event}^ADT_A01", [f"EVN|{event}|{self.time()}"] + segments)

    def results(self):
        pick, digits, time = self.chance.choice, self.digits, self.time()
        tests = self.chance.sample(ANALYTES, self.chance.randint(4, 25))
        order = f"OBR|1|{digits(8)}|{digits(8)}|{digits(5)}^{self.name()}|||{time}|||||||||"
        return self.message(
            "ORU^R01^ORU_R01",
            [order + self.doctor()]
            + [
                f"OBX|{n}|NM|{digits(4)}-{digits(1)}^{test}^LN||{digits(2)}.{digits(1)}|"
                f"{pick(['mg/dL', 'mmol/L', 'U/L', '%'])}|{digits(1)}-{digits(3)}|{pick('NNNHL')}"
                f"|||F|||{time}"
                for n, test in enumerate(tests, 1)
            ],
        )


# name: folder, message
WORKLOADS = {
    "adt": ("relay", Traffic.admission),
    "lab": ("relay", Traffic.results),
    "hub": ("hub", Traffic.admission),
    "fhir": ("fhir", Traffic.results),
}


def used_bytes(box):
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database:
        return database.execute(
            "SELECT (page_count - freelist_count) * page_size"
            " FROM pragma_page_count, pragma_freelist_count, pragma_page_size"
        ).fetchone()[0]


def bytes_per_message(binary, options, workload, settings):
    folder, make = WORKLOADS[workload]
    with Sandbox(options) as box:
        box.binary, port, files, receivers = binary, reserve_port(), [], []
        for source in sorted((TESTS / "bench/channels/site" / folder).glob("*.xml")):
            text = source.read_text().replace("@N@", "0").replace("@IN@", str(port))
            if "@OUT@" in text:
                receivers.append(Receiver(box))
                text = text.replace("@OUT@", str(receivers[-1].port))
            channel = ET.fromstring(text)
            apply_settings(channel, settings)
            files.append(box.folder / source.name)
            files[-1].write_bytes(ET.tostring(channel))
        box.serve(*files).stop()
        empty = used_bytes(box)

        with box.running(), contextlib.closing(Mllp(port)) as connection:
            for number in range(1, options.messages + 1):
                assert accepted(connection.send(make(Traffic(number))), b"%d" % number)
            until(
                lambda: all(len(each.ids) >= options.messages for each in receivers), "deliveries"
            )
        return (used_bytes(box) - empty) / options.messages


def main():
    parser = option_parser(__doc__, messages=1024)
    parser.add_argument("--baseline")
    parser.add_argument("--workloads", default=",".join(WORKLOADS))
    parser.add_argument("--mode", default="PRODUCTION")
    options = parser.parse_args()
    headings = ["raw", "stored", "x_raw"] + ["baseline", "share"] * bool(options.baseline)
    print(f"{'workload':15}", *(f"{heading:>9}" for heading in headings))
    for workload in options.workloads.split(","):
        sizes = [len(WORKLOADS[workload][1](Traffic(n + 1))) for n in range(options.messages)]
        raw = sum(sizes) / len(sizes)
        for encrypts in False, True:
            settings = {"messageStorageMode": options.mode, "encryptData": encrypts}
            stored = bytes_per_message(options.millrace, options, workload, settings)
            row = [raw, stored, stored / raw]
            if options.baseline:
                before = bytes_per_message(options.baseline, options, workload, settings)
                row += [before, stored / before]
            name = workload + ", encrypted" * encrypts
            print(f"{name:15}", *(f"{value:9.2f}" for value in row), flush=True)


if __name__ == "__main__":
    main()
