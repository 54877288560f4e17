#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares generated searches with an independent reading, and tests what is taken for text.

MILLRACE_SEARCH_MESSAGES names a folder of other HL7 messages.
"""

import os
import pathlib
import random
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import grammar_model as model
from harness import DESTINATION, QUEUED, TESTS, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply
from search_checks import search

STEP = """if (connectorMessage.getMessageId() % 5 == 0) throw 'every fifth';
    msg = String(msg).split('e').join('3');"""
TEXTS = [
    "java.net.ConnectException: Connection refused (Connection refused)",
    "/var/in/a.hl7 (No such file or directory)",
    "/tmp/a.hl7: Permission denied",
    "ReferenceError: x is not defined",
    "Error in line 5 or later",
    "Channel does not exist",
    "not detected",
    "salt and pepper",
    "10:30",
    "2026-03-02T09:41:07+01:00",
    "https://lab.example:8443/fhir/Patient?name=Lee&_count=5",
    r"MSH|^~\&|LAB|NORTH|||20260302||ORU^R01|7|P|2.5",
    'OBX|1|SN|K^Potassium||>^6.1|""|3.5-5.0|H',
    "glucose <5",
    "(555)123-4567",
    '"status": "cancelled",',
    "<family>Lee</family>",
]


def ids(box, query):
    return [int(row["ID"]) for row in search(box, query)[0]]


def serve_samples(box):
    folder = os.environ.get("MILLRACE_SEARCH_MESSAGES", TESTS / "../resources/samples/HL7V2")
    texts = [file.read_text("utf-8-sig") for file in sorted(pathlib.Path(folder).iterdir())]
    texts = [re.sub("[\r\n]+", "\r", text.strip()) + "\r" for text in texts] * 2
    texts += ['{"name": "Sampleson"}', "plain words"]
    box.serve(box.channel("c", step=STEP))
    box.send_all("c", texts)
    return [
        model.Message(number, text, text.replace("e", "3") if number % 5 else None)
        for number, text in enumerate(texts, 1)
    ]


@check
def a_search_and_its_label_find_what_its_tree_means(box):
    messages = serve_samples(box)
    wrong, labels, selective = [], 0, 0
    for seed in range(box.options.first, box.options.first + box.options.searches):
        chance = random.Random(seed)
        tree = model.made_up_search(chance, messages)
        meant = [message.id for message in messages if tree.verdict(message)]
        selective += 0 < len(meant) < len(messages)
        queries = [model.spelled(chance, tree, is_top=True)]
        for query in queries:
            try:
                rows, said = search(box, query)
            except RuntimeError as refusal:
                wrong.append(f"seed {seed}: {refusal}")
                continue
            if (found := [int(row["ID"]) for row in rows]) != meant:
                wrong.append(f"seed {seed}: {query} differs in {sorted({*found} ^ {*meant})}")
            label = re.search("is read as: (.*)", said)
            if label and len(queries) > 1:
                wrong.append(f"seed {seed}: the label {query} has the label {label[1]}")
            elif label:
                queries.append(label[1])
                labels += 1
    print(f"{selective} searches select some messages, and {labels} have a label", *wrong, sep="\n")
    expect(len(wrong), 0)
    assert labels and selective


def first_word_of_text(box, query):
    done = box.run("reprocess", "--channel", "c", "--dry-run", "--query", query, code=None)
    word = re.search("“(.*)” is no condition", done.stderr.decode())
    return word[1] if word else ""


@check
def a_mistyped_condition_is_never_text(box):
    messages = serve_samples(box)
    for seed in range(box.options.first, box.options.first + box.options.searches):
        chance = random.Random(seed)
        condition = model.made_up_condition(chance, messages)
        subject = condition.name if isinstance(condition, model.Keyword) else condition.name()
        operator = chance.choice(model.SPELLINGS[condition.test][seed % 2])
        operator = "is" if operator.endswith("in") else operator
        rest = chance.choice(["", "=", ",", "(", ")", "and", "or id:1", "id:1", "*", '"', "1 )"])
        space = " " if operator[0].isalpha() else chance.choice(["", " "])
        query = f"{chance.choice(['', 'not ', '(', '-'])}{subject}{space}{operator} {rest}"
        assert subject not in first_word_of_text(box, query), query
    expect(first_word_of_text(box, "PID-8 iss F"), "PID-8")


@check
def errors_times_addresses_and_lines_are_text(box):
    box.serve(box.channel("c"))
    box.send_all("c", TEXTS)
    for number, text in enumerate(TEXTS, 1):
        assert number in ids(box, text), text


@check
def a_command_that_acts_refuses_what_could_select_other_messages(box):
    messages = serve_samples(box)
    everything = [message.id for message in messages]
    for query, reason in {
        "Sampleson": "in quotes",
        "idd < 10": "in quotes",
        "id < 10 or (x)": "in quotes",
        "PID-3=": "needs a value",
        'PID-3= "MSH"': "may be missing",
        "status:E status:S": "both or either",
        '""': "empty",
        "id>1 id<9 or id:12": "At character 11",
    }.items():
        for command in ["delete-messages"], ["reprocess", "--resend"], ["resolve", "--note", "n"]:
            done = box.run(*command, "--channel", "c", "--query", query, code=None)
            assert done.returncode and reason in done.stderr.decode(), (query, done.stderr)
    expect(ids(box, "id > 0"), everything)

    box.run("delete-messages", "--channel", "c", "--query", "id < 3")
    box.run("delete-messages", "--channel", "c", "--query", "id:4 or (status:S and id:6)")
    expect(ids(box, "id > 0"), [each for each in everything if each not in (1, 2, 4, 6)])
    box.run("delete-messages", "--channel", "c", "--query", "connector:1 (id:7 or id:8)")
    expect(ids(box, "id:7..9"), [7, 8, 9])
    expect(ids(box, "id:7..9 status:S"), [9])


@check
def a_deletion_with_or_says_what_it_takes(box):
    queued = http_sender(Peer(box, Http, reply(503)), **QUEUED)
    box.serve(box.channel("c", destination=queued), box.channel("other"))
    box.send_all("c", "abcd")
    box.send("other", b"a")

    def undelivered(query):
        [plan] = box.json("delete-messages", "--channel", "c", "--dry-run", "--query", query)
        return sum(each["count"] for each in plan["undelivered"])

    expect([undelivered(query) for query in ("id:1..2", "status:T or id:999")], [2, 4])
    box.run("delete-messages", "--channel", "c", "--query", "status:Q (id:1 or id:999)")
    expect(ids(box, "channel:c id:1"), [1])
    expect(ids(box, "status:Q"), [2, 3, 4])


@check
def a_stage_that_a_channel_lacks_spoils_only_its_alternative(box):
    box.serve(box.channel("a", settings={DESTINATION + "name": "Lab"}), box.channel("b"))
    for name in "ab":
        box.send(name, b"text")
    expect(ids(box, "sent[Lab]:PID-3 is 7 or id is 1"), [1, 1])
    expect(ids(box, "connector:Lab (id:1 or id:2)"), [1])


if __name__ == "__main__":
    sys.exit(main(__doc__, first=0, searches=30))
