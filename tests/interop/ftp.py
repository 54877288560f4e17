#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
# python: pyftpdlib pyopenssl
"""Tests the file connectors against pyftpdlib, with and without TLS."""

import pathlib
import sys
from concurrent.futures import ThreadPoolExecutor

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
import whole_files as whole
from certificates import Authority, tls_plugin
from harness import expect, main, until
from scripted_peers import outcomes

SERVER = """
import multiprocessing, os, pathlib, sys
# pyftpdlib makes locks on import. With a fork server, a killed process leaves those in /dev/shm.
multiprocessing.set_start_method("fork")
from pyftpdlib import handlers, servers
port, password, certificate, *unsupported = sys.argv[1:]
handler = handlers.TLS_FTPHandler if certificate else handlers.FTPHandler
handler.certfile, handler.tls_control_required, handler.tls_data_required = certificate, True, True
handler.auth_failed_timeout = 0.01
# pyftpdlib drops a data connection whose handshake precedes the command, as that of curl does.
handlers.TLS_DTPHandler.readable = lambda self: self.receive or self._ssl_accepting or self._ssl_want_read
handler.authorizer.add_user("me", password, "root", perm="elradfmw")
for command in unsupported:
    del handler.proto_cmds[command]
def refusable(command, original, leaves_trace=True):
    def answer(self, path, **mode):
        if leaves_trace:
            pathlib.Path("saw " + command).touch()
        file = pathlib.Path(command)
        if not file.exists():
            return original(self, path, **mode)
        if file.read_text().startswith("226"):
            self.push_dtp_data(b"", cmd=command)
            respond = self.respond
            def replace(reply, **options):
                respond(file.read_text() if reply.startswith("226") else reply, **options)
            self.respond = replace
        else:
            self.respond(file.read_text())
    return answer
for command in "MLSD", "NLST", "LIST", "RETR":    # A file with the name of the command holds its reply.
    setattr(handler, "ftp_" + command, refusable(command, getattr(handler, "ftp_" + command)))
def size(self, path, original=handler.ftp_SIZE):    # The file "a.7" is said to have 7 bytes.
    claimed = path.rpartition(".")[2]
    lies = claimed.isdigit() and os.path.exists(path)
    return self.respond("213 " + claimed) if lies else original(self, path)
handler.ftp_SIZE = size
handler.ftp_APPE = lambda self, path, original=handler.ftp_APPE: (
    self.ftp_STOR(path) if path.endswith("/replaced") else
    self.respond("451 Append not permitted.") if path.endswith("/once") and os.path.exists(path) else
    original(self, path))
def received(self, path):    # The file "cut" has the size at which the next upload is left hanging.
    if pathlib.Path("shorten").exists():
        os.truncate(path, 1)
    if (cut := pathlib.Path("cut")).exists():
        os.truncate(path, int(cut.read_text()))
        cut.unlink()
        self.respond = lambda *arguments, **options: None
def close(self, original=handlers.DTPHandler.close):
    if self.receive and self.file_obj and not self.file_obj.closed:
        self.file_obj.flush()
        received(self.cmd_channel, self.file_obj.name)
    original(self)
handlers.DTPHandler.close = close
handler.ftp_SIZE = refusable("SIZE", handler.ftp_SIZE, leaves_trace=False)
handler.ftp_STOR = refusable("STOR", handler.ftp_STOR, leaves_trace=False)
handler.ftp_RNTO = refusable("RNTO", handler.ftp_RNTO, leaves_trace=False)
handler.on_file_received = lambda self, path: "/collected" in path and os.remove(path)
handler.on_file_sent = lambda self, path: path.endswith("/mailbox") and os.remove(path)
files = handler.abstracted_fs    # It ignores the case of the name "folded".
files.ftp2fs = lambda self, path, original=files.ftp2fs: original(self, path.replace("FOLDED", "folded"))
servers.FTPServer(("127.0.0.1", int(port)), handler).serve_forever()
"""


class Ftp(files.FileServer):
    scheme, denial, certificate, unsupported = "FTP", "denied the login", "", ()

    def start(self):
        return self.box.peer(
            [
                sys.executable,
                "-Xutf8",
                "-c",
                SERVER,
                self.port,
                files.PASSWORD,
                self.certificate,
                *self.unsupported,
            ],
            self.port,
        )


class ActiveFtpWithoutMlsd(Ftp):
    unsupported = ("MLSD", "PASV", "EPSV")

    def __init__(self, box):
        super().__init__(box)
        self.settings["passive"] = False


class FtpWithoutMdtm(Ftp):
    unsupported = ("MDTM",)


class FtpWithOnlyList(Ftp):
    unsupported = ("MLSD", "NLST", "SIZE", "MDTM")


class Ftps(Ftp):
    def __init__(self, box):
        super().__init__(box)
        self.authority = Authority(box.folder)
        self.authority.install(box.options.millrace, box.data)
        self.certificate = self.authority.issue("server").pem
        self.settings |= files.plugin(tls_plugin(trusted=["ca"], implicitFTPS="false"))


def sends_only_the_configured_commands(box, server):
    server.start()
    server.put("victim", [b""])
    box.serve(
        server.writer(
            **files.scheme_properties(
                "FTP", initialCommands="<string>NONSENSE</string><string>MKD made</string>"
            )
        )
    )
    box.send("writer", b"a\r\nDELE victim=")
    box.send("writer", b"b=")
    box.wait_for("writer", error=1, sent=1)
    expect(server.names(), {"victim", "out/b"})
    assert (server.root / "made").is_dir()


def tells_a_refused_listing_from_an_empty_one(box, server):
    def can_list(reply, *commands):
        for command in commands:
            (box.folder / command).write_text(reply)
        ok, text = files.test_connection(box)
        assert ok or "cannot list the directory" in text, text
        for command in commands:
            (box.folder / command).unlink()
        return ok

    server.start()
    box.serve(server.writer())
    (server.root / "out/folder").mkdir(parents=True)
    for reply in "550 Denied.", "450 Denied.", "226 Transfer done (but failed to open directory).":
        assert not can_list(reply, "MLSD", "NLST", "LIST"), reply
    for reply in "550 No files found.", "450 No files found.":
        assert can_list(reply, "MLSD", "NLST"), reply
    server.put("out/a", [b""])
    for command in "MLSD", "NLST":
        (box.folder / command).write_text("550 Denied.")
    box.serve(server.reader(host=server.host + "/out"))
    until(lambda: files.received(box) == [""], "the file to be found with LIST")


def finishes_an_interrupted_upload(box, server):
    server.start()
    server.put("out/append", [b"old"])
    box.serve(
        server.writer("append", outputAppend=True),
        server.writer("part", errorOnExists=True),
        server.writer("whole", errorOnExists=True),
        server.writer("replaced", outputAppend=True),
    )
    for name in "append", "part", "whole", "replaced":
        (box.folder / "cut").write_text("9" if name == "whole" else "5")
        box.send(name, name.encode() + b"=123")
        until(lambda: not (box.folder / "cut").exists(), "the upload")
        box.kill()
        box.serve()
        box.wait_for(name, sent=1)
        expect(server.get("out/" + name), b"old" * (name == "append") + name.encode() + b"=123")


def warns_of_a_fragment_that_it_cannot_read(box, server):
    server.start()
    server.put("out/a", [b"old"])
    (box.folder / "RETR").write_text("550 Not allowed.")
    (box.folder / "cut").write_text("5")
    box.serve(server.writer(outputAppend=True))
    box.send("writer", b"a=123")
    until(lambda: not (box.folder / "cut").exists(), "the upload")
    box.kill()
    box.serve()
    box.send("writer", b"a=4")
    box.wait_for("writer", sent=2)
    expect(
        (server.get("out/a"), outcomes(box, "writer")),
        (b"olda=a=123a=4", [("SENT", 2), ("SENT", 0)]),  # It is also a possible duplicate.
    )
    offset = "an unknown offset" if "SIZE" in server.unsupported else "offset 3"
    assert f"at {offset}. File: /out/a" in str(box.engine.messages("writer")[0])
    assert "/out/a" not in (box.data / "serve.log").read_text()


def interrupt_upload(box, server, content, size, **settings):
    """Kills the engine when the file that it uploads has `size` bytes."""
    server.start()
    (box.folder / "cut").write_text(str(size))
    box.serve(server.writer(**settings))
    box.send("writer", content)
    until(lambda: not (box.folder / "cut").exists(), "the upload")
    box.kill()


def expect_warning(box, text):
    box.wait_for("writer", sent=1)
    warnings = box.engine.messages("writer")[0]["connectorMessages"][1].get("warnings")
    assert text in str(warnings), warnings
    assert (
        "interrupted-write"
        in box.engine.messages("writer")[0]["connectorMessages"][1]["warningCodes"]
    )


def returns_to_the_name_that_it_has_moved_to(box, server):
    server.put("out/1", [b"old"])
    interrupt_upload(box, server, b"a=123", 2, outputPattern="${COUNT}")
    box.serve()
    box.wait_for("writer", sent=1)
    expect(server.files(), {"out/1": b"old", "out/2": b"a=123"})


def a_repair_returns_to_its_fragment(box, server):
    server.put("out/1", [b"old"])
    process = server.start()
    (box.folder / "cut").write_text("2")
    box.serve(server.writer(outputPattern="${COUNT}", queueEnabled=False))
    with ThreadPoolExecutor() as pool:
        pool.submit(box.send, "writer", b"a=123")
        until(lambda: not (box.folder / "cut").exists(), "the upload")
        box.stop_peer(process)
    expect(outcomes(box, "writer"), [("ERROR", 0)])
    server.start()
    box.run("reprocess", "--channel", "writer", "--id", 1, "--include", "may-have-arrived")
    expect(server.files(), {"out/1": b"old", "out/2": b"a=123"})
    expect_warning(box, "incomplete file")


def replaces_its_fragment_in_a_drop_folder(box, server):
    (box.folder / "RETR").write_text("550 Not allowed.")
    interrupt_upload(box, server, b"a=123", 2, outputPattern="${COUNT}")
    box.serve()
    expect_warning(box, "incomplete file")
    expect(server.files(), {"out/1": b"a=123"})


def starts_over_if_it_may_not_complete_its_fragment(box, server):
    interrupt_upload(box, server, b"once=123", 2, outputAppend=True)
    box.serve()
    box.wait_for("writer", sent=1)
    expect(server.files(), {"out/once": b"once=123"})


def leaves_a_fragment_that_it_may_not_replace(box, server):
    interrupt_upload(box, server, b"a=123", 2, outputPattern="${COUNT}")
    (box.folder / "STOR").write_text("550 Not allowed.")
    box.serve()
    files.stays_queued(box, "status 550")
    (box.folder / "STOR").unlink()
    expect_warning(box, "under another name")
    expect(sorted(server.files().values()), [b"a=", b"a=123"])


def a_temporary_upload_owns_no_fragment(box, server):
    interrupt_upload(box, server, b"a=123", 2, outputPattern="${COUNT}", temporary=True)
    server.put("out/1", [b""])
    box.serve()
    box.wait_for("writer", sent=1)
    expect(server.get("out/1"), b"")
    expect(server.get("out/2"), b"a=123")


def a_failed_rename_is_not_retried(box, server):
    server.start()
    box.serve(server.writer(**whole.NEW_WRITER), server.writer("gone", **whole.NEW_WRITER))
    box.send("gone", b"collected=1")
    whole.expect_no_retry(box, "gone")
    (box.folder / "RNTO").write_text("550 Not allowed.")
    box.send("writer", b"a=1")
    whole.expect_no_retry(box)
    expect(server.names(), set())


def warns_of_a_fragment_in_a_hidden_file(box, server):
    (box.folder / "SIZE").write_text("550 No such file.")
    interrupt_upload(box, server, b"a=123", 2, outputAppend=True)
    box.serve()
    expect_warning(box, "fragment")


def keeps_the_warning_when_it_regenerates(box, server):
    interrupt_upload(box, server, b"a=123", 2, outputAppend=True, regenerateTemplate=True)
    for command in "RETR", "STOR":
        (box.folder / command).write_text("550 Not allowed.")
    box.serve()
    files.stays_queued(box, "status 550")
    (box.folder / "STOR").unlink()
    expect_warning(box, "fragment")


def warns_if_reading_back_removes_the_file(box, server):
    server.put("out/mailbox", [b"old"])
    interrupt_upload(box, server, b"mailbox=1", 5, outputAppend=True)
    box.serve()
    expect_warning(box, "the file was gone")


def a_refused_upload_owns_no_file(box, server):
    server.start()
    (box.folder / "STOR").write_text("550 Not allowed.")
    box.serve(server.writer(errorOnExists=True))
    box.send("writer", b"a=123")
    files.stays_queued(box, "status 550")
    box.engine.stop()
    server.put("out/a", [b"a="])
    (box.folder / "STOR").unlink()
    box.serve()
    files.stays_queued(box, "already exists")
    expect(server.get("out/a"), b"a=")


def finds_a_file_under_another_name(box, server):
    server.start()
    for name in "folded", "exact":
        server.put("out/" + name, [b"old"])
    (server.root / "out/link").symlink_to("exact")
    box.serve(server.writer(errorOnExists=True, queueEnabled=False))
    box.send_all("writer", ["link=", "FOLDED=", "EXACT="])
    expect(outcomes(box, "writer"), [("ERROR", 0), ("ERROR", 0), ("SENT", 0)])


def appends_without_listing(box, server):
    server.start()
    server.put("out/a", [b"old"])
    box.serve(server.writer(outputAppend=True))
    box.send("writer", b"a=1")
    box.wait_for("writer", sent=1)
    expect(
        (server.get("out/a"), outcomes(box, "writer"), list(box.folder.glob("saw *"))),
        (b"olda=1", [("SENT", 0)], []),
    )


def a_wrong_size_holds_up_no_other_file(box, server):
    server.start()
    for name in "a.0", "b.1", "c.99", "d":
        server.put("in/" + name, [name.encode()])
    box.serve(server.reader())
    until(lambda: server.names() == {"in/b.1", "in/c.99"}, "the readable files to be deleted")
    expect(files.received(box), ["a.0", "d"])
    assert "A file failed" in (box.data / "serve.log").read_text()


def a_daily_poll_takes_a_file_that_is_listed_differently(box, server):
    server.start()
    server.put("in/a.0", [b"whole"])
    box.serve(server.reader(checkFileAge=True, fileAge=100, pollingFrequency=24 * 3600 * 1000))
    until(lambda: not server.names(), "the file to be deleted")
    expect(files.received(box), ["whole"])


def a_shorter_file_is_a_failed_upload(box, server):
    server.start()
    box.serve(server.writer(queueEnabled=False), server.writer("queued"))
    box.send("writer", b"short.2=123")
    box.send("writer", b"collected=123")
    box.send("queued", b"empty.0=123")  # A retry could deliver it again each time.
    box.wait_for("queued", error=1)
    expect(outcomes(box, "writer"), [("ERROR", 0), ("SENT", 0)])
    expect(server.names(), {"out/empty.0"})


def a_listing_shows_a_shorter_file_without_size(box, server):
    (box.folder / "SIZE").write_text("502 Not implemented.")
    (box.folder / "shorten").touch()
    server.start()
    box.serve(server.writer(queueEnabled=False))
    box.send("writer", b"a=123")
    expect(outcomes(box, "writer"), [("ERROR", 0)])


def requires_a_valid_certificate(box, server):
    good = server.certificate
    box.serve(server.writer())
    box.send("writer", b"a=1")
    for server.certificate, reason in (
        ("", "does not offer TLS"),
        (server.authority.issue("old", days=-1).pem, "expired"),
        (server.authority.issue("other", hosts=["other.test"]).pem, "subject name"),
    ):
        process = server.start()
        files.stays_queued(box, reason)
        box.stop_peer(process)
    server.certificate = good
    server.start()
    box.wait_for("writer", sent=1)
    expect(server.files(), {"out/a": b"a=1"})


files.check_server(
    Ftp,
    [
        *files.COMMON,
        files.an_outage_is_no_reading_error,
        sends_only_the_configured_commands,
        files.reports_a_name_that_the_server_garbles,
        tells_a_refused_listing_from_an_empty_one,
        a_wrong_size_holds_up_no_other_file,
        finishes_an_interrupted_upload,
        warns_of_a_fragment_that_it_cannot_read,
        returns_to_the_name_that_it_has_moved_to,
        a_repair_returns_to_its_fragment,
        replaces_its_fragment_in_a_drop_folder,
        starts_over_if_it_may_not_complete_its_fragment,
        leaves_a_fragment_that_it_may_not_replace,
        a_temporary_upload_owns_no_fragment,
        warns_of_a_fragment_in_a_hidden_file,
        keeps_the_warning_when_it_regenerates,
        warns_if_reading_back_removes_the_file,
        a_refused_upload_owns_no_file,
        a_failed_rename_is_not_retried,
        a_shorter_file_is_a_failed_upload,
        a_listing_shows_a_shorter_file_without_size,
        a_daily_poll_takes_a_file_that_is_listed_differently,
        *whole.SLOW_WRITERS,
        *whole.NAMES,
    ],
)
files.check_server(FtpWithoutMdtm, [appends_without_listing, finishes_an_interrupted_upload])
files.check_server(
    FtpWithOnlyList,
    [
        files.reads_and_moves,
        appends_without_listing,
        warns_of_a_fragment_that_it_cannot_read,
        finds_a_file_under_another_name,
        whole.takes_a_slow_upload_whole,
    ],
)
files.check_server(
    ActiveFtpWithoutMlsd,
    [
        files.reads_and_moves,
        files.keeps_spaces_in_names,
        files.reports_a_name_that_the_server_garbles,
    ],
)
files.check_server(Ftps, [files.reads_and_moves, requires_a_valid_certificate])
if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=17))
