# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a seed into a Scenario."""

import itertools
import random

from .scenario import (
    ANSWERING,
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
    def __init__(self, seed, only_postgres=False):
        self.random = random.Random(seed)
        self.ids = (f"M{number:03}" for number in itertools.count(1))
        self.messages, self.channel_count = [], 0
        self.only_postgres = only_postgres

    def on_postgres(self):
        return self.chance(0.15) or self.only_postgres

    def scenario(self):
        if self.chance(0.03):
            return self.large_backlog()
        if self.chance(0.05):
            return self.busy_queues()
        if self.chance(0.08):
            return self.partial_repairs()
        batches, allows_queues = self.chance(0.35), self.chance(0.6)
        rounds = [self.round(5 if batches else 1) for _ in range(self.random.randint(2, 3))]
        entry = self.channel(
            "c",
            self.random.choice([Transport.TCP, Transport.TCP, Transport.HTTP, Transport.FILE]),
            allows_queues,
        )
        entry.splits_batches = batches
        entry.answers_with_first = self.chance(0.7)
        entry.reports_destinations = (
            entry.source is not Transport.FILE
            and not (batches or entry.has_source_queue)
            and self.chance(0.5)
        )
        scenario = Scenario(entry, rounds, on_postgres=self.on_postgres(), prunes=self.chance(0.15))
        for each in rounds:
            self.add_fault(each, scenario)
        if entry.mode in DURABLE and entry.direct_peers and self.chance(0.5):
            rounds.append(self.repair_round())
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

    def busy_queues(self):
        """Kills meet queues that work off a backlog while new messages keep the journal busy."""
        destinations = [
            Destination(f"c{number}", Transport.TCP, Queue.ALWAYS) for number in range(1, 4)
        ]
        entry = Channel(
            "c", Transport.TCP, Mode.PRODUCTION, removes_content=True, destinations=destinations
        )
        rounds = [
            Round(
                [[Message(next(self.ids))] for _ in range(80)],
                Message(next(self.ids)),
                Fault.KILL,
                after_inputs=80,
                at_request=self.random.randint(10, 60),
                backlog=35,
            )
            for _ in range(4)
        ]
        return Scenario(entry, rounds)

    def partial_repairs(self):
        """Several peers fail at once, which the other scenarios seldom have."""
        queues = [Queue.NEVER, Queue.NEVER, self.random.choice([Queue.NEVER, *Queue])]
        self.random.shuffle(queues)
        entry = Channel(
            "c",
            Transport.TCP,
            self.random.choice(RECOVERING),
            has_source_queue=self.chance(0.3),
            extracts_attachments=self.chance(0.8),
            removes_content=self.chance(0.8),
            destinations=[
                Destination(
                    f"c{number}",
                    self.random.choice(ANSWERING),
                    queue,
                    starts_chain=self.chance(0.4),
                )
                for number, queue in enumerate(queues, 1)
            ],
        )
        return Scenario(entry, [self.repair_round()], on_postgres=self.on_postgres())

    def repair_round(self):
        """No destination filters or refuses these messages, so each repair succeeds."""
        inputs = [[Message(next(self.ids), document_size=3000)] for _ in range(2)]
        return Round(inputs, Message(next(self.ids)), Fault.REPAIR)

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

    def channel(self, name, source, allows_queues=True, gets_tokens=False):
        """A channel without destination queues can change to any mode, and more often has a backlog."""
        self.channel_count += 1
        mode = self.random.choice([*Mode, *DURABLE, Mode.PRODUCTION])
        channel = Channel(
            name,
            source,
            mode,
            has_source_queue=mode in DURABLE and self.chance(0.3 if allows_queues else 0.5),
            extracts_attachments=mode is not Mode.DISABLED and self.chance(0.4),
            removes_content=mode in DURABLE and self.chance(0.5),
        )
        channel.destinations = [
            self.destination(
                f"{name}{index + 1}",
                mode,
                allows_queues,
                gets_tokens or channel.extracts_attachments,
            )
            for index in range(self.random.randint(1, 3))
        ]
        # In Metadata mode, a kill can lose the attachment that a token names.
        if mode in DURABLE or not channel.extracts_attachments:
            for each in channel.destinations:
                each.reattaches = each.transport is not Transport.ROUTER and self.chance(
                    0.5 if channel.extracts_attachments else 0.85
                )
        return channel

    def destination(self, name, mode, allows_queues, has_tokens):
        # A script passes tokens on as they are, which the model does not follow.
        to_channels = TO_CHANNELS + ([] if has_tokens else [Transport.ROUTER] * 2)
        transport = self.random.choice(
            TO_PEERS + (to_channels if self.channel_count < MOST_CHANNELS else [])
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
        if transport is Transport.ROUTER:
            made.template, made.reattaches = Template.PLAIN, False
            made.misroutes = self.some_ids(0.2)
        if mode in RECOVERING and allows_queues:
            made.queue = self.random.choice(list(Queue))
        if made.queue is Queue.NEVER:
            made.retries = self.random.choice([0, 0, 2])
        else:
            made.regenerates = self.chance(0.4)
            made.needs_credential = transport is Transport.HTTP and self.chance(0.6)
        if transport in to_channels:
            made.target = self.channel(name, transport, gets_tokens=has_tokens)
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
        entry = scenario.entry
        direct = [each.name for each in entry.direct_peers]
        stallable = direct if entry.source is not Transport.FILE else []
        can_change_mode = (
            direct
            and entry.has_source_queue
            and all(each.queue is Queue.NEVER for each in entry.destinations)
        )
        outages = [Fault.DATABASE_OUTAGE] * 2 if scenario.on_postgres else [Fault.FULL_DISK]
        round_.fault = self.random.choice(
            [Fault.NONE] * 3
            + [Fault.KILL] * 2
            + outages
            + [Fault.BLOCKAGE] * bool(blockable)
            + [Fault.STALL] * 3 * bool(stallable)
            + [Fault.SAVE] * (4 if scenario.using(Transport.ROUTER) else 1)
            + [Fault.NEW_MODE] * 8 * bool(can_change_mode)
        )
        if round_.fault is Fault.BLOCKAGE:
            round_.blocked = self.random.choice(blockable)
        elif round_.fault is Fault.STALL:
            round_.blocked = self.random.choice(stallable)
        elif round_.fault is Fault.NEW_MODE:
            round_.blocked, round_.mode = self.random.choice(direct), self.random.choice(list(Mode))
        elif round_.fault in (Fault.KILL, *OUTAGES):
            # An input follows the start of an outage, so that the engine has something to store.
            round_.after_inputs = self.random.randrange(len(round_.inputs)) + (
                round_.fault not in OUTAGES
            )
            round_.at_request = self.random.randint(1, 6)
