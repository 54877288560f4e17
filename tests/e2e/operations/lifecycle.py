#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks chained channels, halts, messages that kill the engine, and running as a service.

lifecycle.py --millrace BIN [--restarts 50] [--only NAME]
"""

import fcntl
import os
import pathlib
import resource
import select
import signal
import socket
import socketserver
import subprocess
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, desktop_program, reserve_port, until
from harness import DESTINATION, SOURCE, Sandbox, check, main, use_connector
from mllp_traffic import Sender, stored
from session import Session

# In seconds. Shorter than the engine's timeouts, so a test fails if a halt merely waits for one.
PATIENCE = 30
HANG = "java.lang.Thread.sleep(3600000);"
SOURCE_QUEUE = {SOURCE + "/respondAfterProcessing": "false"}
DESTINATION_QUEUE = {DESTINATION + "/queueEnabled": "true"}


class ProcessSandbox(Sandbox):
    """Gives direct control of the engine's process, also before it is ready."""

    def __init__(self, options):
        super().__init__(options)
        self.channel_files, self.process = [], None

    def add_channel(self, name, step="1;", to="none", port=None, sender=None, settings=None):
        """Adds a channel whose ID is its name. `settings` maps element paths to texts."""
        channel = ET.parse(TESTS / "cases/raw_raw/channel.xml").getroot()
        texts = {"id": name, "name": name, SOURCE + "transformer//script": step}
        if port:
            use_connector(channel, SOURCE, "TCP Listener", "TcpReceiver")
            texts |= {
                SOURCE + "/host": "127.0.0.1",
                SOURCE + "/port": port,
                SOURCE + "/responseVariable": "Postprocessor",
                "postprocessingScript": r"return '\rMSA|AA|' + $c('control');",
            }
            texts[SOURCE + "transformer//script"] += "$c('control', String(msg).split('|')[9]);"
        if sender:
            use_connector(channel, DESTINATION, *sender)
        else:
            texts[DESTINATION + "/channelId"] = to
        for path, text in (texts | (settings or {})).items():
            channel.find(path).text = str(text)
        self.add_file(name, ET.tostring(channel))

    def add_file(self, name, content):
        self.channel_files.append(self.folder / f"{name}.xml")
        self.channel_files[-1].write_bytes(content)

    def launch(self, **options):
        self.process = self.spawn(
            "serve", *(f"--deploy={file}" for file in self.channel_files), **options
        )

    def start(self, **options):
        self.launch(**options)
        assert select.select([self.process.stdout], [], [], PATIENCE)[
            0
        ], "timed out waiting for ready"
        assert self.process.stdout.readline() == b"ready\n", "the engine did not start"

    def end(self, number=signal.SIGTERM):
        self.process.send_signal(number)
        return self.process.wait(PATIENCE)

    def run(self, *words, **options):
        return super().run(*words, timeout=PATIENCE, **options)

    def start_send(self, channel, text="x"):
        process = self.spawn("send", "--channel", channel, "-", stdin=subprocess.PIPE)
        process.stdin.write(text.encode())
        process.stdin.close()
        return process

    def status(self, channel):
        with Session(self.data) as session:
            row = session.channel(channel)
        return row | row["statistics"]["lifetime"] | {"state": row["state"].upper()}

    def halt(self, channel):
        self.output("halt", "--channel", channel)
        until(lambda: self.status(channel)["state"] == "STOPPED", f"{channel} to stop", PATIENCE)
        assert self.status(channel)["error"] == 0, "the halt failed a message"

    def mark(self, name):
        """Returns a script statement that reached() waits for."""
        return f"FileUtil.write('{self.folder / name}', false, '');"

    def reached(self, name):
        until((self.folder / name).exists, name)
        (self.folder / name).unlink()


class Load:
    """Sends to `port` on three connections for the duration of a with block."""

    def __init__(self, port, number, acknowledged):
        self.stop, self.acknowledged = threading.Event(), acknowledged
        self.senders = [Sender(port, 3 * number + i, self.stop) for i in range(3)]

    def __enter__(self):
        for sender in self.senders:
            sender.start()
        until(lambda: all(s.acknowledged for s in self.senders), "acknowledgments")

    def __exit__(self, *_):
        self.stop.set()
        for sender in self.senders:
            sender.join(PATIENCE)
            self.acknowledged.update(sender.acknowledged)


def chain(w):
    """Adds a -> b -> c, with a Channel Writer, a source queue and a router call. Returns a's port."""
    port = reserve_port()
    w.add_channel("a", "java.lang.Thread.sleep(10);", to="b", port=port)
    w.add_channel(
        "b",
        "java.lang.Thread.sleep(10); router.routeMessage('c', String(msg));",
        settings=SOURCE_QUEUE,
    )
    w.add_channel("c")
    return port


def assert_all_arrived(w, acknowledged):
    until(lambda: (b := w.status("b"))["sent"] == b["received"], "the queue to drain")
    for channel in "bc":
        lost = acknowledged - stored(w.options.millrace, w.data, channel)[0].keys()
        assert not lost, f"{len(lost)} of {len(acknowledged)} did not reach {channel}"
    assert w.status("a")["error"] == 0, "a has errors"
    print(f"     {len(acknowledged)} acknowledged, none lost")


def restart_under_load(w, number):
    port, acknowledged = chain(w), set()
    for restart in range(w.options.restarts):
        w.start()
        with Load(port, restart, acknowledged):
            w.end(number)
    w.start()
    assert_all_arrived(w, acknowledged)


@check
def a_chain_survives_restarts(w):
    restart_under_load(w, signal.SIGTERM)


@check
def a_chain_survives_kills(w):
    restart_under_load(w, signal.SIGKILL)


@check
def a_chain_survives_redeployment(w):
    port, acknowledged = chain(w), set()
    w.start()
    with Load(port, 0, acknowledged):
        for channel in "bc":
            w.output("deploy", "--channel", channel)
        w.output("redeploy")
    assert_all_arrived(w, acknowledged)


def crossing_pair(w):
    """Starts two channels, each holding a message that goes to the other once `go` exists."""
    for name, other in "ab", "ba":
        w.add_channel(
            name,
            f"if (msg == 'routed') destinationSet.removeAll(); else {{ {w.mark(name)}"
            f"while (!new java.io.File('{w.folder}/go').exists()) java.lang.Thread.sleep(10);"
            "msg = 'routed'; }",
            to=other,
        )
    w.start()
    clients = [w.start_send(name) for name in "ab"]
    for name in "ab":
        w.reached(name)
        until(lambda: w.status(name)["received"] == 1, "the message to be stored")
    return clients


@check
def a_deadlock_fails_one_message(w):
    clients = crossing_pair(w)
    (w.folder / "go").touch()
    for client in clients:
        client.wait(PATIENCE)
    assert sorted("would deadlock" in w.output("messages", "--channel", name) for name in "ab") == [
        False,
        True,
    ]
    assert w.end() == 0


@check
def channels_recover_into_each_other(w):
    crossing_pair(w)
    w.end(signal.SIGKILL)
    (w.folder / "go").touch()
    w.start()
    for name in "ab":
        status = w.status(name)
        assert (status["state"], status["received"], status["error"]) == ("STARTED", 2, 0), status


@check
def halt_leaves_a_routed_message_to_its_target(w):
    w.add_channel("target", w.mark("inside") + HANG)
    w.add_channel("writer", to="target")
    w.add_channel("script", w.mark("routing") + "router.routeMessage('target', 'x');")
    w.start()
    w.start_send("writer")
    w.reached("inside")
    w.start_send("script")
    w.reached("routing")
    for name in "script", "writer":
        w.halt(name)
        assert w.status(name)["sent"] == 0
    assert w.status("target")["state"] == "STARTED"


def relay(path):
    """Returns a TCP port that leads to the Unix socket `path`."""

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.socket(socket.AF_UNIX) as inner:
                inner.connect(path)
                other = {inner: self.request, self.request: inner}
                while data := (ready := select.select(list(other), [], [])[0][0]).recv(65536):
                    other[ready].sendall(data)

    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    return server.server_address[1]


def connect(url):
    return (
        f"var db = DatabaseConnectionFactory.createDatabaseConnection('', '{url}', 'millrace', '');"
    )


@check
def halt_cancels_a_query(w):
    url = "jdbc:sqlite::memory:"
    query = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n"
    w.spawn("status").wait()
    if (w.data / "database").exists():  # Written by on_postgres.py.
        port = relay((w.data / "database").read_text().split("host=")[1].strip() + "/.s.PGSQL.5432")
        url, query = f"jdbc:postgresql://127.0.0.1:{port}/postgres", "SELECT pg_sleep(3600)"
    w.add_channel(
        "a",
        connect(url)
        + w.mark("inside")
        + f"try {{ db.executeCachedQuery('{query}'); }} catch (e) {{}}",
    )
    w.start()
    w.start_send("a")
    w.reached("inside")
    w.halt("a")
    assert w.status("a")["sent"] == 0
    until(
        lambda: "Database Driver" not in w.output("status", "--threads"),
        "the query to end",
        PATIENCE,
    )


@check
def halt_hangs_up_on_a_silent_database(w):
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(PATIENCE)
        w.add_channel("a", connect(f"jdbc:postgresql://127.0.0.1:{server.getsockname()[1]}/db"))
        w.start()
        w.start_send("a")
        with server.accept()[0] as connection:
            w.halt("a")
            connection.settimeout(PATIENCE)
            while connection.recv(4096):
                pass
            assert w.end() == 0


@check
def a_fifo_without_a_reader_is_an_error(w):
    os.mkfifo(w.folder / "fifo")
    w.add_channel(
        "a",
        sender=("File Writer", "FileDispatcher"),
        settings={
            DESTINATION + "/host": w.folder,
            DESTINATION + "/outputPattern": "fifo",
            DESTINATION + "/template": "x",
        },
    )
    w.start()
    w.start_send("a").wait(PATIENCE)
    assert w.status("a")["error"] == 1


@check
def halt_names_what_it_cannot_wake(w):
    # Halting one channel does not interrupt a global script.
    script = w.mark("inside") + HANG
    w.add_file(
        "global",
        f"<map><entry><string>Undeploy</string><string>{script}</string></entry></map>".encode(),
    )
    w.add_channel("a")
    w.start()
    w.spawn("undeploy", "--channel", "a")
    w.reached("inside")
    w.output("halt", "--channel", "a", code=1)
    until(lambda: "UndeployTask Thread" in w.output("events"), "the event", PATIENCE)


@check
def the_second_signal_always_ends_the_process(w):
    # A halt cannot interrupt indexOf(), and inside E4X the engine has to wait for the script's thread.
    # The getter of element 0 signals that the loop has begun.
    stuck = f"[].indexOf.call({{length: 9e15, get 0() {{ {w.mark('inside')} }}}}, 1);"
    w.add_channel(
        "a", settings={"undeployScript": f"var x = <a/>; x.b = {{toString() {{ {stuck} }} }};"}
    )
    w.start()
    w.process.send_signal(signal.SIGINT)
    w.reached("inside")
    assert w.end() == 1
    assert "UndeployTask Thread" in (w.data / "millrace.log").read_text()


@check
def exports_and_connectors_spare_the_key(w):
    key = w.data / "millrace.key"
    w.add_channel(
        "a",
        sender=("File Writer", "FileDispatcher"),
        settings={
            DESTINATION + "/host": w.folder,
            DESTINATION + "/outputPattern": "soft",
            DESTINATION + "properties/template": "x",
        },
    )
    w.start()
    before = key.read_bytes()
    (w.folder / "soft").symlink_to(key)
    os.link(key, w.folder / "hard")
    w.start_send("a").wait(PATIENCE)
    for path in (
        key,
        w.folder / "soft",
        w.folder / "hard",
        w.data / "millrace.db",
        w.data / "millrace.db-journal",
    ):
        assert w.spawn("export-messages", "--channel", "a", "--all", path).wait(PATIENCE) != 0, path
    assert key.read_bytes() == before and w.status("a")["error"] == 1


@check
def start_does_not_deploy_an_import(w):
    w.start()
    w.add_channel("a")
    w.output("import", w.channel_files[0])
    assert w.spawn("start", "--channel", "a").wait(PATIENCE) != 0, "it was deployed"
    w.output("deploy", "--channel", "a")


@check
def a_backup_has_no_lock_file(w):
    w.start()
    w.output("backup", w.folder / "backup")
    assert not (w.folder / "backup/millrace.lock").exists(), "the lock was left"


@check
def an_engine_in_another_container_is_not_called_absent(w):
    w.start()
    w.end()
    with open(w.data / "millrace.lock", "w") as lock:
        print(2**31 - 1, "held", "/elsewhere", sep="\n", end="", file=lock, flush=True)
        assert b"no engine is running" in w.run("status", code=5).stderr  # As after a crash.
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert b"docker exec" in w.run("status", code=5).stderr


def poison(w, **channel):
    """Kills the engine four times: while it processes a message, and during three recoveries."""
    w.add_channel("a", **channel)
    w.start()
    w.start_send("a", "poison")
    until(lambda: w.status("a")["received"] == 1, "the message to be stored")
    for attempt in range(4):
        if attempt:
            w.launch()
        w.reached("inside")
        w.end(signal.SIGKILL)
    w.start()
    w.start_send("a").wait(PATIENCE)
    until(lambda: w.status("a")["sent"] == 1, "the next message")
    assert w.status("a")["error"] == 1 and "set aside" in w.output("messages", "--channel", "a")
    assert w.status("a")["state"] == "STARTED", "no input comes back, so a pause is needless"


def hang_on_poison(w):
    return f"if (connectorMessage.getRawData() == 'poison') {{ {w.mark('inside')} {HANG} }}"


@check
def recovery_sets_aside_a_fatal_message(w):
    poison(w, step=hang_on_poison(w))


def poison_file(w, crashes, step="1;", **settings):
    """Kills the engine whenever it reaches the first of two files, until the source is paused."""
    fatal, _ = w.files(["poison", "good"])
    reader = {"host": fatal.parent, "sortBy": "name", "afterProcessingAction": "DELETE"}
    reader |= {"pollOnStart": True, "checkFileAge": False}
    source = "File Reader", "FileReceiver", reader
    w.channel_files.append(w.channel("a", source, step=step, settings=settings))
    for _ in range(crashes):
        w.launch()
        w.reached("inside")
        w.end(signal.SIGKILL)

    w.start()
    assert w.status("a")["state"] == "PAUSED", "the source has started"
    w.end(signal.SIGKILL)
    w.start()
    assert w.status("a")["state"] == "PAUSED", "a restart has started the source"
    assert "The source is paused" in w.status("a")["problem"]

    fatal.unlink()
    watchdog = f"try {{ ChannelUtil.startChannel('a').get(); }} finally {{ {w.mark('tried')} }}"
    w.output("import", w.channel("watchdog", step=watchdog))
    w.output("deploy", "--channel", "watchdog")
    w.start_send("watchdog").wait(PATIENCE)
    w.reached("tried")
    assert w.status("a")["state"] == "PAUSED", "a script has started the source"

    w.output("start", "--channel", "a")
    until(lambda: w.status("a")["sent"] == 1, "the next file")
    assert not w.status("a").get("problem")
    w.end()
    w.start()
    assert w.status("a")["state"] == "STARTED"


@check
def a_fatal_file_pauses_its_reader(w):
    poison_file(w, 4, hang_on_poison(w))


@check
def a_fatal_file_pauses_its_reader_without_recovery(w):
    poison_file(w, 3, hang_on_poison(w), messageStorageMode="METADATA")


@check
def a_fatal_file_pauses_its_reader_behind_other_input(w):
    good, _ = w.files(["good", "poison"])
    reader = {"host": good.parent, "sortBy": "name", "pollOnStart": True, "checkFileAge": False}
    source = "File Reader", "FileReceiver", reader | {"afterProcessingAction": "DELETE"}
    metadata = {"messageStorageMode": "METADATA"}
    w.channel_files.append(w.channel("a", source, step=hang_on_poison(w), settings=metadata))
    for run in range(4):
        good.write_text(f"good {run}")
        w.launch()
        w.reached("inside")
        w.end(signal.SIGKILL)

    w.start()
    assert w.status("a")["state"] == "PAUSED", "the source has started"


@check
def a_fatal_file_pauses_its_reader_in_the_batch_script(w):
    hang = f"if (line == 'poison') {{ {w.mark('inside')} {HANG} }}"
    poison_file(
        w, 3, processBatch=True, batchScript=f"var line = reader.readLine(); {hang} return line;"
    )


@check
def the_source_queue_sets_aside_a_fatal_message(w):
    poison(w, step=hang_on_poison(w), settings=SOURCE_QUEUE)


@check
def a_destination_queue_sets_aside_a_fatal_message(w):
    poison(
        w,
        sender=("JavaScript Writer", "JavaScriptDispatcher"),
        settings=DESTINATION_QUEUE | {DESTINATION + "properties/script": hang_on_poison(w)},
    )


@check
def a_message_that_waits_for_its_peer_is_not_set_aside(w):
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(PATIENCE)
        w.add_channel(
            "a",
            sender=("TCP Sender", "TcpDispatcher"),
            settings={
                DESTINATION + "/remotePort": server.getsockname()[1],
                DESTINATION + "/responseTimeout": 600000,
            },
        )
        w.start()
        w.start_send("a")
        for attempt in range(5):
            if attempt:
                w.launch()
            with server.accept()[0]:
                w.end(signal.SIGKILL)


@check
def a_stuck_recovery_delays_neither_ready_nor_shutdown(w):
    w.add_channel("a", HANG)
    w.add_channel("b")
    w.start()
    w.start_send("a")
    until(lambda: w.status("a")["received"] == 1, "the message to be stored")
    w.end(signal.SIGKILL)
    w.start()
    assert [w.status(name)["state"] for name in "ab"] == ["STARTING", "STARTED"]
    assert w.end() == 0


@check
def nobody_has_to_read_the_errors(w):
    w.add_channel("a", "for (var i = 0; i < 100; i++) logger.error('x');")
    w.start(stderr=subprocess.PIPE)
    fcntl.fcntl(w.process.stderr, fcntl.F_SETPIPE_SZ, 4096)
    assert w.start_send("a").wait(PATIENCE) == 0
    w.process.stderr.close()
    assert w.start_send("a").wait(PATIENCE) == 0


@check
def only_an_unclean_exit_is_reported(w):
    w.add_channel("a")
    w.start()
    w.end(signal.SIGKILL)
    assert "Channel deployed" in (w.data / "millrace.log").read_text(), "the log was not flushed"
    for _ in range(2):
        w.start(preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL))
        assert w.end(signal.SIGHUP) == 0
        assert w.output("events").count("Unclean shutdown") == 1


@check
def the_ui_stops_on_a_signal(w):
    w.process = w.spawn(
        executable=desktop_program(w.options.millrace),
        env=os.environ
        | {
            "QT_QPA_PLATFORM": "offscreen",
            "XDG_CONFIG_HOME": str(w.folder),
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
        },
    )
    until(lambda: w.spawn("status").wait(PATIENCE) == 0, "the UI")
    assert w.end() == 0, "it was killed"
    assert "Server shutdown" in w.output("events")


@check
def commands_find_an_engine_with_another_environment(w):
    w.start(env=os.environ | {"XDG_RUNTIME_DIR": str(w.folder)})
    w.output("status")


@check
def the_control_socket_survives_a_lack_of_descriptors(w):
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    w.start(preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (256, hard)))
    limit = resource.prlimit(w.process.pid, resource.RLIMIT_NOFILE, (4, hard))
    assert w.spawn("status").wait(PATIENCE) != 0
    resource.prlimit(w.process.pid, resource.RLIMIT_NOFILE, limit)
    until(lambda: w.spawn("status").wait(PATIENCE) == 0, "the socket")
    assert limit == (hard, hard), "the limit was not raised"


if __name__ == "__main__":
    sys.exit(main(__doc__, ProcessSandbox, restarts=50))
