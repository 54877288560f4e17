#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that programs and static libraries were built with Debian's hardening flags.

hardening.py FILE...

A program calls the checking functions if any one of its parts does. So name the libraries too.
"""

import re
import subprocess
import sys

# Each protection, with what it leaves in the output of readelf.
OF_CODE = {
    "a stack protector": r"UND __stack_chk_fail\b",
    "fortified calls": r"UND __\w+_chk\b",
}
OF_PROGRAMS = {
    "a stack protector": OF_CODE["a stack protector"],
    "a random load address": r"\(FLAGS_1\).* PIE\b",
    "read-only relocations": r"GNU_RELRO",
    "immediate binding": r"\(FLAGS\).* BIND_NOW\b",
    "a stack that is not executable": r"GNU_STACK.* RW +0",
}


def missing_protections(file):
    if file.endswith(".a"):
        wanted, parts = OF_CODE, ["--symbols"]
    else:
        wanted, parts = OF_PROGRAMS, ["--dyn-syms", "--dynamic", "--segments"]
    text = subprocess.check_output(["readelf", "--wide", *parts, file], text=True)
    return [name for name, trace in wanted.items() if not re.search(trace, text)]


def main(files):
    problems = [f"{file} lacks {name}" for file in files for name in missing_protections(file)]
    print(*problems, f"{len(files)} files, {len(problems)} problems", sep="\n")
    return 1 if problems or not files else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
