#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: maven openjdk-17-jre-headless openssl rabbitmq-server
# python: python-qpid-proton
"""Tests the JMS Listener, the JMS Sender and the publisher against RabbitMQ and Artemis."""

import concurrent.futures
import json
import pathlib
import sys
import xml.etree.ElementTree as ET

from proton import Message

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import PASSWORD, USER, Artemis, RabbitMq
from certificates import Authority, tls_plugin
from harness import QUEUED, Sandbox, check, expect, main, until
from jms_channels import contents, listener, outcome, received, sender

SLOW = "java.lang.Thread.sleep(20);"


def relays_across_a_crash(box, broker):
    texts = [f"{n} Zoë\r😀" for n in range(400)] + ["x" * 3_000_000]
    broker.put("in", texts)
    box.serve(box.channel("relay", listener(broker, "in"), sender(broker, "out", **QUEUED), SLOW))
    until(lambda: box.engine.statistics("relay")["sent"] >= 20, "the first messages")
    broker.kill()
    assert received(box, "relay") < len(texts), "the broker was killed too late"
    broker.start()
    messages = broker.take("out", lambda taken: taken and taken[-1].body == texts[-1])
    expect(list(dict.fromkeys(message.body for message in messages)), texts)
    assert all(message.durable for message in messages)
    assert PASSWORD not in json.dumps(box.engine.messages("relay"))
    print(f"     {len(messages) - len(texts)} duplicates")


def stops_without_duplicates(box, broker):
    texts = [str(n) for n in range(200)]
    broker.put("calm", texts)
    box.serve(box.channel("calm", listener(broker, "calm"), step=SLOW))
    until(lambda: received(box, "calm") >= 5, "the first messages")
    box.serve()
    box.wait_for("calm", sent=len(texts))
    expect(contents(box, "calm"), texts)


def publishes_across_crashes(box, broker):
    """The broker is killed during direct sends, and again during the drain."""

    def command(*arguments, stdin=None):
        return [
            json.loads(line)
            for line in box.engine.cli(
                *arguments, "--data-dir", str(box.data), stdin=stdin
            ).splitlines()
        ]

    def status():
        return next(found for found in command("outbound-store") if found["name"] == "hub")

    def publish(texts):
        return command("publish", "--type", "order", "--to", "lab", *map(str, box.files(texts)))

    texts = [f"{n} Zoë" for n in range(3000)]
    box.serve()
    command(
        "publish-connections",
        "--save",
        "hub",
        "--url",
        broker.url,
        "--user",
        USER,
        "--batch-size",
        "2",
        "--password-file",
        "-",
        stdin=PASSWORD.encode(),
    )
    command("document-types", "--save", "order", "--format", "text", "--connection", "hub")
    with concurrent.futures.ThreadPoolExecutor() as threads:
        receipts = threads.submit(publish, texts[:2900])
        until(lambda: status()["sent"] >= 20, "direct sends", pause=0.02)
        broker.kill()
        expect({receipt["route"] for receipt in receipts.result()}, {"broker", "outbound-store"})
    backlog = status()["storedDocuments"]
    broker.start()
    until(lambda: status()["storedDocuments"] < backlog, "the drain", pause=0.02)
    broker.kill()
    assert status()["storedDocuments"] > 0, "the broker was killed too late"
    broker.start()
    publish(texts[2900:])
    messages = broker.take("client.lab", lambda taken: taken and taken[-1].body == texts[-1])
    expect(list(dict.fromkeys(message.body for message in messages)), texts)
    expect(len({message.id for message in messages}), len(texts))
    expect(command("publish-audit", "--status", "STATUS_TOO_MANY_TRIES"), [])
    print(f"     {len(messages) - len(texts)} duplicate documents")


@check
def rabbitmq_restarts(box):
    broker = RabbitMq(box, ["in", "out", "calm"])
    relays_across_a_crash(box, broker)
    stops_without_duplicates(box, broker)


@check
def rabbitmq_publisher(box):
    publishes_across_crashes(box, RabbitMq(box, ["client.lab"]))


@check
def artemis_publisher(box):
    publishes_across_crashes(box, Artemis(box, ["client.lab"]))


@check
def rabbitmq_refusals_topics_and_tls(box):
    ca = Authority(box.folder)
    ca.install(box.options.millrace, box.data)
    broker = RabbitMq(box, ["a/b", "bound", "secure"], {"bound": "news"}, ca.issue("good"))
    trusting = ET.fromstring(f"<pluginProperties>{tls_plugin('', ['ca'])}</pluginProperties>")
    once = {"queueEnabled": True, "sendFirst": True, "retryIntervalMillis": 600000}
    senders = {
        "missing": sender(broker, "missing", **once),
        "slash": sender(broker, "a/b"),
        "password": sender(broker, "secure", password="wrong", **once),
        "news": sender(broker, "news", topic=True),
        "unheard": sender(broker, "unheard", topic=True),
        "trusted": sender(broker, "secure", broker.tls_url, pluginProperties=trusting),
        "untrusted": sender(broker, "secure", broker.tls_url, **once),
    }
    box.serve(
        *(box.channel(name, destination=connector) for name, connector in senders.items()),
        box.channel("selector", listener(broker, "bound", selector="a = 1")),
        box.channel(
            "durable", listener(broker, "news", topic=True, durableTopic=True, clientId="c")
        ),
        box.channel("slashed", listener(broker, "a/b")),
    )
    for name, reason in (
        ("missing", "missing"),
        ("password", "Authentication failed"),
        ("untrusted", "certificate"),
    ):
        status, text = outcome(box, name)
        assert status == "QUEUED" and reason in text, (name, status, text)
    for name in "slash", "news", "unheard", "trusted":
        expect((name, outcome(box, name)[0]), (name, "SENT"))
    box.wait_for("slashed", received=1)
    for queue in "bound", "secure":
        expect(broker.take(queue, len)[0].body, "text")
    expect((received(box, "selector"), received(box, "durable")), (0, 0))
    assert "Connected to" in box.engine.cli(
        "connector-action",
        "--channel",
        "trusted",
        "--connector",
        "1",
        "test-connection",
        "--data-dir",
        str(box.data),
    )


@check
def rabbitmq_three_consumers_and_one_is_killed(box):
    broker, texts = RabbitMq(box, ["work"]), [str(n) for n in range(900)]
    nodes = [box.enter_context(Sandbox(box.options)) for _ in range(3)]
    for node in nodes:
        node.serve(node.channel("in", listener(broker, "work"), step="java.lang.Thread.sleep(50);"))
    broker.put("work", texts)
    until(lambda: received(nodes[0], "in") >= 20, "the first messages")
    nodes[0].kill()
    assert (
        sum(received(node, "in") for node in nodes[1:]) < len(texts) / 2
    ), "the node was killed too late"
    # Restarted on another queue, the node only shows what it had stored.
    nodes[0].serve(nodes[0].channel("in", listener(broker, "unused")))
    until(
        lambda: {text for node in nodes for text in contents(node, "in")} == set(texts),
        "all messages",
        pause=2,
    )
    shares = [len(contents(node, "in")) for node in nodes]
    assert min(shares) > 0 and sum(shares) <= len(texts) + 1, shares
    print(f"     shares {shares}")


@check
def artemis_restarts_selectors_and_subscriptions(box):
    broker = Artemis(box, ["in", "out", "calm", "wards"])
    relays_across_a_crash(box, broker)
    stops_without_duplicates(box, broker)
    broker.put(
        "wards",
        [
            Message(body, properties={"ward": ward}, inferred=isinstance(body, bytes))
            for body, ward in (("no", "ER"), ("yes", "ICU"), (b"\0\xff", "ICU"))
        ],
    )
    box.serve(
        box.channel("icu", listener(broker, "wards", selector="ward = 'ICU'")),
        box.channel(
            "durable", listener(broker, "news", topic=True, durableTopic=True, clientId="c")
        ),
        box.channel("news", destination=sender(broker, "news", topic=True)),
    )
    box.wait_for("icu", received=2)
    expect(contents(box, "icu"), ["yes", "AP8=\r\n"])

    def is_subscribed():
        box.send("news", b"first")
        return received(box, "durable")

    until(is_subscribed, "the subscription")
    box.engine.cli("stop", "--channel", "durable", "--data-dir", str(box.data))
    box.send("news", b"while stopped")
    box.engine.cli("start", "--channel", "durable", "--data-dir", str(box.data))
    until(lambda: "while stopped" in contents(box, "durable"), "the kept message")


if __name__ == "__main__":
    sys.exit(main(__doc__))
