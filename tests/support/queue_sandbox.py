# SPDX-License-Identifier: GPL-3.0-or-later
"""A sandbox for the tests of stored messages.

The channel queues each message for a File Writer, whose folder is blocked until the test opens it.
"""

import contextlib
import os
import sqlite3
import xml.etree.ElementTree as xml

from driver import Mllp, accepted, adt, load_channel, reserve_port, until
from harness import Sandbox, configure

CHANNEL = "stored"
PATIENT, PASSWORD, ATTACHED, COLUMN = b"TESTFAMILY", b"MarkedPassword", b"MarkedScan", b"0000100001"
ENCRYPTION = ("encryptData", "encryptAttachments", "encryptCustomMetaData")


def message(number):
    return adt(b"M%d" % number) + b"ZAT|" + ATTACHED + b"%d|\r" % number


class QueueSandbox(Sandbox):
    """Its folder is the current directory, because the channel's output folder is relative."""

    def __init__(self, options):
        super().__init__(options)
        self.callback(os.chdir, os.getcwd())
        os.chdir(self.folder)
        self.out, self.port = self.folder / "out", reserve_port()
        self.database = self.data / "millrace.db"
        self.out.touch()

    def queue_channel(self, encrypted=(), listens=True):
        path, _ = load_channel("production", self.folder, self.port, connections=1)
        channel = xml.parse(path).getroot()
        channel.find("name").text = CHANNEL
        destinations = channel.find("destinationConnectors")
        del destinations[1:]
        configure(
            destinations[0],
            "File Writer",
            "FileDispatcher",
            {
                "host": "out",
                "outputPattern": "${message.messageId}",
                "template": "${message.rawData}",
                "password": PASSWORD.decode(),
                "destinationConnectorProperties/queueEnabled": "true",
                "destinationConnectorProperties/retryIntervalMillis": "500",
            },
        )
        if not listens:
            configure(channel.find("sourceConnector"), "Channel Reader", "VmReceiver", {})
        for elements in channel.iter("elements"):
            elements.clear()
        channel.find("preprocessingScript").text = (
            "$c('mrn', /PID\\|1\\|\\|(\\d+)/.exec(message)[1]); return message;"
        )
        for parent, text in [
            ("properties", f"<{option}>true</{option}>")
            for option in (*encrypted, "storeAttachments")
        ] + [
            (
                "properties",
                "<metaDataColumns><metaDataColumn><name>MRN</name><type>STRING</type>"
                "<mappingName>mrn</mappingName></metaDataColumn></metaDataColumns>",
            ),
            (
                "properties",
                "<attachmentProperties><type>Regex</type><properties>"
                "<entry><string>regex.pattern0</string><string>ZAT\\|([^|]*)</string></entry>"
                "<entry><string>regex.mimetype0</string><string>text/plain</string></entry>"
                "</properties></attachmentProperties>",
            ),
            (
                ".",
                "<exportData><metadata><enabled>true</enabled><pruningSettings><pruneMetaDataDays>0</pruneMetaDataDays>"
                "<archiveEnabled>true</archiveEnabled></pruningSettings></metadata></exportData>",
            ),
        ]:
            parent, element = channel.find(parent), xml.fromstring(text)
            parent[:] = [child for child in parent if child.tag != element.tag] + [element]
        path.write_bytes(xml.tostring(channel))
        return path

    @contextlib.contextmanager
    def sql(self):
        with contextlib.closing(sqlite3.connect(self.database)) as connection, connection:
            yield connection

    def send_messages(self, count):
        with contextlib.closing(Mllp(self.port)) as connection:
            for number in range(1, count + 1):
                assert accepted(connection.send(message(number)), b"M%d" % number)

    def queue(self, count, encrypted=()):
        with self.running(self.queue_channel(encrypted)):
            self.send_messages(count)

    def deliver(self):
        """Drains the queue and verifies the output. Returns the delivered IDs and the error count."""
        self.out.unlink()
        with self.running() as engine:
            until(lambda: engine.statistics(CHANNEL)["queued"] == 0, seconds=240)
            errors = engine.statistics(CHANNEL)["error"]
        files = {int(f.name): f.read_bytes() for f in self.out.iterdir()}
        altered = [number for number, content in files.items() if content != message(number)]
        assert not altered, f"{len(altered)} altered messages were delivered"
        return set(files), errors

    def use_key_file(self, path):
        wrapper = self.folder / "with-key"
        wrapper.write_text(f'#!/bin/sh\nexec "{self.binary}" "$@" --key-file "{path}"\n')
        wrapper.chmod(0o700)
        self.binary = str(wrapper)
