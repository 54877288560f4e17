#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: maven openjdk-17-jdk-headless
# python: python-qpid-proton
"""Tests RabbitMQ 4's quorum queues and ActiveMQ Classic's topics while Millrace cannot store.

RabbitMQ 4 needs micromamba on the PATH, or RABBITMQ4_PREFIX; see amqp_brokers.py.
"""

import contextlib
import pathlib
import resource
import shlex
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import ActiveMqClassic, RabbitMq4
from harness import QUEUED, check, expect, main, until
from jms_channels import contents, listener, publish, received, sender

TEXTS = ["1 Zoë", "2", "3"]


def serve(box, *channels):
    """Starts an engine that gets an error, and no signal, when it exceeds its limit on file size."""
    wrapper, program = box.folder / "millrace", box.binary
    wrapper.write_text(f"#!/bin/sh\ntrap '' XFSZ\nexec {shlex.quote(program)} \"$@\"\n")
    wrapper.chmod(0o755)
    box.binary = wrapper
    try:
        box.serve(*channels)
    finally:
        box.binary = program


@contextlib.contextmanager
def store_outage(box, channel):
    """Fails all of the engine's writes during the block, and for --outage seconds after it."""
    pid, before = box.engine.process.pid, received(box, channel)
    limits = resource.prlimit(pid, resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))
    yield
    time.sleep(box.options.outage)
    expect(received(box, channel), before)
    resource.prlimit(pid, resource.RLIMIT_FSIZE, limits)


def take_through(broker, queue, last):
    return [
        message.body
        for message in broker.take(queue, lambda taken: taken and taken[-1].body == last)
    ]


@check
def rabbitmq4_quorum_queues(box):
    quorum = {"x-queue-type": "quorum"}
    queues = {
        "in": quorum,
        "out": quorum,
        "client.lab": quorum | {"x-max-length": 1, "x-overflow": "reject-publish"},
    }
    broker = RabbitMq4(box, queues, {"out": "news"}, arguments=queues)
    assert broker.properties["version"].startswith("4."), broker.properties
    serve(
        box,
        box.channel(
            "relay",
            listener(broker, "in", reconnectIntervalMillis=100),
            sender(broker, "news", topic=True, **QUEUED),
        ),
    )
    broker.put("in", ["before"])
    box.wait_for("relay", sent=1)
    with store_outage(box, "relay"):
        broker.put("in", TEXTS)
    broker.put("in", ["after"])
    expect(take_through(broker, "out", "after"), ["before", *TEXTS, "after"])

    # A full queue holds the publisher back.
    texts = [str(n) for n in range(5)]
    publish(box, broker, "--to", "lab", *box.files(texts))
    until(lambda: len(box.json("publish-audit", "--status", "FAILED")) >= 3, "the refusals")
    expect({entry["attempt"] for entry in box.json("publish-audit")}, {0})
    expect(take_through(broker, "client.lab", texts[-1]), texts)


@check
def activemq_classic_topics(box):
    broker = ActiveMqClassic(box, ["news", "doc.order", "orders"])
    serve(
        box,
        box.channel(
            "relay",
            listener(
                broker,
                "in",
                topic=True,
                durableTopic=True,
                clientId="c",
                reconnectIntervalMillis=100,
            ),
            sender(broker, "news", topic=True, **QUEUED),
        ),
        box.channel(
            "plain",
            listener(
                broker, "in", topic=True, selector="ward IS NULL", reconnectIntervalMillis=100
            ),
        ),
        box.channel("orders", destination=sender(broker, "orders")),
    )
    box.send("orders", b"order")
    publish(box, broker, *box.files(["document"]))
    until(lambda: len(broker.observed()) == 2, "the order and the document")
    expect(broker.observed(), ["queue://orders order", "topic://doc.order document"])

    def is_subscribed():
        broker.put("topic://in", ["probe"])
        return received(box, "relay") and received(box, "plain")

    until(is_subscribed, "the subscriptions")
    broker.put("topic://in", ["before"])
    until(lambda: "topic://news before" in broker.observed(), "the first message")
    with store_outage(box, "relay"):
        broker.put("topic://in", TEXTS)
    until(lambda: f"topic://news {TEXTS[-1]}" in broker.observed(), "the held messages")
    box.json("stop", "--channel", "relay")
    broker.put("topic://in", ["after"])
    box.json("start", "--channel", "relay")
    until(
        lambda: "topic://news after" in broker.observed() and "after" in contents(box, "plain"),
        "the last message",
    )
    texts = ["before", *TEXTS, "after"]
    expect(
        [line for line in broker.observed()[2:] if line != "topic://news probe"],
        [f"topic://news {text}" for text in texts],
    )
    expect([text for text in contents(box, "plain") if text != "probe"], texts)


if __name__ == "__main__":
    sys.exit(main(__doc__, outage=15))
