# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays an operator who tries one way to repair and then the other, and checks that nothing is lost.

A *place* is a destination's number and a message ID.
"""

import collections
import functools
import json
import random
import re
import subprocess

from .model import Rule
from .repair_peers import NO_TICKET, Version, ticket_of
from .repair_scenario import FIRST_IDS, LATER_IDS, MESSAGE_IDS
from .report_scenario import HEADER, report_of
from .scenario import Way
from .way_trial import wait_for_rest

TOKEN = re.compile(r"\$\{ATTACH:([^}]+)\}")


class ReportOracle:
    """Each check yields (Rule, text) for a violation."""

    def __init__(self, workspace):
        self.workspace, self.entry = workspace, workspace.scenario.entry
        self.numbers = range(1, len(self.entry.destinations) + 1)
        self.rows = {}  # by the engine's ID
        self.wanted = collections.defaultdict(lambda: Version.PLAIN)  # by place
        self.repeats = collections.Counter()  # by message ID: the resends and kills
        self._made = set()  # the places and Versions that have had Sent content
        self._readable = {}  # by the engine's ID: the destinations and their Sent contents
        self._reports = set()  # those that the source has read

    def receiver(self, number):
        return self.workspace.peers[f"c{number}"]

    def keys_of(self, message_id):
        return [key for key, row in self.rows.items() if row.id == message_id]

    def has_arrived(self, number, message_id):
        versions = [each.version for each in self.receiver(number).accepted(message_id)]
        return self.wanted[number, message_id] in versions

    @functools.cache
    def _attachment(self, key, id):
        options = "--channel", self.entry.name, "--id", str(key), "--attachment", id
        return self.workspace.run("attachment", *options)

    def _with_attachments(self, key, run, text):
        ids = {each.get("idInContent", each["id"]): each["id"] for each in run["attachments"]}

        def content(token):
            id = token[1].split(":")[-1]
            return self._attachment(key, ids[id]) if id in ids else "a missing attachment"

        return TOKEN.sub(content, text)

    def observe(self):
        """Reads the channel, which must be at rest, and checks what has happened since the last call."""
        before, self.rows = self.rows, self.workspace.messages(self.entry)
        for key, row in self.rows.items():
            yield from self._check_kept(key, row)
            for number, status in before[key].statuses.items() if key in before else ():
                has_new_content = (
                    number in row.statuses and row.connectors[number]["content"]["sent"]
                )
                if status == "SENT" and not has_new_content:
                    yield Rule.KEPT, f"message {key} is no longer SENT at {number}"

        yield from self._check_reports()
        for number in self.numbers:
            yield from self._check_receiver(number)

    def _check_kept(self, key, row):
        readable = {
            (number, self._with_attachments(key, run, body))
            for run, number, body in row.sent_contents()
        }
        for number, body in self._readable.get(key, set()) - readable:
            yield Rule.KEPT, f"message {key} has lost {body!r} of destination {number}"

        self._readable[key] = readable
        for number, body in readable:
            self._made.add((number, row.id, Version[re.search(r"\((\w+)\)", body)[1].upper()]))

    def _check_reports(self):
        """A report counts even if no destination has made content from it yet."""
        stored = " ".join(
            self._with_attachments(key, run, json.dumps(run["connectorMessages"][0]["maps"]))
            for key, row in self.rows.items()
            for run in row.runs
        )
        found = {each for each in MESSAGE_IDS if report_of(0, each) in stored}
        for each in self._reports - found:
            yield Rule.KEPT, f"the report about {each} is gone"
        self._reports = found

    def _check_receiver(self, number):
        receiver = self.receiver(number)
        for attempt in receiver.attempts:
            fields = dict(line.split("|", 1) for line in attempt.content.split("\r") if line)
            expected = (
                ";".join(self.entry.rows_of(attempt.id, attempt.version)),
                report_of(self.entry.reader_for(number), attempt.id),
            )
            tickets = NO_TICKET, ticket_of("c1", attempt.id)
            if (fields["ZRW"], fields["ZRP"]) != expected or fields["ZTK"] not in tickets:
                yield Rule.CONTENT, f"c{number} got {attempt.content!r}"

        for id in MESSAGE_IDS:
            copies = collections.Counter(each.version for each in receiver.accepted(id))
            if max(copies.values(), default=0) > 1 + self.repeats[id]:
                yield Rule.REPEAT, f"c{number} got {id} as {dict(copies)}"

    def _lacking_content(self):
        """Returns the places whose receiver lacks content that has once been made."""
        return [
            (number, id)
            for number, id, version in sorted(self._made)
            if version is self.wanted[number, id] and not self.has_arrived(number, id)
        ]

    def check_sendable(self):
        for number, id in self._lacking_content():
            keys = self.keys_of(id)
            if any(self.rows[key].statuses.get(number) in ("QUEUED", "PENDING") for key in keys):
                continue
            request = {
                "messages": {"query": {"channelId": self.entry.name}, "ids": keys},
                "recipients": "Undelivered",
                "destinations": [number],
                "results": ["NotSent", "Refused", "MayHaveArrived"],
                "possiblyReplaced": "Send",
            }
            [plan] = self.workspace.engine.session.call("messages.planReprocess", [request])
            if not plan["storedContent"]["possible"]:
                yield Rule.SENDABLE, f"{id} can no longer be sent to c{number}"

    def check_stored_content_has_arrived(self):
        for number, id in self._lacking_content():
            yield Rule.SENDABLE, f"sending the stored content has not brought {id} to c{number}"

    def check_end(self):
        for number in self.numbers:
            for id in MESSAGE_IDS:
                if not self.has_arrived(number, id):
                    yield Rule.REPAIR, f"no repair has brought {id} to c{number}"


class ReportTrial:
    def __init__(self, workspace, seed):
        self.workspace, self.chance = workspace, random.Random(f"operator {seed}")
        self.oracle, self.entry = ReportOracle(workspace), workspace.scenario.entry
        self.findings, self.history = [], []

    def run(self):
        """Fills `findings` with the first of each rule."""
        try:
            self._play()
        except (AssertionError, OSError, RuntimeError, subprocess.SubprocessError) as error:
            self._note([(Rule.PROGRESS, f"{type(error).__name__}: {error}")])

    def _play(self):
        self.workspace.deploy()
        steps = [self._try_both_ways] * 2 + [self._correct, self._resend]
        steps += [lambda: self._send(LATER_IDS)]
        self.chance.shuffle(steps)
        for step in [lambda: self._send(FIRST_IDS), *steps]:
            step()
        self._recover()

    def _note(self, violations):
        for rule, text in violations:
            if rule not in dict(self.findings):
                rows = [f"{k} {r.id} {r.statuses}" for k, r in self.oracle.rows.items()]
                lines = [text, f"after: {'; '.join(self.history)}", *rows]
                self.findings.append((rule, "\n      ".join(lines)))

    def _observe(self):
        wait_for_rest(self.workspace)
        self._note(self.oracle.observe())

    def _some(self, items, probability):
        return [each for each in items if self.chance.random() < probability]

    def _set_faults(self, probability):
        """Chooses the receivers and transformers that fail, and lets the other queues drain."""
        faults = []
        for name, receiver in self.workspace.peers.items():
            fault = self._some([self.chance.choice(["is down", "refuses"])], probability)
            faults += [f"{name} {each}" for each in fault]
            receiver.refused = MESSAGE_IDS if fault else []
            receiver.set_up(fault != ["is down"])

        places = [(number, id) for number in (0, *self.oracle.numbers) for id in MESSAGE_IDS]
        self.workspace.break_transformers(self._some(places, probability / 8))
        self.history.append(", ".join(faults) or "all are up")
        self._observe()

    def _send(self, ids):
        self._set_faults(0.7)
        self.history.append(f"send {ids[0]} to {ids[-1]}")
        rows = [row for each in ids for row in self.entry.rows_of(each)]
        self.workspace.sender.drop(ids[0], (HEADER + "\n".join(rows) + "\n").encode())
        self._observe()

    def _forget_duplicates(self):
        if self.entry.duplicate_filters:
            self.history.append("make the duplicate filters forget")
            self.workspace.run("deploy", "--channel", self.entry.name)

    def _job(self, options, interruption=None):
        """Resumes the job until it has finished."""
        self.history.append(" ".join(options))
        options = ["--channel", self.entry.name, "--include", "may-have-arrived", *options]
        *_, was_killed = self.workspace.run_job(options, interruption, 1)
        if was_killed:
            self.history.append("kill")
            self.oracle.repeats.update(MESSAGE_IDS)

        for _ in range(len(self.oracle.rows)):
            wait_for_rest(self.workspace)
            jobs = self.workspace.idle_jobs()
            if not jobs or jobs[0]["state"] == "finished":
                break
            self.workspace.run_job(["--resume", str(jobs[0]["id"])])
        self._observe()

    def _try_both_ways(self):
        for way in self.chance.sample(list(Way), 2):
            self._set_faults(0.4)
            options = ["--all", way.option]
            if way is Way.PROCESS_AGAIN and self.chance.random() < 0.5:
                options += ["--include", "waiting"]
            self._job(options, self.chance.choice([None, None, "kill"]))
            self._note(self.oracle.check_sendable())

    def _with_one_message(self):
        """Returns the messages that have no copy, by the engine's ID."""
        rows = self.oracle.rows
        return {key: row for key, row in rows.items() if self.oracle.keys_of(row.id) == [key]}

    def _resend(self):
        self._set_faults(0.3)
        if not (keys := self._some(self._with_one_message(), 0.6)):
            return
        self.oracle.repeats.update(self.oracle.rows[key].id for key in keys)
        options = ["--resend", *self._some(["--overwrite"], 0.6)]
        self._job(options + [word for key in keys for word in ("--id", str(key))])
        self._note(self.oracle.check_sendable())

    def _correct(self):
        oracle, rows = self.oracle, self._with_one_message()
        keys = [key for key, row in rows.items() if row.outcome == "failed"]
        if not keys:
            return
        key = self.chance.choice(keys)
        id, had_ticket = rows[key].id, rows[key].statuses.get(1) == "SENT"
        if not (destinations := self.workspace.destinations_of_edit(self.entry, key)):
            return  # It may have arrived.

        self._set_faults(0.2)
        self._forget_duplicates()
        self.workspace.put_reports([id])
        self.history.append(f"correct {id} for {destinations}")
        content = "\n".join(self.entry.rows_of(id, Version.EDITED)) + "\n"
        self.workspace.send_edited(self.entry, key, content.encode(), destinations)
        oracle.wanted.update({(number, id): Version.EDITED for number in destinations})
        self._observe()

        # The first destination is skipped, and has left the ticket for the others.
        for number in destinations if had_ticket and 1 not in destinations else ():
            for attempt in oracle.receiver(number).attempts_of(id):
                if attempt.version is Version.EDITED and f"ZTK|{NO_TICKET}" in attempt.content:
                    self._note([(Rule.FAULTLESS, f"the correction of {id} lacks its ticket")])

    def _recover(self):
        self._set_faults(0)
        self._job(["--all", Way.STORED_CONTENT.option])
        self._note(self.oracle.check_stored_content_has_arrived())

        if any(row.open_failures for row in self.oracle.rows.values()):
            self.history.append("put the reports back")
            self.workspace.put_reports(MESSAGE_IDS)
            self._forget_duplicates()
            self._job(["--all", Way.PROCESS_AGAIN.option])
        self._note(self.oracle.check_end())
