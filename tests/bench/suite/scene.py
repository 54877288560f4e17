# SPDX-License-Identifier: GPL-3.0-or-later
"""What a workload is made of, and how it is timed."""

import contextlib
import dataclasses
import os
import pathlib
import random
import re
import statistics
import subprocess
import tempfile
import time

from harness import Sandbox

GROWTH = 10  # from the usual size to the large one
MOST_RUNS = 9
ENOUGH_SECONDS = 1.5  # of runs, after which no further one starts


@dataclasses.dataclass
class Row:
    name: str
    title: str
    in_oie: bool


def row(name, title, in_oie=False):
    """Marks a method of a Scene that does something once inside timed(), and checks the result."""

    def mark(method):
        method.row = Row(name, title, in_oie)
        return method

    return mark


def cpu_seconds(pid):
    return time.clock_gettime(~pid << 3 | 2)  # The process's CPU clock is finer than /proc.


def peak_megabytes(pid):
    """Returns 0 for a process that has ended."""
    found = re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) / 1024 if found else 0


class Scene(Sandbox):
    """Channels, peers and inputs of one size, on Millrace or on OIE, which several rows can share.

    A subclass has set_up() and its rows. `usual` is the smaller size, and `unit` says what it
    counts, with {} for the number. `table` names the table that shows the rows.
    """

    usual, unit, table = 0, "", ""

    def __init__(self, options, size, oie=None):
        super().__init__(options)
        self.size, self.oie, self.chance = size, oie, random.Random(options.seed)
        self._figures = {}

    @classmethod
    def rows(cls):
        """Returns the methods that are rows, in the order of their definition."""
        return [each for each in vars(cls).values() if hasattr(each, "row")]

    def set_up(self):
        raise NotImplementedError

    def deploy(self, *files):
        if not self.oie:
            self.serve(*files)
        for file in files if self.oie else ():
            self.enter_context(self.oie.deployed(file))

    def stop_engine(self):
        if self.engine:
            self.engine.stop()
        self.engine = None

    @contextlib.contextmanager
    def timed(self):
        """Measures the engine, if one runs, and the programs that execute() starts.

        Yields the figures, in which the block may replace the seconds.
        """
        pid = self.oie.pid if self.oie else self.engine and self.engine.process.pid
        self._figures = figures = {"cpu": 0, "peak": 0}
        if pid and not self.oie:
            pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")  # Resets the peak.
        compiled = self.oie and self.oie.compiler_seconds()
        cpu, start = pid and cpu_seconds(pid), time.monotonic()
        yield figures
        figures.setdefault("seconds", time.monotonic() - start)
        if pid:
            figures["cpu"] += cpu_seconds(pid) - cpu
            figures["peak"] += peak_megabytes(pid)
        if self.oie:
            figures["compiling"] = max(0, self.oie.compiler_seconds() - compiled)

    def execute(self, command, code=0, **options):
        """Runs a program whose CPU time and memory count, and returns its standard output."""
        with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
            process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors, **options
            )
            # The peak that wait4() reports would include that of this process.
            peak = 0
            while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
                peak = max(peak, peak_megabytes(process.pid))
                time.sleep(0.002)
            process.returncode = os.waitstatus_to_exitcode(ended[1])
            self._figures["cpu"] += ended[2].ru_utime + ended[2].ru_stime
            self._figures["peak"] += peak
            output.seek(0)
            errors.seek(0)
            assert process.returncode == code, (command, errors.read(600), output.read(600))
            return output.read()

    def time_command(self, *words, code=0):
        """Times a command on the workspace, and returns its standard output."""
        with self.timed():
            return self.execute(self.command(*words), code)

    def measure(self, method, warm_up):
        """Runs a row for `warm_up` seconds, and returns the medians of the next runs."""
        deadline = time.monotonic() + warm_up
        while time.monotonic() < deadline:
            method(self)
        runs, deadline = [], time.monotonic() + ENOUGH_SECONDS
        while not runs or (len(runs) < MOST_RUNS and time.monotonic() < deadline):
            method(self)
            runs.append(self._figures)
        medians = {name: statistics.median(run[name] for run in runs) for name in runs[0]}
        return medians | {"runs": len(runs)}
