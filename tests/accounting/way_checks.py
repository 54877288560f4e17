# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what the receivers get from repairs with what they got in a run without faults.

Nothing here predicts content. A difference is allowed only while the oracle has a reason for it: a
fact that a plan has named, or a fault that is still there. A *place* is a connector's number and a
message ID. Each check yields (Rule, message ID or None, text) for a violation.
"""

import collections
from dataclasses import dataclass, field

from .model import Rule
from .repair_peers import Behavior
from .repair_scenario import predecessors
from .scenario import Queue, Way
from .way_scenario import (
    IN_MEMORY,
    OUTSIDE_THE_MESSAGE,
    POSTPROCESSOR,
    REVISION,
    UNSET,
    Carrier,
    fields_in,
    links_of,
)

EDITS = "channel-edited", "code-edited", "configuration-map-edited", "lookup-table-edited"
UNDELIVERED = "ERROR", "QUEUED"


@dataclass
class Content:
    """What is known about the last run at a place."""

    statuses: dict  # of the message's connectors at that time
    was_interrupted: bool
    edits: set = field(default_factory=set)  # since then
    may_differ: set = field(default_factory=set)  # the labels of values
    is_repaired: bool = False
    stored: str | None = None  # what must be sent, if the user has chosen the stored content


@dataclass
class Repair:
    ids: list
    destinations: list
    plan: dict = None
    way: Way = None
    was_killed: bool = False

    def names(self, *concerns):
        return any(map(self.plan["storedContent"]["concerns"].get, concerns))

    def lists(self, member, key):
        return bool(self.plan["processAgain"][member].get(str(key)))


class WayOracle:
    def __init__(self, workspace):
        self.workspace, self.entry = workspace, workspace.scenario.entry
        self.links = links_of(self.entry)
        self.numbers = range(1, len(self.entry.destinations) + 1)
        self.faultless = {}  # by place: the content from the deployed revision
        self.rows, self.keys = {}, {}  # by message ID
        self._contents = {}  # by place
        self._made = {}  # by place: the last of `_contents` that has got as far as Sent content
        # Only a destination whose ticket is stored somewhere has a response transformer.
        values = [value for link in self.entry.destinations for value in link.reads]
        self._producers = {
            (each.producer, each.is_ticket)
            for each in values
            if each.carrier is not Carrier.RESPONSE_MAP
        }
        self._may_lack = set()  # places
        self._cut_off = set()  # places that an exception has kept the last repair from
        self._runs_seen, self._attempts_seen = 0, collections.Counter()

    def receiver(self, number):
        return self.workspace.peers[self.links[number].receiver]

    def describe(self, message_id):
        row = self.rows[message_id]
        runs = [f"{r.number} {r.what}" for r in self.workspace.effects() if r.id == message_id]
        return [f"{row.outcome}, {row.statuses}", f"scripts: {', '.join(runs)}"]

    def note_edit(self, concern):
        for (number, id), content in [*self._contents.items(), *self._made.items()]:
            content.edits.add(concern)
            if self.rows[id].statuses.get(number) == "QUEUED":  # Its plan is older than the edit.
                content.may_differ.add(REVISION)

    def _earlier(self, number):
        """Returns the destinations that have had their turn when this connector runs."""
        if number == POSTPROCESSOR:
            return list(self.numbers)
        return predecessors(self.entry, number) if number else []

    def _failures(self, row, repair):
        """The failure of the source stands for the destinations that it has left unreached."""
        unreached = set(self.numbers) - row.statuses.keys()
        is_source_chosen = not unreached or unreached & set(repair.destinations)
        chosen = [0] * bool(is_source_chosen) + repair.destinations
        return [each for each in row.open_failures if each in chosen]

    def _lacking(self, row, repair):
        """Returns the chosen destinations that have failed, or that a failure has left unreached."""
        failures = set(self._failures(row, repair))
        return [
            number
            for number in repair.destinations
            if number in failures
            or (number not in row.statuses and failures & {0, *self._earlier(number)})
        ]

    def _sendable(self, row, repair):
        """Returns those of _lacking() that have stored content, from whichever run."""
        return [n for n in self._lacking(row, repair) if row.sent(n) and not self.links[n].target]

    def _is_impossible(self, row, repair):
        """Returns whether sending the stored content leaves a chosen failure open."""
        failures = set(self._failures(row, repair))
        if 0 in failures:
            failures = set(self._lacking(row, repair)) or failures
        return not failures <= set(self._sendable(row, repair))

    def _followers(self, row, failures):
        unreached = {each for each in self.numbers if each not in row.statuses and 0 in failures}
        return [
            number
            for number in self.numbers
            if row.statuses.get(number, "FILTERED") == "FILTERED"
            and (number in unreached or {*failures, *unreached} & set(self._earlier(number)))
        ]

    def _processed(self, row, repair):
        """Returns the destinations to which Process again goes."""
        failures = self._failures(row, repair)
        return {*failures, *self._followers(row, failures)} & set(repair.destinations)

    def _skips_earlier(self, row, repair):
        """Returns whether Process again leaves out a destination that has run before a chosen one."""
        processed = self._processed(row, repair)
        earlier = {each for number in processed for each in self._earlier(number)}
        return bool(earlier & row.statuses.keys() - processed)

    def _concerns(self, row, repair):
        """Returns the facts that a plan must name for a message, and those that it may."""
        sendable, required, allowed = self._sendable(row, repair), set(), set()
        for number in sendable:
            content = self._made[number, row.id]
            if not row.connectors.get(number, {}).get("content", {}).get("sent"):
                required.add("earlier-run")
            if (number, True) in self._producers:
                required.add("response-transformer")
            may_be_regenerated = self.links[number].regenerates and content.edits
            if content.was_interrupted or may_be_regenerated:
                allowed |= {"edits-unknown", *content.edits}
            if not ("edits-unknown" in allowed and repair.names("edits-unknown")):
                required |= content.edits

            for earlier in self._earlier(number):
                if content.statuses.get(earlier) in UNDELIVERED:
                    required.add("earlier-undelivered")
                elif self.links[earlier].queue is Queue.ALWAYS:  # It may have been faster.
                    allowed.add("earlier-undelivered")
            allowed |= content.edits

        # What a failure of the source has left unreached is either sent the content of an earlier
        # run, or stays open and is reported as impossible.
        is_source_failed = 0 in self._failures(row, repair)
        unreached = self._lacking(row, repair) if is_source_failed else []
        if set(self._followers(row, sendable)) - set(unreached):
            required.add("follower-skipped")
        if sendable and self._followers(row, self._failures(row, repair)):
            allowed.add("follower-skipped")
        if sendable and POSTPROCESSOR in self.links:
            required.add("postprocessor-skipped")
        return required, required | allowed

    def check_plan(self, repair):
        rows, facts = [self.rows[each] for each in repair.ids], repair.plan["storedContent"]
        possible = sum(bool(self._sendable(row, repair)) for row in rows)
        impossible = sum(self._is_impossible(row, repair) for row in rows)
        if (facts["possible"], facts["impossible"]["count"]) != (possible, impossible):
            yield Rule.FACTS, None, f"{possible} are possible and {impossible} are not, but it has {facts}"

        least, most = collections.Counter(), collections.Counter()
        for required, allowed in (self._concerns(row, repair) for row in rows):
            least.update(required)
            most.update(allowed)
        if not least <= collections.Counter(facts["concerns"]) <= most:
            yield Rule.FACTS, None, f"it names {facts['concerns']} instead of {dict(least)}"

        for row in rows:
            failures = self._failures(row, repair)
            for number in self._followers(row, set(failures) - {0}):
                if not repair.lists("followers", number):
                    yield Rule.FACTS, row.id, f"it does not list the follower {number}"

        way = None
        if not possible:
            skips_earlier = any(self._skips_earlier(row, repair) for row in rows)
            way = None if skips_earlier else Way.PROCESS_AGAIN.value
        elif not (impossible or least or repair.names(*most)):
            way = Way.STORED_CONTENT.value
        if repair.plan["way"] != way:
            yield Rule.CHOICE, None, f"it preselects {repair.plan['way']} instead of {way}"

    def observe(self, repair=None):
        """Reads the site, which must be at rest, and checks what has happened since the last call."""
        before, stored = self.rows, self.workspace.messages(self.entry)
        for _ in range(50):  # A queue that keeps retrying passes through PENDING at each attempt.
            if not any("PENDING" in row.statuses.values() for row in stored.values()):
                break
            stored = self.workspace.messages(self.entry)

        self.rows = {row.id: row for row in stored.values()}
        self.keys = {row.id: key for key, row in stored.items()}
        if len(stored) != len(self.rows):
            yield Rule.IN_PLACE, None, "a message was added"

        runs = self.workspace.effects()[self._runs_seen :]
        self._runs_seen += len(runs)
        attempts = {n: self.receiver(n).attempts[self._attempts_seen[n] :] for n in self.links}
        self._attempts_seen.update({number: len(each) for number, each in attempts.items()})

        for id, row in self.rows.items():
            own_runs = [each for each in runs if each.id == id]
            own_repair = repair if repair and id in repair.ids else None
            if own_repair:
                self._note_omissions(before[id], repair)
            self._note_runs(row, own_runs, own_repair)

            if id in before:
                yield from self._check_connectors(before[id], row, own_runs, own_repair)
            for number in self.links:
                own = [each for each in attempts[number] if each.id == id]
                if id in before:
                    yield from self._check_repeats(number, before[id], own, own_repair)
                yield from self._check_content(number, own)
                yield from self._check_lacking(number, row)

    def _note_omissions(self, row, repair):
        """Notes what the plan has said would not run."""
        if repair.way is Way.PROCESS_AGAIN:
            for number in self._followers(row, self._failures(row, repair)):
                if number not in repair.destinations and repair.lists("followers", number):
                    self._may_lack.add((number, row.id))
            return

        sendable = self._sendable(row, repair)
        if repair.names("follower-skipped"):
            self._may_lack |= {(number, row.id) for number in self._followers(row, sendable)}
        if sendable and repair.names("postprocessor-skipped"):
            self._may_lack.add((POSTPROCESSOR, row.id))

        for number in sendable:
            content = self._contents[number, row.id] = self._made[number, row.id]
            content.is_repaired, content.stored = True, row.sent(number)
            if repair.names("channel-edited", "edits-unknown"):
                content.may_differ.add(REVISION)
            if repair.names("earlier-undelivered"):
                content.may_differ |= self._from_undelivered(number, content)

    def _from_undelivered(self, number, content):
        """Returns the labels of the values whose producer had not delivered the message."""
        return {
            value.label
            for value in self.links[number].reads
            if value.producer and content.statuses.get(value.producer) != "SENT"
        }

    def _note_runs(self, row, runs, repair):
        ran = {each.number for each in runs}
        dropped = {each.number for each in runs if each.what == "dropped"}

        # A repair that is filtered stays an ERROR, but the later scripts of that run see FILTERED.
        passed = {each.number for each in runs if each.what == "passed"}
        statuses = row.statuses | dict.fromkeys(ran - passed, "FILTERED")

        threw = {each.number for each in runs if each.what == "threw"}
        for number in self.numbers:
            if number in ran:
                self._cut_off.discard((number, row.id))
            elif repair and threw & set(self._earlier(number)):
                self._cut_off.add((number, row.id))

        for number in (ran - dropped) & self.links.keys():
            link, place = self.links[number], (number, row.id)
            content = Content(statuses, was_interrupted=bool(repair and repair.was_killed))
            self._contents[place] = content
            if row.connectors.get(number, {}).get("content", {}).get("sent"):
                self._made[place] = content

            # Of a skipped destination, a script can read only the maps and the response.
            if link.watches_response or link.watches in ran:
                self._may_lack.discard(place)
            # Nothing runs a script again when a queue delivers, with or without a repair.
            if row.statuses.get(link.watches) == "QUEUED":
                self._may_lack.add(place)
            if not repair:
                continue

            content.is_repaired = True
            content.may_differ = self._from_undelivered(number, content)
            for value in link.reads:
                is_skipped = value.producer not in ran
                is_named = repair.lists("skippedEarlier", value.producer)
                if is_skipped and is_named and value.carrier in OUTSIDE_THE_MESSAGE:
                    content.may_differ.add(value.label)

    def _expected_runs(self, before, runs, repair):
        if not (repair and repair.way is Way.PROCESS_AGAIN and self._failures(before, repair)):
            return set()

        # A chain ends at an exception, and all of them end at the source's filter.
        stops = {each.number for each in runs if each.what == "threw"}
        stops |= {each.number for each in runs if each.what == "dropped"} & {0}
        chosen = self._processed(before, repair)
        reached = {each for each in chosen if stops.isdisjoint([0, *self._earlier(each)])}
        return {0} | reached | ({POSTPROCESSOR} & self.links.keys())

    def _check_connectors(self, before, row, runs, repair):
        """Exactly the chosen scripts have run, and the other destinations are as they were."""
        expected = self._expected_runs(before, runs, repair)
        ran = sorted(each.number for each in runs if each.what == "ran")
        if repair and repair.was_killed:
            ran = sorted(set(ran))
        if ran != sorted(expected):
            yield Rule.EFFECTS, row.id, f"the connectors {ran} ran instead of {sorted(expected)}"

        regenerating = {n for n in self.numbers if self.links[n].regenerates}
        if lost := row.lost_since(before) - regenerating:
            yield Rule.KEPT, row.id, f"it has lost the content of {lost}"

        chosen = self._chosen(before, repair)
        for number, status in before.statuses.items():
            is_changed = row.attempt(number) != before.attempt(number)
            if number and number not in chosen and status != "QUEUED" and is_changed:
                yield Rule.IN_PLACE, row.id, f"destination {number} was not chosen, but has changed"

        added = row.earlier_attempts[len(before.earlier_attempts) :]
        for number in set(chosen) & set(before.open_failures):
            ways = {each.get("way") for each in added if each["metaDataId"] == number}
            if ways != {repair.way.value}:
                yield Rule.IN_PLACE, row.id, f"destination {number} records the ways {ways}"

    def _chosen(self, row, repair):
        if not repair:
            return []
        is_stored = repair.way is Way.STORED_CONTENT
        return self._sendable(row, repair) if is_stored else self._processed(row, repair)

    def _check_repeats(self, number, before, attempts, repair):
        link, id = self.links[number], before.id
        new = sum(each.behavior is Behavior.ACCEPT for each in attempts)
        if not new:
            return

        is_routed = number <= 0 and repair and repair.way is Way.PROCESS_AGAIN
        is_due = number in self._chosen(before, repair) or before.statuses.get(number) == "QUEUED"
        # A kill can repeat the message in each channel on its way.
        most = 1 + bool(repair and repair.was_killed) * (2 if link.target else 1)
        if not (is_due or is_routed) or new > most:
            yield Rule.REPEAT, id, f"{link.receiver} got it {new} times"
        elif len(self.receiver(number).accepted(id)) > new:
            is_named = repair and repair.lists("routed", link.name)
            # After a later failure of the source, only an earlier attempt tells of the doubt.
            was_in_doubt = "may-have-arrived" in before.send_results(number)
            is_named = is_named or (
                was_in_doubt and repair and repair.plan["groups"]["may-have-arrived"]
            )
            if not (is_named or before.send_result(number) == "may-have-arrived"):
                yield Rule.FAULTLESS, id, f"{link.receiver} got it again"

    def _check_content(self, number, attempts):
        link = self.links[number]
        for attempt in attempts:
            place = number, attempt.id
            content = self._contents[place]
            if content.stored and attempt.content != content.stored:
                yield Rule.STORED, attempt.id, f"{link.receiver} got {attempt.content!r} instead of {content.stored!r}"
            if not content.is_repaired:
                continue

            if place not in self.faultless:
                # Only a fallback, or what follows it, gets more than without the fault.
                if attempt.id in link.filters or not self._is_wanted(link, content.statuses):
                    yield Rule.FAULTLESS, attempt.id, f"{link.receiver} got it in spite of a filter"
                continue

            got, wanted = fields_in(attempt.content), fields_in(self.faultless[place])
            different = {key for key in got | wanted if got.get(key) != wanted.get(key)}
            if content.was_interrupted:  # The global maps end with the process.
                lost = {each.label for each in link.reads if each.carrier in IN_MEMORY}
                different -= {label for label in lost if got.get(label) == UNSET}
            for key in sorted(different - content.may_differ):
                yield Rule.FAULTLESS, attempt.id, f"{link.receiver} got the {key} {got.get(key)!r} instead of {wanted.get(key)!r}"

    def _is_wanted(self, link, statuses):
        """Returns whether these statuses let a message pass a filter that reads a response."""
        return not link.watches or (statuses.get(link.watches) == "SENT") != link.is_fallback

    def _is_accounted_for(self, number, row):
        """Returns whether a user can know why this connector has not passed the message on."""
        status, watched = row.statuses.get(number), self.links[number].watches
        if status == "QUEUED" or {0, number} & set(row.open_failures):
            return True
        follows_failure = bool(set(self._earlier(number)) & set(row.open_failures))
        if number > 0 and not status:
            return follows_failure
        # It is still filtered from the run before, and the repair of that failure will include it.
        if status == "FILTERED" and follows_failure and (number, row.id) in self._cut_off:
            return True
        if (number, row.id) in self._may_lack:
            return True
        if not watched:
            return False
        if self.links[number].is_fallback:  # for another fallback, which a fault has made deliver
            return row.statuses.get(watched) == "SENT"
        return row.statuses.get(watched) != "SENT" and self._is_accounted_for(watched, row)

    def _check_lacking(self, number, row):
        if (number, row.id) not in self.faultless or self.receiver(number).accepted(row.id):
            return
        if not self._is_accounted_for(number, row):
            yield Rule.FAULTLESS, row.id, f"{self.links[number].receiver} lacks it"

    def check_end(self):
        """Applies once all is well. A failure stays open only if its filter no longer wants it."""
        for id, row in self.rows.items():
            for number in row.open_failures:
                link = self.links[number] if number else None
                if not link or self._is_wanted(link, row.statuses) and id not in link.filters:
                    yield Rule.REPAIR, id, f"no repair has cured connector {number}"
