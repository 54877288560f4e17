# SPDX-License-Identifier: GPL-3.0-or-later
"""The systems around the engine: senders, and receivers that record every byte."""

import collections
import contextlib
import http.client
import http.server
import re
import select
import socketserver
import threading

from driver import Mllp, until

from .scenario import Answer, Transport, id_in

Request = collections.namedtuple("Request", "id content answer")
Hold = collections.namedtuple(
    "Hold", "begun ended"
)  # the events around an answer that a peer delays
CREDENTIAL = "s3same"
END_OF_RECORD = "<END>"  # follows each message in an output file
HTML = {"Content-Type": "text/html"}
PAGES = {
    "/login": b'<html><form><input type="password" name="p"></form></html>',
    "/result": b"<html>Thanks</html>",
}
HTTP_RESPONSES = {
    Answer.ACCEPT: (200, {}, b""),
    Answer.UNKNOWN_ENCODING: (200, {"Content-Encoding": "UTF-8"}, b"taken"),
    Answer.CORRUPT_GZIP: (200, {"Content-Encoding": "gzip"}, b"this is not gzip"),
    Answer.CUT_BODY: (200, {"Content-Length": 100}, b"tak"),
    Answer.SEE_RESULT: (303, {"Location": "/result"}, b""),
    Answer.SEE_LOGIN: (303, {"Location": "/login"}, b""),
    Answer.FOUND: (302, {"Location": "/login"}, b""),
    Answer.FOUND_ELSEWHERE: (302, {"Location": "http://127.0.0.2:1/maintenance"}, b""),
    Answer.REJECT: (400, {}, b""),
    Answer.TIMEOUT: (408, {}, b""),
    Answer.THROTTLE: (429, {"Retry-After": 1}, b""),
    Answer.SERVER_ERROR: (500, HTML, b"<html>Sorry</html>"),
    Answer.UNAVAILABLE: (503, {}, b""),
    Answer.NO_SPACE: (507, {}, b""),
}


class MllpHandler(socketserver.BaseRequestHandler):
    def handle(self):
        frame = b""
        with contextlib.suppress(ConnectionError):
            while not frame.endswith(b"\x1c\r"):
                if not (chunk := self.request.recv(65536)):
                    return
                frame += chunk
            request = self.server.receive(frame[1:-2])
            if code := {Answer.ACCEPT: "AA", Answer.REJECT: "AE"}.get(request.answer):
                self.request.sendall(
                    f"\x0bMSH|^~\\&|P|F|A|F|20260102||ACK|1|P|2.5\rMSA|{code}|{request.id}\r\x1c\r".encode()
                )


class HttpHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self):
        with contextlib.suppress(ConnectionError):
            self.handle_one_request()

    def do_GET(self):
        self.respond(200, HTML, PAGES[self.path])

    def do_POST(self):
        length = int(self.headers["Content-Length"])
        body = self.rfile.read(length)
        if len(body) < length:
            return
        if (
            self.server.destination.needs_credential
            and self.headers["Authorization"] != "Bearer " + CREDENTIAL
        ):
            self.server.has_refused_credential = True
            return self.respond(401, {}, b"")
        answer = self.receive(body)
        if answer is not Answer.HANG_UP:
            self.respond(*HTTP_RESPONSES[answer])

    def receive(self, body):
        return self.server.receive(body).answer

    def respond(self, status, headers, body):
        self.send_response_only(status)
        for name, value in ({"Content-Length": len(body), "Connection": "close"} | headers).items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body)


class As4Handler(HttpHandler):
    def receive(self, body):
        """Records the MIME parts after the envelope. Like any AS4 partner, it drops a message whose ebMS ID it has taken."""
        ebms_id = re.search(rb"MessageId>([^<]+)", body)[1]
        if ebms_id in self.server.taken_ebms_ids:
            return Answer.ACCEPT
        parts = (b"\r\n" + body).split(b"\r\n--" + self.headers.get_boundary().encode())
        answer = super().receive(b"".join(part.partition(b"\r\n\r\n")[2] for part in parts[2:-1]))
        if answer is Answer.ACCEPT:
            self.server.taken_ebms_ids.add(ebms_id)
        return answer


class NetworkPeer(socketserver.ThreadingTCPServer):
    """Answers a destination as the scenario says, and calls `before_answer` each time."""

    HANDLERS = {Transport.TCP: MllpHandler, Transport.HTTP: HttpHandler, Transport.AS4: As4Handler}
    daemon_threads = True

    def __init__(self, destination, before_answer):
        super().__init__(("127.0.0.1", 0), self.HANDLERS[destination.transport])
        self.destination, self.before_answer = destination, before_answer
        self.port = self.server_address[1]
        self.url = f"http://127.0.0.1:{self.port}/in"
        self.requests, self.taken_ebms_ids, self.is_down = [], set(), False
        self.unanswered = (
            set()
        )  # The IDs of the messages that it has read and hung up on while down.
        self.holds, self.has_refused_credential = {}, False
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def receive(self, content):
        message_id = id_in(content)
        if self.is_down:
            if self.destination.transport is Transport.TCP:
                self.unanswered.add(message_id)
            return Request(message_id, content, Answer.UNAVAILABLE)
        answers = self.destination.answers_to(message_id)
        attempts = sum(each.id == message_id for each in self.requests)
        request = Request(message_id, content, answers[min(attempts, len(answers) - 1)])
        self.requests.append(request)
        self.before_answer()
        if hold := self.holds.pop(message_id, None):
            hold.begun.set()
            hold.ended.wait()
        return request


class FolderPeer:
    """Reads what a File Writer has written."""

    def __init__(self, folder):
        self.folder = folder

    @property
    def requests(self):
        files = sorted(self.folder.glob("[0-9]*.hl7"), key=lambda file: int(file.stem))
        records = [
            record for file in files for record in file.read_bytes().split(END_OF_RECORD.encode())
        ]
        return [Request(id_in(record), record, Answer.ACCEPT) for record in records if record]


def http_request(port, method, path):
    """Returns the status and the body of the response."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=120)) as client:
        client.request(method, path)
        response = client.getresponse()
        return response.status, response.read()


def content_of(batch):
    return b"".join(message.encode() for message in batch)


class Sender:
    """Feeds the entry channel through `port` or `folder`."""

    def __init__(self, transport, port, folder):
        self.transport, self.port, self.folder = transport, port, folder
        self.told = collections.defaultdict(
            list
        )  # by message ID: each offer's acknowledgment code, or None
        self.request = "POST /"  # over HTTP
        self._connections = []
        folder.mkdir()

    def offer(self, batch):
        """Sends the messages as one input, and returns the acknowledgment code or None."""
        if self.transport is Transport.FILE:
            return self._record(batch, self.drop(batch[0].id, content_of(batch)))
        self._close_connections()
        try:
            return self._record(batch, self._read_code(self._transmit(batch)))
        except (ConnectionError, http.client.HTTPException):
            return self._record(batch, None)

    def offer_impatiently(self, batch, hold, timeout):
        """Sends the input again if there is no reply `timeout` seconds after `hold` has begun, and ends that."""

        def has_reply(seconds):
            return select.select([connection.socket], [], [], seconds)[0]

        self._close_connections()
        connection = self._transmit(batch)
        until(
            lambda: has_reply(0.02) or hold.begun.is_set(),
            f"{batch[-1].id} to be answered or delivered",
            pause=0,
        )
        if not has_reply(timeout):
            self._record(batch, None)
            connection = self._transmit(batch)
        hold.ended.set()
        self._record(batch, self._read_code(connection))

    def _record(self, batch, code):
        for message in batch:
            self.told[message.id].append(code)
        return code

    def drop(self, name, content):
        """Writes a file for the File Reader, and waits until that has read it."""
        hidden = self.folder / ".new"
        hidden.write_bytes(content)
        file = hidden.rename(self.folder / name)
        until(
            lambda: not file.exists(), f"the file {file.name} to be read", seconds=120, pause=0.02
        )
        return "AA"  # Deleting a file acknowledges it.

    def _close_connections(self):
        while self._connections:
            self._connections.pop().socket.close()

    def _transmit(self, batch):
        content, connection = content_of(batch), Mllp(self.port, timeout=120)
        self._connections.append(connection)
        if self.transport is Transport.HTTP:
            connection.socket.sendall(
                b"%s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: text/plain; charset=UTF-8\r\n"
                b"Content-Length: %d\r\n\r\n%s" % (self.request.encode(), len(content), content)
            )
        else:
            connection.socket.sendall(b"\x0b%s\x1c\r" % content)
        return connection

    def _read_code(self, connection):
        if self.transport is Transport.HTTP:
            with http.client.HTTPResponse(connection.socket) as response:
                response.begin()
                reply = response.read()
        else:
            reply = connection.reply()
        found = re.search(rb"\rMSA\|(\w+)\|", reply or b"")
        return found and found[1].decode()
