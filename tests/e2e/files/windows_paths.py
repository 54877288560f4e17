#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that Windows paths are reported and refused, unless the workspace maps them."""

import os
import pathlib
import shlex
import sqlite3
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import StartupError
from harness import FAST_POLLING, check, expect, main, until


def run(box, command, *arguments):
    done = subprocess.run(
        [box.options.millrace, command, "--data-dir", box.data, *arguments],
        capture_output=True,
        text=True,
        timeout=120,
    )
    return done.stdout + done.stderr


def writer(box, folder, name="a", step="1;"):
    return box.channel(
        "writer",
        step=step,
        destination=(
            "File Writer",
            "FileDispatcher",
            {"host": folder, "outputPattern": name, "template": "${message.rawData}"},
        ),
    )


def channels(box):
    os.chdir(box.folder)
    external = box.channel("external", step=r"C:\hl7\step.js")
    external.write_text(
        external.read_text()
        .replace("javascriptstep.JavaScriptStep", "scriptfilestep.ExternalScriptStep")
        .replace("<script>C", "<scriptPath>C")
        .replace(".js</script>", ".js</scriptPath>")
    )
    return [
        writer(box, "c:/HL7/out", "${name}", "$c('name', String(msg));"),
        external,
        box.channel(
            "reader",
            (
                "File Reader",
                "FileReceiver",
                FAST_POLLING
                | {
                    "host": r"\\nas\lab",
                    "checkFileAge": False,
                    "afterProcessingAction": "MOVE",
                    "moveToDirectory": r"C:\hl7\done",
                },
            ),
        ),
        box.channel(
            "database",
            destination=(
                "Database Writer",
                "DatabaseDispatcher",
                {
                    "url": r"jdbc:sqlite:C:\hl7\a.db",
                    "driver": "org.sqlite.JDBC",
                    "query": "INSERT INTO t VALUES (1)",
                },
            ),
        ),
    ]


@check
def are_reported_at_import_and_refused_at_deployment(box):
    for file in channels(box):
        assert "is a Windows path" in (text := run(box, "import", file)), (file, text)
        try:
            box.serve(file)
        except StartupError as error:
            assert "is a Windows path" in str(error), error
        else:
            raise AssertionError(f"{file} was deployed")
    assert "is a Windows path" in run(
        box, "import", box.channel("script", step=r"FileUtil.read('D:\\a');")
    )
    assert "Windows" not in run(
        box, "import", box.channel("other", step=r"var a = ['\\d+', '//PID', 'a:b'];")
    )


@check
def are_ignored_in_a_setting_that_is_not_in_use(box):
    def reader(action):
        return box.channel(
            action,
            (
                "File Reader",
                "FileReceiver",
                {
                    "host": box.folder / "in",
                    "errorReadingAction": action,
                    "errorMoveToDirectory": "C:/error",
                },
            ),
        )

    assert "is a Windows path" in run(box, "import", reader("MOVE"))
    assert "Windows" not in run(box, "import", reader("NONE"))
    box.serve(reader("NONE"))


@check
def are_refused_at_use(box):
    os.chdir(box.folder)
    box.serve(writer(box, "${folder}", step="$c('folder', 'C:/out'); eval(String(msg));"))
    scripts = [
        b"1",
        rb"FileUtil.write('C:\\a', false, 'x')",
        b"new java.io.File('C:/a').getAbsoluteFile().mkdirs()",
        b"java.nio.file.Files.createDirectories(java.nio.file.Paths.get('C:/a').toAbsolutePath())",
        b"FileUtil.read('//nas/lab/a')",
        b"new java.io.File('//nas/lab/a').mkdirs()",
        b"java.nio.file.Files.createDirectories(java.nio.file.Paths.get('//nas/lab/a'))",
        b"org.apache.commons.io.FileUtils.touch(new java.io.File('//nas/lab/a/b'))",
        b"java.lang.Runtime.getRuntime().exec('C:/a.exe')",
        b"DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite:C:a.db', '', '')",
    ]
    for script in scripts:
        box.send("writer", script)
    for script, message in zip(scripts, box.engine.messages("writer"), strict=True):
        failed = message["connectorMessages"][1 if script == b"1" else 0]
        assert failed["status"] == "ERROR" and "is a Windows path" in str(failed), failed
    expect(list(box.folder.glob("C:*")), [])
    assert not os.path.exists("/nas")


@check
def work_when_mapped(box):
    root = box.folder / "hl7"
    (root / "in").mkdir(parents=True)
    (root / "in/a").write_text("a")
    (root / "step.js").write_text(
        r"new java.io.File('C:\\hl7\\x\\y').mkdirs(); FileUtil.write('C:\\hl7\\x\\y\\z', false, 'z');"
    )
    database = sqlite3.connect(root / "a.db")
    database.execute("CREATE TABLE t (n)")
    box.serve()
    assert "or Windows path" in run(box, "settings", "--set", "pathMappings=a=/b")
    run(
        box,
        "settings",
        "--set",
        rf"pathMappings=C:={box.folder}/wrong; C:\hl7={root}; //nas/lab={root}/in",
    )
    box.serve(*channels(box))
    for name in "writer", "external", "database":
        box.send(name, b"a")
    box.send("writer", rb"..\escaped")
    box.wait_for("writer", sent=1, error=1)
    until((root / "done/a").exists, "the file to be moved")
    expect([(root / name).read_text() for name in ("out/a", "x/y/z")], ["a", "z"])
    expect(database.execute("SELECT n FROM t").fetchall(), [(1,)])


@check
def import_prints_the_command_that_maps_them(box):
    said = box.run("import", *channels(box)).stderr.decode()
    command = shlex.split(said.partition("local folders, run: ")[2])
    expect(command[:2], ["millrace", "endpoints"])
    subprocess.run([box.binary, *command[1:]], check=True, capture_output=True)
    assert "Windows path" not in box.run("import", "--replace", *channels(box)).stderr.decode()
    box.serve(box.folder / "writer.xml")
    box.send("writer", b"a")
    box.wait_for("writer", sent=1)
    expect((box.folder / "data-files/C/HL7/out/a").read_text(), "a")


@check
def import_into_a_running_engine_adds_to_its_mappings(box):
    box.serve()
    box.run("settings", "--set", "pathMappings=Z:=/srv/z")
    command = box.run("import", *channels(box)).stderr.decode().partition("local folders, run: ")[2]
    subprocess.run([box.binary, *shlex.split(command)[1:]], check=True, capture_output=True)
    mappings = box.json("settings")[0]["pathMappings"]
    assert "Z:=/srv/z" in mappings and f"C:={box.folder}/data-files/C" in mappings, mappings


@check
def are_mapped_or_refused_on_the_jvm(box):
    os.chdir(box.folder)
    box.serve()
    run(box, "settings", "--set", f"pathMappings=C:={box.folder}/c")
    box.serve(
        box.channel(
            "jvm",
            step="new java.util.concurrent.Phaser(); var drive = String(msg)[0] + ':'; eval(String(msg).slice(1));",
        )
    )
    scripts = [
        rb"new java.io.File(drive + '\\', 'a\\b').mkdirs()",
        rb"new java.io.FileOutputStream(new java.io.File(drive + '/a', 'g')).close()",
        rb"new java.io.FileWriter(drive + '\\a\\c', true).close()",
        rb"java.io.RandomAccessFile(new java.lang.String(drive + '/a/d'), 'rw').close()",
        rb"java.nio.file.Files.createDirectories(java.nio.file.Paths.get(drive, 'a', 'e'))",
        rb"java.nio.file.Files.createFile(java.nio.file.FileSystems.getDefault().getPath(drive + '\\a\\f'))",
    ]
    for script in scripts:
        box.send("jvm", b"C" + script)
        box.send("jvm", b"D" + script)
    expect(
        ["is a Windows path; change" in str(message) for message in box.engine.messages("jvm")],
        [False, True] * len(scripts),
    )
    expect(sorted(os.listdir("c/a")), list("bcdefg"))
    expect(list(box.folder.glob("?:*")), [])


@check
def do_not_exist_for_a_script_that_asks(box):
    os.chdir(box.folder)
    step = """var path = String(msg), file = new java.io.File(path), Files = java.nio.file.Files;
        msg = [file.exists(), file.isDirectory(), new java.io.File(file, '.').canRead(),
            Files.exists(java.nio.file.Paths.get(path)), Files.isDirectory(file.toPath()),
            !Files.notExists(file.toPath()), file.getPath()].join();"""
    box.serve(
        box.channel("built-in", step=step),
        box.channel("jvm", step="new java.util.concurrent.Phaser();" + step),
    )
    answers = {"C:/mirth": "false,", r"\\nas\lab": "false,", str(box.folder): "true,"}
    for channel in "built-in", "jvm":
        for path in answers:
            box.send(channel, path.encode())
        sources = [message["connectorMessages"][0] for message in box.engine.messages(channel)]
        expect(
            [source["content"].get("encoded", {"text": source})["text"] for source in sources],
            [answer * 6 + path for path, answer in answers.items()],
        )


if __name__ == "__main__":
    sys.exit(main(__doc__))
