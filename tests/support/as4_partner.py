# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a Sandbox into an AS4 partner that sends the files of one folder and receives into another."""

import functools
import hashlib
import json
import subprocess
import tempfile
import xml.etree.ElementTree as ET

from certificates import Certificate, openssl, tls_plugin
from driver import reserve_port
from harness import FAST_POLLING, Sandbox

SERVICE, ACTION = "urn:example:files", "Deliver"
ROLES = {"outbound": ("Sender", "Receiver"), "inbound": ("Receiver", "Sender")}
REMOVES_ATTACHMENTS = {"properties/removeAttachmentsOnCompletion": True}
FRAGMENT = 64 << 10
SPLIT = {
    "fileSize": {
        "splitJoin": True,
        "fragmentSize": FRAGMENT,
        "applySecurityToSource": True,
        "joinTimeoutMin": 1,
    },
    "receipts": {"reply": "callback"},
    "retry": {"count": 1000, "intervalSec": 1, "factor": 1},
}


def rsa_certificate(folder, name, days=365):
    """Returns a new self-signed Certificate for signing, encryption and TLS on 127.0.0.1."""
    made = Certificate(folder, name)
    openssl(
        "req",
        "-x509",
        "-newkey",
        "rsa:2048",
        "-nodes",
        "-subj",
        "/CN=" + name,
        "-days",
        str(days),
        "-addext",
        "subjectAltName=IP:127.0.0.1",
        "-keyout",
        made.key,
        "-out",
        made.cert,
    )
    with open(made.pem, "w") as both, open(made.cert) as cert, open(made.key) as key:
        both.write(cert.read() + key.read())
    return made


@functools.cache
def party_certificate(name):
    """Returns the same Certificate for each use of a name, because RSA keys are slow to make."""
    folder = tempfile.TemporaryDirectory(prefix="millrace-")
    made = rsa_certificate(folder.name, name)
    made.lifetime = folder  # The folder is removed when its last reference goes.
    return made


def sha256(path):
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


class Partner:
    """`name` is its party ID and the alias of its certificate. Its AS4 Listener is in the channel "in"."""

    def __init__(self, box, name, tls=False, certificate=None):
        self.box, self.name, self.tls, self.port = box, name, tls, reserve_port()
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.port}/as4"
        self.outbox, self.inbox = box.folder / "outbox", box.folder / "inbox"
        self.outbox.mkdir()
        self.inbox.mkdir()
        self.certificate = certificate or party_certificate(name)
        self.certificate.install(box.options.millrace, box.data)

    @classmethod
    def pair(cls, box, tls=False):
        """Returns two partners that trust each other. The second has a Sandbox that closes with `box`."""
        first, second = cls(box, "alpha", tls), cls(
            box.enter_context(Sandbox(box.options)), "beta", tls
        )
        first.trust(second.name, second.certificate.cert)
        second.trust(first.name, first.certificate.cert)
        return first, second

    def run(self, *arguments, stdin=b"", code=0):
        """Runs a command on the workspace, checks its exit code, and returns its output or its error."""
        done = subprocess.run(
            [self.box.options.millrace, "--data-dir", self.box.data, *map(str, arguments)],
            capture_output=True,
            input=stdin,
            timeout=120,
        )
        assert done.returncode == code, (arguments, done.returncode, done.stderr.decode())
        return (done.stderr if code else done.stdout).decode()

    def lines(self, *arguments):
        return [json.loads(line) for line in self.run(*arguments).splitlines()]

    def trust(self, alias, path):
        self.run("import-certificate", "--alias", alias, path)

    def profile(self, name, direction, partner, url, binding="push", **members):
        """Returns a profile with the policy "policy". `partner` is a party ID and a certificate's alias."""
        http = {"url": url} | (
            {"trustedCertificate": partner, "clientCertificate": self.name}
            if url.startswith("https")
            else {}
        )
        return {
            "name": name,
            "policy": "policy",
            "direction": direction,
            "binding": binding,
            "own": {"id": self.name, "role": ROLES[direction][0], "certificates": [self.name]},
            "partner": {"id": partner, "role": ROLES[direction][1], "certificates": [partner]},
            "service": SERVICE,
            "action": ACTION,
            "channel": "in",
            "http": http,
            "pull": {"intervalSec": 1},
        } | members

    def configure(self, policy, *profiles, **settings):
        """Imports a policy, which is named "policy" unless it has a name, and profiles and settings."""
        configuration = {
            "policies": [{"name": "policy"} | policy],
            "profiles": profiles,
            "settings": settings,
        }
        self.run("as4", "import", "-", stdin=json.dumps(configuration).encode())

    def receiving_channel(self, clients=(), **settings):
        """Returns the channel "in", which writes to the inbox. With TLS, it admits the aliases `clients`."""
        listener = {"host": "127.0.0.1", "port": self.port} | settings
        if self.tls:
            listener["pluginProperties"] = ET.fromstring(
                f"<pluginProperties>{tls_plugin(self.name, clients, 'REQUIRED')}</pluginProperties>"
            )
        writer = {
            "host": self.inbox,
            "outputPattern": "${originalFilename}",
            "outputAppend": False,
            "temporary": True,
            "charsetEncoding": "UTF-8",
            "template": "${message.encodedData}",
        }
        return self.box.channel(
            "in",
            ("AS4 Listener", "As4Listener", listener),
            ("File Writer", "FileDispatcher", writer),
            settings=REMOVES_ATTACHMENTS,
        )

    def sending_channel(self, profile, **settings):
        """Returns the channel "out", which sends and deletes the files of the outbox in the order of their names."""
        reader = FAST_POLLING | {
            "host": self.outbox,
            "afterProcessingAction": "DELETE",
            "checkFileAge": False,
            "sortBy": "name",
            "streaming": ET.fromstring("<streaming><enabled>true</enabled></streaming>"),
        }
        sender = {"exchangeProfile": profile, "payloadFileName": "${originalFilename}"} | settings
        return self.box.channel(
            "out",
            ("File Reader", "FileReceiver", reader),
            ("AS4 Sender", "As4Sender", sender),
            settings=REMOVES_ATTACHMENTS,
        )

    def drop(self, name, content):
        """Puts a complete file into the outbox."""
        hidden = self.outbox / ("." + name)
        hidden.write_bytes(content)
        hidden.rename(self.outbox / name)

    def transfers(self, *filters):
        """Returns the transfers, oldest first."""
        return self.lines("as4", "transfers", "limit=100000", *filters)[::-1]

    def count_acknowledged(self):
        """Returns the number of acknowledged transfers. Raises if one has failed."""
        transfers = self.transfers("direction=outbound")
        assert not (failed := [each for each in transfers if each["state"] == "FAILED"]), failed
        return sum(each["state"] == "ACKNOWLEDGED" for each in transfers)

    def spool_files(self):
        return [path for path in (self.box.data / "spool").rglob("*") if path.is_file()]


def connect(sender, receiver, policy, binding, **members):
    """Configures the profile "files" on both sides. `members` are added to that of the sender."""
    sender.configure(
        policy, sender.profile("files", "outbound", receiver.name, receiver.url, binding, **members)
    )
    receiver.configure(
        policy, receiver.profile("files", "inbound", sender.name, sender.url, binding)
    )
