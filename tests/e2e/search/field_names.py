#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks, on generated messages of each data type, that a field has one name.

Each name that `test` or `check-history` prints must select its value in a search, a column and an
ignore rule. The changed channel replaces each Q with a W, and each generated value has one.
"""

import csv
import io
import itertools
import json
import pathlib
import random
import re
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import check, expect, main

MSH = "MSH|^~\\&|A|B|C|D|20260101||ORU^R01|1|P|2.5\r"
ISA = "ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*00501*000000001*0*P*:~"


def generated_messages(chance):
    """Yields data types and messages. The constants let a comparison pair the items."""
    numbers = itertools.count(100)

    def value():
        return f"Q{next(numbers)}"

    def several(make, separator=""):
        return separator.join(make() for _ in range(chance.randint(1, 3)))

    def segments(names, field, separator, end):
        return "".join(
            f"{name}{separator}k{next(numbers)}{separator}{several(field, separator)}{end}"
            for name in names + [chance.choice(names)]
        )

    def element(depth):
        name = chance.choice(["name", "p:id", "größe"])
        content = several(lambda: element(depth - 1)) if depth else value()
        return f'<{name} k="{next(numbers)}" use="{value()}">{content}</{name}>'

    def member(depth):
        if depth == 0:
            return chance.choice([value(), [[value(), value()]]])
        keys = chance.sample(["name", "first name", "a.b", "a/b", 'a"b', "größe"], 2)
        return {"k": next(numbers), keys[0]: [member(depth - 1), member(0)], keys[1]: member(0)}

    def edi():
        return several(value, ":")

    yield "HL7V2", MSH + segments(
        ["OBX", "ZAB"], lambda: several(lambda: several(value, "^"), "~"), "|", "\r"
    )
    yield "XML", f'<Patient xmlns:p="urn:p">{element(1)}{element(1)}</Patient>'
    yield "JSON", json.dumps(member(3))
    yield "JSON", json.dumps([member(1), member(1)])
    yield "EDI/X12", ISA + segments(["NM1", "N3", "EB"], edi, "*", "~")
    yield "EDI/X12", segments(["UNH", "NAD"], edi, "*", "~")
    yield "DELIMITED", segments(["a", "b"], value, ",", "\n")
    yield "NCPDP", "123456D0B1".ljust(56, "1") + f"\x1e\x1cAM01\x1cCA{value()}\x1cCB{value()}"


class Channel:
    """A channel that passes a message on, and the file of a version that changes it."""

    def __init__(self, w, name, data_type, content, change="/Q/g, 'W'"):
        self.w, self.name, self.content = w, name, content
        self.file = w.channel(name)
        root = ET.parse(self.file).getroot()
        for transformer in root.iter("transformer"):
            transformer.clear()
            for side in "inbound", "outbound":
                ET.SubElement(transformer, side + "DataType").text = data_type
        root.find(".//responseVariable").text = "None"
        self.file.write_bytes(ET.tostring(root))

        root.find("preprocessingScript").text = f"return String(message).replace({change});"
        [self.changed] = w.files([ET.tostring(root, encoding="unicode")])

    def printed_names(self):
        """Returns the former value of each field that a test reports, by its name."""
        self.w.run(
            "test",
            "--channel",
            self.name,
            "--record",
            "t",
            "--input",
            *self.w.files([self.content]),
        )
        report = self.w.output("test", "--channel-file", self.changed, code=1)
        found = re.findall(r"source/encoded(/.+?): expected '\"?(.+?)\"?', got '", report)
        # The slash after the part is also the root of an XML path.
        return {re.sub(r"^/(?=\$|\w{2,3}(\[\d+\])?-\d)", "", name): text for name, text in found}

    def columns(self, names, *options):
        """Returns the values of each column, or None if the message is not found."""
        words = [word for name in names for word in ("--column", name)]
        table = self.w.output("messages", "--channel", self.name, "--csv", *words, *options)
        rows = list(csv.DictReader(io.StringIO(table)))
        return [rows[0][name].split(" ~ ") for name in names] if rows else None

    def is_found(self, query):
        return self.columns([], "--query", query) is not None

    def history(self, *rules):
        words = [word for rule in rules for word in ("--ignore", rule)]
        return self.w.run("check-history", "--channel-file", self.changed, *words, code=None)

    def is_ignored(self, *rules):
        return self.history(*rules).returncode == 0

    def failures(self, names):
        """Returns the places in which the names do not select their values."""
        # Without an index, a column has all items. A field that has parts there is shown whole.
        shown = [[cell.split("^")[0] for cell in cells] for cells in self.columns(names)]
        terms = [f'{name}=="{text}"' for name, text in names.items()]
        lists = {re.sub(r"\[\d+\]", "[*]", name): text for name, text in names.items()}
        results = {
            "column": all(text in cells for text, cells in zip(names.values(), shown)),
            "search": self.is_found(" ".join(terms)),
            "other value": not self.is_found(f"{list(names)[-1]}=absent"),
            "negation": self.is_found(f"{list(names)[-1]}!=absent"),
            "[*]": self.is_found(" ".join(f'{name}=="{text}"' for name, text in lists.items())),
            "ignore": self.is_ignored(*names),
            "ignore others": not self.is_ignored(*list(names)[1:]),
        }
        return [place for place, is_right in results.items() if not is_right]


def stored(w, messages):
    channels = [Channel(w, f"c{number}", *each) for number, each in enumerate(messages)]
    w.serve(*(channel.file for channel in channels))
    for channel in channels:
        w.send(channel.name, channel.content.encode())
    return channels


@check
def a_printed_name_selects_its_value(w):
    wrong = {}
    for channel in stored(w, generated_messages(random.Random(w.options.seed))):
        names = channel.printed_names()
        expect(len(names), channel.content.count("Q"))
        if failures := channel.failures(names):
            wrong[list(names)[-1]] = failures
    expect(wrong, {})


@check
def other_notations_work_or_get_a_hint(w):
    cases = [  # A message, the name of Q1 in version 1.3, and its name with a qualifier.
        (
            "JSON",
            '{"n":[{"u":"a","f":"1"},{"u":"b c","f":"Q1"}]}',
            "n[1]/f",
            '$.n.f where $.n.u is "b c"',
        ),
        (
            "XML",
            '<P><n u="a"><f>1</f></n><n u="b"><f>Q1</f></n></P>',
            "P/n[2]/f",
            "//n/f where //n/@u is b",
        ),
        ("EDI/X12", ISA + "NM1*85**1~NM1*IL**Q1~", "NM1[2]/NM1.03", "NM1-3 where NM1-1 is IL"),
        ("DELIMITED", "a,1\nb,Q1\n", "row[2]/column2", "//row/column2 where //row/column1 is b"),
        ("HL7V2", MSH + "PID|||1^^^^SS~Q1^^^^MR\r", None, "PID-3.1 where PID-3.5 is MR"),
    ]
    for channel, (_, _, former, qualified) in zip(stored(w, (each[:2] for each in cases)), cases):
        expect(channel.columns([qualified], "--field", qualified + "=Q1"), [["Q1"]])
        assert not channel.is_found(qualified + "=1") and channel.is_ignored(qualified), qualified
        if former:
            expect(channel.columns([former]), [["Q1"]])
            assert channel.is_ignored("source/encoded/" + former, "d1/*/" + former), former
            hint = w.run("messages", "--channel", channel.name, "--query", former + "=Q1", code=1)
            assert b"Write a field as" in hint.stderr, hint


@check
def a_missing_index_in_a_rule_means_the_first(w):
    first, second = stored(
        w, [("XML", f"<P><n><f>{a}</f></n><n><f>{b}</f></n></P>") for a, b in ("Q1", "1Q")]
    )
    for rule in "/P/n/f", "/*/n[1]/f", "//n[1]":
        expect((rule, first.is_ignored(rule), second.is_ignored(rule)), (rule, True, False))

    qualified = "sent[1]:/P/n/f where /P/n/f is W"
    assert first.is_ignored("all:/P/n/f") and first.is_ignored("encoded:/P/n/f", qualified)
    assert not first.is_ignored("encoded[Source]:/P/n/f", qualified)


@check
def a_missing_field_of_a_record_is_empty(w):
    table, edi = stored(w, [("DELIMITED", "a,1\n"), ("EDI/X12", "UNH*1~")])
    assert table.is_found("//row/column5 is empty") and not table.is_found(
        "//Patient/name is empty"
    )
    assert edi.is_found("NAD-2 is empty") and not edi.is_found("PV1-2 is empty")


@check
def a_padded_value_is_found_as_it_is_printed(w):
    [table] = stored(w, [("DELIMITED", "a,Q1  \n")])
    assert table.is_found('//row/column2=="Q1  "') and table.is_found("//row/column2=Q1")


if __name__ == "__main__":
    sys.exit(main(__doc__, seed=1))
