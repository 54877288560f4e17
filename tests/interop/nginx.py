#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: nginx curl openssl
"""Tests the HTTP Sender against nginx, and the HTTP Listener behind it."""

import json
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from curl import TEXT, Listener, curl
from driver import reserve_port
from harness import CHECKS, QUEUED, check, expect, main, until

CHECKS.clear()  # Importing curl registered its checks.


def nginx(box, *servers):
    """Starts nginx with a server for each configuration, which continues its listen directive. Returns the ports."""
    ports = [reserve_port() for _ in servers]
    folders = "".join(
        f"{kind}_temp_path temp;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    blocks = "".join(
        f"server {{ listen 127.0.0.1:{port} {text} }}" for port, text in zip(ports, servers)
    )
    (box.folder / "nginx.conf").write_text(
        "daemon off; master_process off; pid nginx.pid; events {}"
        f"http {{ access_log off; root .; {folders} {blocks} }}"
    )
    box.peer(["nginx", "-p", box.folder, "-c", "nginx.conf", "-e", "stderr"], ports[-1])
    return ports


def sender(box, name, url, tls="", **settings):
    plugins = ET.fromstring(f"<pluginProperties>{tls}</pluginProperties>")
    return box.channel(
        name,
        destination=(
            "HTTP Sender",
            "HttpDispatcher",
            {"host": url, "content": "${message.rawData}", "pluginProperties": plugins} | settings,
        ),
    )


def stored(box, channel):
    return json.dumps(box.engine.messages(channel)[-1]["connectorMessages"][1])


@check
def upload_download_and_cookies(box):
    (box.folder / "users").write_text("ann:{PLAIN}pw\n")
    (port,) = nginx(
        box,
        """; gzip on; gzip_types *; gzip_min_length 1;
        location /files { dav_methods PUT; create_full_put_path on; auth_basic a; auth_basic_user_file users; }
        location /old { return 302 /files/a; }
        location /session { add_header Set-Cookie "id=x$cookie_id"; return 200 "[$cookie_id]"; }""",
    )
    url, user = f"http://127.0.0.1:{port}/", {
        "useAuthentication": True,
        "username": "ann",
        "password": "pw",
    }
    box.serve(
        sender(box, "put", url + "files/a", method="put", **user),
        sender(box, "empty", ""),
        sender(box, "get", url + "old", method="get", **user),
        sender(box, "session", url + "session"),
    )
    box.send("put", "uploaded by Zoë".encode())
    expect((box.folder / "files/a").read_bytes().decode(), "uploaded by Zoë")
    for channel in "get", "session", "session", "session":
        box.send(channel, b"a")
    assert "uploaded by" in stored(box, "get") and "content-encoding" not in stored(box, "get")
    assert "[xx]" in stored(box, "session")


@check
def tls_failures_stay_queued(box):
    authority = Authority(box.folder)
    good = authority.issue("good")
    for certificate in authority, authority.issue("client"):
        certificate.install(box.options.millrace, box.data)
    # The server's certificate, ours, the scheme, and what the error must say.
    rows = {
        "good": (good, "client", "https", None),
        "expired": (authority.issue("old", days=-1), "client", "https", "certificate has expired"),
        "host": (authority.issue("other", hosts=["other.test"]), "client", "https", "subject name"),
        "untrusted": (
            Authority(box.folder, "stranger").issue("foreign"),
            "client",
            "https",
            "issuer",
        ),
        "anonymous": (good, "", "https", "No required SSL certificate"),
        "plain": (good, "client", "http", "TLS is enabled"),
    }
    ports = nginx(
        box,
        *(
            f"ssl; ssl_certificate {row[0].cert}; ssl_certificate_key {row[0].key}; ssl_verify_client on;"
            f"ssl_client_certificate {authority.cert}; return 200;"
            for row in rows.values()
        ),
    )
    box.serve(
        *(
            sender(box, name, f"{scheme}://127.0.0.1:{port}/", tls_plugin(local, ["ca"]), **QUEUED)
            for port, (name, (_, local, scheme, _)) in zip(ports, rows.items())
        )
    )
    for name, (*_, reason) in rows.items():
        box.send(name, b"a")
        until(lambda: (reason or '"SENT"') in stored(box, name), f"{reason} in {name}")
        box.wait_for(name, queued=int(bool(reason)), error=0)
        if name != "anonymous":  # nginx rejects the request, not the handshake.
            test = subprocess.run(
                [
                    box.options.millrace,
                    "connector-action",
                    "--data-dir",
                    box.data,
                    "--channel",
                    name,
                    "--connector",
                    "1",
                    "test-connection",
                ],
                capture_output=True,
                timeout=60,
            )
            assert test.returncode == int(bool(reason)), test


@check
def listener_behind_a_proxy(box):
    listener = Listener(box).start()
    upstream = f"; location / {{ proxy_pass http://127.0.0.1:{listener.port};"
    for port in nginx(
        box, upstream + "}", upstream + "proxy_http_version 1.1; proxy_request_buffering off; }"
    ):
        expect(
            curl(
                f"http://127.0.0.1:{port}/", "-H", "Transfer-Encoding: chunked", *TEXT, "Zoë" * 9000
            ),
            (200, "Zoë" * 9000),
        )


if __name__ == "__main__":
    sys.exit(main(__doc__))
