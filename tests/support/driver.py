# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared helpers for the end-to-end tests: the engine process, ports and an MLLP client."""

import json
import os
import pathlib
import re
import socket
import subprocess
import threading
import time

from session import Session

TESTS = pathlib.Path(__file__).resolve().parents[1]
NOT_DEPLOYED = 3  # exit code of `millrace serve`
PATIENCE = 90  # seconds
NIGHTLY = os.environ.get("MILLRACE_NIGHTLY") == "1"  # asks for further seeds and larger sizes
_reservations = []


def reserve_port():
    """Returns a port that the system will not assign to anyone else until this process exits.

    The port stays bound but not listening, so it refuses connections until a server binds it with
    SO_REUSEADDR, as Millrace does. The reservation survives restarts of that server.
    """
    reservation = socket.socket()
    reservation.bind(("127.0.0.1", 0))
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    _reservations.append(reservation)
    return reservation.getsockname()[1]


def poll(condition, seconds=PATIENCE, pause=0.2):
    """Returns the first true result of `condition`, or its last result after `seconds`.

    The pauses between the calls grow to `pause`.
    """
    start = time.monotonic()
    while not (result := condition()) and (elapsed := time.monotonic() - start) < seconds:
        time.sleep(min(pause, 0.05 + elapsed / 4, seconds - elapsed))
    return result


def until(condition, what="a condition", seconds=PATIENCE, pause=0.2):
    """Like poll(), but fails if the time runs out."""
    result = poll(condition, seconds, pause)
    assert result, f"timed out waiting for {what}"
    return result


def usage(process):
    assert process.poll() is None, f"{process.args} exited with {process.returncode}"
    folder = pathlib.Path(f"/proc/{process.pid}")
    status = dict(re.findall(r"(\w+):\s*(\d+)", (folder / "status").read_text()))
    ticks = sum(map(int, (folder / "stat").read_text().rpartition(")")[2].split()[11:13]))
    return {
        "rss_kib": int(status["VmRSS"]) + int(status["VmSwap"]),
        "descriptors": len(os.listdir(folder / "fd")),
        "threads": int(status["Threads"]),
        "cpu_seconds": ticks / os.sysconf("SC_CLK_TCK"),
    }


def desktop_program(binary):
    """Returns the program with the UI, given either it or millrace-server."""
    return str(binary).removesuffix("-server")


class StartupError(RuntimeError):
    """The engine exited or timed out before it printed "ready"."""

    def __init__(self, exit_code, log):
        super().__init__(f"no 'ready' line (exit {exit_code}): {log[-800:]}")
        self.exit_code = exit_code


class Millrace:
    """Runs `millrace serve` on the workspace `data` and waits until it is ready.

    Poll through `session` where you can. Each call of cli() or messages() starts the program.
    """

    def __init__(self, binary, data, channels, options=()):
        self.binary, self.data, self.session = binary, data, Session(data)
        args = [binary, "serve", "--data-dir", str(data), *options]
        for c in channels:
            args += ["--deploy", str(c)]
        self.log = open(data / "serve.log", "wb")
        self.process = subprocess.Popen(args, stdout=subprocess.PIPE, stderr=self.log)
        self.ready = threading.Event()
        threading.Thread(target=self._watch, daemon=True).start()
        deadline = time.monotonic() + PATIENCE
        while not self.ready.wait(0.05):
            if self.process.poll() is None and time.monotonic() < deadline:
                continue
            self.stop()
            log = (data / "serve.log").read_text(errors="replace")
            raise StartupError(self.process.returncode, log)

    def _watch(self):
        for line in self.process.stdout:
            if line.strip() == b"ready":
                self.ready.set()

    def cli(self, *args, stdin=None):
        r = subprocess.run([self.binary, *args], input=stdin, capture_output=True, timeout=60)
        if r.returncode:
            raise RuntimeError(
                f"{' '.join(args)}: exit {r.returncode}: {r.stderr.decode(errors='replace')[-600:]}"
            )
        return r.stdout.decode("utf-8")

    def messages(self, channel, *options):
        out = self.cli("messages", "--data-dir", str(self.data), "--channel", channel, *options)
        return sorted(
            (json.loads(l) for l in out.splitlines() if l.strip()), key=lambda m: m["messageId"]
        )

    def statistics(self, channel):
        return self.session.statistics(channel)

    def stop(self):
        self.session.close()
        self.process.terminate()
        try:
            self.process.wait(20)
        except subprocess.TimeoutExpired:
            self.process.kill()
        self.log.close()


class Window:
    """Runs the UI on the workspace `data`, with the new home folder `home`, on an X display or none."""

    def __init__(self, binary, data, home, display=None):
        self.platform = {"QT_QPA_PLATFORM": "xcb" if display else "offscreen"}
        self.platform |= {"DISPLAY": display} if display else {}
        self.command, self.home = [desktop_program(binary), "--data-dir", data], home
        home.mkdir()
        self.start()

    def start(self):
        environment = {
            name: value
            for name, value in os.environ.items()
            if not re.fullmatch(r"XDG_\w+_HOME", name)
        }
        with open(self.home.with_suffix(".log"), "ab") as log:
            self.process = subprocess.Popen(
                self.command,
                stdout=log,
                stderr=log,
                env=environment | self.platform | {"HOME": str(self.home)},
            )

    def kill(self):
        self.process.kill()
        self.process.wait()

    def connections(self, engine):
        """Returns the inodes of its sockets that are connected to `engine`, a Millrace."""
        assert (
            self.process.poll() is None
        ), f"{self.home.name} exited with {self.process.returncode}"
        lines = subprocess.check_output(["ss", "-xpH"], text=True).splitlines()

        def column(process, index):
            return {line.split()[index] for line in lines if f",pid={process.pid}," in line}

        return column(self.process, 5) & column(engine.process, 7)

    def wait_for(self, engine):
        until(lambda: self.connections(engine), "the window to attach", 300, pause=0.5)


def load_channel(mode, folder, port, connections=8):
    """Writes the benchmark channel for a storage mode to `folder`. Returns (path, name)."""
    text = (TESTS / "bench" / "channels" / f"load_{mode}_{connections}.xml").read_text()
    text = text.replace("@OUT@", str(folder)).replace("<port>16700</port>", f"<port>{port}</port>")
    path = folder / f"load_{mode}.xml"
    path.write_text(text)
    return path, re.search(r"<name>([^<]*)</name>", text).group(1)


def adt(control, filler=b""):
    """A synthetic ADT^A01 of 1 KB, with this control id; `filler` goes to a note segment."""
    return (
        b"MSH|^~\\&|LOADAPP|LOADFAC|RECVAPP|RECVFAC|20260102030405||ADT^A01^ADT_A01|"
        + control
        + b"|P|2.5\r"
        b"EVN|A01|20260102030405\r"
        b"PID|1||0000100001^^^HOSP^MR||TESTFAMILY^GIVEN^"
        + control
        + b"||19700101|F|||1 TEST STREET^^TESTVILLE\r"
        b"PV1|1|I|WARD1^101^1^HOSP\r"
        b"NTE|1||" + (filler or b"synthetic " * 80) + b"\r"
    )


class Mllp:
    """An MLLP connection. `send` returns the unframed reply, or None if the peer closed."""

    def __init__(self, port, timeout=30):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def send(self, message):
        self.socket.sendall(b"\x0b" + message + b"\x1c\r")
        return self.reply()

    def reply(self):
        buffer = b""
        while not buffer.endswith(b"\x1c\r"):
            chunk = self.socket.recv(65536)
            if not chunk:
                return None
            buffer += chunk
        return buffer[1:-2]

    def close(self):
        self.socket.close()


def accepted(reply, control):
    """Whether a reply is an acknowledgement of exactly this message."""
    return reply is not None and b"\rMSA|AA|" + control in reply


class Tally:
    def __init__(self):
        self.passed = self.failed = 0

    def add(self, ok):
        if ok:
            self.passed += 1
        else:
            self.failed += 1

    def close(self):
        """Prints the summary line and returns the exit code."""
        print(f"{self.passed} passed, {self.failed} failed")
        return 1 if self.failed or not self.passed else 0
