# SPDX-License-Identifier: GPL-3.0-or-later
"""What the File Reader and File Writer must do with every kind of file server."""

import json
import os
import pathlib
import subprocess
import xml.etree.ElementTree as ET

from driver import reserve_port
from harness import FAST_POLLING, QUEUED, TESTS, check, expect, until

PASSWORD = "marked-s3cret"
ODD_NAME = "ä b+c%41#;&.txt"
LATIN_NAMES = [os.fsdecode(b"M\xf6ller"), os.fsdecode(b"M\xfcller")]
NAME_STEP = "$c('name', String(msg).split('=')[0]);"


def scheme_properties(kind, **values):
    content = "".join(f"<{key}>{value}</{key}>" for key, value in values.items())
    return {
        "schemeProperties": ET.XML(
            f'<schemeProperties class="com.mirth.connect.connectors.file.{kind}SchemeProperties">{content}</schemeProperties>'
        )
    }


def plugin(xml):
    return {"pluginProperties": ET.XML(f"<pluginProperties>{xml}</pluginProperties>")}


class FileServer:
    """Serves the folder `root`, which its clients see as `prefix`. Subclasses implement start()."""

    scheme, prefix, can_append = "", "", True

    def __init__(self, box):
        self.box, self.port, self.root = box, reserve_port(), box.folder / "root"
        self.root.mkdir()
        self.host = f"127.0.0.1:{self.port}"
        self.settings = {
            "scheme": self.scheme,
            "anonymous": False,
            "username": "me",
            "password": PASSWORD,
            "timeout": 60000,
        }
        self.wrong_login = {"password": PASSWORD + "x"}

    def put(self, name, pieces):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        with open(self.root / name, "wb") as file:
            file.writelines(pieces)

    def names(self):
        return {str(path.relative_to(self.root)) for path in self.root.rglob("*") if path.is_file()}

    def get(self, name):
        return (self.root / name).read_bytes()

    def files(self):
        return {name: self.get(name) for name in self.names()}

    def writer(self, name="writer", **settings):
        """The message "a=1" goes to the file out/a."""
        own = {
            "host": f"{self.host}{self.prefix}/out",
            "outputPattern": "${name}",
            "outputAppend": False,
            "template": "${message.rawData}",
        }
        return self.box.channel(
            name,
            step=NAME_STEP,
            destination=("File Writer", "FileDispatcher", self.settings | QUEUED | own | settings),
        )

    def reader(self, channel=None, **settings):
        own = {
            "host": f"{self.host}{self.prefix}/in",
            "checkFileAge": False,
            "sortBy": "name",
            "afterProcessingAction": "DELETE",
            "errorReadingAction": "DELETE",
        }
        return self.box.channel(
            "reader",
            ("File Reader", "FileReceiver", self.settings | FAST_POLLING | own | settings),
            **(channel or {}),
        )


def received(box, channel="reader"):
    return [
        message["connectorMessages"][0]["content"]["raw"]["text"]
        for message in box.engine.messages(channel)
    ]


def stays_queued(box, reason, channel="writer"):
    until(lambda: reason in json.dumps(box.engine.messages(channel)), f'"{reason}" in {channel}')
    box.wait_for(channel, queued=1, error=0)


def test_connection(box, *answers):
    """Returns whether Test connection succeeds for the writer, and what it says."""
    done = subprocess.run(
        [
            box.options.millrace,
            "connector-action",
            "--data-dir",
            box.data,
            "--channel",
            "writer",
            "--connector",
            "1",
            "test-connection",
            *answers,
        ],
        capture_output=True,
        text=True,
        timeout=120,
    )
    return done.returncode == 0, done.stdout + done.stderr


def writes_in_every_mode(box, server):
    server.start()
    box.serve(
        server.writer(),
        server.writer("temporary", temporary=True, keepConnectionOpen=False),
        server.writer("append", outputAppend=True),
        server.writer("new", errorOnExists=True),
    )
    ok, text = test_connection(box)
    assert ok or "Trust Host Key" in text, text
    odd = f"x/y/{ODD_NAME}".encode()
    for channel, name in ("writer", odd), ("temporary", b"t"), ("append", b"a"), ("new", b"n"):
        box.send(channel, name + b"=first\r\n")
        box.send(channel, name + b"=2")
        if channel == "new" or (channel == "append" and not server.can_append):
            stays_queued(box, "already exists", channel)
        else:
            box.wait_for(channel, sent=2)
    box.send("writer", b"../escaped=")
    box.wait_for("writer", error=1, queued=0)
    expect(
        server.files(),
        {
            "out/" + odd.decode(): odd + b"=2",
            "out/t": b"t=2",
            "out/n": b"n=first\r\n",
            "out/a": b"a=first\r\n" + (b"a=2" if server.can_append else b""),
        },
    )


def reads_and_moves(box, server):
    server.start()
    kept = {"in/.hidden.txt": b"no", "in/other.dat": b"no"}
    inputs = {
        "in/a.txt": b"1\r\n",
        "in/empty.txt": b"",
        "in/" + ODD_NAME: b"2",
        "in/sub/a.txt": b"3",
    }
    for name, content in (kept | inputs).items():
        server.put(name, [content])
    box.serve(
        server.reader(
            fileFilter="*.txt",
            directoryRecursion=True,
            afterProcessingAction="MOVE",
            moveToDirectory=server.prefix + "/done/new",
        )
    )
    after = kept | {"done/new/empty.txt": b"", "done/new/" + ODD_NAME: b"2"}
    after |= {"done/new/a.txt": b"1\r\n", "done/new/a_2.txt": b"3"}
    # A scan is not atomic, so the last move must be over before the one that counts begins.
    until(lambda: "in/sub/a.txt" not in server.names(), "the last file to be moved")
    until(lambda: server.names() == set(after), "the files to be moved")
    expect(server.files(), after)
    expect(received(box), ["1\r\n", "", "2", "3"])

    # A sender that uses a name again does not replace the earlier file.
    box.run("undeploy", "--channel", "reader")
    server.put("in/a.txt", [b"4"])
    moving = {"afterProcessingAction": "MOVE", "moveToDirectory": server.prefix + "/done/new"}
    box.serve(server.reader(fileFilter="*.txt", **moving))
    until(lambda: "in/a.txt" not in server.names(), "the new version to be moved")
    box.engine.stop()
    expect(server.files(), after | {"done/new/a_3.txt": b"4"})


def keeps_spaces_in_names(box, server):
    server.start()
    names = ["a", "a ", " a", "a\u00a0"]
    box.serve(
        server.writer(),
        server.writer(
            "folder", host=f"{server.host}{server.prefix}/out/${{name}}", outputPattern="x"
        ),
    )
    for name in names:
        box.send("writer", f"{name}=".encode())
    box.wait_for("writer", sent=len(names))
    box.send("folder", b"b =")
    box.wait_for("folder", error=1)
    expect(server.files(), {"out/" + name: f"{name}=".encode() for name in names})
    folder = server.host + server.prefix
    box.serve(
        server.reader(
            host=folder + "/out",
            afterProcessingAction="MOVE",
            moveToDirectory=server.prefix + "/in",
            moveToFileName="${originalFilename}",
        )
    )
    until(lambda: server.names() == {"in/" + name for name in names}, "the files to be moved")
    box.serve(server.reader())
    until(lambda: not server.names(), "the files to be deleted")
    expect(sorted(received(box)), sorted(2 * [name + "=" for name in names]))


def reads_names_that_are_not_utf8(box, server):
    server.start()
    for name in LATIN_NAMES:
        server.put("in/" + name, [b"a"])
    box.serve(
        server.reader(
            afterProcessingAction="MOVE",
            moveToDirectory=server.prefix + "/done",
            moveToFileName="${originalFilename}",
        )
    )
    until(
        lambda: server.names() == {"done/" + name for name in LATIN_NAMES}, "the files to be moved"
    )
    expect(received(box), ["a", "a"])


def reports_a_name_that_the_server_garbles(box, server):
    def failures():
        return (box.data / "serve.log").read_text().count("A file failed")

    server.start()
    server.put("in/" + LATIN_NAMES[0], [b"lost"])
    server.put("in/folder/other", [b"no"])
    box.serve(server.reader(fileSizeMinimum=1))
    until(failures, "the file to be reported")
    for name in "a", "b":  # Two more polls.
        server.put(name, [name.encode()])
        (server.root / name).rename(server.root / "in" / name)
        until(lambda: "in/" + name not in server.names(), "the other file to be deleted")
    expect((failures(), received(box)), (1, ["a", "b"]))
    expect(server.names(), {"in/" + LATIN_NAMES[0], "in/folder/other"})


def waits_for_the_server_and_the_login(box, server):
    box.serve(server.writer(**server.wrong_login))
    box.send("writer", b"a=1")
    stays_queued(box, "Error writing file")
    server.start()
    stays_queued(box, server.denial)
    ok, text = test_connection(box)
    assert not ok and server.denial in text, text
    exposed = (
        text + json.dumps(box.engine.messages("writer")) + (box.data / "serve.log").read_text()
    )
    assert PASSWORD not in exposed
    box.serve(server.writer())
    box.wait_for("writer", sent=1)
    expect(server.files(), {"out/a": b"a=1"})


def counts_up_to_a_free_name(box, server):
    server.start()
    for number in 1, 2, 3:
        server.put(f"out/{number}", [b"old"])
    box.serve(server.writer(outputPattern="${COUNT}", threadCount=3))
    box.send_all("writer", list("abcdef"))
    box.wait_for("writer", sent=6)
    expect(b"".join(sorted(server.files().values())), b"abcdef" + b"old" * 3)


def reads_a_large_batch(box, server):
    def messages():
        for number in range(box.options.megabytes * 8):
            yield b"MSH|^~\\&|||||||ADT^A01|%d|P|2.5\rNTE|1||" % number + b"%07d." % number * 16384 + b"\r"

    server.start()
    server.put("in/batch", messages())
    copy = (
        "File Writer",
        "FileDispatcher",
        {"host": box.folder, "outputPattern": "copy", "template": "${message.rawData}\n"},
    )
    file = server.reader(
        {"destination": copy, "settings": {"messageStorageMode": "METADATA"}}, processBatch=True
    )
    channel = ET.parse(file)
    hl7 = ET.parse(TESTS / "bench/channels/load_development_1.xml").find(
        "sourceConnector/transformer"
    )
    hl7.find("elements").clear()
    channel.find("sourceConnector/transformer")[:] = list(hl7)
    channel.write(file)
    box.serve(file)
    until(lambda: not server.names(), "the batch to be deleted", 90 + box.options.megabytes)
    with open(box.folder / "copy", "rb") as output:
        for line, message in zip(output, messages(), strict=True):
            expect(line.rstrip(), message.rstrip())
    print(f"     {box.options.megabytes} MB read with a peak of {box.peak_megabytes():.0f} MB")
    assert box.options.megabytes < 200 or box.peak_megabytes() < 200


def loses_no_file_when_killed(box, server):
    server.start()
    inputs = [f"in/{number:05}" for number in range(15 * box.options.kills)]
    for name in inputs:
        server.put(name, [name.encode()])
    for _ in range(box.options.kills):
        before = len(server.names())
        box.serve(server.reader())
        until(lambda: len(server.names()) < max(before, 1), "a file to be deleted", pause=0.005)
        box.kill()
        expect(set(inputs) - server.names() - set(received(box)), set())
    box.serve()
    until(lambda: not server.names(), "all files to be deleted")
    texts = received(box)
    expect(list(dict.fromkeys(texts)), inputs)
    assert len(texts) <= len(inputs) + box.options.kills


def an_outage_is_no_reading_error(box, server):
    """The server dies while a file is processed. No file may be dropped or read twice."""
    process = server.start()
    for name in "abc":
        server.put("in/" + name, [name.encode()])
    busy, go = box.folder / "busy", box.folder / "go"
    box.serve(
        server.reader(
            {
                "step": f"FileUtil.write('{busy}', false, '');"
                f"while (!new java.io.File('{go}').exists()) java.lang.Thread.sleep(20);"
            }
        )
    )
    until(busy.exists, "the first message")
    box.stop_peer(process)
    go.touch()
    until(lambda: "could not poll" in (box.data / "serve.log").read_text(), "the poll to fail")
    server.start()
    until(lambda: not server.names(), "all files to be deleted")
    expect(received(box), ["a", "b", "c"])


def trusts_host_keys_only_when_told(box, server):
    def trust():
        ok, text = test_connection(box)
        assert not ok and server.fingerprint() in text, text
        assert not test_connection(box, "SHA256:other")[0]
        ok, text = test_connection(box, server.fingerprint())
        assert ok, text

    process = server.start()
    server.settings["keepConnectionOpen"] = False
    box.serve(server.writer(**server.options(hostKeyChecking="yes")))
    box.send("writer", b"a=1")
    stays_queued(box, "is not known")
    trust()
    box.wait_for("writer", sent=1)

    (box.data / "known_hosts").unlink()
    box.serve(server.writer())  # Ask records the key again.
    box.send("writer", b"b=2")
    box.wait_for("writer", sent=2)
    box.stop_peer(process)
    server.new_key("host")
    server.start()
    box.send("writer", b"c=3")
    stays_queued(box, "has changed")
    expect(server.names(), {"out/a", "out/b"})
    trust()
    box.wait_for("writer", sent=3)
    expect(len((box.data / "known_hosts").read_text().splitlines()), 1)

    def sockets():
        return sum(
            path.is_socket()
            for path in pathlib.Path(f"/proc/{box.engine.process.pid}/fd").iterdir()
        )

    before = sockets()
    for _ in range(3):
        box.send("writer", b"d=4")
    box.wait_for("writer", sent=6)
    until(lambda: sockets() <= before, "the connections to be closed")


class SshServer(FileServer):
    scheme, denial = "SFTP", "denied the login"

    def __init__(self, box, **login):
        super().__init__(box)
        self.prefix, self.login = str(self.root), login
        self.settings |= self.options()
        self.new_key("host")

    def options(self, **others):
        return scheme_properties("Sftp", **self.login | others)

    def new_key(self, name, passphrase=""):
        (self.box.folder / name).unlink(missing_ok=True)
        subprocess.run(
            [
                "ssh-keygen",
                "-q",
                "-t",
                "ed25519",
                "-a",
                "1",
                "-N",
                passphrase,
                "-f",
                self.box.folder / name,
            ],
            check=True,
        )

    def fingerprint(self):
        return subprocess.check_output(
            ["ssh-keygen", "-lf", self.box.folder / "host.pub"], text=True
        ).split()[1]


COMMON = [
    writes_in_every_mode,
    counts_up_to_a_free_name,
    reads_and_moves,
    keeps_spaces_in_names,
    waits_for_the_server_and_the_login,
    reads_a_large_batch,
]


def check_server(kind, scenarios):
    """Registers each scenario as a check with a new server of the class `kind`."""
    for scenario in scenarios:
        check(lambda box, run=scenario: run(box, kind(box))).__name__ = (
            f"{kind.__name__}.{scenario.__name__}"
        )
