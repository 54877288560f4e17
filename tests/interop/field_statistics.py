#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: hl7
"""Compares `millrace fields` with statistics computed with python-hl7."""

import collections
import json
import pathlib
import random
import sys

import hl7

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import TESTS
from harness import check, expect, main


def generated_messages(count):
    choose = random.Random(1).choice

    def components():
        words = ["", "", "A", "Ab", "Łucja", "x\\T\\y", "p&q", "😀", "12"]
        return "^".join(choose(words) for _ in range(choose([1, 1, 2, 4])))

    def field():
        return "~".join(components() for _ in range(choose([1, 1, 1, 3])))

    for number in range(count):
        kind = choose(["ADT^A01", "ADT^A01^ADT_A01", "ORU^R01"])
        segments = [f"MSH|^~\\&|LAB|H|||20260101||{kind}|{number}|P|2.5"]
        for name in ["PID"] + ["OBX"] * choose([0, 1, 4]) + choose([[], ["ZZ1"]]):
            segments.append("|".join([name] + [field() for _ in range(choose([2, 6]))]))
        yield "\r".join(segments) + "\r"


def recorded_messages():
    for file in sorted(TESTS.glob("cases/*/messages/*.hl7")):
        text = file.read_bytes().decode(errors="ignore").replace("\r\n", "\r").replace("\n", "\r")
        if text.startswith("MSH|^~\\&|") and text.count("MSH|") == 1:
            yield text


def values_of(message):
    """Yields the path, the segment's position and the text of each value that is not empty."""
    for position, segment in enumerate(message):
        name = str(segment[0])
        for number, field in enumerate(segment[1:], 1):
            path = f"{name}-{number}"
            if path in ("MSH-1", "MSH-2"):
                yield path, position, str(field)
                continue
            for repetition in field:
                components = [repetition] if isinstance(repetition, str) else repetition
                parts = [(path, repetition)]
                parts += [(f"{path}.{at}", each) for at, each in enumerate(components, 1)]
                for part_path, part in parts:
                    if text := str(part).rstrip("^&"):
                        yield part_path, position, text


def expected_statistics(texts):
    found, totals = collections.defaultdict(list), collections.Counter()
    for number, text in enumerate(texts):
        values = list(values_of(hl7.parse(text)))
        kind = next((value for path, _, value in values if path == "MSH-9"), "")
        kind = "^".join(kind.split("^")[:2])
        totals[kind] += 1
        for path, position, value in values:
            found[kind, path].append((number, position, value))
    divided = {(kind, path.split(".")[0]) for kind, path in found if path.split(".")[1:] > ["1"]}
    for (kind, path), values in found.items():
        if "." in path and (kind, path.split(".")[0]) not in divided:
            continue
        counts = collections.Counter(value for _, value in {(n, v) for n, _, v in values})
        frequent = sorted(counts.items(), key=lambda each: (-each[1], each[0].encode("utf-16-be")))
        yield (kind, path), {
            "messages": totals[kind],
            "filled": len({number for number, _, _ in values}),
            "minLength": min(map(len, counts)),
            "maxLength": max(map(len, counts)),
            "maxRepetitions": max(collections.Counter(each[:2] for each in values).values()),
            "distinctValues": len(counts),
            "frequentValues": [{"value": v, "messages": n} for v, n in frequent[:10]],
        }


@check
def the_statistics_are_equal(box):
    texts = [*generated_messages(200), *recorded_messages()]
    assert len(texts) > 250, len(texts)
    box.serve(box.channel("lab"))
    box.send_all("lab", texts)
    report = json.loads(box.output("fields", "--channel", "lab"))
    actual = {(each["type"], each["path"]): each for each in report["fields"]}
    expected = dict(expected_statistics(texts))
    expect(actual.keys() ^ expected.keys(), set())
    for key, figures in expected.items():
        expect((key, {name: actual[key][name] for name in figures}), (key, figures))
    print(f"{len(texts)} messages, {len(expected)} fields")


if __name__ == "__main__":
    sys.exit(main(__doc__))
