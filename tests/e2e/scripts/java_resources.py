#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the commands for resources and the Java setting, and that a channel gets its class path.

    java_resources.py --millrace BIN

Needs a JRE and the package libh2-java.
"""

import argparse
import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Millrace

H2 = "/usr/share/java/h2.jar"


class JavaResources(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.data, self.libs = self.folder / "data", self.folder / "libs"
        self.data.mkdir()
        self.libs.mkdir()
        shutil.copy(H2, self.libs)

    def cli(self, *args, code=0):
        result = subprocess.run(
            [BINARY, *map(str, args), "--data-dir", self.data],
            input="m",
            capture_output=True,
            text=True,
            timeout=120,
        )
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stdout if code == 0 else result.stderr

    def java(self, *args, code=0):
        return self.cli("java", "--channel", "raw_raw", *args, code=code)

    @contextlib.contextmanager
    def engine(self):
        engine = Millrace(BINARY, self.data, [])
        try:
            yield engine
        finally:
            engine.stop()

    def import_channel(self, script="msg = msg;", writer=None):
        channel = ET.parse(TESTS / "cases" / "raw_raw" / "channel.xml").getroot()
        channel.find("sourceConnector/transformer/elements/*/script").text = script
        destinations = channel.find("destinationConnectors")
        del destinations[1 if writer else 0 :]
        if writer:
            properties = ET.parse(
                TESTS / "engine/connectors" / "data" / "DatabaseDispatcherProperties.xml"
            )
            destinations[0].find("properties")[:] = list(properties.getroot())
            destinations[0].find("transportName").text = "Database Writer"
            for name, value in writer.items():
                destinations[0].find(f"properties/{name}").text = value
        ET.ElementTree(channel).write(self.folder / "channel.xml", encoding="utf-8")
        self.cli("import", self.folder / "channel.xml")

    def use_libraries(self):
        self.cli("add-resource", "--name", "H2", "--directory", self.libs)
        self.java("--add-resource", "H2")

    def check_commands(self):
        self.import_channel()
        self.assertFalse(json.loads(self.java())["usesJvm"])
        self.assertIn("no resource named", self.java("--add-resource", "H2", code=1))
        self.java("--mode", "fast", code=2)
        self.use_libraries()
        self.assertIn(
            "already", self.cli("add-resource", "--name", "H2", "--directory", ".", code=1)
        )
        self.cli(
            "add-resource", "--name", "H2", "--directory", self.libs, "--parent-first", "--replace"
        )
        default, own = map(json.loads, self.cli("resources").splitlines())
        self.assertEqual(
            (default["libraries"], own["libraries"]), ([], [str(self.libs / "h2.jar")])
        )
        self.assertTrue(own["parentFirst"])
        self.assertEqual(json.loads(self.java())["choice"], "JVM, for the libraries of H2")

        self.java("--mode", "built-in")
        self.cli("remove-resource", "--name", "H2")
        self.cli("remove-resource", "--name", default["name"], code=1)
        state = json.loads(self.java())
        self.assertEqual((state["mode"], state["resources"]), ("built-in", [default["name"], "H2"]))
        self.assertIn("no such resource", state["problems"][0])
        self.java("--remove-resource", "H2")
        self.assertEqual(json.loads(self.java())["problems"], [])

    def test_commands_without_an_engine(self):
        self.check_commands()

    def test_commands_with_an_engine(self):
        with self.engine():
            self.check_commands()

    def test_script_uses_a_library(self):
        self.import_channel("msg = String(org.h2.util.StringUtils.quoteStringSQL(msg));")
        self.use_libraries()
        with self.engine() as engine:
            self.cli("deploy", "--channel", "raw_raw")
            self.cli("send", "--channel", "raw_raw", "-")
            self.assertIn("\"'m'\"", json.dumps(engine.messages("raw_raw")))

    def test_the_jvm_gets_the_exception_of_a_bad_date(self):
        self.import_channel(
            "try { DateUtil.getDate('yyyyMMdd', msg); } catch (e) {"
            " var held = new java.lang.ref.SoftReference(e.javaException);"
            " msg = 'is ' + held.get().getClass().getName(); }"
        )
        self.use_libraries()
        with self.engine() as engine:
            self.cli("deploy", "--channel", "raw_raw")
            self.cli("send", "--channel", "raw_raw", "-")
            self.assertIn("is java.text.ParseException", json.dumps(engine.messages("raw_raw")))

    def test_connector_uses_a_driver(self):
        self.import_channel(
            writer={
                "driver": "org.h2.Driver",
                "url": "jdbc:h2:mem:a",
                "query": "CREATE TABLE t (a INT)",
            }
        )
        self.use_libraries()
        with self.engine() as engine:
            self.assertIn(
                "Connected",
                self.cli(
                    "connector-action", "--channel", "raw_raw", "--connector", 1, "test-connection"
                ),
            )
            self.cli("deploy", "--channel", "raw_raw")
            self.cli("send", "--channel", "raw_raw", "-")
            self.assertEqual(
                engine.messages("raw_raw")[0]["connectorMessages"][1]["status"], "SENT"
            )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    options, rest = parser.parse_known_args()
    BINARY = options.millrace
    unittest.main(argv=[parser.prog, *rest])
