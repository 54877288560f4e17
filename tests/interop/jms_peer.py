#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: python-qpid-proton
"""Tests the JMS connectors and the publisher against a broker made of Qpid Proton that has the habits of other products.

jms_outages.py has the products themselves.
"""

import json
import pathlib
import sys
import threading

from proton import Message, symbol, ulong
from proton.handlers import MessagingHandler, Release
from proton.reactor import Container

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import Broker
from driver import reserve_port
from harness import check, expect, main, until
from jms_channels import contents, listener, outcome, sender


class ScriptedBroker(Broker, MessagingHandler):
    """Delivers each of `bodies` only once, like a queue with a delivery limit. Announces prefixes.

    A body of bytes is an encoded AMQP value.
    """

    def __init__(self, box, bodies=()):
        Broker.__init__(self, box)
        MessagingHandler.__init__(self)
        self.bodies, self.addresses, self.endings, self.is_listening = (
            list(bodies),
            [],
            [],
            threading.Event(),
        )
        self.settled = 0
        threading.Thread(target=Container(self).run, daemon=True).start()
        assert self.is_listening.wait(60)

    def settings(self, destination, url=None):
        return super().settings(destination, url) | {"username": "", "password": ""}

    def on_start(self, event):
        event.container.listen(self.url)
        self.is_listening.set()

    def on_connection_opening(self, event):
        event.connection.properties = {
            symbol("queue-prefix"): "queue://",
            symbol("topic-prefix"): "topic://",
        }

    def on_link_opening(self, event):
        event.link.source.copy(event.link.remote_source)
        event.link.target.copy(event.link.remote_target)
        self.addresses.append(event.link.source.address or event.link.target.address)

    def on_settled(self, event):
        self.settled += 1

    def on_connection_closing(self, event):
        self.endings.append("closed")

    def on_disconnected(self, event):
        self.endings.append("lost")

    def on_sendable(self, event):
        while self.bodies and event.sender.credit:
            body = self.bodies.pop(0)
            event.sender.delivery(event.sender.delivery_tag())
            event.sender.stream(
                b"\x00\x53\x77" + body
                if isinstance(body, bytes)
                else Message(body, durable=True).encode()
            )
            event.sender.advance()


class BrieflyFullBroker(ScriptedBroker):
    """Refuses the first attempt at each of the bodies in `refused`, and takes whatever follows."""

    def __init__(self, box, refused):
        self.refused, self.taken = set(refused), []
        super().__init__(box)

    def on_message(self, event):
        if event.message.body in self.refused:
            self.refused.remove(event.message.body)
            raise Release()
        self.taken.append(event.message.body)


@check
def refused_document_is_not_overtaken(box):
    broker = BrieflyFullBroker(box, ["2"])
    box.serve()
    box.json("publish-connections", "--save", "hub", "--url", f"amqp://127.0.0.1:{reserve_port()}")
    box.json("document-types", "--save", "order", "--format", "text", "--connection", "hub")
    box.json("publish", "--type", "order", *box.files("12345"))
    box.json("publish-connections", "--save", "hub", "--url", broker.url)
    until(lambda: len(broker.taken) >= 5, "the drain")
    expect(broker.taken, list("12345"))


@check
def listener_holds_what_the_channel_does_not_take(box):
    broker = ScriptedBroker(box, ["1", "2", "3", "last"])
    script = "$gc('n', ($gc('n') || 0) + 1); if ($gc('n') <= 3) throw 'not yet'; return reader.readLine();"
    box.serve(
        box.channel(
            "in", listener(broker, "in", processBatch=True), settings={"batchScript": script}
        )
    )
    until(lambda: "last" in contents(box, "in"), "the last message")
    expect(contents(box, "in"), ["1", "2", "3", "last"])


@check
def listener_leaves_an_oversized_message_with_the_broker(box):
    broker = ScriptedBroker(box, ["x" * 300_000, "next"])
    box.serve(
        box.channel("in", listener(broker, "in", reconnectIntervalMillis=50)),
        options=["--max-frame-bytes", "1000"],
    )
    box.wait_for("in", error=1, sent=1)
    assert "limit of 1000 bytes" in str(box.engine.messages("in")[0])
    box.engine.stop()
    expect(until(lambda: broker.endings, "the end of the connection")[0], "closed")
    expect(broker.settled, 1)


@check
def addresses_have_the_announced_prefixes(box):
    broker = ScriptedBroker(box)
    senders = {
        "topic": sender(broker, "news", topic=True),
        "queue": sender(broker, "orders"),
        "address": sender(broker, "topic://wards"),
    }
    box.serve(
        box.channel("in", listener(broker, "results", topic=True)),
        *(box.channel(name, destination=connector) for name, connector in senders.items()),
    )
    until(lambda: broker.addresses, "the subscription")
    expect([outcome(box, name)[0] for name in senders], ["SENT"] * 3)
    expect(broker.addresses, ["topic://results", "topic://news", "queue://orders", "topic://wards"])


@check
def listener_keeps_values_that_json_lacks(box):
    numbers = [float("nan"), float("-inf"), ulong(2**64 - 1), ulong(7)]
    broker = ScriptedBroker(box, [{1: "a", "1": "b"}, {None: "a"}, {1: numbers}])
    box.serve(box.channel("in", listener(broker, "in")))
    box.wait_for("in", sent=3)
    expect(
        [json.loads(text) for text in contents(box, "in")],
        [[[1, "a"], ["1", "b"]], [[None, "a"]], {"1": ["NaN", "-Infinity", str(2**64 - 1), 7]}],
    )


@check
def listener_keeps_text_and_times_that_qt_would_alter(box):
    cases = {
        "c0 05 01 a1 02 5aeb": [{"invalidText": "Wus="}],
        "c1 05 02 a3 01 ff 41": [[{"invalidText": "/w=="}, True]],
        "c0 0a 02 a1 05 efbbbf0061 a1 00": ["\ufeff\0a", ""],
        "c1 08 02 a0 04 efbbbf61 41": [["77u/YQ==", True]],
        "e0 0e 03 73 0000d800 0000feff 0001f600": [{"invalidText": "AADYAA=="}, "\ufeff", "😀"],
        "e0 12 02 83 7fffffffffffffff 8000000000000001": [2**63 - 1, 1 - 2**63],
    }
    box.serve(box.channel("in", listener(ScriptedBroker(box, map(bytes.fromhex, cases)), "in")))
    box.wait_for("in", sent=len(cases))
    expect([json.loads(text) for text in contents(box, "in")], list(cases.values()))


@check
def a_list_leads_past_a_node_that_is_down(box):
    broker, down = ScriptedBroker(box, ["text"]), f"127.0.0.1:{reserve_port()}"
    plain = f"amqp://{down}, {broker.url}"
    failover = f"failover:({plain})?failover.maxReconnectAttempts=0"
    box.serve(
        box.channel("in", listener(broker, "in", **broker.settings("in", failover))),
        box.channel("out", destination=sender(broker, "out", plain)),
    )
    box.wait_for("in", received=1)
    expect(outcome(box, "out")[0], "SENT")
    said = [box.run("export", "--channel", name).stderr for name in ("in", "out")]
    expect([each.count(b"OIE cannot use a plain list") for each in said], [0, 1])

    box.json("publish-connections", "--save", "hub", "--url", failover)
    box.json("document-types", "--save", "order", "--format", "text", "--connection", "hub")
    box.json("publish", "--type", "order", *box.files(["document"]))
    until(lambda: "topic://doc.order" in broker.addresses, "the publisher")


if __name__ == "__main__":
    sys.exit(main(__doc__))
