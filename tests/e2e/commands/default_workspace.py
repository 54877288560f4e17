#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks which workspace a command uses without --data-dir.

The checks of the service need root, to give each command a /var/lib of its own.
"""

import os
import pathlib
import shutil
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import check, expect, main

SERVICE = "/var/lib/millrace"
CAN_MOUNT = subprocess.run("unshare --mount true", shell=True, capture_output=True).returncode == 0


def service_check(function):
    if CAN_MOUNT:
        return check(function)
    print("skipped without a mount namespace:", function.__name__)


def install_service(w):
    (w.folder / "lib").mkdir(exist_ok=True)
    w.data = w.data.rename(w.folder / "lib/millrace")


def run(w, *arguments, code=0, program="millrace-server", home=None):
    """Runs a command with the sandbox's folder lib as /var/lib, and returns all that it prints."""
    mounted = [
        "unshare",
        "--mount",
        "sh",
        "-c",
        'mkdir -p lib && mount --bind lib /var/lib && exec "$@"',
        "sh",
    ]
    done = subprocess.run(
        [*mounted, pathlib.Path(w.binary).with_name(program), *arguments],
        cwd=w.folder,
        env={"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "HOME": str(home or w.folder / "home")},
        capture_output=True,
        text=True,
        timeout=120,
    )
    assert done.returncode == code, done
    return done.stdout + done.stderr


@check
def a_new_workspace_is_named_once(w):
    assert f"created a workspace in {w.data}" in w.run("import", w.channel("a"), text=True).stderr
    expect(w.run("import", w.channel("b")).stderr, b"")


@service_check
def commands_use_the_workspace_of_the_service(w):
    install_service(w)
    w.run("import", w.channel("first"))
    run(w, "import", w.channel("second"))
    run(w, "import", w.channel("third"), program="millrace", home=SERVICE)
    run(w, "import", w.channel("personal"), program="millrace")
    run(w, "backup", "--with-key", "backup")

    w.data = w.folder / "restored"
    w.run("restore", w.folder / "backup")
    expect({each["name"] for each in w.json("channels")}, {"first", "second", "third"})


@service_check
def an_empty_folder_does_not_hide_a_personal_workspace(w):
    assert ".local/share/millrace" in run(w, "import", w.channel("first"))
    install_service(w)
    run(w, "export", "--channel", "first")

    w.run("import", w.channel("second"))
    shutil.chown(w.data, "nobody")
    assert "Your own workspace is" in run(w, "export", "--channel", "first", code=1)


@service_check
def another_user_is_told_whom_to_run_as(w):
    install_service(w)
    with w.running(w.channel("first")):
        shutil.chown(w.data, "nobody")
        assert "sudo -u nobody" in run(w, "status", "--data-dir", SERVICE, code=5)

    for line in "import first.xml", "backup new", "serve", "compact", "rotate-key", "check":
        assert "sudo -u nobody" in run(w, *line.split(), code=1), line
    run(w, "validate")  # It finds first.xml, and needs no workspace.


if __name__ == "__main__":
    sys.exit(main(__doc__))
