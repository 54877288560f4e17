#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a listener loses nothing when a connection closes, waits or is cut."""

import pathlib
import socket
import struct
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from certificates import Authority, tls_plugin
from driver import Mllp, reserve_port
from harness import check, expect, main, until
from scripted_peers import Peer, outcomes
from warning_checks import Frames, listener, tcp_sender


def send_and_close(port, content):
    with socket.create_connection(("127.0.0.1", port), 60) as connection:
        connection.sendall(b"\x0b" + content + b"\x1c\r")


@check
def a_stop_processes_what_waits_for_a_connection_or_for_memory(box):
    class Held(Frames):
        def handle(self):
            entered.set()
            released.wait(60)
            super().handle()

    entered, released, port = threading.Event(), threading.Event(), reserve_port()
    peer = Peer(box, Held, b"ok")
    source = {"host": "127.0.0.1", "port": port, "maxConnections": 1, "responseVariable": "None"}
    sender = tcp_sender(peer, responseTimeout=0, validateResponse=False)
    box.serve(box.channel("in", ("TCP Listener", "TcpReceiver", source), sender))
    send_and_close(port, b"1")
    assert entered.wait(60)
    send_and_close(port, b"2")  # It reaches the channel only after the stop has begun.
    stop = threading.Thread(target=box.output, args=["stop", "--channel", "in"])
    stop.start()
    until(lambda: "STOPPING" in box.output("status").upper(), "the stop")
    released.set()
    stop.join()
    expect(len(peer.received), 2)


@check
def a_peer_that_has_closed_is_served_beyond_max_connections(box):
    file, port = listener(
        box, "in", step="$r('ok', 'ok');", responseVariable="ok", maxConnections=1
    )
    box.serve(file)
    steady = Mllp(port)
    expect(steady.send(b"1"), b"ok")
    send_and_close(port, b"2")
    box.wait_for("in", received=2)
    expect(steady.send(b"3"), b"ok")


@check
def a_cut_frame_does_not_join_the_next(box):
    file, port = listener(box, "in", step="$r('ok', 'ok');", responseVariable="ok")
    box.serve(file)
    whole = b"MSH#^~\\&#\rNTE#\x0bFHS: normal"
    expect(Mllp(port).send(b"MSH|^~\\&|\rPID|1\x0b" + whole), b"ok")
    expect(
        box.engine.messages("in")[0]["connectorMessages"][0]["content"]["raw"]["text"],
        whole.decode(),
    )


@check
def truncated_tls_is_an_error(box):
    ca = Authority(box.folder)
    ca.issue("own").install(box.options.millrace, box.data)
    file, port = listener(
        box,
        "in",
        pluginPointName="Basic",
        startOfMessageBytes="",
        endOfMessageBytes="",
        responseVariable="None",
        pluginProperties=ET.fromstring(f"<pluginProperties>{tls_plugin('own')}</pluginProperties>"),
    )
    box.serve(file)
    for end in lambda client: client.unwrap(), lambda client: client.shutdown(socket.SHUT_WR):
        with ca.client_context().wrap_socket(
            socket.create_connection(("127.0.0.1", port), 60), server_hostname="localhost"
        ) as client:
            client.sendall(b"part")
            end(client)
            client.makefile("rb").read()
    expect(outcomes(box, "in", 0), [("TRANSFORMED", 0), ("ERROR", 0)])


@check
def a_reset_is_logged_only_after_the_first_byte(box):
    def reset(port, content):
        with socket.create_connection(("127.0.0.1", port), 60) as connection:
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            connection.sendall(content)

    def log():
        return (box.data / "millrace.log").read_text()

    Authority(box.folder).issue("own").install(box.options.millrace, box.data)
    secured = ET.fromstring(f"<pluginProperties>{tls_plugin('own')}</pluginProperties>")
    files, ports = zip(listener(box, "plain"), listener(box, "tls", pluginProperties=secured))
    box.serve(*files)
    for name, port in zip(["plain", "tls"], ports):
        reset(port, b"")
        reset(port, b"\x0bThe start of a message")
        until(lambda: f"Connection failure channel={name}" in log(), "the warning")
    box.engine.stop()
    expect(log().count("Connection failure"), 2)


if __name__ == "__main__":
    sys.exit(main(__doc__))
