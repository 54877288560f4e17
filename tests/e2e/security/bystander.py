#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hostile peers, messages and scripts attack some channels, and another one must not notice.

The engine must keep answering on the socket that an attached window uses, and stay under 1 GB with
a budget of 512 MB. Afterwards, all channels must work and the engine's resources be as before.
"""

import pathlib
import socket
import sys
import threading
import time
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import poll, reserve_port, until
from harness import check, expect, main
from hostile_peers import Bystander, Victims, in_parallel
from session import Session

# Caches fill and the allocator keeps a reserve. A pool may have started another thread.
MAX_GROWTH = {"memory": 100, "threads": 2, "descriptors": 4}


@check
def another_channel_does_not_notice(box):
    bystander = Bystander(box, senders=2)
    victims = Victims(box, bystander.file)
    victims.verify_all_work()
    status_seconds, done = [], threading.Event()

    def ask_for_status():
        while not done.wait(0.5):
            start = time.monotonic()
            with Session(box.data) as session:
                session.channel(bystander.name)
            status_seconds.append(time.monotonic() - start)

    def run(attacks):
        for attack in attacks:
            start = time.monotonic()
            attack()
            seconds, peak = time.monotonic() - start, box.peak_megabytes()
            print(f"     {attack.__name__}: {seconds:.1f} s, peak so far {peak:.0f} MB", flush=True)

    def attack_all():
        try:
            in_parallel(lambda: run(victims.memory_attacks()), lambda: run(victims.other_attacks()))
        finally:
            done.set()

    def growth():
        return {name: value - before[name] for name, value in victims.usage().items()}

    with bystander.sending(rate=20, large_every=10):
        poll(lambda: bystander.count() > 10)
        box.engine.statistics(bystander.name)  # Opens the connection that the attacks poll over.
        before = victims.usage()
        in_parallel(attack_all, ask_for_status)
    victims.verify_all_work()
    bystander.verify()
    expect(bystander.count(), sum(bystander.sent))
    is_as_before = poll(lambda: all(growth()[name] <= most for name, most in MAX_GROWTH.items()))
    print(
        f"     {bystander.count()} messages, the slowest took {bystander.slowest:.2f} s;",
        f"{len(status_seconds)} times status, the slowest took {max(status_seconds):.2f} s\n"
        f"     peak {box.peak_megabytes():.0f} MB; before {before}, after {victims.usage()}",
    )
    assert box.peak_megabytes() < 1000
    assert is_as_before, growth()
    expect(victims.metric("millrace_in_flight_bytes"), 0)


@check
def pause_keeps_a_frame_that_waits_for_memory(box):
    box.run("settings", "--set", "inFlightMegabytes=64")
    ports = {name: reserve_port() for name in ("slow", "other", "metrics")}
    gate = box.folder / "gate"
    wait = f"while (!new java.io.File('{gate}').exists()) java.lang.Thread.sleep(20);"
    channels = [
        box.channel(name, source=("TCP Listener", "TcpReceiver", {"port": ports[name]}), step=step)
        for name, step in (("slow", wait), ("other", "1;"))
    ]
    box.serve(*channels, options=["--metrics", f"127.0.0.1:{ports['metrics']}"])

    def send(name, size):
        with socket.create_connection(("127.0.0.1", ports[name])) as connection:
            connection.sendall(b"\x0b" + b"x" * size + b"\x1c\r")

    def waits_or_has_arrived():
        with urllib.request.urlopen(f"http://127.0.0.1:{ports['metrics']}/metrics") as reply:
            is_waiting = b"\nmillrace_in_flight_waiting 1" in reply.read()
        return is_waiting or box.engine.statistics("other")["received"]

    def pause_while_waiting():
        until(waits_or_has_arrived, "the second frame")
        box.run("pause", "--channel", "other")

    send("slow", 15 << 20)
    box.wait_for("slow", received=1)
    in_parallel(lambda: send("other", 2 << 20), pause_while_waiting)
    gate.touch()
    expect(box.engine.statistics("other")["received"], 1)


if __name__ == "__main__":
    sys.exit(main(__doc__))
