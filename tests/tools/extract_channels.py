#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rebuilds a corpus of public channel files from clones of their repositories, for census.py.

    extract_channels.py MANIFEST CLONES OUT

MANIFEST has one channel per line: repository, git blob id, byte offset and length, separated by tabs.
CLONES is the path of a clone, with {owner} and {name} in it. Keep OUT outside the project.
"""

import pathlib
import subprocess
import sys

if len(sys.argv) != 4:
    sys.exit(__doc__)
manifest, clones, out = sys.argv[1:]
for line in pathlib.Path(manifest).read_text().splitlines():
    repository, blob, offset, length = line.split("\t")
    owner, name = repository.split("/")
    git = subprocess.run(
        ["git", "-C", clones.format(owner=owner, name=name), "cat-file", "blob", blob],
        capture_output=True,
    )
    if git.returncode:
        sys.exit(f"{repository}: {git.stderr.decode().strip()}")
    target = pathlib.Path(out, f"{owner}+{name}", f"{blob[:8]}_{offset}.xml")
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_bytes(git.stdout[int(offset) : int(offset) + int(length)])
