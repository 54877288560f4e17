#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: rabbitmq-server
# python: pika python-qpid-proton
"""Exchanges text with pika, a client of AMQP 0-9-1, through RabbitMQ 3 and 4.

RabbitMQ 4 needs micromamba on the PATH, or RABBITMQ4_PREFIX; see amqp_brokers.py.
"""

import base64
import gzip
import pathlib
import sys

import pika

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import PASSWORD, USER, RabbitMq, RabbitMq4
from harness import check, expect, main, until
from jms_channels import contents, listener, publish, sender

HL7 = "MSH|^~\\&|Zoë\rPID|1"


def exchanges_text(box, product):
    broker = product(box, ["in", "out", "client.lab"])
    login = pika.PlainCredentials(USER, PASSWORD)
    channel = box.enter_context(
        pika.BlockingConnection(
            pika.ConnectionParameters("127.0.0.1", broker.port, credentials=login)
        )
    ).channel()
    box.serve(
        box.channel("in", listener(broker, "in")),
        box.channel("out", destination=sender(broker, "out")),
    )

    def take(queue):
        def get():
            method, properties, body = channel.basic_get(queue, auto_ack=True)
            return method and (properties.content_type, properties.delivery_mode, body)

        return until(get, f"a message in {queue}")

    box.send("out", HL7.encode())
    expect(take("out"), ("text/plain; charset=utf-8", 2, HL7.encode()))
    publish(box, broker, "--to", "lab", *box.files([HL7]))
    expect(take("client.lab"), ("text/plain", 2, HL7.encode()))

    compressed = gzip.compress(b"a")
    for body, content_type, encoding in [
        (HL7.encode(), "text/plain", None),
        (HL7.encode("latin-1"), "text/plain; charset=ISO-8859-1", None),
        (HL7.encode("latin-1"), "text/plain", "ISO-8859-1"),
        (compressed, "text/plain", "gzip"),
        (b"bytes", "application/octet-stream", None),
    ]:
        channel.basic_publish("", "in", body, pika.BasicProperties(content_type, encoding))
    box.wait_for("in", received=5)
    received = contents(box, "in")
    expect(received[:3], [HL7] * 3)
    expect([base64.b64decode(text) for text in received[3:]], [compressed, b"bytes"])


@check
def rabbitmq3(box):
    exchanges_text(box, RabbitMq)


@check
def rabbitmq4(box):
    exchanges_text(box, RabbitMq4)


if __name__ == "__main__":
    sys.exit(main(__doc__))
