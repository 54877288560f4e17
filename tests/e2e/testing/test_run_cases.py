#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that run_cases.py accepts exactly the failures listed in expected_failures.txt."""

import argparse
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Tally


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    millrace, tally = parser.parse_args().millrace, Tally()
    with tempfile.TemporaryDirectory(prefix="millrace-runner-") as cases:
        case = pathlib.Path(cases) / "sample"
        shutil.copytree(TESTS / "cases" / "raw_raw", case)
        first = min((case / "messages").iterdir())
        check = f"sample/{first.name}"

        def expect(entry, exit_code, text, binary=millrace):
            (case.parent / "expected_failures.txt").write_text(f"A reason.\n    {entry}\n")
            command = [
                sys.executable,
                TESTS / "tools/run_cases.py",
                "--millrace",
                binary,
                "--cases",
                cases,
            ]
            run = subprocess.run(command, capture_output=True, text=True)
            ok = run.returncode == exit_code and text in run.stdout + run.stderr
            tally.add(ok)
            if not ok:
                print(f"FAIL {entry}: expected '{text}'\n{run.stdout}{run.stderr}")

        expect(check, 1, "passed unexpectedly")
        expect("sample/missing", 1, "stale entry")
        expect("missing", 1, "no such case")
        expect("sample", 1, "no 'ready' line", binary="false")

        file = case / "expected" / f"{first.stem}.json"
        expected = json.loads(file.read_text())
        expected["messages"][0]["processed"] = False
        file.write_text(json.dumps(expected))
        expect("", 1, f"FAIL {check}")
        expect("sample", 1, "stale entry")
        expect(check, 0, "1 expected failures")
        expect("sample/.messages[0].processed", 0, "1 expected failures")
        expect("sample/.messages[0].other", 1, f"FAIL {check}")
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
