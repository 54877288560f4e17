# SPDX-License-Identifier: GPL-3.0-or-later
"""The attached window, and its user."""

import itertools
import os
import subprocess
import time

from driver import Window, until
from harness import program

SEARCHES = (
    "status:SENT testfamily",
    "outcome:delivered after:1h",
    "channel:documents",
    "channel:fhir panel",
)
# Places in the window. If they move, the event log will lack the ACTIONS.
CHANNELS, MESSAGES, SECOND_ROW = "31 52", "31 105", "130 155"
ACTIONS = "Search messages", "View messages"  # as the event log names them


class User:
    """Runs the UI on Xvfb, and operates it with xdotool."""

    def __init__(self, box):
        self.box, self.searches = box, itertools.cycle(SEARCHES)
        command = [program("Xvfb"), "-displayfd", "1", "-screen", "0", "1440x900x24", "-noreset"]
        server = box.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        box.callback(server.terminate)
        self.display = f":{int(server.stdout.readline())}"
        self.window = Window(box.binary, box.data, box.folder / "window", self.display)
        box.callback(self.window.kill)
        self.window.wait_for(box.engine)
        self.connections = self.window.connections(box.engine)
        self.do("search --sync --onlyvisible --name Millrace windowfocus --sync")
        until(self.open_messages, "the window to search", pause=1)

    def open_messages(self):
        """Returns whether the window has reacted. Until then, keys would go to another page."""
        self.do(f"mousemove {MESSAGES} click 1")
        return self.count_actions(0)["Search messages"]

    def browse(self):
        """Searches, which opens the first result, opens further ones, and goes to the Dashboard."""
        assert (
            self.window.connections(self.box.engine) == self.connections
        ), "the window was detached"
        self.do(f"mousemove {MESSAGES} click 1 sleep 1 key ctrl+l type", next(self.searches) + " ")
        self.do(
            f"key Return sleep 2 mousemove {SECOND_ROW} click 1 sleep 1 key --delay 1000 Down Down"
        )
        self.do(f"mousemove {CHANNELS} click 1 sleep 2")

    def count_actions(self, since):
        """Returns how often the event log has each of ACTIONS for the window since a time.time()."""
        events = self.box.json("events", "--since", time.strftime("%FT%TZ", time.gmtime(since)))
        process = str(self.window.process.pid)
        names = [each["name"] for each in events if each["attributes"].get("process") == process]
        return {name: names.count(name) for name in ACTIONS}

    def do(self, commands, *arguments):
        subprocess.run(
            [program("xdotool"), *commands.split(), *arguments],
            env=os.environ | {"DISPLAY": self.display},
            check=True,
            timeout=120,
        )
