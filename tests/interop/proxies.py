#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl tinyproxy-bin
"""Tests the HTTP Sender with tinyproxy, and that the environment does not choose its proxy."""

import http.server
import os
import pathlib
import sys
import threading
import xml.etree.ElementTree as ET
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from driver import reserve_port
from harness import check, expect, main

LOGIN = {"useAuthentication": True, "username": "u", "password": "p"}


class Target(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.requests.append((body, self.headers))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *arguments):
        pass


def target(box, tls=None):
    server = http.server.HTTPServer(("127.0.0.1", 0), Target)
    server.requests = []
    server.url = f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}/"
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
    box.callback(server.shutdown)
    return server


def proxy(box, options=""):
    """Starts tinyproxy, and returns the settings that use it."""
    port = reserve_port()
    (box.folder / "proxy.conf").write_text(f"Port {port}\nListen 127.0.0.1\n{options}\n")
    box.peer(["tinyproxy", "-d", "-c", "proxy.conf"], port)
    return {"useProxyServer": True, "proxyAddress": "127.0.0.1", "proxyPort": port}


def sender(box, name, server, **settings):
    settings = {"host": server.url, "content": "${message.rawData}"} | settings
    return box.channel(name, destination=("HTTP Sender", "HttpDispatcher", settings))


@check
def a_proxy_gets_the_login_that_it_asks_for(box):
    ca = Authority(box.folder)
    ca.install(box.options.millrace, box.data)
    plain, secure = target(box), target(box, ca.issue("good").server_context())
    trust = ET.fromstring(f"<pluginProperties>{tls_plugin('', ['ca'])}</pluginProperties>")
    through = proxy(box, "BasicAuth u p")
    box.serve(
        sender(box, "plain", plain, **through, **LOGIN),
        sender(box, "secure", secure, **through, **LOGIN, pluginProperties=trust),
        sender(box, "wrong", plain, **through, **LOGIN | {"password": "x"}),
        sender(box, "without", plain, **through),
    )
    for channel, server in ("plain", plain), ("secure", secure):
        box.send_all(channel, ["first", "second"])
        box.wait_for(channel, sent=2)
        expect([body for body, _ in server.requests], [b"first", b"second"])
        assert not any("authorization" in str(headers).lower() for _, headers in server.requests)
    for channel in "wrong", "without":
        box.send(channel, b"refused")
        box.wait_for(channel, error=1)
    expect(len(plain.requests), 2)


@check
def the_environment_changes_nothing(box):
    server, through, nowhere = target(box), proxy(box), f"http://127.0.0.1:{reserve_port()}"
    channels = sender(box, "proxied", server, **through), sender(box, "direct", server)
    for variables in (
        {"no_proxy": "127.0.0.1"},
        {"NO_PROXY": "*"},
        {"no_proxy": "", "NO_PROXY": "", "http_proxy": nowhere, "ALL_PROXY": nowhere},
    ):
        with mock.patch.dict(os.environ, variables):
            box.serve(*channels)
        server.requests.clear()
        for channel in "proxied", "direct":
            box.send(channel, b"text")
        expect(["Via" in headers for _, headers in server.requests], [True, False])


if __name__ == "__main__":
    sys.exit(main(__doc__))
