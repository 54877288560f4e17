# SPDX-License-Identifier: GPL-3.0-or-later
"""Times each feature at a usual size and at ten times that, and checks its output.

    python3 tests/bench/suite --millrace BIN [--oie URL] [--window BIN] [--json FILE] [ROW...]
    python3 tests/bench/suite --json FILE --write-docs
    python3 tests/bench/suite --oie URL --oie-warm-up SECONDS

Without names, all rows run; --list prints them. A row reports the median time, CPU time and peak
memory of up to nine runs. These include the engine and the command or window, but not the peers.
The exit code is 1 if an output is wrong.

--oie         Also runs the rows that it can in an Open Integration Engine on this machine (see
              bench_oie.py), each after --oie-warm-up seconds. Turns its usage statistics off.
              Without --millrace, this only warms it up with each row. Do that first: on two
              cores, a new JVM needs many minutes to compile OIE, and is far slower until then.
--window      The program bench_window_task. Without it, the rows of the window are left out.
--json        Adds the results to this file, so that single rows can be timed again.
--write-docs  Writes the tables of docs/reference/performance.md and README.md from that file.

The rows `database` and `dicom` need the packages postgresql and dcmtk.
"""

import argparse
import contextlib
import json
import os
import pathlib
import re
import subprocess
import sys
import time
import traceback

BENCH = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(BENCH), str(BENCH.parent / "support")]

import bench_idioms
import listeners
import readers
import sites
import stored
import tables
from bench_oie import Oie
from scene import GROWTH

SCENES = listeners.SCENES + readers.SCENES + stored.SCENES + sites.SCENES
IDIOMS = "idioms"
OWN_WARM_UP = 0.2  # seconds


def warm_up_oie(options):
    """Runs each workload, and prints how much of its CPU time the JVM still needs to compile."""
    for kind in SCENES:
        if methods := [method for method in kind.rows() if method.row.in_oie]:
            with kind(options, kind.usual, options.oie) as scene:
                scene.set_up()
                for method in methods:
                    figures = scene.measure(method, options.oie_warm_up)
                    share = figures["compiling"] / figures["cpu"]
                    print(
                        f"{method.row.name:17}{figures['seconds']:7.2f} s{share:6.0%}", flush=True
                    )


def time_scene(kind, methods, options, oie):
    """Yields the name, the size's name and the figures of each row."""
    for label, size in ("usual", kind.usual), ("large", GROWTH * kind.usual):
        warm_up = options.oie_warm_up if oie else OWN_WARM_UP
        with kind(options, size, oie) as scene:
            scene.set_up()
            for method in methods:
                yield method.row.name, label, scene.measure(method, warm_up * (label == "usual"))


def time_rows(kind, methods, options):
    """Returns the results of these rows of a scene."""
    results = {
        method.row.name: {"title": method.row.title, "table": kind.table}
        | {"size": kind.unit.format(f"{kind.usual:,}")}
        for method in methods
    }
    compared = [method for method in methods if method.row.in_oie and options.oie]
    for engine, chosen, oie in ("millrace", methods, None), ("oie", compared, options.oie):
        for name, label, figures in time_scene(kind, chosen, options, oie) if chosen else ():
            results[name].setdefault(engine, {})[label] = figures
    return results


def time_idioms(options):
    """Returns the microseconds of each idiom, as bench_idioms.py measures them."""
    settings = argparse.Namespace(**vars(options), only="", java="built-in")
    with contextlib.ExitStack() as stack:
        engines = {"millrace": (bench_idioms.start_millrace(stack, options.millrace, settings), 3)}
        if options.oie:
            engines["oie"] = bench_idioms.start_oie(stack, settings), 10
        runs = {name: [run() for _ in range(count)] for name, (run, count) in engines.items()}
    return {
        idiom: {name: bench_idioms.best(each, group, idiom) for name, each in runs.items()}
        for group, idioms in runs["millrace"][0].items()
        for idiom in idioms
    }


def describe_run(options):
    version = subprocess.check_output([options.millrace, "--version"], text=True)
    processor = re.search(r"model name\s*: (.*)", pathlib.Path("/proc/cpuinfo").read_text())
    return {
        "version": re.search(r"\d[\w.+-]*", version)[0],
        "processor": processor[1] if processor else os.uname().machine,
        "cores": len(os.sched_getaffinity(0)),
        "seed": options.seed,
    } | ({"oie": options.oie.version} if options.oie else {})


def selected_rows(kind, options):
    def is_wanted(name):
        needs_window = name.startswith(("window-", "attached-"))
        return name in options.rows if options.rows else options.window or not needs_window

    return [method for method in kind.rows() if is_wanted(method.row.name)]


def run(options, results):
    """Adds to `results`, and saves them after each scene. Returns the names of the failed scenes."""

    def save():
        if options.json:
            options.json.write_text(json.dumps(results, indent=1) + "\n")

    results["run"] = results.get("run", {}) | describe_run(options)
    start, failed = time.monotonic(), []
    print(tables.TERMINAL_HEAD)
    for kind in SCENES:
        methods = selected_rows(kind, options)
        try:
            rows = time_rows(kind, methods, options)
        except (AssertionError, RuntimeError, OSError, subprocess.SubprocessError):
            traceback.print_exc()
            failed.append(kind.__name__)
            rows = {}
            for method in methods:  # An earlier figure must not stand for one that has failed.
                results["rows"].pop(method.row.name, None)
        for name, figures in rows.items():
            print(tables.terminal_line(name, figures), flush=True)
        results["rows"] |= rows
        save()
    if not options.rows or IDIOMS in options.rows:
        results[IDIOMS] = time_idioms(options)
        print(tables.idiom_lines(results[IDIOMS]))
        save()
    print(f"{(time.monotonic() - start) / 60:.1f} minutes")
    return failed


def main():
    names = [method.row.name for kind in SCENES for method in kind.rows()]
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", type=os.path.abspath)
    parser.add_argument("--window", type=os.path.abspath)
    parser.add_argument("--oie", type=Oie, metavar="URL")
    parser.add_argument("--oie-warm-up", type=float, default=4, metavar="SECONDS")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--json", type=pathlib.Path)
    parser.add_argument("--write-docs", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("rows", nargs="*", metavar="ROW")
    options = parser.parse_args()
    if options.list:
        return print(*names, IDIOMS, sep="\n")
    if unknown := set(options.rows) - {*names, IDIOMS}:
        parser.error(f"unknown rows: {sorted(unknown)}")
    if options.oie:
        options.oie.turn_off_usage_statistics()
    if options.oie and not options.millrace:
        return warm_up_oie(options)
    if not options.millrace and not (options.json and options.write_docs):
        parser.error("give --millrace, --oie, or --json with --write-docs")

    is_continued = options.json and options.json.exists()
    results = json.loads(options.json.read_text()) if is_continued else {"rows": {}}
    if failed := options.millrace and run(options, results):
        return f"failed: {', '.join(failed)}"
    if options.write_docs:
        results["rows"] = {name: results["rows"][name] for name in names if name in results["rows"]}
        tables.write_docs(results)
    return 0


if __name__ == "__main__":
    sys.exit(main())
