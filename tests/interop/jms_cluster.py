#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: python-qpid-proton
"""Runs a receiver and three workers on a RabbitMQ cluster of three nodes, and kills the parts.

RabbitMQ 4 needs micromamba on the PATH, or RABBITMQ4_PREFIX; see amqp_brokers.py.
"""

import collections
import concurrent.futures
import contextlib
import json
import pathlib
import socketserver
import sys
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import PASSWORD, USER, RabbitMq4
from driver import TESTS, Mllp, accepted, reserve_port
from harness import Sandbox, check, expect, main, until

FILES = TESTS / "interop/data/jms_cluster"
PATIENTS = 7  # Few, so that messages which a failure could swap often have the same patient.


def message(number):
    """Patient 0 has no PID. The second identifier must not affect the choice of the worker."""
    header = f"MSH|^~\\&|ADT|A|LAB|A|20260102||ADT^A08|{number}|P|2.5\r"
    patient = number % PATIENTS
    return (header + f"PID|1||P{patient}^^^A~{number}||Doe^Zoë||\r" * bool(patient)).encode()


class Target(socketserver.BaseRequestHandler):
    """Adds each message to the server's `arrivals`, with its number."""

    def handle(self):
        frame = b""
        with contextlib.suppress(ConnectionError):
            while chunk := self.request.recv(65536):
                frame += chunk
                if frame.endswith(b"\x1c\r"):
                    number = int(frame.split(b"|")[9])
                    self.server.arrivals.append((number, frame[1:-2]))
                    reply = b"\x0bMSH|^~\\&|||||||ACK|1|P|2.5\rMSA|AA|%d\r\x1c\r" % number
                    self.request.sendall(reply)
                    frame = b""


def start_target(box):
    target = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Target)
    target.arrivals, target.daemon_threads = [], True
    threading.Thread(target=target.serve_forever, daemon=True).start()
    box.callback(target.shutdown)
    return target


def queues_of(node):
    return json.loads(
        node.control("list_queues", "leader", "online", "messages", "--formatter", "json")
    )


def wait_for_all_replicas(node):
    until(lambda: [len(each["online"]) for each in queues_of(node)] == [3, 3, 3], "the replicas")


def start_cluster(box):
    first = RabbitMq4(box)
    nodes = [first, RabbitMq4(box, joins=first), RabbitMq4(box, joins=first)]
    first.control("import_definitions", FILES / "rabbitmq_queues.json")
    wait_for_all_replicas(first)
    return nodes


def start_engine(box, nodes, channel, **values):
    engine = box.enter_context(Sandbox(box.options))
    url = f"failover:({','.join(each.url for each in nodes)})"
    values |= {"brokerUrl": url, "brokerUser": USER, "brokerPassword": PASSWORD}
    file = engine.folder / "site.properties"
    file.write_text("".join(f"{name}={value}\n" for name, value in values.items()))
    engine.run("import", "--accept", "configuration-map", file)
    engine.serve(FILES / channel)
    return engine


class Sender:
    """Repeats each message until it is acknowledged, as a hospital's system does."""

    def __init__(self, port):
        self.port, self.connection, self.repeats = port, None, 0

    def send(self, numbers):
        for number in numbers:
            until(lambda: self._offer(number), f"the acknowledgment of {number}")

    def _offer(self, number):
        with contextlib.suppress(ConnectionError):
            self.connection = self.connection or Mllp(self.port, timeout=120)
            if accepted(self.connection.send(message(number)), b"%d" % number):
                return True
        self.repeats += bool(self.connection)
        self.connection = None
        return False


@check
def nothing_is_lost_or_reordered(box):
    nodes, target, sender = start_cluster(box), start_target(box), Sender(reserve_port())
    receiver = start_engine(
        box, nodes, "receiver.xml", listenHost="127.0.0.1", listenPort=sender.port
    )
    address = {"targetHost": "127.0.0.1", "targetPort": target.server_address[1]}
    workers = [start_engine(box, nodes, "worker.xml", worker=n, **address) for n in (1, 2, 3)]

    def restart(engine):
        engine.kill()
        engine.serve()

    def arrived():
        return dict(list(target.arrivals))  # in the order of the first deliveries

    # All engines use the first node until it is killed, and then the second one.
    faults = [
        ("a worker", lambda: restart(workers[0]), None),
        ("the receiver", lambda: restart(receiver), None),
        ("node 1", nodes[0].kill, nodes[0]),
        ("node 2", nodes[1].kill, nodes[1]),
    ]
    share, pool = box.options.messages // len(faults), concurrent.futures.ThreadPoolExecutor(1)
    for index, (name, strike, node) in enumerate(faults):
        numbers, repeats = range(index * share, (index + 1) * share), len(target.arrivals) - len(
            arrived()
        )
        began, sending = time.monotonic(), pool.submit(sender.send, numbers)
        until(lambda: len(arrived()) > numbers.start + 20, "the first deliveries", pause=0.01)
        strike()
        sending.result()
        until(lambda: len(arrived()) == numbers.stop, f"all messages after killing {name}", 600)
        repeats = len(target.arrivals) - numbers.stop - repeats
        print(
            f"killed {name}: {share} messages in {time.monotonic() - began:.0f} s, {repeats} repeated",
            flush=True,
        )
        if node:  # Its share has arrived without it.
            node.start()
            wait_for_all_replicas(node)

    until(lambda: not any(each["messages"] for each in queues_of(nodes[0])), "empty queues")
    receiver.wait_for("Receiver", queued=0, error=0)
    for worker in workers:
        worker.wait_for("Worker", queued=0, error=0)
        assert worker.engine.statistics("Worker")["sent"]

    expect([number for number, content in target.arrivals if content != message(number)], [])
    by_patient = collections.defaultdict(list)
    for number in arrived():
        by_patient[number % PATIENTS].append(number)
    for patient in range(PATIENTS):
        expect(by_patient[patient], list(range(patient, share * len(faults), PATIENTS)))
    print(
        f"{len(target.arrivals) - len(arrived())} repeats in all; the sender repeated {sender.repeats}"
    )


if __name__ == "__main__":
    sys.exit(main(__doc__, messages=10_000))
