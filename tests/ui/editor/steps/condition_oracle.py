#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes up conditions for tst_generated_conditions, and reads their labels as an analyst would.

    condition_oracle.py generate FOLDER COUNT   prints cases for the HL7 messages in FOLDER
    condition_oracle.py judge                   reads those cases with their results; prints each problem

It works on the text of a message, and follows only what docs/reference/conditions.md says.
"""

import json
import pathlib
import random
import re
import sys
from dataclasses import dataclass, replace
from decimal import Decimal

NUMBER_FIELD = 60  # Each segment gets its position here, so that a row has something to copy.
SINGLE_SEGMENTS = "MSH MSA EVN PID PD1 PV1 PV2 SCH TXA QRD QRF QAK QPD".split()
REPEATING_FIELDS = {
    ("PID", 3),
    ("PID", 5),
    ("PID", 11),
    ("PID", 13),
    ("OBX", 5),
    ("OBX", 8),
    ("NTE", 3),
}
ESCAPES = {"F": "|", "S": "^", "R": "~", "T": "&", "E": "\\", ".br": "\n"}

# Each operator with its spellings.
SPELLINGS = {
    "is not empty": ["is not empty", "exists", '!= ""', 'is not ""'],
    "is empty": ["is empty", "does not exist", '= ""', 'is ""'],
    "is": ["is", "="],
    "is not": ["is not", "!="],
    "contains": ["contains"],
    "does not contain": ["does not contain"],
    "starts with": ["starts with", "begins with"],
    "does not start with": ["does not start with"],
    "ends with": ["ends with"],
    "does not end with": ["does not end with"],
    "matches": ["matches", "~"],
    "does not match": ["does not match", "!~"],
    "is exactly": ["is exactly", "=="],
    "is not exactly": ["is not exactly"],
    "<": ["<", "is less than"],
    "<=": ["<=", "is at most"],
    ">": [">", "is greater than"],
    ">=": [">=", "is at least"],
}
ORDERS = {"<": [-1], "<=": [-1, 0], ">": [1], ">=": [0, 1]}
NUMBER = r"[-+]?(?:\d+\.?\d*|\.\d+)"


def segments_of(message):
    """Returns each segment as its name, followed by each field at its number."""
    segments = [line.split("|") for line in re.split("[\r\n]+", message) if line]
    segments[0].insert(1, "|")
    return segments


def text_of(segments):
    lines = []
    for position, segment in enumerate(segments):
        fields = segment[:NUMBER_FIELD] + [""] * (NUMBER_FIELD - len(segment)) + [str(position + 1)]
        lines.append("|".join(fields[:1] + fields[2:] if position == 0 else fields) + "\r")
    return "".join(lines)


def unescaped(text):
    return re.sub(r"\\([^\\]*)\\", lambda match: ESCAPES.get(match[1], match[0]), text)


def leading_parts(value):
    """Returns "A", "A&B" and "A&B^C" for A&B^C. Empty parts at the end do not count."""
    value = "^".join(component.rstrip("&") for component in value.split("^")).rstrip("^")
    return [unescaped(value[: match.start()]) for match in re.finditer(r"[&^]|\Z", value)]


def is_in_order(text, operator, bound):
    """A bound of eight digits is a day, and any other a number."""
    if re.fullmatch(r"\d{8}", bound):
        if not re.match(r"(\d\d){2,7}([.+-]|\Z)", text):
            return False
        own = re.match(r"\d*", text)[0][:8]
        if len(own) < 8 and bound.startswith(own):
            return False
        return (own > bound[: len(own)]) - (own < bound[: len(own)]) in ORDERS[operator]

    number = re.fullmatch(rf"\s*({operator[0]}?)(=?)\^?\s*({NUMBER})\s*", text)
    if not number:
        return False
    order = Decimal(number[3]).compare(Decimal(bound))
    return order in ORDERS[operator] or (order == 0 and bool(number[1]) and not number[2])


@dataclass
class Condition:
    segment: str
    field: int
    component: int  # 0 for the whole field
    operator: str
    values: list
    quantifier: str = ""
    ignores_case: bool = False

    @staticmethod
    def of_label(label):
        operators = "|".join(sorted(SPELLINGS, key=len, reverse=True))
        value = r'"(?:[^"]|"")*"' + r"|'[^']*'|" + NUMBER
        match = re.fullmatch(
            rf"(?:(any|every|no) )?(\w{{3}})-(\d+)(?:\.(\d+))? ({operators})"
            rf"((?:,? (?:{value}))*)( in any case)?",
            label,
        )
        if not match:
            return None
        values = [
            text[1:-1].replace('""', '"') if text[0] == '"' else text.strip("'")
            for text in re.findall(value, match[6])
        ]
        place = match[2], int(match[3]), int(match[4] or 0)
        return Condition(*place, match[5], values, match[1] or "", bool(match[7]))

    def passes(self, value):
        fold = str.lower if self.ignores_case and "exactly" not in self.operator else str
        parts = [fold(part) for part in leading_parts(value)]
        values = [fold(wanted) for wanted in self.values]
        if "empty" in self.operator:
            holds = parts[-1] == ""
        elif "contain" in self.operator:
            holds = any(wanted in parts[-1] for wanted in values)
        elif "start" in self.operator:
            holds = parts[-1].startswith(tuple(values))
        elif "end" in self.operator:
            holds = any(part.endswith(tuple(values)) for part in parts)
        elif "match" in self.operator:
            flags = re.M | re.A | (re.I if self.ignores_case else 0)
            holds = any(re.search(each, part, flags) for each in self.values for part in parts)
        elif self.operator in ORDERS:
            holds = any(is_in_order(part, self.operator, values[0]) for part in parts)
        else:
            holds = any(wanted in parts if wanted else parts[-1] == "" for wanted in values)
        return holds != ("not" in self.operator)

    def holds(self, segments):
        own = [segment + [""] * self.field for segment in segments if segment[0] == self.segment]
        values = [value for segment in own for value in segment[self.field].split("~")] or [""]
        if self.component:
            values = [
                (value.split("^") + [""] * self.component)[self.component - 1] for value in values
            ]

        is_negative = ("not" in self.operator) != ("empty" in self.operator)
        quantifier = self.quantifier or ("every" if is_negative else "any")
        results = [self.passes(value) for value in values]
        return {"any": any(results), "every": all(results), "no": not any(results)}[quantifier]

    def matching_segments(self, segments):
        return [
            n + 1 for n, one in enumerate(segments) if one[0] == self.segment and self.holds([one])
        ]


def varied(sample, chance):
    """Returns the sample with parts that are missing, repeated, null or escaped."""

    def changed(value):
        parts = value.split("^")
        return "^".join(
            chance.choice([part] * 3 + ["", "other", '""', part + "&sub", part + "\\S\\x"])
            for part in parts
        )

    segments = []
    for original in sample:
        counts = (
            [1]
            if original[0] == "MSH"
            else [0, 1, 1, 1] if original[0] in SINGLE_SEGMENTS else [0, 1, 1, 2, 3]
        )
        for _ in range(chance.choice(counts)):
            segment = original[
                : chance.randint(13, 14) if original[0] == "MSH" else chance.choice([2, 6, 99, 99])
            ]
            for field in range(3 if original[0] == "MSH" else 1, min(len(segment), 99)):
                text = segment[field]
                if original[0] == "MSH" and field > 9:
                    break
                segment[field] = chance.choice([text, text, "", changed(text.split("~")[0])])
                if (segment[0], field) in REPEATING_FIELDS and chance.random() < 0.4:
                    segment[field] += "~" + text
            segments.append(segment)
    return segments


def typed_value(value, chance, must_quote):
    if value == '""':
        return "'\"\"'"
    is_plain = re.fullmatch(r"[\w^&]+", value) and value.lower() not in ("empty", "null", "blank")
    return (
        value
        if is_plain and not must_quote and chance.random() < 0.6
        else '"' + value.replace('"', '""') + '"'
    )


def made_up_case(sample, seed):
    chance = random.Random(seed)
    inputs = [sample] + [varied(sample, chance) for _ in range(11)]
    places = [
        (segment[0], field, value)
        for message in inputs[:3]
        for segment in message
        for field in range(3 if segment[0] == "MSH" else 1, min(len(segment), NUMBER_FIELD))
        for value in segment[field].split("~")
        if value.strip("^&") and value.isascii() and not re.search(r"\\[^FSRTE\\]*[.HNX]", value)
    ]
    with_parts = [place for place in places if "^" in place[2]]
    # The first few seeds already have operators of each kind.
    operator = list(SPELLINGS)[(7 * seed + 2) % len(SPELLINGS)]
    numbers = [place for place in places if re.fullmatch(NUMBER, place[2])] or places
    segment, field, value = chance.choice(
        numbers if operator in ORDERS else chance.choice([places, with_parts])
    )
    component = chance.choice([0, 0, chance.randint(1, value.count("^") + 1)])
    parts = leading_parts(value.split("^")[component - 1] if component else value)

    half = chance.randint(0, len(parts[-1]) // 2)
    if "contain" in operator or "end" in operator:
        wanted = parts[-1][half:]
    elif "start" in operator:
        wanted = parts[-1][: half + 1]
    elif "match" in operator:
        wanted = "^" + re.sub(r"\W", ".", parts[-1][: half + 1]) + r"\w{0,3}"
    elif operator in ORDERS:
        is_day = re.match(r"(19|20)\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d)", value)
        is_small = re.fullmatch(r"\d{1,3}(\.\d+)?", value)
        wanted = value[:8] if is_day else value if is_small else "6.5"
    else:
        wanted = chance.choice([part for part in parts if not part.endswith(("^", "&"))] or [""])
    has_case = operator not in ORDERS and not re.search("empty|exactly", operator)
    ignores_case = has_case and chance.random() < 0.5
    if has_case and "match" not in operator and chance.random() < 0.5:
        wanted = wanted.swapcase()
    others = [] if operator in ORDERS else chance.choice([[], [], ["other"], ['""']])
    values = [] if "empty" in operator else [wanted or "other"] + others
    separator = chance.choice([", ", ",", " or "])
    typed_values = separator.join(
        typed_value(value, chance, separator == " or " or "match" in operator) for value in values
    )

    name = f"{segment}-{field}" + (f".{component}" if component else "")
    quantifier = chance.choice(["", "", "any", "every", "no"])
    words = [quantifier, name, chance.choice(SPELLINGS[operator]), typed_values]
    form = {"field": name, "operator": operator, "values": typed_values, "anyCase": ignores_case}
    meant = Condition(segment, field, component, operator, values, quantifier, ignores_case)
    return {
        "seed": seed,
        "inputs": [text_of(message) for message in inputs],
        "meant": vars(meant),
        "text": " ".join(filter(None, words + ["in any case" * ignores_case])),
        "form": None if quantifier or seed % 2 else form,
    }


def generate(folder, count):
    files = sorted(pathlib.Path(folder).iterdir())
    samples = [segments_of(file.read_bytes().decode()) for file in files]
    json.dump(
        [made_up_case(samples[seed % len(samples)], seed) for seed in range(count)], sys.stdout
    )


def problems_of(case):
    meant = Condition(**case["meant"])
    messages = [segments_of(text) for text in case["inputs"]]
    for place, result in case["results"].items():
        label = Condition.of_label(result["label"])
        if not label:
            yield f"{place}: the label is {result['label']!r}"
        for name, condition in (("the text", meant), ("the label", label or meant)):
            verdict = {
                "rule": condition.holds,
                "search": replace(condition, ignores_case=True).holds,
                "only if": condition.holds,
                "loop": condition.matching_segments,
                "where of a row": condition.matching_segments,
                "where of a rule": lambda message: bool(condition.matching_segments(message)),
            }[place.split(",")[0]]
            expected = [verdict(message) for message in messages]
            # A table fails a message rather than mix the fields of several patients.
            for n, message in enumerate(messages):
                count = [segment[0] for segment in message].count(meant.segment)
                if meant.segment in ("PID", "PV1") and count > 1 and place in ("only if", "loop"):
                    expected[n] = "several patients"
            if expected != result["outcomes"]:
                yield f"{place}: {name} means {expected}, but the outcomes are {result['outcomes']}"
                break


def judge():
    for case in json.load(sys.stdin):
        for problem in problems_of(case):
            print(f"Seed {case['seed']}, {case['text']!r} in {problem}")


if __name__ == "__main__":
    if sys.argv[1:2] == ["generate"]:
        generate(sys.argv[2], int(sys.argv[3]))
    else:
        judge()
