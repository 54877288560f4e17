# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a channel without faults, and again with faults and an operator who chooses how to repair."""

import copy
import json
import random
import subprocess

from driver import until

from .model import Rule
from .repair_scenario import FIRST_IDS, LATER_IDS, MESSAGE_IDS, predecessors
from .scenario import Message, Queue, Transport, Way
from .way_checks import EDITS, Repair, WayOracle
from .way_scenario import WayWorkspace, links_of

MOST_SELECTED = 3  # A larger job could pause.


def is_blocked(receiver):
    """Returns whether the queue for this receiver cannot drain. A NACK does not block it."""
    is_retried = receiver.destination.transport is Transport.HTTP
    return not receiver.server or bool(receiver.refused and is_retried)


def wait_for_rest(workspace):
    def is_finished(channel, connector):
        if connector["status"] == "Queued":
            return is_blocked(workspace.peers[f"{channel.name}{connector['metaDataId']}"])
        return connector["status"] not in ("Received", "Pending")

    def is_at_rest():
        return all(
            message["processed"] and all(is_finished(channel, c) for c in message["connectors"])
            for channel in reversed(list(workspace.scenario.entry.tree()))
            for message in workspace.summaries(channel)
        )

    until(is_at_rest, "the site to come to rest", pause=0.05)


def send(workspace, ids):
    for message_id in ids:
        assert workspace.sender.offer([Message(message_id)]), f"{message_id} was not answered"
    wait_for_rest(workspace)


def faultless_run(scenario, options):
    """Returns what the receivers get from another engine, by connector and message ID."""
    with WayWorkspace(copy.deepcopy(scenario), options) as workspace:
        workspace.deploy()
        send(workspace, MESSAGE_IDS)
        errors = workspace.engine.statistics(scenario.entry.name)["error"]
        assert not errors, "the channel fails without a fault"
        return {
            (number, attempt.id): attempt.content
            for number, link in links_of(scenario.entry).items()
            for attempt in workspace.peers[link.receiver].attempts
        }


class WayTrial:
    def __init__(self, workspace, seed):
        self.workspace, self.chance = workspace, random.Random(f"operator {seed}")
        self.oracle, self.entry = WayOracle(workspace), workspace.scenario.entry
        self.findings, self.history = [], []

    def run(self):
        """Fills `findings` with the first of each rule."""
        try:
            self._play()
        except (AssertionError, OSError, RuntimeError, subprocess.SubprocessError) as error:
            self._note([(Rule.PROGRESS, None, f"{type(error).__name__}: {error}")])

    def _play(self):
        self.oracle.faultless = faultless_run(self.workspace.scenario, self.workspace.options)
        self.workspace.deploy()
        self.workspace.run("lookup", "create", "unused")

        steps = [self._repair_some] * 4 + [self._edit, lambda: self._send(LATER_IDS)]
        self.chance.shuffle(steps)
        for step in [lambda: self._send(FIRST_IDS), *steps]:
            step()
            self._take_out()
        self._recover()

    def _note(self, violations):
        for rule, message_id, text in violations:
            if rule not in dict(self.findings):
                lines = [f"{message_id}: {text}" if message_id else text]
                lines += [f"after: {'; '.join(self.history)}"]
                lines += self.oracle.describe(message_id) if message_id else []
                self.findings.append((rule, "\n      ".join(lines)))

    def _observe(self, repair=None):
        wait_for_rest(self.workspace)
        self._note(self.oracle.observe(repair))

    def _some(self, items, probability):
        return [each for each in items if self.chance.random() < probability]

    def _set_faults(self, probability):
        """Chooses the receivers and transformers that fail, and lets the other queues drain."""
        faults = []
        for link in self.entry.destinations:
            if link.target:
                continue
            receiver, fault = self.workspace.peers[link.name], None
            if self.chance.random() < probability:
                fault = self.chance.choice(["is down", "refuses", "refuses"])
                faults.append(f"{link.name} {fault}")
            refused = self._some(MESSAGE_IDS, 0.75 if link.queue is Queue.NEVER else 1)
            receiver.refused = refused if fault else []
            receiver.set_up(fault != "is down")

        places = [(number, id) for number in (0, *self.oracle.numbers) for id in MESSAGE_IDS]
        self.workspace.break_transformers(self._some(places, probability / 8))
        self.history.append(", ".join(faults) or "all are up")
        self._observe()

    def _send(self, ids):
        self._set_faults(0.6)
        self.history.append(f"send {ids[0]} to {ids[-1]}")
        send(self.workspace, ids)
        self._observe()

    def _deploy(self):
        self.workspace.save(self.workspace.channel_xml(self.entry))
        self.workspace.run("deploy", "--channel", self.entry.name)

    def _edit(self):
        workspace, edit = self.workspace, self.chance.choice([*EDITS, EDITS[0], "description"])
        self.history.append(edit)
        match edit:
            case "channel-edited":
                self.entry.revision += 1
                self.oracle.faultless = faultless_run(workspace.scenario, workspace.options)
            case "code-edited":
                scripts = {"preprocessing": "$c('edited', 'yes'); return message;"}
                workspace.engine.session.call("configuration.saveGlobalScripts", scripts, None)
            case "configuration-map-edited":
                entries = [{"key": "unused", "value": "1"}]
                workspace.engine.session.call("configuration.saveConfigurationMap", entries, None)
            case "lookup-table-edited":
                workspace.run("lookup", "set", "unused", "key", "value")
            case "description":
                self.entry.is_described = True

        if edit in ("channel-edited", "code-edited", "description"):
            self._deploy()
        if edit in EDITS:
            self.oracle.note_edit(edit)
        self._observe()

    def _selection(self, ids, destinations):
        options = ["--channel", self.entry.name]
        options += [word for each in ids for word in ("--id", str(self.oracle.keys[each]))]
        if destinations != list(self.oracle.numbers):
            options += [word for each in destinations for word in ("--destination", str(each))]
        return options

    def _take_out(self):
        for number in self.oracle.numbers:
            before = self.oracle.rows
            queued = [id for id, row in before.items() if row.statuses.get(number) == "QUEUED"]
            if not (ids := self._some(queued, 0.6)):
                continue

            self.history.append(f"take {ids} out of queue {number}")
            self.workspace.run("take-out", *self._selection(ids, [number]))
            self._observe()
            for id in queued:
                row = self.oracle.rows[id]
                # Another attempt may have been refused in the meantime.
                results = {before[id].send_result(number) or "not-sent"}
                if results == {"not-sent"} and self.oracle.receiver(number).attempts_of(id):
                    results.add("refused")
                is_out = number in row.open_failures and row.send_result(number) in results
                if not (is_out if id in ids else row.statuses[number] == "QUEUED"):
                    self._note([(Rule.TAKE_OUT, id, f"its result is {row.send_result(number)}")])

    def _failed(self):
        return [id for id, row in self.oracle.rows.items() if row.open_failures]

    def _repair_some(self):
        self._set_faults(0.2)
        chance, failed = self.chance, self._failed()
        if not failed:
            return
        ids = sorted(chance.sample(failed, chance.randint(1, min(len(failed), MOST_SELECTED))))

        # What a failure has left unreached cannot be chosen without that failure.
        destinations, rows = list(self.oracle.numbers), [self.oracle.rows[each] for each in ids]
        unreached = [n for n in destinations for row in rows if n not in row.statuses]
        unchecked = chance.choice(destinations)
        is_needed = any(unchecked in predecessors(self.entry, each) for each in unreached)
        is_needed |= any(row.open_failures == [unchecked] for row in rows)
        if chance.random() < 0.5 and not is_needed:
            destinations.remove(unchecked)

        interruption = "kill" if chance.random() < 0.3 else None
        self._repair(Repair(ids, destinations, way=chance.choice([None, *Way])), interruption)

    def _repair(self, repair, interruption=None):
        """Without a way, this takes the preselected one if there is one."""
        workspace, options = self.workspace, self._selection(repair.ids, repair.destinations)
        options += ["--include", "may-have-arrived"]
        self.history.append(f"repair {repair.ids} at {repair.destinations}")
        repair.plan = json.loads(workspace.run("reprocess", *options, "--dry-run"))
        self._note(self.oracle.check_plan(repair))

        if not repair.plan["way"]:
            self._expect_refusal(options, repair.plan)
            repair.way = repair.way or self.chance.choice(list(Way))
        if repair.way:
            options.append(repair.way.option)
        repair.way = repair.way or Way(repair.plan["way"])
        self.history.append(repair.way.value)

        *_, repair.was_killed = workspace.run_job(options, interruption, self.chance.randint(1, 2))
        if repair.was_killed:
            self.history.append("kill")
            wait_for_rest(workspace)
            if (job := workspace.idle_jobs()[0])["state"] == "interrupted":
                workspace.run_job(["--resume", str(job["id"])])
        self._observe(repair)

    def _expect_refusal(self, options, plan):
        command = [self.workspace.options.millrace, "reprocess", *options]
        done = subprocess.run(
            [*command, "--data-dir", self.workspace.data], capture_output=True, text=True
        )
        possible = set(Way) if plan["storedContent"]["possible"] else {Way.PROCESS_AGAIN}
        if done.returncode != 2 or {each for each in Way if each.option in done.stderr} != possible:
            self._note([(Rule.CHOICE, None, f"exit code {done.returncode}: {done.stderr}")])
        self._observe()

    def _recover(self):
        self._set_faults(0)
        for way in self.chance.choice([None, *Way]), Way.PROCESS_AGAIN:
            failed = self._failed()
            for start in range(0, len(failed), MOST_SELECTED):
                ids = failed[start : start + MOST_SELECTED]
                self._repair(Repair(ids, list(self.oracle.numbers), way=way))
            if self._failed():
                self.history.append("make the duplicate filters forget")
                self._deploy()

        self._note(self.oracle.check_end())
