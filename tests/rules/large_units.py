#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the syntax of the translation units that MILLRACE_LARGE_UNITS makes for packaging/run.sh.

large_units.py BUILD UNIT...

The first line of each unit is a comment that lists its targets. If two of its sources define the same
file-local name, rename one of them.

Compiling the whole units takes minutes, and is done if MILLRACE_NIGHTLY is 1. Otherwise only the files
that declare the same name as another one are compiled together.
"""
import collections
import json
import os
import pathlib
import re
import subprocess
import sys

TOP = pathlib.Path(__file__).resolve().parents[2]
INCLUDE = re.compile(r'^#include "(.+/.+)"', re.M)
LITERAL_OR_COMMENT = re.compile(
    r'R"([^(\s]*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])\'|//[^\n]*|/\*.*?\*/', re.S
)
# Only declarations in a namespace are not indented. Their name precedes the first of these signs.
DECLARATION = re.compile(
    r"^(?!namespace|using namespace|(?:class|struct) \w+;)(?:#define |[\w\[][^(={;\n]*?[ *&>])"
    r"(\w+)(?: final)?(?: *[(={;\[]| : |$)",
    re.M,
)


def declared_names(file):
    return set(DECLARATION.findall(LITERAL_OR_COMMENT.sub("", file.read_text())))


def files_that_may_clash(sources):
    """Returns the sources that share a name with another one or with its headers, and those headers."""
    includes = {
        source: {TOP / path for path in INCLUDE.findall(source.read_text())} for source in sources
    }
    headers = sorted(filter(pathlib.Path.exists, set().union(*includes.values())))
    declaring = collections.defaultdict(set)
    for file in [*headers, *sources]:
        for name in declared_names(file):
            declaring[name].add(file)
    found = set()
    for source in sources:
        for name in declared_names(source):
            if strangers := declaring[name] - includes[source] - {source}:
                found |= {source, *strangers}
    return [file for file in [*headers, *sources] if file in found]


def compiles(unit, database):
    text = unit.read_text()
    files = [pathlib.Path(path) for path in INCLUDE.findall(text)]
    if os.environ.get("MILLRACE_NIGHTLY") != "1":
        files = files_that_may_clash(files)
    print(f"{unit.name}: compiling {len(files)} files", flush=True)
    targets = re.findall(r"\w+", text.splitlines()[0])
    commands = [
        entry["command"]
        for entry in database
        if any(f"/{target}.dir/" in entry["command"] for target in targets)
        and not entry["file"].endswith("/mocs_compilation.cpp")
    ]
    includes = dict.fromkeys(re.findall(r" (?:-I|-isystem )(?:\"[^\"]*\"|\S+)", " ".join(commands)))
    command = commands[0].split(" -o ")[0] + "".join(includes) + " -w -fsyntax-only -x c++ -"
    source = "".join(f'#include "{file}"\n' for file in files)
    return not files or subprocess.run(command, shell=True, input=source, text=True).returncode == 0


def main(build, *units):
    database = json.loads(pathlib.Path(build, "compile_commands.json").read_text())
    failed = [unit for unit in units if not compiles(pathlib.Path(unit), database)]
    print(f"{len(units) - len(failed)} passed, {len(failed)} failed", *failed, sep="\n")
    return 0 if units and not failed else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
