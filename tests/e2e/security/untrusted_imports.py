#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that importing runs nothing and that a restart restores exactly what was deployed."""

import contextlib
import json
import pathlib
import sqlite3
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import StartupError
from harness import check, main
from import_sandbox import ImportSandbox, channel, libraries


def backup(content):
    return f'<serverConfiguration version="4.5.2"><channels>{channel("other")}</channels>{content}</serverConfiguration>'


def global_deploy(script):
    return f"<globalScripts><entry><string>Deploy</string><string>{script}</string></entry></globalScripts>"


@check
def an_imported_channel_waits(w):
    w.imports(
        channel("theirs", w.mark("theirs"), "<dependentIds><string>mine</string></dependentIds>")
    )
    watchdog = "ChannelUtil.deployChannel('theirs');"
    assert w.restart(channel("mine", watchdog + w.mark("mine"))) == {"mine"}
    assert w.restart(options=["--deploy-all"]) == {"mine", "theirs"}


@check
def a_replaced_channel_keeps_its_previous_version(w):
    w.restart(channel("lab", w.mark("old")))
    pruning = "<metadata><pruningSettings><pruneMetaDataDays>1</pruneMetaDataDays></pruningSettings></metadata>"
    w.imports(channel("lab", w.mark("first")).replace("<name>lab<", "<name>renamed<"), "--replace")
    w.run("export", "--channel", "lab")  # The running version keeps its name.
    w.imports(channel("lab", w.mark("new"), pruning), "--replace")
    assert w.restart() == {"old"}
    with w.running_xml():
        assert w.take_marks() == {"old"}
        assert '"lab"' not in w.run("prune").stdout
        w.run("deploy", "--channel", "lab")
        assert w.take_marks() == {"new"}
        assert '"lab"' in w.run("prune").stdout
    assert w.restart() == {"new"}


@check
def shared_code_is_held_back(w):
    w.restart(
        backup(global_deploy("var mine;")),
        channel("lab", "var mine;", libraries("common", w.mark("mine"))),
    )
    everywhere = "<includeNewChannels>true</includeNewChannels>"
    for_lab = "<enabledChannelIds><string>lab</string></enabledChannelIds>"
    files = {
        "newer": channel("a", export=libraries("common", w.mark("newer"), revision=9)),
        "everywhere": channel("b", export=libraries("b", w.mark("everywhere"), extra=everywhere)),
        "for_lab": backup(libraries("c", w.mark("for_lab"), extra=for_lab)),
        "global_library": channel(
            "d", export=libraries("d", w.mark("global_library"), "GLOBAL_DEPLOY")
        ),
        "global_script": backup(global_deploy(w.mark("global_script"))),
    }
    warnings = [w.imports(text, "--replace") for text in files.values()]

    def marks_of_deploying(*texts):
        with w.running_xml(*texts):
            w.run("deploy", "--channel", "lab")
        return w.take_marks()

    assert marks_of_deploying(channel("later", "var mine;")) == {"mine"}
    assert all("held back" in warning for warning in warnings), warnings
    for text in files.values():
        assert "held back" not in w.imports(text, "--replace", "--accept", "all")
    assert w.restart() == {"mine"}  # Accepted code waits for a deployment, like a saved edit.
    assert marks_of_deploying() == {"mine", *files}


@check
def planted_code_does_not_join_a_trusted_file(w):
    for_lab = "<enabledChannelIds><string>lab</string></enabledChannelIds>"
    for planted, trusted in [
        (backup(libraries("a", w.mark("a"), extra=for_lab)), channel("lab", "var mine;")),
        (
            channel("b", export=libraries("b", w.mark("b"), revision=9)),
            channel("ward", "var mine;", libraries("b", "var b;")),
        ),
        (
            channel("c", export=libraries("c", w.mark("c"), "GLOBAL_DEPLOY")),
            backup(global_deploy("var mine;")),
        ),
    ]:
        w.imports(planted)
        with contextlib.suppress(StartupError):
            assert not w.restart(trusted)
        assert "not been reviewed" in (w.data / "serve.log").read_text() and not w.take_marks()
        w.imports(planted, "--replace", "--accept", "code-templates")
        assert w.restart(trusted)


@check
def configuration_is_held_back(w):
    w.run("settings", "--set", "scriptsMayRunPrograms=false")
    entry = "com.mirth.connect.util.ConfigurationProperty"
    text = backup(
        "<alerts><alertModel><id>a</id><name>a</name><enabled>true</enabled></alertModel></alerts>"
        f"<configurationMap><entry><string>host</string><{entry}><value>secret</value></{entry}></entry></configurationMap>"
        '<pluginProperties><entry><string>Millrace</string><properties><property name="pruner.enabled">true</property>'
        "</properties></entry></pluginProperties>"
    )

    def applied():
        w.run("deploy", "--channel", "lab")
        return (
            json.loads(w.run("settings").stdout)["scriptsMayRunPrograms"],
            json.loads(w.run("alerts").stdout)["enabled"],
            json.loads(w.run("pruner-settings").stdout)["enabled"],
            bool(w.take_marks()),
        )

    with w.running_xml(channel("lab", "if ($cfg('host')) " + w.mark("host"))):
        warnings = w.imports(text)
        assert applied() == (False, False, False, False)
        assert warnings.count("held back") == 4 and "secret" not in warnings, warnings
        w.imports(text, "--replace", "--accept", "all")
        assert applied() == (False, True, True, True)
    with w.running_xml(text):
        assert not applied()[0]
        w.imports(text, "--replace", "--accept", "script-permissions")
        assert applied()[0]
    w.run("import", "--accept", "everything", w.file(text), code=2)


@check
def states_survive_a_crash_and_a_shutdown(w):
    wanted = {"start": "STARTED", "pause": "PAUSED", "stop": "STOPPED", "undeploy": "UNDEPLOYED"}
    with w.running_xml(*map(channel, wanted)) as engine:
        for command in wanted:
            w.run(command, "--channel", command)
        engine.process.kill()
    for _ in range(2):
        with w.running_xml():
            assert w.states() == wanted, w.states()


@check
def a_stranded_queue_is_reported(w):
    with w.running_xml(channel("lab").replace("<queueEnabled>false", "<queueEnabled>true")):
        w.run("stop", "--channel", "lab", "--destination", "1")
        w.run("send", "--channel", "lab", w.file("message"))
        w.run("undeploy", "--channel", "lab")
    w.restart()
    assert "has queued messages (1)" in (w.data / "serve.log").read_text()


@check
def a_workspace_without_a_record_restores_what_has_run(w):
    w.restart(channel("ran", w.mark("ran")))
    w.imports(channel("imported", w.mark("imported")))
    with contextlib.closing(sqlite3.connect(w.data / "millrace.db")) as database, database:
        database.execute(
            "DELETE FROM configuration WHERE name = 'recordsDeployments'"
            " OR category IN ('deployments', 'unreviewedChannels')"
        )
    assert w.restart() == {"ran"}


if __name__ == "__main__":
    sys.exit(main(__doc__, ImportSandbox))
