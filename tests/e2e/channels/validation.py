#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts one fault into each of many golden channels, and compares who finds it.

`millrace validate` and `millrace test` in both layouts, the call behind Problems, and a real deployment
must agree. Most faults also say what must happen, and leave a word that the reported line must have.
"""

import collections
import copy
import json
import pathlib
import random
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from certificates import tls_plugin
from driver import TESTS, reserve_port
from git_folders import GitSandbox
from harness import apply_settings, check, configure, expect, main
from import_sandbox import libraries
from session import PROTOCOL

# The outcomes of a fault. With SERVER, this machine refuses the channel, but another one may not.
ERROR, WARNING, SERVER, UNKNOWN = "error", "warning", "server", "unknown"
FAULTS = []
SCRIPTS = ["deployScript", "undeployScript", "preprocessingScript", "postprocessingScript"]
LIBRARIES = {  # Name: whether channels have it, its context, and its code.
    "Elsewhere": (False, "CHANNEL_POSTPROCESSOR", "function unlinked() {}"),
    "Batches": (True, "CHANNEL_BATCH", "var Narrow = {};\nfunction narrow() {}"),
    "Common": (
        True,
        "CHANNEL_POSTPROCESSOR",
        "function outer() { inner(); }\nfunction inner() { return $cfg('deep'); }\n"
        "function unused() { return $cfg('unused'); }",
    ),
}


class OieSandbox(GitSandbox):
    """Its channels look as if OIE had saved them, so that they get warnings about portability."""

    def channel(self, *arguments, **options):
        file = super().channel(*arguments, **options)
        file.write_text(file.read_text().replace('version="4.5.2"', 'version="4.5.1"', 1))
        return file


def fault(outcome):
    """Registers a function that edits a Sample. It returns the word, if that is not Sample.word."""
    return lambda function: FAULTS.append((function, outcome))


class Sample:
    """A golden channel with a name, ports and a folder of its own."""

    def __init__(self, w, case, name, chance):
        out = w.folder / "out" / name
        if (case / "files").exists():
            shutil.copytree(case / "files", out)
        out.mkdir(parents=True, exist_ok=True)
        text = (case / "channel.xml").read_text().replace("@OUT@", str(out))
        text = re.sub(r"(?<=[>:])1[67]\d{3}\b", lambda _: str(reserve_port()), text)
        self.root, self.chance, self.word = ET.fromstring(text), chance, "zz" + name
        self.root[:] = [child for child in self.root if child.tag != "exportData"]
        self.rename(name)
        self.source = self.root.find("sourceConnector")
        self.destinations = self.root.findall("destinationConnectors/connector[enabled='true']")
        self.twin = None

    def rename(self, name):
        self.name = self.root.find("id").text = self.root.find("name").text = name

    def xml(self):
        ET.indent(self.root)
        return ET.tostring(self.root, encoding="unicode")

    def connector(self):
        return self.chance.choice([self.source, self.chance.choice(self.destinations)])

    def spoil(self, parent, *paths):
        parent.find(self.chance.choice(paths)).text = self.word

    def use(self, name, properties, **settings):
        configure(self.chance.choice(self.destinations), name, properties, settings)

    def add_step(self, kind, **settings):
        transformer = self.connector().find("transformer")
        if (elements := transformer.find("elements")) is None:
            elements = ET.SubElement(transformer, "elements")
        number = str(len(list(elements.iter("sequenceNumber"))) + 100)
        step = ET.SubElement(elements, "com.mirth.connect.plugins." + kind)
        for key, text in {"name": "added", "sequenceNumber": number, **settings}.items():
            ET.SubElement(step, key).text = text

    def add_code(self, code, script=None):
        """Adds a line that never runs to a channel script, a step or a JavaScript Writer."""
        text = "\n" * self.chance.randrange(4) + f"if (false) {{ {code} }}\nreturn;"
        script = script or self.chance.choice([*SCRIPTS, "step", "step", "writer"])
        if script == "step":
            self.add_step("javascriptstep.JavaScriptStep", script=text)
        elif script == "writer":
            self.use("JavaScript Writer", "JavaScriptDispatcher", script=text)
        else:
            self.root.find(script).text = text


@fault(ERROR)
def malformed_number(s):
    if s.chance.random() < 0.5:
        s.spoil(s.source, "properties//processingThreads")
    else:
        s.spoil(s.chance.choice(s.destinations), "properties//retryCount")


@fault(ERROR)
def malformed_channel_setting(s):
    s.spoil(s.root.find("properties"), "encryptData", "storeAttachments", "initialState")


@fault(ERROR)
def malformed_port(s):
    s.use("TCP Sender", "TcpDispatcher", remotePort="66x")
    return "66x"


@fault(SERVER)
def unknown_connector(s):
    s.spoil(s.connector(), "transportName")


@fault(SERVER)
def unknown_data_type(s):
    s.spoil(s.connector(), "transformer/inboundDataType", "transformer/outboundDataType")


@fault(ERROR)
def syntax_error(s):
    s.add_code(f"var {s.word} = ;")


@fault(SERVER)
def unknown_step(s):
    s.add_step("other.OtherStep", name=s.word)


@fault(ERROR)
def external_script_without_a_path(s):
    s.add_step("scriptfilestep.ExternalScriptStep", name=s.word, scriptPath="")


@fault(ERROR)
def destinations_of_one_name(s):
    s.destinations[0].find("name").text = s.word
    twin = copy.deepcopy(s.destinations[0])
    twin.find("metaDataId").text = "999"
    s.root.find("destinationConnectors").append(twin)


@fault(ERROR)
def queue_without_storage(s):
    s.root.find("properties/messageStorageMode").text = "METADATA"
    s.chance.choice(s.destinations).find("properties//queueEnabled").text = "true"
    return "METADATA"


@fault(ERROR)
def port_of_another_channel(s):
    port = reserve_port()
    configure(s.source, "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": port})
    s.twin = copy.deepcopy(s)
    s.twin.rename(s.name + "twin")
    return str(port)


@fault(UNKNOWN)
def any_setting(s):
    """Replaces a flag, number or choice, which may or may not be in use."""
    settings = [
        element
        for element in s.connector().iter()
        if re.fullmatch(r"true|false|\d+|[A-Z_]+", element.text or "")
        and element.tag not in ("metaDataId", "sequenceNumber", "mode")
        and not element.tag.endswith("boundDataType")  # See unknown_data_type().
    ]
    s.chance.choice(settings).text = s.chance.choice([s.word, "-7", "99999999999", "1.5"])


FAULTS += FAULTS[-1:] * 4


@fault(SERVER)
def windows_path(s):
    s.use("File Writer", "FileDispatcher", host="C:\\" + s.word, outputPattern="a", template="a")


@fault(SERVER)
def missing_script_file(s):
    s.add_step("scriptfilestep.ExternalScriptStep", name=s.word, scriptPath="/no/such/file.js")


@fault(SERVER)
def missing_driver(s):
    s.use("Database Writer", "DatabaseDispatcher", url=f"jdbc:{s.word}:a", query="delete from a")


@fault(SERVER)
def missing_secret(s):
    login = {"useAuthentication": True, "username": "a", "password": "__SECRET__"}
    s.use("HTTP Sender", "HttpDispatcher", host="http://127.0.0.1/", **login)
    return "__SECRET__"


@fault(WARNING)
def undefined_global(s):
    name = s.chance.choice([s.word, "Plugin" + s.word])
    s.add_code(s.chance.choice(["{}();", "{}.get(1);", "new {}();"]).format(name))


@fault(WARNING)
def missing_key(s):
    read = s.chance.choice(["$cfg", "configurationMap.get"])
    s.add_code(f"logger.info({read}('{s.word}'));")


@fault(WARNING)
def missing_key_in_a_setting(s):
    s.use("TCP Sender", "TcpDispatcher", remoteAddress=f"${{{s.word}}}")


@fault(WARNING)
def missing_key_in_a_code_template(s):
    s.add_code("outer();", "postprocessingScript")
    return "outer()"


@fault(WARNING)
def template_without_the_context(s):
    code = s.chance.choice(["narrow();", "Narrow.run();"])
    s.add_code(code)
    return code


@fault(WARNING)
def library_not_enabled(s):
    s.add_code("unlinked();")
    return "unlinked()"


@fault(WARNING)
def unknown_route(s):
    method = s.chance.choice(["routeMessage", "routeMessageByChannelId"])
    s.add_code(f"router.{method}('{s.word}', 'x');")


@fault(WARNING)
def unknown_channel_writer_target(s):
    s.use("Channel Writer", "VmDispatcher", channelId=s.word)


def library_xml(name, template):
    return (
        f"<codeTemplateLibrary><id>{name}</id><name>{name}</name><includeNewChannels>"
        f"{str(LIBRARIES[name][0]).lower()}</includeNewChannels><codeTemplates>{template}"
        "</codeTemplates></codeTemplateLibrary>"
    )


def template_xml(name):
    return (
        f"<codeTemplate><id>{name}1</id><name>Code</name><contextSet><delegate><contextType>"
        f"{LIBRARIES[name][1]}</contextType></delegate></contextSet><properties>"
        f"<type>FUNCTION</type><code>{LIBRARIES[name][2]}</code></properties></codeTemplate>"
    )


def write_mirth_sync(folder, channels):
    files = {f"Channels/Default Group/{name}.xml": xml for name, xml in channels.items()}
    for name in LIBRARIES:
        reference = f"<codeTemplate><id>{name}1</id></codeTemplate>"
        files[f"CodeTemplates/{name}/index.xml"] = library_xml(name, reference)
        files[f"CodeTemplates/{name}/Code.xml"] = template_xml(name)
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)
    return folder


def in_folder(w, folder, *arguments, code):
    environment = {"PATH": "/usr/bin:/bin", "MILLRACE_DATA_DIR": str(w.folder / "none")}
    done = subprocess.run(
        [w.binary, *arguments], cwd=folder, env=environment, capture_output=True, text=True
    )
    assert code in (None, done.returncode), (
        done.returncode,
        done.stdout[-900:],
        done.stderr[-900:],
    )
    return done


def line_of(file, number):
    """Counts as git does: the carriage return between two segments does not end a line."""
    return file.read_bytes().decode().split("\n")[number - 1]


def problems(w, folder, *options, code=0):
    lines = in_folder(w, folder, "validate", *options, code=code).stdout.splitlines()
    return [json.loads(line) for line in lines]


def folder_of(w, *files):
    return write_mirth_sync(w.folder / "sync", {file.stem: file.read_text() for file in files})


def by_channel(output):
    found = collections.defaultdict(list)
    for problem in map(json.loads, output.splitlines()):
        for name in problem["channels"]:
            found[name].append(problem)
    return found


def problems_pane(w):
    """Returns the engine's answer to the call that the Problems pane makes, for each channel."""
    relay = w.spawn("relay", stdin=subprocess.PIPE)
    updates = []

    def call(method, *params):
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        relay.stdin.write(json.dumps(request).encode() + b"\n")
        relay.stdin.flush()
        while "id" not in (response := json.loads(relay.stdout.readline())):
            updates.append(response["params"])
        assert "error" not in response, response
        return response["result"]

    call("session.open", PROTOCOL)
    call("session.subscribe")
    call("state.refresh")
    channels = updates[0][0]["channels"]
    return {each["id"]: call("channels.checkChannel", each) for each in channels}


def generate(w):
    chance = random.Random(w.options.seed)
    cases = [
        file.parent
        for file in sorted(TESTS.glob("cases/*/case.json"))
        if "database" not in json.loads(file.read_text())  # Their readers would poll in vain.
        and not file.parent.name.startswith("old_")  # The faults are in the present format.
        and (file.parent / "channel.xml").stat().st_size < w.options.kilobytes * 1000
    ]
    for number in range(w.options.faults):
        function, outcome = FAULTS[number % len(FAULTS)]
        case = chance.choice(cases)
        sample = Sample(w, case, f"f{number}x", chance)
        sample.word = function(sample) or sample.word
        yield sample, f"{function.__name__} in {case.name}", outcome


@check
def everyone_finds_the_same_faults(w):
    samples = list(generate(w))
    channels = {each.name: each.xml() for s, _, _ in samples for each in (s, s.twin) if each}
    shared = "".join(library_xml(name, template_xml(name)) for name in LIBRARIES)
    w.imports(
        f'<serverConfiguration version="4.5.2"><channels>{"".join(channels.values())}</channels>'
        f"<codeTemplateLibraries>{shared}</codeTemplateLibraries></serverConfiguration>",
        *("--accept", "all"),
    )
    w.run("folder", "--link", w.repo)
    folders = [w.repo, write_mirth_sync(w.folder / "sync", channels)]
    in_files = [by_channel(in_folder(w, folder, "validate", code=1).stdout) for folder in folders]
    in_workspace = by_channel(w.run("validate", code=1).stdout)
    in_folder(w, folders[1], "test", "--junit", w.folder / "junit.xml", code=1)
    failed = {suite.get("name") for suite in ET.parse(w.folder / "junit.xml").getroot()}
    w.serve()
    pane = problems_pane(w)
    w.attempt("redeploy")
    states = w.states()

    def verify(s, outcome):
        is_refused = any(states[each.name] != "STARTED" for each in (s, s.twin) if each)
        assert outcome == UNKNOWN or is_refused == (outcome != WARNING), states[s.name]
        codes = {problem["diagnostic"]["code"] for problem in pane[s.name]}
        expect({problem["code"] for problem in in_workspace[s.name]}, codes)
        expect(any(p["severity"] == ERROR for p in in_workspace[s.name]), is_refused)
        must_fail = is_refused and outcome != SERVER
        expect(s.name in failed, must_fail)
        for folder, found in zip(folders, in_files):
            expect(any(p["severity"] == ERROR for p in found[s.name]), must_fail)
            at_fault = [
                p
                for p in found[s.name]
                if s.word in line_of(folder / p["file"], p["line"])
                and p["severity"] == (ERROR if must_fail else WARNING)
                and (p["dependsOnServer"] or outcome != SERVER)
            ]
            assert at_fault or outcome == UNKNOWN, f"no problem at {s.word} in {folder.name}"

    wrong = 0
    for sample, title, outcome in samples:
        try:
            verify(sample, outcome)
        except AssertionError as error:
            wrong += 1
            print(f"{sample.name}, {title}: {error!s:.300}\n  {in_files[1][sample.name]!s:.600}")
    print(f"{len(samples) - wrong} of {len(samples)} agree; {len(failed)} channels fail the tests")
    expect(wrong, 0)


@check
def a_sound_folder_passes_without_tests(w):
    code = (
        "importPackage(java.util); new ArrayList(); router.routeMessage('lab', 'x');\n"
        "logger.info($cfg('a') || 1); if ($cfg('b')) logger.info($cfg('b')); msg = $cfg('site');"
    )
    writer = "File Writer", "FileDispatcher", {"host": "D:/out", "outputPattern": "a"}
    xml = w.channel_xml(
        "lab", [("one", code)], destination=(*writer[:2], writer[2] | {"template": "a"})
    )
    folder = write_mirth_sync(w.folder / "sync", {"lab": xml})
    found = by_channel(in_folder(w, folder, "validate", code=0).stdout)["lab"]
    expect([(p["severity"], p["dependsOnServer"]) for p in found], [(WARNING, True)] * 2)
    values = w.file("site = North")
    done = in_folder(w, folder, "test", "--configuration-map", values, "--junit", "j.xml", code=0)
    expect(done.stdout, "PASS 1 channel without tests: Validation\n1 passed, 0 failed\n")
    assert "D:/out" in done.stderr and "[depends on the server]" in done.stderr, done.stderr
    assert "site" not in done.stderr and ET.parse(folder / "j.xml").find(".//testcase") is not None
    for command in "validate", "test":
        in_folder(w, w.marks, command, code=1)  # This is not a project.


@check
def errors_in_shared_code_and_unreadable_files_are_named_once(w):
    channels = {name: w.channel_xml(name, []) for name in ("a", "b")}
    folder = write_mirth_sync(w.folder / "sync", channels)
    template = folder / "CodeTemplates/Common/Code.xml"
    text = template.read_text().replace("CHANNEL_POSTPROCESSOR", "CHANNEL_DEPLOY")
    template.write_text(text.replace("return $cfg('deep')", "return return"))
    for name in channels:
        file = folder / f"Channels/Default Group/{name}.xml"
        file.write_text(channels[name].replace("<deployScript>return;", "<deployScript>outer();"))
    errors = [(p["file"], p["line"]) for p in problems(w, folder, code=1) if p["severity"] == ERROR]
    expect(errors, [("CodeTemplates/Common/Code.xml", 2)])
    for name in channels:
        (folder / f"Channels/Default Group/{name}.xml").write_text("<channel>")
    report = in_folder(w, folder, "validate", code=1).stdout
    assert "a.xml" in report and "b.xml" in report, report


@check
def each_fact_is_reported_once_at_its_place(w):
    listener = "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": reserve_port()}
    pruning = "<metadata><pruningSettings><pruneMetaDataDays>7</pruneMetaDataDays></pruningSettings></metadata>"
    channels = {
        name: w.channel(name, listener, step="msg = $cfg('site'); jar();")
        .read_text()
        .replace("</channel>", f"<exportData>{pruning}</exportData></channel>")
        for name in "abc"
    }
    folder = write_mirth_sync(w.folder / "sync", channels)
    template = folder / "CodeTemplates/Common/Code.xml"
    code = (
        "\nclass Modern {}\nfunction jar() { new com.example.lab.A(); new com.example.lab.B(); }\n"
    )
    text = template.read_text().replace("CHANNEL_POSTPROCESSOR", "SOURCE_FILTER_TRANSFORMER")
    template.write_text(text.replace("<code>", "<code>" + code))
    found = problems(w, folder, code=1)
    expect(len(found), 4)
    for word, channels in ("Modern", 0), ("example", 3), ("site", 3), (str(listener[2]["port"]), 3):
        [problem] = [p for p in found if word in line_of(folder / p["file"], p["line"])]
        expect(len(problem["channels"]), channels)
    w.run("import", "--accept", "all", folder)
    expect(w.run("validate", code=1).stdout.count("schedule is off"), 0)  # It has no message.


@check
def what_channels_lack_together_is_one_fact(w):
    listener = "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": reserve_port()}
    settings = {"host": "${TARGET}", "outputPattern": "a", "template": "a"}
    writer = "File Writer", "FileDispatcher", settings
    step = "new Bundle();\nfirst, second;\nLookupHelper.get('Sex', 'F');"
    files = [
        w.channel(name, listener, writer, step, {"properties/initialState": state})
        for name, state in (("a", "STARTED"), ("b", "STARTED"), ("c", "STOPPED"))
    ]
    texts = [p["text"] for p in problems(w, folder_of(w, *files), code=1)]
    for phrase in "listens on port", "TARGET", "Bundle is", "OIE has no LookupHelper":
        expect((phrase, sum(phrase in text for text in texts)), (phrase, 1))
    expect(
        [text.split()[0] for text in texts if text.startswith(("first", "second"))], ["first"] * 3
    )


@check
def places_are_right_in_old_steps_paths_and_data_types(w):
    (folder := w.folder / "exports").mkdir()
    old = (TESTS / "cases/old_channel_3_4/channel.xml").read_text()
    (folder / "old.xml").write_text(old.replace("channelMap.put('both'", "\nlost();\n$c('both'"))
    hl7 = ET.parse(TESTS / "bench/channels/load_production_8.xml").find(".//inboundProperties")
    settings = {
        "deployScript": "\nlogger.info('C:/lab');",
        "sourceConnector//inboundDataType": "XML",
        "sourceConnector//outboundDataType": "JSON",
    }
    channel = ET.parse(w.channel("a", settings=settings))
    transformer = channel.find("sourceConnector/transformer")
    transformer.find("elements").clear()
    apply_settings(transformer, {"inboundProperties": hl7})
    channel.write(folder / "a.xml")
    found = problems(w, folder, code=None)
    for phrase, word in ("lost()", "lost"), ("Windows", "C:/lab"), ("converts XML", ">JSON<"):
        [problem] = [p for p in found if phrase in p["text"]]
        assert word in line_of(folder / problem["file"], problem["line"]), problem
    assert not [p for p in found if "is unknown" in p["text"]], found
    assert "Script</string>" in line_of(
        folder / "old.xml", next(p["line"] for p in found if "lost()" in p["text"]) - 2
    )


@check
def a_plugin_is_one_warning_in_a_folder_and_an_error_in_a_workspace(w):
    settings = {"sourceConnector/transportName": "Vendor Listener"}
    file = w.channel("a", settings=settings | {"sourceConnector//inboundDataType": "ASTM"})
    folder = folder_of(w, file)
    expect([(p["severity"], p["dependsOnServer"]) for p in problems(w, folder)], [(WARNING, True)])
    in_folder(w, folder, "test", code=0)
    w.run("import", file)
    w.run("validate", code=1)


@check
def variables_of_destinations_and_unused_content_cause_no_warning(w):
    writer = "Channel Writer", "VmDispatcher", {"channelTemplate": "${message.rawData}"}
    types = {
        f"destinationConnectors//transformer/{side}boundDataType": name
        for side, name in (("in", "HL7V2"), ("out", "JSON"))
    }
    file = w.channel("a", destination=writer, step="$co('responseStatusCode');", settings=types)
    texts = " ".join(p["text"] for p in problems(w, folder_of(w, file), code=None))
    assert "converts" not in texts and "responseStatusCode" not in texts, texts


@check
def what_would_fail_a_start_is_a_warning(w):
    tls = ET.fromstring(
        f"<pluginProperties>{tls_plugin('absent', (), 'DISABLED')}</pluginProperties>"
    )
    secure = "TCP Listener", "TcpReceiver", {"port": reserve_port(), "pluginProperties": tls}
    variable = "TCP Listener", "TcpReceiver", {"port": "${port}"}
    folder = folder_of(w, w.channel("secure", secure), w.channel("variable", variable))
    for value, words in ("66x", ["absent", "${port}"]), ("6661", ["absent"]):
        found = problems(w, folder, "--configuration-map", w.file(f"port = {value}"))
        lines = [line_of(folder / p["file"], p["line"]) for p in found if "OIE" not in p["text"]]
        assert len(lines) == len(words) and all(map(str.__contains__, lines, words)), found


@check
def equal_numbers_of_destinations_come_with_a_free_one(w):
    root = ET.parse(w.channel("a")).getroot()
    twin = copy.deepcopy(root.find("destinationConnectors/connector"))
    twin.find("name").text = "Theirs"
    root.find("destinationConnectors").append(twin)
    ET.indent(root)
    folder = write_mirth_sync(w.folder / "sync", {"a": ET.tostring(root, encoding="unicode")})
    [problem] = problems(w, folder, code=1)
    assert '"Theirs"' in problem["text"] and "change it to 2 " in problem["text"], problem


@check
def a_jms_sender_needs_a_destination_name(w):
    sender = "JMS Sender", "JmsDispatcher", {"destinationName": ""}
    found = problems(w, folder_of(w, w.channel("a", destination=sender)), code=1)
    expect([p["severity"] for p in found if "empty" in p["text"]], [ERROR])


@check
def a_misspelled_queue_is_pointed_out(w):
    def sender(queue):
        jms = "JMS Sender", "JmsDispatcher", {"destinationName": queue}
        return w.channel("to-" + queue, destination=jms)

    def listener(queue):
        jms = "JMS Listener", "JmsReceiver", {"destinationName": queue}
        return w.channel("from-" + queue, source=jms)

    files = [*map(sender, ["orders", "lab1", "bills"]), listener("oders"), listener("lab2")]
    files += [listener("bills"), listener("pills")]  # The similar queue has both ends.
    found = [p for p in problems(w, folder_of(w, *files)) if p["code"] == "misspelled-queue"]
    expect(
        {p["channel"]: p["text"].partition("o channel ")[2] for p in found},
        {
            "from-oders": 'sends to the queue "oders". Did you mean "orders"?',
            "to-orders": 'reads the queue "orders". Did you mean "oders"?',
        },
    )


@check
def a_mistyped_jdbc_url_is_an_error_in_a_folder_too(w):
    urls = {  # Whether no driver can accept it.
        "jdbc:postgress://db/lab": True,
        "jdbc:sqlserver://db:port;databaseName=lab": True,
        "jdbc:jtds:sqlserver:/db/lab": True,
        "jdbc:oracle:thin:db:1521:lab": True,
        "jdbc:sqlserver://db;vendorOption=1": False,
        "jdbc:sqlserver://[::1]:1433": False,
        "jdbc:h2:mem:lab": False,
    }
    settings = {"driver": "org.postgresql.Driver", "query": "delete from a"}
    files = [
        w.channel(f"c{n}", None, ("Database Writer", "DatabaseDispatcher", settings | {"url": url}))
        for n, url in enumerate(urls)
    ]
    found = problems(w, folder_of(w, *files), code=1)
    refused = {p["channel"] for p in found if p["severity"] == ERROR}
    expect({url: f"c{n}" in refused for n, url in enumerate(urls)}, urls)
    expect([p["text"][:4] for p in found if files[-1].stem in p["channels"]], ["url:"])


@check
def a_jdbc_url_that_lacks_a_letter_is_an_error_in_a_folder(w):
    settings = {"driver": "com.mysql.cj.jdbc.Driver", "url": "jdbc:msql://db/lab", "query": "do 1"}
    writer = "Database Writer", "DatabaseDispatcher", settings
    found = problems(w, folder_of(w, w.channel("a", None, writer)), code=1)
    expect([p["text"][:4] for p in found if p["severity"] == ERROR], ["url:"])


@check
def as4_import_names_unknown_certificates_and_channels(w):
    w.run("import", w.channel("known"))
    w.run("create-certificate", "--alias", "ours", "--host", "localhost")
    profile = {
        "policy": "plain",
        "direction": "INBOUND",
        "own": {"id": "we", "role": "r", "certificates": ["ours"]},
        "partner": {"id": "they", "role": "s", "certificates": ["theirs"]},
        "service": "files",
        "action": "put",
    }
    profiles = [
        profile | {"name": "good", "channel": "known"},
        profile | {"name": "bad", "channel": "gone", "action": "get"},
    ]
    text = json.dumps({"policies": [{"name": "plain"}], "profiles": profiles})
    said = w.run("as4", "import", w.file(text)).stderr
    named = re.findall(r'"(\w+)" names the \w+ "(\w+)"', said)
    expect(named, [("good", "theirs"), ("bad", "theirs"), ("bad", "gone")])


@check
def a_file_that_cannot_be_used_does_not_end_validation(w):
    channels = {name: w.channel(name).read_text() for name in ("a", "b")}
    channels["b"] = channels["b"].replace("<name>b<", "<name>a<")
    channels["c"], channels["d"] = "<channel>", w.channel("d", step="missing();").read_text()
    for name, other in "ef", "fe":
        needs = f"<exportData><dependencyIds><string>{other}</string></dependencyIds></exportData>"
        channels[name] = w.channel(name).read_text().replace("</channel>", needs + "</channel>")
    found = problems(w, write_mirth_sync(w.folder / "sync", channels), code=1)
    files = [p["file"] for p in found if p["severity"] == ERROR]
    expect(sorted(re.search(r"(\w)\.xml", file)[1] for file in files), ["b", "c", "f"])
    assert any("missing()" in p["text"] for p in found), found


@check
def exported_files_need_no_workspace(w):
    code = "function shout(text) { return text + '!'; }\nclass Modern {}"
    everywhere = "<includeNewChannels>true</includeNewChannels>"
    library = libraries("site", code, "SOURCE_FILTER_TRANSFORMER", extra=everywhere)
    files = {
        "a library.xml": library.replace("codeTemplateLibraries>", "list>"),
        "channels/ADT.xml": w.channel("ADT", step="msg = shout(msg);").read_text(),
        "channels/message.xml": "<list><patient/></list>",
    }
    folder = w.folder / "exports"
    (folder / "channels").mkdir(parents=True)
    for path, text in files.items():
        (folder / path).write_text(text)
    for where, options in (folder, ()), (w.marks, ("--folder", folder)):
        expect(
            [(p["file"], p["line"]) for p in problems(w, where, *options)], [("a library.xml", 2)]
        )
        in_folder(w, where, "test", *options, code=0)
        preview = "preview", *options, "--channel", "ADT", w.file("hello")
        assert "hello!" in in_folder(w, where, *preview, code=0).stdout
    for option in "--channel-file", "--folder":
        [alone] = problems(w, folder, option, "channels/ADT.xml")
        assert "shout" in line_of(folder / alone["file"], alone["line"]), alone
        in_folder(w, folder, "test", option, "channels/ADT.xml", code=0)
    record = "test", "--record", "t", "--input", w.file("hello")
    refused = in_folder(w, folder, *record, code=1)
    assert "no place for tests" in refused.stderr and "RECORDED" not in refused.stdout, refused
    expect(sum(path.is_file() for path in folder.rglob("*")), len(files))
    assert not (w.folder / "none").exists()
    w.run("import", folder)
    assert "shout" not in w.run("validate").stdout


@check
def the_newest_of_several_exports_counts(w):
    def exported(name, revision, code):
        step = f"msg = 'channel {revision}, ' + which();"
        xml = w.channel(name, step=step, settings={"revision": str(revision)}).read_text()
        enabled = f"<enabledChannelIds><string>{name}</string></enabledChannelIds>"
        library = libraries("site", code, "SOURCE_FILTER_TRANSFORMER", revision, enabled)
        return xml.replace("</channel>", f"<exportData>{library}</exportData></channel>")

    old = "function which() { return 'code 2'; }"
    new = "function which() { return 'code 5'; }\nclass Modern {}"
    for newest in "a.xml", "z.xml":
        (folder := w.folder / f"with {newest}").mkdir()
        (folder / newest).write_text(exported("lab", 5, new))
        (folder / "m.xml").write_text(exported("lab", 2, old))
        (folder / "l.xml").write_text(exported("lab", 1, old))
        (folder / "n.xml").write_text(exported("ward", 2, old))
        [found] = problems(w, folder)
        expect(found["file"], newest)
        assert "Modern" in line_of(folder / newest, found["line"]), found
        workspace = "--data-dir", w.folder / f"workspace {newest}"
        said = in_folder(w, folder, "import", *workspace, ".", code=0).stderr
        assert said.count(f'{newest}: the code template "code"') == 1, said
        [note] = [line for line in said.splitlines() if "the same ID" in line]
        assert f'{newest}: the channel "lab"' in note and "l.xml, m.xml" in note, said
        assert "held back" not in said, said
        for name, revision, options in ("lab", 5, ()), ("ward", 2, ()), ("lab", 5, workspace):
            done = in_folder(w, folder, "preview", *options, "--channel", name, w.file("x"), code=0)
            assert f"channel {revision}, code 5" in done.stdout, done


@check
def the_global_scripts_that_count_are_named(w):
    (folder := w.folder / "exports").mkdir()
    (folder / "c.xml").write_text(w.channel("c").read_text())
    for name in "ab":
        entry = f"<entry><string>Deploy</string><string>{name}();</string></entry>"
        (folder / f"{name}.xml").write_text(f"<map>{entry}</map>")
    done = in_folder(w, folder, "validate", code=0)
    assert "no function b()" in done.stdout and "no function a()" not in done.stdout, done
    assert "b.xml: the global scripts are used instead of those in a.xml" in done.stderr, done


@check
def a_missing_workspace_is_named_and_not_created(w):
    above = folder_of(w, w.channel("a")).rename(w.marks / "clone").parent
    assert "--folder clone" in in_folder(w, above, "channels", code=1).stderr
    for command in ["validate"], ["events"], ["prune"], ["folder"], ["oie", "status", "a"]:
        said = in_folder(w, above, *command, code=1).stderr
        assert str(w.folder / "none") in said and "millrace import" in said, said
    in_folder(w, above, "import", w.file("not XML"), code=1)
    assert not (w.folder / "none").exists()


@check
def the_embedded_broker_needs_a_queue_only_on_a_database_server(w):
    for name, is_queued in ("direct", "false"), ("queued", "true"):
        settings = {"destinationName": "orders", "queueEnabled": is_queued}
        w.run("import", w.channel(name, destination=("JMS Sender", "JmsDispatcher", settings)))
    found = map(json.loads, w.output("validate", "--json").splitlines())
    is_on_server = "postgresql:" in (w.data / "database").read_text()
    expect(
        [p["channels"] for p in found if p["code"] == "queue-needed"],
        [["direct"]] if is_on_server else [],
    )

    w.serve()
    w.run("broker", "settings", f"port={reserve_port()}")
    w.run("broker", "online")
    w.run("deploy", "--channel", "queued")
    w.send("queued", b"text")
    w.wait_for("queued", sent=1)


@check
def a_longer_word_in_another_channel_sets_no_variable(w):
    settings = {"remoteAddress": "127.0.0.1", "remotePort": "${lis.port}"}
    w.run("import", w.channel("a", destination=("TCP Sender", "TcpDispatcher", settings)))
    for key, count in ("list", 1), ("lis", 0):
        w.run("import", "--replace", w.channel("b", step=f"globalMap.put('{key}', 1);"))
        found = map(json.loads, w.output("validate", "--json").splitlines())
        expect(sum('variable "lis"' in p["text"] for p in found), count)


@check
def a_channel_that_is_left_out_has_its_file(w):
    (folder := w.folder / "exports").mkdir()
    for name in "ab":
        (folder / f"{name}.xml").write_text(w.channel(name, settings={"name": "lab"}).read_text())
    (folder / "c.xml").write_text("<channel>\n<id>c</id>\n</broken>")
    found = [(p["file"], p["line"]) for p in problems(w, folder, code=1)]
    expect(sorted(found), [("b.xml", 1), ("c.xml", 3)])


@check
def an_unverified_host_name_is_reported_at_its_setting(w):
    plugin = tls_plugin(trusted=["peer"], hostnameVerificationEnabled="false")
    tls = ET.fromstring(
        f"<pluginProperties>{plugin}</pluginProperties>".replace("><host", ">\n<host")
    )
    settings = {"remoteAddress": "127.0.0.1", "remotePort": 1, "pluginProperties": tls}
    folder = folder_of(w, w.channel("a", destination=("TCP Sender", "TcpDispatcher", settings)))
    [found] = [p for p in problems(w, folder) if "host name is not" in p["text"]]
    assert "hostnameVerification" in line_of(folder / found["file"], found["line"]), found


if __name__ == "__main__":
    sys.exit(main(__doc__, OieSandbox, faults=len(FAULTS), seed=1, kilobytes=25))
