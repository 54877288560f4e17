#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the OCI image in the file --millrace. Run it through packaging/check_release.sh.

No container engine takes part. umoci unpacks the image into --folder, and each container is that
root, read-only, in new mount and process namespaces, with the image's user, environment and command.
"""

import json
import os
import pathlib
import signal
import subprocess
import sys
import tarfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import postgres_server
from driver import Mllp, adt, reserve_port, until
from harness import QUEUED, check, expect, option_parser, run_checks

MOUNTS = """
    root=$1
    mount --bind -o ro "$root" "$root"
    mount -t proc proc "$root/proc"
    mount -t tmpfs tmpfs "$root/tmp"
    mount --rbind /dev "$root/dev"
    mount --bind "$2" "$root/mnt"
    mount --bind "$3" "$root$4"
    shift 4
    exec "$@"
"""


class Container:
    """Runs the image until it is healthy. The sandbox's workspace is its volume, and its folder /mnt."""

    def __init__(self, box, *options):
        self.config, self.root = box.options.config, box.options.folder / "bundle/rootfs"
        [volume] = self.config["Volumes"]
        owner = os.stat(f"{self.root}{volume}")  # A new volume gets the owner of its mount point.
        os.chown(box.data, owner.st_uid, owner.st_gid)
        self.process = subprocess.Popen(
            ["unshare", "--mount", "--pid", "--fork", "sh", "-ec", MOUNTS, "-"]
            + [self.root, box.folder, box.data, volume]
            + self.inside(*self.config["Entrypoint"], *self.config["Cmd"], *options),
            stdout=box.enter_context(open(box.folder / "container.log", "ab")),
            stderr=subprocess.STDOUT,
        )
        children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")
        self.pid = int(until(children.read_text, "the container"))
        box.callback(lambda: self.process.poll() is None and self.stop(signal.SIGKILL))
        until(self.is_healthy, "the health check")

    def inside(self, *command):
        chroot = ["chroot", "--userspec", self.config["User"], "--groups=", self.root]
        return [*chroot, "env", "-iC", self.config["WorkingDir"], *self.config["Env"], *command]

    def execute(self, *command, check=True):
        """Like `docker exec`."""
        enter = ["nsenter", "--target", str(self.pid), "--mount", "--pid"]
        return subprocess.run(enter + self.inside(*command), stdout=subprocess.PIPE, check=check)

    def is_healthy(self):
        assert self.process.poll() is None, f"the container exited with {self.process.returncode}"
        return self.execute(*self.config["Healthcheck"]["Test"][1:], check=False).returncode == 0

    def deploy(self, file):
        self.execute("millrace-server", "import", f"/mnt/{file.name}")
        self.execute("millrace-server", "deploy", "--channel", file.stem)

    def messages(self, channel):
        lines = self.execute("millrace-server", "messages", "--channel", channel).stdout
        return sorted(map(json.loads, lines.splitlines()), key=lambda each: each["messageId"])

    def statuses(self, channel):
        return [each["connectorMessages"][-1]["status"] for each in self.messages(channel)]

    def stop(self, number):
        os.kill(self.pid, number)
        return self.process.wait(60)


def listener(port):
    return "TCP Listener", "TcpReceiver", {"port": port, "responseVariable": "None"}


def relay_across_restarts(box, *options):
    source, target = reserve_port(), reserve_port()
    settings = {"remotePort": target, "ignoreResponse": True} | QUEUED
    container = Container(box, *options)
    assert int(container.execute("id", "-u").stdout) != 0
    container.deploy(
        box.channel("relay", listener(source), ("TCP Sender", "TcpDispatcher", settings))
    )
    sent = [adt(b"1"), adt(b"2")]
    for count, number in (1, signal.SIGTERM), (2, signal.SIGKILL):
        Mllp(source).socket.sendall(b"\x0b" + sent[count - 1] + b"\x1c\r")
        until(lambda: container.statuses("relay") == ["QUEUED"] * count, "the message to be queued")
        expect(container.stop(number) == 0, number == signal.SIGTERM)
        container = Container(box, *options)
        expect(container.statuses("relay"), ["QUEUED"] * count)

    container.deploy(box.channel("target", listener(target)))
    until(lambda: container.statuses("target") == ["SENT"] * 2, "the messages to arrive")
    sources = [each["connectorMessages"][0] for each in container.messages("target")]
    expect([each["content"]["raw"]["text"].encode() for each in sources], sent)
    expect(container.statuses("relay"), ["SENT"] * 2)


@check
def queue_survives_restarts(box):
    relay_across_restarts(box)


@check
def queue_survives_restarts_in_postgresql(box):
    server = postgres_server.Server(box.folder)
    server.start()
    box.callback(server.stop)
    relay_across_restarts(box, "--database", "postgresql://millrace@/postgres?host=/mnt/server")


@check
def image_has_java_and_weasyprint(box):
    container = Container(box)
    settings = {"host": "/tmp", "outputPattern": "document", "template": "<p>Text</p>"}
    writer = "Document Writer", "DocumentDispatcher", settings
    step = "java.lang.management.ManagementFactory.getRuntimeMXBean().getVmName();"
    container.deploy(box.channel("writer", destination=writer, step=step))
    container.execute("millrace-server", "send", "--channel", "writer", "/etc/debian_version")
    expect(container.statuses("writer"), ["SENT"])
    assert container.execute("cat", "/tmp/document").stdout.startswith(b"%PDF")


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--folder", required=True, type=pathlib.Path)
    options = parser.parse_args()
    layout = options.folder / "layout"
    with tarfile.open(options.millrace) as file:
        file.extractall(layout)
    [docker] = json.loads((layout / "manifest.json").read_text())
    options.config = json.loads((layout / docker["Config"]).read_text())["config"]
    image = f"{layout}:{docker['RepoTags'][0].split(':')[1]}"
    subprocess.run(["umoci", "unpack", "--image", image, options.folder / "bundle"], check=True)
    return run_checks(options)


if __name__ == "__main__":
    sys.exit(main())
