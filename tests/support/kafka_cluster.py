# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Apache Kafka on loopback, with its data in a Sandbox. Needs a JDK and Maven."""

import base64
import os
import subprocess
import uuid

from driver import TESTS, reserve_port
from harness import program

VERSION = "4.1.1"
USER, PASSWORD = "ann", "marked-s3cret"
JAVA = ["java", "-Xmx300m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
POM = f"""<project><modelVersion>4.0.0</modelVersion>
<groupId>test</groupId><artifactId>test</artifactId><version>1</version>
<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId>
<version>{VERSION}</version></dependency></dependencies></project>"""


def prepare_classpath(folder):
    """Fetches Kafka into Maven's local repository, and compiles KafkaPeer into `folder`."""
    (folder / "pom.xml").write_text(POM)
    fetch = program("mvn"), "-q", "-B", "dependency:build-classpath", "-Dmdep.outputFile=classpath"
    subprocess.run(fetch, cwd=folder, check=True, capture_output=True)
    jars = (folder / "classpath").read_text()
    source = TESTS / "interop/data/KafkaPeer.java"
    subprocess.run(["javac", "-proc:none", "-cp", jars, "-d", folder, source], check=True)
    return f"{folder}:{jars}"


class Node:
    """A broker that is also a controller."""

    def __init__(self, cluster, number):
        self.cluster, self.number, self.process = cluster, number, None
        self.port, self.controller_port = reserve_port(), reserve_port()
        self.login_port, self.mutual_port = reserve_port(), reserve_port()
        self.file = cluster.folder / f"{number}.properties"

    def configure(self, certificate, authority):
        size, listeners = len(self.cluster.nodes), f"PLAINTEXT://127.0.0.1:{self.port}"
        settings = {
            "process.roles": "broker,controller",
            "node.id": self.number,
            "controller.quorum.voters": ",".join(
                f"{each.number}@127.0.0.1:{each.controller_port}" for each in self.cluster.nodes
            ),
            "controller.listener.names": "CONTROLLER",
            "log.dirs": self.cluster.folder / str(self.number),
            "log.cleaner.dedupe.buffer.size": 4 << 20,
            "offsets.topic.num.partitions": 3,
            "offsets.topic.replication.factor": size,
            "transaction.state.log.num.partitions": 1,
            "transaction.state.log.replication.factor": size,
            "transaction.state.log.min.isr": 1,
            "min.insync.replicas": min(size, 2),
        }
        if certificate:
            listeners += (
                f",SASL_SSL://localhost:{self.login_port},SSL://localhost:{self.mutual_port}"
            )
            login = "listener.name.sasl_ssl.%s.sasl.jaas.config"
            module = "org.apache.kafka.common.security.%sLoginModule required%s;"
            settings |= {
                "ssl.keystore.type": "PKCS12",
                "ssl.keystore.location": certificate.pkcs12("secret"),
                "ssl.keystore.password": "secret",
                "ssl.truststore.type": "PEM",
                "ssl.truststore.location": authority.cert,
                "listener.name.ssl.ssl.client.auth": "required",
                "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256",
                login % "plain": module % ("plain.Plain", f' user_{USER}="{PASSWORD}"'),
                login % "scram-sha-256": module % ("scram.Scram", ""),
            }
        settings["advertised.listeners"] = listeners
        settings["listeners"] = f"{listeners},CONTROLLER://127.0.0.1:{self.controller_port}"
        settings["listener.security.protocol.map"] = (
            "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL"
        )
        self.file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        scram = f"SCRAM-SHA-256=[name={USER},password={PASSWORD}]"
        storage = "kafka.tools.StorageTool", "format", "-t", self.cluster.id, "-c", self.file
        subprocess.run(
            [*self.cluster.java, *storage, "--add-scram", scram], check=True, capture_output=True
        )

    def start(self):
        """Returns when its controller listens. The broker follows once there is a quorum."""
        command = [*self.cluster.java, "kafka.Kafka", self.file]
        self.process = self.cluster.box.peer(command, self.controller_port)

    def kill(self):
        self.cluster.box.stop_peer(self.process)

    def signal(self, number):
        os.kill(self.process.pid, number)


class Kafka:
    """A started cluster. With certificates, each node also has a port for TLS with a login, and one
    for clients that have a certificate of the authority."""

    def __init__(self, box, size, certificate=None, authority=None):
        self.box, self.folder = box, box.folder / "kafka"
        self.folder.mkdir()
        self.java = [*JAVA, "-cp", prepare_classpath(self.folder)]
        self.id = "A" + base64.urlsafe_b64encode(uuid.uuid4().bytes).decode()[1:22]
        self.nodes = [Node(self, number + 1) for number in range(size)]
        self.servers = ",".join(f"127.0.0.1:{node.port}" for node in self.nodes)
        for node in self.nodes:
            node.configure(certificate, authority)
        for node in self.nodes:
            node.start()

    def peer(self, *arguments, lines=()):
        """Runs a command of KafkaPeer.java with `lines` as its input, and returns those it prints."""
        done = subprocess.run(
            [*self.java, "KafkaPeer", self.servers, *map(str, arguments)],
            input="".join(line + "\n" for line in lines),
            capture_output=True,
            text=True,
            timeout=300,
        )
        assert done.returncode == 0, done.stderr[-2000:]
        return done.stdout.splitlines()

    def create_topic(self, name, partitions):
        self.peer("create", name, partitions, len(self.nodes))

    def write(self, topic, records, *options):
        """Writes (partition, key, value) with Java's client. The partition may be None."""
        lines = [
            f"{-1 if partition is None else partition} {key.hex()} {value.hex()}"
            for partition, key, value in records
        ]
        self.peer("write", topic, *options, lines=lines)

    def read(self, topic):
        """Returns (partition, key, value, headers) of each record, read with Java's client."""
        rows = [line.split(" ") for line in self.peer("read", topic)]
        return [(int(p), bytes.fromhex(k), bytes.fromhex(v), h) for p, k, v, h in rows]
