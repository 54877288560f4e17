#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates histories in which two workspaces edit, merge, switch branches, deploy and restart.

Each channel's output must be that of the commit that was last deployed, as read from git alone, and
every message that was queued must be sent in the end. One workspace trusts its folder.
"""

import collections
import json
import pathlib
import random
import re
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import NIGHTLY
from git_folders import TEMPLATE, GitSandbox, commit, dose, git
from harness import expect, option_parser

CHANNELS = ["lab", "ward"]


def step(number):
    return f"msg += dose({number}) + ';';"


class Developer:
    def __init__(self, box, rng, counts):
        self.box, self.repo, self.rng, self.counts = box, box.repo, rng, counts
        self.deployed = {}  # The expected output of each deployed channel.
        self.outputs = collections.defaultdict(list)
        self.other = None
        git(self.repo, "branch", "topic")
        box.serve()
        for channel in CHANNELS:
            self.deploy(channel)

    def committed(self, path):
        return git(self.repo, "show", f"HEAD:{path}")

    def steps(self, channel):
        """Returns the file and the number of each step in the current commit."""
        xml = self.committed(f"channels/{channel}/channel.xml")
        files = re.findall(r'millraceFile="(source/transformer/[^"]*)"', xml)
        files = [f"channels/{channel}/{file}" for file in files]
        return [(file, re.search(r"\d+", self.committed(file))[0]) for file in files]

    def output_of_commit(self, channel):
        unit = re.search(r"' (\w+)'", self.committed(TEMPLATE))[1]
        return ">" + "".join(f"{number} {unit};" for _, number in self.steps(channel))

    def present(self):
        return [name for name in CHANNELS if (self.repo / "channels" / name).exists()]

    def some_channel(self):
        return self.rng.choice(self.present())

    def number(self):
        return self.rng.randrange(10**6)

    def settle(self):
        """Follows the advice of the folder command, without giving up a message."""
        for issue in json.loads(self.box.attempt("folder").stdout)["issues"]:
            if issue["kind"] == "needs-review":
                self.box.attempt("folder", "--take", issue["item"])
            elif issue["kind"] == "deleted":
                assert (
                    "undelivered" in self.box.run("folder", "--take", issue["item"], code=1).stderr
                )
                self.box.attempt("folder", "--set-aside", issue["item"])
                self.deployed.pop(issue["name"], None)
                self.counts["set aside"] += 1
        self.box.run("folder")

    def edit_files(self):
        (self.repo / self.rng.choice(self.steps(self.some_channel()))[0]).write_text(
            step(self.number())
        )
        if self.rng.random() < 0.6:
            (self.repo / TEMPLATE).write_text(dose(f"u{self.number()}"))
        commit(self.repo)

    def insert_step_in_workspace(self):
        self.settle()
        channel = self.some_channel()
        numbers = [number for _, number in self.steps(channel)]
        numbers.insert(self.rng.randint(0, len(numbers)), self.number())
        self.box.imports(
            self.box.channel_xml(channel, [("", step(n)) for n in numbers]), "--replace"
        )
        self.box.run("folder")
        commit(self.repo)
        expect([number for _, number in self.steps(channel)], list(map(str, numbers)))

    def merge(self):
        git(self.repo, "pull", self.other.repo, self.rng.choice(["main", "topic"]), check=False)
        if not git(self.repo, "ls-files", "--unmerged"):
            self.counts["merges"] += 1
            return
        self.counts["conflicts"] += 1
        for channel in self.present():
            files = [*(self.repo / "channels" / channel).rglob("*.*"), self.repo / TEMPLATE]
            if any("<<<<<<<" in file.read_text() for file in files):
                self.box.run("deploy", "--channel", channel, code=1)
        git(self.repo, "merge", "--abort")

    def switch_branch(self):
        is_main = git(self.repo, "branch", "--show-current").strip() == "main"
        git(self.repo, "switch", "topic" if is_main else "main")
        if is_main and "ward" in self.present() and self.rng.random() < 0.5:
            shutil.rmtree(self.repo / "channels/ward")
            commit(self.repo)
        if self.rng.random() < 0.5:
            self.settle()

    def deploy(self, channel=None):
        channel = channel or self.some_channel()
        if self.box.attempt("deploy", "--channel", channel).returncode:
            self.counts["refusals"] += 1
            self.probe()
            self.settle()
            self.box.run("deploy", "--channel", channel)
        self.deployed[channel] = self.output_of_commit(channel)
        self.counts["deployments"] += 1
        self.probe(channel)

    def restart(self):
        self.box.attempt("folder")  # The engine would read the files within two seconds.
        if self.rng.random() < 0.5:
            self.box.kill()
        self.box.serve()
        self.counts["restarts"] += 1
        expect(
            {n for n, state in self.box.states().items() if state == "STARTED"}, set(self.deployed)
        )
        self.probe()

    def probe(self, *channels):
        """Leaves a message in each queue."""
        for channel in channels or self.deployed:
            self.box.run("stop", "--channel", channel, "--destination", "1")
            self.box.run("send", "--channel", channel, "-", stdin=">")
            self.outputs[channel].append(self.deployed[channel])

    def finish(self):
        git(
            self.repo,
            "switch",
            "--detach",
            git(self.repo, "rev-list", "--max-parents=0", "HEAD").strip(),
        )
        for channel in CHANNELS:
            self.deploy(channel)
            self.box.run("start", "--channel", channel, "--destination", "1")
            self.box.wait_until_sent(channel, len(self.outputs[channel]))
            stored = [each["connectorMessages"][1] for each in self.box.messages(channel)]
            expect(
                [(each["status"], each["content"]["encoded"]["text"]) for each in stored],
                [("SENT", text) for text in self.outputs[channel]],
            )
            self.counts["messages"] += len(stored)


def run_history(options, seed, counts):
    rng = random.Random(seed)
    with GitSandbox(options) as box:
        box.create(*(box.channel_xml(name, [("", step(n)) for n in range(3)]) for name in CHANNELS))
        pair = [Developer(each, rng, counts) for each in (box, box.colleague())]
        pair[0].other, pair[1].other = pair[1], pair[0]
        actions = [Developer.edit_files, Developer.insert_step_in_workspace, Developer.merge]
        actions += [Developer.switch_branch, Developer.deploy, Developer.restart]
        for action in rng.sample(actions * 3, len(actions) * 3):
            developer = rng.choice(pair)
            action(developer)
            expect(git(developer.repo, "status", "--porcelain"), "")
        for developer in pair:
            developer.finish()


def main():
    options = option_parser(__doc__, seeds=10 if NIGHTLY else 1, first=1).parse_args()
    counts = collections.Counter()
    for seed in range(options.first, options.first + options.seeds):
        print("seed", seed, flush=True)
        run_history(options, seed, counts)
    print(dict(counts))


if __name__ == "__main__":
    main()
