#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests variables in a listener's settings, and connector actions on the command line."""

import pathlib
import socket
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port
from harness import QUEUED, check, expect, main


def run(box, *arguments):
    done = subprocess.run(
        [box.options.millrace, "--data-dir", box.data, *arguments],
        capture_output=True,
        text=True,
        timeout=120,
    )
    return done.returncode, done.stdout + done.stderr


def listener(box, name, deploy_script, **settings):
    source = ("TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": "${p}"} | settings)
    return box.channel(
        name,
        source,
        step="globalChannelMap.put('p', msg);",
        settings={"deployScript": deploy_script},
    )


@check
def port_is_resolved_at_each_start(box):
    ports = reserve_port(), reserve_port()
    box.serve(listener(box, "in", f"globalMap.put('p', '{ports[0]}');"))
    for count, port in enumerate(ports, 1):
        with socket.create_connection(("127.0.0.1", port)) as client:
            client.sendall(b"\x0b%d\x1c\r" % ports[1])
            box.wait_for("in", sent=count)
        for command in "stop", "start":
            expect(run(box, command, "--channel", "in")[0], 0)


@check
def bad_values_name_the_setting(box):
    box.serve()
    for file, texts in [
        (listener(box, "unset", ""), ["not started", 'Local port: the variable "p" is not set']),
        (
            listener(box, "range", "globalChannelMap.put('p', '70000');"),
            ["not started", "Local port", "70000"],
        ),
        (listener(box, "fixed", "", serverMode=False), ["not deployed", "Remote address"]),
    ]:
        expect(run(box, "import", file)[0], 0)
        code, output = run(box, "deploy", "--channel", file.stem)
        assert code == 1 and all(text in output for text in texts), output


@check
def missing_addresses_are_reported(box):
    empty = "this setting is required, but it is empty"
    for name, properties, texts in [
        ("HTTP Sender", "HttpDispatcher", [f"URL: {empty}"]),
        ("SMTP Sender", "SmtpDispatcher", [f"SMTP host: {empty}"]),
        ("Web Service Sender", "WebServiceDispatcher", [f"WSDL URL: {empty}"]),
        ("Database Writer", "DatabaseDispatcher", [f"URL: {empty}"]),
    ]:
        code, output = run(
            box, "import", box.channel(properties, destination=(name, properties, {}))
        )
        assert code == 0 and all(text in output for text in texts), output

    # Only OIE needs a driver, so this is said where portability matters.
    assert (
        "no driver is selected"
        in run(box, "export", "--with-secrets", "--channel", "DatabaseDispatcher")[1]
    )


@check
def queued_message_survives_the_removal_of_a_variable(box):
    port = reserve_port()

    def sender(charset):
        settings = QUEUED | {
            "host": f"http://127.0.0.1:{port}/",
            "content": "x",
            "charset": charset,
        }
        return box.channel(
            "out",
            destination=("HTTP Sender", "HttpDispatcher", settings),
            settings={"deployScript": "globalMap.put('c', 'UTF-8');"},
        )

    box.serve(sender("${c}"))
    box.send("out", b"x")
    box.wait_for("out", queued=1)
    box.serve(sender("ISO-8859-1"))
    with socket.create_server(("127.0.0.1", port)) as peer:
        peer.settimeout(60)
        with peer.accept()[0] as connection:
            assert b"charset=ISO-8859-1" in connection.recv(4096)


@check
def actions_use_the_maps_of_a_running_engine(box):
    with socket.create_server(("127.0.0.1", 0)) as peer:
        port = peer.getsockname()[1]
        file = box.channel(
            "out",
            destination=("TCP Sender", "TcpDispatcher", {"remotePort": "${p}"}),
            settings={"deployScript": f"globalChannelMap.put('p', '{port}');"},
        )
        expect(run(box, "import", file)[0], 0)

        def verify(arguments, expected_code, text):
            code, output = run(
                box, "connector-action", "--channel", "out", "--connector", *arguments.split()
            )
            assert code == expected_code and text in output, (arguments, code, output)

        verify("1", 0, "test-connection")
        verify("x", 2, "--connector")
        verify("9 test-connection", 1, "no connector 9")
        verify("1 fly", 1, '"fly"')
        verify("1 test-connection", 1, 'the variable "p" is not set')
        box.serve(file)
        verify("1 test-connection", 0, str(port))


if __name__ == "__main__":
    sys.exit(main(__doc__))
