#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: default-jdk-headless libssl-dev maven openssl pkgconf
"""Exchanges AS4 messages with phase4, and fragments with WSS4J and asx-rs. See docs/reference/as4.md.

They are fetched from Maven Central and crates.io. asx-rs needs a `cargo` with Rust 1.88 or later.
"""

import email
import functools
import hashlib
import http.server
import pathlib
import random
import shutil
import subprocess
import sys
import threading
import urllib.error
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from as4_partner import Partner, rsa_certificate
from certificates import openssl
from driver import reserve_port
from harness import TESTS, check, expect, main, program, until

DATA = TESTS / "interop/data"
CACHE = pathlib.Path.home() / ".cache/millrace-interop"
FRAGMENT_SIZE = 65536
CALLBACK = {"receipts": {"reply": "callback"}}
EBMS = "http://docs.oasis-open.org/ebxml-msg/ebms/v3.0/ns/core/200704/"
BINARY = random.Random(1).randbytes(200_000)
# Canonicalization changes both, so their digests show whether the two sides agree on it.
XML = "<?xml version='1.0'?>\n<!-- note --><a xmlns:unused='urn:u' z='1' b='ü'><b/>\r\n</a>\n".encode()
TEXT = b"CR\rLF\nboth\r\nend"


@functools.cache
def phase4_classpath():
    """Fetches phase4, compiles the peer, and returns the class path of both."""
    classes = CACHE / "phase4"
    services = classes / "META-INF/services"
    services.mkdir(parents=True, exist_ok=True)
    (services / "com.helger.phase4.incoming.spi.IAS4IncomingPullRequestProcessorSPI").write_text(
        "Phase4Peer\n"
    )
    subprocess.run(
        [
            program("mvn"),
            "-q",
            "-B",
            "-f",
            DATA / "phase4_pom.xml",
            "dependency:build-classpath",
            f"-Dmdep.outputFile={classes}/jars",
        ],
        check=True,
        stdout=sys.stderr,
    )
    jars = (classes / "jars").read_text()
    subprocess.run(
        [program("javac"), "-proc:none", "-cp", jars, "-d", classes, DATA / "Phase4Peer.java"],
        check=True,
    )
    return f"{classes}:{jars}"


@functools.cache
def asx_program():
    shutil.copytree(DATA / "asx_peer", CACHE / "asx_peer", dirs_exist_ok=True)
    subprocess.run([program("cargo"), "build", "-q"], cwd=CACHE / "asx_peer", check=True)
    return CACHE / "asx_peer/target/debug/asx_peer"


class Phase4:
    """Runs data/Phase4Peer.java as the partner of `millrace`."""

    def __init__(self, millrace):
        self.box, port = millrace.box, reserve_port()
        self.url = f"http://127.0.0.1:{port}/"
        certificate, store = rsa_certificate(self.box.folder, "peer"), self.box.folder / "peer.p12"
        openssl(
            "pkcs12",
            "-export",
            "-in",
            certificate.pem,
            "-name",
            "peer",
            "-passout",
            "pass:secret",
            "-out",
            store,
        )
        millrace.trust("peer", certificate.cert)
        self.process = self.box.peer(
            [
                "java",
                "-XX:TieredStopAtLevel=1",
                "-Dphase4.manager.inmemory=true",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                phase4_classpath(),
                "Phase4Peer",
                port,
                store,
                millrace.certificate.cert,
                millrace.url,
            ],
            port,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def ask(self, command, content=b"", **options):
        """Runs a command of the peer on a payload, and returns the answer."""
        file = self.box.folder / "payload"
        file.write_bytes(content)
        print(
            command,
            f"file={file}",
            *(f"{key}={value}" for key, value in options.items()),
            file=self.process.stdin,
            flush=True,
        )
        return self.process.stdout.readline().strip()


def start(box, policy, binding="push"):
    """Returns Millrace and phase4, which can send to each other."""
    millrace = Partner(box, "millrace")
    peer = Phase4(millrace)
    serve(millrace, peer.url, policy, binding)
    return millrace, peer


def serve(millrace, url, policy, binding="push", **sender):
    millrace.configure(
        policy,
        *(
            millrace.profile(direction, direction, "peer", url, binding)
            for direction in ("inbound", "outbound")
        ),
    )
    millrace.box.serve(millrace.receiving_channel(), millrace.sending_channel("outbound", **sender))


def described(content, compressed=True):
    """Returns what the peer says about a signed and encrypted message."""
    return "signed encrypted " + "compressed " * compressed + hashlib.sha256(content).hexdigest()


def take_delivery(millrace):
    """Returns the content of the one file that the channel writes, and removes it."""
    until(
        lambda: (counts := millrace.box.engine.statistics("in"))["sent"] == counts["received"]
        and any(millrace.inbox.iterdir()),
        "a delivery",
    )
    [file] = millrace.inbox.iterdir()
    content = file.read_bytes()
    file.unlink()
    return content


def wait_for_receipts(millrace, count):
    until(lambda: millrace.count_acknowledged() == count, "the receipt")


@check
def phase4_pushes(box):
    millrace, peer = start(box, {})
    for content, options in [
        (BINARY, {}),
        (BINARY, {"token": "ISSUER_SERIAL", "cipher": "AES_256_GCM", "sha": 512}),
        (BINARY, {"token": "SKI_KEY_IDENTIFIER", "mgf1p": True, "sha": 384}),
        (BINARY, {"token": "THUMBPRINT_IDENTIFIER"}),
        (BINARY, {"path": True, "uncompressed": True}),
        (XML, {"type": "application/xml", "uncompressed": True}),
        (TEXT, {"type": "text/plain", "uncompressed": True}),
    ]:
        expect(
            (options, peer.ask("send", content, **options)), (options, "matching signed receipt")
        )
        expect(take_delivery(millrace), content)
    document = b'<p:a xmlns:p="urn:p"><p:b>text</p:b></p:a>'
    expect(peer.ask("sendInBody", document), "matching signed receipt")
    assert document in take_delivery(millrace)
    assert peer.ask("send", BINARY, cipher="AES_128_CBC").endswith("EBMS:0103")
    assert peer.ask("send", BINARY, action="Other").endswith("signed EBMS:0010")
    test = {"service": EBMS + "service", "action": EBMS + "test"}
    expect(peer.ask("send", BINARY, **test), "matching signed receipt")
    until(lambda: millrace.transfers("state=ACKNOWLEDGED"), "the test message")
    expect(list(millrace.inbox.iterdir()), [])


@check
def phase4_receives(box):
    millrace = Partner(box, "millrace")
    peer = Phase4(millrace)
    for count, (token, cipher, content, mime_type) in enumerate(
        [
            ("bst-x509v3", "aes128-gcm", BINARY, None),
            ("bst-pkipath", "aes256-gcm", BINARY, None),
            ("issuer-serial", "aes128-gcm", XML, "application/xml"),
            ("key-identifier", "aes128-gcm", TEXT, "text/plain"),
        ],
        1,
    ):
        policy = {
            "security": {"sign": {"token": token}, "encrypt": {"alg": cipher}},
            "compressPayloads": not mime_type,
        }
        serve(millrace, peer.url, policy, **({"payloadMimeType": mime_type} if mime_type else {}))
        peer.ask("agree", cipher=f"AES_{cipher[3:6]}_GCM")
        millrace.drop(token, content)
        expect(peer.ask("event"), described(content, not mime_type))
        wait_for_receipts(millrace, count)
    millrace.run("as4", "test", "outbound")
    expect(peer.ask("event"), "signed test")
    wait_for_receipts(millrace, count + 1)


@check
def phase4_pulls_and_is_pulled(box):
    millrace, peer = start(box, CALLBACK, "pull")
    assert peer.ask("pull").endswith("EBMS:0006")
    millrace.drop("file", BINARY)
    until(
        lambda: [each["state"] for each in millrace.transfers()] == ["WAITING_FOR_PULL"],
        "the submission",
    )
    expect(peer.ask("pull"), described(BINARY))
    wait_for_receipts(millrace, 1)

    expect(peer.ask("offer", BINARY), "offered")
    expect(peer.ask("event"), "matching signed receipt")
    expect(take_delivery(millrace), BINARY)


@check
def wss4j_joins_and_splits(box):
    splitting = {
        "splitJoin": True,
        "fragmentSize": FRAGMENT_SIZE,
        "applySecurityToSource": True,
        "compressBeforeSplit": True,
    }
    millrace, peer = start(box, CALLBACK | {"fileSize": splitting})
    millrace.drop("file", BINARY)
    expect(peer.ask("event"), "joined 4")
    expect(peer.ask("event"), described(BINARY))
    wait_for_receipts(millrace, 1)

    for options in {}, {"bare": True}:  # The second has no PayloadInfo.
        expect(peer.ask("split", BINARY, **options), "split 4")
        expect(peer.ask("event"), "matching signed receipt")
        expect(take_delivery(millrace), BINARY)


@check
def asx_joins(box):
    fragments = []

    class Collector(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            fragments.append(
                self.headers["Content-Type"].encode()
                + b"\n"
                + self.rfile.read(int(self.headers["Content-Length"]))
            )
            self.send_response(202)
            self.end_headers()

        def log_message(self, *arguments):
            pass

    server = box.enter_context(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Collector))
    threading.Thread(target=server.serve_forever, args=(0.05,)).start()
    box.callback(server.shutdown)
    millrace = Partner(box, "millrace")
    millrace.trust("peer", millrace.certificate.cert)
    # Its joiner neither verifies nor decrypts fragments.
    unsecured = {
        "security": {"sign": {"enabled": False}, "encrypt": {"enabled": False}},
        "receipts": {"enabled": False},
    }
    serve(
        millrace,
        f"http://127.0.0.1:{server.server_port}/",
        unsecured
        | {
            "compressPayloads": False,
            "fileSize": {
                "splitJoin": True,
                "fragmentSize": FRAGMENT_SIZE,
                "sendPayloadInfo": False,
            },
        },
    )
    millrace.drop("file", BINARY)
    until(lambda: len(fragments) == 4, "the fragments")
    for number, fragment in enumerate(reversed(fragments)):
        (box.folder / f"fragment{number}").write_bytes(fragment)
    subprocess.run(
        [asx_program(), "join", box.folder / "joined", *sorted(box.folder.glob("fragment*"))],
        check=True,
    )
    content_type, body = (box.folder / "joined").read_bytes().split(b"\n", 1)
    source = email.message_from_bytes(b"Content-Type: " + content_type + b"\r\n\r\n" + body)
    expect(source.get_payload(1).get_payload(decode=True), BINARY)

    # Its own fragments do not follow the ebMS schema, and get an error that says so.
    (box.folder / "payload").write_bytes(BINARY)
    subprocess.run([asx_program(), "split", box.folder / "payload", box.folder], check=True)
    content_type, body = (box.folder / "1").read_bytes().split(b"\n", 1)
    try:
        reply = urllib.request.urlopen(
            urllib.request.Request(millrace.url, body, {"Content-Type": content_type.decode()})
        ).read()
    except urllib.error.HTTPError as response:
        reply = response.read()
    assert b"EBMS:0009" in reply and b"has no ConversationId" in reply, reply


if __name__ == "__main__":
    sys.exit(main(__doc__))
