# SPDX-License-Identifier: GPL-3.0-or-later
"""An AMQP client made of Qpid Proton's protocol engine, which reads and writes only when asked to,
and a way to run the embedded broker by itself."""

import collections
import itertools
import pathlib
import re
import resource
import signal
import socket
import struct
import subprocess
import uuid

from proton import (
    Collector,
    Connection,
    Data,
    Delivery,
    Described,
    Endpoint,
    Event,
    Link,
    Message,
    Terminus,
    Transport,
    symbol,
    ulong,
)

PATIENCE = 60
DECLARE, DISCHARGE, TRANSACTIONAL = ulong(0x31), ulong(0x32), 0x34


def built_tool(box, name):
    """Returns a program of tests/tools from the build folder of --millrace."""
    return pathlib.Path(box.options.millrace).parent.parent / "tests" / name


class BrokerHost:
    """Runs tests/tools/broker_host on the sandbox's workspace."""

    def __init__(self, box, *options):
        program = built_tool(box, "broker_host")
        with open(box.folder / "broker.log", "ab") as log:
            self.process = subprocess.Popen(
                [program, "--data-dir", box.data, *map(str, options)],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
                preexec_fn=lambda: signal.signal(signal.SIGXFSZ, signal.SIG_IGN),
            )
        self.box = box
        box.callback(self.kill)
        self.port = int(self.process.stdout.readline())

    def client(self, **options):
        client = Client(self.port, **options)
        self.box.callback(client.socket.close)
        return client

    def stop(self):
        """Shuts down in an orderly way, which is when sanitizers report."""
        self.process.stdin.close()
        assert self.process.wait(PATIENCE) == 0, f"the broker exited with {self.process.returncode}"

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.process.stdin.close()
        self.process.stdout.close()

    def set_disk_full(self, is_full):
        resource.prlimit(
            self.process.pid,
            resource.RLIMIT_FSIZE,
            (0 if is_full else resource.RLIM_INFINITY, resource.RLIM_INFINITY),
        )

    def peak_megabytes(self):
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        return int(re.search(r"VmHWM:\s*(\d+)", status).group(1)) / 1024


class Refused(Exception):
    """The broker has closed a link, or the connection has ended. The argument names the condition."""


Received = collections.namedtuple("Received", "message delivery")


def owned(value):
    """Copies binary data, for which Proton gives a view that dangles once its owner is freed."""
    return bytes(value) if isinstance(value, memoryview) else value


class Client:
    """A connection with one session. With `sasl` None, it skips SASL."""

    def __init__(self, port, container=None, sasl="ANONYMOUS", user=None, password=None, tls=None):
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname="localhost")
        self.connection, self.transport, self.numbers = Connection(), Transport(), itertools.count()
        self.connection.container = container or str(uuid.uuid4())
        self.connection.hostname = "localhost"
        if user:
            self.connection.user, self.connection.password, sasl = user, password, "PLAIN"
        if sasl:
            self.transport.sasl().allowed_mechs(sasl)
            self.transport.sasl().allow_insecure_mechs = True
        self.transport.bind(self.connection)
        self.connection.open()
        self.session = self.connection.session()
        self.session.open()
        self.coordinator = None
        try:
            self.until(lambda: not self.session.state & Endpoint.REMOTE_UNINIT)
        except Refused:
            self.socket.close()
            raise

    def write(self):
        while (count := self.transport.pending()) > 0:
            self.transport.pop(self.socket.send(self.transport.peek(count)))

    def exchange(self):
        """Writes everything, then waits for input and reads once."""
        try:
            self.write()
            room = self.transport.capacity()
            received = (
                self.socket.recv(room)
                if room > 0 and not self.connection.state & Endpoint.REMOTE_CLOSED
                else b""
            )
        except ConnectionError:
            received = b""
        if not received:
            condition = self.connection.remote_condition or self.transport.condition
            raise Refused(condition.name if condition else "disconnected")
        self.transport.push(received)

    def until(self, condition, link=None):
        while not (result := condition()):
            if link and link.state & Endpoint.REMOTE_CLOSED:
                raise Refused(link.remote_condition.name if link.remote_condition else "closed")
            self.exchange()
        return result

    def attach(self, link, terminus, address, capabilities, dynamic):
        terminus.address, terminus.dynamic = address, dynamic
        if capabilities:
            terminus.capabilities.put_array(False, Data.SYMBOL)
            terminus.capabilities.enter()
            for capability in capabilities.split():
                terminus.capabilities.put_symbol(symbol(capability))
        link.open()
        remote = link.remote_target if link.is_sender else link.remote_source
        self.until(
            lambda: not link.state & Endpoint.REMOTE_UNINIT and remote.type != Terminus.UNSPECIFIED,
            link,
        )
        return link

    def sender(self, address, capabilities="", dynamic=False, properties=None, second=False):
        link = self.session.sender(f"sender-{next(self.numbers)}")
        link.rcv_settle_mode = Link.RCV_SECOND if second else Link.RCV_FIRST
        link.properties = properties and {symbol(key): value for key, value in properties.items()}
        return self.attach(link, link.target, address, capabilities, dynamic)

    def receiver(
        self,
        address,
        capabilities="",
        dynamic=False,
        name=None,
        credit=100,
        filters=None,
        selector=None,
        durable=False,
        browse=False,
        second=False,
        presettled=False,
    ):
        link = self.session.receiver(name or f"receiver-{next(self.numbers)}")
        if selector:
            filters = {"selector": Described(symbol("apache.org:selector-filter:string"), selector)}
        if filters:
            link.source.filter.put_dict({symbol(key): value for key, value in filters.items()})
        if durable:
            link.source.durability, link.source.expiry_policy = (
                Terminus.DELIVERIES,
                Terminus.EXPIRE_NEVER,
            )
        if browse:
            link.source.distribution_mode = Terminus.DIST_MODE_COPY
        if address is None and not dynamic:
            link.source.type = Terminus.UNSPECIFIED
        link.rcv_settle_mode = Link.RCV_SECOND if second else Link.RCV_FIRST
        link.snd_settle_mode = Link.SND_SETTLED if presettled else Link.SND_UNSETTLED
        link.flow(credit)
        return self.attach(link, link.source, address, capabilities, dynamic)

    def transfer(self, link, message, transaction=None):
        """Queues a Message, or encoded bytes, and returns the delivery."""
        delivery = link.delivery(str(next(self.numbers)))
        if transaction:
            delivery.local.data = [transaction]
            delivery.update(TRANSACTIONAL)
        link.stream(message if isinstance(message, bytes) else message.encode())
        link.advance()
        return delivery

    def outcome(self, delivery):
        """Waits until the broker settles. Returns "accepted", "released" or the condition of a rejection."""
        self.until(lambda: delivery.settled, delivery.link)
        state, condition = int(delivery.remote_state), delivery.remote.condition
        if state == TRANSACTIONAL:
            state = delivery.remote.data[1].descriptor
        delivery.settle()
        return (
            condition.name
            if condition
            else {0x24: "accepted", 0x25: "rejected", 0x26: "released", 0x27: "modified"}[state]
        )

    def send(self, link, *bodies, transaction=None, **fields):
        """Sends durable messages and requires that they are accepted."""
        deliveries = [
            self.transfer(link, Message(body, durable=True, **fields), transaction)
            for body in bodies
        ]
        outcomes = {self.outcome(delivery) for delivery in deliveries}
        assert outcomes == {"accepted"}, outcomes

    def take(self, link):
        """Returns a message that has been read already, or None."""
        delivery = link.current
        if not delivery or delivery.partial:
            return None
        message = Message()
        message.decode(link.recv(delivery.pending))
        message.body = owned(message.body)
        link.advance()
        return Received(message, delivery)

    def receive(self, link):
        return self.until(lambda: self.take(link), link)

    def drain(self, link, credit=1000):
        """Returns all the messages that are available."""
        link.drain(credit)
        self.until(lambda: not link.draining(), link)
        link.drain_mode = False
        return list(iter(lambda: self.take(link), None))

    def settle(self, received, state=Delivery.ACCEPTED, transaction=None):
        """Sends an outcome and waits for the broker's confirmation."""
        if transaction:
            received.delivery.local.data, state = [
                transaction,
                Described(ulong(int(state)), []),
            ], TRANSACTIONAL
        received.delivery.update(state)
        return self.outcome(received.delivery)

    def consume(self, address, **options):
        """Accepts all the messages that are available, detaches, and returns them."""
        link = self.receiver(address, credit=0, **options)
        all_received = self.drain(link)
        for received in all_received:
            received.delivery.update(Delivery.ACCEPTED)
            received.delivery.settle()
        self.detach(link)
        return [received.message for received in all_received]

    def bodies(self, address, **options):
        return [message.body for message in self.consume(address, **options)]

    def detach(self, link):
        """Detaches without closing, which Proton reports only as an event."""
        events = Collector()
        self.connection.collect(events)
        link.detach()

        def is_detached():
            while event := events.peek():
                if event.type == Event.LINK_REMOTE_DETACH:
                    return True
                events.pop()

        self.until(is_detached, link)
        events.release()

    def close(self, endpoint=None):
        """Closes a link or the connection. Returns the name of the broker's condition, if any."""
        endpoint = endpoint or self.connection
        endpoint.close()
        self.until(lambda: endpoint.state & Endpoint.REMOTE_CLOSED)
        return endpoint.remote_condition and endpoint.remote_condition.name

    def declare(self):
        if not self.coordinator:
            link = self.session.sender(f"coordinator-{next(self.numbers)}")
            link.target.type = Terminus.COORDINATOR
            self.coordinator = self.attach(
                link, link.target, None, "amqp:local-transactions", False
            )
        delivery = self.transfer(self.coordinator, Message(Described(DECLARE, [None])))
        self.until(lambda: delivery.settled, self.coordinator)
        return owned(delivery.remote.data[0])

    def discharge(self, transaction, fail=False):
        return self.outcome(
            self.transfer(self.coordinator, Message(Described(DISCHARGE, [transaction, fail])))
        )


def frame(code, fields, payload=b"", kind=0, channel=0):
    """Encodes a frame, for what Proton refuses to send. `kind` is 1 for SASL."""
    data = Data()
    data.put_object(Described(ulong(code), fields))
    body = data.encode() + payload
    return struct.pack(">IBBH", 8 + len(body), 2, kind, channel) + body


def talk(port, request, tls=None):
    """Sends bytes, and returns the answer up to the end of the connection."""
    answer = b""
    plain = socket.create_connection(("127.0.0.1", port), PATIENCE)
    with tls.wrap_socket(plain, server_hostname="localhost") if tls else plain as peer:
        try:
            peer.sendall(request)
            while received := peer.recv(65536):
                answer += received
        except ConnectionError:
            pass
    return answer
