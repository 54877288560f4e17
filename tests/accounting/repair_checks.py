# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges what Millrace reports by what the receivers and scripts have recorded, and the operator has done.

Each check yields (Rule, message ID or None, text) for a violation.
"""

import collections
import json

from .model import Rule
from .repair_lineage import Held, Lineage
from .repair_peers import NO_TICKET, Behavior, Version, ticket_of
from .repair_scenario import (
    DROPPED,
    MESSAGE_IDS,
    ROUTED,
    THROWN,
    answers,
    end_of,
    faultless_content,
    hops_from,
    number_of,
    overlaps,
    paths_from,
    predecessors,
)
from .scenario import Mode, Queue, Script, Transport, Way


def is_unstored(link):
    return bool(link.target) and link.target.mode is Mode.DISABLED


def is_blind(hop):
    """Returns whether nobody can know what becomes of a message that takes this hop."""
    return is_unstored(hop.link) or hop.id in hop.link.misroutes


def is_failed_route(channel, row, number):
    """Returns whether a connector has finished, and is a failure only because of its target.

    A default repair skips such a destination, which is accepted, and cannot cure a misspelled name.
    """
    if number == 0:
        is_misrouted = any(row.id in link.misroutes for link in channel.script_routes.values())
        return is_misrouted and "routing-failed" in row.warnings(0)
    link = channel.destinations[number - 1]
    is_accepted = row.has_sent(number) and row.send_result(number) == "accepted"
    return is_accepted and (row.id in link.misroutes or is_unstored(link))


def is_conditional(hop):
    return bool(hop.link.split) and hop.passed[-1] not in hop.link.split.always


def deciding_connector(channel, row, number):
    """Returns `number`, or if the message has not come there, the last connector on its way."""
    way = [0, *predecessors(channel, number), number] if number else [0]
    return [each for each in way if each in row.statuses][-1]


class Oracle:
    def __init__(self, workspace):
        self.workspace, self.peers = workspace, workspace.peers
        self.entry = workspace.scenario.entry
        self.channels = list(self.entry.tree())
        self.paths = [path for each in MESSAGE_IDS for path in paths_from(self.entry, each)]
        self.lineage = Lineage(self.channels)
        # What the sender and the operator have done. Pairs are a name and a message ID.
        self.kills = 0
        self.copies = collections.Counter()  # by ID: how often the sender has sent it
        self.limits = {}  # by receiver and ID: replaces `copies` where the retries count as one
        self.closed = set()  # receivers and IDs that were resolved or deleted
        self.touched, self.deleted = set(), set()  # the IDs of those messages
        self.corrected = set()  # IDs
        self.unordered = set()  # the IDs whose correction cannot supersede every earlier run
        self.wanted = {}  # by receiver and ID: the Version that a correction was to bring
        self.included = collections.Counter()  # by receiver and ID: possibly replaced, but sent
        # These last until the next observe().
        self.announced = collections.Counter()  # by channel and key: the runs from Raw
        self.way = None  # of the repair
        self.held_back = []  # the channel, key and connector of failures that a repair must leave
        self.resolving = set()  # channels and IDs
        # What the last observe() has found.
        self.rows, self.effects = {each.name: {} for each in self.channels}, []
        self._attempts_seen = collections.defaultdict(int)

    def rows_of(self, channel, message_id):
        return {key: row for key, row in self.rows[channel.name].items() if row.id == message_id}

    def describe(self, message_id):
        """Returns all that is known about a message, its whole and its parts."""
        lines = [
            f"message {node.key} of {channel.name}: {row.id} {'deleted' if node.is_deleted else row.outcome}, "
            f"step {node.step}, sender {node.sender and node.sender.key}, original {row.original}, open {row.open_failures}, "
            + ", ".join(
                f"{n} {status} {row.send_result(n) or ''}" for n, status in row.statuses.items()
            )
            for channel in reversed(self.channels)
            for node in self.lineage.nodes(channel)
            if overlaps((row := node.row).id, [message_id])
        ]
        for name, receiver in self.peers.items():
            attempts = [each for each in receiver.attempts if overlaps(each.id, [message_id])]
            texts = [
                f"{a.id} {a.version.name} {a.control_id[:8]} {a.behavior.name}" for a in attempts
            ]
            lines.append(f"receiver {name}: {', '.join(texts)}")
        effects = collections.Counter(
            f"{each.channel}/{each.key} {each.what} {each.version.name}"
            for each in self.effects
            if overlaps(each.id, [message_id])
        )
        return [*lines, "scripts: " + ", ".join(f"{text} x{n}" for text, n in effects.items())]

    def observe(self, after_repair):
        """Reads the site, which must be at rest, and checks what has happened since the last call."""
        before, earlier_effects = self.rows, self.effects
        self.rows = {each.name: self.workspace.messages(each) for each in self.channels}
        self.effects = self.workspace.effects()
        self.lineage.update(self.rows)

        if after_repair:
            yield from self._check_kept(before)
            yield from self._check_in_place(before)
            yield from self._check_held_back(before)
            yield from self._check_content(before)
        yield from self._check_effects(before, self.effects[len(earlier_effects) :], after_repair)
        yield from self._check_superseded(earlier_effects)
        yield from self._check_repeats()
        yield from self._check_required()
        for channel in self.channels:
            yield from self._check_closed(channel, before[channel.name])
            for key, row in self.rows[channel.name].items():
                if (
                    not row.original
                ):  # A copy answers only for the destinations that it was sent to.
                    yield from self._check_outcome(self.lineage.node(channel, key))
                    yield from self._check_send_results(channel, row)

        self._attempts_seen.update({name: len(each.attempts) for name, each in self.peers.items()})
        self.announced.clear()
        self.held_back.clear()
        self.resolving.clear()

    def _runs(self, name, what, message_id):
        return sum(each[:3] == (name, what, message_id) for each in self.effects)

    def _is_dropped(self, hops):
        """Returns whether a duplicate filter on the way has ever dropped the message."""
        return any(
            self._runs(hop.channel.name, DROPPED, hop.id)
            or self._runs(hop.link.name, DROPPED, hop.passed)
            for hop in hops
        )

    def _is_unconfirmed(self, hop):
        return is_blind(hop) or (
            not hop.link.target and bool(self.peers[hop.link.name].ignored(hop.id))
        )

    def _is_taken(self, hop, node):
        """Returns false for a conditional part that was not routed on behalf of this message."""
        return not is_conditional(hop) or any(
            each.row.id == hop.passed and node in each.ancestry()
            for each in self.lineage.nodes(hop.link.target)
        )

    def _is_of_replaced_run(self, hop):
        """Returns whether a conditional part's sender was processed again without routing it."""
        source = hop.channel.name, Script.SOURCE.name, hop.id
        runs = collections.Counter(each.key for each in self.effects if each[:3] == source)
        routed = self._runs(hop.link.name, ROUTED, hop.passed)
        return is_conditional(hop) and max(runs.values(), default=0) > routed

    def _hops_below(self, channel, message_id, is_taken=lambda hop: True):
        for hop in filter(is_taken, hops_from(channel, message_id)):
            yield hop
            if hop.link.target:
                yield from self._hops_below(hop.link.target, hop.passed, is_taken)

    def _is_required(self, path):
        """Returns whether the receiver should have this part and lacks it, and a user can know."""
        name, part = end_of(path)
        if self.peers[name].accepted(part) or (name, part) in self.closed:
            return False
        # What lies before the last channel that has stored it no longer matters.
        for hop in reversed(path):
            if self._is_unconfirmed(hop):
                return False
            if self.rows_of(hop.channel, hop.id):
                return True
        return self.copies[path[0].id] > 0

    def _stops(self, path):
        """Returns each Node and connector at which the part has an open failure or waits."""
        stops = []
        for hop in path:
            for key, row in self.rows_of(hop.channel, hop.id).items():
                number = deciding_connector(hop.channel, row, number_of(hop))
                is_waiting = row.statuses.get(number_of(hop)) in ("QUEUED", "PENDING")
                if is_waiting or number in row.open_failures:
                    stops.append((self.lineage.node(hop.channel, key), number))
        return stops

    def _check_required(self):
        for path in filter(self._is_required, self.paths):
            if not self._stops(path):
                name, part = end_of(path)
                yield Rule.REQUIRED, part, f"{name} lacks it, and nothing on its way is open"

    def _check_closed(self, channel, before):
        """Finds a successor for each failure that has been closed since the last observation."""
        used = set()
        for key, row in self.rows[channel.name].items():
            node = self.lineage.node(channel, key)
            for number in row.closed_failures:
                was_closed = key in before and number in before[key].closed_failures
                if was_closed or (channel.name, row.id) in self.resolving:
                    continue
                # Of the equal parts of one run, each needs a successor of its own.
                claims = [
                    (each, node.sender, node.step, number) for each in self._heirs(node, number)
                ]
                if free := [each for each in claims if each not in used]:
                    used.add(free[0])
                else:
                    yield Rule.CLOSED, row.id, f"connector {number} of message {key} of {channel.name} is closed without a successor"

    def _heirs(self, node, number):
        """Yields the successors that have come to this connector, or have failed on the way."""
        for each in self.lineage.successors(node):
            last = deciding_connector(node.channel, each.row, number)
            if each.has_come_to(number) or last in each.row.failures:
                yield each
        for sender in node.ancestry()[1:]:
            yield from (each for each in self.lineage.successors(sender) if each.row.open_failures)

    def note_resolving(self, channel, message_id):
        """Notes that a user resolves a message, which includes all that follows from it."""
        self.closed |= set(map(end_of, paths_from(channel, message_id)))
        self.resolving = {(channel.name, message_id)}
        self.resolving |= {
            (hop.link.name, hop.passed) for hop in self._hops_below(channel, message_id)
        }

    def _check_kept(self, before):
        for name, rows in before.items():
            for key, earlier in rows.items():
                if lost := self.rows[name][key].lost_since(earlier):
                    yield Rule.KEPT, earlier.id, f"message {key} of {name} has lost the content of {lost}"

    def _check_in_place(self, before):
        for channel in self.channels:
            for key, row in self.rows[channel.name].items():
                earlier, place = before[channel.name].get(key), f"message {key} of {channel.name}"
                if not earlier and (row.original or channel is self.entry):
                    yield Rule.IN_PLACE, row.id, f"a repair has added {place}"
                elif earlier and earlier.raw != row.raw:
                    yield Rule.IN_PLACE, row.id, f"a repair has changed the Raw content of {place}"
                elif earlier and len(row.earlier_attempts) <= len(earlier.earlier_attempts):
                    if any(row.attempt(n) != earlier.attempt(n) for n in earlier.failures):
                        yield Rule.IN_PLACE, row.id, f"{place} has lost its failed attempt"

    def _check_held_back(self, before):
        for name, key, number in self.held_back:
            row = self.rows[name][key]
            if row.attempt(number) != before[name][key].attempt(number):
                yield Rule.HELD, row.id, f"connector {number} of message {key} of {name} was repaired"

    def _check_content(self, before):
        for channel in self.channels:
            for number, link in enumerate(channel.destinations, 1):
                attempts = [] if link.target else self.peers[link.name].attempts
                for attempt in attempts[self._attempts_seen[link.name] :]:
                    rule, expected = self._expected_content(channel, number, attempt, before)
                    if attempt.content not in expected:
                        yield rule, attempt.id, f"{link.name} got {attempt.content!r} instead of one of {expected}"

    def _expected_content(self, channel, number, attempt, before):
        link, earlier = channel.destinations[number - 1], before[channel.name]
        fresh = [faultless_content(self.entry, channel, link, attempt)]
        if link.asks and not self._has_answer(channel, number, attempt.id, before):
            fresh += [fresh[0].replace(ticket_of(link.asks, attempt.id), NO_TICKET)]
        if self.way is Way.PROCESS_AGAIN:
            return Rule.FAULTLESS, fresh

        # The stored content of a Channel Writer becomes a new message in its target.
        keys = self.rows_of(channel, attempt.id).keys()
        is_new = channel.mode is Mode.DISABLED or bool(keys - earlier.keys())
        rows = [earlier[key] for key in keys & earlier.keys()]
        stored = [
            row.sent(number)
            for row in rows
            if deciding_connector(channel, row, number) in row.open_failures
        ]
        return Rule.STORED, stored + fresh * is_new

    def _has_answer(self, channel, number, message_id, before):
        """Returns whether the asked destination has delivered all that this one has just sent."""
        names, earlier = [each.name for each in channel.destinations], before[channel.name]
        asked = names.index(channel.destinations[number - 1].asks) + 1
        statuses = {
            row.statuses.get(asked)
            for key, row in self.rows_of(channel, message_id).items()
            if key not in earlier or row.attempt(number) != earlier[key].attempt(number)
        }
        return statuses == {"SENT"}

    def _check_effects(self, before, effects, after_repair):
        runs = collections.Counter((each.channel, each.key, each.what) for each in effects)
        for (name, key, what), count in runs.items():
            if what in (DROPPED, ROUTED, THROWN) or key not in self.rows[name]:
                continue
            earlier, message_id = before[name].get(key), self.rows[name][key].id
            announced = self.announced[name, key]
            text = f"{what} ran {count} times for message {key} of {name}"
            if count > (not earlier) + announced + self.lineage.is_after_kill:
                yield Rule.EFFECTS, message_id, f"{text}, with {announced} announced runs"
            if after_repair and earlier and what not in Script.__members__:
                if earlier.statuses.get(int(what[-1])) == "SENT":
                    yield Rule.EFFECTS, message_id, f"{text}, which it had delivered"

    def check_plan(self, channel, plan, options, selected):
        """Checks the plan for one channel, which covers at least the keys `selected`."""
        rows = self.rows[channel.name]
        [self.way] = [each for each in Way if each.option in options]
        if self.way is Way.PROCESS_AGAIN:
            keys = plan["scriptsRunAgain"]["messageIds"]
            self.announced.update((channel.name, key) for key in keys)

        listed = plan["possiblyReplaced"]["messageIds"]
        for key, row in rows.items():
            node, place = self.lineage.node(channel, key), f"message {key} of {channel.name}"
            held = {number: self.lineage.held(node, number) for number in row.open_failures}
            predicted = max(held.values(), default=Held.NO)
            if predicted is Held.NO and key in listed:
                yield Rule.HELD, row.id, f"{place} is listed, but nothing can have replaced it"
            if predicted is Held.YES and key in selected and key not in listed:
                yield Rule.HELD, row.id, f"{place} is possibly replaced, but is not listed"
            if "possibly-replaced" not in options and plan["messages"]:
                self.held_back += [(channel.name, key, n) for n in held if held[n] is Held.YES]

    def _check_superseded(self, earlier_effects):
        for path in self.paths:
            (name, part), last = end_of(path), path[-1]
            if any(is_unstored(hop.link) for hop in path) or self.included[name, part]:
                continue
            attempts, first_new = list(self.peers[name].attempts), self._attempts_seen[name]
            for index, attempt in enumerate(attempts[first_new:], first_new):
                if attempt.id != part:
                    continue
                known = [each for each in attempts[:index] if each.id == part]
                # Its channel may have a correction that it has not got. A queue may yet send both.
                if last.link.queue is Queue.NEVER:
                    source = last.channel.name, Script.SOURCE.name, part
                    known += [each for each in earlier_effects if each[:3] == source]
                is_superseded = any(each.version > attempt.version for each in known)
                if is_superseded and not overlaps(part, self.unordered | self.deleted):
                    yield Rule.SUPERSEDED, part, f"{name} was sent the version {attempt.version.name}"

    def _most_copies(self, path):
        """A script that routes makes a message each time. _check_effects() judges how often it ran."""
        copies = self.copies[path[0].id]
        for hop in path:
            for script, route in hop.channel.script_routes.items():
                if route is hop.link:
                    copies = self._runs(hop.channel.name, script.name, hop.id)
            if hop.link.split:
                copies = self._runs(hop.link.name, ROUTED, hop.passed)
        if overlaps(path[-1].id, self.corrected):
            return max(copies, *(self.copies[hop.id] for hop in path))
        return self.limits.get(end_of(path), copies)

    def _check_repeats(self):
        repeats = collections.defaultdict(list)  # by receiver
        for path in self.paths:
            name, part = end_of(path)
            receiver, most = self.peers[name], self._most_copies(path) + self.included[name, part]
            versions = collections.Counter(each.version for each in receiver.final(part))
            repeats[name] += [part] * sum(max(0, n - most) for n in versions.values())
            if len(repeats[name]) > self.kills * len(path):
                yield Rule.REPEAT, part, f"{name} got {repeats[name]} again, with {self.kills} kills"

            control_ids = {each.control_id for each in receiver.attempts_of(part)}
            runs = self._runs(path[-1].channel.name, name, part)
            if len(control_ids) > runs:
                yield Rule.STORED, part, f"{name} got {len(control_ids)} control IDs from {runs} runs"

        expected = set(map(end_of, self.paths))
        for name, receiver in self.peers.items():
            for each in receiver.attempts:
                if (name, each.id) not in expected:
                    yield Rule.FAULTLESS, each.id, f"{name} got it in spite of a filter"

    def _check_outcome(self, node):
        channel, row = node.channel, node.row
        if row.outcome in ("failed", "waiting"):
            return
        text = f"message {node.key} of {channel.name} is {row.outcome}"
        claims_delivery = row.outcome in ("delivered", "filtered")
        is_touched = overlaps(row.id, self.touched)

        for path in paths_from(channel, row.id):
            name, part = end_of(path)
            if self.peers[name].accepted(part) or not all(
                self._is_taken(hop, node) for hop in path
            ):
                continue
            # The message that a filter took this to be a duplicate of stands for it, as does a
            # successor. _check_required() finds out whether that one is open.
            if self._is_dropped(path):
                continue
            if (name, part) in self.closed and any(map(self._is_of_replaced_run, path)):
                continue
            is_taken_over = any(
                each.row.closed_failures and each.row.id == hop.id and node in each.ancestry()
                for hop in path
                for each in self.lineage.nodes(hop.channel)
            )
            is_unconfirmed = any(map(self._is_unconfirmed, path)) and (
                row.outcome == "unconfirmed" or is_touched
            )
            if claims_delivery:
                yield Rule.DELIVERED, part, f"{text}, and {name} lacks it"
            elif not ((name, part) in self.closed or is_taken_over or is_unconfirmed):
                yield Rule.VISIBLE, part, f"{text}, and {name} lacks it"

        if is_touched:  # A deleted message leaves no trace of its filters or targets.
            return
        hops = list(self._hops_below(channel, row.id))
        if row.outcome == "unconfirmed":
            # A call to a misspelled name is a failure, because no script reads its result.
            routed = [hop for hop in hops if hop.id not in hop.link.misroutes]
            if not any(map(self._is_unconfirmed, routed)):
                yield Rule.UNCONFIRMED, row.id, f"{text}, without a reason"
        elif claims_delivery and not self._is_dropped(hops):
            taken = self._hops_below(channel, row.id, lambda hop: self._is_taken(hop, node))
            if blind := [hop.link.name for hop in taken if is_blind(hop)]:
                yield Rule.UNCONFIRMED, row.id, f"{text}, but nothing is stored behind {blind}"
            # A script that routes may do more than that.
            elif row.outcome == "delivered" and all(
                hop.link.transport is Transport.CHANNEL for hop in hops
            ):
                yield Rule.DELIVERED, row.id, f"{text}, but every path has filtered it"

    def _check_send_results(self, channel, row):
        for number, each in enumerate(channel.destinations, 1):
            if each.target or self.peers[each.name].accepted(row.id):
                continue
            if row.send_result(number) == "accepted":
                yield Rule.RESULT, row.id, f"{each.name} lacks it, but its result is accepted"
            if row.statuses.get(number) == "SENT" and not row.warnings(number):
                yield Rule.WARNING, row.id, f"{each.name} has ignored a NACK without a warning"

    def check_edit(self, channel, row, destinations):
        """The edit of a failure goes to no receiver of its channel that has the message."""
        for number in destinations:
            each = channel.destinations[number - 1]
            if row.statuses.get(number) == "SENT" and not each.target:
                yield Rule.REPEAT, row.id, f"an edited copy selects {each.name}, which has it"

    def _is_in_doubt(self, channel, link, message_id):
        """Returns whether a default repair may leave a failure of this destination alone."""
        number = channel.destinations.index(link) + 1
        if self.kills and any(
            "may-have-arrived" in row.send_results(number)
            for row in self.rows_of(channel, message_id).values()
        ):
            return True
        if target := link.target:  # It answers AR if its source or all its destinations filter.
            is_filtered = self._runs(target.name, DROPPED, message_id) or all(
                message_id in each.filters for each in target.destinations
            )
            return target.reports_destinations and bool(is_unstored(link) or is_filtered)
        # After a timeout, even a refusal leaves the sender in doubt.
        return any(
            each.behavior not in (Behavior.ACCEPT, Behavior.REFUSE) or answers(link, Behavior.LATE)
            for each in self.peers[link.name].attempts_of(message_id)
        )

    def _may_have_arrived(self, node, number):
        """Returns whether a failure may have arrived."""
        channel, message_id = node.channel, node.row.id
        return number > 0 and self._is_in_doubt(
            channel, channel.destinations[number - 1], message_id
        )

    def needs_repair(self, node):
        """Returns whether a message has a failure that a default repair must take and can cure."""
        return not node.is_deleted and any(
            self.lineage.held(node, number) is Held.NO
            and not self._may_have_arrived(node, number)
            and not is_failed_route(node.channel, node.row, number)
            for number in node.row.open_failures
        )

    def wrongly_suspected(self):
        """Returns the newest Node of each part that is held back, although a receiver lacks it."""
        nodes = []
        for path in filter(self._is_required, self.paths):
            stops = self._stops(path)
            if not any(self._may_have_arrived(*each) for each in stops):
                nodes += [node for node, n in stops if self.lineage.held(node, n) > Held.NO][-1:]
        return list(dict.fromkeys(nodes))

    def check_end(self):
        """Applies once all receivers are well, and repairs change nothing any more."""
        for path in self.paths:
            yield from self._check_arrival(path)
        for channel in self.channels:
            for key in self._find(channel, hasFailure=True):
                node = self.lineage.node(channel, key)
                text = f"message {key} of {channel.name} counts as failed"
                if not node.row.open_failures:
                    yield Rule.ONCE, node.row.id, f"{text}, but nothing went wrong there"
                elif self.needs_repair(node):
                    yield Rule.REPAIR, node.row.id, f"{text}, and no repair takes it"

    def _check_arrival(self, path):
        (name, part), stops = end_of(path), self._stops(path)
        if self._is_required(path) and not any(self._may_have_arrived(*each) for each in stops):
            yield Rule.REPAIR, part, f"no repair has brought it to {name}"

        accepted = self.peers[name].accepted(part)
        if accepted and accepted[-1].version < self.wanted.get((name, part), Version.SPOILED):
            is_users_choice = overlaps(part, self.touched) or self.included[name, part]
            is_unconfirmed = any(map(self._is_unconfirmed, path))
            if not (stops or is_users_choice or is_unconfirmed or self._is_dropped(path)):
                yield Rule.SUPERSEDED, part, f"{name} is left without the correction"

    def _find(self, channel, **conditions):
        return sorted(each["messageId"] for each in self.workspace.summaries(channel, **conditions))

    def check_counts(self):
        """Compares each figure with the messages of the last observe()."""
        workspace = self.workspace
        status, queues = workspace.status(), json.loads(workspace.run("queues"))
        metric, dashboard = workspace.metrics(), {each["name"]: each for each in status["channels"]}
        total_failed = total_waiting = 0

        def compare(what, expected, **figures):
            if wrong := {name: each for name, each in figures.items() if each != expected}:
                yield Rule.COUNTS, None, f"{what}: expected {expected}, but got {wrong}"

        for channel in self.channels:
            name, rows, shown = channel.name, self.rows[channel.name], dashboard[channel.name]
            for outcome in "failed", "waiting":
                keys = sorted(key for key, row in rows.items() if row.outcome == outcome)
                found = self._find(channel, outcomes=[outcome.title()])
                yield from compare(f"outcome:{outcome} in {name}", keys, search=found)
            found = self._find(channel, hasFailure=True)
            failures = {
                key: row
                for key, row in rows.items()
                if key in found and row.failures and row.outcome == "failed"
            }
            yield from compare(f"has:failure in {name}", sorted(failures), search=found)
            yield from compare(
                f"failed in {name}",
                len(found),
                dashboard=shown.get("failed"),
                attention=sum(
                    each["failed"]
                    for each in status["attention"]["channels"]
                    if each["name"] == name
                ),
            )
            queued = [
                (key, number)
                for key, row in rows.items()
                for number, each in row.statuses.items()
                if each in ("QUEUED", "PENDING")
            ]
            yield from compare(
                f"has:waiting in {name}",
                sorted({key for key, _ in queued}),
                search=self._find(channel, hasWaiting=True),
            )
            yield from compare(f"waiting in {name}", len(queued), dashboard=shown.get("waiting"))
            for connector in shown["connectors"]:
                number = connector["metaDataId"]
                yield from compare(
                    f"waiting at connector {number} of {name}",
                    sum(each == number for _, each in queued),
                    dashboard=connector.get("waiting"),
                    queues=sum(
                        each["queued"]
                        for each in queues["queues"]
                        if (each["channelId"], each["metaDataId"]) == (name, number)
                    ),
                    metrics=metric(
                        "millrace_queue_messages", channel=name, connector_id=str(number)
                    ),
                )
                # Of a message's several ERRORs, some may be resolved or counted further on.
                least = sum(row.failures == [number] for row in failures.values())
                most = sum(number in row.failures for row in failures.values())
                if (figure := connector.get("failed")) not in range(least, most + 1):
                    yield from compare(
                        f"failed at connector {number} of {name}", (least, most), dashboard=figure
                    )
            total_failed, total_waiting = total_failed + len(found), total_waiting + len(queued)
        yield from compare(
            "failed",
            total_failed,
            status=status["attention"]["unresolved"],
            metrics=metric("millrace_failed_messages"),
        )
        yield from compare(
            "waiting",
            total_waiting,
            status=status["undelivered"]["waiting"],
            queues=queues.get("undelivered", {}).get("waiting"),
            metrics=metric("millrace_waiting_messages"),
        )
        has_failed = any(
            row.outcome == "failed" for rows in self.rows.values() for row in rows.values()
        )
        yield from compare("whether any message has failed", has_failed, counted=total_failed > 0)
