# SPDX-License-Identifier: GPL-3.0-or-later
"""Workloads on the configuration: many channels, or one that is being tested."""

import json
import re
import shutil
import time
import xml.etree.ElementTree as ET

import channels
import inputs
from driver import TESTS, reserve_port
from harness import Sandbox, expect
from peers import Receiver, send_mllp
from scene import Scene, cpu_seconds, peak_megabytes, row
from window import time_window

TEMPLATE = """<codeTemplate version="4.5.2"><id>t{0}</id><name>ward{0}</name><contextSet><delegate>
<contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>
<properties class="com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties">
<type>FUNCTION</type><code>function ward{0}(message) {{
    return message['PV1']['PV1.3']['PV1.3.1'].toString() + '-{0}';
}}</code></properties></codeTemplate>"""


class Deployment(Scene):
    usual, unit, table = 4, "{} channels", "site"

    def set_up(self):
        self.ports, self.receiver = [reserve_port() for _ in range(self.size)], Receiver(self)
        self.ids = [f"relay{number}" for number in range(self.size)]
        self.deploy(
            *(
                channels.site_channels(self, "relay", port, self.receiver, number)[0]
                for number, port in enumerate(self.ports)
            )
        )

    def apply(self, action):
        """Takes one channel at a time, because Derby can fail if OIE deploys several at once."""
        for channel in self.ids:
            if self.oie:
                self.oie.call("POST", f"/channels/{channel}/_{action.lower()}?returnErrors=true")
            else:
                self.engine.session.call("deployment.apply", action, channel, [])

    @row("deploy", "Deploying each, from an attached client", in_oie=True)
    def deploy_all(self):
        self.apply("Undeploy")
        with self.timed():
            self.apply("Deploy")
        send_mllp(self.ports, [inputs.admission(self.chance) for _ in self.ports])
        self.receiver.take(self.size)
        time.sleep(0.5)  # Derby closes its connection if OIE interrupts a queue that is committing.


class Site(Scene):
    """Channels in tens that route to the first of their ten, and share 20 code templates."""

    usual, unit, table = 50, "{} channels", "site"

    def set_up(self):
        root = ET.Element("serverConfiguration", version="4.5.2")
        ET.SubElement(root, "channels").extend([self._feed(each) for each in range(self.size)])
        library = ET.fromstring(
            "<codeTemplateLibrary version='4.5.2'><id>site</id><name>Site</name>"
            "<includeNewChannels>true</includeNewChannels><codeTemplates>"
            + "".join(TEMPLATE.format(number) for number in range(20))
            + "</codeTemplates></codeTemplateLibrary>"
        )
        ET.SubElement(root, "codeTemplateLibraries").append(library)
        self.export = self.folder / "site.xml"
        self.export.write_bytes(ET.tostring(root))
        self.run("import", "--accept", "all", self.export, timeout=900)

    def _feed(self, number):
        text = (TESTS / "cases/adt_mllp_basic/channel.xml").read_text()
        channel = ET.fromstring(text.replace("@OUT@", f"{self.folder}/out/{number}"))
        channel.find("id").text = f"00000000-0000-4000-8000-{number:012}"
        channel.find("name").text = f"Feed {number}"
        channel.find("sourceConnector//host").text = "127.0.0.1"
        channel.find("sourceConnector//port").text = str(reserve_port())
        channel.find("sourceConnector/transformer//script").text += (
            f"\nif (msg.PID['PID.8'] == 'U') channelMap.put('ward', ward{number % 20}(msg));"
            "\nif (msg.PV1['PV1.2'] == 'E')"
            f" router.routeMessage('Feed {number // 10 * 10 if number % 10 else 1}', msg);"
        )
        return channel

    def expect_all_feeds(self, text):
        expect(len(set(re.findall(rb"Feed \d+", text))), self.size)

    def plain_files(self):
        """Returns a folder with the channels, each of which has a test."""
        folder = self.folder / "files"
        if folder.exists():
            return folder
        with Sandbox(self.options) as box:
            box.run("import", "--accept", "all", self.export, timeout=900)
            box.run("folder", "--link", folder, timeout=900)
            [message] = box.files([inputs.admission(self.chance).decode()])
            box.run("test", "--channel", "Feed 0", "--record", "Admission", "--input", message)
        [tests] = folder.rglob("tests")
        for channel in tests.parent.parent.iterdir():
            if channel.is_dir() and channel != tests.parent:
                shutil.copytree(tests, channel / "tests")
        return folder

    def time_on_files(self, *words):
        command = [self.binary, *words, "--folder", self.plain_files()]
        with self.timed():
            return self.execute(command)

    @row("import", "`import`")
    def import_all(self):
        with Sandbox(self.options) as box:
            with self.timed():
                self.execute(box.command("import", "--accept", "all", self.export))
            self.expect_all_feeds(box.run("channels").stdout)

    @row("export-channels", "`export --all`")
    def export_all(self):
        self.expect_all_feeds(self.time_command("export", "--all"))

    @row("validate", "`validate`")
    def validate(self):
        self.expect_all_feeds(self.time_on_files("validate"))

    @row("test", "`test`")
    def test(self):
        results = self.folder / "junit.xml"
        self.time_on_files("test", "--junit", results)
        expect(results.read_text().count('name="Admission"'), self.size)

    @row("report", "`report`")
    def report(self):
        page = self.folder / "site.html"
        self.time_on_files("report", "--output", page)
        self.expect_all_feeds(page.read_bytes())

    @row("window-open", "Window: opening")
    def window_open(self):
        expect(time_window(self, "open"), self.size)

    @row("window-pages", "Window: each page and an editor")
    def window_pages(self):
        assert time_window(self, "pages") > 0

    # The remaining rows leave the engine running.

    def start(self):
        if not self.engine:
            self.serve(options=["--deploy-all"])

    @row("serve", "`serve`, until all channels listen")
    def serve_all(self):
        self.start()  # The first deployment creates the tables.
        self.stop_engine()
        with self.timed() as figures:
            pid = self.serve().process.pid
            figures |= {"cpu": cpu_seconds(pid), "peak": peak_megabytes(pid)}
        expect(self.output("status").count('"state":"STARTED"') >= self.size, True)

    @row("attached-open", "Attached window: opening")
    def attached_open(self):
        self.start()
        self.window_open()

    @row("attached-pages", "Attached window: each page and an editor")
    def attached_pages(self):
        self.start()
        self.window_pages()


class Preview(Scene):
    usual, unit, table = 100, "{} results", "site"

    def set_up(self):
        [self.file] = channels.site_channels(self, "table", reserve_port(), Receiver(self))
        self.message = self.folder / "message.hl7"
        self.message.write_bytes(inputs.lab_results(self.chance, self.size))

    @row("preview", "`preview` of a mapping table")
    def preview(self):
        with self.timed():
            shown = self.execute(
                [self.binary, "preview", "--channel-file", self.file, self.message]
            )
        assert shown.count(b"valueString") >= self.size

    @row("validate-fhir", "`validate-fhir`")
    def validate_fhir(self):
        observation = {"resourceType": "Observation", "status": "final"}
        entries = [
            {
                "fullUrl": f"https://example.org/Observation/{number}",
                "resource": observation | {"code": {"text": inputs.sentence(self.chance, 3)}},
            }
            for number in range(self.size)
        ]
        del entries[-1]["resource"]["status"]
        file = self.folder / "bundle.json"
        file.write_text(
            json.dumps({"resourceType": "Bundle", "type": "collection", "entry": entries})
        )
        with self.timed():
            problems = self.execute([self.binary, "validate-fhir", file], code=1)
        assert b"entry[%d]" % (self.size - 1) in problems, problems


SCENES = [Deployment, Site, Preview]
