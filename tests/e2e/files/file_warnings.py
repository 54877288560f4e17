#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the file connectors report about files that may be repeated, replaced or lost."""

import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import FAST_POLLING, check, expect, main


@check
def a_file_that_grows_while_it_is_processed_is_reported(box):
    (file,) = box.files("a")
    settings = {"host": file.parent, "afterProcessingAction": "DELETE", "checkFileAge": False}
    step = f"if (msg == 'a') FileUtil.write('{file}', true, 'b');"
    box.serve(
        box.channel("in", ("File Reader", "FileReceiver", settings | FAST_POLLING), step=step)
    )
    box.wait_for("in", received=2)
    box.engine.stop()
    expect((box.data / "millrace.log").read_text().count("A file has grown"), 1)


@check
def an_id_that_is_never_counted_up_warns_when_it_replaces_a_file(box):
    settings = {
        "host": box.folder / "out",
        "outputPattern": "${message.messageId}",
        "outputAppend": False,
        "template": "${message.rawData}",
    }
    writer = "File Writer", "FileDispatcher", settings
    box.serve(box.channel("out", destination=writer, settings={"messageStorageMode": "DISABLED"}))
    box.send_all("out", "ab")
    box.engine.stop()
    assert "replaces a file" in (box.data / "millrace.log").read_text()


@check
def a_file_reader_in_raw_mode_is_offered_the_source_queue(box):
    for is_off in True, False:
        settings = {"host": box.folder, "fileFilter": "*.none", "respondAfterProcessing": is_off}
        reader = "File Reader", "FileReceiver", settings
        file = box.channel("in", reader, settings={"messageStorageMode": "RAW"})
        box.serve(file)
        expect("Turn on the source queue" in box.output("validate", "--channel", "in"), is_off)


if __name__ == "__main__":
    sys.exit(main(__doc__))
