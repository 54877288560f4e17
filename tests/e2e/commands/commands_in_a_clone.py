#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the commands in a clone without a workspace, and how commands treat a person."""

import contextlib
import json
import os
import pathlib
import pty
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, until
from git_folders import STEPS, GitSandbox, commit, dose, git
from harness import check, expect, main, with_choices

STEP = "msg = dose(5) + $cfg('site');"
MIRTH_SYNC_STEP = "Channels/Ward/lab/sourceConnector-transformer-step-0-dose.js"
GROUP = (
    '<channelGroup version="4.5.2"><id>ward</id><name>Ward</name><channels>{}</channels>'
    "</channelGroup>"
)


def environment(w, **more):
    return {**os.environ, "MILLRACE_DATA_DIR": str(w.data), **more}


def run(w, folder, *arguments, code=0):
    """Runs a command in `folder`, with the workspace only as the default."""
    done = subprocess.run(
        [w.binary, *with_choices([*map(str, arguments)])],
        cwd=folder,
        env=environment(w),
        capture_output=True,
        text=True,
        timeout=60,
    )
    assert done.returncode == code, done
    return done


def on_terminal(w, *arguments):
    master, slave = pty.openpty()
    with subprocess.Popen(w.command(*arguments), stdout=slave) as process:
        os.close(slave)
        output = b""
        with contextlib.suppress(OSError):  # EIO once the command has ended
            while chunk := os.read(master, 65536):
                output += chunk
    os.close(master)
    assert process.returncode == 0, output
    return output.decode().replace("\r\n", "\n")


def write(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    return file


def members(*channels):
    return "".join(
        f"<channel><id>{ET.fromstring(c).findtext('id')}</id></channel>" for c in channels
    )


def mirth_sync_clone(w):
    """Writes and commits a folder as mirthSync 3 would, with the channel "lab" in a group."""
    xml = w.channel_xml("lab", [("dose", "")])
    channel = ET.fromstring(xml)
    channel.find(STEPS)[0].find("script").set("msync-fileref", pathlib.Path(MIRTH_SYNC_STEP).name)
    files = {
        "Channels/Ward/index.xml": GROUP.format(members(xml)),
        "Channels/Ward/lab.xml": ET.tostring(channel, encoding="unicode"),
        MIRTH_SYNC_STEP: STEP,
        "CodeTemplates/Units/index.xml": "<codeTemplateLibrary><id>units</id><name>Units</name>"
        "<includeNewChannels>true</includeNewChannels><codeTemplates><codeTemplate><id>dose</id>"
        "</codeTemplate></codeTemplates></codeTemplateLibrary>",
        "CodeTemplates/Units/Dose.xml": "<codeTemplate><id>dose</id><name>Dose</name><contextSet>"
        "<delegate><contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>"
        f"\n<properties><type>FUNCTION</type><code>\n{dose('mg')}</code></properties></codeTemplate>",
        "ConfigurationMap.xml": "<map><entry><string>site</string>"
        "<com.mirth.connect.util.ConfigurationProperty><value> North</value>"
        "</com.mirth.connect.util.ConfigurationProperty></entry></map>",
    }
    for path, text in files.items():
        write(w.repo / path, text)
    commit(w.repo)
    return w.repo, w.repo / MIRTH_SYNC_STEP


def own_clone(w):
    w.create(w.channel_xml("lab", [("dose", "msg = dose(5) + ' North';")]))
    git(w.folder, "clone", w.repo, "clone")
    shutil.rmtree(w.data)
    return w.folder / "clone", w.folder / "clone/channels/lab/source/transformer/dose.js"


def encoded(done):
    return json.loads(done.stdout)["connectorMessages"][0]["content"]["encoded"]["text"]


def previews_records_and_accepts(w, clone, step):
    message = write(w.folder / "message.txt", "x")
    expect(encoded(run(w, clone, "preview", "--channel", "lab", message)), "5 mg North")
    expect(encoded(run(w, step.parent, "preview", message)), "5 mg North")
    run(w, clone, "preview", message, code=2)
    expect(json.loads(run(w, w.folder, "channels", "--folder", clone).stdout)["name"], "lab")
    assert "function dose" in run(w, step.parent, "export").stdout

    record = ["test", "--record", "Dose", "--input", message]
    run(w, clone, *record)
    assert "already a test" in run(w, clone, *record, code=1).stderr
    run(w, clone, "test", "--record", "Other", "--input", message)
    run(w, clone, "test", "--input", message, code=2)
    commit(clone)
    expect(run(w, clone, "test").stdout, "PASS lab: Dose\nPASS lab: Other\n2 passed, 0 failed\n")
    run(w, clone, "test", "--accept")
    expect(git(clone, "status", "--porcelain"), "")

    step.write_text("msg = dose(6); $c('run', UUIDGenerator.getUUID());")
    run(w, clone, "test", code=1)
    assert 'did you mean "Dose"' in run(w, clone, "test", "--only", "dose", code=1).stderr
    assert "got '6 mg'" in run(w, clone, "test", "--accept", "--only", "Dose").stdout
    assert run(w, clone, "test", code=1).stdout.startswith("PASS lab: Dose\nFAIL lab: Other")
    run(w, clone, "test", "--record", "Other")
    run(w, clone, "test")

    step.write_text("\nmsg = dose(;")
    failure = run(w, clone, "test", "--accept", code=1).stdout
    assert f"{step.relative_to(clone)}:2: " in failure and "ACCEPTED" not in failure, failure
    assert not list(w.data.glob("*")), "a workspace was created"


@check
def commands_work_in_our_own_layout(w):
    previews_records_and_accepts(w, *own_clone(w))


@check
def commands_work_in_the_layout_of_mirth_sync(w):
    previews_records_and_accepts(w, *mirth_sync_clone(w))
    template = w.repo / "CodeTemplates/Units/Dose.xml"
    template.write_text(template.read_text().replace("return", "return return"))
    assert "CodeTemplates/Units/Dose.xml:3: " in run(w, w.repo, "test", code=1).stdout


@check
def what_a_folder_leaves_out_is_named(w):
    clone, _ = mirth_sync_clone(w)
    (clone / "CodeTemplates/Units/Dose.xml").unlink()
    write(clone / "Resources.xml", "<list><a.Plugin><id>p</id><name>Vault</name></a.Plugin></list>")
    for done in (
        run(w, clone, "export", "--all"),
        w.run("import", clone),
        w.attempt("folder", "--link", clone),
    ):
        assert "the code template dose has no file" in done.stderr, done
        assert 'the resource "Vault" is left out' in done.stderr, done


@check
def a_changed_configuration_map_is_noticed(w):
    clone, _ = mirth_sync_clone(w)
    w.attempt("folder", "--link", clone)
    w.run("folder", "--trust")
    file = clone / "ConfigurationMap.xml"
    for old, new, settle in [
        ("North", "South", ["import", file, "--accept", "all"]),
        ("South", "West", ["folder", "--link", clone]),
    ]:
        write(file, file.read_text().replace(old, new))
        assert '"site" has changed' in w.run("export", "--channel", "lab").stderr
        w.run(*settle)
        done = w.run("export", "--all")
        assert "South" in done.stdout and "has changed" not in done.stderr, done


@check
def a_channel_in_two_files_is_counted_once(w):
    xml = w.channel("lab").read_text()
    write(w.repo / "lab.xml", xml)
    write(w.repo / "all.xml", f"<list>{xml}</list>")
    expect(on_terminal(w, "import", w.repo), "Imported 1 channel\n")


@check
def a_key_in_two_files_is_counted_once(w):
    w.run("import", write(w.folder / "a.properties", "site = North\nward = 4"))
    backup = write(w.folder / "backup.xml", w.output("export", "--all"))
    other = write(w.folder / "b.properties", "site = North\nroom = 1")
    summary = on_terminal(w, "import", "--accept", "all", backup, other)
    assert "3 configuration keys" in summary, summary


@check
def a_folder_is_imported_again_after_a_pull(w):
    mirth_sync_clone(w)
    summary = on_terminal(w, "import", "--accept", "all", w.repo)
    expect(summary, "Imported 1 channel, 1 group, 1 library and 1 configuration key\n")
    w.serve(options=["--deploy-all"])
    expect(w.result("lab"), "5 mg North")
    template = w.repo / "CodeTemplates/Units/Dose.xml"
    template.write_text(template.read_text().replace("mg", "ug"))
    expect(w.run("import", "--replace", "--accept", "all", w.repo).stdout, "")
    w.run("deploy", "--group", "Ward")
    expect(w.result("lab"), "5 ug North")
    (w.repo / MIRTH_SYNC_STEP).unlink()
    assert MIRTH_SYNC_STEP in w.run("import", "--replace", w.repo, code=1).stderr
    (empty := w.folder / "empty").mkdir()
    assert "nor the layout of Millrace or mirthSync" in w.run("import", empty, code=1).stderr


@check
def a_test_is_recorded_in_a_workspace(w):
    w.create(w.channel_xml("lab", [("dose", "msg = dose(5);")]))
    w.run("test", "--record", "Dose", "--input", "-", stdin="x")
    assert (w.repo / "channels/lab/tests/dose/test.json").exists()
    w.serve()
    w.step_file("lab", "dose").write_text("msg = dose(6);")
    w.run("test", code=1)
    w.run("test", "--accept")
    run(w, w.repo, "test")


@check
def watching_runs_again_after_a_change(w):
    clone, step = mirth_sync_clone(w)
    run(w, clone, "test", "--record", "Dose", "--input", write(w.folder / "message.txt", "x"))
    w.run("test", "--watch", code=2)
    command = ["timeout", "60", w.binary, "test", "--watch"]
    with subprocess.Popen(command, cwd=clone, stdout=subprocess.PIPE, text=True) as process:
        try:
            for text, result in [("msg = 1;", "PASS"), (STEP, "FAIL"), (STEP, "PASS")]:
                lines = []
                while not (line := process.stdout.readline()).startswith("Waiting"):
                    assert line, lines
                    lines.append(line.strip())
                assert f"{result} lab: Dose" in lines, lines
                step.write_text(text)
        finally:
            process.terminate()


@check
def exports_warn_of_placeholders(w):
    clone, _ = own_clone(w)
    file = clone / "channels/lab/channel.xml"
    channel = ET.parse(file)
    write(clone / "groups.xml", f"<list>{GROUP.format(members(file.read_text()))}</list>")
    assert "__SECRET__" not in run(w, clone, "export", "--all").stderr
    ET.SubElement(channel.find("destinationConnectors//properties"), "password").text = "__SECRET__"
    channel.write(file)
    for options, root in [
        (["--channel", "lab"], "channel"),
        (["--group", "Ward"], "channelGroup"),
        (["--all"], "serverConfiguration"),
    ]:
        done = run(w, clone, "export", *options)
        expect(ET.fromstring(done.stdout).tag, root)
        assert "dose(5)" in done.stdout and "Password has the placeholder" in done.stderr, done
    assert 'did you mean "Ward"' in run(w, clone, "export", "--group", "ward", code=1).stderr
    run(w, clone, "export", code=2)


@check
def several_channels_are_controlled_and_each_failure_is_named(w):
    channels = {name: ET.fromstring(w.channel_xml(name, [])) for name in ("a", "b", "c", "d")}
    for name in "c", "d":
        channels[name].find("deployScript").text = "throw new Error('no');"
    texts = [ET.tostring(channel, encoding="unicode") for channel in channels.values()]
    w.create(*texts)
    w.imports(GROUP.format(members(*texts[:2])))
    w.serve()

    def states():
        return [channel["state"] for channel in w.json("status")[0]["channels"]]

    expect(on_terminal(w, "deploy", "--group", "Ward"), "Deployed 2 channels; 2 started\n")
    expect(w.run("pause", "--channel", "a", "--channel", "b", "--channel", "c").stdout, "")
    expect(states(), ["PAUSED", "PAUSED", "UNDEPLOYED", "UNDEPLOYED"])
    expect(on_terminal(w, "stop", "--channel", "a"), "Stopped a\n")
    w.run("start", "--group", "Ward")
    expect(states()[:2], ["STARTED", "STARTED"])
    w.run("stop", "--group", "Ward", "--destination", "1", code=2)
    w.run("halt", "--channel", "a", "--channel", "x", code=1)
    expect(states()[0], "STARTED")
    lines = w.run("redeploy", code=1).stderr.splitlines()
    expect(lines[-1], "millrace: Deployed 2 channels; 2 started, 2 failed")
    for name in "c", "d":
        assert any(f'"{name}"' in line or f" {name}: " in line for line in lines), lines


@check
def a_terminal_gets_text(w):
    w.create(w.channel_xml("lab", [("dose", "msg = dose(5) + '\\r\\x1b[2J';")]))
    message = write(w.folder / "message.txt", "x")
    text = on_terminal(w, "preview", "--channel", "lab", message)
    assert (
        "  Source: would be TRANSFORMED\n    Encoded:\n      5 mg\n      \\u001b[2J\n" in text
    ), text
    assert on_terminal(w, "folder").endswith("The workspace and the files are the same.\n")
    assert ["smtpPort", "25"] in map(str.split, on_terminal(w, "settings").splitlines())
    assert on_terminal(w, "channels").startswith("NAME ")
    for command in ["preview", "--channel", "lab", message], ["folder"], ["settings"]:
        json.loads(on_terminal(w, *command, "--json"))


@check
def the_shell_completes_channels_and_choices(w):
    w.create(w.channel_xml("ADT inbound", []), w.channel_xml("lab", []))
    script = TESTS.parent / "packaging/linux/completion.bash"

    def offered(*words, **variables):
        program = (
            f'source {script}; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1));'
            '_millrace "$1" "${@: -1}" "${@: -2:1}"; printf "%s\\n" "${COMPREPLY[@]}"'
        )
        command = ["bash", "-c", program, "-", w.binary, *words]
        output = subprocess.check_output(command, env=environment(w, **variables), text=True)
        return output.strip().splitlines()

    expect(offered("deploy", "--channel", ""), ["ADT\\ inbound", "lab"])
    expect(offered("deploy", "--channel", "ADT\\ i"), ["ADT\\ inbound"])
    elsewhere = {"MILLRACE_DATA_DIR": str(w.folder / "none")}
    expect(offered("deploy", "--channel", "l", **elsewhere), [])
    expect(offered("deploy", "--data-dir", w.data, "--channel", "l", **elsewhere), ["lab"])
    expect(offered("test", "--folder", w.repo, "--channel", "l", **elsewhere), ["lab"])
    expect(offered("import", "--accept", "al"), ["alerts", "all"])
    expect(offered("test", "--allow", "n"), ["network"])
    expect(offered("test", "--junit", ""), [])
    assert "--watch" in offered("test", "--accept", "--w")


@check
def a_sample_is_read_in_the_encoding_of_the_source(w):
    source = "TCP Listener", "TcpReceiver", {"charsetEncoding": "ISO-8859-1"}
    w.run("import", w.channel("lab", source, step="msg = msg.toUpperCase();"))
    for encoding, expected in ("latin-1", "MÜLLER"), ("utf-8", "undeclared-utf8"):
        (file := w.folder / encoding).write_bytes("Müller".encode(encoding))
        message = json.loads(w.output("preview", "--channel", "lab", file, code=None))
        assert expected in str(message["connectorMessages"][0]), message
    recorded = w.output(
        "test", "--channel", "lab", "--record", "a", "--input", w.folder / "latin-1"
    )
    assert "warning" not in recorded, recorded


@check
def a_new_test_names_the_warning_of_its_message(w):
    w.run("import", w.channel("lab"))
    (file := w.folder / "broken").write_bytes(b"\xff")
    recorded = w.output("test", "--channel", "lab", "--record", "a", "--input", file)
    assert "bytes that are invalid" in recorded, recorded


@check
def a_failing_file_reader_has_a_reason(w):
    reader = "File Reader", "FileReceiver", {"host": str(write(w.folder / "not a folder", ""))}
    w.serve(w.channel("lab", reader))

    def reasons():
        return [item["reason"] for item in json.loads(w.output("status"))["attention"]["items"]]

    until(reasons, "the failure")
    expect(reasons(), ["Source error"])


@check
def a_broken_export_does_not_stop_the_others(w):
    folder = w.folder / "exports"
    write(folder / "good.xml", w.channel("good").read_text())
    write(folder / "cut.xml", w.channel("cut").read_text()[:900])
    preview = ("preview", "--channel", "good", write(w.folder / "message", "text"))

    done = run(w, folder, *preview)
    assert "cut.xml" in done.stderr and json.loads(done.stdout)["processed"], done
    expect(run(w, folder, *preview, "--allow", "files", code=1).stdout, "")
    done = run(w, folder, "test", code=1)
    assert "cut.xml" in done.stdout and "1 failed" in done.stdout, done
    assert "cut.xml" in run(w, folder, "import", folder, code=1).stderr
    expect([channel["name"] for channel in w.json("channels")], ["good"])


if __name__ == "__main__":
    sys.exit(main(__doc__, GitSandbox))
