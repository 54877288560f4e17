# SPDX-License-Identifier: GPL-3.0-or-later
"""What tests/release/write_fixture.py puts into a workspace, and the tests expect to come out.

A fixture has no port and no path of the machine that made it. Its channels use a Windows folder,
which the setting pathMappings maps, and its AS4 profile is imported again with the partner's URL.
"""

import contextlib
import subprocess

from amqp_peer import Client

FOLDER = r"C:\hl7"
# The text between the angle brackets is stored as an attachment.
TEXTS = [f"{n} Müller <{'report ' * 30**n}>" for n in range(3)]
FAILURES = list("abcdef")
BURST = [str(n) for n in range(100)]
PAYLOAD = bytes(range(256)) * 16
PASSWORD = "of the broker's user"
AS4_POLICY = {"retry": {"count": 1000, "intervalSec": 1, "factor": 1}}
# A script whose only effect is the warning file-operation-failed.
WARNING_STEP = r"if (msg == 'warned') new java.io.File('C:\\hl7\\no\\parent').mkdir();"
# Only its MSH-18 says how this message is encoded.
DECLARED = (
    "MSH|^~\\&|A|B|C|D|20270101||ADT^A01|1|P|2.5||||||8859/1\rPID|1||7||Müller^Jo\r"
).encode("latin-1")


def release_of(box):
    """Returns the first two numbers of the program's version, such as (1, 5)."""
    version = subprocess.check_output([box.binary, "--version"]).split()[1]
    return tuple(int(number) for number in version.split(b".")[:2])


def map_folder(box, target):
    box.run("settings", "--set", f"pathMappings={FOLDER}={target}")


def send(box, channel, text):
    """Uses the command, because an old engine has another version of the protocol."""
    box.run("send", "--channel", channel, "-", stdin=text.encode(), code=None)


def broker_client(box):
    url = box.json("broker", "status")[0]["url"]
    port = int(url.rpartition(":")[2])
    return contextlib.closing(Client(port, container="lab", user="lab", password=PASSWORD))
