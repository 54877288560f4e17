#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the history and folder commands with git. With --survey, checks instead that every channel
in the given folders comes back unchanged from a git clone of its files. That deploys nothing."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
from xml.etree import ElementTree

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS
from git_folders import commit, git
from harness import check, option_parser, run_checks
from import_sandbox import ImportSandbox

STEP = "var sex = 'U';\nvar unused = 1;\nmsg['PID']['PID.8']['PID.8.1'] = sex;"
CHANNEL = re.sub(
    r"<script>.*?</script>",
    f"<script>{STEP}</script>",
    (TESTS / "cases" / "adt_mllp_basic" / "channel.xml").read_text(),
    count=1,
    flags=re.S,
)
CHANNEL = CHANNEL.replace("<password>anonymous<", "<password>hunter2<")
NAME = ["--channel", "adt_mllp_basic"]
MESSAGE = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\nPID|1||7||DOE^JO||19700101|{}\n"


def linked(w):
    """Imports the channel and commits its files. Returns the folder and the file of the step."""
    w.imports(CHANNEL)
    folder = w.folder / "files"
    w.run("folder", "--link", folder)
    commit(folder)
    return folder, next(folder.glob("channels/*/source/transformer/*.js"))


@check
def one_script_line_is_one_line_in_git(w):
    folder, step = linked(w)
    w.imports(CHANNEL.replace("unused = 1", "unused = 2"), "--replace")
    assert git(folder, "diff", "--numstat") == f"1\t1\t{step.relative_to(folder)}\n"
    assert not git(folder, "ls-files", "--others")
    assert "hunter2" not in git(folder, "log", "--patch")
    assert (
        "- 2  var unused = 1;\n+ 2  var unused = 2;"
        in w.run("history", *NAME, "--diff", "1").stdout
    )
    w.run("history", *NAME, "--revert", "1")
    assert not git(folder, "status", "--porcelain")
    assert [json.loads(line)["cause"] for line in w.run("history", *NAME).stdout.splitlines()] == [
        "reverted",
        "imported",
        "imported",
    ]
    w.run("history", "--revert", "1", code=2)
    w.run("history", *NAME, "--diff", "9", code=1)


@check
def a_clone_passes_its_tests(w):
    folder, step = linked(w)
    test = step.parents[2] / "tests" / "admission"
    test.mkdir(parents=True)
    (test / "input.hl7").write_text(MESSAGE.format("F"))
    (test / "encoded.hl7").write_text(MESSAGE.format("U"))
    (test / "test.json").write_text(
        json.dumps(
            {
                "name": "Admission",
                "input": {"file": "input.hl7", "form": "cr"},
                "ignore": [
                    "source/response",
                    "d1",
                    "d2",
                ],  # These contain the time and local paths.
                "expected": {
                    "source/status": "TRANSFORMED",
                    "source/encoded": {"file": "encoded.hl7", "form": "cr"},
                },
            }
        )
    )
    w.run("folder")
    assert "1 passed" in w.run("test").stdout
    commit(folder)
    git(w.folder, "clone", folder, "clone")
    clone = w.folder / "clone"

    def run_tests(*args, cwd, code):
        done = subprocess.run(
            [w.binary, "test", *args],
            cwd=cwd,
            capture_output=True,
            text=True,
            timeout=60,
            env={**os.environ, "XDG_DATA_HOME": str(w.folder / "unused")},
        )
        assert done.returncode == code, (done.returncode, done.stdout, done.stderr)
        return done.stdout + done.stderr

    assert "1 passed, 0 failed" in run_tests(cwd=clone, code=0)
    assert not git(clone, "status", "--porcelain") and not (w.folder / "unused").exists()
    cloned = clone / step.relative_to(folder)
    other = clone / "channels" / "other"  # A copy of the channel, with the same test.
    shutil.copytree(cloned.parents[2], other)
    xml = (other / "channel.xml").read_text()
    xml = re.sub("<id>.*?</id>", "<id>other</id>", xml, count=1)
    xml = re.sub("<port>.*?</port>", "<port>16662</port>", xml, count=1)  # Both must be deployable.
    (other / "channel.xml").write_text(
        re.sub("<name>.*?</name>", "<name>Other</name>", xml, count=1)
    )
    assert "2 passed, 0 failed" in run_tests(cwd=clone / "channels", code=0)
    assert "PASS Other: Admission\n1 passed" in run_tests(cwd=other / "tests", code=0)
    assert "PASS Other: Admission\n1 passed" in run_tests("--folder", other, cwd=w.folder, code=0)
    run_tests("--folder", "missing", cwd=clone, code=1)
    shutil.rmtree(other)
    cloned.write_text(STEP.replace("'U'", "'X'"))
    assert "PID-8: expected 'U', got 'X'" in run_tests("--folder", clone, cwd=w.folder, code=1)
    script = cloned.read_text()
    assert "exists" in run_tests("--junit", cloned, cwd=clone, code=1)
    assert cloned.read_text() == script
    outside = w.folder / "outside.xml"
    for name, target, report in ("link", outside, "link"), ("up", w.folder, "up/outside.xml"):
        (clone / name).symlink_to(target)
        output = run_tests("--junit", report, cwd=clone, code=1)
        assert not outside.exists() and "leads through a symbolic link" in output, output
        (clone / name).unlink()
    run_tests("--junit", w.folder / "junit.xml", cwd=clone, code=1)  # The next run replaces it.
    cloned.write_text("<<<<<<< HEAD\n")
    assert f"{cloned.name}: line 1 has a conflict marker" in run_tests(
        "--junit", w.folder / "junit.xml", cwd=clone, code=1
    )
    suite = ElementTree.parse(w.folder / "junit.xml").find("testsuite")
    assert suite.get("errors") == "1" and "conflict marker" in suite.find("testcase/error").get(
        "message"
    )
    run_tests("--folder", clone, "--data-dir", w.data, cwd=w.folder, code=2)


@check
def a_password_in_a_script_is_reported_but_not_printed(w):
    folder, step = linked(w)
    step.write_text("var a;\nvar password = 'swordfish';")
    done = w.run("folder")
    place = f"{step.relative_to(folder)}:2"
    assert (
        json.loads(done.stdout)["possibleSecrets"] == [place]
        and f"warning: {place}: " in done.stderr
    ), done
    assert "swordfish" not in done.stdout + done.stderr


@check
def a_running_engine_shows_conflicts_and_runs_nothing(w):
    folder, step = linked(w)
    step.write_text("theirs();")
    (step.parents[2] / "deploy.js").write_text(w.mark("deployed"))
    w.imports(CHANNEL.replace("unused = 1", "unused = 2"), "--replace")
    with w.running_xml():
        (issue,) = json.loads(w.run("folder", code=1).stdout)["issues"]
        assert issue["kind"] == "conflict" and "+ 1  theirs();" in issue["differences"], issue
        w.run("folder", "--take", issue["item"])
        assert "theirs();" in w.run("export", *NAME).stdout
        w.run("history", *NAME, "--revert", "1")
        w.run("folder")
        assert not git(folder, "status", "--porcelain")
        w.run("history", *NAME, "--revert", "3")
    assert w.restart() == set()


def survives(w, file):
    """Returns how many channels of `file` were imported, and how many of them came back unchanged."""
    subprocess.run(
        [w.binary, "import", "--data-dir", w.data, "--accept", "all", file], capture_output=True
    )
    if not (w.data / "millrace.db").exists():
        return 0, 0
    names = [
        row["name"]
        for row in map(json.loads, w.run("history").stdout.splitlines())
        if row["kind"] == "channel"
    ]
    if not names:
        return 0, 0
    w.run("folder", "--link", w.folder / "files")
    commit(w.folder / "files")
    git(w.folder, "clone", "files", "clone")
    other = w.enter_context(ImportSandbox(w.options))
    status = subprocess.run(
        [w.binary, "folder", "--data-dir", other.data, "--link", w.folder / "clone"],
        capture_output=True,
    )
    for issue in json.loads(status.stdout)["issues"]:
        subprocess.run(
            [w.binary, "folder", "--data-dir", other.data, "--take", issue["item"]],
            capture_output=True,
        )
    other.run("folder")

    def exported(workspace, name):
        text = workspace.run("export", "--channel", name).stdout
        text = re.sub(r" *<(revision|lastModified)>.*?</\1>\n", "", text, flags=re.S)
        return re.sub(r" *<exportData>\s*(<metadata>\s*</metadata>\s*)?</exportData>\n", "", text)

    def is_same(name):
        ours, theirs = exported(w, name).split("\n"), exported(other, name).split("\n")
        return len(ours) == len(theirs) and all(
            a == b or re.fullmatch(".+".join(map(re.escape, b.split("__SECRET__"))), a)
            for a, b in zip(ours, theirs)
        )

    return len(names), sum(map(is_same, names))


def survey(options):
    total = unchanged = 0
    for file in sorted(path for folder in options.survey for path in folder.rglob("*.xml")):
        if b"<sourceConnector" not in file.read_bytes():
            continue
        with ImportSandbox(options) as w:
            count, same = survives(w, file)
        total, unchanged = total + count, unchanged + same
        if same != count:
            print(f"{file}: {count - same} changed")
    print(f"{unchanged} of {total} channels are unchanged")
    return 0 if total and unchanged == total else 1


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--survey", nargs="+", type=pathlib.Path, metavar="FOLDER")
    options = parser.parse_args()
    return survey(options) if options.survey else run_checks(options, ImportSandbox)


if __name__ == "__main__":
    sys.exit(main())
