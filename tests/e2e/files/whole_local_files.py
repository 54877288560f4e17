#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that local files are read and written whole, and never replace each other."""

import os
import pathlib
import subprocess
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import file_servers as files
import whole_files as whole
from harness import QUEUED, TESTS, expect, main, plugins, until


def waits_for_a_writer_that_pauses(box, folder):
    box.serve(folder.reader(checkFileAge=True, fileAge=100))
    (folder.root / "in").mkdir()
    with open(folder.root / "in/a", "w") as file:
        print("GLU||1", end="", file=file, flush=True)
        folder.put("in/later", [b"later"])
        until(lambda: "later" in files.received(box), "the later file")
        print("20|mg/dL", end="", file=file)
    until(lambda: not folder.names(), "the files to be deleted")
    expect(files.received(box), ["later", "GLU||120|mg/dL"])


def reads_an_open_log_that_stays_in_place(box, folder):
    folder.put("in/log", [b"line"])
    with open(folder.root / "in/log", "a"):
        box.serve(folder.reader(afterProcessingAction="NONE", checkFileAge=True, fileAge=100))
        until(lambda: "line" in files.received(box), "the log to be read")


def takes_what_a_channel_has_appended(box, folder):
    (folder.root / "in").mkdir()
    box.serve(folder.writer(outputAppend=True, host=folder.root / "in"), folder.reader())
    for count, text in enumerate(["a=1", "a=2"], 1):
        box.send_all("writer", [text])
        box.wait_for("writer", sent=count)  # Its queue writes the file later.
        until(lambda: not folder.names(), "the file to be deleted")
        expect([each for each in files.received(box) if each], ["a=1", "a=2"][:count])


def withholds_the_end_of_a_batch_that_grows(box, folder):
    folder.put("in/a", [b"first\nsecond\nGLU||1"])
    file, once = folder.root / "in/a", "globalMap.containsKey('grown')"
    step = (
        f"if (msg == 'first' && !{once}) {{ $g('grown', 1); FileUtil.write('{file}', true, '2'); }}"
    )
    step += f"if (msg == 'second' && $g('grown') == 1) {{ $g('grown', 2); FileUtil.write('{file}', true, '0'); }}"
    settings = {"batchScript": "return reader.readLine();"}
    box.serve(folder.reader({"step": step, "settings": settings}, processBatch=True))
    until(lambda: not folder.names(), "the file to be deleted")
    expect([each for each in files.received(box) if "GLU" in each], ["GLU||120"])


def document_writer(box, folder, name, **settings):
    own = {"host": folder.root / "out", "outputPattern": "a", "documentType": "rtf"}
    own |= QUEUED | {"template": "<p>${message.rawData}</p>"}
    return box.channel(name, destination=("Document Writer", "DocumentDispatcher", own | settings))


def a_new_document_writer_replaces_nothing(box, folder):
    settings = plugins(FileExists={"action": "ERROR"}, GiveUp={"refusals": 1})
    box.serve(document_writer(box, folder, "new", **settings), document_writer(box, folder, "old"))
    box.send_all("new", ["first", "second"])
    box.wait_for("new", sent=1, error=1)
    expect(folder.names(), {"out/a"})
    assert b"first" in folder.get("out/a")
    box.send_all("old", ["third"])
    box.wait_for("old", sent=1)
    assert b"third" in folder.get("out/a")


def serve_with_rival(box, action, *channels):
    """Serves with another program that acts just before each temporary file is renamed."""
    shim = box.folder / "shim.so"
    source = TESTS / "interop/data/rival_rename.c"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", shim, source], check=True)
    variables = {"LD_PRELOAD": str(shim), "RIVAL": action}
    with mock.patch.dict(os.environ, variables, ASAN_OPTIONS="verify_asan_link_order=0"):
        box.serve(*channels)


def a_collected_temporary_file_is_not_written_again(box, folder):
    document = document_writer(box, folder, "new", **plugins(FileExists={"action": "ERROR"}))
    serve_with_rival(box, "collects", folder.writer(**whole.NEW_WRITER), document)
    box.send("writer", b"a=1")
    whole.expect_no_retry(box)
    box.send("new", b"text")
    box.wait_for("new", error=1, queued=0)


def a_name_that_is_taken_at_the_last_moment_stays(box, folder):
    serve_with_rival(box, "creates", folder.writer(**whole.NEW_WRITER))
    box.send("writer", b"a=1")
    files.stays_queued(box, "exists")
    expect(folder.files(), {"out/a": b""})


files.check_server(
    whole.LocalFolder,
    [
        *whole.SLOW_WRITERS,
        *whole.NAMES,
        waits_for_a_writer_that_pauses,
        reads_an_open_log_that_stays_in_place,
        takes_what_a_channel_has_appended,
        withholds_the_end_of_a_batch_that_grows,
        a_new_document_writer_replaces_nothing,
        a_collected_temporary_file_is_not_written_again,
        a_name_that_is_taken_at_the_last_moment_stays,
    ],
)
if __name__ == "__main__":
    sys.exit(main(__doc__))
