# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands in for the REST API of OIE 4.5.2, with the behavior that was measured on a real server.

The tests that use it also run against a real one; see oie_sandbox.py. It runs no scripts: a channel
whose deployed version contains THROW fails the message "bad", and delivers all others.

Run as a program, it serves the channel file in its argument over HTTP, with the messages "good" and
"bad", and prints its port.
"""

import copy
import datetime
import http.server
import json
import re
import sys
import threading
import time
import urllib.parse
import uuid
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

THROW = "throw 'no ward'"
SCRIPT_ERROR = (
    "com.mirth.connect.server.MirthJavascriptTransformerException: \nSOURCE CODE:\t\n"
    "99: var password = 'hunter2';\nLINE NUMBER:\t99\nDETAILS:\t{}\n"
)


def now():
    return int(time.time() * 1000)


def text_of(element):
    return ET.tostring(element, encoding="unicode").replace("\r", "&#xd;")


def listed(items, name="list"):
    return f"<{name}>{''.join(items)}</{name}>"


def failure(text):
    return 500, f"<exception><detailMessage>{escape(text)}</detailMessage></exception>"


def without(channel, *names):
    rest = copy.deepcopy(channel)
    rest[:] = [child for child in rest if child.tag not in names]
    return ET.canonicalize(text_of(rest), strip_text=True)


class FakeChannel:
    def __init__(self):
        self.saved = self.deployed = self.export = None
        self.revision, self.deployed_date, self.deployed_templates = 0, 0, None
        self.state, self.messages, self.stopped = "UNDEPLOYED", [], set()

    def is_invalid(self):
        return any("missing.Plugin" in each.get("class", "") for each in self.saved.iter())

    def xml(self):
        tree = copy.deepcopy(self.saved)
        tree.find("revision").text = str(self.revision)
        if self.is_invalid():
            tree[:] = [child for child in tree if child.tag in ("id", "name", "revision")]
            ET.SubElement(tree, "description").text = "This channel is invalid."
        return text_of(tree).replace("</channel>", text_of(self.export) + "</channel>")


class FakeOie:
    """answer() takes a request and returns (status, body) or (status, body, headers)."""

    version = "4.5.2"

    def __init__(self):
        self.lock, self.id = threading.Lock(), str(uuid.uuid4())
        self.sessions, self.channels, self.templates = set(), {}, {}
        self.settings = {
            "/codeTemplateLibraries": "<list/>",
            "/server/globalScripts": "<map/>",
            "/server/configurationMap": "<map/>",
            "/channelgroups": "<list/>",
        }

    def answer(self, method, target, headers, body):
        url = urllib.parse.urlsplit(target)
        path, query = url.path.removeprefix("/api"), dict(urllib.parse.parse_qsl(url.query))
        if "X-Requested-With" not in headers:
            return 400, ""
        with self.lock:
            if path == "/users/_login":
                if body != b"username=admin&password=admin":
                    said = "<status>FAIL</status><message>Incorrect username or password.</message>"
                    return 401, listed([said], "LoginStatus")
                self.sessions.add(cookie := f"JSESSIONID={uuid.uuid4()}")
                status = listed(["<status>SUCCESS</status>"], "LoginStatus")
                return 200, status, {"Set-Cookie": cookie + "; Path=/api"}
            if path == "/server/version":
                return 200, self.version
            if headers.get("Cookie") not in self.sessions:
                return 401, "<html><body>Unauthorized</body></html>"
            if path == "/users/_logout":
                self.sessions.remove(headers["Cookie"])
                return 204, ""
            return self.route(method, path, query, body)

    def route(self, method, path, query, body):
        if path in self.settings and method == "PUT":
            self.settings[path] = body.decode()
            return 200, "<boolean>true</boolean>"
        if path == "/codeTemplateLibraries/_bulkUpdate":
            return self.update_libraries(body.decode())
        if path == "/codeTemplateLibraries":
            libraries = ET.fromstring(self.settings[path])
            for library in libraries.iter("codeTemplates"):
                ids = [each.findtext("id") for each in library]
                library[:] = [self.templates[each] for each in ids if each in self.templates]
            return 200, text_of(libraries)
        if path in self.settings:
            return 200, self.settings[path]
        if path == "/server/time":
            return 200, f"<gregorian-calendar><time>{now()}</time></gregorian-calendar>"
        if path == "/server/about":
            names = "Channel Reader", "Channel Writer", "TCP Listener"
            entries = [f"<entry><string>{n}</string><string>4.5.2</string></entry>" for n in names]
            return (
                200,
                f"<map><entry><string>connectors</string>{listed(entries, 'map')}</entry></map>",
            )
        if path == "/channels/statuses":
            chosen = [query["channelId"]] if "channelId" in query else self.channels
            return 200, listed(self.status(each) for each in chosen if each in self.channels)
        if path == "/channels" and method == "GET":
            return 200, listed(each.xml() for each in self.channels.values())
        if path == "/codeTemplates":
            found = self.templates.get(query["codeTemplateId"])
            return 200, listed([] if found is None else [text_of(found)])
        if match := re.fullmatch("/codeTemplates/(.+)", path):
            return self.code_template(method, match[1], query, body)
        if method in ("POST", "PUT") and re.fullmatch("/channels(/[^/]+)?", path):
            return self.save(ET.fromstring(body), query)
        channel_id, rest = re.fullmatch("/channels/([^/]+)(.*)", path).groups()
        channel = self.channels.get(channel_id)
        if not channel:
            return 204, ""
        if method == "DELETE":
            del self.channels[channel_id]
            return 204, ""
        if rest.startswith("/messages"):
            return self.message_call(channel, method, rest, query, body)
        return self.control(channel, rest, query) if rest else (200, channel.xml())

    def update_libraries(self, form):
        """Refuses a list that lacks a library without naming it as removed."""
        parts = dict(re.findall(r'name="(\w+)"\r\n.*?\r\n\r\n(.*?)\r\n--', form, re.S))
        named = {each.findtext("id") for each in ET.fromstring(parts["libraries"])}
        named |= {each.text for each in ET.fromstring(parts["removedLibraryIds"])}
        stored = ET.fromstring(self.settings["/codeTemplateLibraries"])
        if any(each.findtext("id") not in named for each in stored):
            return 200, "<result><overrideNeeded>true</overrideNeeded></result>"
        self.settings["/codeTemplateLibraries"] = parts["libraries"]
        return 200, "<result><librariesSuccess>true</librariesSuccess></result>"

    def code_template(self, method, template_id, query, body):
        old = self.templates.get(template_id)
        if method == "GET":
            return (404, "") if old is None else (200, text_of(old))
        if method == "DELETE":
            self.templates.pop(template_id, None)
            return 204, ""
        new, revision = ET.fromstring(body), 0 if old is None else int(old.findtext("revision"))
        if revision and query["override"] != "true" and int(new.findtext("revision")) != revision:
            return 200, "<boolean>false</boolean>"
        new.find("revision").text = str(revision + 1)
        new[:] = [each for each in new if each.tag != "lastModified"]
        new.append(ET.fromstring(f"<lastModified><time>{now()}</time></lastModified>"))
        self.templates[template_id] = new
        return 200, "<boolean>true</boolean>"

    def save(self, tree, query):
        """The ID in the body counts. A `startEdit` of any other form disables the guard."""
        channel = self.channels.setdefault(tree.findtext("id"), FakeChannel())
        export = tree.find("exportData")
        if export is None:
            export = ET.fromstring("<exportData><metadata/></exportData>")
        else:
            tree.remove(export)
        if channel.saved is None or without(tree, "revision") != without(channel.saved, "revision"):
            start = query.get("startEdit", "")
            if channel.revision and re.fullmatch(r"[\d-]+T\d\d:\d\d:\d\d\+\d{4}", start):
                begun = datetime.datetime.strptime(start, "%Y-%m-%dT%H:%M:%S%z").timestamp() * 1000
                modified = int(channel.export.findtext("metadata/lastModified/time", "0"))
                if query.get("override") != "true" and begun < modified:
                    return 200, "<boolean>false</boolean>"
            channel.saved, channel.revision = tree, channel.revision + 1
        export[:] = [each for each in export if each.tag != "codeTemplateLibraries"]
        channel.export = ET.Element("exportData") if channel.is_invalid() else export
        return 200, "<boolean>true</boolean>"

    def template_revisions(self):
        return {key: each.findtext("revision") for key, each in self.templates.items()}

    def control(self, channel, action, query):
        states = {"/_start": "STARTED", "/_resume": "STARTED", "/_pause": "PAUSED"}
        if match := re.fullmatch(r"/connector/(\d+)/_stop", action):
            channel.stopped.add(match[1])
        elif action not in ("/_deploy", "/_undeploy"):
            channel.state = states.get(action, "STOPPED") if channel.deployed else channel.state
        else:
            channel.state, channel.deployed, channel.stopped = "UNDEPLOYED", None, set()
            if action == "/_undeploy" or channel.export.findtext("metadata/enabled") == "false":
                return 204, ""
            if thrown := re.search("throw '(.*?)'", channel.saved.findtext("deployScript")):
                reports = query.get("returnErrors") == "true"
                return failure(SCRIPT_ERROR.format(thrown[1])) if reports else (204, "")
            channel.deployed = (channel.revision, channel.saved)
            channel.deployed_date = max(now(), channel.deployed_date + 1)
            channel.deployed_templates = self.template_revisions()
            channel.state = channel.saved.findtext("properties/initialState")
        return 204, ""

    def status(self, channel_id):
        channel = self.channels[channel_id]
        errors = sum(message["fails"] for message in channel.messages)
        counts = {"RECEIVED": len(channel.messages), "ERROR": errors}
        counts["SENT"] = len(channel.messages) - errors
        parts = [f"<channelId>{channel_id}</channelId><state>{channel.state}</state>"]
        entries = (f"<entry><s>{name}</s><long>{n}</long></entry>" for name, n in counts.items())
        parts.append(listed(entries, "statistics"))
        if channel.deployed:
            changed = str(channel.deployed_templates != self.template_revisions()).lower()
            stopped = "<s><name>none</name><state>STOPPED</state><metaDataId>{}</metaDataId></s>"
            parts += [
                f"<deployedRevisionDelta>{channel.revision - channel.deployed[0]}</deployedRevisionDelta>",
                f"<deployedDate><time>{channel.deployed_date}</time></deployedDate>",
                f"<codeTemplatesChanged>{changed}</codeTemplatesChanged>",
                listed(map(stopped.format, channel.stopped), "childStatuses"),
            ]
        return listed(parts, "dashboardStatus")

    def process(self, channel, raw, original=None):
        fails = raw == "bad" and THROW in text_of(channel.deployed[1])
        message = {"id": len(channel.messages) + 1, "raw": raw, "time": now(), "fails": fails}
        channel.messages.append(message | {"original": original})

    def message_call(self, channel, method, path, query, body):
        if not channel.deployed_date:
            return 500, "<com.mirth.connect.donkey.server.data.ChannelDoesNotExistException/>"
        if path == "/messages/maxMessageId":
            return 200, f"<long>{len(channel.messages)}</long>"
        if path == "/messages" and method == "POST":
            self.process(channel, body.decode())
            return 200, ""
        if path == "/messages":
            found = [
                each
                for each in reversed(channel.messages)
                if int(query.get("minMessageId", 0)) <= each["id"]
                and each["id"] <= int(query.get("maxMessageId", each["id"]))
                and (each["fails"] or query.get("status") != "ERROR")
                and str(each["original"]) == query.get("originalIdLower", str(each["original"]))
                and "attachment" not in query
            ][: int(query.get("limit", 20))]
            has_content = query.get("includeContent") == "true"
            return 200, listed(self.message_xml(channel, each, has_content) for each in found)
        number, action = re.fullmatch(r"/messages/(\d+)(.*)", path).groups()
        if not 0 < int(number) <= len(channel.messages):
            return 204, ""
        message = channel.messages[int(number) - 1]
        if action == "/_reprocess":
            self.process(channel, message["raw"], message["id"])
            return 204, ""
        if action == "/attachments":
            return 200, "<list/>"
        return 200, self.message_xml(channel, message, True)

    def message_xml(self, channel, message, has_content):
        date = f"<receivedDate><time>{message['time']}</time></receivedDate>"

        def connector(number, status, **contents):
            parts = [f"<metaDataId>{number}</metaDataId><status>{status}</status>{date}"]
            parts.append(f"<connectorName>{'none' if number else 'Source'}</connectorName>")
            for name, text in contents.items() if has_content else ():
                parts.append(listed([f"<content>{escape(text)}</content>"], name))
            return f"<entry><int>{number}</int>{listed(parts, 'connectorMessage')}</entry>"

        raw = message["raw"]
        if message["fails"]:
            error = "Transformer error\nERROR MESSAGE: Error evaluating transformer\n"
            error += SCRIPT_ERROR.format("no ward")
            rows = [connector(0, "ERROR", raw=raw, processingErrorContent=error)]
        else:
            sent = listed(
                [f"<channelId>none</channelId><channelTemplate>{escape(raw)}</channelTemplate>"],
                "com.mirth.connect.connectors.vm.VmDispatcherProperties",
            )
            rows = [
                connector(0, "TRANSFORMED", raw=raw, encoded=raw),
                connector(1, "SENT", encoded=raw, sent=sent),
            ]
        original = f"<originalId>{message['original']}</originalId>" if message["original"] else ""
        return (
            f"<message><messageId>{message['id']}</messageId><serverId>{self.id}</serverId>"
            f"<channelId>{channel.saved.findtext('id')}</channelId>{date}{original}"
            f"<processed>true</processed>{listed(rows, 'connectorMessages')}</message>"
        )


class FakeBridgeLink(FakeOie):
    """Migrates older channels as BridgeLink's source does. `tables` has the rows by table name."""

    version = "26.3.1"

    def __init__(self):
        super().__init__()
        self.tables = {}

    def answer(self, method, target, headers, body):
        if "/v1/lookups" in target and "application/json" not in headers["Accept"]:
            return 406, ""
        return super().answer(method, target, headers, body)

    def route(self, method, path, query, body):
        if path == "/v1/lookups/groups":
            return 200, json.dumps([{"id": n, "name": name} for n, name in enumerate(self.tables)])
        if match := re.fullmatch(r"/v1/lookups/groups/(\d+)/export", path):
            name = list(self.tables)[int(match[1])]
            return 200, json.dumps({"group": {"name": name}, "values": self.tables[name]})
        if path == "/server/publicSettings":
            column = "<metaDataColumn><mappingName>message_type</mappingName></metaDataColumn>"
            return 200, listed([listed([column], "defaultMetaDataColumns")], "settings")
        answer = super().route(method, path, query, body)
        if path == "/server/about":
            plugin = "<entry><string>Lookup Table Management System</string><string/></entry>"
            plugins = f"<entry><string>plugins</string><map>{plugin}</map></entry>"
            return 200, answer[1].replace("<map>", "<map>" + plugins, 1)
        return answer

    def save(self, tree, query):
        if tree.get("version") != self.version:
            for mapping in tree.iter("mappingName"):
                mapping.text = re.sub("^mirth_(type|source)$", r"message_\1", mapping.text or "")
            ET.SubElement(tree.find("destinationConnectors/*/properties"), "authType").text = "NONE"
        for element in tree.iterfind(".//*[@version]"):
            element.set("version", self.version)
        tree.set("version", self.version)
        return super().save(tree, query)


class Front(http.server.ThreadingHTTPServer):
    """Passes requests to `backend`, like FakeOie.answer(), and lists them in `requests`.

    If `intercept` is set, it gets the method, the target and a function that calls the backend. It
    returns the answer, or None to cut the connection. `tls` is an SSLContext or None.
    """

    def __init__(self, backend, tls=None):
        super().__init__(("127.0.0.1", 0), FrontHandler)
        self.backend, self.tls, self.requests, self.intercept = backend, tls, [], None
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def get_request(self):
        connection, address = super().get_request()
        if self.tls:
            connection = self.tls.wrap_socket(
                connection, server_side=True, do_handshake_on_connect=False
            )
        return connection, address

    def handle_error(self, request, client_address):
        if not isinstance(sys.exception(), OSError):  # Clients refuse certificates and go away.
            super().handle_error(request, client_address)

    def close(self):
        self.shutdown()
        self.server_close()


class FrontHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        target = self.path.removeprefix("/api")
        self.server.requests.append((self.command, target))

        def forward():
            return self.server.backend(self.command, self.path, self.headers, body)

        intercept = self.server.intercept
        answer = intercept(self.command, target, forward) if intercept else forward()
        if answer is None:
            self.close_connection = True
            return
        content = answer[1].encode()
        self.send_response(answer[0])
        for name, value in (answer[2] if len(answer) > 2 else {}).items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_PUT = do_DELETE = do_GET

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    oie, root = FakeOie(), ET.parse(sys.argv[1]).getroot()
    oie.save(root, {})
    served = oie.channels[root.findtext("id")]
    oie.control(served, "/_deploy", {})
    for content in "good", "bad":
        oie.process(served, content)
    print(Front(oie.answer).server_port, flush=True)
    sys.stdin.read()
