#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that validation and imports report only what applies, and each cause once."""

import json
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS
from harness import check, expect, main, plugins
from import_sandbox import ImportSandbox, channel, libraries

FROM_OIE = "<metadata><lastModified><time>1</time></lastModified></metadata>"
EVERYWHERE = "<includeNewChannels>true</includeNewChannels>"


def listed(w):
    return [(p["code"], p["channels"]) for p in w.json("validate", code=None)]


def library_file(*arguments, **options):
    return libraries(*arguments, **options).replace("codeTemplateLibraries>", "list>")


def oauth_sender(w, name, url, **settings):
    own = plugins(
        OAuth={"enabled": True, "tokenUrl": url, "clientId": "a", "clientSecret": "b"},
        GiveUp={"refusals": 2},
        Backoff={"longestIntervalMillis": 60000},
    )
    settings |= own | {"host": url, "content": "a", "queueEnabled": True}
    return w.channel(name, destination=("HTTP Sender", "HttpDispatcher", settings))


@check
def only_credentials_that_leave_the_machine_need_https(w):
    local = "127.0.0.1:8080", "LOCALHOST", "[::1]:1", "127.1.2.3"
    w.run("import", *(oauth_sender(w, f"l{n}", f"http://{at}/a") for n, at in enumerate(local)))
    expect(w.json("validate"), [])

    remote = "example.org", "127.0.0.1.example.org", "localhost:1@example.org", "localhost${rest}"
    files = [oauth_sender(w, f"r{n}", f"http://{at}/a") for n, at in enumerate(remote)]
    proxy = {"useProxyServer": True, "proxyAddress": "example.org", "proxyPort": 1}
    files.append(oauth_sender(w, "proxied", "http://localhost/", **proxy))
    w.run("import", *files)
    warned = {names[0] for code, names in listed(w) if code == "unencrypted-credentials"}
    expect(warned, {file.stem for file in files})
    assert w.run("warnings", "--set", "unencrypted-credentials=off", code=None).returncode != 0


@check
def portability_is_listed_only_where_oie_matters(w):
    w.imports(
        f"<list>{channel('ours', 'class A {}')}{channel('theirs', 'class A {}', FROM_OIE)}</list>"
    )
    expect([p["channel"] for p in w.json("validate")], ["theirs"])
    assert "OIE does not" in w.run("export", "--channel", "ours").stderr

    login = "--url", "http://127.0.0.1:1", "--user", "a", "--password-file", "-"
    w.run("oie", "add", "prod", *login, stdin="b")
    found = listed(w)
    expect([names for _, names in found], [["ours"], ["theirs"]])

    w.run("warnings", "--set", found[0][0] + "=off")
    expect(listed(w), [])
    assert "OIE does not" in w.run("export", "--channel", "ours").stderr


@check
def an_export_names_a_connector_that_oie_lacks(w):
    w.run("import", w.channel("a", destination=("Document Publisher", "DocumentPublisher", {})))
    assert "oie-no-connector" in w.run("export", "--channel", "a").stderr


@check
def levels_apply_to_import_deployment_and_folders(w):
    both = f"<list>{channel('a', export='<odd/>')}{channel('b', export='<odd/>')}</list>"
    expect(w.imports(both).count("[unknown-setting] [2 channels]"), 1)
    w.serve()
    w.run("warnings", "--channel", "a", "--set", "unknown-setting=off")
    expect(listed(w), [("unknown-setting", ["b"])])
    expect(w.imports(both, "--replace").count("[unknown-setting]\n"), 1)
    expect(w.run("deploy", "--channel", "a", "--channel", "b").stderr.count("[unknown-setting]"), 1)

    (w.marks / "both.xml").write_text(both)
    (w.marks / "broken.xml").write_text("<channel>")
    command = w.binary, "validate", "--folder", w.marks, "--warning-levels", "b/unknown-setting=off"
    found = map(json.loads, subprocess.run(command, capture_output=True).stdout.splitlines())
    expect(
        [(p["code"], p["channels"]) for p in found],
        [("unreadable-item", []), ("unknown-setting", ["a"])],
    )


@check
def a_library_that_is_not_enabled_is_one_line(w):
    w.imports(library_file("tools", "function one() {}\nfunction two() {}"))
    w.imports(f"<list>{channel('a', 'one(); two();')}{channel('b', 'two();')}</list>")
    expect([p["channels"] for p in w.json("validate")], [["a", "b"]])


@check
def the_pruner_is_mentioned_once_there_is_a_message(w):
    pruning = "<pruningSettings><pruneMetaDataDays>7</pruneMetaDataDays></pruningSettings>"
    with w.running_xml(*(channel(name, export=f"<metadata>{pruning}</metadata>") for name in "ab")):
        expect(w.json("validate"), [])
        for name in "ab":
            w.send(name, b"text")
    expect(listed(w), [("pruner-off", ["a", "b"])])


@check
def advice_fits_the_mistake(w):
    settings = {"host": "/dev/null/out", "outputPattern": "a", "template": "a"}
    writer = "File Writer", "FileDispatcher", settings
    w.run("import", w.channel("a", None, writer, "msg = messageObject.getRawData();"))
    folder, name = (p["text"] for p in w.json("validate"))
    assert "does not exist" in folder and "permissions" not in folder, folder
    assert "connectorMessage" in name, name


@check
def migrations_are_one_line(w):
    old = ET.parse(TESTS / "cases/old_channel_3_4/channel.xml").getroot()
    files = []
    for name in "abc":
        old.find("id").text = old.find("name").text = name
        files.append(w.file(ET.tostring(old, encoding="unicode")))
    expect(w.run("import", *files).stderr.count(" migrated from "), 1)


@check
def an_empty_workspace_takes_libraries_without_running_them_unreviewed(w):
    w.imports(channel("theirs", "var a;"))
    assert "held back" not in w.imports(library_file("site", w.mark("site"), extra=EVERYWHERE))
    w.imports(channel("unrelated", "var a;"))
    expect(w.restart(channel("mine", "var a;")), set())

    with w.running():
        w.run("deploy", "--channel", "unrelated")
        expect(w.take_marks(), set())
        w.run("deploy", "--channel", "theirs")
        expect(w.take_marks(), {"site"})
        w.run("undeploy", "--channel", "theirs")
    expect(w.restart(channel("later", "var a;")), {"site"})


if __name__ == "__main__":
    sys.exit(main(__doc__, ImportSandbox))
