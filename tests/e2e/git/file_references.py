#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a file which refers to its scripts is read with them, or refused."""

import os
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from git_folders import GitSandbox
from harness import check, expect, main
from import_sandbox import libraries


def linked_channel(w, **connectors):
    steps = [("one", "msg += ' one';"), ("dose", "msg = dose(msg);")]
    w.create(w.channel_xml("lab", steps, **connectors))
    return w.repo / "channels/lab/channel.xml"


def as_mirthsync(w, name, xml, path, script_name="step.js"):
    """Writes NAME.xml, with the element at `path` in a file. Returns both files."""
    root = ET.fromstring(xml)
    script = w.folder / "sync" / name / script_name
    script.parent.mkdir(parents=True, exist_ok=True)
    element = root.find(path)
    script.write_text(element.text)
    element.text = None
    element.set("msync-fileref", script_name)
    file = script.parent.with_name(name + ".xml")
    file.write_bytes(ET.tostring(root))
    return file, script


def synced_channel(w, script_name="step.js"):
    xml = w.channel_xml("lab", [("one", "msg += ' one';")])
    return as_mirthsync(w, "Lab v1.2", xml, "sourceConnector/transformer//script", script_name)


@check
def the_files_of_a_linked_folder_run_elsewhere(w):
    file = linked_channel(w)
    other = w.enter_context(GitSandbox(w.options))
    other.run("import", "--accept", "all", w.repo / "code-templates/libraries.xml")
    assert "x one mg" in other.run("preview", "--channel-file", file, *w.files(["x"])).stdout
    other.serve(file)
    expect(other.result("lab", "x"), "x one mg")


@check
def replacing_a_linked_channel_with_its_own_file_changes_nothing(w):
    sender = {"host": "http://localhost:1/", "password": "hunter2"}
    file = linked_channel(w, destination=("HTTP Sender", "HttpDispatcher", sender))

    def files():
        return {each: each.read_bytes() for each in file.parent.rglob("*.*")}

    before = files()
    assert b"hunter2" not in before[file]
    expect(w.run("import", "--replace", file).stderr, "")
    w.run("folder")
    expect(files(), before)
    assert "hunter2" in w.run("export", "--channel", "lab").stdout


@check
def the_files_of_mirthsync_run(w):
    channel, _ = synced_channel(w, "sourceConnector-transformer-step-0-a%2Fb ü.js")
    script = "<entry><string>Preprocessor</string><string>return twice(message);</string></entry>"
    scripts, _ = as_mirthsync(w, "globalScripts", f"<map>{script}</map>", "entry/string[2]")
    for_all = "<includeNewChannels>true</includeNewChannels>"
    code = "function twice(x) { return x + '' + x; }"
    library, _ = as_mirthsync(
        w, "Twice", libraries("a", code, "GLOBAL_PREPROCESSOR", extra=for_all), ".//code"
    )
    w.run("import", "--accept", "all", library, scripts, channel)
    w.serve(options=["--deploy-all"])
    w.run("deploy", "--channel", "lab")
    expect(w.result("lab", "x"), "xx one")


@check
def a_part_of_a_channel_gets_its_scripts(w):
    w.imports(w.channel_xml("lab", []))
    xml = ET.fromstring(w.channel_xml("lab", [("one", "msg += ' one';")]))
    part = ET.tostring(xml.find("sourceConnector/transformer"))
    file, _ = as_mirthsync(w, "steps", part, ".//script")
    into = "import", "--into", "lab", "--replace"
    assert "step.js" in w.run(*into, "-", stdin=file.read_text(), code=1).stderr
    w.run(*into, file)
    assert "msg +=" in w.run("export", "--channel", "lab").stdout


@check
def content_without_its_folder_is_refused(w):
    own = linked_channel(w).read_text()
    exported = w.run("export", "--channel", "lab").stdout
    channel = synced_channel(w)[0].read_text()
    texts = [
        own,
        channel,
        f"<channelGroup><id>g</id><name>g</name><channels>{channel}</channels></channelGroup>",
        f"<serverConfiguration><channels>{channel}</channels></serverConfiguration>",
        (w.repo / "code-templates/libraries.xml").read_text(),
        '<map><entry><string>Deploy</string><string msync-fileref="Deploy.js"/></entry></map>',
    ]
    options = "import", "--replace", "--accept", "all"
    for text in texts:
        assert ".js" in w.run(*options, "-", stdin=text, code=1).stderr
        error = w.run(*options, copy := w.file(text), code=1).stderr
        assert copy.name in error and ".js" in error, error
    expect(w.run("export", "--channel", "lab").stdout, exported)


@check
def only_regular_files_below_the_folder_are_read(w):
    file, script = synced_channel(w)
    xml = file.read_text()
    outside = w.folder / "outside.js"
    outside.write_text("secret")

    def expect_refusal(reason):
        error = w.run("import", file, code=1).stderr
        assert file.name in error and reason in error, error

    for reference in "../outside.js", "../../outside.js", outside:
        for attribute in "millraceFile", "msync-fileref":
            file.write_text(xml.replace('msync-fileref="step.js"', f'{attribute}="{reference}"'))
            expect_refusal("outside.js")
    file.write_text(xml)
    script.unlink()
    script.symlink_to(outside)
    expect_refusal("leads out of the folder")
    script.unlink()
    os.mkfifo(script)
    expect_refusal("not a regular file")
    script.unlink()
    script.parent.rmdir()
    outside.rename(w.folder / script.name)
    script.parent.symlink_to(w.folder)
    expect_refusal("leads out of the folder")


if __name__ == "__main__":
    sys.exit(main(__doc__, GitSandbox))
