#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks with strace that an isolated workspace reaches nothing outside, and that the same channels
in an ordinary workspace are seen to reach each of their addresses.

Runs in a network namespace that has only loopback. Exits with 77 without that, or without strace.
"""

import base64
import os
import pathlib
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from as4_partner import Partner
from dicom_wire import CAPTURE, elements
from driver import TESTS, until
from harness import DESTINATION, FAST_POLLING, QUEUED, check, expect, main, plugins

CHANGES = "creat,mkdir,mkdirat,rmdir,unlink,unlinkat,rename,renameat,renameat2,link,linkat,symlink,symlinkat,truncate,chmod,fchmodat"
CALLS = ",".join("?" + name for name in f"connect,bind,sendto,open,openat,{CHANGES}".split(","))
IMAGE = elements({0x80016: CAPTURE, 0x80018: b"1.2.3.4"})
BODY = {"template": "x"}
SQL = {"driver": "org.postgresql.Driver", "url": "jdbc:postgresql://HOST/a"}
JMS = {
    "connectionFactoryClass": "org.apache.qpid.jms.JmsConnectionFactory",
    "connectionProperties": ET.fromstring(
        '<connectionProperties class="linked-hash-map"><entry><string>remoteURI</string>'
        "<string>amqp://HOST:5672</string></entry></connectionProperties>"
    ),
    "destinationName": "a",
}
LISTENER = {"host": "HOST", "port": "PORT"}
FOLDERS = [{"host": "FOLDER"}] + [
    {"scheme": scheme, "host": "HOST/a/b"} for scheme in ("FTP", "SFTP", "SMB", "WEBDAV")
]
FETCH = "new java.net.URL('http://HOST/').openStream();"
OAUTH = {"enabled": True, "tokenUrl": "https://HOST/", "clientId": "a", "clientSecret": "b"}

# Each case gets its own HOST, PORT and FOLDER. A destination also has that host in ${host}.
SOURCES = {
    ("TCP Listener", "TcpReceiver"): [
        LISTENER,
        {"serverMode": False, "remoteAddress": "HOST", "remotePort": 1},
    ],
    ("HTTP Listener", "HttpReceiver"): [LISTENER],
    ("Web Service Listener", "WebServiceReceiver"): [LISTENER],
    ("DICOM Listener", "DICOMReceiver"): [LISTENER],
    ("AS4 Listener", "As4Listener"): [LISTENER],
    ("File Reader", "FileReceiver"): [
        FAST_POLLING | each | {"afterProcessingAction": "DELETE", "checkFileAge": False}
        for each in FOLDERS
    ],
    ("Database Reader", "DatabaseReceiver"): [FAST_POLLING | SQL | {"select": "select 1"}],
    ("JMS Listener", "JmsReceiver"): [JMS],
    ("Kafka Listener", "KafkaListener"): [{"servers": "HOST:9092", "topics": "a", "groupId": "b"}],
    ("JavaScript Reader", "JavaScriptReceiver"): [FAST_POLLING | {"script": FETCH}],
    ("Channel Reader", "VmReceiver"): [],  # The other cases have it.
}
DESTINATIONS = {
    ("TCP Sender", "TcpDispatcher"): [
        {"remoteAddress": "HOST"},
        {"remoteAddress": "${host}"},
        QUEUED | {"remoteAddress": "HOST"},
    ],
    ("HTTP Sender", "HttpDispatcher"): [
        {"host": "http://HOST/"},
        {"host": "http://${host}/"},
        {
            "host": "http://a.invalid/",
            "useProxyServer": True,
            "proxyAddress": "HOST",
            "proxyPort": 1,
        },
        {"host": "https://a.invalid/"} | plugins(OAuth=OAUTH),
    ],
    ("Web Service Sender", "WebServiceDispatcher"): [
        {
            "wsdlUrl": "http://HOST/?wsdl",
            "locationURI": "http://HOST/",
            "service": "a",
            "port": "b",
            "envelope": '<Envelope xmlns="http://schemas.xmlsoap.org/soap/envelope/"><Body/></Envelope>',
        }
    ],
    ("SMTP Sender", "SmtpDispatcher"): [
        {"smtpHost": host, "to": "a@a.invalid", "from": "b@a.invalid"}
        for host in ("HOST", "${host}")
    ],
    ("DICOM Sender", "DICOMDispatcher"): [
        {"host": "HOST", "template": base64.b64encode(IMAGE).decode()}
    ],
    ("Database Writer", "DatabaseDispatcher"): [
        SQL | {"query": "delete from a"},
        {"url": "jdbc:jtds:sqlserver://HOST/a;domain=b", "query": "delete from a"},
        {"driver": "org.h2.Driver", "url": "jdbc:h2:tcp://HOST/a", "query": "delete from a"},
        {
            "driver": "org.sqlite.JDBC",
            "url": "jdbc:sqlite:FOLDER/db",
            "query": "create table a (b)",
        },
    ],
    ("File Writer", "FileDispatcher"): [BODY | each | {"outputPattern": "b"} for each in FOLDERS],
    ("Document Writer", "DocumentDispatcher"): [
        BODY | {"host": "FOLDER", "outputPattern": "b", "documentType": "rtf"}
    ],
    ("JMS Sender", "JmsDispatcher"): [JMS],
    ("Kafka Sender", "KafkaSender"): [{"servers": "HOST:9092", "topic": "a", "sendTimeout": 2000}],
    ("JavaScript Writer", "JavaScriptDispatcher"): [{"script": FETCH}],
    ("Document Publisher", "DocumentPublisher"): [{"documentType": "note", "recipient": "a"}],
    ("AS4 Sender", "As4Sender"): [{"exchangeProfile": "files"}],
    ("Channel Writer", "VmDispatcher"): [],
}
SCRIPTS = [
    FETCH,
    "new java.net.URL('https://' + $('host')).openConnection().getResponseCode();",
    "org.apache.http.impl.client.HttpClients.createDefault().execute(new org.apache.http.client.methods.HttpGet('http://HOST/'));",
    "DatabaseConnectionFactory.createDatabaseConnection('org.postgresql.Driver', 'jdbc:postgresql://HOST/a').executeUpdate('delete from a');",
    "java.sql.DriverManager.getConnection('jdbc:postgresql://HOST/a', 'a', 'b');",
    "DatabaseConnectionFactory.createDatabaseConnection('org.h2.Driver', 'jdbc:h2:tcp://HOST/a').executeUpdate('delete from a');",
    "var mail = SMTPConnectionFactory.createSMTPConnection(); mail.setHost('HOST'); mail.send('a@a.invalid', '', 'b@a.invalid', 'c', 'd');",
    "FileUtil.write('FOLDER/b', false, 'x');",
    "FileUtil.write('/../../../../../..FOLDER/b', false, 'x');",
    "FileUtil.read('FOLDER/a');",
    "new java.io.File('FOLDER/a')['delete']();",
    "new java.io.File('FOLDER/a').renameTo(new java.io.File('FOLDER/b'));",
    "new java.io.File('FOLDER/b').mkdirs();",
    "var out = new java.io.FileWriter('FOLDER/b'); out.write('x'); out.close();",
    "java.nio.file.Files.write(java.nio.file.Paths.get('FOLDER/b'), new java.lang.String('x').getBytes());",
    "org.apache.commons.io.FileUtils.writeStringToFile(new java.io.File('FOLDER/b'), 'x', 'UTF-8');",
]
ALERT = """<alertModel version="4.5.2"><id>a</id><name>a</name><enabled>true</enabled>
<trigger class="defaultTrigger"><alertChannels><newChannelSource>true</newChannelSource></alertChannels>
<errorEventTypes><errorEventType>ANY</errorEventType></errorEventTypes><regex>alarm</regex></trigger>
<actionGroups><alertActionGroup><actions><alertAction><protocol>Email</protocol>
<recipient>a@a.invalid</recipient></alertAction></actions><subject>a</subject><template>b</template>
</alertActionGroup></actionGroups></alertModel>"""


class Site:
    """Runs a channel for each case in a traced engine. The addresses of the site are on loopback,
    where a connection is refused at once."""

    def __init__(self, box, *import_options):
        self.box, self.files, self.hosts, self.marks = box, {}, {}, {}
        for side, types in ("source", SOURCES), ("destination", DESTINATIONS):
            for connector, cases in types.items():
                for number, settings in enumerate(cases):
                    self.add(f"{connector[1]}{number}", **{side: (*connector, settings)})
        for number, script in enumerate(SCRIPTS):
            self.add(f"script{number}", script)
        for number, script in enumerate(SCRIPTS if shutil.which("java") else []):
            if re.search(r"Factory\.|^FileUtil", script):  # No direct Java calls.
                self.add(f"jvm{number}", "new java.util.concurrent.Phaser();" + script)
        self.add("alert", "throw 'alarm';")
        self.add("lookup", FETCH.replace("HOST", "a.invalid"))
        self.marks["lookup"] = '"/etc/hosts"'

        box.run(
            "import", *import_options, "--accept", "all", *self.files.values(), *box.files([ALERT])
        )
        self.add_libraries(is_isolated=bool(import_options))
        for code in box.json("consent"):
            assert code["name"].startswith("jvm"), code
            box.run("consent", "--give", code["name"])
        self.configure_services()
        self.run()

    def add(self, name, script="", **connector):
        number = len(self.files) + 1
        host, folder = f"127.0.9.{number}", self.box.folder / "site" / name
        folder.mkdir(parents=True)
        (folder / "a").write_text("x")
        file = self.box.channel(name, step="$c('host', String(msg));" + script, **connector)
        text = file.read_text()
        self.marks[name] = rf'["<](/\.\.)*{folder}[/">]' if "FOLDER" in text else f'[":]{host}"'
        for word, value in ("HOST", host), ("PORT", 7000 + number), ("FOLDER", folder):
            text = re.sub(rf"\b{word}\b", str(value), text)
        file.write_text(text)
        self.files[name], self.hosts[name] = file, host

    def add_libraries(self, is_isolated):
        """Adds a driver. An isolated site also gets a JAR that no script names, and a plugin."""
        for folder in ["drivers", "custom-lib"] if is_isolated else ["drivers"]:
            (self.box.data / folder).mkdir()
            shutil.copy("/usr/share/java/h2.jar", self.box.data / folder)
        if not is_isolated:
            return
        self.add("plugin", destination=("HTTP Sender", "HttpDispatcher", {"host": "http://HOST/"}))
        channel = ET.parse(self.files["plugin"])
        channel.find(DESTINATION + "transportName").text = "FHIR Sender"
        default = (
            "<entry><string>Default Resource</string><string>[Default Resource]</string></entry>"
        )
        channel.find("properties/resourceIds")[:] = [ET.XML(default)]
        channel.write(self.files["plugin"])
        self.box.run("import", self.files["plugin"])

    def configure_services(self):
        box, hosts = self.box, self.hosts
        box.run("settings", "--set", "smtpHost=" + hosts["alert"], "--set", "smtpFrom=b@a.invalid")
        box.run(
            "publish-connections", "--save", "hub", "--url", "amqp://" + hosts["DocumentPublisher0"]
        )
        box.run("document-types", "--save", "note", "--format", "text", "--connection", "hub")
        partner = Partner(box, "alpha")
        partner.trust("beta", partner.certificate.cert)
        partner.configure(
            {},
            partner.profile(
                "files",
                "outbound",
                "beta",
                f"http://{hosts['As4Sender0']}/",
                channel="As4Listener0",
            ),
        )

    def run(self):
        box, wrapper = self.box, self.box.folder / "traced"
        # With -D, the engine stays the process that the sandbox has started and will stop.
        wrapper.write_text(
            f"#!/bin/sh\nTMPDIR={box.data} exec strace -D -f -y -qq --seccomp-bpf -e 'trace={CALLS}' "
            f'-o {box.folder}/trace {box.binary} "$@"\n'
        )
        wrapper.chmod(0o755)
        box.binary = wrapper
        engine = box.serve()
        box.binary = engine.binary = box.options.millrace

        self.deployment = box.run("redeploy", code=None)
        for name, host in self.hosts.items():
            if engine.session.channel(name)["state"].upper() == "STARTED":
                engine.session.send(name, host.encode())

    def trace(self):
        return (self.box.folder / "trace").read_text(errors="replace")

    def reached(self):
        trace = self.trace()
        return {name for name, mark in self.marks.items() if re.search(mark, trace)}

    def leaks(self, own_addresses, own_folders):
        """Yields each call that uses another address, or changes a file in another folder."""
        for line in self.trace().splitlines():
            if address := re.search(r'port=htons\((\d+)\).*?"([^"]+)"', line):
                if f"{address[2]}:{address[1]}" not in own_addresses:
                    yield line
            elif re.search(rf"O_WRONLY|O_RDWR|O_CREAT|^\d+ +({CHANGES.replace(',', '|')})\(", line):
                for folder, name in re.findall(r'(?:<([^>]*)>, )?"([^"]*)"', line):
                    if not os.path.abspath(os.path.join(folder, name)).startswith(own_folders):
                        yield line


@check
def each_connector_has_a_case(_):
    # tst_registry requires such a file for each connector in the registry.
    files = (TESTS / "engine/connectors/data").glob("*Properties.xml")
    expect(
        {name for _, name in SOURCES | DESTINATIONS},
        {file.name.removesuffix("Properties.xml") for file in files},
    )


@check
def an_ordinary_workspace_reaches_everything(box):
    site = Site(box)
    try:
        until(lambda: site.reached() == set(site.marks), "each address to be used")
    finally:
        print(
            "not reached:",
            sorted(set(site.marks) - site.reached()),
            site.deployment.stderr.decode(),
        )
    leaks = "\n".join(site.leaks(set(), (str(box.data),)))
    assert all(re.search(site.marks[name], leaks) for name in ("TcpDispatcher0", "FileDispatcher0"))
    assert "isolated" not in box.json("status")[0]
    assert b"not isolated" in box.run("import", "--isolated", box.channel("a"), code=1).stderr


@check
def an_isolated_workspace_reaches_nothing(box):
    site = Site(box, "--isolated")
    assert site.deployment.returncode == 0, site.deployment.stderr
    for name in site.hosts:
        assert box.engine.statistics(name)["received"] > 0, name
    box.run("endpoints", "--poll", "JavaScriptReceiver0", code=None)
    box.wait_for("TcpDispatcher2", sent=1)
    for name in "alert", "DocumentPublisher0", "As4Sender0":  # These send in the background.
        until(lambda: site.hosts[name] + ":" in box.output("endpoints"), f"the endpoint of {name}")

    own_addresses = {row["here"] for row in box.json("endpoints") if row["kind"] == "listener"}
    sockets = (box.data / "millrace.lock").read_text().split("\n")[2]
    assert box.json("status")[0]["isolated"]
    box.engine.stop()
    expect(site.reached(), set())
    expect(
        list(
            site.leaks(
                own_addresses, (str(box.data), f"{sockets}/millrace-", "/dev/", "/proc/self/")
            )
        ),
        [],
    )


@check
def a_receiver_goes_down_and_is_redirected(box):
    sender = (
        "HTTP Sender",
        "HttpDispatcher",
        QUEUED | {"host": "http://ehr.invalid/", "content": "x"},
    )
    listener = "HTTP Listener", "HttpReceiver", {"port": 7000}
    box.run(
        "import", "--isolated", box.channel("out", destination=sender), box.channel("in", listener)
    )
    exported = box.output("export", "--channel", "out")
    box.serve(options=["--deploy-all"])
    ehr = "endpoints", "--address", "ehr.invalid:80"
    box.send("out", b"1")
    box.wait_for("out", sent=1)
    box.run(*ehr, "--simulate", "down")
    box.send("out", b"2")
    until(lambda: box.json(*ehr)[0]["waiting"] == 1, "the queue")

    target = next(row["here"] for row in box.json("endpoints") if row["kind"] == "listener")
    assert b"--send-waiting" in box.run(*ehr, "--redirect", target, code=1).stderr
    box.run(*ehr, "--redirect", target, "--send-waiting")
    box.wait_for("in", received=1)
    expect(box.output("export", "--channel", "out"), exported)


if __name__ == "__main__":
    if "MILLRACE_ONLY_LOOPBACK" in os.environ:
        sys.exit(main(__doc__))
    unshare = [
        "unshare",
        "--map-root-user",
        "--net",
        "sh",
        "-ec",
        'ip link set lo up; exec "$@"',
        "-",
    ]
    os.environ.update(MILLRACE_ONLY_LOOPBACK="1", PATH=os.environ["PATH"] + ":/usr/sbin")
    if (
        not shutil.which("unshare")
        or subprocess.run([*unshare, "strace", "-o", os.devnull, "true"]).returncode
    ):
        sys.exit(77)
    os.execvp("unshare", [*unshare, sys.executable, *sys.argv])
