#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares generated searches with and without the word lists, while the messages change.

A search that names the IDs of all messages uses no list.
"""

import base64
import contextlib
import datetime
import json
import pathlib
import random
import sqlite3
import subprocess
import sys
import textwrap
import unicodedata

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import QUEUED, Sandbox, check, expect, main, until
from postgres_server import programs
from repair_channels import chain, destination
from session import Session

ALPHABETS = (
    "abcdeklmnost",
    "0123456789",
    "äöüßéñabs",
    "петровИЖ",
    "ΣίσυφοςΩ",
    "山田太郎李",
    "İıiKſk",
)
FIELDS = "PID-5.1", "$.name", "/p/name", "/p/@id", "OBX-1", "$.data"
MESSAGES = 550  # Two blocks get a list.
WRITER = """if (connectorMessage.getMessageId() % 90 == 0 && !$g('up')) return QUEUED;
    return 'answer' + connectorMessage.getMessageId() + 'of' + $('run');"""


def document_with(rng, name):
    """Returns Base64 that has `name` in it, or a text that is just too short to count as such."""
    letters = base64.b64encode(rng.randbytes(rng.choice([165, 180, 3000]))).decode()
    document = f"{letters[:100]}/{name}+{letters[100:]}"
    return rng.choice([document, "\n".join(textwrap.wrap(document, 76))])


def message_with(rng, name, number):
    references = "".join(rng.choice([c, f"&#{ord(c)};", f"&#x{ord(c):x};"]) for c in name)
    border = rng.choice(["<b/>", "<!-- -->", "<i>x</i>", "<![CDATA[]]>"])
    document, born = document_with(rng, name), birth_date(number)
    escaped = f"{name[0]}\\X{name[1:].encode().hex()}\\"
    patient = {"resourceType": "Patient", "name": [{"family": "\t" + name}], "birthDate": f"{born}"}
    cda = f'<patient><name>{name[:2]}{border}{name[2:]}</name><birthTime value="{born:%Y%m%d}"/></patient>'
    forms = {
        f"MSH|^~\\&|A\rPID|1||{number}-7||{name}^O\\T\\Neil||{born:%Y%m%d}0930\r": 40,
        f"MSH|^~\\&|A\rPID|1||1||{escaped}\rMRG|{number}-7\r": 5,
        f"MSH|^~\\&|A\rPID|1||{number}-7||{name[0]}'{name[1:]}\r": 5,
        f"MSH|^x\\&|A\rPID|1||||firstx{name}\r": 1,
        json.dumps({"name": name}): 10,
        json.dumps({"name": "a/b\n" + name}, ensure_ascii=False): 10,
        json.dumps(patient, ensure_ascii=rng.random() < 0.5): 10,
        f'<p id="{references}"><name>{references}</name></p>': 10,
        f"<p><name>{name[:2]}{border}{name[2:]}</name></p>": 5,
        f"<p><recordTarget><patientRole>{cda}</patientRole></recordTarget></p>": 5,
        f"MSH|^~\\&|A\rPID|1||{number}-7\rOBX|{document}\r": 5,
        json.dumps({"data": document}).replace("/", "\\/"): 5,
    }
    return rng.choices(list(forms), forms.values())[0]


def birth_date(number):
    return datetime.date(1930, 1, 1) + datetime.timedelta(days=53 * number)


def patient_words(rng, name, number):
    plain = "".join(c for c in unicodedata.normalize("NFD", name) if not unicodedata.combining(c))
    born = birth_date(number).strftime(rng.choice(["%m/%d/%Y", "%d.%m.%y", "%Y-%m-%d", "%Y%m%d"]))
    return rng.choice([name, plain.upper(), f"{number}-7", born, f"{plain} {born}"])


def condition_for(rng, names):
    number = rng.randrange(len(names))
    name = names[number]
    start = rng.randrange(len(name) - 1)
    part = rng.choice([name, name.upper(), name[start : start + 2], name[start:]])
    kind = rng.random()
    if kind < 0.3:
        return {"text": patient_words(rng, name, number), "kind": "Patient", "types": ["Raw"]}
    if kind < 0.7:
        stage = rng.choice(["Raw", "Encoded", "Sent"])
        return {
            "text": rng.choice([name, f"a/b\n{name}", f"*{part}*", f"*/{name}+*"]),
            "field": rng.choice(FIELDS),
            "types": [stage],
        }
    late = f"answer{rng.randrange(90, MESSAGES, 90)}of"
    return {"text": rng.choice([part, name, f"/{name}+", f"|{name}^O&", late, "ofsecond"])}


def conditions_of(name, number, message):
    """Returns searches for `message`, since a random one rarely meets the rare forms."""
    values = name, f"a/b\n{name}", f"*/{name}+*"
    fields = {"M": ["PID-5.1", "OBX-1"], "{": ["$.name", "$.data"], "<": ["/p/name", "/p/@id"]}
    return [
        {"text": name},
        {"text": name, "types": ["Sent"]},
        {"text": name, "kind": "Patient", "types": ["Raw"]},
        {"text": f"{number}-7 {birth_date(number):%d/%m/%Y}", "kind": "Patient", "types": ["Raw"]},
        *(
            {"text": value, "field": field, "types": [stage]}
            for field in fields[message[0]]
            for value in values
            for stage in ("Raw", "Sent")
        ),
    ]


class Trial:
    def __init__(self, box, seed):
        self.box, self.seed, self.rng = box, seed, random.Random(seed)
        self.names = [
            "".join(self.rng.choices(self.rng.choice(ALPHABETS), k=self.rng.randint(3, 9)))
            for _ in range(MESSAGES)
        ]
        self.messages = [message_with(self.rng, name, at) for at, name in enumerate(self.names)]
        self.hits = 0

    def deploy(self, run, deploy_script="return;"):
        settings = QUEUED | {
            "script": WRITER,
            "rotate": True,
            "retryIntervalMillis": 600_000,
            "sendFirst": True,
        }
        writer = "JavaScript Writer", "JavaScriptDispatcher", settings
        members = {"encryptData": self.seed % 2 == 0, "deployScript": deploy_script}
        first = destination(self.box, None)
        self.file = chain(
            self.box,
            first,
            destination(self.box, writer),
            step=f"$c('run', '{run}');",
            settings=members,
        )
        self.box.serve(self.file)

    def numbers(self, sql):
        url = self.box.data / "database"
        if url.read_text().startswith("postgresql:"):
            client = [programs() / "psql", "-XAtq", "-d", url.read_text().strip(), "-c", sql]
            return set(map(int, subprocess.check_output(client).split()))

        with contextlib.closing(sqlite3.connect(self.box.data / "millrace.db")) as database:
            with database:
                return {number for number, in database.execute(sql)}

    def lists(self):
        return self.numbers("SELECT block FROM d_mw1 WHERE content IS NOT NULL")

    def compare_while_rebuilding(self):
        """A list in the row of another block is as unreadable as one of another version."""
        self.box.engine.stop()
        self.numbers("UPDATE d_mw1 SET content = (SELECT content FROM d_mw1 WHERE block = 0)")
        self.box.serve()

        def is_rebuilt():
            self.compare("rebuilding", searches=2)
            return self.numbers("SELECT count(DISTINCT content) FROM d_mw1") == {2}

        until(is_rebuilt, "the rebuilt lists")

    def compare_for_single_messages(self):
        listed = list(enumerate(self.messages[:511]))
        self.rng.shuffle(listed)
        with Session(self.box.data) as session:
            for number, message in listed[: 2 * self.box.options.searches]:
                alone = {"since": number + 1, "before": number + 2}
                for condition in conditions_of(self.names[number], number, message):
                    query = {"channelId": "out", "contents": [condition]}
                    found, expected = (
                        len(session.call("messages.findMessages", query | scope)["messages"])
                        for scope in (alone, {"ids": [number + 1]})
                    )
                    expect((message[:200], condition, found), (message[:200], condition, expected))

    def prune_content(self):
        retention = "<pruningSettings><pruneContentDays>0</pruneContentDays></pruningSettings>"
        data = f"<exportData><metadata><enabled>true</enabled>{retention}</metadata></exportData>"
        self.file.write_text(self.file.read_text().replace("</channel>", data + "</channel>"))
        self.box.serve(self.file)
        self.box.run("prune")

    def compare(self, event, searches=None):
        with Session(self.box.data) as session:

            def found(**conditions):
                return [each["messageId"] for each in session.summaries("out", 20, **conditions)]

            for _ in range(searches or self.box.options.searches):
                contents = [condition_for(self.rng, self.names)]
                if self.rng.random() < 0.2:
                    contents.append(condition_for(self.rng, self.names) | {"wanted": "Absent"})
                expected = found(contents=contents, ids=list(range(1, 4 * MESSAGES)))
                expect(
                    (self.seed, event, contents, found(contents=contents)),
                    (self.seed, event, contents, expected),
                )
                self.hits += bool(expected)

    def compare_with_new_lists(self, event):
        until(lambda: {0, 1} <= self.lists(), f"the lists after {event}")
        self.compare(event)

    def some_ids(self):
        return [word for each in self.rng.sample(range(1, 256), 3) for word in ("--id", each)]

    def play(self):
        box = self.box
        self.deploy("first")
        box.send_all("out", self.messages)
        box.serve()  # Otherwise, the queued messages would delay the lists by a minute.
        self.compare_with_new_lists("receiving")
        self.compare_while_rebuilding()
        self.compare_for_single_messages()

        box.kill()
        self.deploy("second", "$g('up', true);")
        box.wait_for("out", queued=0)
        self.compare("late responses")
        box.serve()
        self.compare_with_new_lists("late responses")

        box.run("reprocess", "--channel", "out", "--resend", "--overwrite", *self.some_ids())
        self.compare("reprocessing")
        box.run("delete-messages", "--channel", "out", "--id", self.rng.randrange(256, 512))
        self.compare("deleting")

        box.run("export-messages", "--channel", "out", "--all", box.folder / "export")
        box.run("import-messages", "--channel", "out", box.folder / "export")
        box.kill()
        box.run("rotate-key")
        box.serve()
        self.compare_with_new_lists("an import and a new key")
        assert self.hits > self.box.options.searches, self.hits

        self.prune_content()
        self.compare("pruning")


@check
def word_lists_change_no_result(box):
    for seed in range(box.options.first, box.options.first + box.options.seeds):
        with Sandbox(box.options) as own:
            Trial(own, seed).play()


if __name__ == "__main__":
    sys.exit(main(__doc__, first=2, seeds=1, searches=20))
