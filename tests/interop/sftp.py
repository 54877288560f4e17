#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssh-client putty-tools
# python: asyncssh bcrypt
"""Tests the file connectors against AsyncSSH, with a password."""

import itertools
import json
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
import whole_files as whole
from harness import expect, main, until

SERVER = """
import asyncio, asyncssh, json, os, sys
class Server(asyncssh.SSHServer):
    def public_key_auth_supported(self): return True
    def validate_public_key(self, user, key):
        return key.export_public_key().split()[1] in open("authorized", "rb").read()
    def password_auth_supported(self): return True
    def validate_password(self, user, password): return (user, password) == ("me", sys.argv[2])
def fault(offset):
    if offset == 65536 and os.path.exists("grow"):
        os.remove("grow")
        with open("root/in/a", "ab") as file: file.write(b"more" * 20000)
    if offset == 65536 and os.path.exists("fault"): raise asyncssh.SFTPFailure("refused")
class Files(asyncssh.SFTPServer):
    def open(self, *arguments):
        self.is_denied = os.path.exists("denied")
        if self.is_denied: raise PermissionError(13, "denied")
        return super().open(*arguments)
    def read(self, file, offset, size):
        fault(offset)
        return super().read(file, offset, min(size, 5000) if os.path.exists("short") else size)
    def write(self, file, offset, data):
        fault(offset)
        return super().write(file, offset, data)
    def stat(self, path):
        if os.path.exists("hidden"): raise asyncssh.SFTPError(int(open("hidden").read()), "hidden")
        return super().stat(path)
    def remove(self, path):
        if getattr(self, "is_denied", False):
            os.remove("denied")
            raise PermissionError(13, "denied")
        return super().remove(path)
async def serve():
    await asyncssh.listen("127.0.0.1", int(sys.argv[1]), reuse_address=True, server_factory=Server,
                          server_host_keys=["host"], sftp_factory=Files, **json.loads(sys.argv[3]))
    await asyncio.Future()
asyncio.run(serve())
"""


class AsyncSsh(files.SshServer):
    def start(self, **algorithms):
        return self.box.peer(
            [
                sys.executable,
                "-Wignore",
                "-c",
                SERVER,
                self.port,
                files.PASSWORD,
                json.dumps(algorithms),
            ],
            self.port,
        )


def keeps_credentials_from_other_servers(box, server):
    box.serve(
        server.writer(scheme="FTP", **files.scheme_properties("FTP")),
        server.writer("moved", host=f"127.0.0.2:{server.port}{server.prefix}/out"),
        server.writer("hostile", host="127.0.0.1${name}/out", outputPattern="x"),
    )
    box.send("writer", b"a=1")
    box.send("moved", b"b=2")
    for name in b"0", b":1", b"@localhost", b"/..":
        box.send("hostile", name + b"=")
    box.wait_for("hostile", error=4, queued=0)
    box.serve(server.writer(), server.writer("moved"))
    server.start()
    for channel, reason in ("writer", "another protocol"), ("moved", "another server"):
        files.stays_queued(box, reason, channel)
        box.engine.cli(
            "readdress", "--data-dir", str(box.data), "--channel", channel, "--destination", "1"
        )
        box.wait_for(channel, sent=1)
    for name in b"a/below a file", b"c/d", b"c":  # Unusable names must not block the queue.
        box.send("writer", name + b"=")
    box.wait_for("writer", sent=2, error=2)
    expect(server.files(), {"out/a": b"a=1", "out/b": b"b=2", "out/c/d": b"c/d="})


def reads_a_file_after_a_passing_denial(box, server):
    (box.folder / "denied").touch()  # Until the error reading action has been denied too.
    server.put("in/a", [b"a"])
    server.start()
    box.serve(server.reader())
    until(lambda: not server.names(), "the file to be deleted")
    expect(files.received(box), ["a"])


LONG = "".join(f"{number:07}," for number in range(50000))


def reads_whole_files_despite_faults(box, server):
    for name in "short", "grow", "fault":
        (box.folder / name).touch()
    server.put("in/a", [LONG.encode()])
    server.start()
    box.serve(server.reader(errorReadingAction="NONE"))
    until(lambda: not (box.folder / "grow").exists(), "the first attempt")
    (box.folder / "grow").touch()
    until(lambda: not (box.folder / "grow").exists(), "the second attempt")
    expect(files.received(box), [])
    (box.folder / "fault").unlink()
    until(lambda: not server.names(), "the file to be deleted")
    expect(files.received(box), [LONG + "more" * 40000])


def a_refused_part_leaves_no_gap(box, server):
    (box.folder / "fault").touch()
    server.put("out/a", [b"old"])
    server.start()
    box.serve(server.writer(), server.writer("appending", outputAppend=True))
    content = b"a=" + LONG.encode()
    box.send("writer", content)
    files.stays_queued(box, "SFTP status 4")
    box.output("stop", "--channel", "writer")
    expect(server.get("out/a"), content[:65536])
    (box.folder / "fault").unlink()
    box.output("start", "--channel", "writer")
    box.wait_for("writer", sent=1)
    box.send("appending", content)
    box.wait_for("appending", sent=1)
    expect(server.get("out/a"), content * 2)


WRITE_MODES = {
    "append": {"outputAppend": True},
    "replace": {},
    "create": {"errorOnExists": True},
    "temporary": {"temporary": True},
}


def a_failed_upload_leaves_no_file(box, server):
    server.start()
    box.serve(
        *(server.writer(name, queueEnabled=False, **how) for name, how in WRITE_MODES.items())
    )
    (box.folder / "fault").touch()
    for name in WRITE_MODES:
        box.send(name, b"a=" + LONG.encode())
        box.wait_for(name, error=1)
        expect(server.names(), set())


def writes_where_it_may_not_look(box, server):
    (server.root / "out").mkdir()
    server.start()
    box.serve(
        *(server.writer(name, queueEnabled=False, **how) for name, how in WRITE_MODES.items())
    )
    expected = {}
    for status in 2, 3, 4:  # No such file, permission denied, failure.
        (box.folder / "hidden").write_text(str(status))
        for name in WRITE_MODES:
            expected[f"out/{name}{status}"] = f"{name}{status}=1".encode()
            box.send(name, f"{name}{status}=1".encode())
    box.send("create", b"create2=other")
    (box.folder / "fault").touch()
    box.send("append", b"a=" + LONG.encode())
    expect(server.files(), expected)


def a_rename_replaces_no_file_that_it_cannot_see(box, server):
    server.put("out/a", [b"old"])
    (box.folder / "hidden").write_text("3")
    server.start()  # It offers posix-rename@openssh.com, which libssh prefers from 0.11 on.
    box.serve(server.writer(**whole.NEW_WRITER | {"queueEnabled": False}))
    box.send_all("writer", ["a=new", "b=1"])
    box.wait_for("writer", sent=1, error=1)
    expect(server.files(), {"out/a": b"old", "out/b": b"b=1"})


def logs_in_with_putty_keys(box, server):
    (box.folder / "phrase").write_text(files.PASSWORD)
    cases = {}
    with open(box.folder / "authorized", "w") as authorized:
        for kind, bits in ("rsa", 2048), ("ecdsa", 256), ("ecdsa", 521), ("ed25519", 256):
            key = box.folder / f"{kind}{bits}"
            subprocess.run(
                ["ssh-keygen", "-qN", "", "-t", kind, f"-b{bits}", "-f", key], check=True
            )
            authorized.write(key.with_suffix(".pub").read_text())
            for version, phrase in itertools.product((2, 3), ("/dev/null", "phrase")):
                name = f"{key.name}-{version}-{len(phrase)}"
                options = ["--ppk-param", f"version={version},passes=2", "--new-passphrase", phrase]
                subprocess.run(
                    ["puttygen", key, "-P", *options, "-o", name], cwd=box.folder, check=True
                )
                assert ("aes256" in (box.folder / name).read_text()) == (phrase == "phrase")
                cases[name] = {"keyFile": box.folder / name, "passPhrase": files.PASSWORD}
    last = box.folder / name
    last.write_bytes(last.read_bytes().replace(b"\n", b"\r\n"))
    cases["wrong"] = cases[name] | {"passPhrase": "wrong"}
    server.start()
    login = {"passwordAuth": "false", "keyAuth": "true"}
    box.serve(
        *(server.writer(name, **server.options(**login | key)) for name, key in cases.items())
    )
    for name in cases:
        box.send(name, name.encode() + b"=")
    files.stays_queued(box, "the passphrase is wrong", "wrong")
    until(lambda: len(server.names()) == len(cases) - 1, "the files")


def old_algorithms_and_other_options(box, server):
    def writer(name, options):
        entries = "".join(
            f"<entry><string>{key}</string><string>{value}</string></entry>"
            for key, value in options.items()
        )
        return server.writer(name, **server.options(configurationSettings=entries))

    server.start(mac_algs=["hmac-sha1"], encryption_algs=["aes128-cbc"])
    ciphers = {"cipher.c2s": "aes128-cbc", "cipher.s2c": "aes128-cbc"}
    box.serve(server.writer())
    box.send("writer", b"a=1")
    files.stays_queued(box, "set cipher.c2s and cipher.s2c")
    box.output("import", "--replace", writer("writer", ciphers | {"MaxAuthTries": 3}))
    assert b'"MaxAuthTries" has no effect' in box.run("deploy", "--channel", "writer").stderr
    box.wait_for("writer", sent=1)
    box.output("import", writer("strict", {"require_strict_kex": "yes"}))
    assert b"require_strict_kex" in box.run("deploy", "--channel", "strict", code=1).stderr


def a_restored_workspace_knows_the_host_key(box, server):
    def millrace(command, data, *options):
        return subprocess.run(
            [box.options.millrace, command, *options, "--data-dir", data, box.folder / "backup"],
            capture_output=True,
            text=True,
            timeout=120,
        )

    process = server.start()
    box.serve(server.writer())
    box.send("writer", b"a=1")
    box.wait_for("writer", sent=1)
    expect(millrace("backup", box.data, "--with-key").returncode, 0)
    box.stop_peer(process)
    server.new_key("host")
    server.start()
    box.data = box.folder / "restored"
    expect(millrace("restore", box.data, "--release").returncode, 0)
    box.serve(server.writer())
    box.send("writer", b"b=2")
    files.stays_queued(box, "has changed")
    (box.folder / "backup/known_hosts").unlink()
    assert "damaged" in millrace("restore", box.folder / "refused").stderr


files.check_server(
    AsyncSsh,
    [
        *files.COMMON,
        *whole.SLOW_WRITERS,
        *whole.NAMES,
        files.trusts_host_keys_only_when_told,
        files.loses_no_file_when_killed,
        files.an_outage_is_no_reading_error,
        keeps_credentials_from_other_servers,
        reads_a_file_after_a_passing_denial,
        files.reads_names_that_are_not_utf8,
        a_restored_workspace_knows_the_host_key,
        reads_whole_files_despite_faults,
        a_refused_part_leaves_no_gap,
        a_failed_upload_leaves_no_file,
        writes_where_it_may_not_look,
        a_rename_replaces_no_file_that_it_cannot_see,
        logs_in_with_putty_keys,
        old_algorithms_and_other_options,
    ],
)
if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=17, kills=2))
