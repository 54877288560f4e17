# SPDX-License-Identifier: GPL-3.0-or-later
"""A system for each type of connector, with the settings that a new connector needs to reach it.

A receiver keeps its own record of the marks, such as "M2M", in what it has accepted. It can be down.
If `refuses`, it refuses the mark REFUSED. If `can_be_silent`, it drops the connection at the first
message with the mark UNANSWERED.
"""

import base64
import ctypes
import ctypes.util
import http.client
import io
import re
import socket
import socketserver
import sqlite3
import subprocess
import threading

import dicom_wire
from as4_partner import Partner, connect
from driver import Mllp, reserve_port, until
from scripted_peers import ENVELOPE, WSDL, reply

REFUSED, UNANSWERED = 66, 77
PORT = "listenerConnectorProperties/port"
OFTEN = {"pollConnectorProperties/pollingFrequency": 100}  # This only saves the test's time.


def hl7(number):
    return (
        b"MSH|^~\\&|WARD|HOSP|LAB|HOSP|20270102||ADT^A08|C%d|P|2.5\r"
        b"PID|1||4711^^^HOSP^MR~8^^^X^SS||M%dM^ANN\r" % (number, number)
    )


def image(number):
    tags = {0x80016: dicom_wire.CAPTURE, 0x80018: b"1.2.3.%d" % number}
    return dicom_wire.elements(tags | {0x100010: b"M%dM^ANN" % number})


def marks(content):
    return tuple(int(found) for found in re.findall(rb"M(\d+)M", content))


def acknowledgment(message, code):
    return b"MSH|^~\\&|||||||ACK|1|P|2.5\rMSA|%s|%s\r" % (code, re.search(rb"C\d+", message)[0])


class Receiver:
    refuses = can_be_silent = False
    source, settings = "Channel Reader", {}
    content = staticmethod(hl7)

    def __init__(self, box):
        self.box, self.accepted = box, []

    def record(self):
        """Returns a tuple of marks for each thing that has arrived, in order."""
        return list(self.accepted)


class Server(Receiver):
    """A subclass talks to one client in serve(), and asks judge() about each message."""

    refuses = can_be_silent = True

    def __init__(self, box):
        super().__init__(box)
        self.port, self.server, self.was_silent = reserve_port(), None, False
        self.set_up(True)
        box.callback(self.set_up, False)

    def set_up(self, is_up):
        if not is_up and self.server:
            self.server.shutdown()
            self.server.server_close()
            self.server = None
        if not is_up:
            return

        class Handler(socketserver.StreamRequestHandler):
            def handle(handler):
                self.serve(handler.rfile, handler.wfile)

        class Listener(socketserver.ThreadingTCPServer):
            allow_reuse_address = daemon_threads = True

        self.server = Listener(("127.0.0.1", self.port), Handler)
        threading.Thread(target=self.server.serve_forever, args=[0.02], daemon=True).start()

    def judge(self, content):
        """Returns whether the message is accepted, or None if it is to get no answer."""
        if marks(content) == (UNANSWERED,) and not self.was_silent:
            self.was_silent = True
            return None
        if marks(content) == (REFUSED,):
            return False
        self.accepted.append(marks(content))
        return True


class MllpReceiver(Server):
    type = "TCP Sender"

    @property
    def settings(self):
        return {"remotePort": self.port}

    def serve(self, reader, writer):
        frame = b""
        while not frame.endswith(b"\x1c\r") and (byte := reader.read(1)):
            frame += byte
        if frame and (is_accepted := self.judge(frame)) is not None:
            writer.write(b"\x0b%s\x1c\r" % acknowledgment(frame, b"AA" if is_accepted else b"AR"))


class HttpReceiver(Server):
    type = "HTTP Sender"

    @property
    def settings(self):
        return {"host": f"http://127.0.0.1:{self.port}/"}

    def answer(self, body, is_accepted):
        return reply(200, b"thanks") if is_accepted else reply(422)

    def serve(self, reader, writer):
        reader.readline()
        body = reader.read(int(http.client.parse_headers(reader).get("Content-Length", 0)))
        if (is_accepted := self.judge(body)) is not None:
            writer.write(self.answer(body, is_accepted))


class HttpReceiverOfHl7(HttpReceiver):
    def answer(self, body, is_accepted):
        ack = acknowledgment(body, b"AA" if is_accepted else b"AR")
        return reply(200, ack, "Content-Type: application/hl7-v2")


class SoapReceiver(HttpReceiver):
    type = "Web Service Sender"

    @property
    def settings(self):
        return {
            "wsdlUrl": self.box.files([WSDL % f"http://127.0.0.1:{self.port}/"])[0].as_uri(),
            "service": "{urn:t}S",
            "port": "{urn:t}P",
            "envelope": ENVELOPE % "<a>${message.encodedData}</a>",
        }

    def answer(self, body, is_accepted):
        fault = "<e:Fault><faultcode>e:Client</faultcode><faultstring>no</faultstring></e:Fault>"
        content = ENVELOPE % ("<ok/>" if is_accepted else fault)
        return reply(200 if is_accepted else 500, content.encode(), "Content-Type: text/xml")


class MailReceiver(Server):
    type = "SMTP Sender"

    @property
    def settings(self):
        return {
            "smtpHost": "127.0.0.1",
            "smtpPort": self.port,
            "to": "ward@a.test",
            "from": "lab@a.test",
        }

    def serve(self, reader, writer):
        writer.write(b"220 ready\r\n")
        while (line := reader.readline()) and not line.startswith(b"QUIT"):
            if not line.startswith(b"DATA"):
                writer.write(b"250 ok\r\n")
                continue
            writer.write(b"354 go on\r\n")
            head, body = b"".join(iter(reader.readline, b".\r\n")).split(b"\r\n\r\n", 1)
            body = base64.b64decode(body) if b"base64" in head else body.replace(b"=\r\n", b"")
            if (is_accepted := self.judge(body)) is None:
                return
            writer.write(b"250 ok\r\n" if is_accepted else b"554 5.6.0 no\r\n")


class DicomReceiver(Server):
    type, source = "DICOM Sender", "DICOM Listener"
    content = staticmethod(lambda number: base64.b64encode(image(number)))

    @property
    def settings(self):
        return {"port": self.port}

    def serve(self, reader, writer):
        dicom_wire.read(reader)
        writer.write(dicom_wire.acceptance(1))
        data = b""
        while reader.peek(1) and (unit := dicom_wire.read(reader))[0] == dicom_wire.DATA:
            data += unit[1]
            if not marks(data):
                continue
            if (is_accepted := self.judge(data)) is None:
                return
            command = {0x100: 0x8001, 0x120: dicom_wire.value_of(data, 0x110)}
            writer.write(dicom_wire.message(1, command | {0x900: 0 if is_accepted else 0xC000}))
            data = b""
        writer.write(dicom_wire.pdu(dicom_wire.RELEASED))


class Folder(Receiver):
    type = "File Writer"

    def __init__(self, box):
        super().__init__(box)
        self.path, self.away = box.folder / "out", box.folder / "away"
        self.path.mkdir()
        self.settings = {"host": self.path}

    def set_up(self, is_up):
        if is_up:
            self.path.unlink()
            self.away.rename(self.path)
        else:
            self.path.rename(self.away)
            self.path.touch()

    def read(self, file):
        return file.read_bytes()

    def record(self):
        files = [file for file in self.path.iterdir() if file.suffix != ".tmp"]
        return [
            marks(self.read(file)) for file in sorted(files, key=lambda f: f.stat().st_mtime_ns)
        ]


class DocumentFolder(Folder):
    type = "Document Writer"

    def read(self, file):
        return subprocess.check_output(["pdftotext", file, "-"])


class ScriptFolder(Folder):
    type = "JavaScript Writer"

    def __init__(self, box):
        super().__init__(box)
        self.settings = {
            "script": f"FileUtil.write('{self.path}/' + UUIDGenerator.getUUID(), false, "
            "connectorMessage.getEncodedData());"
        }


class NextChannel(Folder):
    type = "Channel Writer"

    def __init__(self, box):
        super().__init__(box)
        box.run("create-channel", "reader-to-file", "--name=next", "--folder", self.path)
        box.run("deploy", "next")
        self.settings = {"channelId": box.engine.session.channel("next")["id"]}


class Table(Receiver):
    type, refuses = "Database Writer", True

    def __init__(self, box):
        super().__init__(box)
        self.path = box.folder / "rows.db"
        self.execute(f"CREATE TABLE notes (note TEXT CHECK (note NOT LIKE '%M{REFUSED}M%'))")
        self.settings = {
            "driver": "org.sqlite.JDBC",
            "url": f"jdbc:sqlite:{self.path}",
            "query": "INSERT INTO notes VALUES (${message.encodedData})",
        }

    def execute(self, sql):
        connection = sqlite3.connect(self.path, isolation_level=None, timeout=60)
        rows = connection.execute(sql).fetchall()
        connection.close()
        return rows

    def set_up(self, is_up):
        self.execute("ALTER TABLE %s RENAME TO %s" % (("away", "notes")[:: 1 if is_up else -1]))

    def record(self):
        return [marks(note.encode()) for (note,) in self.execute("SELECT note FROM notes")]


class BrokerQueue(Receiver):
    type, settings = "JMS Sender", {"destinationName": "out"}

    def set_up(self, is_up):
        self.box.run("broker", "online" if is_up else "offline")

    def target(self):
        return "queue://out"

    def record(self):
        listed = self.box.run("broker", "browse", self.target(), code=None).stdout
        numbers = re.findall(rb'"number":(\d+)', listed)
        return [marks(self.box.run("broker", "show", self.target(), n).stdout) for n in numbers]


class Subscriber(Folder):
    """A channel that writes the published documents to the folder."""

    type = "Document Publisher"

    def __init__(self, box):
        super().__init__(box)
        box.run("document-types", "--save=note", "--format=text")
        topic = {"destinationName": "doc.note", "topic": "true", "durableTopic": "true"}
        options = [f"--set-source={key}={value}" for key, value in topic.items()]
        options += ["--set-source=clientId=ward", "--folder", self.path]
        box.run("create-channel", "queue-to-file", "--name=next", *options)
        box.run("deploy", "next")
        until(lambda: "ward" in box.output("broker", "status"), "the subscription")
        self.settings = {"documentType": "note"}

    def set_up(self, is_up):
        self.box.run("broker", "online" if is_up else "offline")


class As4Receiver(Folder):
    type, settings = "AS4 Sender", {"exchangeProfile": "files"}
    POLICY = {"retry": {"count": 1000, "intervalSec": 1, "factor": 1}}

    def __init__(self, box):
        own, self.partner = Partner.pair(box)
        connect(own, self.partner, self.POLICY, "push")
        self.box, self.path = box, self.partner.inbox
        file = self.partner.receiving_channel()
        file.write_text(file.read_text().replace("${originalFilename}", "${UUID}"))
        self.partner.box.serve(file)

    def set_up(self, is_up):
        self.partner.run("start" if is_up else "stop", "in")


class Kafka(Receiver):
    """librdkafka's mock cluster. The topic has several partitions, so order needs a key."""

    type, refuses, PARTITIONS = "Kafka Sender", True, 4

    class Record(ctypes.Structure):
        _fields_ = [
            ("error", ctypes.c_int),
            ("topic", ctypes.c_void_p),
            ("partition", ctypes.c_int32),
            ("payload", ctypes.c_void_p),
            ("size", ctypes.c_size_t),
        ]

    def __init__(self, box):
        super().__init__(box)
        self.library = ctypes.CDLL(ctypes.util.find_library("rdkafka"))
        self.cluster = self.call("mock_cluster_new", self.client(0), 1)
        self.call("mock_topic_create", self.cluster, b"adt", self.PARTITIONS, 1)
        self.servers = ctypes.string_at(self.call("mock_cluster_bootstraps", self.cluster))
        self.settings = {"servers": self.servers.decode(), "topic": "adt", "sendTimeout": 1000}
        box.callback(self.call, "mock_cluster_destroy", self.cluster)

    def call(self, name, *arguments):
        function = getattr(self.library, "rd_kafka_" + name)
        function.restype = ctypes.c_void_p
        return ctypes.c_void_p(function(*arguments))

    def client(self, kind, **settings):
        conf = self.call("conf_new")
        for key, value in (settings | {"log_level": b"0"}).items():
            name = key if key == "log_level" else key.replace("_", ".")
            self.call("conf_set", conf, name.encode(), value, None, 0)
        return self.call("new", kind, conf, None, 0)

    def set_up(self, is_up):
        self.call("mock_broker_set_up" if is_up else "mock_broker_set_down", self.cluster, 1)

    def content(self, number):
        if number == REFUSED:
            produce, invalid_record = 0, 87
            self.call("mock_push_request_errors", self.cluster, produce, 1, invalid_record)
        return hl7(number)

    def read(self, topic, partition):
        self.call("consume_start", topic, partition, ctypes.c_int64(-2))
        while True:
            found = self.call("consume", topic, partition, 60_000)
            record = self.Record.from_address(found.value)
            content = None if record.error else ctypes.string_at(record.payload, record.size)
            self.call("message_destroy", found)
            if content is None:
                return
            yield marks(content)

    def record(self):
        """Returns only the partition with the most records."""
        consumer = self.client(
            1, bootstrap_servers=self.servers, enable_partition_eof=b"true", fetch_wait_max_ms=b"5"
        )
        topic = self.call("topic_new", consumer, b"adt", None)
        partitions = [list(self.read(topic, number)) for number in range(self.PARTITIONS)]
        for number in range(self.PARTITIONS):
            self.call("consume_stop", topic, number)
        self.call("topic_destroy", topic)
        self.call("destroy", consumer)
        return max(partitions, key=len)


class Sender:
    """send() returns whether the sender was told that its message is accepted."""

    type, settings, port = "Channel Reader", {}, None
    is_told = False  # Whether it learns of a message that the source cannot read.

    def __init__(self, box):
        self.box = box

    def send(self, content):
        self.box.send("new", content)
        return True

    def send_number(self, number):
        return self.send(hl7(number))


class Client(Sender):
    is_told = True

    def __init__(self, box):
        super().__init__(box)
        self.port = reserve_port()


class MllpSender(Client):
    type = "TCP Listener"

    def send(self, content):
        return b"MSA|AA" in Mllp(self.port).send(content)


class HttpClient(Client):
    type = "HTTP Listener"

    def post(self, path, body, media_type):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        connection.request("POST", path, body, {"Content-Type": media_type})
        response = connection.getresponse()
        return response.status == 200 and b"MSA|AE" not in response.read()

    def send(self, content):
        return self.post("/", content, "application/hl7-v2")


class SoapClient(HttpClient):
    type = "Web Service Listener"

    def send(self, content):
        text = content.decode().replace("&", "&amp;").replace("\r", "&#13;")
        call = '<m:acceptMessage xmlns:m="http://ws.connectors.connect.mirth.com/">'
        body = ENVELOPE % f"{call}<arg0>{text}</arg0></m:acceptMessage>"
        return self.post("/services/Mirth", body.encode(), "text/xml")


class Modality(Client):
    type, is_told = "DICOM Listener", False

    def send_number(self, number):
        with socket.create_connection(("127.0.0.1", self.port), timeout=60) as connection:
            stream = io.BufferedReader(connection.makefile("rb", 0))
            connection.sendall(dicom_wire.request())
            dicom_wire.read(stream)
            connection.sendall(dicom_wire.store(image(number)))
            return dicom_wire.value_of(dicom_wire.read(stream)[1], 0x900) == bytes(2)


class Uploader(Sender):
    """Always uses the same name, as soon as it is free."""

    type = "File Reader"

    def __init__(self, box):
        super().__init__(box)
        self.folder = box.folder / "in"
        self.folder.mkdir()
        self.settings = OFTEN | {"host": self.folder, "fileAge": 100}

    def send(self, content):
        (self.folder / ".new").write_bytes(content)
        (self.folder / ".new").rename(self.folder / "adt.hl7")
        return until(lambda: not (self.folder / "adt.hl7").exists(), "the reader", 20)


class ScriptInput(Uploader):
    type = "JavaScript Reader"

    def __init__(self, box):
        super().__init__(box)
        file = f"'{self.folder}/adt.hl7'"
        self.settings = OFTEN | {
            "script": f"if (!new java.io.File({file}).exists()) return; "
            f"var text = FileUtil.read({file}); new java.io.File({file})['delete'](); return text;"
        }


class Rows(Sender):
    type = "Database Reader"

    def __init__(self, box):
        super().__init__(box)
        self.table = Table(box)
        self.table.execute("CREATE TABLE inbox (id INTEGER PRIMARY KEY, note TEXT, done INTEGER)")
        self.settings = OFTEN | {key: self.table.settings[key] for key in ("driver", "url")}
        self.settings["select"] = "SELECT id, note FROM inbox WHERE done = 0 ORDER BY id"
        self.settings["update"] = "UPDATE inbox SET done = 1 WHERE id = ${id}"

    def send_number(self, number):
        self.table.execute(f"INSERT INTO inbox (note, done) VALUES ('M{number}M', 0)")
        return True


class Producer(Sender):
    type, settings = "JMS Listener", {"destinationName": "in"}

    def send(self, content):
        self.box.run("broker", "send", "queue://in", "-", stdin=content)
        return True


class KafkaProducer(Sender):
    type = "Kafka Listener"

    def __init__(self, box):
        super().__init__(box)
        self.kafka = kafka = Kafka(box)
        self.settings = {"servers": kafka.servers.decode(), "topics": "adt", "groupId": "ward"}
        self.producer = kafka.client(0, bootstrap_servers=kafka.servers)
        self.topic = kafka.call("topic_new", self.producer, b"adt", None)

    def send(self, content):
        copy, size = 2, ctypes.c_size_t
        self.kafka.call(
            "produce", self.topic, 0, copy, content, size(len(content)), None, size(0), None
        )
        return not self.kafka.call("flush", self.producer, 60_000).value


class As4Sender(Client):
    type, is_told = "AS4 Listener", False

    def __init__(self, box):
        own, self.partner = Partner.pair(box)
        self.box, self.port = box, own.port
        policy = As4Receiver.POLICY
        self.partner.configure(policy, self.partner.profile("files", "outbound", own.name, own.url))
        own.configure(
            policy,
            own.profile("files", "inbound", self.partner.name, self.partner.url, channel="new"),
        )
        self.partner.box.serve(self.partner.sending_channel("files"))

    def send(self, content):
        before = self.partner.count_acknowledged()
        self.partner.drop("adt.hl7", content)
        return until(lambda: self.partner.count_acknowledged() > before, "the receipt")


RECEIVERS = [
    MllpReceiver,
    HttpReceiver,
    HttpReceiverOfHl7,
    SoapReceiver,
    MailReceiver,
    DicomReceiver,
    Folder,
    DocumentFolder,
    ScriptFolder,
    NextChannel,
    Table,
    BrokerQueue,
    Subscriber,
    As4Receiver,
    Kafka,
]
SENDERS = [
    MllpSender,
    HttpClient,
    SoapClient,
    Modality,
    Uploader,
    ScriptInput,
    Rows,
    Producer,
    KafkaProducer,
    As4Sender,
]
