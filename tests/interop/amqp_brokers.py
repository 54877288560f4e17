# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs third-party AMQP brokers on loopback, with their data in a Sandbox.

RabbitMq needs the package rabbitmq-server, or RABBITMQ_SERVER set to the start script of another
version. Artemis needs Java and Maven. Both need python3-qpid-proton.
"""
import json, os, pathlib, re, subprocess, tarfile
import xml.etree.ElementTree as ET

import proton
from proton.utils import BlockingConnection

from harness import program, until
from rig import reserve_port

USER, PASSWORD = "ann", "marked-s3cret"


class Broker:
    """A broker that has the durable `queues` and accepts USER with PASSWORD at `url`."""

    def __init__(self, box):
        self.box, self.port, self.process = box, reserve_port(), None
        self.url = f"amqp://127.0.0.1:{self.port}"
        self.folder = box.folder / f"broker-{self.port}"
        self.folder.mkdir()

    def start(self):
        """Starts or restarts the broker and waits until it serves clients."""
        self.process = self.box.peer(self.command, self.port, env=os.environ | self.environment)

        def serves():
            try:
                connection = self.connect()
            except proton.ProtonException:
                return False
            self.properties = connection.conn.remote_properties
            connection.close()
            return True
        until(serves, "the broker")

    def kill(self):
        self.box.stop_peer(self.process)

    def connect(self):
        return BlockingConnection(self.url, timeout=60, user=USER, password=PASSWORD, allowed_mechs="PLAIN",
                                  allow_insecure_mechs=True)

    def address(self, queue):
        return queue

    def put(self, queue, messages):
        """Sends proton.Message objects or bodies as persistent messages, and waits for confirmation."""
        connection = self.connect()
        sender = connection.create_sender(self.address(queue))
        for message in messages:
            if not isinstance(message, proton.Message):
                message = proton.Message(message, inferred=isinstance(message, bytes))
            message.durable = True
            sender.send(message)
        connection.close()

    def take(self, queue, is_complete):
        """Receives proton.Message objects until is_complete() holds for the list of them."""
        connection, messages = self.connect(), []
        receiver = connection.create_receiver(self.address(queue), credit=100)
        while not is_complete(messages):
            messages.append(receiver.receive())
            receiver.accept()
        connection.close()
        return messages

    def settings(self, destination, url=None):
        """Returns the settings of a JMS connector that uses this broker."""
        table = ET.fromstring('<connectionProperties class="linked-hash-map"><entry><string>remoteURI</string>'
                              f"<string>{url or self.url}</string></entry></connectionProperties>")
        return {"connectionFactoryClass": "org.apache.qpid.jms.JmsConnectionFactory", "connectionProperties": table,
                "username": USER, "password": PASSWORD, "destinationName": destination}


class RabbitMq(Broker):
    """`bindings` maps queues to topics. With a certificates.Certificate, it also serves `tls_url`."""

    def __init__(self, box, queues=(), bindings=None, certificate=None):
        super().__init__(box)
        folder, epmd, tls_port = self.folder, reserve_port(), reserve_port()
        self.tls_url = f"amqps://localhost:{tls_port}"
        (folder / "definitions.json").write_text(json.dumps({
            "vhosts": [{"name": "/"}],
            "users": [{"name": USER, "password": PASSWORD, "tags": ""}],
            "permissions": [{"user": USER, "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}],
            "queues": [{"name": name, "vhost": "/", "durable": True, "auto_delete": False, "arguments": {}}
                       for name in queues],
            "bindings": [{"source": "amq.topic", "vhost": "/", "destination": queue, "destination_type": "queue",
                          "routing_key": topic, "arguments": {}} for queue, topic in (bindings or {}).items()]}))
        lines = [f"listeners.tcp.1 = 127.0.0.1:{self.port}", "distribution.listener.interface = 127.0.0.1",
                 f"load_definitions = {folder}/definitions.json", "log.console = true"]
        if certificate:
            lines += [f"listeners.ssl.1 = 127.0.0.1:{tls_port}", f"ssl_options.certfile = {certificate.cert}",
                      f"ssl_options.keyfile = {certificate.key}", "ssl_options.verify = verify_none"]
        (folder / "rabbitmq.conf").write_text("\n".join(lines) + "\n")
        (folder / "plugins").write_text("[rabbitmq_amqp1_0].\n")
        # The script on the PATH would switch to the system's user and node.
        self.command = [os.environ.get("RABBITMQ_SERVER", "/usr/lib/rabbitmq/bin/rabbitmq-server")]
        self.environment = {
            "HOME": str(folder), "ERL_EPMD_PORT": str(epmd), "ERL_EPMD_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODENAME": "test@localhost", "RABBITMQ_DIST_PORT": str(reserve_port()),
            "RABBITMQ_CONFIG_FILE": f"{folder}/rabbitmq.conf", "RABBITMQ_ENABLED_PLUGINS_FILE": f"{folder}/plugins",
            "RABBITMQ_MNESIA_BASE": f"{folder}/data", "RABBITMQ_LOG_BASE": f"{folder}/log",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+sbwt none +sbwtdcpu none +sbwtdio none"}
        # Otherwise Erlang starts a name server that outlives the test.
        box.peer(["epmd", "-address", "127.0.0.1", "-port", epmd], epmd)
        self.start()

    def address(self, queue):
        return ("/amq/queue/" if self.properties["version"].startswith("3.") else "/queues/") + queue


class Artemis(Broker):
    VERSION = "2.40.0"

    def __init__(self, box, queues=()):
        super().__init__(box)
        name = f"apache-artemis-{self.VERSION}"
        archive = pathlib.Path.home() / f".m2/repository/org/apache/activemq/apache-artemis/{self.VERSION}/{name}-bin.tar.gz"
        if not archive.exists():
            subprocess.run([program("mvn"), "-q", "-B", "dependency:get", "-Dtransitive=false",
                            f"-Dartifact=org.apache.activemq:apache-artemis:{self.VERSION}:tar.gz:bin"], check=True)
        with tarfile.open(archive) as files:
            files.extractall(self.folder)
        self.environment = {"JAVA_ARGS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m"}
        subprocess.run([self.folder / name / "bin/artemis", "create", self.folder / "instance", "--silent", "--nio",
                        "--user", USER, "--password", PASSWORD, "--require-login", "--no-web", "--no-autotune",
                        *(["--queues", ",".join(queues)] if queues else [])],
                       check=True, stdout=subprocess.DEVNULL, env=os.environ | self.environment)
        config = self.folder / "instance/etc/broker.xml"
        acceptor = f'<acceptors><acceptor name="amqp">tcp://127.0.0.1:{self.port}?protocols=AMQP</acceptor></acceptors>'
        text = re.sub(r"(?s)<acceptors>.*</acceptors>", acceptor, config.read_text())
        config.write_text(re.sub(r"(?<=<max-disk-usage>)\d+", "100", text))
        self.command = [self.folder / "instance/bin/artemis", "run"]
        self.start()
