# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges what Millrace reports by what the receivers and scripts have recorded, and the operator has done.

Each check yields (Rule, message ID or None, text) for a violation.
"""
import collections
import json

from .model import Rule
from .repair_peers import Behavior, Version
from .repair_scenario import DROPPED, MESSAGE_IDS, answers, paths_from
from .scenario import Mode, Queue, Script, Transport

OPEN = "failed", "waiting", "unconfirmed"  # the outcomes that claim no delivery


def is_unstored(link):
    return bool(link.target) and link.target.mode is Mode.DISABLED


def is_blind(link, message_id):
    """Returns whether nobody can know what becomes of a message that takes this link."""
    return is_unstored(link) or message_id in link.misroutes


def links_from(channel, message_id):
    for each in channel.links:
        if message_id not in each.filters:
            yield each
            if each.target:
                yield from links_from(each.target, message_id)


class Oracle:
    def __init__(self, workspace):
        self.workspace, self.peers = workspace, workspace.peers
        self.entry = workspace.scenario.entry
        self.channels = list(self.entry.tree())
        # What the sender and the operator have done. Pairs are a name and a message ID.
        self.kills = 0
        self.copies = collections.Counter()  # by ID: how often the sender has sent it
        self.limits = {}  # by receiver and ID: replaces `copies` where the retries count as one
        self.closed = set()  # receivers and IDs that were resolved or deleted
        self.touched, self.deleted = set(), set()  # the IDs of those messages
        self.corrected = set()  # IDs
        self.unordered = set()  # the IDs whose correction cannot supersede every earlier run
        self.wanted = {}  # by receiver and ID: the Version that a correction was to bring
        self.announced = collections.Counter()  # by channel and ID: runs, until the next observe()
        # What the last observe() has found.
        self.rows, self.effects = {each.name: {} for each in self.channels}, []
        self._attempts_seen = collections.Counter()

    def rows_of(self, channel, message_id):
        return {key: row for key, row in self.rows[channel.name].items() if row.id == message_id}

    def describe(self, message_id):
        """Returns all that is known about a message."""
        lines = [
            f"message {key} of {channel.name}: {row.outcome}, original {row.original}, "
            + str({n: (status, row.send_result(n)) for n, status in row.statuses.items()})
            for channel in reversed(self.channels)
            for key, row in self.rows_of(channel, message_id).items()
        ]
        for name, receiver in self.peers.items():
            attempts = receiver.attempts_of(message_id)
            texts = [f"{a.version.name} {a.control_id[:8]} {a.behavior.name}" for a in attempts]
            lines.append(f"receiver {name}: {', '.join(texts)}")
        effects = collections.Counter(each for each in self.effects if each.id == message_id)
        texts = [f"{e.channel} {e.what} {e.version.name} x{count}" for e, count in effects.items()]
        return [*lines, f"scripts: {', '.join(texts)}"]

    def observe(self, after_repair):
        """Reads the site, which must be at rest, and checks what has happened since the last call."""
        before, earlier_effects = self.rows, self.effects
        self.rows = {each.name: self.workspace.messages(each) for each in self.channels}
        self.effects = self.workspace.effects()
        if after_repair:
            yield from self._check_in_place(before)
        yield from self._check_effects(before, self.effects[len(earlier_effects) :])
        yield from self._check_superseded(earlier_effects)
        yield from self._check_repeats()
        for channel in self.channels:
            # A copy answers only for the destinations that it was sent to.
            for row in (each for each in self.rows[channel.name].values() if not each.original):
                yield from self._check_outcome(channel, row)
                yield from self._check_send_results(channel, row)

    def _runs(self, name, what, message_id):
        return sum(each[:3] == (name, what, message_id) for each in self.effects)

    def _is_dropped(self, channel, path, message_id):
        """Returns whether a duplicate filter on the way has ever dropped the message."""
        channels = [channel, *(each.target for each in path if each.target)]
        return any(self._runs(each.name, DROPPED, message_id) for each in channels)

    def _is_dropped_above(self, channel, message_id):
        """Returns whether a duplicate filter has kept the message from reaching `channel` again."""
        return any(
            self._is_dropped(self.entry, path[: at + 1], message_id)
            for path in paths_from(self.entry, message_id)
            for at, link in enumerate(path)
            if link.target is channel
        )

    def _is_unconfirmed(self, link, message_id):
        return is_blind(link, message_id) or (
            not link.target and bool(self.peers[link.name].ignored(message_id))
        )

    def _is_routed_again(self, message_id):
        return message_id in self.corrected or any(
            self._runs(channel.name, script.name, message_id) > 1
            for channel in self.channels
            for script in channel.script_routes
        )

    def _shows(self, channels, message_id, outcomes):
        return any(
            row.outcome in outcomes
            for channel in channels
            for row in self.rows_of(channel, message_id).values()
        )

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

    def _check_effects(self, before, effects):
        stored = {each.name for each in self.channels if each.mode is not Mode.DISABLED}
        runs = collections.Counter(each[:3] for each in effects if each.what != DROPPED)
        for (name, script, message_id), count in runs.items():
            arrivals = sum(
                row.id == message_id and not row.original and key not in before[name]
                for key, row in self.rows[name].items()
            )
            announced = self.announced[name, message_id]
            if name in stored and count > arrivals + announced:
                yield Rule.EFFECTS, message_id, f"the {script} of {name} ran {count} times, for {arrivals} new messages and {announced} announced runs"
        self.announced.clear()

    def check_plan(self, channel, row):
        """Applies to a message whose scripts are to run again, although nothing has changed."""
        number, *others = row.failures or [0]
        destination = channel.destinations[number - 1]
        has_only_failed_to_send = (
            number
            and not (others or destination.target)
            and row.is_finished
            and row.connectors[number]["content"]["sent"]
            and len(row.statuses) == len(channel.destinations) + 1
        )
        # Recovery does not know what a message's content was made with.
        if has_only_failed_to_send and not self.kills and row.id not in self.touched:
            yield Rule.STORED, row.id, f"the plan runs the scripts of {channel.name} again"

    def _check_superseded(self, earlier_effects):
        for path in paths_from(self.entry):
            link = path[-1]
            attempts, first_new = (
                list(self.peers[link.name].attempts),
                self._attempts_seen[link.name],
            )
            self._attempts_seen[link.name] = len(attempts)
            if any(map(is_unstored, path)):
                continue
            for index, attempt in enumerate(attempts[first_new:], first_new):
                known = [each for each in attempts[:index] if each.id == attempt.id]
                # Its channel may have a correction that it has not got. A queue may still owe both.
                if link.queue is Queue.NEVER:
                    source = link.name[:-1], Script.SOURCE.name, attempt.id
                    known += [each for each in earlier_effects if each[:3] == source]
                is_superseded = any(each.version > attempt.version for each in known)
                if is_superseded and attempt.id not in self.unordered | self.deleted:
                    yield Rule.SUPERSEDED, attempt.id, f"{link.name} was sent the version {attempt.version.name}"

    def _most_copies(self, path, message_id):
        """A script that routes makes a message each time. _check_effects() judges how often it ran."""
        copies, channel = self.copies[message_id], self.entry
        for link in path:
            for script, route in channel.script_routes.items():
                if route is link:
                    copies = self._runs(channel.name, script.name, message_id)
            channel = link.target
        if message_id in self.corrected:
            return max(copies, self.copies[message_id])
        return self.limits.get((path[-1].name, message_id), copies)

    def _check_repeats(self):
        for path in paths_from(self.entry):
            name, repeats = path[-1].name, []
            for message_id in MESSAGE_IDS:
                receiver, most = self.peers[name], self._most_copies(path, message_id)
                versions = collections.Counter(each.version for each in receiver.final(message_id))
                repeats += [message_id] * sum(max(0, n - most) for n in versions.values())
                control_ids = {each.control_id for each in receiver.attempts_of(message_id)}
                runs = self._runs(name[:-1], Script.SOURCE.name, message_id)
                if len(control_ids) > runs + self.kills:
                    yield Rule.STORED, message_id, f"{name} got {len(control_ids)} control IDs from {runs} runs"
            if len(repeats) > self.kills * len(path):
                yield Rule.REPEAT, repeats[
                    0
                ], f"{name} got {repeats} again, with {self.kills} kills"

    def _check_outcome(self, channel, row):
        text = f"it is {row.outcome} in {channel.name}"
        claims_delivery = row.outcome in ("delivered", "filtered")
        paths = list(paths_from(channel, row.id))
        for path in paths:
            name = path[-1].name
            if row.outcome in ("failed", "waiting") or self.peers[name].accepted(row.id):
                continue
            # Another message can stand for this one: the one that a filter took it to be a duplicate
            # of, or a later run that has closed its failures.
            is_dropped = self._is_dropped(channel, path, row.id)
            is_closed = (name, row.id) in self.closed
            is_shown = self._shows(self.channels, row.id, OPEN)
            if is_dropped and (is_closed or is_shown):
                continue
            if claims_delivery:
                yield Rule.DELIVERED, row.id, f"{text}, and {name} lacks it"
                continue
            is_unconfirmed = any(self._is_unconfirmed(each, row.id) for each in path)
            if not (
                is_closed
                or (is_shown and self._is_routed_again(row.id))
                or (is_unconfirmed and (row.outcome == "unconfirmed" or row.id in self.touched))
            ):
                yield Rule.VISIBLE, row.id, f"{text}, and {name} lacks it"
        if row.id in self.touched:  # A deleted message leaves no trace of its filters or targets.
            return
        links = list(links_from(channel, row.id))
        if row.outcome == "unconfirmed":
            if not any(self._is_unconfirmed(each, row.id) for each in links):
                yield Rule.UNCONFIRMED, row.id, f"{text}, without a reason"
        elif claims_delivery and not self._is_dropped(channel, links, row.id):
            if blind := [each.name for each in links if is_blind(each, row.id)]:
                yield Rule.UNCONFIRMED, row.id, f"{text}, but nothing is stored behind {blind}"
            # A script that routes may do more than that.
            elif row.outcome == "delivered" and all(
                each.transport is Transport.CHANNEL for each in links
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
                yield Rule.REPEAT, row.id, f"Edit and resend selects {each.name}, which has it"

    def _is_in_doubt(self, channel, link, message_id):
        """Returns whether a default repair may leave a failure of this destination alone."""
        number = channel.destinations.index(link) + 1
        if self.kills and any(
            "may-have-arrived" in row.send_results(number)
            for row in self.rows_of(channel, message_id).values()
        ):
            return True
        if target := link.target:  # It answers AR if all its destinations filter a message.
            return target.reports_destinations and (
                is_unstored(link) or all(message_id in each.filters for each in target.destinations)
            )
        # After a timeout, even a refusal leaves the sender in doubt.
        return any(
            each.behavior not in (Behavior.ACCEPT, Behavior.REFUSE) or answers(link, Behavior.LATE)
            for each in self.peers[link.name].attempts_of(message_id)
        )

    def check_end(self):
        """Applies once all receivers are well, and repairs change nothing any more."""
        for message_id in MESSAGE_IDS:
            for path in paths_from(self.entry, message_id):
                yield from self._check_arrival(path, message_id)
        for channel in self.channels:
            for key in self._find(channel, hasFailure=True):
                message_id = self.rows[channel.name][key].id
                if not (
                    message_id in self.corrected  # The receiver may have the earlier version.
                    or len(self.rows_of(channel, message_id)) > 1  # A later try was delivered.
                    or self._is_dropped(channel, channel.links, message_id)
                    or self._is_dropped_above(channel, message_id)
                    or any(self._is_in_doubt(channel, d, message_id) for d in channel.destinations)
                ):
                    yield Rule.ONCE, message_id, f"it counts as failed in {channel.name}, where nothing went wrong"

    def _check_arrival(self, path, message_id):
        name = path[-1].name
        if (name, message_id) in self.closed or any(
            self._is_unconfirmed(each, message_id) for each in path
        ):
            return
        channels = [self.entry, *(each.target for each in path[:-1])]
        is_failed = self._shows(channels, message_id, ["failed"])
        is_dropped = self._is_dropped(self.entry, path, message_id)
        if accepted := self.peers[name].accepted(message_id):
            wanted = self.wanted.get((name, message_id), Version.SPOILED)
            is_excused = is_failed or is_dropped or message_id in self.touched
            if accepted[-1].version < wanted and not is_excused:
                yield Rule.SUPERSEDED, message_id, f"{name} is left without the correction"
        elif not is_failed or not (
            is_dropped or self._is_in_doubt(channels[-1], path[-1], message_id)
        ):
            yield Rule.REPAIR, message_id, f"no repair has brought it to {name}"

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
        has_failed = any(self._shows(self.channels, each, ["failed"]) for each in MESSAGE_IDS)
        yield from compare("whether any message has failed", has_failed, counted=total_failed > 0)
