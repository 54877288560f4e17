#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives each kind of secret a unique value, runs every command, and searches all output and files.

A value may appear only where docs/security.md says that it may. The commands come from the program's
help, so a new one fails this test until it is run here. Another account then reads what it can of the
files and of the engine's ports; unless the test runs as root, it is this account that tries the ports.
"""

import base64
import copy
import fnmatch
import http.server
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port, until
from fake_oie import FakeOie
from harness import DESTINATION, QUEUED, SOURCE, check, configure, expect, main
from oauth_server import OAuthServer
from oie_sandbox import OieSandbox
from other_account import seen_by_other_account

DATABASES = ["data/millrace.db*", "backup/*.db", "restored/millrace.db*"]
# What reproduces stored messages, or messages that a channel has just made.
MESSAGES = [
    *DATABASES,
    *("$ messages*", "$ preview", "$ check-history", "messages.xml", "contents/*"),
]
# These options are choices. What a command prints with one of them counts apart.
CHOICES = {"--with-secrets", "--include-credentials", "--keep-patient-data"}
CONFIGURATION_EXPORT = ["$ export --with-secrets"]
ALLOWED = {
    "password": CONFIGURATION_EXPORT,
    "urlToken": CONFIGURATION_EXPORT,
    "headerToken": CONFIGURATION_EXPORT,
    "soapPassword": CONFIGURATION_EXPORT + ["*/channels/lab/*.xml"],  # After folder --keep.
    "smtpPassword": CONFIGURATION_EXPORT,
    "oauthSecret": CONFIGURATION_EXPORT,
    "oauthToken": [],
    "brokerPassword": [],
    "publisherPassword": [],
    "serverPassword": [],
    "archivePassword": [],
    "privateKey": [],
    "workspaceKey": [f"{folder}/millrace.key*" for folder in ("data", "backup", "restored")]
    + ["exported.key"],
    "inboundToken": DATABASES + ["$ messages --include-credentials"],
    # Entries of the configuration map, by their use.
    "unused": CONFIGURATION_EXPORT,
    "inAlert": CONFIGURATION_EXPORT,
    "asPassword": CONFIGURATION_EXPORT,
    "inCall": CONFIGURATION_EXPORT + ["$ preview", "$ check-history"],
    "inHeader": CONFIGURATION_EXPORT + MESSAGES,
    "inUrl": CONFIGURATION_EXPORT + MESSAGES,
    "inBody": CONFIGURATION_EXPORT + MESSAGES,
    "inMap": CONFIGURATION_EXPORT + MESSAGES,
    "inBase64": CONFIGURATION_EXPORT + MESSAGES,
    "patient": MESSAGES + ["$ send", "$ trace", "$ errors", "$ fields", "$ test-send"],
    "outside": [],
}
MARKS = {kind: f"Qz7{kind}Xv4k" for kind in ALLOWED}
MAP_KEYS = "unused inAlert asPassword inCall inHeader inUrl inBody inMap inBase64".split()
MESSAGE = f"MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\rPID|1||7||{MARKS['patient']}^Ann\r"

STEP = """
function base64(text) { return String(FileUtil.encode(new java.lang.String(text).getBytes())).trim(); }
function get(url, body) {
    var connection = new java.net.URL(url).openConnection();
    connection.setRequestProperty('X-Site', $cfg('inCall'));
    if (body) {
        connection.setDoOutput(true);
        connection.getOutputStream().write(new java.lang.String(body).getBytes());
    }
    return org.apache.commons.io.IOUtils.toString(connection.getInputStream(), 'UTF-8').length();
}
$c('plain', 'at' + $cfg('inMap'));
$c('login', 'Basic ' + base64('lab:' + $cfg('inBase64')));
$c('long', base64('-'.repeat(50) + $cfg('inBase64')));
get($cfg('peer') + '/a/' + $cfg('inCall'));
get($cfg('peer') + '/b?c=' + encodeURIComponent(base64('???' + $cfg('inCall'))), $cfg('inCall'));
if (String(msg).indexOf('fail') == 0) throw 'refused ' + msg;
"""
ALERT = """<alertModel version="4.5.2"><id>a</id><name>a</name><enabled>true</enabled>
<trigger class="defaultTrigger"><alertChannels><newChannelSource>true</newChannelSource>
<newChannelDestination>true</newChannelDestination></alertChannels>
<errorEventTypes><errorEventType>ANY</errorEventType></errorEventTypes></trigger>
<actionGroups><alertActionGroup><actions>
<alertAction><protocol>Channel</protocol><recipient>${inAlert}</recipient></alertAction>
<alertAction><protocol>Email</protocol><recipient>${inAlert}@a.test</recipient></alertAction>
</actions><subject>${inAlert} ${error}</subject><template>${inAlert} ${error}</template>
</alertActionGroup></actionGroups></alertModel>"""
PLUGINS = "com.mirth.connect.plugins."
STYLESHEET = (
    "\"<x:stylesheet version='1.0' xmlns:x='http://www.w3.org/1999/XSL/Transform'>"
    "<x:include href='%s'/></x:stylesheet>\""
)


class Peer(http.server.BaseHTTPRequestHandler):
    """Echoes the requests of scripts, and only accepts those of connectors."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        answer = self.path.encode() + b" " + body if "X-Site" in self.headers else b""
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    do_POST = do_GET

    def log_message(self, *arguments):
        pass


def forms_of(value):
    """Returns `value` as text, in hexadecimal, and as it can look anywhere within Base64."""
    plain = value.encode()
    forms = [plain, plain.hex().encode(), value.encode("utf-16-le")]
    return forms + [base64.b64encode(plain[n:][: (len(plain) - n) // 3 * 3]) for n in range(3)]


def unwrapped(content):
    """Undoes what line breaks and URLs do to Base64, and shortens the free space of a database."""
    for separator in bytes(64), b"\r", b"\n", b"\\r", b"\\n", b"&#13;", b"&#xd;", b"&#xD;":
        content = content.replace(separator, b"")
    return content.replace(b"%2B", b"+").replace(b"%2F", b"/")


def element(tag, **children):
    parent = ET.Element(tag)
    for name, text in children.items():
        ET.SubElement(parent, name).text = str(text)
    return parent


def table(name, entries):
    rows = "".join(
        f"<entry><string>{key}</string><list><string>{value}</string></list></entry>"
        for key, value in entries.items()
    )
    return ET.fromstring(f'<{name} class="linked-hash-map">{rows}</{name}>')


class MarkedSandbox(OieSandbox):
    """Keeps the output of each command. Only `inputs` has files that the program did not write."""

    def __init__(self, options):
        super().__init__(options)
        self.printed, self.marks, self.seen = {}, dict(MARKS), set()
        self.inputs = self.folder / "inputs"
        self.inputs.mkdir()

    def input(self, name, text):
        (self.inputs / name).write_text(text)
        return self.inputs / name

    def do(self, line, *more, code=0, cwd=None):
        """Runs a command on the workspace, or on the plain files in `cwd`, and returns its output."""
        words = [*line.split(), *map(str, more)]
        done = subprocess.run(
            [self.binary, *words],
            cwd=cwd or self.folder,
            env=os.environ | {"MILLRACE_DATA_DIR": str(self.data)},
            input=b"",
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            timeout=90,
        )
        assert code in (None, done.returncode), (words, done.returncode, done.stdout[-900:])
        command = " ".join([words[0], *CHOICES.intersection(words)])
        self.printed[command] = self.printed.get(command, b"") + done.stdout
        return done.stdout.decode(errors="replace")

    def leaks(self):
        places = {"$ " + name: output for name, output in self.printed.items()}
        for place, content in seen_by_other_account(self).items():
            if not place.startswith("inputs/"):
                places["another account reads " + place] = content
        for file in self.folder.rglob("*"):
            if file.is_file() and not file.is_symlink() and self.inputs not in file.parents:
                places[str(file.relative_to(self.folder))] = file.read_bytes()
        found = {
            (kind, place)
            for place, content in zip(places, map(unwrapped, places.values()))
            for kind, value in self.marks.items()
            if any(form in content for form in forms_of(value))
        }
        self.seen |= found
        return sorted(
            (kind, place)
            for kind, place in self.seen
            if not any(fnmatch.fnmatch(place, allowed) for allowed in ALLOWED[kind])
        )


def lab_channel(w, url):
    """A channel that uses its secrets in each way. The queue of its second destination waits."""
    token = f"<UsernameToken><Password>{MARKS['soapPassword']}</Password></UsernameToken>"
    headers = {"X-Lab": "${inHeader}", "X-Api-Key": MARKS["headerToken"], "X-Login": "${login}"}
    sender = {
        "host": url + "/${inUrl}?access_token=" + MARKS["urlToken"],
        "headers": table("headers", headers),
        "content": token + "${inBody} ${message.encodedData}",
        "useAuthentication": True,
        "usePreemptiveAuthentication": True,
        "username": "lab",
        "password": MARKS["password"],
    }
    file = w.channel("lab", destination=("HTTP Sender", "HttpDispatcher", sender), step=STEP)
    channel = ET.parse(file).getroot()
    file.unlink()
    waiting = copy.deepcopy(channel.find(DESTINATION + "."))
    waiting.find("metaDataId").text, waiting.find("name").text = "2", "waiting"
    settings = {"host": f"http://127.0.0.1:{reserve_port()}/", "password": "${asPassword}"}
    settings |= {"useAuthentication": True, "username": "lab", "content": "${message.rawData}"}
    settings |= QUEUED | {"retryIntervalMillis": 60000}
    configure(waiting, "HTTP Sender", "HttpDispatcher", settings)
    channel.find("destinationConnectors").append(waiting)

    w.oauth = OAuthServer(w, MARKS["oauthToken"])
    w.oauth.client.secret = MARKS["oauthSecret"]
    with_token = copy.deepcopy(waiting)
    with_token.find("metaDataId").text, with_token.find("name").text = "3", "oauth"
    configure(with_token, *w.oauth.sender())
    channel.find("destinationConnectors").append(with_token)
    return w.input("lab.xml", ET.tostring(channel, encoding="unicode"))


def prying_channels(w, outside):
    """Channels that name the file `outside` in each way. Nobody deploys them."""
    script = {"sequenceNumber": 0, "enabled": "true", "scriptPath": outside}
    step = element(PLUGINS + "scriptfilestep.ExternalScriptStep", **script)
    iterator = element("com.mirth.connect.model.IteratorStep", sequenceNumber=0)
    iterator.append(element("properties", target="[1]", indexVariable="i"))
    ET.SubElement(iterator.find("properties"), "children").append(step)
    xslt = element(
        PLUGINS + "xsltstep.XsltStep",
        sourceXml="'<a/>'",
        resultVariable="r",
        template=STYLESHEET % outside,
    )
    reading = element(
        PLUGINS + "javascriptstep.JavaScriptStep", script=f"throw FileUtil.read('{outside}');"
    )
    rule = element(PLUGINS + "scriptfilerule.ExternalScriptRule", **script)
    files = []
    for name, path, added in (
        ("step", SOURCE + "transformer", step),
        ("rule", SOURCE + "filter", rule),
        ("iterator", DESTINATION + "responseTransformer", iterator),
        ("xslt", SOURCE + "transformer", xslt),
        ("reading", SOURCE + "transformer", reading),
    ):
        channel = ET.parse(file := w.channel(name)).getroot()
        file.unlink()
        channel.find(path + "/elements")[:] = [added]
        files.append(w.input(name + ".xml", ET.tostring(channel, encoding="unicode")))
    return files


def configure_secrets(w, url):
    def password(kind):
        return w.input(kind, MARKS[kind])

    lines = [f"{key}={MARKS[key]}" for key in MAP_KEYS] + [f"peer={url}"]
    w.do("import --accept all", w.input("map.properties", "\n".join(lines)))
    w.do("import --accept all", w.input("alert.xml", ALERT))
    w.do("alerts --enable a")
    smtp = {"Host": "127.0.0.1", "Port": reserve_port(), "From": "a@a.test", "Auth": "true"}
    smtp |= {"Username": "a", "Password": MARKS["smtpPassword"]}
    w.do("settings", *(f"--set=smtp{name}={value}" for name, value in smtp.items()))
    w.do("broker set-user lab", password("brokerPassword"))
    w.do(
        f"publish-connections --save far --url amqp://127.0.0.1:{reserve_port()} --user lab",
        *("--password-file", password("publisherPassword")),
    )
    fake = FakeOie()

    def answer(method, target, headers, body):
        body = body.replace(MARKS["serverPassword"].encode(), b"admin")
        return fake.answer(method, target, headers, body)

    w.do(
        f"oie add far --url {w.listen(answer, w.front.tls).url} --user admin",
        *("--fingerprint", w.fingerprint),
        *("--password-file", password("serverPassword")),
    )
    key, certificate = w.inputs / "key.pem", w.inputs / "certificate.pem"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"]
        + ["-nodes", "-subj", "/CN=lab", "-keyout", key, "-out", certificate],
        check=True,
        capture_output=True,
    )
    w.marks["privateKey"] = "".join(key.read_text().splitlines()[1:])[48:88]
    w.do("import-certificate --alias lab", certificate, key)
    w.marks["workspaceKey"] = (w.data / "millrace.key").read_text().strip()


def use_messages(w, message):
    w.do(
        "send --channel lab --source-map", f"Authorization=Bearer {MARKS['inboundToken']}", message
    )
    w.do("send --channel lab", w.input("failing", "fail " + MESSAGE), code=None)
    until(lambda: re.search(r'"lastError": ?"[^"]', w.do("queues")), "the first attempt")
    until(lambda: w.do("events").count("Alert Dispatched") >= 2, "the alert")
    w.do("messages --channel lab --csv --column Patient --column $.token --column MSH-8")
    w.do("export-messages --channel lab --all messages.xml")
    w.do("export-messages --channel lab --all --connector 1 --content sent contents")
    w.do(
        "export-messages --channel lab --all --archive zip messages.zip --password-file",
        w.input("archivePassword", MARKS["archivePassword"]),
    )
    for line in (
        *("status", "timings", "volume", "queues", "jobs", "errors --all-channels"),
        "messages --all-channels --include-credentials",
        *("messages --all-channels", "trace --channel lab --id 1", "fields --channel lab"),
        *("retry --channel lab --destination 2", "readdress --channel lab"),
        "take-out --channel lab --all --dry-run",
        "reprocess --channel lab --id 2 --dry-run",
        "resolve --channel lab --id 2 --note done",
        "import-messages --channel lab messages.xml",
        "events --export events.csv",
    ):
        w.do(line, code=None if line == "status" else 0)
    w.do("attachment --channel lab --id 1 --attachment none", code=1)
    w.do("check-history --channel lab --record-calls --calls history.json", code=None)
    w.do("preview --channel lab --values --record-calls --calls calls.json", message)
    w.do("preview --channel lab --source-map", f"Cookie={MARKS['inboundToken']}", message)


def use_plain_files(w, message, prying):
    for choice in "", "--without-secrets":
        for selection in "--all", "--channel lab":
            w.do(f"export {selection} {choice}", code=None)
    w.do("import", *prying)
    w.do("folder --link repo", code=None)
    w.leaks()
    w.seen |= {(kind, "the new folder") for kind, place in w.seen if place.startswith("repo/")}
    w.do("folder --keep channel:lab")  # Its request has a password.
    w.do("test --channel lab --record Unasked --record-calls --input", message, code=1)
    w.do("test --channel lab --record One --record-calls --deidentify --input", message)
    w.do("folder")
    assert list(w.folder.glob("repo/channels/lab/tests/*/calls.json")), "nothing was recorded"
    clone = shutil.copytree(w.folder / "repo", w.folder / "clone")
    with_map = "--configuration-map", w.inputs / "map.properties"
    assert "PASS lab: One" in w.do("test --channel lab", *with_map, cwd=clone)
    # A failure prints a call that has no recording, and accepting prints what differs.
    (step,) = clone.glob("channels/lab/source/transformer/*.js")
    step.write_text(STEP.replace("/a/", "/other/"))
    w.do("test --channel lab --junit ../junit.xml", *with_map, cwd=clone, code=1)
    step.write_text(STEP.replace("'at'", "'in'"))
    w.do("test --channel lab --accept", *with_map, cwd=clone)

    w.do("test", cwd=clone, code=None)
    for cwd in None, clone:
        for line in "validate", "export --all", "export --all --with-secrets", "channels":
            w.do(line, cwd=cwd, code=None)
        for file in prying:
            w.do("preview --channel", file.stem, message, cwd=cwd, code=None)
    for file in prying:
        w.do("validate --channel-file", file, code=None)
    w.do("java --channel step", code=None)
    w.do("check-history --channel step", code=None)
    w.do("start --channel step", code=None)
    w.do("test --channel step --record One --input", message, code=None)
    # A changed version of a trusted channel is not trusted.
    edited = prying[0].read_text().replace(">step<", ">lab<")
    w.do("validate --channel-file", w.input("edited.xml", edited), code=None)
    step.unlink()
    step.symlink_to(w.inputs / "outside")
    w.do("validate", cwd=clone, code=None)
    w.do("import --copy", clone, code=None)


def administer(w, message, url):
    w.do("backup unasked", code=None)
    for line in (
        *("version", "help", "relay", "complete deploy channel", "alerts --export a", "settings"),
        *("history --channel lab --diff 1", "resources", "certificates", "oie servers", "warnings"),
        *(
            "endpoints",
            "consent",
            "environment",
            "sample-reply --channel lab",
            "report --include-values",
        ),
        *("export-certificate --alias lab", "create-certificate --alias other"),
        *("remove-certificate --alias other", "lookup list", "create-channel blank --name blank"),
        "delete-channel --channel blank --yes",
        *("add-resource --name jars --directory contents", "remove-resource --name jars"),
        *("broker settings", "publish-connections", "outbound-store", "publish-audit"),
        *("document-types --save note --format text --connection far", "as4 export"),
        *(
            "pruner-settings",
            "prune",
            "clear-statistics --channel lab",
            "backup backup --with-key",
            "check",
        ),
        *("export-key exported.key", "pause --channel lab", "stop --channel lab"),
        *("start --channel lab", "halt --channel lab", "undeploy --channel lab"),
        "deploy --channel lab",
    ):
        w.do(line)
    w.do("publish --type note", w.input("note", "a note"))
    w.do("test-send --to", url, message)
    for line in (
        *("connector-action --channel lab --connector 1 test-connection", "oie status far"),
        "connector-action --channel lab --connector 3 test-token",
        *("settings --send-test-email", "validate-fhir messages.zip", "example none"),
        f"test-listen --port {url.rsplit(':', 1)[1]}",  # The port is taken, so it ends at once.
    ):
        w.do(line, code=None)
    w.leaks()  # The messages are about to be deleted.
    w.do("delete-messages --channel lab --id 2")
    w.do("folder --unlink")
    w.engine.stop()
    w.do("release")
    w.printed["serve"] = b""  # Its output is data/serve.log.
    w.do("redeploy", code=5)  # With an engine, it would deploy and so trust all channels.
    for line in "compact", "set-aside-damaged", "restore backup --data-dir restored", "rotate-key":
        w.do(line)


@check
def values_appear_only_where_they_may(w):
    peer = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Peer)
    threading.Thread(target=peer.serve_forever, daemon=True).start()
    w.callback(peer.shutdown)
    url = f"http://127.0.0.1:{peer.server_port}"
    message = w.input("message", MESSAGE)
    outside = w.input("outside", f"DB_PASSWORD={MARKS['outside']};\nnew a.{MARKS['outside']}();\n")

    configure_secrets(w, url)
    w.serve(lab_channel(w, url))
    use_messages(w, message)
    use_plain_files(w, message, prying_channels(w, outside))
    administer(w, message, url)

    commands = set(re.findall(r"^  ([a-z][\w-]+)  ", w.do("help", "--all"), re.M))
    assert len(commands) > 50 and commands <= w.printed.keys(), commands - w.printed.keys()
    leaks = w.leaks()
    assert not leaks, "\n" + "\n".join(f"{kind} is in {place}" for kind, place in leaks)
    # These show that the values were in use, and that the search finds them.
    for kind in "inHeader", "inUrl", "inBody", "inMap", "inBase64", "patient":
        assert (kind, "$ messages") in w.seen, kind
    assert ("inboundToken", "$ messages --include-credentials") in w.seen
    for kind in "password", "urlToken", "headerToken", "soapPassword", "oauthSecret", "unused":
        assert (kind, "$ export --with-secrets") in w.seen, kind
    assert w.oauth.received


@check
def the_ports_of_a_workspace_show_nothing(w):
    w.do("create-channel reader-to-queue --name lab")
    w.do("broker settings", f"port={reserve_port()}")
    w.serve(options=["--deploy-all", "--metrics", str(reserve_port())])
    w.do("send --channel lab", w.input("message", MESSAGE))
    w.wait_for("lab", sent=1)
    leaks = w.leaks()
    assert not leaks, "\n" + "\n".join(f"{kind} is in {place}" for kind, place in leaks)

    # This shows that the other account finds the message once it is allowed to.
    w.allow_anonymous()
    expect([kind for kind, place in w.leaks() if "port" in place], ["patient"])


if __name__ == "__main__":
    sys.exit(main(__doc__, MarkedSandbox))
