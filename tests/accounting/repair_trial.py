# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays operators who repair failures, and judges the outcomes by what the receivers have recorded."""
import collections
import json
import random
import signal
import subprocess
import threading
import time
import xml.etree.ElementTree as ET

from driver import until

from .configuration import add_script, assign, is_one_of
from .model import Rule
from .repair_peers import BREAKING_TEXT, Behavior, Receiver
from .scenario import RECOVERING, Channel, Destination, Message, Queue, Scenario, Transport
from .workspace import StoredMessage, Workspace

MESSAGE_IDS = [f"M{number:03}" for number in range(1, 9)]
SHORT_TIMEOUT_MS = 500


def repair_scenario(seed, on_postgres):
    chance, room = random.Random(seed), 3

    def some_ids(probability):
        return [each for each in MESSAGE_IDS if chance.random() < probability]

    def destination(name):
        nonlocal room
        common = dict(
            starts_chain=chance.random() < 0.5, filters=some_ids(0.08), throws_on=some_ids(0.08)
        )
        if room and len(name) < 4 and chance.random() < 0.55:
            room -= 1
            transport = chance.choice([Transport.CHANNEL] * 3 + [Transport.ROUTER])
            queue = Queue.ALWAYS if chance.random() < 0.15 else Queue.NEVER
            return Destination(
                name, transport, queue, target=channel(name, transport, queue), **common
            )
        # A queue repeats whatever may have arrived, so its receiver always gives a clear answer.
        queue = Queue.ON_FAILURE if chance.random() < 0.2 else Queue.NEVER
        behaviors = [Behavior.REFUSE] * 4 + [Behavior.BREAK]
        if queue is Queue.NEVER:
            behaviors += [Behavior.CLOSE, Behavior.DROP] + [Behavior.LATE] * (chance.random() < 0.4)
        answers = {
            each: chance.choices(behaviors, k=chance.randint(1, 2)) for each in some_ids(0.4)
        }
        transport = chance.choice([Transport.TCP, Transport.HTTP])
        return Destination(name, transport, queue, answers=answers, **common)

    def channel(name, source, queue=Queue.NEVER):
        # A queue would send the message again after a NACK.
        reports = source is Transport.CHANNEL and queue is Queue.NEVER and chance.random() < 0.5
        return Channel(
            name,
            source,
            chance.choice(RECOVERING),
            has_source_queue=not reports and chance.random() < 0.2,
            reports_destinations=reports,
            destinations=[destination(f"{name}{n}") for n in range(1, chance.randint(1, 3) + 1)],
        )

    return Scenario(channel("c", Transport.TCP), [], on_postgres)


def answers_late(destination):
    return any(Behavior.LATE in each for each in destination.answers.values())


def receivers_of(channel, message_id):
    """Yields the names of the final receivers that are to get a message from this channel."""
    for each in channel.destinations:
        if message_id not in each.filters:
            yield from receivers_of(each.target, message_id) if each.target else [each.name]


class RepairWorkspace(Workspace):
    def add_peers(self):
        for each in self.scenario.using(Transport.TCP, Transport.HTTP):
            self.peers[each.name] = Receiver(each, lambda: self.on_request())
            self.callback(self.peers[each.name].set_up, False)

    def search(self, query):
        """Returns the matching messages by channel and by the engine's ID."""
        found = collections.defaultdict(dict)
        for line in self.run("messages", "--all-channels", "--query", query).splitlines():
            document = json.loads(line)
            found[document["channel"]][document["messageId"]] = StoredMessage(document)
        return found

    def channel_xml(self, channel):
        root = ET.fromstring(super().channel_xml(channel))
        if channel.reports_destinations:
            assign(
                root.find("sourceConnector"),
                responseVariable="Auto-generate (Destinations completed)",
            )
        for connector, each in zip(root.find("destinationConnectors"), channel.destinations):
            if each.throws_on:  # A repair stands for a corrected transformer.
                connector.find(
                    "transformer//script"
                ).text = f"if (!sourceMap.get('reprocessed') && {is_one_of(each.throws_on)}) throw new Error('planned');"
            if each.transport is Transport.CHANNEL:
                assign(connector, validateResponse=each.target.reports_destinations)
            if answers_late(each):
                key = "responseTimeout" if each.transport is Transport.TCP else "socketTimeout"
                assign(connector, **{key: SHORT_TIMEOUT_MS})
            if not each.target:
                script = f"if (String(response.getMessage()).indexOf('{BREAKING_TEXT}') >= 0) throw new Error('planned');"
                add_script(connector, "responseTransformer", script)
        return ET.tostring(root).replace(b"\r", b"&#13;")


class RepairTrial:
    def __init__(self, workspace, seed):
        self.workspace, self.chance = workspace, random.Random(f"operator {seed}")
        self.entry = workspace.scenario.entry
        self.channels = list(self.entry.tree())
        self.findings, self.history, self.rows = [], [], {}
        self.kills, self.has_deleted = 0, False
        self.closed = set()  # (receiver, message ID) that an operator has resolved or deleted
        self.touched = set()  # the IDs of those messages

    def run(self):
        """Fills `findings`. Raises if the engine gets stuck or a command fails."""
        self.workspace.deploy()
        steps = [self._repair] * 3 + self.chance.sample(
            [self._resolve, self._delete, self._delete], 2
        )
        steps += [lambda: self._send(MESSAGE_IDS[5:])]
        self.chance.shuffle(steps)
        for step in [lambda: self._send(MESSAGE_IDS[:5]), *steps, self._recover]:
            for receiver in self.workspace.peers.values():
                receiver.set_up(self.chance.random() < 0.8)
            step()
            self.findings += self._check_outcomes()
            if self.findings:
                break
        else:
            self.findings += self._check_arrivals()
            self._expect_soon(self._check_counts)
        self.findings = [(rule, f"{text}; after {self.history}") for rule, text in self.findings]

    def _send(self, ids):
        self.history.append("send")
        for message_id in ids:
            assert self.workspace.sender.offer([Message(message_id)]) == "AA", message_id

    def _repair(self):
        channel, chance = self.chance.choice(self.channels + [self.entry]), self.chance
        options = chance.choice(
            [["--query", "outcome:failed"]] * 2 + [["--query", "has:failure"], ["--all"]]
        )
        options = options + ["--overwrite"] * (chance.random() < 0.25)
        interruption, at = chance.choice([None, "cancel", "kill"]), chance.randint(1, 2)
        resumes = chance.random() < 0.6
        self.history.append(f"repair {channel.name} {' '.join(options)}")
        command = ["reprocess", "--channel", channel.name, *options]
        if not self._run_job(command, interruption, at):
            return
        self.history.append(f"{interruption}, then {'resume' if resumes else 'start again'}")
        self.findings += self._check_outcomes()
        if resumes:
            for job in self._idle_jobs():
                if job["state"] != "finished":
                    self._run_job(["reprocess", "--resume", str(job["id"])])
        else:
            self._run_job(command)

    def _idle_jobs(self):
        def jobs():
            found = json.loads(self.workspace.run("jobs", "--json"))
            return all(each["state"] != "running" for each in found) and [found]

        return until(jobs, "the jobs to end")[0]

    def _run_job(self, command, interruption=None, at=0):
        """Interrupts the job while a receiver has its request number `at`. Returns whether it did."""
        workspace, requests, struck = self.workspace, iter(range(1, 10**6)), threading.Event()
        process = subprocess.Popen(
            [workspace.options.millrace, *command, "--data-dir", workspace.data],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
        )
        striking = threading.Lock()

        def strike():
            with striking:
                if interruption and next(requests) == at:
                    struck.set()
                    if interruption == "kill":
                        workspace.kill()
                    else:
                        process.send_signal(signal.SIGINT)

        workspace.on_request = strike
        errors = process.communicate(timeout=120)[1]
        with striking:
            workspace.on_request, requests = (lambda: None), iter(range(-(10**6), 0))
        assert process.returncode != 2, errors  # Others mean that messages have failed again.
        if struck.is_set() and interruption == "kill":
            self.kills += 1
            workspace.start()
        return struck.is_set()

    def _choose_message(self):
        """Returns a channel, a scenario's ID, and the options that select all its messages there."""
        channel = self.chance.choice(self.channels)
        rows = self.rows[channel.name]
        failed = [row for row in rows.values() if row.outcome in ("failed", "waiting")]
        if not (candidates := failed or list(rows.values())):
            return channel, None, []
        message_id = self.chance.choice(candidates).id
        self.touched.add(message_id)
        ids = [
            word for key, row in rows.items() if row.id == message_id for word in ("--id", str(key))
        ]
        return channel, message_id, ["--channel", channel.name, *ids]

    def _resolve(self):
        channel, message_id, selection = self._choose_message()
        if message_id:
            self.history.append(f"resolve {message_id} in {channel.name}")
            self.closed |= {(each, message_id) for each in receivers_of(channel, message_id)}
            self.workspace.run("resolve", *selection, "--note", "Sent by fax")

    def _delete(self):
        channel, message_id, selection = self._choose_message()
        if not message_id:
            return
        destinations = list(enumerate(channel.destinations, 1))
        if self.chance.random() < 0.3:
            destinations = [self.chance.choice(destinations)]
            selection += ["--destination", str(destinations[0][0])]
        self.history.append(f"delete {message_id} at {[each.name for _, each in destinations]}")
        self.has_deleted = True
        # A failure also stands for the destinations after it, which it has kept the message from.
        for each in channel.destinations[destinations[0][0] - 1 :]:
            if not each.target:
                self.closed.add((each.name, message_id))
            elif all(row.id != message_id for row in self.workspace.messages(each.target).values()):
                self.closed |= {
                    (name, message_id) for name in receivers_of(each.target, message_id)
                }
        self.workspace.run("delete-messages", *selection)

    def _recover(self):
        """Repairs until nothing changes. Each level of a path can fail once more in a transformer."""
        self.history.append("recover")
        for receiver in self.workspace.peers.values():
            receiver.is_well = True
            receiver.set_up(True)
        starts = self.channels if self.has_deleted else [self.entry]

        def settled_state():
            self._read_rows()
            rows = [row for each in self.rows.values() for row in each.values()]
            # Not the number of rows: each repair tries a filter again, and adds a filtered copy.
            errors = sum("ERROR" in row.statuses.values() for row in rows)
            attempts = sum(len(each.attempts) for each in self.workspace.peers.values())
            return all(row.is_finished for row in rows) and [errors, attempts]

        self._idle_jobs()
        states = []
        while (state := until(settled_state, "the queues to drain")) not in states:
            states.append(state)
            assert len(states) < 10, "the repairs do not end"
            for channel in starts:
                if any(row.outcome == "failed" for row in self.rows[channel.name].values()):
                    self._run_job(
                        ["reprocess", "--channel", channel.name, "--query", "outcome:failed"]
                    )

    def _read_rows(self):
        self.rows = self.workspace.search("id>=1")

    def _lacking(self, channel, message_id):
        peers = self.workspace.peers
        return {
            each
            for each in receivers_of(channel, message_id)
            if message_id not in peers[each].accepted
        }

    def _check_outcomes(self):
        self._read_rows()  # before the records, which can only gain messages
        for channel in self.channels:
            # A copy answers only for the destinations that it was sent to.
            for row in (each for each in self.rows[channel.name].values() if not each.original):
                lacking = self._lacking(channel, row.id)
                text = f"{row.id} is {row.outcome} in {channel.name}, and {sorted(lacking)} lack it"
                if lacking and row.outcome in ("delivered", "filtered"):
                    yield Rule.DELIVERED, text
                elif row.outcome == "resolved" and any(
                    (each, row.id) not in self.closed for each in lacking
                ):
                    yield Rule.VISIBLE, text
                elif row.outcome == "delivered" and not self._has_effect(channel, row.id):
                    yield Rule.DELIVERED, f"{row.id} is delivered in {channel.name}, but every path has filtered it"
        for name, receiver in self.workspace.peers.items():
            repeats = collections.Counter(receiver.accepted) - collections.Counter(
                set(receiver.accepted)
            )
            if repeats.total() > self.kills * (
                len(name) - 1
            ):  # The name has a digit for each link.
                yield Rule.REPEAT, f"{name} has accepted {sorted(repeats)} again, with {self.kills} kills"

    def _has_effect(self, channel, message_id):
        """A script that routes may do more than that, and a deleted message leaves no trace of its filter."""
        return message_id in self.touched or any(
            each.transport is not Transport.CHANNEL or self._has_effect(each.target, message_id)
            for each in channel.destinations
            if message_id not in each.filters
        )

    def _check_arrivals(self):
        for message_id in MESSAGE_IDS:
            for name in self._lacking(self.entry, message_id):
                receiver = self.workspace.peers[name]
                # After a timeout, even a refusal leaves the sender in doubt.
                is_in_doubt = (message_id, Behavior.DROP) in receiver.attempts or (
                    (answers_late(receiver.destination) or self.kills)
                    and message_id in dict(receiver.attempts)
                )
                if not is_in_doubt and (name, message_id) not in self.closed:
                    yield Rule.REPAIR, f"no repair has brought {message_id} to {name}"

    def _check_counts(self):
        workspace, total = self.workspace, 0
        self._read_rows()
        matches, failures = workspace.search("outcome:failed"), workspace.search("has:failure")
        for channel in self.channels:
            rows = self.rows[channel.name]
            failed = sorted(key for key, row in rows.items() if row.outcome == "failed")
            if (found := sorted(matches[channel.name])) != failed:
                yield Rule.OUTCOME, f"{channel.name} has failed {failed}, and finds {found}"
            counted = [row.id for row in failures[channel.name].values()]
            total += len(counted)
            # Now that all are well, only an unclear answer can be left.
            for message_id in counted:
                if not any(self._was_unclear(each, message_id) for each in channel.destinations):
                    yield Rule.ONCE, f"{message_id} counts as failed in {channel.name}, where nothing went wrong"
        has_failed = any(
            row.outcome == "failed" for each in self.rows.values() for row in each.values()
        )
        figures = workspace.status()["attention"]["unresolved"], workspace.metrics()(
            "millrace_failed_messages"
        )
        if figures != (total, total) or has_failed != (total > 0):
            yield Rule.ONCE, f"{total} messages have a failure; status and the metrics say {figures}"

    def _was_unclear(self, destination, message_id):
        if target := destination.target:  # It answers AR if all its destinations filter a message.
            return target.reports_destinations and all(
                message_id in each.filters for each in target.destinations
            )
        attempts = self.workspace.peers[destination.name].attempts
        return any(
            each == message_id
            and (
                behavior not in (Behavior.ACCEPT, Behavior.REFUSE)
                or answers_late(destination)
                or self.kills
            )
            for each, behavior in attempts
        )

    def _expect_soon(self, check):
        deadline = time.monotonic() + self.workspace.options.patience
        while (findings := list(check())) and time.monotonic() < deadline:
            time.sleep(1)
        self.findings += findings
