#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares generated searches with and without the word lists, while the messages change.

A search that names the IDs of all messages uses no list.
"""
import base64
import contextlib
import json
import pathlib
import random
import sqlite3
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import QUEUED, Sandbox, check, expect, main, until
from postgres_server import programs
from repair_channels import chain, destination
from session import Session

ALPHABETS = "abcdeklmnost", "0123456789", "äöüßéñabs", "петровИЖ", "ΣίσυφοςΩ", "山田太郎李", "İıiKſk"
FIELDS = "PID-5.1", "$.name", "/p/name", "/p/@id"
MESSAGES = 550  # Two blocks get a list.
WRITER = """if (connectorMessage.getMessageId() % 90 == 0 && !$g('up')) return QUEUED;
    return 'answer' + connectorMessage.getMessageId() + 'of' + $('run');"""


def message_with(rng, name):
    references = "".join(rng.choice([c, f"&#{ord(c)};", f"&#x{ord(c):x};"]) for c in name)
    border = rng.choice(["<b/>", "<!-- -->", "<i>x</i>", "<![CDATA[]]>"])
    document = base64.b64encode(rng.randbytes(3000)).decode()
    forms = {
        f"MSH|^~\\&|A\rPID|1||{rng.randrange(10**7)}||{name}^O\\T\\Neil\r": 40,
        json.dumps({"name": name}): 15,
        json.dumps({"name": "a/b\n" + name}, ensure_ascii=False): 15,
        f'<p id="{references}"><name>{references}</name></p>': 15,
        f"<p><name>{name[:2]}{border}{name[2:]}</name></p>": 1,
        f"MSH|^~\\&|A\rPID|1||||{name}\rOBX|{document}\r": 1,
    }
    return rng.choices(list(forms), forms.values())[0]


def condition_for(rng, names):
    name = rng.choice(names)
    start = rng.randrange(len(name) - 1)
    part = rng.choice([name, name.upper(), name[start : start + 2], name[start:]])
    if rng.random() < 0.5:
        stage = rng.choice(["Raw", "Encoded", "Sent"])
        return {
            "text": rng.choice([name, f"*{part}*"]),
            "field": rng.choice(FIELDS),
            "types": [stage],
        }
    late = f"answer{rng.randrange(90, MESSAGES, 90)}of"
    return {"text": rng.choice([part, part, f"|{name}^O\\T\\", late, "ofsecond"])}


class Trial:
    def __init__(self, box, seed):
        self.box, self.seed, self.rng = box, seed, random.Random(seed)
        self.names = [
            "".join(self.rng.choices(self.rng.choice(ALPHABETS), k=self.rng.randint(3, 9)))
            for _ in range(MESSAGES)
        ]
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

    def lists(self):
        query, url = "SELECT block FROM d_mw1 WHERE content IS NOT NULL", self.box.data / "database"
        if url.read_text().startswith("postgresql:"):
            client = [programs() / "psql", "-XAt", "-d", url.read_text().strip(), "-c", query]
            return set(map(int, subprocess.check_output(client).split()))

        file = f"file:{self.box.data}/millrace.db?mode=ro"
        with contextlib.closing(sqlite3.connect(file, uri=True)) as database:
            return {block for block, in database.execute(query)}

    def prune_content(self):
        retention = "<pruningSettings><pruneContentDays>0</pruneContentDays></pruningSettings>"
        data = f"<exportData><metadata><enabled>true</enabled>{retention}</metadata></exportData>"
        self.file.write_text(self.file.read_text().replace("</channel>", data + "</channel>"))
        self.box.serve(self.file)
        self.box.run("prune")

    def compare(self, event):
        with Session(self.box.data) as session:

            def found(**conditions):
                return [each["messageId"] for each in session.summaries("out", 20, **conditions)]

            for _ in range(self.box.options.searches):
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
        box.send_all("out", [message_with(self.rng, name) for name in self.names])
        box.serve()  # Otherwise, the queued messages would delay the lists by a minute.
        self.compare_with_new_lists("receiving")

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
