# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a seed into a Scenario."""
import itertools
import random

from .scenario import (
    BROKERED,
    DURABLE,
    GATEWAYS,
    INVALID_BYTE,
    OUTAGES,
    RECOVERING,
    TAKEN,
    TEMPORARY,
    UNKNOWN_ID,
    UNREADABLE,
    Answer,
    Channel,
    Destination,
    Fault,
    FileStyle,
    Message,
    Mode,
    Queue,
    Round,
    Scenario,
    Template,
    Transport,
)

AWKWARD_TEXT = [
    b"${DICOMMESSAGE}",
    b"${ATTACH:x}",
    b"${ATTACH:%s}" % UNKNOWN_ID,
    b"${ATTACH:c:1:%s}" % UNKNOWN_ID,
    b"${ATTACH:",
    b"${message.rawData}",
    b"$!{x} pa$word $1",
    b"#if(true)a#end ## b",
    b"<a b='c'>\"]]>",
    b"\\F\\ %41 %s",
    b"a\t  b",
    "5 μg ≥3".encode(),
    "Müller".encode(),
    "\U0001f9ea".encode(),
    "\ufeff".encode(),
    "\ue000\u200b".encode(),
    b"caf%s au lait" % INVALID_BYTE,
]
# For each kind of peer, the answers that ask for another attempt and those that decide.
ANSWERS = {
    Transport.TCP: ([Answer.HANG_UP], [Answer.ACCEPT, Answer.REJECT]),
    Transport.HTTP: (TEMPORARY + GATEWAYS, [*TAKEN, Answer.FOUND]),
    Transport.AS4: (TEMPORARY, [Answer.ACCEPT, Answer.ACCEPT, Answer.REJECT]),
}
TO_PEERS = [Transport.TCP, Transport.HTTP, Transport.HTTP, Transport.FILE, Transport.AS4]
TO_CHANNELS = [Transport.CHANNEL, Transport.CHANNEL, *BROKERED]
MOST_CHANNELS = 3


class Generator:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.ids = (f"M{number:03}" for number in itertools.count(1))
        self.messages, self.channel_count = [], 0

    def scenario(self):
        if self.chance(0.03):
            return self.large_backlog()
        batches = self.chance(0.35)
        rounds = [self.round(5 if batches else 1) for _ in range(self.random.randint(2, 3))]
        entry = self.channel(
            "c", self.random.choice([Transport.TCP, Transport.TCP, Transport.HTTP, Transport.FILE])
        )
        entry.splits_batches = batches
        entry.answers_with_first = self.chance(0.7)
        entry.reports_destinations = (
            entry.source is not Transport.FILE
            and not (batches or entry.has_source_queue)
            and self.chance(0.5)
        )
        scenario = Scenario(entry, rounds, on_postgres=self.chance(0.15), prunes=self.chance(0.15))
        for each in rounds:
            self.add_fault(each, scenario)
        return scenario

    def large_backlog(self):
        """Twelve megabytes wait at the broker. The rest is simple, because large messages are slow."""
        transport = self.random.choice(BROKERED)
        consumer = Channel(
            "c1", transport, Mode.METADATA, destinations=[Destination("c11", Transport.HTTP)]
        )
        entry = Channel(
            "c",
            Transport.HTTP,
            Mode.METADATA,
            destinations=[Destination("c1", transport, target=consumer)],
        )
        inputs = [[Message(next(self.ids), document_size=2 << 20)] for _ in range(6)]
        return Scenario(
            entry, [Round(inputs, Message(next(self.ids)), Fault.BLOCKAGE, blocked="c1")]
        )

    def chance(self, probability):
        return self.random.random() < probability

    def some_ids(self, share):
        return [message.id for message in self.messages if self.chance(share)]

    def message(self):
        message = Message(
            next(self.ids),
            has_optional_segment=self.chance(0.75),
            document_size=self.random.choice([8, 8, 3000]),
        )
        if self.chance(0.5):
            message.note = b" ".join(self.random.sample(AWKWARD_TEXT, self.random.randint(1, 2)))
        self.messages.append(message)
        return message

    def round(self, largest_batch):
        sizes = [self.random.randint(1, largest_batch) for _ in range(self.random.randint(2, 4))]
        return Round(
            [[self.message() for _ in range(size)] for size in sizes], Message(next(self.ids))
        )

    def channel(self, name, source):
        self.channel_count += 1
        mode = self.random.choice([*Mode, *DURABLE, Mode.PRODUCTION])
        channel = Channel(
            name,
            source,
            mode,
            has_source_queue=mode in DURABLE and self.chance(0.3),
            extracts_attachments=mode is not Mode.DISABLED and self.chance(0.4),
        )
        channel.destinations = [
            self.destination(f"{name}{index + 1}", mode)
            for index in range(self.random.randint(1, 3))
        ]
        # In Metadata mode, a kill can lose the attachment that a token names.
        if mode in DURABLE or not channel.extracts_attachments:
            for each in channel.destinations:
                each.reattaches = self.chance(0.5 if channel.extracts_attachments else 0.85)
        return channel

    def destination(self, name, mode):
        transport = self.random.choice(
            TO_PEERS + (TO_CHANNELS if self.channel_count < MOST_CHANNELS else [])
        )
        made = Destination(
            name,
            transport,
            starts_chain=self.chance(0.4),
            deletes_pid=self.chance(0.3),
            template=self.random.choices(list(Template), [4, 1, 1])[0],
            filters=self.some_ids(0.25) if self.chance(0.2) else [],
            throws_on=self.some_ids(0.2) if self.chance(0.2) else [],
        )
        if mode in RECOVERING:
            made.queue = self.random.choice(list(Queue))
        if made.queue is Queue.NEVER:
            made.retries = self.random.choice([0, 0, 2])
        else:
            made.regenerates = self.chance(0.4)
            made.needs_credential = transport is Transport.HTTP and self.chance(0.6)
        if transport in TO_CHANNELS:
            made.target = self.channel(name, transport)
        elif transport is not Transport.AS4 and self.chance(0.3):
            made.charset = "ISO-8859-1"
        if transport is Transport.FILE:
            # The other styles name files by message ID, which the weaker modes may reuse after a crash.
            made.file_style = (
                self.random.choice(list(FileStyle)) if mode in RECOVERING else FileStyle.APPEND
            )
        if transport in ANSWERS:
            made.answers = {
                each: self.answers(made)
                for each in self.some_ids(0.15 if transport is Transport.AS4 else 0.3)
            }
        return made

    def answers(self, destination):
        """Returns answers that lead to the same result if a crash repeats an attempt."""
        temporary, decisive = ANSWERS[destination.transport]
        refusals = self.random.choices(temporary, k=self.random.randint(0, 2))
        if destination.transport is Transport.AS4:
            refusals = refusals[:1]  # Each takes a second.
        elif destination.queue is Queue.NEVER and len(refusals) > destination.retries:
            return refusals
        last = self.random.choice(decisive)
        # An engine that wrongly repeats the request should not do so forever.
        return [*refusals, last, Answer.ACCEPT] if last in UNREADABLE else [*refusals, last]

    def add_fault(self, round_, scenario):
        blockable = [
            each.name
            for each in scenario.destinations.values()
            if each.transport in (*BROKERED, Transport.AS4)
            or each.transport in ANSWERS
            and each.queue is not Queue.NEVER
        ]
        stallable = [
            each.name
            for each in scenario.entry.destinations
            if scenario.entry.source is not Transport.FILE
            and each.transport in (Transport.TCP, Transport.HTTP)
            and each.queue is Queue.NEVER
        ]
        outages = [Fault.DATABASE_OUTAGE] * 2 if scenario.on_postgres else [Fault.FULL_DISK]
        round_.fault = self.random.choice(
            [Fault.NONE] * 3
            + [Fault.KILL] * 2
            + outages
            + [Fault.BLOCKAGE] * bool(blockable)
            + [Fault.STALL] * 3 * bool(stallable)
        )
        if round_.fault is Fault.BLOCKAGE:
            round_.blocked = self.random.choice(blockable)
        elif round_.fault is Fault.STALL:
            round_.blocked = self.random.choice(stallable)
        elif round_.fault is not Fault.NONE:
            # An input follows the start of an outage, so that the engine has something to store.
            round_.after_inputs = self.random.randrange(len(round_.inputs)) + (
                round_.fault not in OUTAGES
            )
            round_.at_request = self.random.randint(1, 6)
