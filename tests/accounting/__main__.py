# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that senders, peers and Millrace agree on what became of each message; see tests/accounting/README.md."""

import argparse
import collections
import concurrent.futures
import contextlib
import functools
import multiprocessing
import os
import pathlib
import pprint
import shutil
import subprocess
import sys
import tempfile

from driver import NIGHTLY, Tally
from postgres_server import Server, programs

from .generator import Generator
from .model import Rule
from .queue_trial import QueueTrial, QueueWorkspace, queue_scenario
from .repair_scenario import RepairWorkspace, repair_scenario
from .repair_trial import RepairTrial
from .report_scenario import ReportWorkspace, report_scenario
from .report_trial import ReportTrial
from .trial import Trial
from .way_scenario import WayWorkspace, way_scenario
from .way_trial import WayTrial
from .workspace import Workspace


def seed_list(text):
    ranges = [part.split("-") for part in text.split(",")]
    return [seed for ends in ranges for seed in range(int(ends[0]), int(ends[-1]) + 1)]


def parse_options():
    parser = argparse.ArgumentParser(prog="python3 -m tests.accounting", description=__doc__)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument(
        "--shim", required=True, type=os.path.abspath, help="the path of libdisk_shim.so"
    )
    parser.add_argument(
        "--seeds", required=True, type=seed_list, help="such as 7, 1-500 or 3,10-12"
    )
    parser.add_argument(
        "--nightly-seeds", type=seed_list, help="replaces --seeds if MILLRACE_NIGHTLY is 1"
    )
    parser.add_argument(
        "--repairs",
        nargs="?",
        const="all",
        choices=["site", "ways", "reports", "all"],
        help="play operators who repair, instead of faults",
    )
    parser.add_argument(
        "--queues", action="store_true", help="play a queue that gives up and backs off"
    )
    parser.add_argument(
        "--postgres",
        action="store_true",
        dest="only_postgres",
        help="use PostgreSQL for every seed",
    )
    parser.add_argument("--jobs", type=int, default=4, help="how many seeds run at once")
    parser.add_argument(
        "--patience",
        type=float,
        default=30,
        help="how many seconds health and counters may lag behind",
    )
    parser.add_argument(
        "--examples", type=int, default=3, help="how many findings to print for each rule"
    )
    parser.add_argument(
        "--keep",
        type=pathlib.Path,
        help="a folder for the scenarios and workspaces of failed seeds",
    )
    return parser.parse_args()


@contextlib.contextmanager
def postgres_server():
    """Yields the folder of its socket."""
    with tempfile.TemporaryDirectory(prefix="mr-pg-") as top:
        server = Server(pathlib.Path(top))
        server.start()
        try:
            yield server.home
        finally:
            server.stop()


def needs_postgres(options, seed):
    if options.queues:
        return queue_scenario(seed, options.only_postgres).on_postgres
    if options.repairs:
        return options.only_postgres
    return Generator(seed, options.only_postgres).scenario().on_postgres


def trials_of(options, seed):
    """Yields each trial with a name for its folder."""
    arguments = seed, options.only_postgres
    if options.queues:
        yield f"{seed}", QueueTrial(QueueWorkspace(queue_scenario(*arguments), options), seed)
    elif not options.repairs:
        yield f"{seed}", Trial(Workspace(Generator(*arguments).scenario(), options))

    if options.repairs in ("site", "all"):
        workspace = RepairWorkspace(repair_scenario(*arguments), options)
        yield f"{seed}-site", RepairTrial(workspace, seed)
    if options.repairs in ("ways", "all"):
        yield f"{seed}-ways", WayTrial(WayWorkspace(way_scenario(*arguments), options), seed)
    if options.repairs in ("reports", "all"):
        workspace = ReportWorkspace(report_scenario(*arguments), options)
        yield f"{seed}-reports", ReportTrial(workspace, seed)


def run_seed(options, seed):
    """Returns the findings."""
    return [each for named in trials_of(options, seed) for each in run_trial(options, *named)]


def run_trial(options, name, trial):
    with trial.workspace as workspace:
        try:
            trial.run()
        except (AssertionError, OSError, RuntimeError, subprocess.SubprocessError) as error:
            trial.findings.append((Rule.PROGRESS, f"{type(error).__name__}: {error}"))
        except Exception as error:
            raise RuntimeError(f"the test itself failed on seed {name}") from error
        if trial.findings and options.keep:
            workspace.kill()
            kept = options.keep / name
            shutil.rmtree(kept, ignore_errors=True)
            shutil.copytree(
                workspace.top, kept, ignore=shutil.ignore_patterns("*.reserve", "*.sock")
            )
            (kept / "scenario.txt").write_text(pprint.pformat(workspace.scenario, width=160))
            lines = [f"{rule.name}: {text}\n" for rule, text in trial.findings]
            (kept / "findings.txt").write_text("".join(lines))
        return trial.findings


def print_findings(by_rule, examples):
    for rule in filter(by_rule.get, Rule):
        seeds = dict.fromkeys(str(seed) for seed, _ in by_rule[rule])
        print(
            f"\n{rule.name}: {rule.value}\n  violated {len(by_rule[rule])} times; --seeds {','.join(seeds)}"
        )
        for seed, text in by_rule[rule][:examples]:
            print(f"  seed {seed}: {text}")


def main():
    options, tally, by_rule = parse_options(), Tally(), collections.defaultdict(list)
    with contextlib.ExitStack() as stack:
        seeds = (NIGHTLY and options.nightly_seeds) or options.seeds
        needing_postgres = [seed for seed in seeds if needs_postgres(options, seed)]
        if needing_postgres and programs():
            options.postgres = stack.enter_context(postgres_server())
        elif needing_postgres:
            print(f"skipping the seeds {needing_postgres}: no PostgreSQL server is installed")
            seeds = [seed for seed in seeds if seed not in needing_postgres]
        # The workers of a fork server do not import a package's __main__, which has run_seed().
        fork = multiprocessing.get_context("fork")
        pool = stack.enter_context(concurrent.futures.ProcessPoolExecutor(options.jobs, fork))
        for seed, findings in zip(seeds, pool.map(functools.partial(run_seed, options), seeds)):
            tally.add(not findings)
            print(
                "FAIL" if findings else "ok  ",
                "seed",
                seed,
                *sorted({rule.name for rule, _ in findings}),
                flush=True,
            )
            for rule, text in findings:
                by_rule[rule].append((seed, text))
    print_findings(by_rule, options.examples)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
