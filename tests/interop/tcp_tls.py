#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
"""Tests TLS, the certificate store and the TCP connectors against openssl and Python's ssl module."""

import contextlib
import json
import pathlib
import socket
import socketserver
import ssl
import subprocess
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, openssl, tls_plugin
from driver import adt, reserve_port
from harness import QUEUED, TESTS, check, expect, main, until
from scripted_peers import Peer

# Made by keytool, with the self-signed keys "first" and "second".
JKS, JKS_PASSWORDS = TESTS / "interop/data/two_keys.jks", "store-pass\nkey-pass\n"
ECHO = {"step": "responseMap.put('echo', connectorMessage.getRawData());"}


def run(box, *arguments, stdin=""):
    return subprocess.run(
        [box.options.millrace, *arguments, "--data-dir", box.data],
        input=stdin,
        capture_output=True,
        text=True,
    )


def succeeds(result):
    expect((result.returncode, result.returncode and result.stderr), (0, 0))
    return result.stdout


def fails(result, reason):
    assert result.returncode == 1 and reason in result.stderr, result


def prepare(box):
    """Imports an authority as "ca" and its certificate for this host as "own". Returns both."""
    ca = Authority(box.folder)
    own = ca.issue("own")
    for each in ca, own:
        each.install(box.options.millrace, box.data)
    return ca, own


def plugins(xml):
    return {"pluginProperties": ET.fromstring(f"<pluginProperties>{xml}</pluginProperties>")}


def key_store_plugin(**settings):
    name = "com.mirth.connect.plugins.ssl.SSLSettingsProperties"
    settings = {"sslEnabled": "true", "tls12": "true"} | settings
    return (
        f"<{name}>"
        + "".join(f"<{key}>{value}</{key}>" for key, value in settings.items())
        + f"</{name}>"
    )


def listener(box, name, port, tls, **settings):
    settings = (
        {"host": "127.0.0.1", "port": port, "responseVariable": "echo"} | plugins(tls) | settings
    )
    return box.channel(name, source=("TCP Listener", "TcpReceiver", settings), **ECHO)


def sender(box, name, port, tls, **settings):
    settings = QUEUED | {"remotePort": port, "responseTimeout": 60000} | plugins(tls) | settings
    return box.channel(name, destination=("TCP Sender", "TcpDispatcher", settings))


def frame(content):
    return b"\x0b" + content + b"\x1c\r"


def read_frame(connection):
    data = bytearray()
    while not data.endswith(b"\x1c\r"):
        if not (chunk := connection.recv(65536)):
            raise ConnectionError("closed")
        data += chunk
    return bytes(data[1:-2])


def connect(port, context=None):
    connection = socket.create_connection(("127.0.0.1", port), timeout=90)
    return context.wrap_socket(connection, server_hostname="localhost") if context else connection


def exchange(port, context, content):
    """Returns the reply, or None if the connection is rejected."""
    with contextlib.suppress(ssl.SSLError, ConnectionError), connect(port, context) as connection:
        connection.sendall(frame(content))
        return read_frame(connection)


def logged(box, text):
    until(lambda: text in (box.data / "serve.log").read_text(), f"{text!r} in the log")


def stays_queued(box, channel, reason):
    until(lambda: reason in json.dumps(box.engine.messages(channel)), f"{reason!r} in {channel}")
    box.wait_for(channel, queued=1, sent=0, error=0)


class Server:
    """A TLS server that records frames. Its `context` can be replaced while it runs."""

    def __init__(self, context, greeting=b"", reply=frame(b"ok")):
        self.context, self.greeting, self.reply, self.received, self.connections = (
            context,
            greeting,
            reply,
            [],
            0,
        )
        self.socket = socket.create_server(("127.0.0.1", 0))
        self.port = self.socket.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while plain := self.socket.accept()[0]:
            with (
                contextlib.suppress(OSError),
                self.context.wrap_socket(plain, server_side=True) as connection,
            ):
                self.connections += 1
                connection.sendall(self.greeting)
                while True:
                    self.received.append(read_frame(connection))
                    connection.sendall(self.reply)


@check
def listener_verifies_clients(box):
    (ca, own), port = prepare(box), reserve_port()
    box.serve(
        listener(box, "in", port, tls_plugin("own", ["ca"], "REQUIRED"), keepConnectionOpen=False)
    )
    for _ in range(12):  # More stalled handshakes than Max Connections.
        box.enter_context(connect(port))
    for version in "-tls1_2", "-tls1_3":
        command = [
            "openssl",
            "s_client",
            version,
            "-quiet",
            "-verify_return_error",
            "-CAfile",
            ca.cert,
            "-cert",
            own.pem,
            "-connect",
            f"127.0.0.1:{port}",
        ]
        reply = until(
            lambda: subprocess.run(
                command, input=frame(b"hello"), capture_output=True, timeout=90
            ).stdout,
            "a reply",
        )
        expect(reply, frame(b"hello"))
    for context, reason in [
        (None, "does not use TLS"),
        (ca.client_context(), "no client certificate"),
        (ca.client_context(ca.issue("old", days=-1)), "has expired"),
        (ca.client_context(Authority(box.folder, "other").issue("stranger")), "not trusted"),
    ]:
        expect(exchange(port, context, b"rejected"), None)
        logged(box, reason)
    large = b"0123456789" * 500_000
    assert exchange(port, ca.client_context(own), large) == large
    box.wait_for("in", received=3)


@check
def sender_keeps_messages_until_the_server_is_valid(box):
    ca, own = prepare(box)
    old_protocol = own.server_context(ca)
    old_protocol.maximum_version = ssl.TLSVersion.TLSv1_2
    cases = [
        (ca.issue("old", days=-1).server_context(), "has expired", {}),
        (
            ca.issue("elsewhere", hosts=["lab.test"]).server_context(),
            "not valid for the host name",
            {},
        ),
        (Authority(box.folder, "other").issue("stranger").server_context(), "not trusted", {}),
        (own.server_context(ca), "requires a client certificate", {}),
        (own.server_context(ca), "requires a client certificate", {"ignoreResponse": True}),
        (old_protocol, "requires a client certificate", {}),
    ]
    servers = [Server(context) for context, _, _ in cases]
    box.serve(
        *(
            sender(box, f"out{i}", servers[i].port, tls_plugin(trusted=["ca"]), **case[2])
            for i, case in enumerate(cases)
        )
    )
    for i, (_, reason, _) in enumerate(cases):
        box.send(f"out{i}", b"kept")
        stays_queued(box, f"out{i}", reason)
        fails(
            run(
                box,
                "connector-action",
                "--channel",
                f"out{i}",
                "--connector",
                "1",
                "test-connection",
            ),
            reason,
        )
        expect(servers[i].received, [])
        servers[i].context = own.server_context()
        box.wait_for(f"out{i}", sent=1, queued=0)
        expect(servers[i].received, [b"kept"])
    assert "with TLS" in succeeds(
        run(box, "connector-action", "--channel", "out0", "--connector", "1", "test-connection")
    )


@check
def http_sender_uses_the_same_settings(box):
    ca, own = prepare(box)
    cases = [
        (own, "own", None),
        (own, "", "certificate required"),
        (ca.issue("old", days=-1), "own", "expired"),
        (ca.issue("elsewhere", hosts=["lab.test"]), "own", "subject name"),
        (Authority(box.folder, "other").issue("stranger"), "own", "issuer"),
    ]
    files = []
    for i, (certificate, local, _) in enumerate(cases):
        port = reserve_port()
        box.peer(
            [
                "openssl",
                "s_server",
                "-www",
                "-accept",
                f"127.0.0.1:{port}",
                "-cert",
                certificate.pem,
                "-Verify",
                1,
                "-CAfile",
                ca.cert,
            ],
            port,
        )
        settings = (
            QUEUED
            | plugins(tls_plugin(local, ["ca"]))
            | {"host": f"https://127.0.0.1:{port}/", "method": "get"}
        )
        files.append(
            box.channel(f"web{i}", destination=("HTTP Sender", "HttpDispatcher", settings))
        )
    box.serve(*files)
    for i, (_, _, reason) in enumerate(cases):
        box.send(f"web{i}", b"kept")
        if reason:
            stays_queued(box, f"web{i}", reason)
    box.wait_for("web0", sent=1)


@check
def each_exception_relaxes_one_check(box):
    ca, _ = prepare(box)
    old, elsewhere = ca.issue("old", days=-1), ca.issue("elsewhere", hosts=["lab.test"])
    stranger = Authority(box.folder, "other").issue("stranger")
    server = Server(None)
    for setting, accepted, rejected in [
        ({"allowExpiredCertificates": "true"}, old, stranger),
        ({"hostnameVerificationEnabled": "false"}, elsewhere, old),
        ({"trustAllCertificates": "true"}, stranger, elsewhere),
    ]:
        succeeds(
            run(
                box,
                "import",
                "--replace",
                sender(box, "out", server.port, tls_plugin(trusted=["ca"], **setting)),
            )
        )
        for certificate, code in (accepted, 0), (rejected, 1):
            server.context = certificate.server_context()
            expect(
                run(
                    box,
                    "connector-action",
                    "--channel",
                    "out",
                    "--connector",
                    "1",
                    "test-connection",
                ).returncode,
                code,
            )


@check
def every_outgoing_connection_uses_mutual_tls(box):
    (ca, own), port, tls = prepare(box), reserve_port(), tls_plugin("own", ["ca"])
    kept, replies = Server(own.server_context(ca)), Server(own.server_context(ca), reply=b"")
    feed = Server(own.server_context(ca), greeting=frame(b"pushed"), reply=b"")
    box.serve(
        sender(box, "out", kept.port, tls, keepConnectionOpen=True, sendTimeout=0),
        listener(
            box,
            "client",
            reserve_port(),
            tls,
            serverMode=False,
            remoteAddress="127.0.0.1",
            remotePort=feed.port,
        ),
        listener(
            box,
            "in",
            port,
            tls,
            respondOnNewConnection=1,
            responseAddress="127.0.0.1",
            responsePort=replies.port,
        ),
    )
    for content in b"1", b"2":
        box.send("out", content)
    with connect(port, ca.client_context()) as connection:
        connection.sendall(frame(b"asked"))
    until(
        lambda: [kept.received, feed.received, replies.received]
        == [[b"1", b"2"], [b"pushed"], [b"asked"]],
        "all frames",
    )
    expect(kept.connections, 1)


@check
def sender_serves_clients(box):
    (ca, own), port, secure_port = prepare(box), reserve_port(), reserve_port()
    settings = {"serverMode": True, "localAddress": "127.0.0.1", "maxConnections": 2}
    box.serve(
        sender(box, "plain", "", "", localPort=port, **settings),
        sender(
            box,
            "secure",
            "",
            tls_plugin("own", ["ca"], "REQUIRED"),
            localPort=secure_port,
            **settings,
        ),
    )
    box.send("secure", b"private")
    expect(exchange(secure_port, ca.client_context(), b"anonymous"), None)
    stays_queued(box, "secure", "No client is connected")
    with connect(secure_port), connect(secure_port, ca.client_context(own)) as client:
        expect(read_frame(client), b"private")
        client.sendall(frame(b"ok"))
        box.wait_for("secure", sent=1)

    connect(port).close()  # Does not count toward the limit.
    with connect(port) as first, connect(port) as second, connect(port) as third:
        expect(third.recv(1), b"")
        box.send("plain", b"to all")
        expect(read_frame(first), b"to all")
        first.close()
        expect(read_frame(second), b"to all")
        second.sendall(frame(b"ok"))
        box.wait_for("plain", sent=1)
        stored = json.dumps(box.engine.messages("plain"))
        assert "sent to 1 of 2" in stored and '"numberOfClients": 2' in stored, stored
        assert "Only 1 of 2 clients took" in stored and "partial-delivery" in stored, stored
        box.send("plain", b"unanswered")
        expect(read_frame(second), b"unanswered")
        succeeds(run(box, "halt", "--channel", "plain"))
        box.wait_for("plain", sent=1, queued=1)


@check
def key_store_settings_are_honored_or_refused(box):
    (ca, own), port = prepare(box), reserve_port()
    # Trusting this store means trusting "own", but not everything that its issuer signed.
    store = own.pkcs12("secret", "-certfile", ca.cert)
    settings = {
        "keystorePath": store,
        "keystorePassword": "secret",
        "truststorePath": store,
        "truststorePassword": "secret",
        "mutualTlsEnabled": "true",
        "tls13": "false",
    }
    box.serve(listener(box, "in", port, key_store_plugin(**settings)))
    expect(exchange(port, ca.client_context(own), b"hello"), b"hello")
    expect(exchange(port, ca.client_context(ca.issue("sibling")), b"hello"), None)
    with connect(port, ca.client_context(own)) as connection:
        expect(connection.version(), "TLSv1.2")
    for tls, reason in [
        (key_store_plugin(**settings | {"keystorePassword": "wrong"}), "password is wrong"),
        (key_store_plugin(**settings, revocationMode="crl"), "revocationMode"),
        (key_store_plugin(keystoreSettingFromSystem="true", keystoreUid="absent"), "absent"),
        (key_store_plugin(**settings) + tls_plugin("own"), "twice"),
        (tls_plugin("own", allowList="a"), "allowList"),
        (tls_plugin("own", client_auth="yes"), "REQUIRED"),
        (
            tls_plugin("own", client_auth="REQUIRED", trustedCertificates=""),
            "no certificate is trusted",
        ),
        (tls_plugin("ca"), "no private key"),
    ]:
        succeeds(run(box, "import", "--replace", listener(box, "bad", reserve_port(), tls)))
        fails(run(box, "deploy", "--channel", "bad"), reason)


@check
def store_imports_every_format(box):
    def add(alias, *arguments, password=""):
        return run(
            box,
            "import-certificate",
            "--alias",
            alias,
            "--password-file",
            "-",
            *arguments,
            stdin=password,
        )

    ca, port = Authority(box.folder), reserve_port()
    own = ca.issue("own", days=10)
    succeeds(run(box, "create-certificate", "--alias", "development"))
    box.serve(listener(box, "in", port, tls_plugin("development")))
    exported = succeeds(run(box, "export-certificate", "--alias", "development"))
    assert "PRIVATE" not in exported
    expect(exchange(port, ssl.create_default_context(cadata=exported), b"hello"), b"hello")

    der, locked, cut = (box.folder / name for name in ("ca.der", "locked.key", "cut.jks"))
    openssl("x509", "-in", ca.cert, "-outform", "DER", "-out", der)
    openssl("pkey", "-in", own.key, "-aes256", "-passout", "pass:secret", "-out", locked)
    cut.write_bytes(JKS.read_bytes()[:300])
    succeeds(add("der", der))
    succeeds(add("pem", ca.cert, locked, own.cert, password="secret"))
    succeeds(add("p12", own.pkcs12("")))
    succeeds(add("legacy", own.pkcs12("secret", "-legacy"), password="secret"))
    succeeds(add("jks", JKS, "--key-name", "second", password=JKS_PASSWORDS))
    fails(add("x", JKS, password=JKS_PASSWORDS), "second")
    for arguments in (
        [cut],
        [own.cert, locked],
        [own.pkcs12("secret")],
        [JKS, "--key-name", "first"],
    ):
        fails(add("x", *arguments), "password is wrong")
    fails(add("x", own.cert, ca.key), "no certificate matches")
    fails(add("x", der, own.pem), "only PEM")
    fails(add("pem", own.pem), "already in use")
    fails(add("pem", own.cert, "--replace"), "would be lost")
    succeeds(add("p12", ca.issue("old", days=-1).pem, "--replace"))
    succeeds(run(box, "remove-certificate", "--alias", "development"))

    box.engine.stop()
    listed = map(json.loads, succeeds(run(box, "certificates")).splitlines())
    expect(
        [
            (each["alias"], each["subject"], each["hasPrivateKey"], each["status"])
            for each in listed
        ],
        [
            ("der", "CN=ca", False, "VALID"),
            ("jks", "CN=second", True, "VALID"),
            ("legacy", "CN=own", True, "EXPIRES_SOON"),
            ("p12", "CN=old", True, "EXPIRED"),
            ("pem", "CN=own", True, "EXPIRES_SOON"),
        ],
    )
    assert "Certificate expires soon" in succeeds(run(box, "events", "--level", "WARNING"))
    key = pathlib.Path(own.key).read_bytes().splitlines()[2]
    expect(
        [file for file in box.data.rglob("*") if file.is_file() and key in file.read_bytes()], []
    )
    box.serve(options=["--keep-going"])
    logged(box, "Certificate expired")


@check
def the_last_message_of_a_cut_batch_is_stored(box):
    ca, _ = prepare(box)
    port = reserve_port()
    source = {"host": "127.0.0.1", "port": port, "responseVariable": "None", "processBatch": True}
    source |= {"startOfMessageBytes": "", "endOfMessageBytes": ""} | plugins(tls_plugin("own"))
    file = box.channel("in", ("TCP Listener", "TcpReceiver", source))
    channel, transformer = ET.parse(file), "sourceConnector/transformer"
    hl7 = ET.parse(TESTS / "bench/channels/load_development_1.xml").find(transformer)
    channel.find(transformer)[:] = list(hl7)  # Only HL7 v2 is split while it arrives.
    channel.write(file)
    box.serve(file)
    context = ssl.create_default_context(cafile=ca.cert)
    plain = socket.create_connection(("127.0.0.1", port))
    with context.wrap_socket(plain, server_hostname="127.0.0.1") as client:
        client.sendall(adt(b"1") + adt(b"2") + adt(b"3"))
        client.shutdown(socket.SHUT_WR)
        box.wait_for("in", received=3, sent=2, error=1)
    assert "may be incomplete" in str(box.engine.messages("in")[2])


@check
def a_server_without_secure_renegotiation_needs_its_setting(box):
    class Outdated(socketserver.BaseRequestHandler):
        """Sends a ServerHello of TLS 1.2 without extensions, and notes whether an alert follows."""

        def handle(self):
            self.request.recv(65536)
            hello = b"\x03\x03" + bytes(32) + b"\x00" + b"\xc0\x2f" + b"\x00"
            message = b"\x02" + len(hello).to_bytes(3) + hello
            self.request.sendall(b"\x16\x03\x03" + len(message).to_bytes(2) + message)
            self.request.shutdown(socket.SHUT_WR)
            handshake_failure = b"\x02\x28"
            self.server.received.append(self.request.recv(7).endswith(handshake_failure))

    prepare(box)
    peer = Peer(box, Outdated)
    tls = tls_plugin(trusted=["ca"])
    allowed = "<millrace.OutdatedTls><allowsServer>true</allowsServer></millrace.OutdatedTls>"
    senders = {
        "web": ("HTTP Sender", "HttpDispatcher", {"host": f"https://localhost:{peer.port}/"}),
        "tcp": ("TCP Sender", "TcpDispatcher", {"remotePort": peer.port}),
    }
    for name, (kind, properties, settings) in senders.items():
        for xml, is_refused in (tls, True), (tls + allowed, False):
            channel = f"{name}-{is_refused}"
            box.serve(box.channel(channel, destination=(kind, properties, settings | plugins(xml))))
            peer.received.clear()
            box.send(channel, b"x")
            expect(until(lambda: peer.received, "the handshake")[0], is_refused)
            found = box.json("messages", "--channel", channel, "--query", 'error:"an outdated"')
            expect(len(found), int(is_refused))


if __name__ == "__main__":
    sys.exit(main(__doc__))
