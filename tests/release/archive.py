#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the relocatable archive in another system. Run it through packaging/check_release.sh.

The program --millrace runs inside the folder --root, as an ordinary user. Its peers and displays run
outside, so that the system needs no packages for them. A check's name begins with what it needs.
"""

import base64
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import dicom_wire as wire
import postgres_server
from certificates import Authority
from driver import StartupError, until
from harness import Sandbox, check, expect, option_parser, run_checks
from scripted_peers import Http, Peer, http_sender, reply

USER = 1000
VARIABLES = ["HOME", "LANG", "PATH", "TZ", "DISPLAY", "WAYLAND_DISPLAY", "XDG_RUNTIME_DIR"]


class RootSandbox(Sandbox):
    """Its folder has the same path inside the other system."""

    def __init__(self, options):
        super().__init__(options)
        self.root, self.binary = options.root, self.folder / "millrace"
        for folder in self.folder, self.data:
            os.chown(folder, USER, USER)
        for name in VARIABLES:
            os.environ.pop(name, None)
        os.environ.update(HOME=str(self.folder), LANG="C.UTF-8", PATH="/usr/sbin:/usr/bin:/bin")
        variables = " ".join(f'${{{name}:+"{name}=${name}"}}' for name in VARIABLES)
        self.binary.write_text(
            f"#!/bin/sh\nexec chroot --userspec={USER}:{USER} --groups={USER} "
            f'{shlex.quote(self.root)} env -i {variables} {shlex.quote(options.millrace)} "$@"\n'
        )
        self.binary.chmod(0o755)

    def start(self, name, command, **options):
        """Starts a program that logs to a file, and that is killed when the sandbox closes."""
        log = self.enter_context(open(self.folder / f"{name}.log", "wb"))
        process = subprocess.Popen(
            command, **{"stdout": log, "stderr": log, "start_new_session": True} | options
        )
        self.callback(self.stop_peer, process)
        return process

    def deliver(self, channel, content=b"x"):
        """Sends a message, and returns the destination's result."""
        self.run("send", "--channel", channel, "-", stdin=content)
        connectors = self.engine.messages(channel)[-1]["connectorMessages"]
        assert len(connectors) > 1, connectors
        return connectors[1]

    def evaluate(self, expression, content=b"x", java="built-in"):
        """Returns the text of an expression in a transformer."""
        self.serve(self.channel("script", step=f"msg = String({expression});"))
        self.run("java", "--channel", "script", "--mode", java)
        self.run("deploy", "--channel", "script")
        return self.deliver("script", content)["content"]["raw"]["text"]

    def write_document(self, kind):
        """Returns the file that a Document Writer makes."""
        settings = {
            "host": self.folder,
            "outputPattern": "document",
            "documentType": kind,
            "template": "<p>Zoë</p>",
        }
        writer = ("Document Writer", "DocumentDispatcher", settings)
        self.serve(self.channel("writer", destination=writer))
        expect(self.deliver("writer")["status"], "SENT")
        return (self.folder / "document").read_bytes()


def xdotool(*arguments):
    return subprocess.run(["xdotool", *arguments], capture_output=True, text=True).stdout.split()


@check
def bare_window_runs_the_first_example(box):
    # Without -noreset, each poll of xdotool would restart the server, which drops a connecting window.
    xvfb = ["Xvfb", "-noreset", "-displayfd", "1", "-screen", "0", "1280x720x24"]
    server = box.start("xvfb", xvfb, stdout=subprocess.PIPE)
    os.environ["DISPLAY"] = ":" + server.stdout.readline().decode().strip()
    box.start("window", box.command())
    window = until(lambda: xdotool("search", "--onlyvisible", "--name", "Millrace"), "the window")
    until(lambda: box.run("status", code=None).returncode == 0, "the engine")
    xdotool("windowfocus", "--sync", window[0])
    xdotool("key", "space")  # On the start page, the first example has the focus.

    def received():
        return [row["statistics"]["received"] for row in box.json("status")[0]["channels"]]

    until(lambda: len(received()) == 2 and max(received()) == 5, "five messages", 30)
    expect([row["statistics"]["error"] for row in box.json("status")[0]["channels"]], [0, 0])


@check
def bare_window_opens_on_wayland(box):
    runtime = box.folder / "runtime"
    runtime.mkdir(mode=0o700)
    os.environ["XDG_RUNTIME_DIR"] = str(runtime)
    box.start(
        "weston",
        ["weston", "--backend=headless-backend.so", "--socket=wayland", "--logger-scopes=proto"],
    )
    until((runtime / "wayland").exists, "Weston")
    for path in runtime, runtime / "wayland":
        os.chown(path, USER, USER)
    os.environ["WAYLAND_DISPLAY"] = "wayland"
    box.start("window", box.command())

    def has_painted():
        requests = (box.folder / "weston.log").read_text(errors="replace")
        return ".attach(" in requests.partition('.set_app_id("millrace')[2]

    until(has_painted, "the window's first frame", 30)
    said = (box.folder / "window.log").read_text(errors="replace")
    assert "Failed to load client buffer integration" not in said, said


@check
def bare_https_trusts_only_the_authorities_of_the_system(box):
    trusted, other = Authority(box.folder, "trusted"), Authority(box.folder, "other")
    file = pathlib.Path(box.root + box.options.authorities)
    file.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(trusted.cert, file)
    box.callback(file.unlink)
    for authority, status in (trusted, "SENT"), (other, "ERROR"):
        peer = Peer(box, Http, reply(200))
        context = authority.issue("server").server_context()
        peer.socket = context.wrap_socket(peer.socket, server_side=True)
        sender = http_sender(peer, host=peer.url.replace("http:", "https:"))
        box.serve(box.channel(authority.name, destination=sender))
        result = box.deliver(authority.name)
        assert result["status"] == status, result
        expect(peer.received, [b"x"] if authority is trusted else [])


@check
def bare_system_has_time_zones(box):
    os.environ["TZ"] = "Asia/Kolkata"
    script = """[null, 'America/New_York', 'US/Pacific'].map(function (zone) {
        var format = new java.text.SimpleDateFormat('HH:mm');
        if (zone) format.setTimeZone(java.util.TimeZone.getTimeZone(zone));
        return format.format(new java.util.Date(0));
    }).concat(new Date(0).getTimezoneOffset())"""
    expect(box.evaluate(script), "05:30,19:00,16:00,-330")


@check
def bare_system_has_charsets(box):
    script = "['Shift_JIS', 'IBM037'].map(c => new java.lang.String([-126, -96], c)).join('')"
    expect(box.evaluate(script), b"\x82\xa0".decode("shift_jis") + b"\x82\xa0".decode("cp037"))


@check
def bare_system_reads_dicom(box):
    # Implicit VR needs the dictionary, and this character set a module of iconv.
    name = "Люкс^Анна "
    data = wire.elements({0x00080005: b"ISO_IR 144", 0x00100010: name.encode("iso8859_5")})
    script = "SerializerFactory.getSerializer('DICOM').toXML(connectorMessage.getRawData())"
    element = ET.fromstring(box.evaluate(script, base64.b64encode(data))).find("tag00100010")
    expect((element.get("vr"), element.text), ("PN", name.strip()))


@check
def bare_system_reads_old_key_stores(box):
    store = Authority(box.folder).issue("old").pkcs12("secret", "-legacy")
    os.chown(store, USER, USER)
    (box.folder / "password").write_text("secret")
    box.run("import-certificate", "--alias=old", "--password-file", box.folder / "password", store)


@check
def bare_system_keeps_messages_in_postgresql(box):
    server = postgres_server.Server(box.folder)
    server.start()
    box.callback(server.stop)
    url = f"postgresql://millrace@/postgres?host={server.home}"
    box.serve(box.channel("stored"), options=["--database", url])
    expect(box.deliver("stored")["status"], "SENT")


@check
def bare_system_has_smb(box):
    settings = {"scheme": "SMB", "host": "127.0.0.1/share", "outputPattern": "a", "template": "a"}
    box.serve(box.channel("smb", destination=("File Writer", "FileDispatcher", settings)))
    result = box.deliver("smb")  # There is no server, but the library has to find that out.
    assert "refused" in json.dumps(result), result


@check
def bare_system_writes_rtf(box):
    assert box.write_document("rtf").startswith(b"{\\rtf1")


@check
def bare_system_names_the_packages_for_pdf(box):
    try:
        box.write_document("pdf")
    except StartupError as error:
        assert "install weasyprint" in str(error), error
    else:
        raise AssertionError("the destination started")


def expect_clean_environment_in_children(box, java):
    script = """(function () {
        var process = java.lang.Runtime.getRuntime().exec('/usr/bin/env');
        var reader = new java.io.BufferedReader(new java.io.InputStreamReader(process.getInputStream()));
        var names = [];
        for (var line; (line = reader.readLine()) != null;) names.push(String(line).split('=')[0]);
        return JSON.stringify(names);
    })()"""
    os.environ["TZ"] = "Europe/Berlin"
    names = set(json.loads(box.evaluate(script, java=java))) - {"PWD"}  # The shell sets it.
    expect(names, {"HOME", "LANG", "PATH", "TZ"})


@check
def bare_children_inherit_nothing(box):
    expect_clean_environment_in_children(box, "built-in")


@check
def java_children_inherit_nothing(box):
    expect_clean_environment_in_children(box, "jvm")


@check
def java_comes_from_the_system(box):
    script = "java.lang.management.ManagementFactory.getRuntimeMXBean().getVmName()"
    assert "OpenJDK" in box.evaluate(script, java="jvm")


@check
def weasyprint_comes_from_the_system(box):
    assert box.write_document("pdf").startswith(b"%PDF")


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--root", required=True)
    parser.add_argument("--authorities", help="the system's file of certificate authorities")
    options = parser.parse_args()
    assert os.getppid() == 1, "the mounts need a namespace of their own"
    with tempfile.TemporaryDirectory(dir="/tmp") as shared:
        os.chmod(shared, 0o755)
        tempfile.tempdir = shared
        os.mkdir(options.root + shared)
        for path in shared, "/dev", "/proc":
            subprocess.run(["mount", "--rbind", path, options.root + path], check=True)
        return run_checks(options, RootSandbox)


if __name__ == "__main__":
    sys.exit(main())
