# SPDX-License-Identifier: GPL-3.0-or-later
"""A Sandbox with an OIE server. It is a FakeOie, unless OIE_URL and OIE_PASSWORD name a real server
on this machine, whose user is admin. Its code templates and global scripts are then replaced."""

import http.client
import os
import ssl
import time
import urllib.parse
import uuid
import xml.etree.ElementTree as ET

from certificates import openssl
from fake_oie import THROW, FakeOie, Front
from harness import SOURCE, Sandbox
from oie_admin import OieAdmin

STEP = f"if (msg == 'bad') {THROW};"
SCRIPT = SOURCE + "transformer//script"
REAL_URL = os.environ.get("OIE_URL")
PASSWORD = os.environ.get("OIE_PASSWORD", "admin") if REAL_URL else "admin"


LOGINS = {}


def ask_real_server(method, target, headers, body):
    """Reuses each login, because checking a password takes the server seconds."""
    if target.endswith("/_logout"):
        return 204, ""
    if not target.endswith("/_login"):
        return forward_to_real_server(method, target, headers, body)
    if body not in LOGINS:
        LOGINS[body] = forward_to_real_server(method, target, headers, body)
    return LOGINS[body]


def forward_to_real_server(method, target, headers, body):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    connection = http.client.HTTPSConnection(urllib.parse.urlsplit(REAL_URL).netloc, context=tls)
    passed = {name: value for name, value in headers.items() if name != "Accept-Encoding"}
    connection.request(method, target, body, passed)
    reply = connection.getresponse()
    cookie = reply.getheader("Set-Cookie")
    return reply.status, reply.read().decode(), {"Set-Cookie": cookie} if cookie else {}


def template_xml(name, code):
    """Its ID is its name."""
    return (
        f"<codeTemplate version='4.5.2'><id>{name}</id><name>{name}</name><revision>1</revision>"
        "<contextSet><delegate><contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate>"
        "</contextSet><properties class='com.mirth.connect.model.codetemplates."
        f"BasicCodeTemplateProperties'><type>FUNCTION</type><code>{code}</code></properties>"
        "</codeTemplate>"
    )


def library_xml(name, templates, includes_new_channels=True):
    """Its ID is its name."""
    return (
        f"<codeTemplateLibrary version='4.5.2'><id>{name}</id><name>{name}</name>"
        "<revision>1</revision><description/>"
        f"<includeNewChannels>{str(includes_new_channels).lower()}</includeNewChannels>"
        f"<enabledChannelIds/><disabledChannelIds/><codeTemplates>{templates}</codeTemplates>"
        "</codeTemplateLibrary>"
    )


class OieSandbox(Sandbox):
    """Millrace knows the server as "prod" and reaches it through `front`. `oie` bypasses that."""

    stand_in = FakeOie

    def __init__(self, options):
        super().__init__(options)
        self.fake = self.stand_in()
        backend = ask_real_server if REAL_URL else self.fake.answer
        self.front = self.listen(backend, self.new_certificate())
        self.oie = OieAdmin(self.listen(backend, self.front.tls).url, "admin", PASSWORD)
        self.name = "c" + uuid.uuid4().hex[:8]
        self.path = "/channels/" + self.name
        self.callback(self.oie.remove, self.name)

    def listen(self, backend, tls=None):
        front = Front(backend, tls)
        self.callback(front.close)
        return front

    def new_certificate(self):
        """Returns the SSLContext of a new certificate, and sets `fingerprint`."""
        pem = self.folder / "server.pem"
        key = "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", pem
        openssl("req", "-x509", *key, "-subj", "/CN=oie", "-out", self.folder / "server.crt")
        said = openssl("x509", "-in", self.folder / "server.crt", "-fingerprint", "-sha256")
        self.fingerprint = os.fsdecode(said).split("=")[1].split()[0]
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "server.crt", pem)
        return tls

    def add_server(self, *options, password=PASSWORD, name="prod", url=None):
        login = "--user", "admin", "--password-file", "-", "--fingerprint", self.fingerprint
        url = url or self.front.url
        self.run("oie", "add", name, "--url", url, *login, *options, stdin=password.encode())

    def channel_xml(self, step=STEP, **settings):
        return self.channel(self.name, step=step, settings=settings).read_text()

    def run_on_server(self, *messages, xml=None):
        """Saves and deploys the channel there, and sends it these texts."""
        self.oie.save(xml or self.channel_xml())
        self.oie.deploy(self.name)
        for message in messages:
            self.oie.send(self.name, message, [1])

    def edit_there(self, path, text):
        """Saves an edit as OIE's Administrator does, with a later date."""
        channel = self.oie.tree(self.path)
        channel.find(path).text = text
        metadata = channel.find("exportData/metadata")
        metadata[:] = [child for child in metadata if child.tag != "lastModified"]
        date = f"<time>{int(time.time() * 1000) + 2000}</time><timezone>UTC</timezone>"
        metadata.append(ET.fromstring(f"<lastModified>{date}</lastModified>"))
        self.oie.save(ET.tostring(channel))

    def edit_here(self, path, text, change=None):
        channel = ET.fromstring(self.output("export", "--channel", self.name))
        channel.find(path).text = text
        if change:
            change(channel)
        self.run("import", "--replace", "-", stdin=ET.tostring(channel))

    def keep_libraries(self):
        """Restores the server's libraries at the end, and deletes the tests' templates."""
        path = "/codeTemplateLibraries"
        self.callback(self.oie.call, "PUT", path + "?override=true", self.oie.call("GET", path))
        for template_id in "t1", "t2":
            self.callback(self.oie.call, "DELETE", "/codeTemplates/" + template_id)

    def save_template(self, code, includes_new_channels=True):
        """Replaces the server's libraries with "wards", which has the code template "t1"."""
        template = template_xml("t1", code)
        library = library_xml("wards", template, includes_new_channels)
        self.keep_libraries()
        self.oie.call("PUT", "/codeTemplateLibraries?override=true", f"<list>{library}</list>")
        self.oie.call("PUT", "/codeTemplates/t1?override=true", template)

    def add_templates_here(self, library, *templates):
        """Imports a library that all channels get."""
        xml = f"<list>{library_xml(library, ''.join(templates))}</list>"
        self.run("import", "--replace", "--accept", "all", "-", stdin=xml.encode())

    def templates_there(self, channel=None):
        """Returns the IDs of the code templates that the server gives to a channel, by library."""
        result, channel = {}, channel or self.name
        for library in self.oie.tree("/codeTemplateLibraries?includeCodeTemplates=true"):
            enabled, disabled = (
                channel in [each.text for each in library.iterfind(kind + "ChannelIds/*")]
                for kind in ("enabled", "disabled")
            )
            if library.findtext("includeNewChannels") == "true":
                enabled = enabled or not disabled
            ids = [each.text for each in library.iterfind("codeTemplates/*/id")]
            result[library.findtext("name")] = ids if enabled else []
        return result

    def edit_template_here(self, old, new):
        channel = self.output("export", "--channel", self.name)
        assert old in channel, channel
        accept = "--accept", "code-templates"
        self.run("import", "--replace", *accept, "-", stdin=channel.replace(old, new).encode())

    def do(self, action, *options, code=0):
        """Runs an action on the channel, and returns all that it prints."""
        arguments = "oie", action, "prod", "--channel", self.name, *options
        done = self.run(*arguments, code=code, cwd=self.folder)
        return (done.stdout + done.stderr).decode()

    def status(self, server="prod"):
        return next(row for row in self.json("oie", "status", server) if row["id"] == self.name)

    def stored(self):
        return self.json("messages", "--channel", self.name)

    def changes_sent(self):
        """Returns the requests so far that could change something."""
        harmless = "/users/_login", "/users/_logout"
        return [
            each for each in self.front.requests if each[0] != "GET" and each[1] not in harmless
        ]
