# SPDX-License-Identifier: GPL-3.0-or-later
"""Senders and receivers, and the comparison of their records. Nothing here asks the engine."""

import base64
import collections
import json
import random
import re
import select
import time

from driver import Mllp, accepted, adt, reserve_port
from failing_peers import MllpPeer

PATIENCE = 300  # seconds
HEAD = (
    "MSH|^~\\&|LAB|HOSP|EHR|HOSP|20260102030405||ORU^R01|@ID@|P|2.5\r"
    "PID|1||100001^^^HOSP^MR||testfamily^GIVEN||19700101|F\rOBR|1|O1|F1|PANEL^Panel\r"
)
RESULTS = HEAD + "".join(
    f"OBX|{n}|NM|T{n * 97}^Test  number {n}||{n}.5|mg/dL|1-50|N|||F|||2026010203{n:02}00\r"
    for n in range(1, 31)
)
DOCUMENT = (
    HEAD
    + f"OBX|1|ED|DOC||^AP^PDF^Base64^{base64.b64encode(random.Random(1).randbytes(300_000)).decode()}\r"
)


def label(number):
    return b"K%dK" % number


class Admissions:
    """Makes numbered messages, and recognizes what should become of them."""

    def make(self, number):
        return adt(label(number), label(number) * 100)

    def is_intact(self, number, content):
        """The channels edit MSH and PID."""
        return content.endswith(self.make(number).partition(b"\rPV1|")[2])


class Documents:
    def make(self, number):
        return DOCUMENT.encode().replace(b"@ID@", label(number))

    def is_intact(self, number, content):
        return content.endswith(self.make(number).partition(b"\rOBR|")[2])


class Results:
    def make(self, number):
        return re.sub(b"@ID@|testfamily", label(number), RESULTS.encode())

    def is_intact(self, number, content):
        """They become a FHIR Bundle, with codes from the global channel map."""
        resources = [entry["resource"] for entry in json.loads(content)["entry"]]
        return [
            (each["code"]["coding"][0]["code"], each["valueQuantity"]["value"])
            for each in resources[1:]
        ] == [(f"{10000 + n * 97}-0", n + 0.5) for n in range(1, 31)]


class Sender:
    """Sends `share` of all messages over one connection, and never sends one again."""

    def __init__(self, share, kind, batch=1):
        self.share, self.kind, self.batch = share, kind, batch
        self.port, self.connection = reserve_port(), None
        self.sent_at, self.acknowledged = [], []  # by message number
        self.delays = collections.deque()

    def send(self):
        """Sends one input. Its connection is closed or refused during a redeployment."""
        if self.connection and select.select([self.connection.socket], [], [], 0)[0]:
            self.disconnect()
        try:
            self.connection = self.connection or Mllp(self.port, PATIENCE)
        except ConnectionError:
            return time.sleep(0.1)
        numbers = range(len(self.sent_at), len(self.sent_at) + self.batch)
        content = b"".join(map(self.kind.make, numbers))
        self.sent_at += [time.monotonic()] * self.batch
        try:
            reply = self.connection.send(content)
        except ConnectionError:
            reply = None
        if reply is None:
            return self.disconnect()
        assert accepted(reply, label(numbers[-1])), reply
        self.acknowledged += numbers
        self.delays.append(time.monotonic() - self.sent_at[numbers[0]])

    def disconnect(self):
        self.connection.close()
        self.connection = None


class Receiver(MllpPeer):
    """Takes the messages of `sender`. It refuses each nth once, which then needs a repair."""

    def __init__(self, box, sender, refuses_every=0):
        self.sender, self.refuses_every = sender, refuses_every
        self.refused, self.altered, self.delays = set(), [], collections.deque()
        self.excused = collections.Counter()  # by number: how often it was taken without a reply
        super().__init__(box)

    def answer(self, request):
        found = re.search(rb"K(\d+)K", content := request[1])
        number, code = int(found[1]) if found else -1, b"AA"
        is_sent = 0 <= number < len(self.sender.sent_at)
        unanswered = self.unanswered.pop(content, 0)
        if not is_sent or not self.sender.kind.is_intact(number, content):
            self.altered.append(number)
        if self.refuses_every and number % self.refuses_every == 0 and number not in self.refused:
            self.refused.add(number)
            code = b"AE"
        elif is_sent:
            self.arrived.append(number)
            self.excused[number] += unanswered
            self.delays.append(time.monotonic() - self.sender.sent_at[number])
        return b"\vMSH|^~\\&|||||20260102||ACK|1|P|2.5\rMSA|%s|%s\r\x1c\r" % (code, label(number))

    def missing(self):
        return sorted(set(self.sender.acknowledged).difference(self.arrived))

    def violations(self):
        """Returns the numbers of the messages that were harmed, by the kind of harm."""
        # A repaired message joins the end of its queue.
        ordered = [number for number in self.arrived if number not in self.refused]
        times = collections.Counter(self.arrived)
        found = {
            "lost": self.missing(),
            "altered": self.altered,
            "repeated": [number for number in times if times[number] > 1 + self.excused[number]],
            "overtaken": [late for early, late in zip(ordered, ordered[1:]) if late < early],
        }
        return {harm: numbers for harm, numbers in found.items() if numbers}
