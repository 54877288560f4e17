#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the version that the program prints, and how the build derives it from the commit.

version.py --millrace BIN
"""

import os
import pathlib
import re
import shutil
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS
from harness import check, expect, main


def output(*command, **options):
    return subprocess.check_output(command, text=True, **options).strip()


def commit(folder, time):
    """Adds a commit to a repository in `folder`, and returns its short hash."""
    git = ["git", "-C", folder, "-c", "user.name=A", "-c", "user.email=a@example.org"]
    output(*git, "init", "--quiet")
    environment = dict(os.environ, GIT_COMMITTER_DATE=time)
    output(*git, "commit", "--allow-empty", "--no-gpg-sign", "--message=A", env=environment)
    return output(*git, "rev-parse", "--short=8", "HEAD")


def versions(source, prerelease="dev"):
    """Returns the versions of the program and of the packages."""
    settings = dict(source=source, output=source, version="1.1.0", prerelease=prerelease)
    script = TESTS.parent / "packaging/cmake/write_version.cmake"
    output("cmake", *(f"-D{name}={value}" for name, value in settings.items()), "-P", script)
    program = re.search(r'return "(.*)"', (source / "version.cpp").read_text())[1]
    return program, (source / "package_version").read_text().strip()


@check
def program_prints_its_version(box):
    line = output(box.binary, "version").splitlines()[0]
    assert re.fullmatch(r"Millrace \d+\.\d+\.\d+(-dev)?(\+g[0-9a-f]{8,})?", line), line


@check
def versions_name_the_commit(box):
    name = commit(box.folder, "2026-12-29T12:30:00+02:00")
    expect(versions(box.folder), (f"1.1.0-dev+g{name}", f"1.1.0~dev+git20261229103000.{name}"))
    os.utime(box.folder / "version.cpp", (1, 1))
    versions(box.folder)
    expect((box.folder / "version.cpp").stat().st_mtime, 1)  # Nothing is compiled again.


@check
def archive_has_no_commit(box):
    commit(box.folder, "2026-12-29T10:00:00Z")
    (box.folder / "archive").mkdir()
    expect(versions(box.folder / "archive"), ("1.1.0-dev", "1.1.0~dev"))
    expect(versions(box.folder / "archive", prerelease=""), ("1.1.0", "1.1.0"))


def packages_sort_by_age(box):
    ordered = ["1.0.0", versions(box.folder)[1]]
    for time in "2026-12-29T10:00:00Z", "2027-01-02T09:00:00Z":
        commit(box.folder, time)
        ordered.append(versions(box.folder)[1])
    ordered.append(versions(box.folder, prerelease="")[1])
    for older, newer in zip(ordered, ordered[1:]):
        output("dpkg", "--compare-versions", older + "+debian12", "lt", newer + "+debian12")


if shutil.which("dpkg"):
    check(packages_sort_by_age)

if __name__ == "__main__":
    sys.exit(main(__doc__))
