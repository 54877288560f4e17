# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes up searches as trees, spells them, and reads them as docs/reference/searching.md says.

A verdict is True, False, or None for a condition on content that a message lacks.
"""

import re
from dataclasses import dataclass, field

SPELLINGS = {
    "is": (["=", ":", "is", "in", "IS"], ["!=", "is not", "not in"]),
    "exactly": (["==", "is exactly"], ["is not exactly"]),
    "contains": (["contains"], ["does not contain"]),
    "starts": (["starts with"], ["does not start with"]),
    "ends": (["ends with"], ["does not end with"]),
    "matches": (["~", "matches"], ["!~", "does not match"]),
    ">": ([">", "is greater than", "is >"], ["is not >"]),
    "<=": (["<=", "is at most"], ["is not at most"]),
    "empty": (["is empty", "does not exist", '= ""'], ["is not empty", "exists", '!=""']),
}
NUMBER = re.compile(r"-?\d{1,3}(\.\d+)?")


@dataclass
class Message:
    id: int
    raw: str
    sent: str | None  # None if the source has failed.


@dataclass
class Field:
    segment: str
    number: int
    component: int
    test: str
    values: list
    stage: str = ""
    where: list = field(default_factory=list)

    def name(self):
        return f"{self.segment}-{self.number}" + (f".{self.component}" if self.component else "")

    def texts_in(self, segment):
        repetitions = (segment[self.number] if self.number < len(segment) else "").split("~")
        if not self.component:
            return repetitions
        return [(each.split("^") + [""] * 99)[self.component - 1] for each in repetitions]

    def passes(self, text):
        parts = [text[: end.start()] for end in re.finditer(r"[&^]|\Z", text)]
        lower = [part.lower() for part in parts]
        for value in self.values:
            numbers = [float(part) for part in parts if is_number(part)]
            if {
                "is": lambda: value.lower() in lower,
                "exactly": lambda: value in parts,
                "contains": lambda: value.lower() in lower[-1],
                "starts": lambda: lower[-1].startswith(value.lower()),
                "ends": lambda: any(part.endswith(value.lower()) for part in lower),
                "matches": lambda: any(re.search(value, part, re.I) for part in parts),
                ">": lambda: any(number > float(value) for number in numbers),
                "<=": lambda: any(number <= float(value) for number in numbers),
            }[self.test]():
                return True
        return False

    def holds_in(self, segments):
        selected = [each for each in segments if all(key.holds_in([each]) for key in self.where)]
        texts = [text for each in selected for text in self.texts_in(each)]
        if self.test == "empty":
            return not any(text.strip("^&") for text in texts)
        return any(self.passes(text) for text in texts)

    def verdict(self, message):
        content = message.sent if self.stage else message.raw
        if not content or not content.startswith("MSH"):
            return None
        return self.holds_in([each for each in segments_of(content) if each[0] == self.segment])


@dataclass
class Keyword:
    name: str
    test: str
    values: list

    def verdict(self, message):
        if self.name == "id":
            bounds = [int(value) for value in self.values]
            return {
                "is": message.id in bounds,
                ">": message.id > bounds[0],
                "<=": message.id <= bounds[0],
            }[self.test]
        if self.name == "raw":
            return any(value.lower() in message.raw.lower() for value in self.values)
        failed, passed = ("error", "sent") if self.name == "status" else ("failed", "delivered")
        return (failed if message.sent is None else passed) in self.values


@dataclass
class Not:
    member: object

    def verdict(self, message):
        verdict = self.member.verdict(message)
        return None if verdict is None else not verdict


@dataclass
class Group:
    joint: str
    members: list

    def verdict(self, message):
        verdicts = [member.verdict(message) for member in self.members]
        decisive = self.joint == "or"
        if decisive in verdicts:
            return decisive
        return None if None in verdicts else not decisive


def is_number(text):
    return re.fullmatch(r"\s*[-+]?(\d+\.?\d*|\.\d+)\s*", text) is not None


def segments_of(message):
    """Returns each segment as its name, followed by each field at its number."""
    segments = [line.split("|") for line in re.split("[\r\n]+", message) if line]
    segments[0].insert(1, "|")
    return segments


def made_up_field(chance, segment, is_key=False):
    """Returns a condition that is likely to hold for `segment`, or None."""
    first = 3 if segment[0] == "MSH" else 1
    numbers = [n for n in range(first, len(segment)) if segment[n].strip("^&~")]
    if not numbers or not re.fullmatch(r"[A-Z][A-Z\d]{2}", segment[0]):
        return None
    number = chance.choice(numbers)
    text = chance.choice(segment[number].split("~"))
    component = chance.choice([0, chance.randint(1, text.count("^") + 1)])
    value = re.split("[&^]", text.split("^")[component - 1] if component else text)[0]
    if not re.fullmatch(r"[!-~]([ -~]{0,40}[!-~])?", value) or re.search(r"[\\*<>]", value):
        return None

    tests = ["is", "is", "exactly", "contains", "starts", "ends", "matches"]
    tests += [">", "<="] * 2 if NUMBER.fullmatch(value) else []
    test = chance.choice(tests + ([] if is_key else ["empty"]))
    cut = chance.randint(1, len(value))
    value = {
        "is": chance.choice([value, value.swapcase()]),
        "contains": value[cut // 2 : cut].strip() or value,
        "starts": value[:cut].strip(),
        "ends": value[-cut:].strip(),
        "matches": "^(zz|" + re.sub(r"\W", ".", value[:cut]) + ")",
    }.get(test, value)
    takes_list = test in ("is", "exactly", "contains", "starts", "ends")
    others = chance.choice([[], [], ["no such value"], ["F", "1"]]) if takes_list else []
    return Field(segment[0], number, component, test, [value] + others)


def made_up_condition(chance, messages):
    message = chance.choice(messages)
    if chance.random() < 0.3 or not message.raw.startswith("MSH"):
        ids = [str(chance.randint(1, len(messages))) for _ in range(3)]
        word = chance.choice(re.findall(r"[A-Za-z]{4,12}", message.raw[:200]) or ["MSH"])
        return chance.choice(
            [
                Keyword("id", "is", ids),
                Keyword("id", chance.choice([">", "<="]), ids[:1]),
                Keyword("status", "is", [chance.choice(["error", "sent"])]),
                Keyword("outcome", "is", [chance.choice(["failed", "delivered"]), "waiting"]),
                Keyword("raw", "contains", [word] + chance.choice([[], ["nowhere"]])),
            ]
        )

    stage = chance.choice(["", "", "sent:"]) if message.sent else ""
    segment = chance.choice(segments_of(message.sent if stage else message.raw))
    condition = made_up_field(chance, segment)
    # Without a stage, MSA and ERR are also read from the responses.
    if not condition or segment[0] in ("MSA", "ERR"):
        return made_up_condition(chance, messages)
    condition.stage = stage
    keys = [made_up_field(chance, segment, True) for _ in range(chance.choice([0, 0, 0, 1, 2]))]
    condition.where = [key for key in keys if key and key.number != condition.number]
    return condition


def made_up_search(chance, messages, depth=2):
    if depth == 0 or chance.random() < 0.3:
        tree = made_up_condition(chance, messages)
    else:
        members = [made_up_search(chance, messages, depth - 1) for _ in range(chance.randint(2, 3))]
        tree = Group(chance.choice(["and", "or"]), members)
    return Not(tree) if chance.random() < 0.25 else tree


def spelled_value(chance, value, is_in_words):
    word = r"[A-Za-z\d][a-z\d.]*"
    is_plain = re.fullmatch(rf"{word}( \d+)*" if is_in_words else word, value)
    has_other_meaning = re.match(r"(?i)(and|or|not|where|empty|null|blank|in|no|any)\b", value)
    if is_plain and not has_other_meaning and chance.random() < 0.7:
        return value
    return '"' + value.replace('"', '""') + '"'


def spelled_comparison(chance, subject, condition, is_negated):
    def space():
        return chance.choice(["", "", " ", "  "])

    operator = chance.choice(SPELLINGS[condition.test][is_negated])
    is_in_words = operator[0].isalpha()
    before = chance.choice([" ", "  "]) if is_in_words else space()
    if condition.test == "empty":
        return subject + before + operator
    values = [spelled_value(chance, value, operator[-1].isalpha()) for value in condition.values]
    listed = chance.choice([",", ", ", " or ", " , "]).join(values)
    if operator.endswith(" in") or operator == "in" and chance.random() < 0.5:
        listed = f"({space()}{listed}{space()})"
    return subject + before + operator + (" " if operator[-1].isalpha() else space()) + listed


def spelled_condition(chance, condition, is_negated):
    if isinstance(condition, Keyword):
        return spelled_comparison(chance, condition.name, condition, is_negated)
    name = chance.choice([condition.name(), condition.name().replace("-", ".")])
    text = spelled_comparison(chance, condition.stage + name, condition, is_negated)
    keys = [spelled_comparison(chance, key.name(), key, False) for key in condition.where]
    if len(keys) > 1 or keys and chance.random() < 0.3:
        return f"{text} where ({' and '.join(keys)})"
    # Parentheses keep the next condition from being one more after `where`.
    return f"({text} where {keys[0]})" if keys else text


def spelled(chance, tree, is_top=False):
    """Returns one of the ways in which a user may type `tree`."""
    if isinstance(tree, Not):
        if isinstance(tree.member, (Field, Keyword)) and chance.random() < 0.5:
            return spelled_condition(chance, tree.member, True)
        return chance.choice(["not ", "NOT  ", "-"]) + spelled(chance, tree.member)
    if not isinstance(tree, Group):
        return spelled_condition(chance, tree, False)
    joints = [" or ", "  OR "] if tree.joint == "or" else [" and ", " AND ", " ", "  "]
    text = spelled(chance, tree.members[0])
    for member in tree.members[1:]:
        text += chance.choice(joints) + spelled(chance, member)
    return text if is_top else chance.choice(["({})", "( {} )"]).format(text)
