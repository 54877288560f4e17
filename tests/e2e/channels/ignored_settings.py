#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the program ignores no channel setting, argument or member of a request."""

import argparse
import json
import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import threading

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import Millrace, Tally, adt, load_channel, reserve_port
from session import PROTOCOL

PLUGIN = "<{0}><enabled>%s</enabled></{0}></pluginProperties>".format(
    "com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties"
)


class Session:
    def __init__(self, binary, folder):
        self.folder, self.tally = folder, Tally()
        self.file, self.name = load_channel("development", folder, reserve_port())
        self.xml = self.file.read_text()
        self.engine = Millrace(binary, folder, [self.file])

    def expect(self, what, ok, detail):
        self.tally.add(ok)
        if not ok:
            print(f"FAIL {what}: {detail}")

    def run(self, *args):
        return subprocess.run(
            [self.engine.binary, *args, "--data-dir", self.folder],
            capture_output=True,
            text=True,
            timeout=60,
        )

    def deploy(self, old, new):
        """Imports and deploys an edited channel. Returns the results of both commands."""
        assert old in self.xml, old
        self.file.write_text(self.xml.replace(old, new, 1))
        return self.run("import", "--replace", self.file), self.run(
            "deploy", "--channel", self.name
        )

    def request(self, name, *arguments):
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(next(p for p in self.folder.rglob("*") if p.is_socket())))
            for method, params in ("session.open", [PROTOCOL]), (name, arguments):
                connection.sendall(
                    json.dumps(
                        {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
                    ).encode()
                    + b"\n"
                )
                response = json.loads(connection.makefile().readline())
            return response.get("error", {})


def check_channel_files(session):
    for old, new, exit_code, named in [
        ("</pluginProperties>", PLUGIN % "true", 1, "SSLConnectorPluginProperties"),
        ("<queueEnabled>false", "<queueEnabled>yes", 1, "queueEnabled"),
        ("<serverMode>", "<turbo>1</turbo><serverMode>", 0, "turbo"),
        *(
            ("<serverMode>", added + "<serverMode>", exit_code, named)
            for added, exit_code, named in [
                ("<authType>NONE</authType><oAuthScope>s</oAuthScope>", 0, "oAuthScope"),
                ("<keyStorePath>a</keyStorePath><useTls>false</useTls>", 0, "keyStorePath"),
                ("<authType>OAUTH</authType><oAuthScope>s</oAuthScope>", 1, "authType"),
                ("<authType>NONE</authType><keyStorePath>a</keyStorePath>", 1, "keyStorePath"),
                ("<useSsl>false</useSsl><useTls>true</useTls>", 1, "useTls"),
                ("<oAuthScope>s</oAuthScope>", 1, "oAuthScope"),
            ]
        ),
    ]:
        imported, deployed = session.deploy(old, new)
        session.expect(
            f"import {named}",
            imported.returncode == 0 and named in imported.stderr,
            imported.stderr,
        )
        session.expect(
            f"deploy {named}",
            deployed.returncode == exit_code and named in deployed.stderr,
            deployed.stderr,
        )
    _, deployed = session.deploy("</pluginProperties>", PLUGIN % "false")
    session.expect(
        "disabled plugin",
        (deployed.returncode, deployed.stdout, deployed.stderr) == (0, "", ""),
        deployed,
    )


def check_sslmode(session):
    """Connects a script to a PostgreSQL server that declines TLS."""
    received = []
    server = socket.create_server(("127.0.0.1", 0))

    def decline():
        with server, server.accept()[0] as connection:
            while len(packet := connection.recv(4096)) == 8:  # SSLRequest or GSSENCRequest
                connection.sendall(b"N")
            received.append(packet)

    url = f"jdbc:postgresql://127.0.0.1:{server.getsockname()[1]}/lab?sslmode=require"
    peer = threading.Thread(target=decline, daemon=True)
    peer.start()
    session.deploy(
        "<deployScript>",
        f"<deployScript>try {{ java.sql.DriverManager.getConnection('{url}', 'u', 'p'); }} catch (e) {{}}",
    )
    peer.join(60)
    session.expect("sslmode=require", received == [b""], received)


def check_deletions(session):
    session.engine.cli(
        "send", "--data-dir", str(session.folder), "--channel", session.name, "-", stdin=adt(b"1")
    )
    for arguments, named in [
        ("--all=false", "takes no value"),
        ("--id 1 --status ERROR", "--id"),
        ("--all --restart --connector 7", "--connector"),
        ("--since 1 --text=", "--text"),
        ("--text absent --text MSH", "only once"),
        ("--id 1 --destination 4294967297", "--destination"),
    ]:
        result = session.run("delete-messages", "--channel", session.name, *arguments.split())
        session.expect(arguments, result.returncode == 2 and named in result.stderr, result.stderr)
    channel = json.loads(session.run("status").stdout)["channels"][0]["id"]
    query = {"channelId": channel}
    filters = [
        {"status": ["Error"]},
        {"statuses": ["EROR"]},
        {"statuses": "Error"},
        {"ids": 7},
        {"receivedBefore": "2020-01-01"},
        {"since": 7.5},
        {"contents": [{"text": 7}]},
    ]
    for members in [
        {"messages": []},
        {"messages": {"query": query, "ids": [1]}, "connectors": 1},
        *({"messages": {"query": query | each}} for each in filters),
    ]:
        response = session.request("messages.deleteMessages", members)
        session.expect(members, response.get("data") == "Invalid", response)
    result = session.run("delete-messages", "--channel", session.name, "--id", "1")
    session.expect(
        "the message was still there",
        result.stdout.strip() == '{"done":1}',
        result.stdout + result.stderr,
    )


def check_other_commands(session):
    for arguments, exit_code in [
        ("pruner-settings --enable --disable", 2),
        ('settings --set newChannelColumns=[{"name":"a-b"}]', 1),
        ('settings --set newChannelColumns=[{"name":"message_id"}]', 1),
        ('settings --set newChannelColumns=[{"name":"A","maping":"a"}]', 1),
    ]:
        result = session.run(*arguments.split())
        session.expect(arguments, result.returncode == exit_code, result.stderr)
    response = session.request("deployment.stopConnector", "id", "1")
    session.expect("a destination as text", response.get("data") == "Invalid", response)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    binary = parser.parse_args().millrace
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:  # A socket's path must be short.
        os.environ["XDG_RUNTIME_DIR"] = folder
        session = Session(binary, pathlib.Path(folder))
        try:
            for check in (
                check_channel_files,
                check_sslmode,
                check_deletions,
                check_other_commands,
            ):
                check(session)
        finally:
            session.engine.stop()
    return session.tally.close()


if __name__ == "__main__":
    sys.exit(main())
