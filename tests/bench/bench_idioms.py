#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the idioms of data/script_idioms.js, in microseconds of the script thread's processor time per call.

    bench_idioms.py --millrace BIN [--baseline BIN] [--java built-in|jvm] [--rhino] [--oie URL]
                    [--only REGEX] [--runs 5]

The contestants take turns, and each figure is the best of the runs. A JVM needs about ten to warm up.
The x_ columns are the other's time divided by Millrace's, so
more than 1 means that Millrace is faster. Each set of idioms ends with their geometric mean.

The set `realm` instead times whole messages whose step touches the built-ins, and measures the memory of 10,000 that
also fill a global map. It fails above twice the time of a plain step, or above 50 MB.

--only   Selects idioms by name, or the set `everyday`, `public` or `realm`.
--rhino  Also runs the idioms on Debian's Rhino, interpreted as in OIE. Those that need OIE's API are left out.
--oie    Also runs them in an Open Integration Engine on this machine (see bench_oie.py).
"""

import argparse
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from bench import cpu_seconds
from bench_oie import Oie
from harness import Sandbox, program

IDIOMS = (pathlib.Path(__file__).parent / "data/script_idioms.js").read_text()
MESSAGE = "<HL7Message><PID><PID.5><PID.5.1>DOE</PID.5.1></PID.5></PID></HL7Message>"
SCRIPT = f"msg = new XML('{MESSAGE}');\n{IDIOMS}\n"
REALM_STEPS = {
    "plain": "1 + 1;",
    "prototype helper": "String.prototype.pad = function () { return this; };",
    "eval": "eval('1 + 1');",
    ".constructor": "[].constructor === Array;",
    "RegExp.$1": "/(s)/.test(msg); RegExp.$1;",
}
CACHE = "globalChannelMap.put('k' + connectorMessage.getMessageId(), {n: 1});"


def measure_messages(options, step, count):
    """Returns the engine's microseconds for each message, and the growth of its peak memory in MB."""
    with Sandbox(options) as box:
        pid = box.serve(box.channel("realm", step=step)).process.pid
        box.send_all("realm", ["start"] * 200)
        seconds, megabytes = cpu_seconds(pid), box.peak_megabytes()
        box.send_all("realm", ["start"] * count)
        box.wait_for("realm", sent=count + 200, error=0)
        return (cpu_seconds(pid) - seconds) / count * 1e6, box.peak_megabytes() - megabytes


def report_realm(options):
    times = {name: measure_messages(options, step, 2000)[0] for name, step in REALM_STEPS.items()}
    print(f"{'realm':30} {'millrace':>10} {'/ plain':>10}")
    for name, time in times.items():
        print(f"{name:30} {time:10.2f} {time / times['plain']:10.2f}")
    _, growth = measure_messages(options, "".join(REALM_STEPS.values()) + CACHE, 10_000)
    print(f"{'MB for 10,000 cached objects':30} {growth:10.2f}")
    if max(times.values()) > 2 * times["plain"] or growth > 50:
        raise SystemExit("a step that touches the built-ins costs too much")


def write_channel(box, options):
    """Returns a channel file that measures all idioms for each message, and the file of its result."""
    result = box.folder / "timings.json"
    call = f"measureAll({json.dumps(options.only)})"
    step = f"{SCRIPT}FileUtil.write({json.dumps(str(result))}, false, {call});"
    return box.channel("idioms", step=step), result


def start_millrace(stack, binary, options):
    """Returns a function that measures all idioms once."""
    box = stack.enter_context(Sandbox(argparse.Namespace(millrace=binary)))
    channel, result = write_channel(box, options)
    box.run("import", channel)
    box.run("java", "--channel", "idioms", "--mode", options.java)
    box.serve(options=["--deploy-all"])

    def measure():
        result.unlink(missing_ok=True)
        box.run("send", "--channel", "idioms", "-", stdin=b"start")
        if not result.exists():
            raise SystemExit(f"the script failed: {json.dumps(box.engine.messages('idioms')[-1])}")
        return json.loads(result.read_text())

    return measure


def start_oie(stack, options):
    """Like start_millrace()."""
    channel, result = write_channel(stack.enter_context(Sandbox(options)), options)
    stack.enter_context(options.oie.deployed(channel))

    def measure():
        result.unlink(missing_ok=True)
        options.oie.call("POST", "/channels/idioms/messages", b"start", "text/plain")
        return json.loads(result.read_text())

    return measure


def start_rhino(stack, options):
    """Like start_millrace()."""
    loop = (
        f"while (java.lang.System['in'].read() >= 0) print(measureAll({json.dumps(options.only)}));"
    )
    shell = [program("java"), "-jar", "/usr/share/java/js.jar", "-version", "200", "-opt", "-1"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    rhino = stack.enter_context(subprocess.Popen([*shell, "-e", SCRIPT + loop], **pipes))

    def measure():
        print(file=rhino.stdin, flush=True)
        return json.loads(rhino.stdout.readline())

    return measure


def best(runs, group, idiom):
    """Returns the shortest time, or the error of an idiom that has failed."""
    times = [run[group][idiom] for run in runs]
    return next((time for time in times if isinstance(time, str)), None) or min(times)


def report(group, ours, others):
    columns = ["millrace", *(column for name in others for column in (name, "x_" + name))]
    print(f"{group:30}", *(f"{column:>10}" for column in columns))
    ratios = {name: [] for name in others}
    for idiom in ours[0][group]:
        if isinstance(time := best(ours, group, idiom), str):
            raise SystemExit(f"{idiom}: {time}")
        cells = [f"{time:10.2f}"]
        for name, runs in others.items():
            if isinstance(theirs := best(runs, group, idiom), str):
                cells += [f"{'-':>10}"] * 2
                continue
            ratios[name].append(theirs / time)
            cells += [f"{theirs:10.2f}", f"{theirs / time:10.2f}"]
        print(f"{idiom:30}", *cells)
    if means := [statistics.geometric_mean(each) for each in ratios.values() if each]:
        print(f"{'geometric mean':41}", *(f"{mean:21.2f}" for mean in means))


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--baseline", type=os.path.abspath)
    parser.add_argument("--java", choices=["built-in", "jvm"], default="built-in")
    parser.add_argument("--rhino", action="store_true")
    parser.add_argument("--oie", type=Oie)
    parser.add_argument("--only", default="")
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()
    if options.only == "realm":
        return report_realm(options)
    with contextlib.ExitStack() as stack:
        contestants = {"millrace": start_millrace(stack, options.millrace, options)}
        if options.baseline:
            contestants["baseline"] = start_millrace(stack, options.baseline, options)
        if options.rhino:
            contestants["rhino"] = start_rhino(stack, options)
        if options.oie:
            contestants["oie"] = start_oie(stack, options)
        runs = {name: [] for name in contestants}
        for _ in range(options.runs):
            for name, measure in contestants.items():
                runs[name].append(measure())
    ours = runs.pop("millrace")
    for group, idioms in ours[0].items():
        if idioms:
            report(group, ours, runs)
    if not options.only:
        report_realm(options)


if __name__ == "__main__":
    main()
