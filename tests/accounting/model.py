# SPDX-License-Identifier: GPL-3.0-or-later
"""What should become of each message. This depends only on the scenario, never on the engine."""

import re
from dataclasses import dataclass
from enum import Enum

from .scenario import (
    BROKERED,
    DURABLE,
    GATEWAYS,
    INVALID_BYTE,
    OUTAGES,
    TAKEN,
    TEMPORARY,
    UNKNOWN_ID,
    UNREADABLE,
    Answer,
    Fault,
    Mode,
    Queue,
    Template,
    Transport,
)


class Rule(Enum):
    """The promises, by which findings are grouped."""

    TEMPLATE = "A template that fails is an ERROR and sends nothing"
    TOKEN = "A missing attachment is an ERROR and sends nothing"
    REDIRECT = "A 302 within a host is an ERROR and is not retried"
    GATEWAY = "A login page or a 302 to another host is a failed attempt"
    CREDENTIAL = "A queue waits for a credential that is not set yet"
    GIVE_UP = "A queue gives up a message after the set number of refusals, and for nothing else"
    HOLD = "After three messages in a row were given up, the queue holds and says so"
    BACKOFF = "A retry waits for the doubled interval and for Retry-After, within the limit"
    UNREADABLE = "An unreadable response does not undo an accepted request"
    WARNING = "A doubtful delivery has a warning, and an ordinary one has none"
    AS4_RETRY = "AS4 retries a partner that is not available"
    BROKER_LIMIT = "No default limit of the broker costs a message"
    INTERRUPTED = "A message is finished, or else shown as interrupted"
    BATCH = "An acknowledged batch is stored completely"
    EARLY_REPLY = "A reply waits only for the messages that it reports on"
    HEALTH = "The health check says whether the engine can store"
    UNDELIVERED = "Undelivered work shows in the status and the metrics"
    ARCHIVE = "A pruned message is in the archive"
    RESPONSE = "A sender is told what happened"
    STATUS = "A status says what happened"
    COUNTERS = "Counters and metrics agree with the messages"
    LOSS = "No message is lost"
    CONTENT = "A peer gets exactly the intended bytes"
    OUTCOME = "An outcome agrees with the statuses, the searches and the counts"
    DELIVERED = "Delivered means that every final receiver has accepted the message"
    VISIBLE = "What a receiver lacks is Waiting or Failed, unless a user has resolved or deleted it"
    REQUIRED = "Each part that a receiver lacks has failed or waits on its way there, is Unconfirmed, or was closed by a user"
    CLOSED = "Only a user, a repair or a successor closes a failure"
    HELD = "A repair lists and holds back what is possibly replaced, and nothing else"
    FAULTLESS = (
        "A repair gives the receivers what a run without the fault does, except as its plan says"
    )
    FACTS = "A plan names the facts that speak against each way, and no others"
    CHOICE = "A way is preselected only if there is no doubt, and nothing is sent without a way"
    TAKE_OUT = "Exactly the messages that are taken out of a queue fail, with their send results"
    UNCONFIRMED = "Unconfirmed is said where a delivery cannot be known, and only there"
    RESULT = "A send result says no more than is known"
    IN_PLACE = "A repair adds no message, keeps Raw, and keeps the attempt that it replaces"
    KEPT = "No job removes Sent content, the attachments that it needs, or a delivery"
    SENDABLE = "A failure whose content could be sent still can"
    EFFECTS = "A script's effects repeat only where the plan has announced it"
    STORED = "Stored content arrives byte for byte"
    SUPERSEDED = "A correction arrives, and what it has superseded is never sent"
    COUNTS = "All counts of waiting and failed messages agree while the site is at rest"
    ONCE = "A failure is counted once, where it happened"
    ROUTE = "A route whose target keeps nothing of a failure is stored as ERROR and accepted"
    BACKLOG = "A backlog is delivered whatever the storage mode becomes"
    REMOVAL = "Content is removed when a message is complete, and not before"
    REPAIR = "A repair sends each failure once, and only where it is missing"
    REPEAT = "Only a fault repeats a message"
    ORDER = "Messages keep their order"
    PROGRESS = "The engine carries on after a fault"


@dataclass
class Outcome:
    """What a destination should do with a message."""

    statuses: set[str]  # any of these, as the reply and the chain see it
    content: bytes | None = None  # None if nothing may be sent
    is_taken: bool = False  # by the peer or the next channel
    is_doubtful: bool = False
    rule: Rule | None = None  # the special rule that this case exercises
    may_fail_earlier: bool = False  # at a destination on the way to this one
    failure_code: str | None = None  # the warning for which SENT is stored as ERROR
    may_lack_failure: bool = False  # It depends on a fault.

    @property
    def stored_statuses(self):
        """Returns the statuses that the message and the counters may show."""
        if not self.failure_code:
            return self.statuses
        return self.statuses | {"ERROR"} if self.may_lack_failure else {"ERROR"}

    def allows(self, content):
        """Malformed UTF-8 passes through unchanged. The model does not know the IDs in a token."""
        content = re.sub(rb"(\|DOC\|\|\$\{ATTACH:\w+):\d+:[0-9a-f-]{36}}", rb"\1:*}", content)
        return content == self.content.replace("\ufffd".encode(), INVALID_BYTE)


def render(template, text):
    """Returns the template's result, or None if it fails."""
    if template is Template.UNSET_VARIABLE:
        return text if "ZOP|" in text else None
    if template is Template.REPEAT_OPTIONAL_SEGMENT:
        return text + text[text.index("ZOP|") :] if "ZOP|" in text else None
    return text


def names_missing_attachment(channel, text):
    """A channel that stores no attachments cannot have lost one of its own."""
    owners = re.findall(r"\$\{ATTACH:(?:(\w+):\d+:)?" + UNKNOWN_ID.decode(), text)
    return any(
        channel.mode is not Mode.DISABLED or owner not in ("", channel.name) for owner in owners
    )


def leaves_token(destination, text):
    return destination.transport is not Transport.ROUTER and (
        "${DICOMMESSAGE}" in text
        or destination.reattaches
        and bool(re.search(r"\$\{ATTACH:[\w:-]+}", text))
    )


def is_answered_early(entry, batch):
    """Returns whether the reply to an input does not depend on the delivery of its last message."""
    return (
        entry.has_source_queue
        or entry.answers_with_first
        and entry.mode in DURABLE
        and len(batch) > 1
    )


def special_rule(destination, answers, content):
    if answers[-1] is Answer.FOUND:
        return Rule.REDIRECT
    if any(answer in GATEWAYS for answer in answers):
        return Rule.GATEWAY
    if any(answer in UNREADABLE for answer in answers):
        return Rule.UNREADABLE
    if destination.transport is Transport.AS4 and answers[0] in TEMPORARY:
        return Rule.AS4_RETRY
    if destination.transport in BROKERED and len(content) > 1 << 20:
        return Rule.BROKER_LIMIT
    return Rule.CREDENTIAL if destination.needs_credential else None


class Model:
    def __init__(self, scenario):
        self.messages = {}  # by ID
        self.faults = {}  # by message ID: the kills and outages that can meet it on its way
        self.outcomes = {
            name: {} for name in scenario.destinations
        }  # by ID, of the messages that get there
        self.may_time_out = {}  # by ID, of the messages whose sender is impatient
        self.repaired = set()  # the IDs of the messages whose first attempts find the peers down
        previous = []
        for round_ in scenario.rounds:
            for message in *round_.messages, round_.marker:
                self.messages[message.id], self.faults[message.id] = message, set()
            if round_.fault in (Fault.KILL, *OUTAGES):
                # The last marker has arrived, but that may not be recorded yet.
                for message in previous + round_.messages:
                    self.faults[message.id].add(round_.fault)
            if round_.fault is Fault.STALL:
                self.may_time_out |= {
                    each.id: not is_answered_early(scenario.entry, batch)
                    for batch in round_.inputs
                    for each in batch
                }
            if round_.fault is Fault.REPAIR:
                self.repaired |= {each.id for each in round_.messages}
            previous = [round_.marker]
        for message in self.messages.values():
            self._process(scenario.entry, message.id, message.encode().decode(errors="replace"))

    def meets_kill(self, message_id):
        return Fault.KILL in self.faults[message_id]

    def meets_outage(self, message_id):
        return not self.faults[message_id].isdisjoint(OUTAGES)

    def has_invalid_bytes(self, message_id):
        return "\ufffd" in self.messages[message_id].note.decode(errors="replace")

    def repeats(self, transport, message_id):
        """Returns how many more copies at-least-once delivery can make over one link."""
        stores = {Transport.JMS: 1, Transport.PUBLISHER: 2}.get(transport, 0)
        if self.meets_kill(message_id):
            return 1 + stores
        return stores if self.meets_outage(message_id) else 0

    def _process(self, channel, message_id, text, may_fail_earlier=False):
        if channel.extracts_attachments:
            text = re.sub(r"(?<=\|DOC\|\|)\w+", "${ATTACH:%s:*}" % channel.name, text)
        chain_has_ended = False
        for destination in channel.destinations:
            if chain_has_ended and not destination.starts_chain:
                continue
            chain_has_ended = False
            if message_id in destination.filters:
                outcome = Outcome({"FILTERED"})
            elif message_id in destination.throws_on:
                outcome, chain_has_ended = Outcome({"ERROR"}), True
            elif destination.transport is Transport.ROUTER and self.has_invalid_bytes(message_id):
                outcome = Outcome({"ERROR"})  # Its script reads them.
            elif message_id in destination.misroutes:
                outcome = Outcome({"SENT"}, rule=Rule.ROUTE, failure_code="routing-failed")
            else:
                outcome = self._send(channel, destination, message_id, text)
            outcome.may_fail_earlier = may_fail_earlier
            self.outcomes[destination.name][message_id] = outcome
            if destination.target and outcome.is_taken:
                may_fail = may_fail_earlier or "ERROR" in outcome.statuses
                self._process(destination.target, message_id, outcome.content.decode(), may_fail)
                if destination.transport is Transport.CHANNEL:
                    self._add_unstored_failure(outcome, destination.target, message_id)

    def _add_unstored_failure(self, outcome, target, message_id):
        """A Channel Writer keeps the failure of a target that stores nothing."""
        if target.mode is not Mode.DISABLED:
            return
        reached = [self.outcomes[each.name].get(message_id) for each in target.destinations]
        statuses = [each.stored_statuses for each in reached if each]
        if any("ERROR" in each for each in statuses):
            outcome.rule, outcome.failure_code = Rule.ROUTE, "unstored-target-failed"
            outcome.may_lack_failure = {"ERROR"} not in statuses

    def _send(self, channel, destination, message_id, text):
        text = render(
            destination.template,
            re.sub(r"\rPID\|[^\r]*", "", text) if destination.deletes_pid else text,
        )
        if text is None:
            return Outcome({"ERROR"}, rule=Rule.TEMPLATE)
        if destination.reattaches:
            if names_missing_attachment(channel, text):
                return Outcome({"ERROR"}, rule=Rule.TOKEN)
            text = re.sub(r"\$\{ATTACH:\w+:\*}", self.messages[message_id].document, text)
        content, answers = text.encode(destination.charset, "replace"), destination.answers_to(
            message_id
        )
        if content.decode(destination.charset) != text:
            return Outcome({"ERROR"})
        is_taken = answers[-1] in TAKEN
        # The AS4 Sender only hands over. What fails after that is undelivered work.
        statuses = {"SENT" if is_taken or destination.transport is Transport.AS4 else "ERROR"}
        needs_store = destination.transport in (*BROKERED, Transport.AS4)
        if needs_store and destination.queue is Queue.NEVER and self.meets_outage(message_id):
            statuses.add("ERROR")
        if destination.transport in BROKERED and self.has_invalid_bytes(message_id):
            statuses.add("ERROR")  # AMQP text must be valid.
        if Answer.CORRUPT_GZIP in answers or Answer.CUT_BODY in answers:
            statuses.add("ERROR")  # The promise is only that the request is not repeated.
        is_doubtful = leaves_token(destination, text)
        return Outcome(
            statuses, content, is_taken, is_doubtful, special_rule(destination, answers, content)
        )
