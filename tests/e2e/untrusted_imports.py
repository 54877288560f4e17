#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that importing runs nothing and that a restart restores exactly what was deployed."""
import argparse, contextlib, json, pathlib, sqlite3, subprocess, sys, tempfile, traceback

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import TESTS, Millrace, StartupError, Tally

CHANNEL = (TESTS / "cases" / "raw_raw" / "channel.xml").read_text()
CHANNEL_ID = "4a74058f-3e2d-5b31-9ff5-15ddc38540e1"


class Workspace:
    """A workspace whose scripts leave a file behind to show that they ran."""

    def __init__(self, binary, top):
        self.binary, self.top, self.data, self.marks = binary, top, top / "data", top / "marks"
        self.data.mkdir(mode=0o700)
        self.marks.mkdir()

    def file(self, text):
        path = self.top / f"{len(list(self.top.iterdir()))}.xml"
        path.write_text(text)
        return path

    def mark(self, name):
        return f"FileUtil.write('{self.marks / name}', false, 'x');"

    def take_marks(self):
        names = {path.name for path in self.marks.iterdir()}
        for name in names:
            (self.marks / name).unlink()
        return names

    def run(self, *args, code=0):
        done = subprocess.run([self.binary, *args, "--data-dir", self.data], capture_output=True, text=True, timeout=60)
        assert done.returncode == code, (args, done.returncode, done.stderr)
        return done

    def imports(self, text, *options):
        return self.run("import", *options, self.file(text)).stderr

    def states(self):
        return {row["name"]: row["state"] for row in json.loads(self.run("status").stdout)["channels"]}

    @contextlib.contextmanager
    def serve(self, *texts, options=()):
        engine = Millrace(self.binary, self.data, [self.file(text) for text in texts], options=options)
        try:
            yield engine
        finally:
            engine.stop()

    def restart(self, *texts, options=()):
        """Starts and stops the engine, and returns the marks left since the last call."""
        with self.serve(*texts, options=options):
            pass
        return self.take_marks()


def channel(name, script="return;", export=""):
    return (CHANNEL.replace(CHANNEL_ID, name).replace("<name>raw_raw<", f"<name>{name}<")
            .replace("<deployScript>return;", "<deployScript>" + script)
            .replace("</channel>", f"<exportData>{export}</exportData></channel>"))


def libraries(name, code, context="CHANNEL_DEPLOY", revision=1, extra=""):
    return (f"<codeTemplateLibraries><codeTemplateLibrary><id>{name}</id><name>{name}</name>{extra}<codeTemplates>"
            f"<codeTemplate><id>{name}1</id><name>code</name><revision>{revision}</revision><contextSet><delegate>"
            f"<contextType>{context}</contextType></delegate></contextSet><properties><type>COMPILED_CODE</type>"
            f"<code>{code}</code></properties></codeTemplate></codeTemplates></codeTemplateLibrary></codeTemplateLibraries>")


def backup(content):
    return f'<serverConfiguration version="4.5.2"><channels>{channel("other")}</channels>{content}</serverConfiguration>'


def global_deploy(script):
    return f"<globalScripts><entry><string>Deploy</string><string>{script}</string></entry></globalScripts>"


def an_imported_channel_waits(w):
    w.imports(channel("theirs", w.mark("theirs"), "<dependentIds><string>mine</string></dependentIds>"))
    watchdog = "ChannelUtil.deployChannel('theirs');"
    assert w.restart(channel("mine", watchdog + w.mark("mine"))) == {"mine"}
    assert w.restart(options=["--deploy-all"]) == {"mine", "theirs"}


def a_replaced_channel_keeps_its_previous_version(w):
    w.restart(channel("lab", w.mark("old")))
    pruning = "<metadata><pruningSettings><pruneMetaDataDays>1</pruneMetaDataDays></pruningSettings></metadata>"
    w.imports(channel("lab", w.mark("first")).replace("<name>lab<", "<name>renamed<"), "--replace")
    w.run("export", "--channel", "lab")     # The running version keeps its name.
    w.imports(channel("lab", w.mark("new"), pruning), "--replace")
    assert w.restart() == {"old"}
    with w.serve():
        assert w.take_marks() == {"old"}
        assert '"lab"' not in w.run("prune").stdout
        w.run("deploy", "--channel", "lab")
        assert w.take_marks() == {"new"}
        assert '"lab"' in w.run("prune").stdout
    assert w.restart() == {"new"}


def shared_code_is_held_back(w):
    w.restart(backup(global_deploy("var mine;")), channel("lab", "var mine;", libraries("common", w.mark("mine"))))
    everywhere = "<includeNewChannels>true</includeNewChannels>"
    for_lab = "<enabledChannelIds><string>lab</string></enabledChannelIds>"
    files = {
        "newer": channel("a", export=libraries("common", w.mark("newer"), revision=9)),
        "everywhere": channel("b", export=libraries("b", w.mark("everywhere"), extra=everywhere)),
        "for_lab": backup(libraries("c", w.mark("for_lab"), extra=for_lab)),
        "global_library": channel("d", export=libraries("d", w.mark("global_library"), "GLOBAL_DEPLOY")),
        "global_script": backup(global_deploy(w.mark("global_script"))),
    }
    warnings = [w.imports(text, "--replace") for text in files.values()]
    assert w.restart(channel("later", "var mine;")) == {"mine"}
    assert all("held back" in warning for warning in warnings), warnings
    for text in files.values():
        assert "held back" not in w.imports(text, "--replace", "--accept", "all")
    assert w.restart() == set(files)


def planted_code_does_not_join_a_trusted_file(w):
    for_lab = "<enabledChannelIds><string>lab</string></enabledChannelIds>"
    for planted, trusted in [
            (backup(libraries("a", w.mark("a"), extra=for_lab)), channel("lab", "var mine;")),
            (channel("b", export=libraries("b", w.mark("b"), revision=9)), channel("ward", "var mine;", libraries("b", "var b;"))),
            (channel("c", export=libraries("c", w.mark("c"), "GLOBAL_DEPLOY")), backup(global_deploy("var mine;")))]:
        w.imports(planted)
        with contextlib.suppress(StartupError):
            assert not w.restart(trusted)
        assert "not been reviewed" in (w.data / "serve.log").read_text() and not w.take_marks()
        w.imports(planted, "--replace", "--accept", "code-templates")
        assert w.restart(trusted)


def configuration_is_held_back(w):
    w.run("settings", "--set", "scriptsMayRunPrograms=false")
    entry = "com.mirth.connect.util.ConfigurationProperty"
    text = backup(
        "<alerts><alertModel><id>a</id><name>a</name><enabled>true</enabled></alertModel></alerts>"
        f"<configurationMap><entry><string>host</string><{entry}><value>secret</value></{entry}></entry></configurationMap>"
        '<pluginProperties><entry><string>Millrace</string><properties><property name="pruner.enabled">true</property>'
        "</properties></entry></pluginProperties>")

    def applied():
        w.run("deploy", "--channel", "lab")
        return (json.loads(w.run("settings").stdout)["scriptsMayRunPrograms"], json.loads(w.run("alerts").stdout)["enabled"],
                json.loads(w.run("pruner-settings").stdout)["enabled"], bool(w.take_marks()))

    with w.serve(channel("lab", "if ($cfg('host')) " + w.mark("host"))):
        warnings = w.imports(text)
        assert applied() == (False, False, False, False)
        assert warnings.count("held back") == 4 and "secret" not in warnings, warnings
        w.imports(text, "--replace", "--accept", "all")
        assert applied() == (False, True, True, True)
    with w.serve(text):
        assert not applied()[0]
        w.imports(text, "--replace", "--accept", "script-permissions")
        assert applied()[0]
    w.run("import", "--accept", "everything", w.file(text), code=2)


def states_survive_a_crash_and_a_shutdown(w):
    wanted = {"start": "STARTED", "pause": "PAUSED", "stop": "STOPPED", "undeploy": "UNDEPLOYED"}
    with w.serve(*map(channel, wanted)) as engine:
        for command in wanted:
            w.run(command, "--channel", command)
        engine.process.kill()
    for _ in range(2):
        with w.serve():
            assert w.states() == wanted, w.states()


def a_stranded_queue_is_reported(w):
    with w.serve(channel("lab").replace("<queueEnabled>false", "<queueEnabled>true")):
        w.run("stop", "--channel", "lab", "--destination", "1")
        w.run("send", "--channel", "lab", w.file("message"))
        w.run("undeploy", "--channel", "lab")
    w.restart()
    assert "has queued messages (1)" in (w.data / "serve.log").read_text()


def a_workspace_without_a_record_restores_what_has_run(w):
    w.restart(channel("ran", w.mark("ran")))
    w.imports(channel("imported", w.mark("imported")))
    with contextlib.closing(sqlite3.connect(w.data / "millrace.db")) as database, database:
        database.execute("DELETE FROM configuration WHERE name = 'recordsDeployments'"
                         " OR category IN ('deployments', 'unreviewedChannels')")
    assert w.restart() == {"ran"}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    binary = parser.parse_args().millrace
    tally = Tally()
    for test in (an_imported_channel_waits, a_replaced_channel_keeps_its_previous_version, shared_code_is_held_back,
                 configuration_is_held_back, states_survive_a_crash_and_a_shutdown, a_stranded_queue_is_reported,
                 a_workspace_without_a_record_restores_what_has_run, planted_code_does_not_join_a_trusted_file):
        with tempfile.TemporaryDirectory(prefix="millrace-imports-") as top:
            try:
                test(Workspace(binary, pathlib.Path(top)))
                tally.add(True)
            except (AssertionError, RuntimeError):
                traceback.print_exc()
                tally.add(False)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
