#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the syntax of the translation units that MILLRACE_LARGE_UNITS makes for packaging/run.sh.

large_units.py BUILD UNIT...

The first line of each unit is a comment that lists its targets. If two of its sources define the same
file-local name, rename one of them.
"""
import json
import pathlib
import re
import subprocess
import sys


def compiles(unit, database):
    targets = re.findall(r"\w+", unit.read_text().splitlines()[0])
    commands = [
        entry["command"]
        for entry in database
        if any(f"/{target}.dir/" in entry["command"] for target in targets)
        and not entry["file"].endswith("/mocs_compilation.cpp")
    ]
    includes = dict.fromkeys(re.findall(r" (?:-I|-isystem )(?:\"[^\"]*\"|\S+)", " ".join(commands)))
    command = commands[0].split(" -o ")[0] + "".join(includes) + ' -w -fsyntax-only "$0"'
    return subprocess.run(["sh", "-c", command, unit]).returncode == 0


def main(build, *units):
    database = json.loads(pathlib.Path(build, "compile_commands.json").read_text())
    failed = [unit for unit in units if not compiles(pathlib.Path(unit), database)]
    print(f"{len(units) - len(failed)} passed, {len(failed)} failed", *failed, sep="\n")
    return 0 if units and not failed else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
