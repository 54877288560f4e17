# SPDX-License-Identifier: GPL-3.0-or-later
"""The harness of the tests in tests/e2e and tests/interop.

A test script adds this folder to sys.path, marks functions that take a Sandbox with @check, and ends
with sys.exit(main(__doc__)). A script in tests/interop also lists its Debian packages for
packaging/interop.sh, in a comment line that starts with "packages:", and those of
packaging/requirements.txt in one that starts with "python:".
"""

import argparse
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import traceback
import xml.etree.ElementTree as ET

from driver import NIGHTLY, TESTS, Millrace, Tally, until
from session import Session

SOURCE = "sourceConnector/"
DESTINATION = "destinationConnectors/connector/"
QUEUED = {"queueEnabled": True, "retryIntervalMillis": 200}
FAST_POLLING = {"pollOnStart": True, "pollingFrequency": 200}
CHECKS = []


def check(function):
    """Registers a test. It receives a new Sandbox and fails by raising."""
    CHECKS.append(function)
    return function


def expect(actual, expected):
    assert actual == expected, f"expected {expected!r:.2000}, got {actual!r:.2000}"


def program(name):
    """Returns the path of a program, also of a server that is not on an ordinary user's PATH."""
    path = shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin")
    assert path, f"{name} is not installed; run this test through packaging/interop.sh"
    return path


def maven_classpath(artifacts):
    """Returns the JARs of these "group:name:version", which Maven fetches into its local repository."""
    jars = []
    for artifact in artifacts:
        group, name, version = artifact.split(":")
        jars.append(
            pathlib.Path.home().joinpath(
                ".m2/repository", *group.split("."), name, version, f"{name}-{version}.jar"
            )
        )
        if not jars[-1].exists():
            subprocess.run(
                [
                    program("mvn"),
                    "-q",
                    "-B",
                    "dependency:get",
                    "-Dtransitive=false",
                    "-Dartifact=" + artifact,
                ],
                check=True,
            )
    return ":".join(map(str, jars))


def use_connector(channel, path, name, properties):
    """Gives the connector at `path` another type, with the default properties of that type."""
    connector = channel.find(path + ".")
    connector.find("transportName").text = name
    connector.remove(connector.find("properties"))
    defaults = ET.parse(TESTS / f"engine/connectors/data/{properties}Properties.xml").getroot()
    if defaults.tag != "properties":
        defaults.set("class", defaults.tag)
        defaults.tag = "properties"
    connector.append(defaults)


def configure(connector, name, properties, settings):
    """Like use_connector(), for a connector's element and with `settings` applied."""
    use_connector(connector, "", name, properties)
    apply_settings(connector.find("properties"), settings)


def apply_settings(parent, settings):
    """Sets the text of the elements named by the keys, preferring children to deeper descendants.

    An Element as the value is added to `parent` instead, replacing the child of that name.
    """
    for key, value in settings.items():
        if isinstance(value, ET.Element):
            parent[:] = [child for child in parent if child.tag != key] + [value]
            continue
        found = parent.findall(key) or parent.findall(".//" + key)
        assert found, f"there is no setting {key}"
        found[0].text = str(value).lower() if isinstance(value, bool) else str(value)


def plugins(**elements):
    """Returns <pluginProperties> with Millrace's extensions, as in plugins(GiveUp={"refusals": 2})."""
    parent = ET.Element("pluginProperties")
    for name, settings in elements.items():
        element = ET.SubElement(parent, "millrace." + name)
        element.extend([ET.Element(key) for key in settings])
        apply_settings(element, settings)
    return {parent.tag: parent}


def with_choices(words):
    """Adds the option that keeps everything, if a command must be told and `words` do not say."""
    if not words:
        return words
    if words[0] == "backup":
        options = "--with-key", "--without-key"
    elif words[0] == "export":
        options = "--with-secrets", "--without-secrets"
    elif words[0] == "test" and "--input" in words:
        options = "--keep-patient-data", "--deidentify"
    else:
        return words
    return words if set(options) & set(words) else [*words, options[0]]


class Sandbox(contextlib.ExitStack):
    """A temporary folder with a workspace. Stops the engine and the peers when it is closed."""

    def __init__(self, options):
        super().__init__()
        self.options, self.binary, self.engine = options, options.millrace, None
        self.folder = pathlib.Path(
            self.enter_context(tempfile.TemporaryDirectory(prefix="millrace-"))
        )
        self.folder.chmod(0o755)  # Peers that start as root switch to another user.
        self.data = self.folder / "data"
        self.data.mkdir(mode=0o700)

    def peer(self, command, port, **options):
        """Starts a server in the foreground and waits until `port` accepts. `options` go to Popen."""
        with open(self.folder / f"peer-{port}.log", "ab") as log:
            options = {
                "stdin": subprocess.DEVNULL,
                "stdout": log,
                "stderr": log,
                "cwd": self.folder,
            } | options
            process = subprocess.Popen(
                [program(str(command[0])), *map(str, command[1:])],
                start_new_session=True,
                **options,
            )
        self.callback(self.stop_peer, process)

        def accepts():
            assert process.poll() is None, f"{command[0]} exited with {process.returncode}"
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0

        until(accepts, f"{command[0]} to listen")
        return process

    def stop_peer(self, process):
        """Kills a peer and its process group."""
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()

    def channel(self, name, source=None, destination=None, step="1;", settings=None):
        """Writes a channel with the data type Raw, and returns the file. `name` is also its ID.

        A connector is given as ("File Writer", "FileDispatcher", settings), which starts from the
        defaults in tests/engine/connectors/data. Without one, a Channel Reader or Writer is used.
        """
        channel = ET.parse(TESTS / "cases/raw_raw/channel.xml").getroot()
        for path, connector in (SOURCE, source), (DESTINATION, destination):
            if connector:
                use_connector(channel, path, *connector[:2])
                apply_settings(channel.find(path + "properties"), connector[2])
        apply_settings(
            channel,
            {"id": name, "name": name, SOURCE + "transformer//script": step} | (settings or {}),
        )
        file = self.folder / f"{name}.xml"
        file.write_bytes(ET.tostring(channel))
        return file

    def files(self, texts):
        """Writes each text to a new file, and returns the paths."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        for number, text in enumerate(texts):
            (folder / str(number)).write_text(text)
        return [folder / str(number) for number in range(len(texts))]

    def serve(self, *channels, options=()):
        """Starts or restarts the engine, deploying these files and what was deployed before."""
        if self.engine:
            self.engine.stop()
        self.engine = Millrace(self.binary, self.data, channels, options)
        self.callback(self.engine.stop)
        return self.engine

    def allow_anonymous(self):
        """Lets the embedded broker open its port without a user."""
        self.run("broker", "settings", "allowsAnonymous=true")

    def serve_broker(self, *channels, port=0):
        """Like serve(), with the embedded broker open to anonymous clients on `port`."""
        engine = self.serve(*channels, options=["--broker-port", str(port)])
        self.allow_anonymous()
        return engine

    @contextlib.contextmanager
    def running(self, *channels, options=()):
        """Runs the engine for the duration of a with block."""
        engine = self.serve(*channels, options=options)
        try:
            yield engine
        finally:
            engine.stop()

    def command(self, *arguments):
        """Returns the command line for a command on the workspace; see with_choices()."""
        words = [word if isinstance(word, bytes) else str(word) for word in arguments]
        return [self.binary, *with_choices(words), "--data-dir", self.data]

    def run(self, *arguments, code=0, stdin=None, timeout=120, **options):
        """Runs a command with subprocess.run(). Raises RuntimeError unless it exits with `code`,
        which may be None for any."""
        done = subprocess.run(
            self.command(*arguments), input=stdin, capture_output=True, timeout=timeout, **options
        )
        if code is not None and done.returncode != code:
            said = os.fsdecode(done.stdout[-600:] + done.stderr[-600:])
            raise RuntimeError(f"{arguments}: exit {done.returncode}: {said}")
        return done

    def output(self, *arguments, **options):
        """Like run(), but returns the standard output as text."""
        return self.run(*arguments, text=False, **options).stdout.decode()

    def json(self, *arguments, **options):
        """Like run(), but returns the JSON value on each line of the output."""
        return [json.loads(line) for line in self.run(*arguments, **options).stdout.splitlines()]

    def spawn(self, *arguments, **options):
        """Starts a command, which is killed when the sandbox closes. `options` go to Popen."""
        options = {
            "stdin": subprocess.DEVNULL,
            "stdout": subprocess.PIPE,
            "stderr": subprocess.DEVNULL,
        } | options
        process = subprocess.Popen(self.command(*arguments), **options)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def kill(self):
        """Ends the engine with SIGKILL."""
        self.engine.process.kill()
        self.engine.process.wait()

    def send(self, channel, content):
        """Sends bytes through a channel, without starting the command `send`."""
        with Session(self.data) as session:
            session.send(channel, content)

    def send_all(self, channel_id, texts, **members):
        """Sends texts through a channel in order. `members` are those of a RawMessage."""
        with Session(self.data) as session:
            for text in texts:
                session.call("messages.send", channel_id, {"content": text} | members)

    def wait_for(self, channel, **counts):
        """Waits until a channel's statistics have these values, as in sent=2, queued=0."""
        until(
            lambda: counts.items() <= self.engine.statistics(channel).items(),
            f"{counts} in {channel}",
        )

    def peak_megabytes(self):
        """Returns the engine's peak resident memory."""
        status = pathlib.Path(f"/proc/{self.engine.process.pid}/status").read_text()
        return int(re.search(r"VmHWM:\s*(\d+)", status).group(1)) / 1024


def option_parser(description, **counts):
    """Returns a parser of the common options. Each of `counts` is an integer option's default."""
    parser = argparse.ArgumentParser(
        description=description, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--only", default="", help="run the checks whose name contains this")
    parser.add_argument(
        "--sample",
        nargs="+",
        help="run only the checks of these names, unless MILLRACE_NIGHTLY is 1",
    )
    for name, default in counts.items():
        parser.add_argument("--" + name, type=int, default=default)
    return parser


def selected_checks(options):
    """Returns the checks that --only and --sample select. Exits if the sample has an unknown name."""
    names = {function.__name__ for function in CHECKS}
    sample = set(options.sample or names)
    if sample - names:
        sys.exit(f"--sample names unknown checks: {sorted(sample - names)}")
    wanted = names if NIGHTLY else sample
    return [each for each in CHECKS if each.__name__ in wanted and options.only in each.__name__]


def run_checks(options, sandbox=Sandbox):
    """Runs each check with a new instance of `sandbox`, and returns the exit code."""
    tally = Tally()
    for function in selected_checks(options):
        with sandbox(options) as box:
            try:
                function(box)
                ok = True
            except Exception:
                ok = False
                traceback.print_exc(file=sys.stdout)
                for log in [*box.folder.glob("*.log"), *box.data.glob("serve.log")]:
                    print(f"--- {log.name}\n{log.read_text(errors='replace')[-1500:]}")
        print("ok  " if ok else "FAIL", function.__name__, flush=True)
        tally.add(ok)
    return tally.close()


def main(description, sandbox=Sandbox, **counts):
    """Combines option_parser() and run_checks()."""
    return run_checks(option_parser(description, **counts).parse_args(), sandbox)
