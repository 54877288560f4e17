# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenarios of --queues: one queue that gives up and backs off, judged by its receiver's record."""

import collections
import itertools
import json
import random
import signal
import time
import xml.etree.ElementTree as ET
from dataclasses import dataclass

from driver import TESTS, until
from harness import DESTINATION, apply_settings, plugins

from .model import Rule
from .peers import HTML, PAGES, HttpHandler, NetworkPeer
from .scenario import Channel, Destination, Message, Mode, Queue, Scenario, Transport, Way, id_in
from .workspace import Workspace

Reply = collections.namedtuple("Reply", "status headers body", defaults=({}, b""))
# `life` counts the starts of the queue.
Attempt = collections.namedtuple("Attempt", "id reply time life")

INTERVAL = 5  # milliseconds
ACCEPT = Reply(200)
# With these two, the receiver takes the message, but the engine never hears of it.
TAKE_AND_HANG_UP, TAKE_AND_KILL = Reply("hang up"), Reply("kill")
TAKEN = ACCEPT, TAKE_AND_HANG_UP, TAKE_AND_KILL
REFUSALS = [Reply(status, {}, b'{"message": "No ward"}') for status in (400, 409, 410, 413, 422)]
FAULTS = [
    *map(Reply, (401, 403, 404, 405, 408, 415, 500, 502, 503, 504)),
    Reply(429, {"Retry-After": 3600}),
    Reply(503, {"Retry-After": "Fri, 31 Dec 2100 23:59:59 GMT"}),
    Reply(400, {"WWW-Authenticate": 'Bearer error="invalid_token"'}),
    Reply(400, HTML, PAGES["/login"]),
]
GATEWAYS = [Reply(302, {"Location": "http://127.0.0.2:1/"}), Reply(303, {"Location": "/login"})]


@dataclass
class QueueScenario(Scenario):
    refusals: int = 1
    longest: int = 0  # milliseconds
    threads: int = 1
    rotates: bool = False
    transforms_responses: bool = False

    @property
    def keeps_order(self):
        return self.threads == 1 and not self.rotates


def queue_scenario(seed, on_postgres):
    choose = random.Random(seed).choice
    queue = choose([Queue.ALWAYS, Queue.ON_FAILURE])
    destination = Destination(
        "c1", Transport.HTTP, queue, retries=choose([0, 0, 2]), regenerates=choose([False, True])
    )
    mode = choose([Mode.DEVELOPMENT, Mode.PRODUCTION])
    return QueueScenario(
        Channel("c", Transport.TCP, mode, destinations=[destination]),
        [],
        on_postgres,
        refusals=choose([1, 2, 4]),
        longest=choose([0, 30, 60]),
        threads=4 if seed % 3 == 0 else 1,
        rotates=seed % 4 == 0,
        transforms_responses=choose([False, True]),
    )


class ScriptedHandler(HttpHandler):
    def do_POST(self):
        reply = self.server.answer(id_in(self.rfile.read(int(self.headers["Content-Length"]))))
        if isinstance(reply.status, int):
            self.respond(*reply)


class ScriptedPeer(NetworkPeer):
    HANDLERS = {Transport.HTTP: ScriptedHandler}


class QueueWorkspace(Workspace):
    def add_peers(self):
        self.peers["c1"] = self.enter_context(ScriptedPeer(self.scenario.destinations["c1"], None))

    def channel_xml(self, channel):
        root, scenario = ET.fromstring(super().channel_xml(channel)), self.scenario
        settings = plugins(
            GiveUp={"refusals": scenario.refusals},
            Backoff={"longestIntervalMillis": scenario.longest},
        )
        settings |= {
            "retryIntervalMillis": INTERVAL,
            "threadCount": scenario.threads,
            "rotate": scenario.rotates,
        }
        apply_settings(root.find(DESTINATION + "properties"), settings)
        if scenario.transforms_responses:
            transformer = root.find(DESTINATION + "responseTransformer")
            transformer[:] = ET.parse(TESTS / "cases/raw_raw/channel.xml").find(".//transformer")[:]
            apply_settings(transformer, {"script": "channelMap.put('answered', true);"})
        return ET.tostring(root)


class QueueTrial:
    def __init__(self, workspace, seed):
        self.workspace, self.scenario = workspace, workspace.scenario
        self.random, self.findings = random.Random(seed), []
        self.numbers, self.life = itertools.count(1), 0
        self.replies = {}  # by message ID. Once they run out, the receiver accepts it.
        self.born = {}  # the life in which each message was sent
        self.attempts, self.first_life = [], 0  # of the current round

    def run(self):
        """Fills `findings`. Raises if the engine gets stuck or a command fails."""
        self.workspace.deploy()
        self.workspace.peers["c1"].answer = self._answer
        for play in self.random.sample([self._outage, self._all_refused, self._some_refused], 3):
            self.attempts, self.first_life = [], self.life
            play()
            self.replies = {}
            self._wait_until_drained()
            self._audit()
            self._repair()

    def _outage(self):
        """Each message is one refusal short of its end when the receiver's trouble begins."""
        faults = FAULTS + GATEWAYS * bool(self.scenario.longest)  # Else they back off for minutes.
        for _ in range(4):
            lasting = itertools.cycle(self.random.sample(faults, len(faults)))
            self._send(itertools.chain(self._refusals(self.scenario.refusals - 1), lasting))
        self._wait_for_attempts(len(faults) + self.scenario.refusals)
        self._restart()
        self._wait_for_attempts(len(faults))
        self._expect(Rule.GIVE_UP, "the failures of an outage", self._failed(), [])

    def _all_refused(self):
        for _ in range(8):
            self._send(itertools.cycle(self._refusals(3)))
            if self.random.random() < 0.2:
                self._restart()
        self._expect_hold(3)
        self._restart()
        self._expect_hold(3)
        self.workspace.run("retry", "--channel", "c", "--destination", "1")
        self._expect_hold(3)
        self.workspace.run("retry", "--channel", "c", "--destination", "1", "--continue")
        self._expect_hold(6)

    def _some_refused(self):
        """More than three are given up, but an accepted message lies between the groups."""
        count, bad = self.scenario.refusals, []
        for lost_answer in TAKE_AND_HANG_UP, TAKE_AND_KILL:
            for start in self.random.sample([[], [lost_answer], self.random.sample(FAULTS, 2)], 3):
                bad.append(self._send(itertools.chain(start, itertools.cycle(self._refusals(3)))))
                self._send(self._refusals(self.random.randrange(count)))
            self._wait_until_drained()
            self._send([])
            self._wait_until_drained()

        self._expect(Rule.GIVE_UP, "the failures", sorted(row.id for row in self._failed()), bad)
        for id in bad:
            refused = self._count(id, REFUSALS)
            if refused > count + self._repeats_allowed() * (1 + self._retries()):
                self.findings.append((Rule.GIVE_UP, f"{id} was refused {refused} times"))

    def _audit(self):
        ids = {each.id for each in self.attempts}
        for row in self._rows():
            if row.id not in ids:
                continue
            taken = self._count(row.id, TAKEN)
            if not row.failures:
                if not 1 <= taken <= 1 + self._repeats_allowed():
                    self.findings.append(
                        (Rule.LOSS, f"{row.id} is SENT, and arrived {taken} times")
                    )
                continue
            if self._count(row.id, REFUSALS) < self.scenario.refusals or "gave up" not in row.error(
                1
            ):
                self.findings.append((Rule.GIVE_UP, f"{row.id} has failed: {row.error(1)}"))
            if taken:
                self._expect(Rule.RESULT, row.id, row.send_result(1), "may-have-arrived")
            elif self._was_only_refused(row):
                self._expect(Rule.RESULT, row.id, row.send_result(1), "refused")

        if self.scenario.keeps_order:
            order = [each.id for each in self.attempts]
            self._expect(Rule.ORDER, "the attempts", order, sorted(order))
        for id in ids if self.scenario.longest else []:
            self._audit_pauses([each for each in self.attempts if each.id == id])

    def _was_only_refused(self, row):
        """A message that has lived through a restart may have been on its way then."""
        attempts = [each for each in self.attempts if each.id == row.id]
        return all(each.reply in REFUSALS and each.life == self.born[row.id] for each in attempts)

    def _audit_pauses(self, attempts):
        """Checks only that pauses are long enough, which no slow machine can break."""
        is_plain = (
            self.scenario.keeps_order and self.scenario.destinations["c1"].queue is Queue.ALWAYS
        )
        for _, of_life in itertools.groupby(attempts, lambda each: each.life):
            for number, (before, after) in enumerate(itertools.pairwise(of_life)):
                # Retry now ends the pause after some refusals.
                least = INTERVAL * 2**number if is_plain and before.reply in FAULTS else 0
                if "Retry-After" in before.reply.headers:
                    least = self.scenario.longest
                pause = 1000 * (after.time - before.time)
                if pause + 2 < min(least, self.scenario.longest):
                    self.findings.append((Rule.BACKOFF, f"{pause:.0f} ms after {before}"))

    def _repair(self):
        failed, self.attempts = sorted(row.id for row in self._failed()), []
        self.workspace.repair(self.scenario.entry, Way.STORED_CONTENT)
        self._wait_until_drained()
        self._expect(Rule.STORED, "the repair", sorted(each.id for each in self.attempts), failed)
        delivered = sorted(row.id for row in self._rows() if row.statuses[1] == "SENT")
        self._expect(Rule.LOSS, "the delivered messages", delivered, sorted(self.born))

    def _expect_hold(self, failures):
        until(lambda: len(self._failed()) >= failures, "the failures")
        self._wait_for_attempts(3 * self.scenario.refusals + self.scenario.threads)
        self._expect(Rule.HOLD, "the number of failures", len(self._failed()), failures)
        queues = until(self._counted_queues, "the queues to be counted")["queues"]
        self._expect(Rule.HOLD, "held", [each.get("held") for each in queues], [True])

    def _counted_queues(self):
        """Returns nothing if the engine says that the database was too slow for a count."""
        answer = json.loads(self.workspace.run("queues"))
        return None if "problem" in answer["undelivered"] else answer

    def _expect(self, rule, what, actual, expected):
        if actual != expected:
            self.findings.append((rule, f"{what}: {actual} instead of {expected}"))

    def _answer(self, id):
        if not id:  # A kill has cut off the request.
            return TAKE_AND_HANG_UP
        reply = next(self.replies.get(id, iter([])), ACCEPT)
        self.attempts.append(Attempt(id, reply, time.monotonic(), self.life))
        if reply is TAKE_AND_KILL:
            self.workspace.kill()
        return reply

    def _send(self, replies):
        """Returns the ID. Only what a kill has kept from being stored is sent again."""
        message = Message(f"M{next(self.numbers):03}")
        self.replies[message.id], self.born[message.id] = iter(replies), self.life
        while not self.workspace.sender.offer([message]):
            self._start_after_kill()
            if any(row.id == message.id for row in self._rows()):
                break
        return message.id

    def _restart(self):
        if self.random.random() < 0.25:
            self.workspace.run("undeploy", "--channel", "c")
            self.life += 1
            self.workspace.run("deploy", "--channel", "c")
        else:
            self.workspace.kill()
            self._start_after_kill()

    def _start_after_kill(self):
        self._expect(
            Rule.PROGRESS, "the exit", self.workspace.engine.process.wait(60), -signal.SIGKILL
        )
        self.life += 1
        self.workspace.start()

    def _wait_for_attempts(self, count):
        wanted = len(self.attempts) + count
        until(lambda: len(self.attempts) >= wanted or self._is_drained(), "further attempts")

    def _wait_until_drained(self):
        until(self._is_drained, "the queue to drain")

    def _is_drained(self):
        try:
            waiting = self.workspace.engine.statistics("c")["queued"]
            return not waiting and all(row.is_finished for row in self._rows())
        except RuntimeError:
            self._start_after_kill()
            return False

    def _refusals(self, count):
        return self.random.choices(REFUSALS, k=count)

    def _count(self, id, replies):
        return sum(each.id == id and each.reply in replies for each in self.attempts)

    def _repeats_allowed(self):
        return self.life - self.first_life

    def _retries(self):
        return self.scenario.destinations["c1"].retries

    def _rows(self):
        return self.workspace.messages(self.scenario.entry).values()

    def _failed(self):
        return [row for row in self._rows() if row.failures]
