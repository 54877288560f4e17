#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes one generated edit at a time to channels that have traffic on an OIE server, and checks the
verdict of `oie prove`. The generator knows what each line does and whether a message reaches it:

  differs   it runs and changes output, a write or a route   must be Different
  hidden    it changes behavior that no message shows        must be Different or named as not checked
  harmless  a comment, white space or a description          must have the unedited verdict

Each edit is then combined with the right fix of a line that fails one message. It must still be
Different or named by its place. With a harmless edit, the fix is pushed without a question.

See support/oie_sandbox.py for a real server. The fake one runs no scripts, so there the unedited
channels only write and route, and pass their messages on as they are.
"""

import collections
import copy
import itertools
import pathlib
import random
import re
import sys
import xml.etree.ElementTree as ET
from typing import NamedTuple
from xml.sax.saxutils import escape

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "support"))
from harness import DESTINATION, SOURCE, check, expect, main, use_connector
from oie_sandbox import REAL_URL
from oie_sandbox import STEP as FAULT
from oie_sandbox import OieSandbox, library_xml, template_xml

DIFFERS, HIDDEN, HARMLESS = "differs", "hidden", "harmless"
FIX = "if (msg == 'bad') msg = 'mended';"
FAULTY_SCRIPT = SOURCE + "transformer//script"
WRITER = "destinationConnectors/connector[2]/"
STEP = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep"
RULE = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"
TEMPLATE = ".//codeTemplate/properties/code"
ATTACHMENTS = "properties/attachmentProperties/"
ATTACHMENT_HANDLER = (
    "com.mirth.connect.server.attachments.javascript.JavaScriptAttachmentHandlerProvider"
)
TARGET, OTHER_TARGET = (f"00000000-0000-4000-8000-00000000000{digit}" for digit in "ab")


class Script(NamedTuple):
    path: str
    place: str  # A pattern for its name in a verdict.
    first: str = ""  # The generated lines are between these two.
    last: str = ""
    runs: bool = True
    has_message: bool = True


SCRIPTS = [
    Script("deployScript", "Deploy script", last="return;", has_message=False),
    Script("undeployScript", "Undeploy script", last="return;", runs=False, has_message=False),
    Script(
        "preprocessingScript",
        "Preprocessor",
        first=f"router.routeMessageByChannelId('{TARGET}', 'u');",
        last="return message;",
    ),
    Script("postprocessingScript", "Postprocessor", last="return;", has_message=False),
    Script(SOURCE + "filter//script", "Source, rule 1", last="return true;"),
    Script(FAULTY_SCRIPT, "Source, step 1", first=FAULT, last="shared();"),
    Script(TEMPLATE, "Code template", first="function shared() {", last="}"),
    Script(DESTINATION + "filter//script", "none, rule 1", last="return true;"),
    Script(DESTINATION + "transformer//script", "(?<!of )none, step 1"),
    Script(DESTINATION + "responseTransformer//script", "Response of none, step 1"),
]
if REAL_URL:
    SCRIPTS += [
        Script(WRITER + "properties/script", "JavaScript"),
        # A stored message is past these two.
        Script(
            ATTACHMENTS + "/string[2]",
            "Attachment",
            "",
            "return message;",
            runs=False,
            has_message=False,
        ),
        Script(SOURCE + "/batchScript", "[Bb]atch", "", "return reader.readLine();", False, False),
    ]

SETTINGS = [
    (DESTINATION + "properties/channelTemplate", "${message.encodedData}!", DIFFERS),
    (DESTINATION + "properties/channelId", "sink", DIFFERS),
    (DESTINATION + "properties//retryCount", "3", HIDDEN),
    (DESTINATION + "properties//queueEnabled", "true", HIDDEN),
    (DESTINATION + "properties//reattachAttachments", "false", HIDDEN),
    (DESTINATION + "name", "renamed", HIDDEN),
    (SOURCE + "properties//processingThreads", "4", HIDDEN),
    (SOURCE + "properties//responseVariable", "Postprocessor", HIDDEN),
    (SOURCE + "properties//respondAfterProcessing", "false", HIDDEN),
    ("properties/messageStorageMode", "PRODUCTION", HIDDEN),
    ("properties/initialState", "STOPPED", HIDDEN),
    ("properties/clearGlobalChannelMap", "false", HIDDEN),
    ("properties/encryptData", "true", HIDDEN),
    ("properties/removeContentOnCompletion", "true", HIDDEN),
]


class Line(NamedTuple):
    text: str  # Its only number of four digits is its own.
    is_seen: bool  # Whether a message shows what it does.


class Edit(NamedTuple):
    expected: str
    path: str
    text: str
    description: str
    place: str = ""  # A pattern for the script and line. Empty for a setting.


class Channel:
    """A generated channel, which makes edits of itself."""

    def __init__(self, box, name, chance):
        self.name, self.folder, self.chance = name, box.folder, chance
        self.numbers = itertools.count(1000)
        self.lines = {script: self.new_lines(script) for script in SCRIPTS}
        self.tree = ET.parse(box.channel(name)).getroot()
        self.add_parts()
        for script in SCRIPTS:
            if script.path != TEMPLATE:
                self.tree.find(script.path).text = self.text(script)
        self.template = self.text(next(each for each in SCRIPTS if each.path == TEMPLATE))

    def add_parts(self):
        if REAL_URL:
            self.tree.find("destinationConnectors").append(
                copy.deepcopy(self.tree.find(DESTINATION + "."))
            )
            use_connector(self.tree, WRITER, "JavaScript Writer", "JavaScriptDispatcher")
            for path, text in ("metaDataId", "2"), ("name", "script"):
                self.tree.find(WRITER + path).text = text
            self.tree.find("nextMetaDataId").text = "3"
            self.tree.find(SOURCE + "/processBatch").text = "true"
            self.tree.find(ATTACHMENTS + "type").text = "JavaScript"
            ET.SubElement(self.tree.find(ATTACHMENTS + "."), "className").text = ATTACHMENT_HANDLER
            entry = ET.SubElement(self.tree.find(ATTACHMENTS + "properties"), "entry")
            for text in "javascript.script", "":
                ET.SubElement(entry, "string").text = text
        for path, kind in [
            (SOURCE + "filter", RULE),
            (DESTINATION + "filter", RULE),
            (DESTINATION + "transformer", STEP),
            (DESTINATION + "responseTransformer", STEP),
        ]:
            element = ET.SubElement(self.tree.find(path + "/elements"), kind, version="4.5.2")
            for name, text in ("sequenceNumber", "0"), ("enabled", "true"), ("script", ""):
                ET.SubElement(element, name).text = text

    def new_line(self, script, may_be_stored):
        n, path = next(self.numbers), self.folder / "written"
        seen = [f"FileUtil.write('{path}', false, 'w' + {n});"]
        if script.has_message:
            seen += [f"router.routeMessage('sink', 'r' + {n});"]
            seen += [f"channelMap.put('k' + {n}, 'v');"] if may_be_stored else []
        statement = self.chance.choice(seen)
        return self.chance.choice(
            [Line(statement, script.runs)] * 4
            + [
                Line(f"if (globalMap.get('never')) {statement}", False),
                Line(f"globalMap.put('g', {n});", False),
                Line(f"alerts.sendAlert('a' + {n});", False),
                Line(f"if (String(globalMap.get('g')).length > {n}) throw Error();", False),
            ]
        )

    def new_lines(self, script):
        return [self.new_line(script, bool(REAL_URL)) for _ in range(self.chance.randint(1, 4))]

    def text(self, script, lines=None):
        lines = [line.text for line in self.lines[script]] if lines is None else lines
        return "\n".join(filter(None, [script.first, *lines, script.last]))

    def behavior_edit(self):
        if self.chance.random() < 0.2:
            path, text, expected = self.chance.choice(SETTINGS)
            return Edit(expected, path, text, f"set to {text}")
        if self.chance.random() < 0.1:
            path = self.chance.choice([SOURCE, DESTINATION]) + "filter//script"
            text = self.tree.find(path).text.replace("return true", "return false")
            return Edit(DIFFERS, path, text, "rejects all")
        if self.chance.random() < 0.05:
            text = self.tree.find("preprocessingScript").text.replace(TARGET, OTHER_TARGET)
            return Edit(DIFFERS, "preprocessingScript", text, "routes to another UUID")
        script = self.chance.choice(SCRIPTS)
        lines = [line.text for line in self.lines[script]]
        at = self.chance.randrange(len(lines))
        place = rf"{script.place}.* lines? (\d+, )*{at + 1 + bool(script.first)}\b"
        if self.chance.random() < 0.1:
            lines.insert(at, "undefinedFunction();")
            expected = DIFFERS if script.runs else HIDDEN
            return Edit(expected, script.path, self.text(script, lines), "throws", place)
        line, kind = self.lines[script][at], self.chance.choice(["change", "delete", "add"])
        if kind == "change":
            lines[at] = re.sub(r"(?<= )\d{4}\b", str(next(self.numbers)), line.text)
        elif kind == "delete":
            del lines[at]
        else:
            line = self.new_line(script, True)
            lines.insert(at, line.text)
        expected = DIFFERS if line.is_seen else HIDDEN
        return Edit(expected, script.path, self.text(script, lines), f"{kind} {line.text}", place)

    def harmless_edit(self):
        if self.chance.random() < 0.15:
            return Edit(HARMLESS, "description", "Reviewed.", "describe")
        script = self.chance.choice(SCRIPTS)
        lines = [line.text for line in self.lines[script]]
        at = self.chance.randrange(len(lines))
        lines[at] = self.chance.choice(
            [
                "// throw 'no';\n" + lines[at],
                lines[at] + " /* a\nb */",
                "\n\t  " + lines[at] + "\n",
                lines[at].replace("(", "(\n    ", 1),
                lines[at].replace(", ", ",").replace(" + ", "+").replace(" > ", ">"),
            ]
        )
        return Edit(HARMLESS, script.path, self.text(script, lines), repr(lines[at]))


def run_with_traffic(box, channels):
    box.keep_libraries()
    templates = {
        each.name: template_xml(each.name + "t", escape(each.template)) for each in channels
    }
    libraries = [
        library_xml(name, template, False).replace(
            "<enabledChannelIds/>",
            f"<enabledChannelIds><string>{name}</string></enabledChannelIds>",
        )
        for name, template in templates.items()
    ]
    box.oie.call(
        "PUT", "/codeTemplateLibraries?override=true", f"<list>{''.join(libraries)}</list>"
    )
    for name, template in templates.items():
        box.oie.call("PUT", f"/codeTemplates/{name}t?override=true", template)
        box.callback(box.oie.call, "DELETE", f"/codeTemplates/{name}t")
    trees = {name: ET.parse(box.channel(name)).getroot() for name in ("sink", TARGET, OTHER_TARGET)}
    for name, tree in (trees | {each.name: each.tree for each in channels}).items():
        box.callback(box.oie.remove, name)
        box.oie.save(ET.tostring(tree))
        box.oie.deploy(name)
    for channel, message in itertools.product(channels, ["one", "two", "bad"]):
        box.oie.send(channel.name, message, [1, 2] if REAL_URL else [1])


def prove(box, name):
    """Returns the verdict, and all that was printed."""
    said = box.output("oie", "prove", "prod", "--channel", name, code=None, cwd=box.folder)
    return said.partition(" " + name)[0], said


def import_edited(box, xml, edit, faulty_line=FAULT):
    tree = ET.fromstring(xml)
    assert tree.find(edit.path).text != edit.text, edit
    tree.find(edit.path).text = edit.text
    script = tree.find(FAULTY_SCRIPT)
    script.text = script.text.replace(FAULT, faulty_line)
    box.run("import", "--replace", "--accept", "all", "-", stdin=ET.tostring(tree))


def is_right(edit, verdict, said, unedited):
    if edit.expected == HARMLESS:
        return verdict == unedited
    is_named = verdict == "PARTLY CHECKED" and "Not checked: " in said
    return verdict == "DIFFERENT" or (edit.expected == HIDDEN and is_named)


def is_right_with_fix(edit, verdict, said):
    if edit.expected == HARMLESS:
        # The repaired message gets further than on the server, and may read a key that is unset here.
        expected = "PARTLY CHECKED" if "has no value here" in said else "WOULD PASS"
        return verdict == expected and "Not checked: " not in said and said.count("Edited: ") == 1
    pattern = f"(Not checked|Edited): .*{edit.place}" if edit.place else "Not checked: "
    return verdict == "DIFFERENT" or (edit.expected == HIDDEN and bool(re.search(pattern, said)))


@check
def no_edit_of_behavior_is_equal(box):
    options, chance = box.options, random.Random(box.options.seed)
    channels = [Channel(box, f"{box.name}-{n}", chance) for n in range(options.channels)]
    run_with_traffic(box, channels)
    box.add_server("--access", "read-write")
    chosen = [word for each in channels for word in ("--channel", each.name)]
    box.run("oie", "pull", "prod", *chosen, "--rate", 1000, "--accept", "all", timeout=600)
    originals = {each.name: box.output("export", "--channel", each.name) for each in channels}
    unedited = {each.name: prove(box, each.name) for each in channels}
    counts = collections.Counter(("unedited", verdict) for verdict, _ in unedited.values())
    wrong = [said for verdict, said in unedited.values() if verdict != "EQUAL"]

    makers = [Channel.behavior_edit] * options.edits + [Channel.harmless_edit] * options.harmless
    for channel, make in zip(itertools.cycle(channels), makers):
        edit = make(channel)
        import_edited(box, originals[channel.name], edit)
        verdict, said = prove(box, channel.name)
        counts[edit.expected, verdict] += 1
        if not is_right(edit, verdict, said, unedited[channel.name][0]):
            wrong.append(f"{edit.expected}: {edit.path}: {edit.description}\n{said}")

        import_edited(box, originals[channel.name], edit, FIX)
        verdict, said = prove(box, channel.name)
        counts[edit.expected + " + fix", verdict] += 1
        if not is_right_with_fix(edit, verdict, said):
            wrong.append(f"{edit.expected} + fix: {edit.path}: {edit.description}\n{said}")

    for channel in channels:
        import_edited(box, originals[channel.name], channel.harmless_edit(), FIX)
        box.run("oie", "push", "prod", "--channel", channel.name, "--yes")
        assert FIX in box.oie.tree("/channels/" + channel.name).findtext(FAULTY_SCRIPT)
    print(*wrong, sep="\n")
    for (expected, verdict), count in sorted(counts.items()):
        print(f"{count:4} {expected:14} {verdict}")
    expect(len(wrong), 0)


sys.exit(main(__doc__, OieSandbox, seed=1, channels=20, edits=300, harmless=50))
