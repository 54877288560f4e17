# SPDX-License-Identifier: GPL-3.0-or-later
"""What a seed stands for: a tree of channels, and rounds of messages with their faults."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from enum import Enum

Mode = Enum("Mode", "DEVELOPMENT PRODUCTION RAW METADATA DISABLED")
Transport = Enum("Transport", "TCP HTTP FILE AS4 CHANNEL ROUTER JMS PUBLISHER")
Queue = Enum("Queue", "NEVER ON_FAILURE ALWAYS")
Template = Enum("Template", "PLAIN UNSET_VARIABLE REPEAT_OPTIONAL_SEGMENT")
Script = Enum("Script", "SOURCE POSTPROCESSOR")
# How a destination reads the response of an earlier one.
Reading = Enum("Reading", "RESPONSE_MAP ANY_MAP COMPUTED_KEY CHANNEL_MAP TEMPLATE")
FileStyle = Enum("FileStyle", "APPEND TEMPORARY EXCLUSIVE")
Fault = Enum("Fault", "NONE KILL FULL_DISK DATABASE_OUTAGE BLOCKAGE STALL SAVE NEW_MODE REPAIR")
Answer = Enum(
    "Answer",
    "ACCEPT UNKNOWN_ENCODING CORRUPT_GZIP CUT_BODY SEE_RESULT REJECT FOUND FOUND_ELSEWHERE SEE_LOGIN "
    "HANG_UP TIMEOUT THROTTLE SERVER_ERROR UNAVAILABLE NO_SPACE",
)

INVALID_BYTE = b"\xe9"  # in UTF-8, unless two continuation bytes follow
UNKNOWN_ID = (
    b"0f8fad5b-d9cb-469f-a165-70867728950e"  # It looks generated, but no attachment has it.
)
RECOVERING = (Mode.DEVELOPMENT, Mode.PRODUCTION)
DURABLE = (*RECOVERING, Mode.RAW)
ANSWERING = (Transport.TCP, Transport.HTTP)
BROKERED = (Transport.JMS, Transport.PUBLISHER)
OUTAGES = (Fault.FULL_DISK, Fault.DATABASE_OUTAGE)
UNREADABLE = (Answer.UNKNOWN_ENCODING, Answer.CORRUPT_GZIP, Answer.CUT_BODY)
TAKEN = (Answer.ACCEPT, Answer.SEE_RESULT, *UNREADABLE)
GATEWAYS = (Answer.FOUND_ELSEWHERE, Answer.SEE_LOGIN)
TEMPORARY = (
    Answer.HANG_UP,
    Answer.TIMEOUT,
    Answer.THROTTLE,
    Answer.SERVER_ERROR,
    Answer.UNAVAILABLE,
    Answer.NO_SPACE,
)


class Way(Enum):
    """How a failure is sent again."""

    STORED_CONTENT = "stored-content"
    PROCESS_AGAIN = "process-again"

    @property
    def option(self):
        return "--" + self.value


@dataclass
class Message:
    """An HL7 message. IDs sort in the order of sending."""

    id: str
    note: bytes = b"plain"
    has_optional_segment: bool = True
    document_size: int = 8

    @property
    def document(self):
        return self.id.ljust(self.document_size, "A")

    def encode(self):
        # MSH-4 repeats the ID, because Metadata mode can store that field.
        own = self.id.encode()
        segments = [
            b"MSH|^~\\&|LAB|%s|WARD|HOSP|20260102030405||ORU^R01|%s|P|2.5" % (own, own),
            b"PID|1||%s||PRIVATE^NAME" % own,
            b"NTE|1||(%s)" % self.note,
            b"OBX|1|ED|DOC||" + self.document.encode(),
        ]
        return b"\r".join(segments + [b"ZOP|1"] * self.has_optional_segment) + b"\r"


def id_in(content):
    """Returns the ID of the message that these bytes came from, or None."""
    found = re.search(rb"\|LAB\|(M\d+)\|", content)
    return found and found[1].decode()


@dataclass
class Split:
    """The parts that a script routes. Each is a digit, which its ID adds to that of the whole."""

    always: str
    once: str  # only for a message that the script has not seen since its deployment
    by_variable: bool  # The ID is passed in the source map, so that the parts have equal Raw.


@dataclass
class Destination:
    name: str
    transport: Transport
    queue: Queue = Queue.NEVER
    retries: int = 0
    starts_chain: bool = False
    regenerates: bool = False
    reattaches: bool = True
    needs_credential: bool = False  # from the global map
    template: Template = Template.PLAIN
    charset: str = "UTF-8"
    file_style: FileStyle | None = None
    deletes_pid: bool = False
    filters: list[str] = field(default_factory=list)  # message IDs
    throws_on: list[str] = field(default_factory=list)
    misroutes: list[str] = field(default_factory=list)  # to a name that no channel has
    answers: dict[str, list[Answer]] = field(default_factory=dict)
    target: Channel | None = None  # None if it sends to a peer
    # The rest applies only to --repairs.
    ignores_nacks: bool = False
    refuses_spoiled: bool = False
    generates_control_id: bool = False
    split: Split | None = None
    asks: str | None = None  # the earlier destination whose response it passes on
    reading: Reading | None = None
    revision: int = 1

    def answers_to(self, message_id):
        """Returns the peer's answer to each attempt. The last one repeats."""
        return self.answers.get(message_id, [Answer.ACCEPT])


@dataclass
class Channel:
    name: str
    source: Transport
    mode: Mode
    has_source_queue: bool = False
    splits_batches: bool = False
    answers_with_first: bool = False  # of a batch
    reports_destinations: bool = False  # in its acknowledgment
    extracts_attachments: bool = False
    removes_content: bool = False  # on completion
    destinations: list[Destination] = field(default_factory=list)
    # The rest applies only to --repairs.
    script_routes: dict[Script, Destination] = field(default_factory=dict)
    has_postprocessor: bool = False
    filters_duplicates: bool = False  # by control ID
    generates_control_id: bool = False
    spoils: list[str] = field(default_factory=list)  # message IDs, until its source is fixed
    twins: list[str] = field(default_factory=list)  # IDs that differ only in their HTTP request
    revision: int = 1  # of the source
    is_described: bool = False  # Its description and retry intervals have changed.

    @property
    def links(self):
        """Returns every way out of the channel."""
        return [*self.destinations, *self.script_routes.values()]

    @property
    def direct_peers(self):
        """Returns the destinations that wait for a peer's answer without a queue."""
        return [
            each
            for each in self.destinations
            if each.transport in ANSWERING and each.queue is Queue.NEVER
        ]

    def tree(self):
        """Yields the channels that this one feeds, and then itself."""
        for destination in self.links:
            if destination.target:
                yield from destination.target.tree()
        yield self


@dataclass
class Round:
    """Inputs that meet one fault, and the harmless marker that follows once it is over."""

    inputs: list[list[Message]]  # frames, requests or files
    marker: Message
    fault: Fault = Fault.NONE
    after_inputs: int = 0  # The fault strikes after this many inputs,
    at_request: int = 0  # or before a peer answers this request of the round, if that is sooner.
    backlog: int = 0  # The peers are down for this many inputs of a KILL.
    blocked: str | None = None  # the destination of a BLOCKAGE, STALL or NEW_MODE
    mode: Mode | None = None  # of a NEW_MODE

    @property
    def messages(self):
        return [message for batch in self.inputs for message in batch]


@dataclass
class Scenario:
    entry: Channel
    rounds: list[Round]
    on_postgres: bool = False
    prunes: bool = False

    @property
    def destinations(self):
        return {each.name: each for channel in self.entry.tree() for each in channel.destinations}

    def using(self, *transports):
        return [each for each in self.destinations.values() if each.transport in transports]
