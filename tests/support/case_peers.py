# SPDX-License-Identifier: GPL-3.0-or-later
"""External systems for the golden cases: an HTTP client, HTTP and SMTP servers, and SQLite.

Each reports its traffic in a normalized form that omits implementation choices such as MIME
boundaries, transfer encodings and header order. See tests/cases/README.md.
"""

import base64
import contextlib
import email
import email.policy
import gzip
import http.client
import http.server
import json
import re
import shutil
import socket
import socketserver
import sqlite3
import threading

# Besides these, every header whose name starts with "x-" is compared; no other is.
HTTP_HEADERS = {
    "content-type",
    "content-encoding",
    "content-disposition",
    "location",
    "authorization",
    "www-authenticate",
    "soapaction",
}
MAIL_HEADERS = {"from", "to", "cc", "bcc", "reply-to", "subject"}


def body_of(described):
    """The bytes of a described request or answer: `text` (in `charset`, else UTF-8) or `base64`; compressed if `gzip`."""
    if "base64" in described:
        data = base64.b64decode(described["base64"])
    else:
        data = described.get("text", "").encode(described.get("charset", "utf-8"))
    return gzip.compress(data, mtime=0) if described.get("gzip") else data


def shown(data):
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError:
        return {"base64": base64.b64encode(data).decode()}


def http_form(headers, data):
    kept = {}
    for name, value in headers.items():
        name = name.lower()
        if name == "content-type":
            kind, *parameters = re.sub(r'[\s"]', "", value.lower()).split(";")
            value = ";".join([kind, *sorted(parameters)])
        if name == "location":
            value = re.sub(r"^http://127\.0\.0\.1:\d+", "", value)
        if name in HTTP_HEADERS or name.startswith("x-"):
            kept.setdefault(name, []).append(value)
    if data and kept.get("content-encoding") == ["gzip"]:
        data = gzip.decompress(data)
    return {"headers": kept, "body": shown(data)}


def http_request(port, request, timeout):
    """Sends Host, the headers described and the length of the body, and no other header; follows no redirect."""
    head = [
        f"{request['method']} {request['target']} HTTP/1.1",
        f"Host: 127.0.0.1:{port}",
        *request.get("headers", []),
    ]
    data = body_of(request)
    if request.get("chunked"):
        head.append("Transfer-Encoding: chunked")
        chunks = [data[i : i + 7] for i in range(0, len(data), 7)] + [b""]
        data = b"".join(b"%x\r\n%s\r\n" % (len(chunk), chunk) for chunk in chunks)
    elif "text" in request or "base64" in request:
        head.append(f"Content-Length: {len(data)}")
    with socket.create_connection(("127.0.0.1", port), timeout=timeout) as s:
        s.sendall("\r\n".join(head).encode("latin-1") + b"\r\n\r\n" + data)
        with http.client.HTTPResponse(s, method=request["method"]) as answer:
            answer.begin()
            return {"status": answer.status, **http_form(answer.headers, answer.read())}


class Peer(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True

    def __init__(self, port, handler, answers=None):
        super().__init__(("127.0.0.1", port), handler)
        self.answers, self.got = answers, []
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()


class HttpHandler(http.server.BaseHTTPRequestHandler):
    """Responds as peer.json specifies, or with 404. Challenges and `quiet` paths are not
    recorded."""

    protocol_version = "HTTP/1.1"

    def read_body(self):
        if self.headers.get("Transfer-Encoding", "").lower() != "chunked":
            return self.rfile.read(int(self.headers.get("Content-Length", 0)))
        data = b""
        while size := int(self.rfile.readline().split(b";")[0], 16):
            data += self.rfile.read(size + 2)[:-2]
        self.rfile.readline()
        return data

    def answer(self):
        data = self.read_body()
        answer = self.server.answers.get(self.path.split("?")[0], {"status": 404})
        if answer.get("challenge") and "Authorization" not in self.headers:
            answer = {"status": 401, "headers": ['WWW-Authenticate: Basic realm="peer"']}
        elif not answer.get("quiet"):
            self.server.got.append(
                {"method": self.command, "target": self.path, **http_form(self.headers, data)}
            )
        data = body_of(answer)
        self.send_response_only(answer.get("status", 200))
        for line in [
            *answer.get("headers", []),
            f"Content-Length: {len(data)}",
            "Connection: close",
        ]:
            self.send_header(*line.split(": ", 1))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = answer


def mail_form(data):
    """Headers decoded, and the leaves of the MIME tree that hold something, however they are nested."""
    mail = email.message_from_bytes(data, policy=email.policy.default)
    parts = []
    for part in mail.walk():
        if part.is_multipart():
            continue
        content = part.get_payload(decode=True)
        if part.get_filename() is None:
            content = part.get_content().replace("\r\n", "\n").rstrip("\n").encode()
        if content:
            parts.append(
                {
                    "type": part.get_content_type(),
                    "name": part.get_filename(),
                    "body": shown(content),
                }
            )
    return {
        "headers": {
            k.lower(): str(v)
            for k, v in mail.items()
            if k.lower() in MAIL_HEADERS or k.lower().startswith("x-")
        },
        "parts": parts,
    }


class SmtpHandler(socketserver.StreamRequestHandler):
    """Offers AUTH PLAIN and LOGIN, and no TLS. Refuses the password "wrong" and recipients that start with "nobody"."""

    def ask(self, line):
        self.wfile.write(line.encode() + b"\r\n")
        return self.rfile.readline().decode("utf-8", "replace").strip()

    def login(self, mechanism, first=None):
        if mechanism.upper() == "PLAIN":
            return base64.b64decode(first or self.ask("334 ")).decode().split("\0")[1:]
        return [
            base64.b64decode(x).decode()
            for x in (first or self.ask("334 VXNlcm5hbWU6"), self.ask("334 UGFzc3dvcmQ6"))
        ]

    def read_mail(self):
        self.wfile.write(b"354 go on\r\n")
        data = b""
        while (line := self.rfile.readline()) not in (b".\r\n", b""):
            data += line.removeprefix(b".")
        return data

    def handle(self):
        reply, login, sender, recipients = "220 peer ESMTP", None, None, []
        while line := self.ask(reply):
            verb, address, reply = (
                line[:4].upper(),
                line.partition("<")[2].partition(">")[0],
                "250 ok",
            )
            if verb == "EHLO":
                reply = "250-peer\r\n250 AUTH PLAIN LOGIN"
            elif verb == "AUTH":
                login = self.login(*line.split()[1:])
                reply = "535 refused" if login[1] == "wrong" else "235 ok"
            elif verb == "MAIL":
                sender, recipients = address, []
            elif verb == "RCPT" and address.startswith("nobody"):
                reply = "550 no such mailbox"
            elif verb == "RCPT":
                recipients.append(address)
            elif verb == "DATA":
                self.server.got.append(
                    {
                        "login": login,
                        "sender": sender,
                        "recipients": sorted(recipients),
                        **mail_form(self.read_mail()),
                    }
                )
            elif verb == "QUIT":
                self.wfile.write(b"221 bye\r\n")
                return
            elif verb not in ("HELO", "RSET", "NOOP"):
                reply = "502 not offered"


class Fixture:
    """Sets up the files, database and peers of a case in `out`, and reports their state."""

    def __init__(self, spec, folder, out):
        self.out, self.peers, self.has_database = out, {}, "database" in spec
        if (folder / "files").is_dir():
            for f in (folder / "files").rglob("*.*"):
                target = out / f.relative_to(folder / "files")
                target.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(f, target)
        if self.has_database:
            with self.database() as db:
                db.execute(
                    "PRAGMA journal_mode=WAL"
                )  # so that looking at it never locks the channel out
            self.execute(folder / spec["database"])
        if "httpPeer" in spec:
            self.peers["requests"] = Peer(
                spec["httpPeer"], HttpHandler, json.loads((folder / "peer.json").read_bytes())
            )
        if "smtpPeer" in spec:
            self.peers["mails"] = Peer(spec["smtpPeer"], SmtpHandler)

    def database(self):
        return contextlib.closing(
            sqlite3.connect(self.out / "case.db", timeout=10, isolation_level=None)
        )

    def execute(self, file):
        with self.database() as db:
            db.executescript("BEGIN IMMEDIATE;\n" + file.read_text(encoding="utf-8") + "\nCOMMIT;")

    def tables(self):
        with self.database() as db:
            db.row_factory = sqlite3.Row
            names = [
                row[0] for row in db.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
            ]
            # Values as SQL literals, so that NULL, '', '1' and 1 stay apart.
            return {
                name: [
                    {
                        column: db.execute("SELECT quote(?)", (row[column],)).fetchone()[0]
                        for column in row.keys()
                    }
                    for row in db.execute(f'SELECT * FROM "{name}" ORDER BY rowid').fetchall()
                ]
                for name in names
            }

    def outcome(self):
        """All tables, and what the peers got since the last call."""
        seen = {"tables": self.tables()} if self.has_database else {}
        for key, peer in self.peers.items():
            seen[key], peer.got = peer.got, []
        return seen

    def close(self):
        for peer in self.peers.values():
            peer.shutdown()
            peer.server_close()
