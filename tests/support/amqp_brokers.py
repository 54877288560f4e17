# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs third-party AMQP brokers on loopback, with their data in a Sandbox.

RabbitMq needs the package rabbitmq-server, or RABBITMQ_SERVER set to the start script of another
version. RabbitMq4 uses the conda environment in RABBITMQ4_PREFIX, or creates one with micromamba.
Artemis and ActiveMqClassic need Java and Maven. All need python-qpid-proton.
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tarfile
import xml.etree.ElementTree as ET

import proton
from driver import reserve_port
from harness import TESTS, maven_classpath, program, until
from proton.utils import BlockingConnection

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
        return BlockingConnection(
            self.url,
            timeout=60,
            user=USER,
            password=PASSWORD,
            allowed_mechs="PLAIN",
            allow_insecure_mechs=True,
        )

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
        table = ET.fromstring(
            '<connectionProperties class="linked-hash-map"><entry><string>remoteURI</string>'
            f"<string>{url or self.url}</string></entry></connectionProperties>"
        )
        return {
            "connectionFactoryClass": "org.apache.qpid.jms.JmsConnectionFactory",
            "connectionProperties": table,
            "username": USER,
            "password": PASSWORD,
            "destinationName": destination,
        }


class RabbitMq(Broker):
    """`bindings` maps queues to topics, and `arguments` to their optional arguments.

    With a certificates.Certificate, it also serves `tls_url`. If `joins` is another node, the two
    form a cluster.
    """

    def __init__(self, box, queues=(), bindings=None, certificate=None, arguments=None, joins=None):
        super().__init__(box)
        folder, tls_port = self.folder, reserve_port()
        self.joins, self.node = joins, f"test{self.port}@localhost"
        self.epmd = epmd = joins.epmd if joins else reserve_port()
        self.tls_url = f"amqps://localhost:{tls_port}"
        (folder / "definitions.json").write_text(
            json.dumps(
                {
                    "vhosts": [{"name": "/"}],
                    "users": [{"name": USER, "password": PASSWORD, "tags": ""}],
                    "permissions": [
                        {"user": USER, "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}
                    ],
                    "queues": [
                        {
                            "name": name,
                            "vhost": "/",
                            "durable": True,
                            "auto_delete": False,
                            "arguments": (arguments or {}).get(name, {}),
                        }
                        for name in queues
                    ],
                    "bindings": [
                        {
                            "source": "amq.topic",
                            "vhost": "/",
                            "destination": queue,
                            "destination_type": "queue",
                            "routing_key": topic,
                            "arguments": {},
                        }
                        for queue, topic in (bindings or {}).items()
                    ],
                }
            )
        )
        lines = [
            f"listeners.tcp.1 = 127.0.0.1:{self.port}",
            "distribution.listener.interface = 127.0.0.1",
            f"load_definitions = {folder}/definitions.json",
            "log.console = true",
        ]
        if joins:
            lines += [
                "cluster_formation.peer_discovery_backend = classic_config",
                f"cluster_formation.classic_config.nodes.1 = {joins.node}",
            ]
        if certificate:
            lines += [
                f"listeners.ssl.1 = 127.0.0.1:{tls_port}",
                f"ssl_options.certfile = {certificate.cert}",
                f"ssl_options.keyfile = {certificate.key}",
                "ssl_options.verify = verify_none",
            ]
        (folder / "rabbitmq.conf").write_text("\n".join(lines) + "\n")
        (folder / "plugins").write_text("[rabbitmq_amqp1_0].\n")
        script, name_server = self.programs()
        self.command = [script]
        self.environment = {
            "PATH": f"{os.path.dirname(name_server)}:{os.environ['PATH']}",
            "HOME": str((joins or self).folder),  # It has the cookie that the nodes share.
            "ERL_EPMD_PORT": str(epmd),
            "ERL_EPMD_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODENAME": self.node,
            "RABBITMQ_DIST_PORT": str(reserve_port()),
            "RABBITMQ_CONFIG_FILE": f"{folder}/rabbitmq.conf",
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{folder}/plugins",
            "RABBITMQ_MNESIA_BASE": f"{folder}/data",
            "RABBITMQ_LOG_BASE": f"{folder}/log",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+sbwt none +sbwtdcpu none +sbwtdio none",
        }
        # Otherwise Erlang starts a name server that outlives the test.
        if not joins:
            box.peer([name_server, "-address", "127.0.0.1", "-port", epmd], epmd)
        self.start()

    def control(self, *arguments):
        """Runs rabbitmqctl on this node, and returns its output."""
        command = [pathlib.Path(self.command[0]).with_name("rabbitmqctl"), "-q", *arguments]
        return subprocess.check_output(command, env=os.environ | self.environment, timeout=120)

    def programs(self):
        """Returns the paths of the start script and of Erlang's name server."""
        # The script on the PATH would switch to the system's user and node.
        return os.environ.get("RABBITMQ_SERVER", "/usr/lib/rabbitmq/bin/rabbitmq-server"), program(
            "epmd"
        )

    def take(self, queue, is_complete):
        """Gives textual data as a string, as a JMS client would."""

        def decode_last(messages):
            if messages and str(messages[-1].content_type).startswith("text/plain"):
                messages[-1].body = bytes(messages[-1].body).decode()
            return is_complete(messages)

        return super().take(queue, decode_last)

    def address(self, queue):
        return (
            "/amq/queue/" if self.properties["version"].startswith("3.") else "/queues/"
        ) + queue


class RabbitMq4(RabbitMq):
    """The build of conda-forge, because Debian 12 has only version 3."""

    VERSION = "4.2.5"

    def programs(self):
        prefix = os.environ.get("RABBITMQ4_PREFIX")
        if not prefix and self.joins:
            prefix = self.joins.folder / "conda"
        elif not prefix:
            assert shutil.which(
                "micromamba"
            ), "RabbitMQ 4 needs micromamba on the PATH, or RABBITMQ4_PREFIX"
            prefix = self.folder / "conda"
            subprocess.run(
                [
                    "micromamba",
                    "create",
                    "-q",
                    "-y",
                    "-p",
                    prefix,
                    "-c",
                    "conda-forge",
                    f"rabbitmq-server={self.VERSION}",
                ],
                check=True,
            )
        return f"{prefix}/lib/rabbitmq/sbin/rabbitmq-server", f"{prefix}/bin/epmd"


class ActiveMqClassic(Broker):
    """Keeps messages in memory. Its Java client takes from the topics and queues named in `observed`."""

    ARTIFACTS = [
        *(
            f"org.apache.activemq:activemq-{part}:5.18.6"
            for part in ("amqp", "broker", "client", "openwire-legacy")
        ),
        "jakarta.jms:jakarta.jms-api:2.0.3",
        "org.apache.qpid:proton-j:0.34.1",
        "org.fusesource.hawtbuf:hawtbuf:1.11",
        "org.slf4j:slf4j-api:2.0.13",
    ]

    def __init__(self, box, observed):
        super().__init__(box)
        self.environment = {}
        self.command = [
            "java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            maven_classpath(self.ARTIFACTS),
            TESTS / "interop/data/ClassicBroker.java",
            self.url,
            self.folder / "observed",
            ",".join(observed),
        ]
        self.start()

    def observed(self):
        """Returns "ADDRESS TEXT" for each message that the Java client has received."""
        return (self.folder / "observed").read_text().splitlines()


class Artemis(Broker):
    VERSION = "2.40.0"

    def __init__(self, box, queues=()):
        super().__init__(box)
        name = f"apache-artemis-{self.VERSION}"
        archive = (
            pathlib.Path.home()
            / f".m2/repository/org/apache/activemq/apache-artemis/{self.VERSION}/{name}-bin.tar.gz"
        )
        if not archive.exists():
            subprocess.run(
                [
                    program("mvn"),
                    "-q",
                    "-B",
                    "dependency:get",
                    "-Dtransitive=false",
                    f"-Dartifact=org.apache.activemq:apache-artemis:{self.VERSION}:tar.gz:bin",
                ],
                check=True,
            )
        with tarfile.open(archive) as files:
            files.extractall(self.folder)
        self.environment = {"JAVA_ARGS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m"}
        subprocess.run(
            [
                self.folder / name / "bin/artemis",
                "create",
                self.folder / "instance",
                "--silent",
                "--nio",
                "--user",
                USER,
                "--password",
                PASSWORD,
                "--require-login",
                "--no-web",
                "--no-autotune",
                *(["--queues", ",".join(queues)] if queues else []),
            ],
            check=True,
            stdout=subprocess.DEVNULL,
            env=os.environ | self.environment,
        )
        config = self.folder / "instance/etc/broker.xml"
        acceptor = f'<acceptors><acceptor name="amqp">tcp://127.0.0.1:{self.port}?protocols=AMQP</acceptor></acceptors>'
        text = re.sub(r"(?s)<acceptors>.*</acceptors>", acceptor, config.read_text())
        config.write_text(re.sub(r"(?<=<max-disk-usage>)\d+", "100", text))
        self.command = [self.folder / "instance/bin/artemis", "run"]
        self.start()
