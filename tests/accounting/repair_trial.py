# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays a sender and an operator who repairs failures, and tells the Oracle what they have done."""

import collections
import dataclasses
import json
import random
import subprocess
import time

from driver import until

from .model import Rule
from .repair_checks import Oracle, is_unstored
from .repair_peers import Behavior, Version
from .repair_scenario import (
    FIRST_IDS,
    LATER_IDS,
    REQUESTS,
    THROWN,
    answers,
    body_of,
    carries_version,
    end_of,
    number_of,
    overlaps,
    paths_from,
    whole_of,
)
from .scenario import Queue, Way, id_in


def answers_for(link):
    """Returns whether a failure behind this link reaches the sender, and the target sees its retries as they are."""
    if link.queue is not Queue.NEVER:
        return False
    if target := link.target:
        return target.reports_destinations and not (is_unstored(link) or target.filters_duplicates)
    return not answers(link, Behavior.LATE)


TAKEN_OUT = ["--include", "taken-out"]


class RepairTrial:
    def __init__(self, workspace, seed):
        self.workspace, self.chance = workspace, random.Random(f"operator {seed}")
        self.oracle = Oracle(workspace)
        self.entry, self.channels = self.oracle.entry, self.oracle.channels
        self.spoiler = next((each for each in self.channels if each.spoils), None)
        self.is_fixed = False
        self.findings, self.history = [], []
        self._taken_out = {}  # by channel name, key and destination: the _attempts_at() then

    def run(self):
        """Fills `findings` with the first of each rule."""
        try:
            self._play()
        except (AssertionError, OSError, RuntimeError, subprocess.SubprocessError) as error:
            self._note([(Rule.PROGRESS, None, f"{type(error).__name__}: {error}")])

    def _play(self):
        self.workspace.deploy()
        steps = [self._repair] * 3 + [self._edit, self._change] + [self._fix] * bool(self.spoiler)
        steps += self.chance.sample([self._resolve, self._delete, self._delete, self._edit], 2)
        steps += [lambda: self._send(LATER_IDS)]
        self.chance.shuffle(steps)
        for step in [lambda: self._send(FIRST_IDS), *steps, self._recover]:
            self._set_up(lambda: self.chance.random() < 0.8)
            rows = self.oracle.rows
            step()
            self._take_out()
            if self.oracle.rows != rows:
                self._check_counts()
        self._note(self.oracle.check_end())

    def _note(self, violations):
        for rule, message_id, text in violations:
            if rule not in dict(self.findings):
                lines = [f"{message_id}: {text}" if message_id else text]
                lines += [f"after: {'; '.join(self.history)}"]
                lines += self.oracle.describe(message_id) if message_id else []
                self.findings.append((rule, "\n      ".join(lines)))

    def _check_counts(self):
        """The figures may lag behind. Having waited for them in vain once is enough."""
        deadline, pause = time.monotonic() + self.workspace.options.patience, 0.2
        while Rule.COUNTS not in dict(self.findings):
            if not (violations := list(self.oracle.check_counts())):
                return
            if time.monotonic() > deadline:
                self._note([(Rule.COUNTS, None, "; ".join(text for *_, text in violations))])
            time.sleep(pause)
            pause = min(2 * pause, 3)

    def _set_up(self, is_up):
        """Starts and stops the receivers, and lets the queues of those that are up drain."""
        for receiver in self.workspace.peers.values():
            receiver.set_up(is_up())
        rows = [row for each in self.oracle.rows.values() for row in each.values()]
        if not all(row.is_finished for row in rows):
            self._observe()

    def _is_at_rest(self):
        # A channel passes a message on before it finishes it, so the earlier ones are read first.
        for channel in reversed(self.channels):
            blocked = [
                number
                for number, each in enumerate(channel.destinations, 1)
                if not each.target and not self.workspace.peers[each.name].server
            ]
            for message in self.workspace.summaries(channel):
                if not message["processed"] or any(
                    each["status"] in ("Received", "Queued", "Pending")
                    and each["metaDataId"] not in blocked
                    for each in message["connectors"]
                ):
                    return False
        return True

    def _observe(self, after_repair=False):
        until(self._is_at_rest, "the site to come to rest")
        self._note(self.oracle.observe(after_repair))

    def _send(self, ids):
        peers, oracle = self.workspace.peers, self.oracle
        self.history.append(f"send {ids[0]} to {ids[-1]}")
        for message_id in ids:
            for _ in range(self.chance.choice([1, 2, 3])):
                before = {name: len(each.final(message_id)) for name, each in peers.items()}
                self.workspace.sender.request = REQUESTS.get(message_id, "POST /")
                code = self.workspace.sender.offer([body_of(self.entry, message_id)])
                oracle.lineage.answers.append(code)
                assert code == "AA" or code and self.entry.reports_destinations, (message_id, code)
                oracle.copies[message_id] += 1
                if code != "AE":
                    break
            if oracle.copies[message_id] == 1:
                continue
            self.history.append(f"{message_id} was sent {oracle.copies[message_id]} times")
            # The failures count as one, which is required only if the last try has failed too.
            for path in paths_from(self.entry, message_id):
                last = path[-1].link
                if all(answers_for(hop.link) for hop in path) and not any(
                    hop.channel.generates_control_id for hop in path[:-1]
                ):
                    count = len(peers[last.name].final(message_id))
                    oracle.limits[last.name, message_id] = count + (count == before[last.name])
        self._observe()

    def _repair(self):
        channel, chance = self.chance.choice(self.channels + [self.entry]), self.chance
        options = chance.choice(
            [["--query", "outcome:failed"]] * 2 + [["--query", "has:failure"], ["--all"]]
        )
        options = options + [chance.choice(list(Way)).option]
        interruption, at = chance.choice([None, "cancel", "kill"]), chance.randint(1, 2)
        resumes = chance.random() < 0.6
        if chance.random() < 0.5:
            return self._repair_until_done(channel, options + TAKEN_OUT, interruption, at, resumes)

        before = {place: self._attempts_at(*place) for place in self._taken_out}
        untouched = [place for place, then in self._taken_out.items() if before[place] == then]
        self._repair_until_done(channel, options, interruption, at, resumes)
        for name, key, number in untouched:
            if self._attempts_at(name, key, number) != before[name, key, number]:
                self._note([(Rule.TAKE_OUT, None, f"message {key} of {name} was sent at {number}")])

    def _attempts_at(self, name, key, number):
        """Returns a value that changes whenever a message runs or is sent again at a destination."""
        row = self.oracle.rows[name].get(key)
        connector = row.connectors.get(number, {}) if row else {}
        return [connector.get(each) for each in ("status", "receivedDate", "sendDate")]

    def _note_taken_out(self, channel, before):
        """`before` has the channel's rows as they were before a take-out."""
        for key, row in self.oracle.rows[channel.name].items():
            for number, status in before[key].statuses.items() if key in before else ():
                if status == "QUEUED" and row.statuses.get(number) == "ERROR":
                    place = channel.name, key, number
                    self._taken_out[place] = self._attempts_at(*place)

    def _repair_until_done(self, channel, options, interruption, at, resumes):
        if not self._run_repair(channel, options, interruption, at)[0]:
            return
        if not resumes:
            self._run_repair(channel, options)
            return
        for job in self.workspace.idle_jobs():
            if job["state"] != "finished":
                self.history.append(f"resume job {job['id']}")
                self._announce_resumption(Way(job["way"]))
                self._run_job(["--resume", str(job["id"])])
                self._observe(after_repair=True)

    def _announce_resumption(self, way):
        """A resumed job prints no plan, so the oracle makes one."""
        oracle = self.oracle
        oracle.way = way
        for channel in self.channels:
            for key, row in oracle.rows[channel.name].items():
                if row.open_failures and way is Way.PROCESS_AGAIN:
                    oracle.announced[channel.name, key] += 1

    def _run_repair(self, channel, options, interruption=None, at=0):
        """Returns whether the job was interrupted, and whether it says how to resume it."""
        self.history.append(f"repair {channel.name} {' '.join(options)}")
        selected = [int(value) for name, value in zip(options, options[1:]) if name == "--id"]
        selected = selected or list(self.oracle.rows[channel.name])
        options = ["--channel", channel.name, *options]
        plan = json.loads(self.workspace.run("reprocess", *options, "--dry-run"))
        plans = [plan | {"channelId": channel.name}, *plan.get("laterChannels", [])]
        for each in plans:
            [planned] = [other for other in self.channels if other.name == each["channelId"]]
            keys = selected if planned is channel else []
            self._note(self.oracle.check_plan(planned, each, options, keys))
        if not any(each["messages"] for each in plans):
            return False, False

        _, errors, was_interrupted = self._run_job(options, interruption, at)
        if was_interrupted:
            self.history.append(interruption)
            self.workspace.idle_jobs()
        self._observe(after_repair=True)
        return was_interrupted, b"--resume" in errors

    def _run_job(self, options, interruption=None, at=0):
        output, errors, was_interrupted = self.workspace.run_job(options, interruption, at)
        if was_interrupted and interruption == "kill":
            self.oracle.kills += 1
            self.oracle.lineage.note_kill()
        return output, errors, was_interrupted

    def _deploy(self, channel):
        deployed = dataclasses.replace(channel, spoils=[]) if self.is_fixed else channel
        self.workspace.save(self.workspace.channel_xml(deployed))
        self.workspace.run("deploy", "--channel", channel.name)

    def _change(self):
        """Deploys a change to a source or a destination, or to something that is no input."""
        rows = self.oracle.rows
        failed = [c for c in self.channels if any(r.open_failures for r in rows[c.name].values())]
        channel = self.chance.choice(failed or self.channels)
        kind = self.chance.choice(["source", "destination", "destination", "description"])
        changed = self.chance.choice(channel.destinations) if kind == "destination" else channel
        self.history.append(f"change the {kind} {changed.name}")
        if kind == "description":
            channel.is_described = True
        else:
            changed.revision += 1
        self._deploy(channel)

    def _fix(self):
        """Deploys a source that spoils nothing, and sends again what the old one has spoiled."""
        channel, oracle = self.spoiler, self.oracle
        self.history.append(f"fix {channel.name}")
        self.is_fixed = True
        channel.revision += 1
        self._deploy(channel)
        self._set_up(lambda: self.chance.random() < 0.7)
        for message_id in channel.spoils:
            options = self.chance.choice([["--resend"], ["--resend"], ["--resend", "--overwrite"]])
            if not (rows := oracle.rows_of(channel, message_id)):
                continue
            oracle.corrected.add(message_id)
            oracle.copies[message_id] = max(oracle.copies[message_id], len(rows))
            if channel.filters_duplicates and len(rows) > 1:
                oracle.unordered.add(message_id)
            for path in filter(carries_version, paths_from(channel, message_id)):
                oracle.wanted[end_of(path)] = Version.PLAIN
            for key in rows:
                if "--overwrite" in options:
                    oracle.announced[channel.name, key] += 1
                self.history.append(f"resend message {key} {' '.join(options)}")
                selection = ["--channel", channel.name, "--id", str(key)]
                selection += ["--include", "possibly-replaced"]
                output, errors, _ = self._run_job([*selection, *options])
                assert output, errors
        self._observe()

    def _edit(self):
        """Edits a failed message that only its sender's channel can send here again."""
        oracle = self.oracle
        editable = [self.entry]
        for channel in editable:
            editable += [d.target for d in channel.destinations if d.target and not is_unstored(d)]
        excluded = oracle.corrected | set(self.spoiler.spoils if self.spoiler else [])
        candidates = [
            (channel, key, row)
            for channel in editable
            for key, row in oracle.rows[channel.name].items()
            if row.outcome == "failed"
            and not overlaps(row.id, excluded)
            and len(oracle.rows_of(channel, row.id)) == oracle.copies[whole_of(row.id)] == 1
        ]
        if not candidates:
            return
        channel, key, row = self.chance.choice(candidates)
        if not (destinations := self.workspace.destinations_of_edit(channel, key)):
            return  # It may have arrived.
        self._set_up(lambda: self.chance.random() < 0.7)
        self.history.append(f"edit {row.id} in {channel.name} for {destinations}")
        if row.failures and not overlaps(row.id, oracle.touched):
            self._note(oracle.check_edit(channel, row, destinations))
        oracle.corrected.add(row.id)
        for path in filter(carries_version, paths_from(channel, row.id)):
            if number_of(path[0]) in destinations:
                oracle.wanted[end_of(path)] = Version.EDITED
        # The edit is sent without the variables that its ID may have come from.
        content = row.raw.replace(id_in(row.raw).encode(), row.id.encode(), 1)
        content = content.replace(b"(plain)", b"(edited)")
        self.workspace.send_edited(channel, key, content, destinations)
        self._observe()

    def _choose_message(self):
        """Returns a channel, a scenario's ID, and the options that select all its messages there."""
        channel = self.chance.choice(self.channels)
        rows = list(self.oracle.rows[channel.name].values())
        failed = [row for row in rows if row.outcome in ("failed", "waiting")]
        if not (candidates := failed or rows):
            return channel, None, []
        message_id = self.chance.choice(candidates).id
        self.oracle.touched.add(message_id)
        keys = self.oracle.rows_of(channel, message_id)
        ids = [word for key in keys for word in ("--id", str(key))]
        return channel, message_id, ["--channel", channel.name, *ids]

    def _take_out(self):
        for channel in self.channels:
            rows = self.oracle.rows[channel.name]
            queued = [key for key, row in rows.items() if "QUEUED" in row.statuses.values()]
            if queued and self.chance.random() < 0.5:
                key = self.chance.choice(queued)
                self.history.append(f"take message {key} of {channel.name} out of its queues")
                self.workspace.run("take-out", "--channel", channel.name, "--id", str(key))
                self._observe()
                self._note_taken_out(channel, {key: rows[key]})

    def _resolve(self):
        channel, message_id, selection = self._choose_message()
        if message_id:
            rows = self.oracle.rows[channel.name]
            chosen = [rows[key] for key in self.oracle.rows_of(channel, message_id)]
            is_queued = any("QUEUED" in row.statuses.values() for row in chosen)
            if is_queued and not any(row.outcome == "failed" for row in chosen):
                self.history.append(f"take {message_id} of {channel.name} out of its queues")
                self.workspace.run("take-out", *selection)
                self._observe()
            self.history.append(f"resolve {message_id} in {channel.name}")
            self.oracle.note_resolving(channel, message_id)
            self.workspace.run("resolve", *selection, "--note", "Sent by fax")
            self._observe()

    def _delete(self):
        oracle, (channel, message_id, selection) = self.oracle, self._choose_message()
        if not message_id:
            return
        destinations = list(enumerate(channel.destinations, 1))
        if self.chance.random() < 0.3:
            destinations = [self.chance.choice(destinations)]
            selection += ["--destination", str(destinations[0][0])]
        self.history.append(f"delete {message_id} at {[each.name for _, each in destinations]}")
        oracle.deleted.add(message_id)
        # With several runs, the target's message may have come from another one.
        is_single = len(oracle.rows_of(channel, message_id)) == 1
        is_single &= not overlaps(message_id, oracle.corrected)
        # A failure also stands for the destinations after it, which it has kept the message from.
        for path in paths_from(channel, message_id):
            target = path[0].link.target
            is_passed_on = target and is_single and oracle.rows_of(target, path[0].passed)
            if number_of(path[0]) >= destinations[0][0] and not is_passed_on:
                oracle.closed.add(end_of(path))
        self.workspace.run("delete-messages", *selection)
        self._observe()

    def _recover(self):
        """Repairs until nothing changes. Each level of a path can fail once more in a transformer."""
        oracle, peers = self.oracle, self.workspace.peers.values()
        self.history.append("recover")
        for receiver in peers:
            receiver.is_well = True
        self._set_up(lambda: True)
        # No path leads from the entry to what follows a gap, nor to every correction.
        has_gaps = any(is_unstored(link) for each in self.channels for link in each.links)
        starts = self.channels if has_gaps or oracle.deleted or oracle.corrected else [self.entry]

        def failed_in(channel):
            return [
                key for key, row in oracle.rows[channel.name].items() if row.outcome == "failed"
            ]

        def state():
            # Not the number of rows: a Channel Writer whose target filters all is tried each time.
            rows = [row for each in oracle.rows.values() for row in each.values()]
            failures = sum(len(row.failures) for row in rows)
            thrown = sum(each.what == THROWN for each in oracle.effects)
            return failures, thrown, sum(len(each.attempts) for each in peers)

        if failed_in(self.entry) and self.chance.random() < 0.5:
            self._run_repair(self.entry, ["--all", *TAKEN_OUT, Way.STORED_CONTENT.option])

        states, last_tried = [], {}
        while state() not in states:
            states.append(state())
            assert len(states) < 15, "the repairs do not end"
            for channel in filter(failed_in, starts):
                if last_tried.get(channel.name) == state():
                    continue
                last_tried[channel.name] = state()
                if self._process_again(channel, ["--query", "outcome:failed"])[1]:
                    # It has paused, because filters have dropped its first messages.
                    self._repair_one_by_one(channel)
            if state() in states:
                self._include_what_is_missing()

    def _process_again(self, top, options):
        """Deploys the duplicate filters first, so that they forget what they have seen."""
        for channel in top.tree():
            if channel.filters_duplicates:
                self._deploy(channel)
        return self._run_repair(top, [*options, *TAKEN_OUT, Way.PROCESS_AGAIN.option])

    def _repair_one_by_one(self, top):
        for channel in top.tree():
            for node in filter(self.oracle.needs_repair, self.oracle.lineage.nodes(channel)):
                self._process_again(channel, ["--id", str(node.key)])

    def _include_what_is_missing(self):
        """Asks the receivers about what is possibly replaced, and sends what they lack."""
        selections = collections.defaultdict(list)
        for node in self.oracle.wrongly_suspected():
            self.oracle.included.update(map(end_of, paths_from(node.channel, node.row.id)))
            selections[node.channel.name] += ["--id", str(node.key)]
        for channel in self.channels:
            if selection := selections[channel.name]:
                self._process_again(channel, [*selection, "--include", "possibly-replaced"])
