#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
"""Tests the settings of OIE's TLS Manager plugin, with CRLs and OCSP responses from openssl."""

import http.client
import http.server
import json
import pathlib
import socket
import ssl
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, openssl
from driver import reserve_port
from harness import check, expect, main, until

PLUGIN = "org.openintegrationengine.tlsmanager.shared.properties.TLSConnectorProperties"


def plugin(**changes):
    settings = {
        "isTlsManagerEnabled": "true",
        "serverCertificateAlias": "own",
        "clientAuthMode": "REQUIRED",
        "trustSystemTruststore": "false",
        "trustedServerCertificates": "<string>ca</string>",
        "crlMode": "DISABLED",
        "ocspMode": "DISABLED",
    } | changes
    xml = "".join(f"<{key}>{text}</{key}>" for key, text in settings.items() if text is not None)
    return {
        "pluginProperties": ET.XML(
            f"<pluginProperties><{PLUGIN}>{xml}</{PLUGIN}></pluginProperties>"
        )
    }


class Quiet(http.server.BaseHTTPRequestHandler):
    def reply(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body)

    def body(self):
        return self.rfile.read(int(self.headers["Content-Length"]))

    def log_message(self, *arguments):
        pass


def serve_http(box, handler, tls=None):
    server = http.server.HTTPServer(("127.0.0.1", 0), handler)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
    box.callback(server.shutdown)
    return server


class Pki:
    """An authority with a CRL and a responder, and the certificates in `peers`."""

    def __init__(self, box):
        pki, self.ca, self.requests = self, Authority(box.folder), 0
        self.signer, self.is_down = self.ca, False

        class Handler(Quiet):
            def do_GET(self):
                self.answer(pki.crl)

            def do_POST(self):
                (box.folder / "request").write_bytes(self.body())
                self.answer(lambda out: pki.response(box.folder / "request", out))

            def answer(self, write):
                pki.requests += 1
                if not pki.is_down:
                    write(box.folder / "answer")
                    self.reply((box.folder / "answer").read_bytes())

        def issue(name, port):
            url = f"URI:http://127.0.0.1:{port}/"
            return self.ca.issue(
                name, extensions=["crlDistributionPoints=" + url, "authorityInfoAccess=OCSP;" + url]
            )

        port = serve_http(box, Handler).server_port
        self.peers = {name: issue(name, port) for name in ("good", "revoked")}
        self.peers |= {"unreachable": issue("unreachable", reserve_port())}
        self.peers |= {"own": self.ca.issue("own")}  # It names neither a CRL nor a responder.
        self.issue = issue
        self.ca.run_ca("-revoke", self.peers["revoked"].cert)
        for certificate in self.ca, self.peers["own"]:
            certificate.install(box.options.millrace, box.data)

    def crl(self, out):
        self.signer.run_ca("-gencrl", "-crldays", "1", "-out", out)
        openssl("crl", "-in", out, "-outform", "DER", "-out", out)

    def response(self, request, out):
        signer = "-rsigner", self.signer.cert, "-rkey", self.signer.key
        files = "-index", self.ca.base + ".index", "-reqin", request, "-respout", out
        openssl("ocsp", "-CA", self.ca.cert, *signer, *files, "-ndays", "1")

    def is_admitted(self, port, name, adjust=lambda context: None):
        """Returns whether the HTTP Listener on `port` answers that peer."""
        context = self.ca.client_context(self.peers.get(name))
        adjust(context)
        connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=60, context=context)
        try:
            connection.request("POST", "/", name)
            return connection.getresponse().status == 200
        except OSError:
            return False
        finally:
            connection.close()


def listeners(box, **cases):
    """Runs an HTTP Listener for each set of changes to the plugin, and returns their ports."""
    ports = {name: reserve_port() for name in cases}
    settings = {
        name: {"host": "127.0.0.1", "port": ports[name]} | plugin(**changes)
        for name, changes in cases.items()
    }
    box.serve(
        *(box.channel(name, ("HTTP Listener", "HttpReceiver", settings[name])) for name in cases)
    )
    return ports


MODES = {
    "disabled": ({}, ["good", "revoked", "unreachable", "own"]),
    "crl-soft": ({"crlMode": "SOFT_FAIL"}, ["good", "unreachable", "own"]),
    "ocsp-soft": ({"ocspMode": "SOFT_FAIL"}, ["good", "unreachable", "own"]),
    "crl-hard": ({"crlMode": "HARD_FAIL"}, ["good"]),
    "ocsp-hard": ({"ocspMode": "HARD_FAIL"}, ["good"]),
    "default": ({"crlMode": None, "ocspMode": None}, ["good"]),
}


@check
def listeners_follow_the_modes(box):
    pki = Pki(box)
    ports = listeners(box, **{name: changes for name, (changes, _) in MODES.items()})
    for mode, (_, admitted) in MODES.items():
        answered = [name for name in [*pki.peers, "nobody"] if pki.is_admitted(ports[mode], name)]
        expect((mode, answered), (mode, admitted))
        box.wait_for(mode, received=len(admitted))
    requests, pki.is_down = pki.requests, True
    for mode in "crl-soft", "ocsp-soft", "default":
        expect([pki.is_admitted(ports[mode], name) for name in ("good", "revoked")], [True, False])
    expect(pki.requests, requests)


@check
def senders_follow_the_modes(box):
    class Handler(Quiet):
        def do_POST(self):
            self.reply(self.body())

    pki = Pki(box)
    ports = {
        name: serve_http(box, Handler, peer.server_context()).server_port
        for name, peer in pki.peers.items()
    }
    url = "https://127.0.0.1:${message.rawData}/"
    box.serve(
        *(
            box.channel(
                mode,
                destination=("HTTP Sender", "HttpDispatcher", {"host": url} | plugin(**changes)),
            )
            for mode, (changes, _) in MODES.items()
        )
    )
    for mode, (_, admitted) in MODES.items():
        box.send_all(mode, map(str, ports.values()))
        results = [message["connectorMessages"][1] for message in box.engine.messages(mode)]
        sent = [name for name, result in zip(ports, results) if result["status"] == "SENT"]
        expect((mode, sent), (mode, admitted))
        assert mode == "disabled" or "revoked" in json.dumps(results[1]), results[1]


@check
def tcp_connectors_refuse_each_other(box):
    pki, channels = Pki(box), []
    for name in "good", "revoked":
        pki.peers[name].install(box.options.millrace, box.data)
    pairs = {"fine": ("good", "good"), "server": ("revoked", "good"), "client": ("good", "revoked")}
    for name, (server, client) in pairs.items():
        tls = plugin(
            serverCertificateAlias=server,
            clientCertificateAlias=client,
            crlMode=None,
            ocspMode=None,
        )
        port = reserve_port()
        source = {"host": "127.0.0.1", "port": port, "responseVariable": "None"} | tls
        destination = {"remotePort": port, "ignoreResponse": True, "responseTimeout": 60000} | tls
        channels += [
            box.channel(name + "-in", ("TCP Listener", "TcpReceiver", source)),
            box.channel(name, destination=("TCP Sender", "TcpDispatcher", destination)),
        ]
    box.serve(*channels)
    for name in pairs:
        box.send(name, b"text")
    box.wait_for("fine-in", received=1)
    for name, reason in ("server", "is revoked"), ("client", "rejected the local certificate"):
        assert reason in json.dumps(box.engine.messages(name)), box.engine.messages(name)
        expect(box.engine.messages(name + "-in"), [])
    exported = ET.XML(box.output("export", "--channel", "client")).find(".//" + PLUGIN)
    expect(
        *(
            [(each.tag, (each.text or "").strip()) for each in element.iter()]
            for element in (exported, tls["pluginProperties"][0])
        )
    )


@check
def only_the_issuer_is_believed(box):
    pki = Pki(box)
    ports = listeners(box, crl={"crlMode": "HARD_FAIL"}, ocsp={"ocspMode": "HARD_FAIL"})
    (box.folder / "other").mkdir()
    pki.signer = Authority(box.folder / "other")  # It has the same name.
    expect([pki.is_admitted(port, "good") for port in ports.values()], [False, False])
    pki.signer = pki.peers["own"]
    assert not pki.is_admitted(ports["ocsp"], "good")
    pki.signer = pki.ca.issue("responder", extensions=["extendedKeyUsage=OCSPSigning"])
    assert pki.is_admitted(ports["ocsp"], "good")


@check
def a_silent_responder_is_given_up(box):
    pki, silent = Pki(box), box.enter_context(socket.create_server(("127.0.0.1", 0)))
    pki.peers["slow"] = pki.issue("slow", silent.getsockname()[1])
    port = listeners(box, soft={"ocspMode": "SOFT_FAIL"})["soft"]
    expect([pki.is_admitted(port, "slow") for _ in range(3)], [True] * 3)
    log = box.data / "serve.log"
    until(lambda: "revocation status" in log.read_text(), "the warning")
    expect(log.read_text().count("revocation status"), 1)


@check
def subjects_protocols_and_ciphers(box):
    def subject(mode, name):
        return {"subjectDnValidationMode": mode, "subjectDnValidationFilter": name}

    def only_version_12(ciphers):
        def adjust(context):
            context.maximum_version = ssl.TLSVersion.TLSv1_2
            context.set_ciphers(ciphers)

        return adjust

    pki = Pki(box)
    ports = listeners(
        box,
        exact=subject("EXACT", "cn = g\\6Fod"),
        partial=subject("PARTIAL", 'CN="GOOD"'),
        more=subject("PARTIAL", "CN=good, O=Clinic\\, Inc."),
        new={"isUseServerDefaultProtocols": "false", "usedProtocols": "<string>TLSv1.3</string>"},
        cipher={
            "isUseServerDefaultCiphers": "false",
            "usedCiphers": "<string>TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256</string>"
            "<string>TLS_EMPTY_RENEGOTIATION_INFO_SCSV</string>",
        },
    )
    for name, admitted in ("exact", ["good"]), ("partial", ["good"]), ("more", []):
        expect([peer for peer in ("good", "own") if pki.is_admitted(ports[name], peer)], admitted)
    assert pki.is_admitted(ports["new"], "good") and pki.is_admitted(ports["cipher"], "good")
    assert not pki.is_admitted(ports["new"], "good", only_version_12("ALL"))
    assert not pki.is_admitted(ports["cipher"], "good", only_version_12("AES256"))


if __name__ == "__main__":
    sys.exit(main(__doc__))
