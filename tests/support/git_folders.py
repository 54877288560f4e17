# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs git, and builds a small project for the tests of linked folders."""

import copy
import json
import os
import subprocess
import xml.etree.ElementTree as ET

from driver import until
from harness import with_choices
from import_sandbox import ImportSandbox, libraries

STEPS = "sourceConnector/transformer/elements"
TEMPLATE = "code-templates/units/code.js"


def git(folder, *args, check=True):
    """Runs git with the line ending conversion that is usual on Windows."""
    settings = ["core.autocrlf=true", "user.name=Test", "user.email=test@example.org"]
    settings += ["init.defaultBranch=main", "pull.rebase=false"]
    return subprocess.run(
        ["git", *(word for each in settings for word in ("-c", each)), "-C", folder, *args],
        env={**os.environ, "GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull},
        check=check,
        capture_output=True,
        text=True,
    ).stdout


def commit(folder):
    git(folder, "init")
    git(folder, "add", "--all")
    git(folder, "commit", "--allow-empty", "-m", "Change")


def dose(unit):
    return f"function dose(x) {{ return x + ' {unit}'; }}"


class GitSandbox(ImportSandbox):
    """A workspace with a folder for git. Its channels have a queue, and use the function dose()."""

    def __init__(self, options):
        super().__init__(options)
        self.repo = self.folder / "repo"

    def channel_xml(self, name, steps, **connectors):
        """Returns a channel with a JavaScript step for each pair of a name and a script."""
        queue = {"destinationConnectors//queueEnabled": True}
        channel = ET.parse(self.channel(name, settings=queue, **connectors)).getroot()
        elements = channel.find(STEPS)
        model = elements[0]
        elements.clear()
        for number, (title, script) in enumerate(steps):
            step = copy.deepcopy(model)
            for key, text in ("name", title), ("sequenceNumber", str(number)), ("script", script):
                step.find(key).text = text
            elements.append(step)
        return ET.tostring(channel, encoding="unicode")

    def create(self, *channels):
        """Imports the channels and dose() in mg, links the folder and commits it."""
        for_all = "<includeNewChannels>true</includeNewChannels>"
        code = libraries("units", dose("mg"), "SOURCE_FILTER_TRANSFORMER", extra=for_all)
        backup = f"<serverConfiguration><channels>{''.join(channels)}</channels>{code}</serverConfiguration>"
        self.imports(backup.replace(">", ' version="4.5.2">', 1), "--accept", "all")
        self.run("folder", "--link", self.repo)
        commit(self.repo)

    def colleague(self):
        """Returns another workspace, which is linked to a clone and trusts it."""
        other = self.enter_context(GitSandbox(self.options))
        git(other.folder, "clone", self.repo, "repo")
        other.attempt("folder", "--link", other.repo)
        other.run("folder", "--trust")
        return other

    def run_in(self, folder, *arguments, code=0):
        """Like run(), but in `folder` and without a workspace."""
        done = subprocess.run(
            [self.binary, *with_choices([*map(str, arguments)])],
            cwd=folder,
            env={**os.environ, "MILLRACE_DATA_DIR": str(self.folder / "no workspace")},
            capture_output=True,
            text=True,
            timeout=60,
        )
        assert done.returncode == code, done
        return done

    def attempt(self, *arguments):
        """Like run(), for a command that may fail."""
        return subprocess.run(self.command(*arguments), capture_output=True, text=True, timeout=120)

    def step_file(self, channel, name):
        return self.repo / "channels" / channel / "source" / "transformer" / f"{name}.js"

    def messages(self, channel, *options):
        return self.json("messages", "--channel", channel, *options)

    def result(self, channel, content=">"):
        """Sends a message, and returns what the source made of it."""
        sent = json.loads(self.run("send", "--channel", channel, "-", stdin=content).stdout)
        (message,) = self.messages(channel, "--id", sent["messageId"])
        return message["connectorMessages"][0]["content"]["encoded"]["text"]

    def wait_until_sent(self, channel, count):
        until(
            lambda: self.engine.statistics(channel)["sent"] == count, f"{count} sent in {channel}"
        )
