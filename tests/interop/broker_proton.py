#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the embedded broker with Qpid Proton for Python, including kills and hostile clients.

It runs tests/broker_host from the build folder of --millrace.
"""

import collections
import contextlib
import pathlib
import random
import signal
import socket
import struct
import sys

from proton import Condition, Data, Delivery, Described, Message, symbol, uint, ulong

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_peer import PATIENCE, BrokerHost, Refused, frame, talk
from certificates import Authority
from harness import check, expect, main

AMQP, SASL = b"AMQP\x00\x01\x00\x00", b"AMQP\x03\x01\x00\x00"
OPEN, BEGIN = frame(0x10, ["raw"]), frame(0x11, [None, uint(0), uint(100000), uint(100000)])
CLOSE = frame(0x18, [])
DEAD, REASON = "mq.sys.dmq", "JMS_SUN_DMQ_UNDELIVERED_REASON"


def attach_sender(address, handle=0):
    return frame(
        0x12,
        [
            f"raw-{handle}",
            uint(handle),
            False,
            None,
            None,
            None,
            Described(ulong(0x29), [address]),
            None,
            None,
            uint(0),
        ],
    )


def transfer(number, body):
    return frame(0x14, [uint(0), uint(number), b"%d" % number, uint(0)], Message(body).encode())


@contextlib.contextmanager
def refused(*conditions):
    try:
        yield
    except Refused as refusal:
        assert refusal.args[0] in conditions, refusal
    else:
        raise AssertionError(f"expected {conditions}")


@contextlib.contextmanager
def running(box, *options):
    broker = BrokerHost(box, *options)
    yield broker
    broker.stop()


def bodies(all_received):
    return [received.message.body for received in all_received]


@check
def queues(box):
    with running(box) as broker:
        client = broker.client(sasl=None)
        expect(client.connection.remote_properties["product"], "Millrace")
        expect(
            list(client.connection.remote_offered_capabilities), ["ANONYMOUS-RELAY", "SHARED-SUBS"]
        )
        sender = client.sender("orders")
        client.send(sender, *range(600))  # More than one grant of credit.
        expect(client.bodies("queue://orders", browse=True), list(range(600)))
        expect(client.bodies("orders"), list(range(600)))
        expect(client.bodies("orders"), [])

        for body, priority in ("low", 1), ("first", 4), ("high", 9), ("second", 4):
            client.send(sender, body, priority=priority, properties={"ward": body[0]})
        expect(client.bodies("orders", selector="ward IN ('s', 'x')"), ["second"])
        expect(client.bodies("orders"), ["high", "first", "low"])
        with refused("amqp:invalid-field"):
            client.receiver("orders", selector="ward = ")
        with refused("amqp:invalid-field"):
            client.sender("no\tname")

        client.send(sender, "stale", expiry_time=1)
        expect(client.bodies("orders"), [])
        dead = client.receiver(DEAD)
        expect(client.receive(dead).message.properties[REASON], "EXPIRED")

        client.send(client.sender(None), "relayed", address="orders")
        client.transfer(sender, Message("presettled")).settle()
        link = client.receiver("orders", presettled=True)
        expect(
            [
                (each.message.body, each.delivery.settled)
                for each in (client.receive(link), client.receive(link))
            ],
            [("relayed", True), ("presettled", True)],
        )
        client.close(link)
        expect(client.bodies("orders"), [])

        unknown = Described(symbol("example:filter"), "x")
        link = client.receiver(
            "orders", filters={"a": unknown, "b": Described(ulong(0x468C00000004), "n = 1")}
        )
        link.remote_source.filter.rewind()
        link.remote_source.filter.next()
        expect(list(link.remote_source.filter.get_object()), ["b"])
    with refused("amqp:connection:forced"):
        client.until(lambda: False)


@check
def producers_can_settle_first(box):
    with running(box) as broker:
        client = broker.client()
        sender = client.sender("orders", second=True)
        expect(sender.remote_rcv_settle_mode, sender.RCV_SECOND)
        for number in range(300):  # More than one grant of credit.
            client.until(lambda: sender.credit > 0, sender)
            delivery = client.transfer(sender, Message(number))
            client.until(lambda: delivery.remote_state == Delivery.ACCEPTED, sender)
            assert not delivery.settled
            delivery.settle()
        expect(client.bodies("orders"), list(range(300)))


@check
def a_drain_without_credit_is_answered(box):
    def flow(count, credit, drain):
        session = [uint(count), uint(1000), uint(0), uint(1000)]
        return frame(0x13, [*session, uint(7), uint(count), uint(credit), None, drain], channel=5)

    def frames_until(code):
        frames = []
        while not frames or frames[-1].descriptor != code:
            data = Data()
            data.decode(stream.read(struct.unpack(">I", stream.read(4))[0] - 4)[4:])
            data.rewind()
            data.next()
            frames.append(data.get_object())
        return frames

    with running(box) as broker:
        client = broker.client()
        client.send(client.sender("orders"), "x" * 100000)  # It takes two frames.
        peer = box.enter_context(socket.create_connection(("127.0.0.1", broker.port), PATIENCE))
        stream = box.enter_context(peer.makefile("rb"))
        source = Described(ulong(0x28), ["orders"])
        peer.sendall(
            AMQP
            + OPEN
            + frame(0x11, [None, uint(0), uint(1000), uint(1000)], channel=5)
            + frame(0x12, ["raw", uint(7), True, None, None, source], channel=5)
            + flow(0, 0, True)
        )
        stream.read(8)
        expect(frames_until(0x13)[-1].value[4:], [0, 0, 0, None, True])
        peer.sendall(flow(0, 2, False))
        transfers = 1
        while frames_until(0x14)[-1].value[5:6] == [True]:
            transfers += 1
        peer.sendall(flow(1, 0, True))
        answer = frames_until(0x13)[-1].value
        expect([answer[2], *answer[4:]], [transfers, 0, 1, 0, None, True])
        peer.sendall(frame(0x17, [], channel=5))
        assert 0x16 not in [each.descriptor for each in frames_until(0x17)], "a link was detached"


@check
def outcomes(box):
    with running(box) as broker:
        client = broker.client()
        client.send(client.sender("work"), "a", "b", "c")
        link = client.receiver("work", credit=0, second=True)

        def expect_next(body, count):
            link.flow(1)
            received = client.receive(link)
            expect((received.message.body, received.message.delivery_count), (body, count))
            return received

        expect(client.settle(expect_next("a", 0), Delivery.RELEASED), "released")
        received = expect_next("a", 0)
        received.delivery.local.failed = True
        expect(client.settle(received, Delivery.MODIFIED), "modified")
        expect(client.settle(expect_next("a", 1)), "accepted")
        received = expect_next("b", 0)
        received.delivery.local.condition = Condition("example:bad", "cannot read it")
        client.settle(received, Delivery.REJECTED)
        [dead] = client.consume(DEAD)
        expect((dead.body, dead.properties[REASON]), ("b", "UNDELIVERABLE"))
        assert "cannot read it" in dead.properties["JMS_SUN_DMQ_UNDELIVERED_EXCEPTION"]
        expect_next("c", 0).delivery.settle()  # Without an outcome.
        expect_next("c", 1)
        client.socket.close()
        other = broker.client()
        message = other.receive(other.receiver("work")).message
        expect((message.body, message.delivery_count), ("c", 2))


@check
def topics(box):
    durable = {"capabilities": "topic", "name": "audit", "durable": True}
    with running(box) as broker:
        client = broker.client(container="ward")
        sender = client.sender("news", "topic")
        client.send(sender, "too early")
        first, second = (client.receiver("topic://news", credit=0) for _ in range(2))
        no_local = {"no-local": Described(symbol("apache.org:no-local-filter:list"), [])}
        foreign = client.receiver("news", "topic", credit=0, filters=no_local)
        shared = [
            client.receiver("news", "topic shared", name=name, credit=0)
            for name in ("s|volatile1", "s|volatile2")
        ]
        client.detach(client.receiver("news", **durable))
        client.send(sender, "own")
        other = broker.client()
        other.send(other.sender("topic://news"), "other")
        expect(
            [bodies(client.drain(link)) for link in (first, second, foreign)],
            [["own", "other"]] * 2 + [["other"]],
        )
        expect([bodies(client.drain(link, 1)) for link in shared], [["own"], ["other"]])
    with running(box) as broker:
        client = broker.client(container="ward")
        expect(client.bodies("news", **durable), ["own", "other"])
        link = client.receiver(None, name="audit")
        assert link.remote_source.address.endswith("news")
        expect(client.close(link), None)
        with refused("amqp:not-found"):
            client.receiver(None, name="audit")


@check
def temporary_queues(box):
    with running(box) as broker:
        owner, other = broker.client(), broker.client()
        replies = owner.receiver(None, dynamic=True)
        address = replies.remote_source.address
        sender = other.sender(address)
        other.send(sender, "reply")
        expect(owner.receive(replies).message.body, "reply")
        with refused("amqp:resource-locked"):
            other.receiver(address)
        owner.close(replies)
        with refused("amqp:not-found"):
            other.until(lambda: False, sender)


@check
def transactions(box):
    with running(box) as broker:
        client, observer = broker.client(), broker.client()
        client.send(client.sender("in"), "request")
        sender, link = client.sender("out"), client.receiver("in")
        for fail, count in (True, 0), (False, 1):
            transaction = client.declare()
            received = client.receive(link)
            expect(received.message.delivery_count, count)
            client.settle(received, transaction=transaction)
            client.send(sender, f"reply {count}", transaction=transaction)
            expect(observer.bodies("out"), [])
            expect(
                observer.outcome(
                    observer.transfer(observer.sender("out"), Message("foreign"), transaction)
                ),
                "rejected",
            )
            expect(client.discharge(transaction, fail), "accepted")
        expect(client.discharge(transaction), "amqp:transaction:unknown-id")

        transaction = client.declare()
        client.send(sender, "abandoned", transaction=transaction)
        client.close(client.coordinator)
        expect(client.outcome(client.transfer(sender, Message("late"), transaction)), "rejected")
        client.close()
        expect((observer.bodies("in"), observer.bodies("out")), ([], ["reply 1"]))


@check
def limits(box):
    with running(
        box,
        "--max-message-bytes",
        1 << 20,
        "--reject-newest",
        "small=2",
        "--flow-control",
        "slow=300",
    ) as broker:
        client = broker.client()
        sender = client.sender("large")
        expect(sender.remote_max_message_size, 1 << 20)
        content = random.randbytes(900_000)
        expect(
            client.outcome(client.transfer(sender, Message(content * 3))),
            "amqp:link:message-size-exceeded",
        )
        expect(
            client.outcome(client.transfer(sender, b"\x00\x53\x77\xb0garbage")),
            "amqp:invalid-field",
        )
        aborted = sender.delivery("aborted")
        sender.stream(Message(content).encode()[:200_000])
        client.write()
        aborted.abort()
        client.send(sender, content)
        assert client.bodies("large") == [content]

        for address, second, condition in (
            ("small", "x", "amqp:resource-limit-exceeded"),
            ("large", content * 2, "amqp:link:message-size-exceeded"),
        ):
            client = broker.client()
            links = [
                client.sender(name, properties={"x-ordered": True}) for name in (address, "free")
            ]
            client.send(links[0], "a", "b")
            deliveries = [
                client.transfer(link, Message(body, durable=True))
                for link, body in zip(links, (second, "y"))
            ]
            expect([client.outcome(delivery) for delivery in deliveries], [condition, "released"])

        client = broker.client()
        sender, sent = client.sender("slow"), 0
        client.until(lambda: sender.credit)
        while credit := sender.credit:
            client.send(sender, *range(sent, sent + credit))
            sent += credit
            assert sent < 1000
            client.bodies("free")  # Any credit arrives before this answer.
        assert sent >= 300
        expect(client.bodies("slow"), list(range(sent)))
        client.until(lambda: sender.credit)


@check
def login(box):
    authority = Authority(box.folder)
    tls = authority.client_context()
    with running(
        box, "--certificate", authority.issue("broker").pem, "--login", "ann:secret"
    ) as broker:
        client = broker.client(tls=tls, user="ann", password="secret")
        content = random.randbytes(300_000)
        client.send(client.sender("private"), content)
        for options in {"user": "ann", "password": "wrong"}, {"sasl": "ANONYMOUS"}:
            with refused("amqp:unauthorized-access"):
                broker.client(tls=tls, **options)
        intrusion = OPEN + BEGIN + attach_sender("private") + transfer(0, "intruder") + CLOSE
        wrong = frame(0x41, [symbol("PLAIN"), b"\0ann\0wrong"], kind=1)
        anonymous = frame(0x41, [symbol("ANONYMOUS")], kind=1)
        for start in AMQP, SASL, SASL + wrong, SASL + wrong + AMQP, SASL + anonymous + AMQP:
            assert b"Millrace" not in talk(broker.port, start + intrusion, tls)
        assert b"AMQP" not in talk(broker.port, AMQP + intrusion)
        assert client.bodies("private") == [content]
    with running(box) as broker:
        broker.client(user="anyone", password="anything")
    with contextlib.suppress(ValueError):
        BrokerHost(box, "--host", "0.0.0.0")
    assert "requires a certificate" in (box.folder / "broker.log").read_text()


@check
def hostile_clients(box):
    with running(box) as broker:
        client = broker.client()
        sender = client.sender("calm")
        start = AMQP + OPEN + BEGIN
        for request, answer in (
            (b"GET / HTTP/1.1\r\n\r\n", b"AMQP"),
            (AMQP + BEGIN + attach_sender("calm"), b""),
            (start + b"\x7f\xff\xff\xff\x02\x00\x00\x00", b"amqp:connection:framing-error"),
            (start + BEGIN, b"Channel 0 is already in use"),
            (start + OPEN, b"exactly one open frame"),
            (start + attach_sender("calm") * 2, b"Handle 0 is"),
            (start + attach_sender("calm", 2**32 - 2), b"Handle 4294967294 is"),
            (
                start
                + attach_sender("calm")
                + frame(0x14, [uint(0), None, b"t", uint(0), False, True]),
                b"no delivery-id",
            ),
            (
                start
                + attach_sender("calm")
                + frame(0x14, [uint(0), "0", b"t", uint(0), False, True]),
                b"Field 2 of",
            ),
            (start + frame(0x12, ["in", uint(0), True]) + transfer(0, "x"), b"no sending link"),
            (start + (frame(0x17, []) + BEGIN) * 300, b"amqp:resource-limit-exceeded"),
            (
                start + b"".join(attach_sender(None, handle) for handle in range(1100)),
                b"amqp:resource-limit-exceeded",
            ),
        ):
            assert answer in talk(broker.port, request + CLOSE), answer

        greedy = broker.client()
        link = greedy.sender("flood")
        greedy.socket.sendall(
            b"".join(transfer(number, "beyond its credit") for number in range(600))
        )
        with refused("amqp:link:transfer-limit-exceeded"):
            greedy.until(lambda: False, link)

        chance = random.Random(1)
        source = Described(
            ulong(0x28),
            [
                "noise",
                None,
                None,
                None,
                None,
                None,
                None,
                {symbol("s"): Described(ulong(0x468C00000004), "a = 1")},
            ],
        )
        valid = (
            OPEN
            + BEGIN
            + attach_sender("noise")
            + frame(0x12, ["in", uint(1), True, None, None, source])
            + transfer(0, "x")
            + frame(0x15, [True, uint(0), uint(5), True, Described(ulong(0x24), [])])
            + frame(0x16, [uint(1), True])
            + frame(0x17, [])
            + CLOSE
        )
        for _ in range(box.options.mutations):
            damaged = bytearray(valid)
            for _ in range(chance.randint(1, 4)):
                damaged[chance.randrange(len(damaged))] = chance.randrange(256)
            with (
                socket.create_connection(("127.0.0.1", broker.port), PATIENCE) as peer,
                contextlib.suppress(ConnectionError),
            ):
                peer.sendall(AMQP + damaged)
                peer.shutdown(socket.SHUT_WR)
                while peer.recv(65536):
                    pass
        client.send(sender, "undisturbed")
        expect(client.bodies("calm"), ["undisturbed"])


@check
def stalled_consumer(box):
    count, content = 48, random.randbytes(1 << 20)
    with running(box, "--flow-control", "images=1000") as broker:
        stalled, client = broker.client(), broker.client()
        link = stalled.receiver("images", credit=1000)
        sender = client.sender("images")
        for number in range(count):
            client.send(sender, content, id=number)
        # The broker has held back all that does not fit into the socket's buffers.
        rest = [message.id for message in client.consume("images")]
        assert len(rest) > count // 2, rest
        first = [received.message for received in stalled.drain(link)]
        expect([message.id for message in first] + rest, list(range(count)))
        assert all(message.body == content for message in first)


@check
def full_disk(box):
    with running(box) as broker:
        client = broker.client()
        sender = client.sender("orders")
        client.send(sender, "before")
        broker.set_disk_full(True)
        expect(
            client.outcome(client.transfer(sender, Message("lost", durable=True))),
            "amqp:internal-error",
        )
        received = client.receive(client.receiver("orders", second=True, credit=1))
        received.delivery.update(Delivery.ACCEPTED)
        expect(
            client.outcome(client.transfer(sender, Message("lost", durable=True))),
            "amqp:internal-error",
        )
        assert not received.delivery.settled
        broker.set_disk_full(False)
        expect(client.outcome(received.delivery), "accepted")
        client.send(sender, "after")
    with running(box) as broker:
        expect(broker.client().bodies("orders"), ["after"])


@check
def kill_after_each_step(box):
    for step in range(1, 11):
        queue, is_received = f"step{step}", False
        broker = BrokerHost(box, "--kill-after-step", step)
        client = broker.client()
        with refused("disconnected"):
            client.send(client.sender(queue), "message")
            received = client.receive(client.receiver(queue, second=True))
            is_received = True
            client.settle(received)
            client.until(lambda: False)
        expect(broker.process.wait(PATIENCE), -signal.SIGKILL)
        with running(box) as broker:
            messages = broker.client().consume(queue)
        expect((step, len(messages)), (step, 1 if 3 <= step <= 8 else 0))
        assert is_received or step < 7
        assert not is_received or all(message.delivery_count > 0 for message in messages), step


@check
def random_kills(box):
    """The producer repeats what was not confirmed, and the consumer checks every delivery."""
    confirmed = seen = (
        0  # The numbers below these are confirmed to the producer, and have been received.
    )
    finished = set()
    for remaining in range(box.options.kills, -1, -1):
        broker = BrokerHost(box)
        client = broker.client()
        sender = client.sender(
            "load", properties={"x-ordered": True, "x-deduplication-name": "load"}
        )
        link = client.receiver("load", second=True, credit=random.choice((1, 20, 200)))
        sending, accepting, previous = collections.deque(), collections.deque(), -1
        kill_at = confirmed + random.randint(1, 300)
        with refused("disconnected") if remaining else contextlib.nullcontext():
            while remaining or seen < kill_at or accepting:
                while len(sending) < 50 and (remaining or confirmed + len(sending) < kill_at):
                    number = confirmed + len(sending)
                    sending.append(
                        client.transfer(sender, Message(number, id=str(number), durable=True))
                    )
                if remaining and confirmed >= kill_at:
                    with contextlib.suppress(ConnectionError):
                        client.write()
                    broker.process.kill()
                client.exchange()
                while sending and sending[0].settled:
                    expect(client.outcome(sending.popleft()), "accepted")
                    confirmed += 1
                while accepting and accepting[0].delivery.settled:
                    expect(client.outcome(accepting[0].delivery), "accepted")
                    finished.add(accepting.popleft().message.body)
                while received := client.take(link):
                    number = received.message.body
                    assert (
                        previous < number <= seen
                    ), f"{number} arrived after {previous}, and {seen} is the next new one"
                    assert number not in finished, f"{number} came back after its confirmation"
                    assert (
                        number == seen or received.message.delivery_count > 0
                    ), f"{number} is not flagged"
                    previous, seen = number, max(seen, number + 1)
                    received.delivery.update(Delivery.ACCEPTED)
                    accepting.append(received)
                    link.flow(1)
        if not remaining:
            assert seen >= confirmed
        broker.kill()
        client.socket.close()


if __name__ == "__main__":
    sys.exit(main(__doc__, kills=5, mutations=300))
