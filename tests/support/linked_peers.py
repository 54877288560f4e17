# SPDX-License-Identifier: GPL-3.0-or-later
"""A peer for each client connector, which the connector reaches through a port of the caller's.

writer() and reader() return a connector for Sandbox.channel(). `lane` is a name that keeps the
data of several apart, and `seconds` the timeout. A message is known by its number.
"""

import base64
import ctypes
import os
import shutil
import threading

import new_connector_peers as simple
import proton
from amqp_brokers import Broker
from database_checks import MARK_EACH, Database, output
from database_servers import MariaDb, Postgres
from driver import reserve_port
from harness import FAST_POLLING
from postgres_server import programs
from proton.utils import BlockingConnection


class Peer:
    lanes = 8  # How many cases can run at once.
    reader = None
    has_timeout = True
    options = ()  # Of the engine.

    def content(self, number):
        return b"M%dM" % number


class Files(Peer):
    """`kind` is a FileServer."""

    def __init__(self, box, kind):
        self.server = kind(box)
        self.server.start()
        self.port = self.server.port
        if self.server.scheme == "SMB":  # Its calls take turns.
            self.lanes = 1

    def settings(self, lane, port, seconds):
        (self.server.root / lane).mkdir(exist_ok=True)
        (self.server.root / lane).chmod(0o777)
        host = f"127.0.0.1:{port}{self.server.prefix}/{lane}"
        return self.server.settings | {"host": host, "timeout": seconds * 1000}

    def writer(self, lane, port, seconds):
        own = {"outputPattern": "${UUID}", "template": "${message.rawData}"}
        return "File Writer", "FileDispatcher", self.settings(lane, port, seconds) | own

    def reader(self, lane, port, seconds):
        own = FAST_POLLING | {"checkFileAge": False, "afterProcessingAction": "DELETE"}
        return "File Reader", "FileReceiver", self.settings(lane, port, seconds) | own

    def arrived(self, lane):
        return simple.marks(b" ".join(f.read_bytes() for f in (self.server.root / lane).iterdir()))

    def offer(self, lane, number):
        self.server.put(str(number), [self.content(number)])
        (self.server.root / str(number)).rename(self.server.root / lane / str(number))

    def is_drained(self, lane):
        return not any((self.server.root / lane).iterdir())


class Sockets(Peer):
    """`kind` is a Server of new_connector_peers.py."""

    def __init__(self, box, kind):
        self.server = kind(box)
        self.server.server.handle_error = lambda *_: None  # Its connections are meant to break.
        self.port, self.content = self.server.port, self.server.content

    def writer(self, lane, port, seconds):
        millis, raw = seconds * 1000, "${message.rawData}"
        url = f"http://127.0.0.1:{port}/"
        wsdl = self.server.box.files([simple.WSDL % url])[0].as_uri()
        properties, settings = {
            "TCP Sender": ("Tcp", {"remotePort": port, "responseTimeout": millis, "template": raw}),
            "HTTP Sender": ("Http", {"host": url, "socketTimeout": millis, "content": raw}),
            "Web Service Sender": (
                "WebService",
                self.server.settings | {"wsdlUrl": wsdl, "socketTimeout": millis},
            ),
            "SMTP Sender": (
                "Smtp",
                self.server.settings | {"smtpPort": port, "timeout": millis, "body": raw},
            ),
            "DICOM Sender": (
                "DICOM",
                {"port": port, "acceptTo": millis, "template": raw}
                | {"rspTo": seconds, "releaseTo": seconds},
            ),
        }[self.server.type]
        return self.server.type, properties + "Dispatcher", settings

    def arrived(self, lane):
        return sum(self.server.record(), ())


class Mail(simple.MailReceiver):
    def serve(self, reader, writer):
        writer.write(b"220 ready\r\n")
        mail = None
        for line in reader:
            if mail is None:
                mail = b"" if line.startswith(b"DATA") else None
                writer.write(b"250 ok\r\n" if mail is None else b"354 go on\r\n")
            elif line != b".\r\n":
                mail += line
            else:
                head, body = mail.split(b"\r\n\r\n", 1)
                self.judge(base64.b64decode(body) if b"base64" in head else body)
                mail = None
                writer.write(b"250 ok\r\n")


class Tables(Peer):
    """A subclass sets `db` and `port`, and has url()."""

    def settings(self, lane, port, seconds):
        self.db.sql(f"CREATE TABLE IF NOT EXISTS {lane} (id INTEGER, note TEXT, done INTEGER)")
        return {"url": self.url(port, seconds)}

    def writer(self, lane, port, seconds):
        insert = f"INSERT INTO {lane} (note) VALUES (${{message.rawData}})"
        return self.db.writer(insert, **self.settings(lane, port, seconds))

    def reader(self, lane, port, seconds):
        marking = MARK_EACH | {"update": MARK_EACH["update"].replace(" t ", f" {lane} ")}
        select = f"SELECT id, note FROM {lane} WHERE done = 0"
        return self.db.reader(select, **marking | self.settings(lane, port, seconds))

    def arrived(self, lane):
        return simple.marks(" ".join(self.db.sql(f"SELECT note FROM {lane}")).encode())

    def offer(self, lane, number):
        self.db.sql(f"INSERT INTO {lane} VALUES ({number}, 'M{number}M', 0)")

    def is_drained(self, lane):
        return not self.db.sql(f"SELECT id FROM {lane} WHERE done = 0")


class PostgresTables(Tables):
    def __init__(self, box):
        self.db = Postgres(box)
        self.port = self.db.port

    def url(self, port, seconds):
        limits = f"socketTimeout={seconds}&connectTimeout={seconds}"
        return f"jdbc:postgresql://127.0.0.1:{port}/postgres?{limits}"


class OdbcTables(PostgresTables):
    """PostgreSQL's driver stands in for that of SQL Server, whose URL has timeouts."""

    def __init__(self, box):
        super().__init__(box)
        os.environ["ODBCSYSINI"] = str(box.folder)
        (box.folder / "odbcinst.ini").write_text("[FreeTDS]\nDriver=psqlodbcw.so\n")
        self.db.sql("ALTER USER lab PASSWORD 'plain'")
        self.db.settings = self.db.settings | {"password": "plain"}
        os.environ["JAVA_HOME"] = "/nonexistent"  # A JDBC driver would be preferred.

    def url(self, port, seconds):
        limits = f"queryTimeout={seconds};loginTimeout={seconds}"
        return f"jdbc:sqlserver://127.0.0.1:{port};databaseName=postgres;{limits}"


class MariaDbTables(Tables):
    def __init__(self, box):
        self.db = MariaDb(box)
        self.db.sql("SET GLOBAL max_connect_errors = 100000")
        self.port = self.db.port

    def url(self, port, seconds):
        limits = f"socketTimeout={seconds}000&connectTimeout={seconds}000"
        return f"jdbc:mysql://127.0.0.1:{port}/lab?{limits}"


class H2(Database):
    """psql reads it through H2's server for PostgreSQL's protocol."""

    JAR = "/usr/share/java/h2.jar"
    settings = {"username": "lab", "password": "lab", "driver": "org.h2.Driver"}
    url = ""

    def __init__(self, box):
        self.port, self.psql_port = reserve_port(), reserve_port()
        java = "java", "-Dh2.bindAddress=127.0.0.1", "-cp", self.JAR, "org.h2.tools.Server"
        ports = "-tcp", "-tcpPort", self.port, "-pg", "-pgPort", self.psql_port
        box.peer([*java, *ports, "-ifNotExists", "-baseDir", box.folder], self.psql_port)
        self.sql("SET DB_CLOSE_DELAY -1")

    def sql(self, statement):
        server = f"host=127.0.0.1 port={self.psql_port} dbname=lab user=lab password=lab"
        return output(programs() / "psql", "-XqAt", server, "-c", statement)


class JdbcTables(Tables):
    def __init__(self, box):
        self.db = H2(box)
        self.port = self.db.port
        (box.data / "drivers").mkdir()
        shutil.copy(H2.JAR, box.data / "drivers")

    def url(self, port, seconds):
        return f"jdbc:h2:tcp://127.0.0.1:{port}/lab;NETWORK_TIMEOUT={seconds}000"


class Queues(Peer, Broker):
    """The embedded broker, reached like any other."""

    def __init__(self, box):
        Broker.__init__(self, box)
        self.options, self.taken = ("--broker-port", str(self.port)), []
        box.run("broker", "settings", "allowsAnonymous=true", code=None)  # 1.6.0 needs none.

    def connect(self):
        return BlockingConnection(self.url, timeout=60, allowed_mechs="ANONYMOUS")

    def link(self, lane, port, seconds):
        url = f"amqp://127.0.0.1:{port}?amqp.idleTimeout={seconds * 1000}"
        return self.settings(lane, url) | {"username": "", "password": ""}

    def writer(self, lane, port, seconds):
        own = {"template": "${message.rawData}"}
        return "JMS Sender", "JmsDispatcher", self.link(lane, port, seconds) | own

    def reader(self, lane, port, seconds):
        own = {"reconnectIntervalMillis": 200}
        return "JMS Listener", "JmsReceiver", self.link(lane, port, seconds) | own

    def arrived(self, lane):
        self.put(lane, [proton.Message("end")])
        self.taken += self.take(lane, lambda taken: taken and taken[-1].body == "end")
        return simple.marks(" ".join(str(each.body) for each in self.taken).encode())

    def offer(self, lane, number):
        self.put(lane, [self.content(number).decode()])

    def is_drained(self, lane):
        return True


class Topics(Peer):
    def __init__(self, box):
        self.kafka, self.lock = simple.Kafka(box), threading.Lock()
        self.port = int(self.kafka.servers.rsplit(b":")[-1])
        self.producer = self.kafka.client(0, bootstrap_servers=self.kafka.servers)
        self.consumer = self.kafka.client(
            1,
            bootstrap_servers=self.kafka.servers,
            enable_partition_eof=b"true",
            fetch_wait_max_ms=b"50",
        )

    def settings(self, lane, port):
        self.kafka.call("mock_topic_create", self.kafka.cluster, lane.encode(), 1, 1)
        return {"servers": f"127.0.0.1:{port}"}

    def writer(self, lane, port, seconds):
        own = {"topic": lane, "sendTimeout": seconds * 1000}
        return "Kafka Sender", "KafkaSender", self.settings(lane, port) | own

    def reader(self, lane, port, seconds):
        self.has_timeout = False
        own = {"topics": lane, "groupId": lane, "waitForDelivery": False}
        return "Kafka Listener", "KafkaListener", self.settings(lane, port) | own

    def arrived(self, lane):
        with self.lock:
            topic = self.kafka.call("topic_new", self.consumer, lane.encode(), None)
            found = sum(self.kafka.read(topic, 0), ())
            self.kafka.call("consume_stop", topic, 0)
            return found

    def offer(self, lane, number):
        topic = self.kafka.call("topic_new", self.producer, lane.encode(), None)
        copy, size, content = 2, ctypes.c_size_t, self.content(number)
        self.kafka.call("produce", topic, 0, copy, content, size(len(content)), None, size(0), None)

    def is_drained(self, lane):
        return True
