#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lints the files that were added after version 1.6.0, and fails on any finding.

C++ goes to clang-tidy, JavaScript to eslint, shell scripts to shellcheck, and Python to flake8 and,
outside tests/, to mypy. A file that was only renamed does not count as added. The build folder
must have been built, because clang-tidy needs its generated files.

Exits with 77 if git lacks the history that tells which files are new.
"""

import argparse
import concurrent.futures
import dataclasses
import functools
import itertools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[1]
BASE = "86434bb72"
SKIPPED = 77
PYTHON = "build/python/bin/python"
ESLINT = "build/eslint/node_modules/.bin/eslint"
TIDY = os.environ.get("CLANG_TIDY", "clang-tidy-22")

Command = list[str]


@dataclasses.dataclass(frozen=True)
class Unit:
    """How the build compiles one translation unit."""

    folder: str
    flags: tuple[str, ...]


def git_files(*arguments: str) -> list[str]:
    output = subprocess.check_output(["git", *arguments], cwd=ROOT, text=True)
    return [name for name in output.split("\0") if name]


def added_files() -> list[str]:
    """Returns the new files, also those that are not committed, without recordings and test data."""
    names = git_files("diff", "-z", "--name-only", "--find-renames", "-l0", "--diff-filter=A", BASE)
    names += git_files("ls-files", "-z", "--others", "--exclude-standard")
    return sorted(name for name in names if not re.search(r"^tests/cases/|/data/", name))


def preprocessor_flags(words: list[str]) -> tuple[str, ...]:
    """Leaves out GCC's warnings and precompiled header, which Clang cannot use."""
    return tuple(
        word
        for before, word in itertools.pairwise(words)
        if before == "-isystem" or word.startswith(("-D", "-I", "-isystem", "-std=", "-fPIC"))
    )


@functools.cache
def gcc_folder() -> str:
    library = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
    return os.path.dirname(library.strip())


def compiled_sources(build: pathlib.Path) -> dict[str, Unit]:
    """Returns the unit of each source, by its absolute path."""
    units = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        # The folder of the object keeps two units with the same flags apart.
        unit = Unit(
            os.path.join(entry["directory"], os.path.dirname(words[words.index("-o") + 1])),
            preprocessor_flags(words),
        )
        sources = [entry["file"]]
        if "/Unity/" in entry["file"]:
            names = re.findall(r'^#include "(.+)"', pathlib.Path(sources[0]).read_text(), re.M)
            sources = [str(ROOT / name) for name in names]
        units.update(dict.fromkeys(sources, unit))
    return units


def unit_for(path: str, units: dict[str, Unit]) -> Unit:
    """A header, or a source that this build leaves out, goes with the nearest one that it has."""

    def nearness(other: str) -> tuple[int, int]:
        return len(os.path.commonpath([path, other])), -other.count("/")

    own = os.path.splitext(path)[0] + ".cpp"
    return units.get(own) or units[max(units, key=nearness)]


def precompile_headers(unit: Unit, scratch: pathlib.Path) -> pathlib.Path:
    """Parses the standard library and Qt Core once, which halves the time of each unit."""
    output = scratch / "precompiled.pch"
    folder, name = os.path.split(TIDY)
    compiler = os.path.join(folder, name.replace("-tidy", ""))
    subprocess.run(
        [
            compiler,
            f"--gcc-install-dir={gcc_folder()}",
            *unit.flags,
            "-fpch-instantiate-templates",
            "-xc++-header",
            ROOT / "packaging/cmake/precompiled.h",
            "-o",
            output,
        ],
        check=True,
    )
    return output


def tidy_commands(names: list[str], build: pathlib.Path, scratch: pathlib.Path) -> list[Command]:
    """Checks the new files of a unit together, because most of the time goes into Qt's headers."""
    if not names:
        return []

    units = compiled_sources(build)
    groups: dict[Unit, list[str]] = {}
    for name in sorted(names, key=lambda each: each.endswith(".cpp")):
        groups.setdefault(unit_for(str(ROOT / name), units), []).append(name)

    # All other modules have at least the macros and the include folders of this one.
    headers = precompile_headers(unit_for(str(ROOT / "engine/base/result.h"), units), scratch)
    commands = []
    for number, (unit, members) in enumerate(groups.items()):
        source = scratch / f"unit{number}.cpp"
        source.write_text("".join(f'#include "{ROOT / name}"\n' for name in members))
        commands.append(
            [
                TIDY,
                "--quiet",
                f"--config-file={ROOT / '.clang-tidy'}",
                f"--header-filter=/({'|'.join(map(re.escape, members))})$",
                str(source),
                "--",
                f"--gcc-install-dir={gcc_folder()}",
                *unit.flags,
                "-include-pch",
                str(headers),
            ]
        )
    return commands


def lint_commands(names: list[str], build: pathlib.Path, scratch: pathlib.Path) -> list[Command]:
    def ending(*suffixes: str) -> list[str]:
        return [name for name in names if name.endswith(suffixes)]

    linters = [
        (
            [ESLINT, "--config", "build/eslint/eslint.config.mjs", "--max-warnings=0"],
            ending(".js", ".mjs"),
        ),
        (["shellcheck", "--external-sources"], ending(".sh")),
        ([PYTHON, "-m", "flake8", "--config", "tests/.flake8"], ending(".py")),
        (
            [
                PYTHON,
                "-m",
                "mypy",
                "--strict",
                "--ignore-missing-imports",
                f"--cache-dir={scratch}",
            ],
            [name for name in ending(".py") if not name.startswith("tests/")],
        ),
    ]
    commands = [command + files for command, files in linters if files]
    return commands + tidy_commands(ending(".cpp", ".h"), build, scratch)


def install_linters(commands: list[Command]) -> bool:
    """Installs those from PyPI and npm that the commands need. An installer prints its own errors."""
    installers = {
        PYTHON: ["packaging/python.sh", "flake8", "mypy"],
        ESLINT: ["packaging/eslint/install.sh"],
    }
    needed = installers.keys() & {command[0] for command in commands}
    return all(subprocess.run(installers[name], cwd=ROOT).returncode == 0 for name in needed)


def passes(command: Command) -> bool:
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    if done.returncode != 0:
        name = command[2] if command[0] == PYTHON else os.path.basename(command[0])
        print(f"--- {name}\n{done.stdout}{done.stderr}", flush=True)
    return done.returncode == 0


def has_history() -> bool:
    command = ["git", "cat-file", "-e", BASE + "^{commit}"]
    return subprocess.run(command, cwd=ROOT, capture_output=True).returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, default=ROOT / "build/release")
    parser.add_argument("files", nargs="*", help="check these, relative to the repository, instead")
    options = parser.parse_args()
    if not options.files and not has_history():
        print(f"Nothing was checked, because git does not have the commit {BASE}.")
        return SKIPPED

    names = options.files or added_files()
    with tempfile.TemporaryDirectory() as scratch:
        commands = lint_commands(names, options.build.resolve(), pathlib.Path(scratch))
        if not install_linters(commands):
            return 1
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            failures = list(pool.map(passes, commands)).count(False)
    print(f"{len(names)} files, {len(commands)} runs of a linter, {failures} with findings")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
