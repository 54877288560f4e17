# SPDX-License-Identifier: GPL-3.0-or-later
"""A workspace with the traffic of a hospital, of any size.

The channel `hub` routes its messages to `feed1`, and `relay0` stands alone. The program under test
processes a few thousand messages, whose rows are then copied. So the store has what that version
really writes, and a million messages take minutes.
"""

import contextlib
import itertools
import random
import sqlite3
import struct
import time
import xml.etree.ElementTree as ET
import zlib

from driver import TESTS, Mllp, accepted, reserve_port, until
from harness import DESTINATION, apply_settings
from hub_channels import Receiver

DAYS = 30
TROUBLE = """var ward = msg['PV1']['PV1.3']['PV1.3.1'].toString();
if (ward == 'FAIL') throw new Error('Unknown ward');
if (ward == 'WARN') replacer.replaceValues('${unset}', connectorMessage);
"""


def admission(number, ward="ICU", family=None):
    """Returns an ADT message of about 650 bytes, whose control ID is `number`."""
    chance = random.Random(number)

    def name():
        return "".join(
            chance.choice("bdklmnrst") + chance.choice("aeiou") for _ in range(4)
        ).title()

    segments = [
        f"MSH|^~\\&|ADT1|GENERAL|EHR|GENERAL|20260102030405||ADT^A01^ADT_A01|{number}|P|2.5",
        "EVN|A01|20260102030405",
        f"PID|1||{4_000_000 + number}^^^GENERAL^MR~{chance.randrange(10**9)}^^^STATE^SS||"
        f"{family or name()}^{name()}||19700101|F|||12 {name()} Street^^{name()}^NY^10001",
        f"NK1|1|{name()}^{name()}|SPO^Spouse||555-{chance.randrange(10**7)}",
        f"PV1|1|I|{ward}^101^1^GENERAL||||{chance.randrange(10**5)}^{name()}^{name()}|||MED",
        *(
            f"OBX|{n}|NM|{chance.randrange(10**4)}-1^{name()}^LN||{chance.randrange(200)}|mg/dL"
            "|70-105|N|||F|||20260102030405"
            for n in range(1, 5)
        ),
    ]
    return ("\r".join(segments) + "\r").encode()


class LargeSite:
    """The channel files, senders and receivers of the site in a Sandbox."""

    def __init__(self, box):
        self.box, self.files, self.ports, self.receivers = box, [], [], []
        self._numbers, self._deliverable = itertools.count(1), 0
        for name, mode in (
            ("hub/feed1", "PRODUCTION"),
            ("hub/hub", "PRODUCTION"),
            (
                "relay/relay",
                "DEVELOPMENT",
            ),
        ):
            self._write_channel(name, mode)

    def _write_channel(self, name, mode):
        source = TESTS / f"bench/channels/site/{name}.xml"
        text = source.read_text().replace("@N@", "0").replace("<script>", "<script>" + TROUBLE)
        if "@IN@" in text:
            self.ports.append(reserve_port())
            text = text.replace("@IN@", str(self.ports[-1]))
        if "@OUT@" in text:
            self.receivers.append(Receiver(self.box))
            text = text.replace("@OUT@", str(self.receivers[-1].port))

        channel = ET.fromstring(text)
        del channel.find("destinationConnectors")[1:]
        apply_settings(channel, {"messageStorageMode": mode})
        apply_settings(channel.find(DESTINATION + "properties"), {"retryIntervalMillis": 200})
        self.files.append(self.box.folder / source.name)
        self.files[-1].write_bytes(ET.tostring(channel))

    def send(self, count, ward="ICU", family=None):
        """Stores `count` more messages in each channel. Ward FAIL fails, and WARN gets a warning."""
        for port in self.ports:
            with contextlib.closing(Mllp(port)) as connection:
                for number in itertools.islice(self._numbers, count):
                    reply = connection.send(admission(number, ward, family))
                    assert ward == "FAIL" or accepted(reply, b"%d" % number), reply
        self._deliverable += 0 if ward == "FAIL" else count

    def wait_for_delivery(self):
        until(lambda: all(len(r.ids) >= self._deliverable for r in self.receivers), "deliveries")

    def fill(self, messages, failures=400, originals=1000):
        """Fills a workspace on SQLite with about that many messages, and leaves it stopped.

        One in 200 has a warning. The failures and the only patient named Sampleson are among the
        oldest, so that whatever looks for them has to pass all others.
        """
        with self.box.running(*self.files):
            self.send(failures // 2, "FAIL")
            self.send(1, family="Sampleson")
            self.send(originals // 200, "WARN")
            self.send(originals - originals // 200)
            self.wait_for_delivery()

        end = int(time.time() - 120) * 1000
        copies = messages // len(self.files) // originals - 1
        with contextlib.closing(sqlite3.connect(self.box.data / "millrace.db")) as database:
            database.executescript("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF")
            for local, channel in database.execute("SELECT * FROM d_channels").fetchall():
                _copy_newest(database, local, channel, originals, copies)
                _spread_over_days(database, local, end)
            database.executescript(
                "DELETE FROM volume_position; DELETE FROM volume_history; PRAGMA journal_mode = WAL"
            )


def _copy_newest(database, local, channel, count, copies):
    first = database.execute(f"SELECT max(id) FROM d_m{local}").fetchone()[0] - count + 1
    shifts = range(count, count * copies + 1, count)
    for table, key in ("d_m", "id"), ("d_mm", "message_id"), ("d_mcm", "message_id"):
        names = [row[1] for row in database.execute(f"PRAGMA table_info({table}{local})")]
        values = [f'"{n}" + :shift' if n in (key, "origin_message_id") else f'"{n}"' for n in names]
        database.executemany(
            f"INSERT INTO {table}{local} SELECT {', '.join(values)} FROM {table}{local}"
            f" WHERE {key} >= {first} AND {key} < {first + count}",
            ({"shift": shift} for shift in shifts),
        )

    # A stored value ends with a checksum that covers its row; see docs/reference/storage.md.
    def moved(message, connector, kind, data_type, value, shift):
        identity = f"C{channel}\0{data_type or ''}\0".encode()
        identity += struct.pack("<3q", message + shift, connector, kind)
        checksum = struct.pack("<I", zlib.crc32(identity + value[:-4]))
        return message + shift, connector, kind, data_type, value[:-4] + checksum

    rows = database.execute(
        f"SELECT * FROM d_mc{local} WHERE message_id >= {first} ORDER BY rowid"
    ).fetchall()
    database.executemany(
        f"INSERT INTO d_mc{local} VALUES (?, ?, ?, ?, ?)",
        (moved(*row, shift) for shift in shifts for row in rows),
    )


def _spread_over_days(database, local, end):
    newest = database.execute(f"SELECT max(id) FROM d_m{local}").fetchone()[0]
    date = f"{end} - ({newest} - %s) * {DAYS * 86_400_000 // newest}"
    database.execute(f"UPDATE d_m{local} SET received_date = {date % 'id'}")
    columns = "received_date", "send_date", "response_date"
    changes = [f"{name} = {name} - received_date + {date % 'message_id'}" for name in columns]
    database.execute(f"UPDATE d_mm{local} SET {', '.join(changes)}")
