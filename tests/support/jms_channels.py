# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets up and inspects channels whose JMS connectors use a broker of amqp_brokers.py."""

from amqp_brokers import PASSWORD, USER


def listener(broker, destination, **settings):
    return (
        "JMS Listener",
        "JmsReceiver",
        broker.settings(destination) | {"reconnectIntervalMillis": 200} | settings,
    )


def sender(broker, destination, url=None, **settings):
    return "JMS Sender", "JmsDispatcher", broker.settings(destination, url) | settings


def contents(box, channel):
    return [
        message["connectorMessages"][0]["content"]["raw"]["text"]
        for message in box.engine.messages(channel)
    ]


def received(box, channel):
    return box.engine.statistics(channel)["received"]


def outcome(box, channel):
    """Sends a message, and returns its status and the reason."""
    box.send(channel, b"text")
    result = box.engine.messages(channel)[-1]["connectorMessages"][1]
    return result["status"], result["content"]["response"]["statusMessage"]


def publish(box, broker, *arguments):
    box.json(
        "publish-connections",
        "--save",
        "hub",
        "--url",
        broker.url,
        "--user",
        USER,
        "--password-file",
        "-",
        stdin=PASSWORD.encode(),
    )
    box.json("document-types", "--save", "order", "--format", "text", "--connection", "hub")
    box.json("publish", "--type", "order", *arguments)
