#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells how many of a folder's channel files a built millrace imports, deploys, and exports as they came.

    census.py --millrace BIN FOLDER [--json FILE]

Every *.xml below FOLDER that holds a channel (alone, in a group or in a backup) gets a fresh data folder and its own `millrace serve`.
A file counts where all its channels do. Round trip: the export equals the <channel> as canonical XML, but for indentation
and the order within sets. A reason is the first that millrace met; there may be more behind it.
Prints the reasons by count of files, the figures of each subfolder, and closes with 'N files, N import, N deploy, N round-trip'.
Windows paths are mapped to local folders, as the import suggests. Without --send, no message is sent: that a channel deploys does not say that its scripts run.

Other people's channels call real hosts, delete the files they read and run commands. So all runs in Linux namespaces of its own: no
network but loopback, all files read-only but a scratch folder, no process left behind, and as `nobody` where root started it.
Where that can't be had, nothing is run (exit 2). Needs Linux 5.12 and util-linux; standard library only.
"""

import argparse
import base64
import collections
import ctypes
import fcntl
import json
import os
import pathlib
import re
import select
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree as ET

STAGES = ["import", "deploy", "round-trip"]
SETS = {
    "channelIds",
    "enabledChannelIds",
    "disabledChannelIds",
    "dependentIds",
    "dependencyIds",
    "delegate",
}  # their order is chance
SAMPLES = {
    "HL7V2": b"MSH|^~\\&|A|B|C|D|20260101120000||ADT^A01|1|P|2.5\rPID|1||7||Doe^Jane||19800229|F\r",
    "XML": b"<a><b>1</b></a>",
    "JSON": b'{"a":1}',
    "DELIMITED": b"a,b,c\n",
}
NOBODY = 65534
TIMEOUT = 30
CONTROL_CHARACTER = re.compile(
    rb"&#(x0*(?:[0-8bcef]|1[0-9a-f]));", re.I
)  # the reference writes them, XML 1.0 forbids them


def refuse(why):
    print(
        f"census.py: nothing was run, since channels can't be isolated here: {why}", file=sys.stderr
    )
    sys.exit(2)


def run_isolated(details):
    """Starts this program anew, as the first process of new namespaces."""
    unshare = ["unshare", "--net", "--ipc", "--pid", "--kill-child", "--mount-proc"] + (
        ["--map-root-user"] if os.getuid() else []
    )
    if not shutil.which("unshare") or subprocess.run([*unshare, "true"]).returncode:
        refuse("unshare is missing or not permitted")
    with tempfile.TemporaryDirectory(prefix="census-") as scratch:
        inside = [
            "--inside",
            scratch,
            str(os.getuid()),
            os.readlink("/proc/self/ns/net"),
            str(details.fileno()),
        ]
        return subprocess.run(
            [*unshare, sys.executable, __file__, *sys.argv[1:], *inside],
            pass_fds=[details.fileno()],
        ).returncode


def seal(scratch, outer_network):
    if os.getpid() != 1 or os.readlink("/proc/self/ns/net") == outer_network:
        refuse("these are no new namespaces")
    with socket.socket() as s:
        fcntl.ioctl(s, 0x8914, struct.pack("16sH22x", b"lo", 1))  # SIOCSIFFLAGS, IFF_UP
    for name, value in [
        ("ip_nonlocal_bind", "1"),
        ("ip_unprivileged_port_start", "0"),
    ]:  # listeners name their own machine's addresses
        pathlib.Path("/proc/sys/net/ipv4", name).write_text(value)
    libc = ctypes.CDLL(None, use_errno=True)
    read_only = struct.pack("4Q", 1, 0, 0, 0)
    if libc.syscall(
        442, -100, b"/", 0x8000, read_only, ctypes.c_size_t(len(read_only))
    ) or libc.mount(  # mount_setattr, AT_FDCWD, AT_RECURSIVE
        b"tmpfs", os.fsencode(scratch), b"tmpfs", ctypes.c_ulong(0), b"size=1g"
    ):
        refuse("mounting: " + os.strerror(ctypes.get_errno()))


class Millrace:
    """An engine on an empty workspace."""

    def __init__(self, binary, home, as_nobody, isolated):
        self.isolated = isolated
        os.chmod(home, 0o777)
        user = [f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"] if as_nobody else []
        self.command = ["setpriv", "--no-new-privs", "--bounding-set=-all", *user, binary]
        self.home = pathlib.Path(home)
        self.options = {
            "cwd": home,
            "env": {"HOME": home, "TMPDIR": home, "LANG": "C.UTF-8", "PATH": os.defpath},
            "stdin": subprocess.DEVNULL,
        }

    def __enter__(self):
        if self.isolated:
            (self.home / "first.properties").write_text("census=1")
            done, _, said = self.cli("import", "--isolated", "first.properties")
            if not done:
                sys.exit(f"census.py: no isolated workspace: {said}")
        self.process = subprocess.Popen(
            [*self.command, "serve", "--data-dir", "workspace"],
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            **self.options,
        )
        if (
            not select.select([self.process.stdout], [], [], TIMEOUT)[0]
            or self.process.stdout.readline().strip() != b"ready"
        ):
            sys.exit(f"census.py: `{' '.join(self.command)} serve` did not get ready")
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()

    def cli(self, verb, *args):
        """(whether it was done, stdout, the lines of stderr)"""
        try:
            r = subprocess.run(
                [*self.command, verb, "--data-dir", "workspace", *args],
                capture_output=True,
                timeout=TIMEOUT,
                **self.options,
            )
        except subprocess.TimeoutExpired:
            return False, b"", [f"no answer within {TIMEOUT} s"]
        return r.returncode == 0, r.stdout, r.stderr.decode(errors="replace").splitlines()


def channels_in(xml):
    try:
        root = ET.fromstring(CONTROL_CHARACTER.sub(lambda m: b"[%d]" % int(m[1][1:], 16), xml))
    except ET.ParseError:
        return []
    return [e for e in root.iter() if e.find("sourceConnector") is not None]


def children(element):
    return sorted(element, key=lambda e: e.text or "") if element.tag in SETS else list(element)


def differences(a, b, path=""):
    path += "/" + a.tag
    if a.attrib != b.attrib:
        yield f"attributes of {path}"
    if [e.tag for e in children(a)] != [e.tag for e in children(b)]:
        yield f"children of {path}"
    elif len(a):
        for x, y in zip(children(a), children(b)):
            yield from differences(x, y, path)
    elif (a.text or "") != (b.text or ""):
        yield f"text of {path}"


def send_sample(engine, name, channel):
    """Sends the channel's inbound template or a sample, and returns why it did not finish."""
    transformer = channel.find("sourceConnector/transformer")
    text = transformer.findtext("inboundTemplate", "").encode()
    if transformer.find("inboundTemplate[@encoding='base64']") is not None:
        text = base64.b64decode(text)
    sample = SAMPLES.get(transformer.findtext("inboundDataType"), SAMPLES["HL7V2"])
    (engine.home / "sample").write_bytes(text.strip() or sample)
    engine.cli("start", "--channel", name)  # Its initial state may be Stopped.
    said = engine.cli("send", "--channel", name, "sample")[2]

    for _ in range(10):  # A queue sends after the command has returned.
        stored = [
            json.loads(line) for line in engine.cli("messages", "--channel", name)[1].splitlines()
        ]
        statuses = {row["status"] for each in stored for row in each["connectorMessages"]}
        unfinished = statuses - {"TRANSFORMED", "FILTERED", "SENT"}
        if not unfinished or "ERROR" in unfinished:
            break
        time.sleep(0.1)
    return sorted(unfinished) if stored else said or ["nothing was stored"]


def examine(engine, xml):
    """What stands against each stage: [] where it passed, None where it was not reached."""
    (engine.home / "channel.xml").write_bytes(xml)
    done, _, said = engine.cli("import", "channel.xml")
    channels = channels_in(xml)
    names = [c.findtext("name", "").strip() for c in channels]
    exports = (
        [
            channels_in(engine.cli("export", "--with-secrets", "--channel", name)[1])
            for name in names
        ]
        if done
        else []
    )
    if not exports or not all(exports):
        return dict.fromkeys(STAGES) | {"import": said or ["no channel came of it"]}
    result = {
        "import": [],
        "deploy": [],
        "message": [],
        "round-trip": [d for c, e in zip(channels, exports) for d in differences(c, e[0])],
    }
    # The import prints a command that maps Windows paths, which a user would run next.
    for mapping in re.findall(r"--map '([^']*)'", "\n".join(said)):
        engine.cli("endpoints", "--map", mapping)
    for line in engine.cli("consent")[1].splitlines():  # The namespaces contain such code.
        engine.cli("consent", "--give", json.loads(line)["name"])
    for name, channel in zip(names, channels):
        done, _, said = engine.cli("deploy", "--channel", name, "--enable")
        if done:
            if "message" in STAGES:
                result["message"] += send_sample(engine, name, channel)
            engine.cli("undeploy", "--channel", name)  # the next one may want its port
        else:
            result["deploy"] += said or ["no reason was given"]
    if result["deploy"]:
        result["message"] = None
    return result


def reason(line):
    """The line without the names and numbers of one file."""
    if version := re.search(r"is of version (\d+\.\d+)", line):
        return "version " + version[1]
    line = re.sub(r'^millrace: (channel.xml: )?(Channel ".*?" was not deployed\. )?', "", line)
    line = re.sub(
        r'^(Response of )?(Source|Destination \d+ ".*?")(, \w+ data type)?[:,]? ', "", line
    )
    return (
        ""
        if line.startswith((" ", "ERROR SOURCE"))
        else re.sub(r"\b(step|rule|line) \d+( '.*?')?", r"\1", line)[:160]
    )


def figures(results):
    return ", ".join(
        [f"{len(results)} files"]
        + [f"{sum(r[stage] == [] for r in results)} {stage}" for stage in STAGES]
    )


def report(results):
    for stage in STAGES:
        counts = collections.Counter(
            text
            for r in results.values()
            for text in {reason(line) for line in r[stage] or []}
            if text
        )
        for text, count in sorted(counts.items(), key=lambda item: (-item[1], item[0])):
            print(f"{count:5} {stage}: {text}")
    for folder in sorted({name.split("/")[0] for name in results if "/" in name}):
        print(
            f"{folder}: {figures([r for name, r in results.items() if name.startswith(folder + '/')])}"
        )
    print(figures(results.values()))


def main():
    p = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    p.add_argument("--millrace", required=True, type=os.path.abspath)
    p.add_argument(
        "--json", default=os.devnull, help="write there what was said of each file, in full"
    )
    p.add_argument("--isolated", action="store_true", help="use isolated workspaces")
    p.add_argument("--send", action="store_true", help="also count those that finish a message")
    p.add_argument("--inside", nargs=4, help=argparse.SUPPRESS)
    p.add_argument("folder", type=pathlib.Path)
    a = p.parse_args()
    if a.send:
        STAGES.append("message")
    if not a.folder.is_dir():
        p.error(f"{a.folder} is no folder")
    if not a.inside:
        with open(a.json, "w") as details:
            return run_isolated(details)
    scratch, uid, outer_network, details = a.inside
    try:
        seal(scratch, outer_network)
    except OSError as e:
        refuse(e)
    os.umask(0o022)
    binary = shutil.copy(a.millrace, scratch)  # where `nobody` can reach it
    shutil.copy(pathlib.Path(a.millrace).with_name("millrace-render"), scratch)
    results = {}
    for file in sorted(f for f in a.folder.rglob("*.xml") if f.is_file()):
        xml = file.read_bytes()
        if b"<sourceConnector" in xml:
            with (
                tempfile.TemporaryDirectory(dir=scratch) as home,
                Millrace(binary, home, uid == "0", a.isolated) as engine,
            ):
                results[str(file.relative_to(a.folder))] = examine(engine, xml)
    with open(int(details), "w") as out:
        json.dump(results, out, indent=1)
    report(results)
    return 0


if __name__ == "__main__":
    sys.exit(main())
