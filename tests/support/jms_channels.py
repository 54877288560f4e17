# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets up and inspects channels whose JMS connectors use a broker of amqp_brokers.py."""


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
