#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the answer of a gateway is not taken for that of a WebDAV or S3 server."""

import http.server
import os
import pathlib
import sys
import threading

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

import file_servers as files
from harness import expect, main, until
from scripted_peers import outcomes

# Their equal size leaves only the headers to tell them apart.
PAGE, CONTENT = b"<html>Log in</html>", b"<html>Report</html>"
TAG = "0123456789abcdef" * 2


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self):
        gateway = self.server.gateway
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        method = (
            "LIST" if "list-type" in self.path or self.headers["Depth"] == "1" else self.command
        )
        gateway.uploads += method == "PUT"
        status, headers, body = gateway.answer(method, self.path)
        self.send_response(status)
        for header in (
            {"Content-Type": "text/html", "Content-Length": len(body)} | headers
        ).items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(b"" if method == "HEAD" else body)

    do_GET = do_HEAD = do_PUT = do_DELETE = do_PROPFIND = do_MKCOL = answer

    def log_message(self, *arguments):
        pass


class Gateway(files.FileServer):
    """Serves the HTML file in/a, but answers the methods in `intercepted` itself."""

    prefix = "/bucket"

    def start(self):
        self.intercepted, self.has_file, self.uploads = {}, True, 0
        self.settings |= {"secure": False, "anonymous": True, "username": "anonymous"}
        server = self.box.enter_context(
            http.server.ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        )
        server.gateway = self
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.box.callback(server.shutdown)

    def answer(self, method, path):
        return self.intercepted.get(method) or self.serve(method)

    def serve(self, method):
        if method in ("LIST", "PROPFIND"):
            status, text = self.describe(method)
            return status, {"Content-Type": "application/xml"}, text.encode()
        self.has_file &= method != "DELETE"
        return (
            (204, {}, b"")
            if method == "DELETE"
            else (200, {"ETag": TAG}, b"" if method == "PUT" else CONTENT)
        )


class WebDav(Gateway):
    scheme = "WEBDAV"

    def describe(self, method):
        folder = "<response><href>/bucket/in/</href><collection/></response>" * (method == "LIST")
        file = (
            f"<response><href>/bucket/in/a</href><getetag>{TAG}</getetag>"
            f"<getcontentlength>{len(CONTENT)}</getcontentlength></response>"
        ) * self.has_file
        return 207, f"<multistatus>{folder}{file}</multistatus>"


class S3(Gateway):
    scheme, prefix = "S3", "bucket"

    def start(self):
        os.environ["AWS_ENDPOINT_URL"], self.host = "http://" + self.host, ""
        super().start()

    def describe(self, method):
        file = f"<Contents><Key>in/a</Key><Size>{len(CONTENT)}</Size></Contents>" * self.has_file
        return 200, f"<ListBucketResult>{file}</ListBucketResult>"


LOGIN = 200, {"ETag": "5f3-13"}, PAGE


def a_page_is_no_successful_write(box, server):
    server.start()
    box.serve(server.writer())
    server.intercepted = {"PUT": LOGIN}
    box.send("writer", b"a=1")
    files.stays_queued(box, "web page")
    for status in 302, 303, 307:
        server.intercepted = {"PUT": (status, {"Location": "/login"}, PAGE)}
        files.stays_queued(box, f"HTTP status {status}")
    server.intercepted = {}
    box.wait_for("writer", sent=1)


def a_page_is_no_listing_or_content(box, server):
    def failures():
        return (box.data / "serve.log").read_text().count("could not poll")

    server.start()
    redirect = 302, {"Location": "/login"}, PAGE
    # A poll's failure is logged only if it differs from the previous one.
    steps = [
        {"LIST": LOGIN},
        {"LIST": redirect},
        {"GET": LOGIN, "HEAD": LOGIN},
        {"GET": redirect},
        {"GET": LOGIN},
    ]
    for count, server.intercepted in enumerate(steps, 1):
        if count == 1:
            box.serve(server.reader())
        until(
            lambda: failures() >= count or not server.has_file,
            f"a failure for {server.intercepted}",
        )
        expect(files.received(box), [])
    server.intercepted = {"DELETE": LOGIN}
    until(lambda: "A file failed" in (box.data / "serve.log").read_text(), "the deletion to fail")
    server.intercepted = {}
    until(lambda: not server.has_file, "the file to be deleted")
    expect(files.received(box), [CONTENT.decode()])


def a_plain_200_is_verified(box, server):
    server.start()
    box.serve(server.writer())
    server.intercepted = {
        "PUT": (200, {"Content-Type": "application/json"}, b'{"error": "sign in"}')
    }
    box.send("writer", b"a=1")
    files.stays_queued(box, "no visible effect")
    server.intercepted = {}
    box.wait_for("writer", sent=1)


def an_accepted_upload_is_not_repeated(box, server):
    server.start()
    box.serve(server.writer(sendFirst=True, retryCount=1))
    listed_size = b"a=".ljust(len(CONTENT), b"1")
    for content, status in (b"a=1", 404), (b"a=1", 501), (b"a=1", None), (listed_size, None):
        server.intercepted = {"PUT": (200, {}, b""), "PROPFIND": status and (status, {}, b"")}
        box.send("writer", content)
    expect(
        (outcomes(box, "writer"), server.uploads),
        ([("SENT", 1), ("SENT", 1), ("ERROR", 0), ("SENT", 0)], 4),
    )
    expect(
        box.engine.messages("writer")[0]["connectorMessages"][1]["warningCodes"],
        ["unverified-upload"],
    )


def one_failing_file_holds_up_the_others_only_for_a_while(box, server):
    names, failures = ["a", "b", "c"], {}

    def answer(method, path):
        name = path.rsplit("/", 1)[1]
        if failures.get((method, name)):
            failures[method, name] -= 1
            return 500, {}, b""
        if method == "DELETE":
            names.remove(name)
            return 204, {}, b""
        if method in ("GET", "HEAD"):
            return 200, {"Content-Type": "text/plain"}, name.encode()
        listed = names if method == "LIST" else [name]
        if server.scheme == "S3":
            status, item = 200, "<Contents><Key>in/{}</Key><Size>1</Size></Contents>"
            text = f"<ListBucketResult>{''.join(map(item.format, listed))}</ListBucketResult>"
        else:
            item = "<response><href>/bucket/in/{}</href><getcontentlength>1</getcontentlength></response>"
            status, text = 207, f"<multistatus>{''.join(map(item.format, listed))}</multistatus>"
        return status, {"Content-Type": "application/xml"}, text.encode()

    server.start()
    server.answer = answer
    examine = "HEAD" if server.scheme == "S3" else "PROPFIND"
    failures["GET", "a"] = 3
    box.serve(server.reader())
    until(lambda: not names, "all files to be taken")
    expect(files.received(box), ["a", "b", "c"])

    failures.update({("GET", "d"): 10**6, (examine, "e"): 10**6})
    names += ["d", "e", "f"]
    until(lambda: names == ["d", "e"], "the file behind the failing ones")
    assert "A file failed" in (box.data / "serve.log").read_text()
    failures.clear()
    until(lambda: not names, "the files that failed")
    expect(sorted(files.received(box)), list("abcdef"))


files.check_server(WebDav, [a_plain_200_is_verified, an_accepted_upload_is_not_repeated])
for kind in WebDav, S3:
    files.check_server(kind, [a_page_is_no_successful_write, a_page_is_no_listing_or_content])
    files.check_server(kind, [one_failing_file_holds_up_the_others_only_for_a_while])
if __name__ == "__main__":
    sys.exit(main(__doc__))
