#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Injects faults into an engine on PostgreSQL that is busy enough to use the store's journal.

    postgres_faults.py --millrace BIN [--faults 18] [--seed N] [--cells FAULT:ACTION,...]

In the first check, a sender repeats each message until it is acknowledged. A channel with a source queue routes it to
three others, each of which queues it for a peer. Each peer must get every acknowledged message in
order, and the stored statistics must agree with the stored messages. The faults are:

    kill   The engine gets SIGKILL and is started again.
    cut    PostgreSQL ends the engine's connections.
    crash  PostgreSQL exits without a checkpoint and is started again.

The seed determines the pauses between the faults.

In the checks named admin_*, a database administrator gets in the way. Each of ADMIN_FAULTS meets each
of ACTIONS, while three channels carry numbered messages. --cells selects some of these pairs, and
leaves out the limits on pauses, which a busy machine could exceed.

Exits with 77 if PostgreSQL is not installed.
"""

import contextlib
import itertools
import pathlib
import random
import re
import signal
import socketserver
import subprocess
import sys
import threading
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import output
from driver import TESTS, Mllp, accepted, adt, reserve_port, until
from harness import (
    DESTINATION,
    QUEUED,
    SOURCE,
    Sandbox,
    apply_settings,
    check,
    expect,
    option_parser,
    run_checks,
)
from hub_channels import Receiver, write_channels
from postgres_proxy import Proxy
from postgres_server import Server, programs

# Taken in turn. A kill precedes each of the others, so that they find the journal in use.
FAULTS = "kill", "cut", "kill", "crash", "kill", "kill"
# A fault may repeat the messages that were being acknowledged, routed and sent.
REPEATS_PER_FAULT = 3


class PostgresSandbox(Sandbox):
    """Its workspace is on a private server."""

    def __init__(self, options):
        super().__init__(options)
        self.server = Server(self.folder)
        self.server.start()
        self.callback(self.server.stop)
        self.url = f"postgresql://millrace@/postgres?host={self.server.home}"
        (self.data / "database").write_text(self.url + "\n")

    def number(self, query):
        """Returns the integer that `query` selects."""
        return int(output(self.server.bin / "psql", "-XAtq", "-d", self.url, "-c", query)[0])

    def use_proxies(self):
        """Gives the engine two addresses of the server, and a role that a limit can apply to."""
        self.number(
            "DO $$ BEGIN CREATE ROLE engine LOGIN; EXCEPTION WHEN duplicate_object THEN END $$;"
            " GRANT ALL ON SCHEMA public TO engine; SELECT 1"
        )
        self.proxies = Proxy(self, self.server), Proxy(self, self.server)
        hosts = ",".join(f"127.0.0.1:{proxy.port}" for proxy in self.proxies)
        (self.data / "database").write_text(
            f"postgresql://engine@{hosts}/postgres?sslmode=disable\n"
        )

    @contextlib.contextmanager
    def client(self, name, script, until_sql):
        """Runs a client until the block ends, which begins once the condition `until_sql` holds."""
        command = [self.server.bin / name, "-d", self.url + "&application_name=admin"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            try:
                process.stdin.write(script.encode() + b"\n")
                process.stdin.flush()
                query = (
                    "SELECT count(*) FROM pg_stat_activity"
                    f" WHERE application_name = 'admin' AND {until_sql}"
                )
                until(lambda: self.number(query), f"{name} to take its locks")
                yield
            finally:
                process.kill()
                self.terminate("admin")

    def terminate(self, application):
        """Ends the sessions of a program, and returns their number."""
        return self.number(
            "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
            f" WHERE application_name = '{application}'"
        )


class Sender(threading.Thread):
    """Sends numbered messages until stop() is called, and repeats each until it is acknowledged."""

    def __init__(self, box, port):
        super().__init__(daemon=True)
        self.port, self.acknowledged, self.stopping = port, [], threading.Event()
        self.times = [time.monotonic()]
        self.start()
        box.callback(self.stop)

    def run(self):
        while not self.stopping.wait(0.05):
            with contextlib.suppress(OSError), contextlib.closing(Mllp(self.port)) as connection:
                self.send_until_refused(connection)

    def send_until_refused(self, connection):
        # Without the pause, the source queue would grow faster than the channels can empty it.
        while not self.stopping.wait(0.006):
            control = b"%07d" % len(self.acknowledged)
            if not accepted(connection.send(adt(control)), control):
                return
            self.times.append(time.monotonic())
            self.acknowledged.append(control)

    def stop(self):
        self.stopping.set()
        self.join()


def inject(box, fault):
    assert box.engine.process.poll() is None, "the engine has exited by itself"
    if fault == "kill":
        box.kill()
        box.serve()
    elif fault == "cut":
        assert box.terminate("millrace"), "the engine has no connection to cut"
    else:
        box.server.process.send_signal(signal.SIGQUIT)
        box.server.process.wait()
        box.server.start()


def wait_for_progress(sender):
    before = len(sender.acknowledged)
    until(lambda: len(sender.acknowledged) > before, "an acknowledgment")


def wait_for_journal(box):
    query = "SELECT max(position) FROM journal_position"
    before = box.number(query)
    until(lambda: box.number(query) > before, "a commit through the journal", 30)


def verify_delivery(box, receiver, acknowledged):
    ids = list(receiver.ids)
    expect(sorted(set(acknowledged) - set(ids)), [])
    expect([pair for pair in itertools.pairwise(ids) if pair[0] > pair[1]], [])
    repeats = len(ids) - len(set(ids))
    print(f"     {len(acknowledged)} acknowledged, {len(ids)} delivered, {repeats} repeated")
    assert repeats <= REPEATS_PER_FAULT * box.options.faults, f"{repeats} repeats"


def verify_statistics(box, local_id):
    """Compares a channel's stored counters with its rows."""
    for counter, rows in (
        ("received", f"d_m{local_id}"),
        ("sent", f"d_mm{local_id} WHERE status = 'S'"),
        ("error", f"d_mm{local_id} WHERE status = 'E'"),
    ):
        counted = box.number(
            f"SELECT sum({counter}) FROM (SELECT metadata_id, {counter} FROM d_ms{local_id}"
            f" UNION ALL SELECT metadata_id, {counter} FROM totals_change"
            f" WHERE local_channel_id = {local_id}) parts WHERE metadata_id IS NULL"
        )
        stored = box.number(f"SELECT count(*) FROM {rows}")
        assert counted == stored, f"{counter} is {counted}, but there are {stored} in {rows}"


def are_finished(box, local_ids):
    """Returns whether the channels have processed all of their messages and emptied their queues."""
    # One query, so that a message cannot escape it by moving to another channel.
    unfinished = " UNION ALL ".join(
        f"SELECT id FROM d_m{n} WHERE NOT processed UNION ALL SELECT id FROM d_mm{n} WHERE status = 'Q'"
        for n in local_ids
    )
    return box.number(f"SELECT count(*) FROM ({unfinished}) unfinished") == 0


@check
def faults_lose_and_reorder_nothing(box):
    chance, port = random.Random(box.options.seed), reserve_port()
    files, receivers = write_channels(box, port)
    box.serve(*files)
    sender = Sender(box, port)
    is_new_engine = True
    for fault in itertools.islice(itertools.cycle(FAULTS), box.options.faults):
        time.sleep(chance.uniform(1.5, 2.5))
        # After a failed commit, an engine bypasses the journal for a minute.
        if is_new_engine:
            wait_for_journal(box)
        print(f"     {fault} after {len(sender.acknowledged)} messages", flush=True)
        inject(box, fault)
        wait_for_progress(sender)
        is_new_engine = fault == "kill"
    sender.stop()

    local_ids = range(1, len(files) + 1)
    until(lambda: are_finished(box, local_ids), "the channels to finish")
    box.engine.stop()
    for receiver in receivers:
        verify_delivery(box, receiver, sender.acknowledged)
    for local_id in local_ids:
        verify_statistics(box, local_id)
    expect(box.number("SELECT count(*) FROM journal_rejected"), 0)
    box.run("check")


def relay(box, name, port, receiver, source=None, destination=None, columns=()):
    """Writes a channel that passes HL7 messages on. The settings are those of its connectors."""
    channel = ET.parse(TESTS / "bench/channels/site/relay/relay.xml").getroot()
    apply_settings(channel, {"id": name, "name": name})
    apply_settings(
        channel.find(SOURCE + "properties"),
        {"port": port, "respondAfterProcessing": True} | (source or {}),
    )
    apply_settings(
        channel.find(DESTINATION + "properties"),
        {"remotePort": receiver.port, "queueEnabled": False} | (destination or {}),
    )
    for name_of_column in columns:
        column = ET.SubElement(channel.find("properties/metaDataColumns"), "metaDataColumn")
        for tag, text in ("name", name_of_column), ("type", "STRING"), ("mappingName", "unset"):
            ET.SubElement(column, tag).text = text
    file = box.folder / f"{name}.xml"
    file.write_bytes(ET.tostring(channel))
    return file


def in_transaction(box, statement):
    """Holds the locks of a statement, in which @ is the number of the channel "a"."""
    statement = statement.replace("@", str(box.locked))
    return box.client(
        "psql", f"BEGIN; {statement}; SELECT 0;", "state LIKE 'idle in%' AND query = 'SELECT 0;'"
    )


def pg_dump(box):
    # Nobody reads its output, so it never ends.
    return box.client("pg_dump", "", "query LIKE 'COPY%'")


@contextlib.contextmanager
def vacuum_full(box):
    # It waits for a reader, and everybody else waits for it.
    with in_transaction(box, "SELECT count(*) FROM d_mc@"):
        with box.client("psql", f"VACUUM FULL d_mc{box.locked};", "wait_event_type = 'Lock'"):
            yield


@contextlib.contextmanager
def terminated(box):
    assert box.terminate("millrace")
    yield


@contextlib.contextmanager
def connection_limit(box):
    box.number("ALTER ROLE engine CONNECTION LIMIT 1; SELECT 1")
    try:
        yield
    finally:
        box.number("ALTER ROLE engine CONNECTION LIMIT -1; SELECT 1")


@contextlib.contextmanager
def dead_host(box):
    box.proxies[0].vanish()
    yield


# Each has the channels that must go on meanwhile, and the seconds for which they may pause.
ADMIN_FAULTS = {
    "pg_dump": (pg_dump, "abc", 5),
    "vacuum_full": (vacuum_full, "bc", 5),
    "reindex": (lambda box: in_transaction(box, "REINDEX TABLE d_mm@"), "bc", 5),
    "table_lock": (lambda box: in_transaction(box, "LOCK TABLE d_m@"), "bc", 5),
    "row_lock": (lambda box: in_transaction(box, "SELECT 1 FROM d_ms@ FOR UPDATE"), "bc", 5),
    "terminated": (terminated, "abc", 5),
    "connection_limit": (connection_limit, "ab", 5),
    "dead_host": (dead_host, "abc", 40),
}
# The commands of each action. NEW is a new channel, and CHANGED is "a" with a new column.
ACTIONS = {
    "remove_all": ["delete-messages --channel a --all --restart"],
    "new_column": ["import CHANGED --replace", "deploy --channel a"],
    "redeploy": ["deploy --channel a"],
    "new_channel": ["import NEW", "deploy --channel new"],
    "delete_some": ["delete-messages --channel a --id 1"],
    "backup": ["backup --with-key BACKUP"],
}
REASONS = "locked|connection|waiting for the database"


def act(box, action, words, seconds):
    """Runs an action's commands. Returns the one that waits for channel "a" to stop, if any."""
    for command in ACTIONS[action]:
        arguments = [words.get(word, word) for word in command.split()]
        process = box.spawn(*arguments, stderr=subprocess.STDOUT)
        try:
            said = process.communicate(timeout=seconds)[0].decode()
        except subprocess.TimeoutExpired:
            # A channel does not stop before its message is stored. The status has to say so.
            status = box.output("status", code=None, timeout=30)
            assert "locked" in status, f"{command} waits, but the status is {status}"
            return process
        if process.returncode:
            assert re.search(REASONS, said), f"{command} has failed with {said}"
            break
    return None


def run_cell(box, fault, action):
    inject_fault, unaffected, longest_pause = ADMIN_FAULTS[fault]
    box.use_proxies()
    ports = {name: reserve_port() for name in "abc"}
    receivers = {name: Receiver(box) for name in ports}
    box.serve(
        relay(box, "a", ports["a"], receivers["a"]),
        relay(box, "b", ports["b"], receivers["b"], destination=QUEUED),
        relay(box, "c", ports["c"], receivers["c"], {"respondAfterProcessing": False}, QUEUED),
    )
    words = {
        "CHANGED": relay(box, "a", ports["a"], receivers["a"], columns=["WARD"]),
        "NEW": relay(box, "new", reserve_port(), receivers["a"]),
        "BACKUP": box.folder / "backup",
    }
    box.locked = box.number("SELECT local_channel_id FROM d_channels WHERE channel_id = 'a'")
    senders = {name: Sender(box, port) for name, port in ports.items()}
    until(lambda: len(senders["b"].acknowledged) > 50, "enough messages to stall pg_dump")
    wait_for_journal(box)

    def wait_for_deliveries(names):
        for name in names:
            goal = len(senders[name].acknowledged) + 20
            until(lambda: len(receivers[name].ids) > goal, f"deliveries of {name}", 45)

    with inject_fault(box):
        waiting = act(box, action, words, longest_pause + 3)
        # The action may have stopped its channel.
        wait_for_deliveries(unaffected.replace("a", ""))
        if fault != "dead_host":
            assert "does not answer" not in box.output("status", code=None, timeout=30)
    if waiting:
        waiting.wait(60)
    if box.run("start", "--channel", "a", code=None).returncode:
        box.run("deploy", "--channel", "a")
    wait_for_deliveries("abc")
    for name, sender in senders.items():
        sender.stop()
        until(lambda: set(sender.acknowledged) <= set(receivers[name].ids), f"all of {name}")
        expect([pair for pair in itertools.pairwise(receivers[name].ids) if pair[0] > pair[1]], [])
    pause = max(b - a for name in "bc" for a, b in itertools.pairwise(senders[name].times))
    print(f"     {fault}:{action} paused the others for {pause:.1f} s", flush=True)
    assert box.options.cells or pause <= longest_pause
    until(lambda: not box.number("SELECT count(*) FROM removed_channels"), "tables to be dropped")
    box.engine.stop()
    expect(box.number("SELECT count(*) FROM journal_rejected"), 0)
    if action not in ("remove_all", "delete_some"):
        verify_statistics(box, box.locked)


def add_cell(fault, action):
    def cell(box):
        run_cell(box, fault, action)

    cell.__name__ = f"admin_{fault}_meets_{action}"
    check(cell)


class Refusing(socketserver.StreamRequestHandler):
    """Hangs up until its server `is_up`."""

    def handle(self):
        frame = b""
        while not frame.endswith(b"\x1c\r") and (data := self.request.recv(65536)):
            frame += data
        if self.server.is_up:
            self.wfile.write(b"\vMSH|^~\\&|||||20260102||ACK|1|P|2.5\rMSA|AA|1\r\x1c\r")


@check
def admin_sees_few_connections_for_many_queues(box):
    peer = box.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Refusing))
    peer.socket.listen(128)
    peer.port, peer.is_up, peer.daemon_threads = peer.server_address[1], False, True
    threading.Thread(target=peer.serve_forever, daemon=True).start()
    box.callback(peer.shutdown)
    ports, files = [reserve_port() for _ in range(5)], []
    for number, port in enumerate(ports):
        source = {"respondAfterProcessing": False}
        files.append(relay(box, f"c{number}", port, peer, source, QUEUED))
        channel = ET.parse(files[-1])
        destinations = channel.find("destinationConnectors")
        for id in range(2, 21):
            destinations.append(ET.fromstring(ET.tostring(destinations[0])))
            apply_settings(destinations[-1], {"metaDataId": id, "name": f"D{id}"})
        channel.write(files[-1])
    box.serve(*files)
    counts = []

    def all_rows(condition):
        query = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'millrace'"
        counts.append(box.number(query))
        rows = (f"(SELECT count(*) FROM d_mm{n} WHERE id > 0 AND {condition})" for n in range(1, 6))
        return box.number("SELECT " + " + ".join(rows)) == 100

    for port in ports:
        with contextlib.closing(Mllp(port)) as connection:
            assert accepted(connection.send(adt(b"1")), b"1")
    until(lambda: all_rows("send_attempts > 2"), "retries")
    peer.is_up = True
    until(lambda: all_rows("status = 'S'"), "the queues to empty")
    assert max(counts) <= 20, f"{max(counts)} connections"


@check
def admin_cuts_a_commit_of_a_batch(box):
    box.use_proxies()
    port, receiver = reserve_port(), Receiver(box)
    box.serve(relay(box, "a", port, receiver, {"processBatch": True, "firstResponse": True}))
    # A transaction has at most 1,000 messages, so others follow the one that is cut.
    sent = [b"N%07d" % number for number in range(1100)]
    header = b"MSH|^~\\&|||||20260102||ADT^A01|%s|P|2.5\r"
    box.proxies[0].cut_after = sent[1]
    with contextlib.closing(Mllp(port)) as connection:
        assert accepted(connection.send(b"".join(header % id for id in sent)), sent[0])
    until(lambda: len(receiver.ids) >= 50, "the start of the batch")
    assert not box.proxies[0].cut_after, "no commit was cut"
    expect(receiver.ids[:50], sent[:50])


@check
def admin_publishes_all_tables(box):
    port, receiver = reserve_port(), Receiver(box)
    box.serve(relay(box, "a", port, receiver))
    box.number("CREATE PUBLICATION everything FOR ALL TABLES; SELECT 1")
    with contextlib.closing(Mllp(port)) as connection:
        assert accepted(connection.send(adt(b"1")), b"1")
    box.run("delete-messages", "--channel", "a", "--all", "--restart")
    without_identity = (
        "SELECT count(*) FROM pg_class c WHERE relkind = 'r' AND relreplident <> 'f'"
        " AND relnamespace = 'public'::regnamespace"
        " AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary)"
    )
    expect(box.number(without_identity), 0)


def main():
    parser = option_parser(__doc__, faults=18, seed=random.randrange(2**32))
    parser.add_argument("--cells", default="")
    options = parser.parse_args()
    selected = [cell.split(":") for cell in options.cells.split(",") if cell]
    for fault, action in selected or itertools.product(ADMIN_FAULTS, ACTIONS):
        add_cell(fault, action)
    if options.faults < 1:
        sys.exit("--faults must be at least 1")
    if not programs():
        print("no PostgreSQL server is installed")
        return 77
    print(f"seed {options.seed}")
    return run_checks(options, PostgresSandbox)


if __name__ == "__main__":
    sys.exit(main())
