# SPDX-License-Identifier: GPL-3.0-or-later
"""Which message may close the failure of another, and which only holds it back from a repair.

For example, a script routes the parts A and B, and both fail. It runs again, and routes only A. The
new A is the successor of the old one, and takes over its failure. B stays open, and is possibly
replaced.

Of the engine's records, this uses only a message's Raw, statuses, sender and original.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from enum import IntEnum

from .repair_peers import version_in
from .scenario import Channel, Queue, Transport
from .workspace import StoredMessage

# Whether a failure is possibly replaced. README.md lists the cases in which the rules allow both.
Held = IntEnum("Held", "NO EITHER YES")


@dataclass(eq=False)
class Node:
    """A message that is or was stored."""

    channel: Channel
    key: int
    row: StoredMessage  # as last seen
    step: int  # the observation that found it; a sender runs once in each, unless it is killed
    original: Node | None
    sender: Node | None  # for a copy, that of its original
    was_refused: bool | None  # whether it was answered with a NACK; None if nobody saw that
    is_deleted: bool = False

    @property
    def root(self):
        return self.original.root if self.original else self

    @property
    def is_part(self):
        return self.channel.source is Transport.ROUTER

    @property
    def content(self):
        """The ID stands for the HTTP request, or for the variables that were passed."""
        return self.row.raw, self.row.id

    @property
    def patient(self):
        """Twins have the same one."""
        return re.findall(rb"PID\|1\|\|(\w+)", self.row.raw)

    def ancestry(self):
        """Returns this message, its sender, and so on."""
        return [self, *(self.sender.ancestry() if self.sender else [])]

    def has_come_to(self, number):
        return not self.is_deleted and self.row.statuses.get(number, "FILTERED") != "FILTERED"


def was_refused_on_arrival(channel, row):
    if not (channel.reports_destinations and row.failures):
        return False
    if any(n == 0 or channel.destinations[n - 1].queue is Queue.NEVER for n in row.failures):
        return True
    return None  # A queue may have failed before or after the answer.


class Lineage:
    def __init__(self, channels):
        self._channels = list(reversed(channels))  # senders first
        self._nodes = {each.name: {} for each in channels}
        self._step, self._killed_steps = 0, set()
        self.answers = []  # the codes that the sender has got since the last update()

    def node(self, channel, key):
        return self._nodes[channel.name][key]

    def nodes(self, channel):
        return list(self._nodes[channel.name].values())

    def note_kill(self):
        self._killed_steps.add(self._step)

    @property
    def is_after_kill(self):
        """Whether the engine was killed between the last two calls of update()."""
        return self._step - 1 in self._killed_steps

    def update(self, rows):
        for channel in self._channels:
            nodes, present = self._nodes[channel.name], rows[channel.name]
            for key, node in nodes.items():
                node.row, node.is_deleted = present.get(key, node.row), key not in present
            for key in sorted(present.keys() - nodes.keys()):
                nodes[key] = self._new_node(channel, key, present[key])
        self._step += 1

    def _new_node(self, channel, key, row):
        original, sender = self._nodes[channel.name].get(row.original), None
        if original:
            sender, was_refused = original.sender, False
        elif channel is self._channels[0]:
            was_refused = bool(self.answers) and self.answers.pop(0) != "AA"
        else:
            was_refused = was_refused_on_arrival(channel, row)
            if was_refused and self._step in self._killed_steps:
                was_refused = None  # Recovery may have finished it, and answers nobody.
            if row.origin:
                sender = self._nodes[row.origin["channelId"]].get(row.origin["messageId"])
        return Node(channel, key, row, self._step, original, sender, was_refused)

    def _is_of_later_run(self, new, old):
        """Returns whether `new` comes from a copy or later run of `old` or of one of its senders."""
        if new.root is old.root:
            return new.key > old.key
        if not (new.sender and old.sender):
            return False
        if new.sender is old.sender:
            return new.root.step > old.root.step
        return self._is_of_later_run(new.sender, old.sender)

    def _may_be_of_other_run(self, one, other):
        if one.root is other.root:
            return one is not other
        if not (one.sender and other.sender):
            return False
        if one.sender is other.sender:
            return one.root.step != other.root.step or one.root.step in self._killed_steps
        return self._may_be_of_other_run(one.sender, other.sender)

    def _is_same_message(self, one, other):
        """Returns whether only copies, Channel Writers and equal parts lie between the two."""
        if one.root is other.root:
            return True
        if not (one.sender and other.sender):
            return False
        if one.is_part and one.root.content != other.root.content:
            return False
        return self._is_same_message(one.sender, other.sender)

    def successors(self, old):
        return [
            new
            for new in self.nodes(old.channel)
            if new.key > old.key
            and self._may_be_of_other_run(new, old)
            and self._is_same_message(new, old)
        ]

    def _later_tries(self, node):
        if node.was_refused is False:
            return []
        return [
            each
            for each in self.nodes(node.channel)
            if each.key > node.key and each.content == node.content
        ]

    def held(self, node, number):
        """Predicts whether the open failure of this connector is possibly replaced."""
        for later in self._later_tries(node):
            if node.was_refused and not later.original and later.has_come_to(number):
                return Held.YES

        for later in self.nodes(node.channel):
            is_traceable = not any(each.is_deleted for each in node.ancestry() + later.ancestry())
            if not (is_traceable and later.key > node.key and self._is_of_later_run(later, node)):
                continue
            is_correction = later.row.id == node.row.id and later.has_come_to(number)
            is_other_part = (
                node.is_part
                and not later.original
                and later.sender.root is node.sender.root
                and later.content != node.root.content
            )
            if is_correction or is_other_part:
                return Held.YES

        has_relative = any(map(self._has_newer_relative, node.ancestry()))
        return Held.EITHER if has_relative or self._may_be_overtaken(node, number) else Held.NO

    def _may_be_overtaken(self, node, number):
        """All messages are results without an order, so the same patient is enough."""
        return any(
            later.root.key > node.root.key
            and later.patient == node.patient
            and later.has_come_to(number)
            for later in self.nodes(node.channel)
        )

    def _has_newer_relative(self, node):
        if self._later_tries(node.root):
            return True
        for other in self.nodes(node.channel):
            is_newer = other.key > node.key or version_in(other.row.raw) > version_in(node.row.raw)
            if is_newer and self._may_be_of_other_run(other, node):
                return True
        # Its sender may have routed parts only to other channels.
        return bool(node.is_part and node.sender) and any(
            other.is_part and other.sender is node.sender and other.root.step > node.root.step
            for channel in self._channels
            for other in self.nodes(channel)
        )
