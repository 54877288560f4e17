# SPDX-License-Identifier: GPL-3.0-or-later
"""The twelve channels and their peers."""

import xml.etree.ElementTree as ET

from as4_partner import Partner
from database_checks import Sqlite
from harness import DESTINATION, QUEUED, SOURCE, apply_settings, configure

from ..accounting.configuration import PRUNE_AT_ONCE, add_script
from . import TESTS
from .peers import PATIENCE, Admissions, Documents, Receiver, Results, Sender

ATTACHMENTS = r"""<attachmentProperties><type>Regex</type><properties>
    <entry><string>regex.pattern0</string><string>\^Base64\^([^\r]+)</string></entry>
    <entry><string>regex.mimetype0</string><string>application/pdf</string></entry>
    </properties></attachmentProperties>"""
REMEMBER = "globalMap.put(channelName, msg['MSH']['MSH.10']['MSH.10.1'].toString());"
READ_ROW = "var row = new XML(msg); $c('id', String(row.id)); msg = String(row.body);"
TIMEOUTS = {"sendTimeout": PATIENCE * 1000, "responseTimeout": PATIENCE * 1000}


class Hospital:
    """Starts the engine of `box` and an AS4 partner. `receivers` and `channels` are by name."""

    def __init__(self, box):
        self.box, self.senders, self.receivers, self.channels = box, [], {}, {}
        hub = self.sender(0.4, Admissions())
        self.add_benchmark("hub", "hub/hub", hub)
        for name, refuses_every in ("feed1", 0), ("feed2", 0), ("feed3", 200):
            self.add_benchmark(name, "hub/" + name, receiver=Receiver(box, hub, refuses_every))
        results = self.sender(0.1, Results())
        self.add_benchmark("fhir", "fhir/fhir", results, Receiver(box, results))
        documents = self.sender(0.01, Documents())
        self.add_relay("documents", documents, Receiver(box, documents, 10))
        apply_settings(
            self.channels["documents"].find("properties"),
            {"attachmentProperties": ET.fromstring(ATTACHMENTS), "storeAttachments": True},
        )
        batches = self.sender(0.288, Admissions(), batch=10)
        self.add_relay("batches", batches, Receiver(box, batches))
        apply_settings(self.channels["batches"], {"processBatch": True, "firstResponse": False})
        self.add_database(self.sender(0.1, Admissions()))
        self.add_publisher(self.sender(0.1, Admissions()))
        # The share is small because the records of transfers are kept for at least a day.
        self.add_as4(self.sender(0.002, Admissions()))
        box.serve_broker(*map(self.write, self.channels))

    def sender(self, *arguments, **options):
        self.senders.append(Sender(*arguments, **options))
        return self.senders[-1]

    def add_benchmark(self, name, file, sender=None, receiver=None):
        """Adds a channel of tests/bench/channels/site."""
        channel = ET.parse(TESTS / f"bench/channels/site/{file}.xml").getroot()
        self.channels[name] = channel
        apply_settings(channel, {"id": name, "name": name})
        if sender:
            apply_settings(channel, {"listenerConnectorProperties/port": sender.port})
        if receiver:
            self.receivers[name] = receiver
            apply_settings(
                channel.find(DESTINATION + "."), TIMEOUTS | {"remotePort": receiver.port}
            )

    def add_relay(self, name, sender, receiver=None, destination=None):
        self.add_benchmark(name, "relay/relay", sender, receiver)
        add_script(self.channels[name].find(SOURCE + "."), "transformer", REMEMBER)
        if destination:
            configure(self.channels[name].find(DESTINATION + "."), *destination)

    def mllp_sender(self, name, sender):
        self.receivers[name] = Receiver(self.box, sender)
        settings = {"remotePort": self.receivers[name].port, "keepConnectionOpen": True}
        return "TCP Sender", "TcpDispatcher", QUEUED | TIMEOUTS | settings

    def add_exit(self, name, source, sender, step="1;"):
        """Adds a channel that passes on the messages that another one has got from `sender`."""
        file = self.box.channel(name, source, self.mllp_sender(name, sender), step)
        self.channels[name] = ET.parse(file).getroot()

    def add_database(self, sender):
        database = Sqlite(self.box)
        database.sql("PRAGMA journal_mode = WAL")
        database.sql("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, body TEXT)")
        writer = database.writer("INSERT INTO t (body) VALUES (${message.encodedData})")
        reader = database.reader(
            "SELECT id, body FROM t ORDER BY id",
            updateMode=3,
            update="DELETE FROM t WHERE id = ${id}",
        )
        self.add_relay("to_database", sender, destination=writer)
        self.add_exit("from_database", reader, sender, READ_ROW)

    def add_publisher(self, sender):
        self.box.run("document-types", "--save", "hl7", "--format", "text")
        publisher = (
            "Document Publisher",
            "DocumentPublisher",
            {"documentType": "hl7", "recipient": "ward"},
        )
        listener = "JMS Listener", "JmsReceiver", {"destinationName": "client.ward"}
        self.add_relay("to_publisher", sender, destination=publisher)
        self.add_exit("from_broker", listener, sender)

    def add_as4(self, sender):
        own, self.partner = own, partner = Partner.pair(self.box)
        policy = {"retry": {"count": 1000, "intervalSec": 1, "factor": 1}}
        own.configure(policy, own.profile("hl7", "outbound", partner.name, partner.url, channel=""))
        partner.configure(policy, partner.profile("hl7", "inbound", own.name, own.url))
        listener = "AS4 Listener", "As4Listener", {"host": "127.0.0.1", "port": partner.port}
        partner.box.serve(partner.box.channel("in", listener, self.mllp_sender("as4", sender)))
        self.add_relay(
            "as4", sender, destination=("AS4 Sender", "As4Sender", {"exchangeProfile": "hl7"})
        )

    def write(self, name):
        """Returns the channel's file. All destinations queue, so that outages keep the order."""
        channel, file = self.channels[name], self.box.folder / f"{name}.xml"
        for destination in channel.iter("destinationConnectorProperties"):
            apply_settings(destination, QUEUED)
        apply_settings(channel, {"exportData": ET.fromstring(PRUNE_AT_ONCE)})
        file.write_bytes(ET.tostring(channel))
        return file

    def set_fault(self, fault):
        """Makes all receivers fail in this way, or work again if it is None."""
        for receiver in self.receivers.values():
            receiver.set_fault(fault)
        self.partner.run("stop" if fault else "start", "--channel", "in")

    def redeploy(self):
        options = [word for name in self.channels for word in ("--channel", name)]
        self.box.run("deploy", *options, timeout=PATIENCE)

    def repair(self):
        """Repairs only where a receiver refuses, so that any other failure shows as a loss."""
        # A message counts as one that may have arrived if a reset came before its refusal.
        failures = "--status", "ERROR", "--include", "may-have-arrived", "--stored-content"
        for name, receiver in self.receivers.items():
            if receiver.refuses_every:
                self.box.run("reprocess", "--channel", name, *failures, timeout=PATIENCE)
