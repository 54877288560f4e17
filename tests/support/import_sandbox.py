# SPDX-License-Identifier: GPL-3.0-or-later
"""A sandbox and XML builders for the tests of imports."""

import json

from driver import TESTS
from harness import Sandbox

CHANNEL = (TESTS / "cases" / "raw_raw" / "channel.xml").read_text()
CHANNEL_ID = "4a74058f-3e2d-5b31-9ff5-15ddc38540e1"


class ImportSandbox(Sandbox):
    """A workspace whose scripts leave a file behind to show that they ran."""

    def __init__(self, options):
        super().__init__(options)
        self.marks = self.folder / "marks"
        self.marks.mkdir()

    def file(self, text):
        path = self.folder / f"{len(list(self.folder.iterdir()))}.xml"
        path.write_text(text)
        return path

    def mark(self, name):
        return f"FileUtil.write('{self.marks / name}', false, 'x');"

    def take_marks(self):
        names = {path.name for path in self.marks.iterdir()}
        for name in names:
            (self.marks / name).unlink()
        return names

    def run(self, *arguments, text=True, **options):
        return super().run(*arguments, text=text, **options)

    def imports(self, text, *options):
        return self.run("import", *options, self.file(text)).stderr

    def states(self):
        return {
            row["name"]: row["state"] for row in json.loads(self.run("status").stdout)["channels"]
        }

    def running_xml(self, *texts, options=()):
        return self.running(*map(self.file, texts), options=options)

    def restart(self, *texts, options=()):
        """Starts and stops the engine, and returns the marks left since the last call."""
        with self.running_xml(*texts, options=options):
            pass
        return self.take_marks()


def channel(name, script="return;", export=""):
    return (
        CHANNEL.replace(CHANNEL_ID, name)
        .replace("<name>raw_raw<", f"<name>{name}<")
        .replace("<deployScript>return;", "<deployScript>" + script)
        .replace("</channel>", f"<exportData>{export}</exportData></channel>")
    )


def libraries(name, code, context="CHANNEL_DEPLOY", revision=1, extra=""):
    return (
        f"<codeTemplateLibraries><codeTemplateLibrary><id>{name}</id><name>{name}</name>{extra}<codeTemplates>"
        f"<codeTemplate><id>{name}1</id><name>code</name><revision>{revision}</revision><contextSet><delegate>"
        f"<contextType>{context}</contextType></delegate></contextSet><properties><type>COMPILED_CODE</type>"
        f"<code>{code}</code></properties></codeTemplate></codeTemplates></codeTemplateLibrary></codeTemplateLibraries>"
    )
