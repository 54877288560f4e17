# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's servers with their shipped settings, apart from the address and what a test needs.

They use the standard ports and folders, so call isolate() first, as root and in new namespaces for
mounts, the network and processes. `environment` is that of the server.
"""

import hashlib
import mailbox
import os
import pathlib
import shutil
import subprocess
from unittest import mock

from certificates import Authority, tls_plugin
from database_checks import MARK_EACH, output
from database_servers import MariaDb, Postgres
from driver import TESTS
from file_servers import PASSWORD, plugin
from harness import FAST_POLLING

UNPACKED = TESTS.parent / "build/interop"  # See packaging/interop.sh.
USER, HOME = "lab", pathlib.Path("/home/lab")


def checksum(content):
    return hashlib.sha256(content).hexdigest()


def isolate(scratch):
    """Keeps all changes of the system's folders in memory, and adds USER."""
    links = output("ip", "-oneline", "link", "show", "up")
    assert os.getpid() == 1 and not links, "this needs namespaces of its own"
    output("ip", "link", "set", "lo", "up")
    output("mount", "-t", "tmpfs", "none", scratch)
    for folder in "etc", "var", "home", "run", "usr":
        upper, work = scratch / folder, scratch / (folder + "-work")
        upper.mkdir()
        work.mkdir()
        layers = f"lowerdir=/{folder},upperdir={upper},workdir={work}"
        output("mount", "-t", "overlay", "-o", layers, "none", "/" + folder)
    output("useradd", "--create-home", "--shell", "/bin/sh", USER)
    HOME.chmod(0o755)
    subprocess.run(["chpasswd"], input=f"{USER}:{PASSWORD}", text=True, check=True)


def append(path, *lines):
    with open(path, "a") as file:
        print("", *lines, sep="\n", file=file)


class Server:
    largest = 20_000_000  # bytes
    has_reader = has_rights = True

    def mount_disk(self, folder, owner):
        self.disk = folder
        folder.mkdir(exist_ok=True)
        output("mount", "-t", "tmpfs", "-o", "size=400m,mode=755", "none", folder)
        shutil.chown(folder, owner)

    def leave_free(self, size):
        """Fills the disk but for `size` bytes, or empties it again for None."""
        usage = shutil.disk_usage(self.disk)
        total = "400m" if size is None else usage.used + size + 4096
        (self.disk / ".filler").write_bytes(b"x" * 4096)
        output("mount", "-o", f"remount,size={total}", self.disk)


class FileServer(Server):
    prefix = str(HOME / "disk")

    def __init__(self, box, environment):
        self.box, self.environment = box, environment
        self.mount_disk(HOME / "disk", USER)
        for name in "in", "out":
            (self.disk / name).mkdir()
            shutil.chown(self.disk / name, USER)
        self.settings = {"anonymous": False, "username": USER, "password": PASSWORD}
        self.start()

    def issue_certificate(self):
        authority = Authority(self.box.folder)
        authority.install(self.box.binary, self.box.data)
        self.settings |= plugin(tls_plugin(trusted=["ca"], implicitFTPS="false"))
        return authority.issue("server")

    def location(self, folder, seconds):
        host = f"127.0.0.1{self.prefix}/{folder}"
        return self.settings | {"scheme": self.scheme, "host": host, "timeout": seconds * 1000}

    def writer(self, seconds):
        own = {"outputPattern": "${message.messageId}.txt", "template": "${message.rawData}"}
        return "File Writer", "FileDispatcher", self.location("out", seconds) | own

    def reader(self, seconds):
        own = FAST_POLLING | {"afterProcessingAction": "DELETE", "fileAge": 3000}
        return "File Reader", "FileReceiver", self.location("in", seconds) | own

    def arrived(self):
        return [checksum(file.read_bytes()) for file in (self.disk / "out").iterdir()]

    def offer(self, content, name=None):
        """Adds to the file of that name."""
        with open(self.disk / "in" / (name or checksum(content)), "ab") as file:
            file.write(content)

    def allow_only_writing(self):
        shutil.chown(self.disk / "out", "root")
        (self.disk / "out").chmod(0o1733)


class Vsftpd(FileServer):
    scheme, uses_tls = "FTP", False

    def start(self):
        lines = ["listen=YES", "listen_ipv6=NO", "listen_address=127.0.0.1", "write_enable=YES"]
        lines += ["data_connection_timeout=15"]  # A dead upload would lock its file for 300 s.
        if self.uses_tls:
            issued = self.issue_certificate()
            lines += ["ssl_enable=YES", f"rsa_cert_file={issued.cert}"]
            lines += [f"rsa_private_key_file={issued.key}"]
        append("/etc/vsftpd.conf", *lines)
        os.makedirs("/var/run/vsftpd/empty", exist_ok=True)
        self.box.peer(["vsftpd"], 21, env=self.environment)


class VsftpdWithTls(Vsftpd):
    uses_tls = True


class Proftpd(FileServer):
    """Its package conflicts with that of vsftpd, so it is only unpacked."""

    scheme, uses_tls = "FTP", False

    def start(self):
        output("cp", "-a", UNPACKED / "usr", UNPACKED / "etc", "/")
        output("useradd", "--system", "proftpd")
        for folder in "/etc/proftpd/conf.d", "/var/log/proftpd", "/run/proftpd":
            os.makedirs(folder, exist_ok=True)
        for name in "proftpd.conf", "modules.conf":
            shutil.copy("/usr/share/proftpd/templates/" + name, "/etc/proftpd")
        lines = ["DefaultAddress 127.0.0.1", "SocketBindTight on"]
        if self.uses_tls:
            issued = self.issue_certificate()
            lines += ["LoadModule mod_tls.c", "TLSEngine on", "TLSRequired on"]
            lines += [f"TLSECCertificateFile {issued.cert}"]
            lines += [f"TLSECCertificateKeyFile {issued.key}"]
        append("/etc/proftpd/conf.d/test.conf", *lines)
        self.box.peer(["proftpd", "--nodaemon"], 21, env=self.environment)


class ProftpdWithTls(Proftpd):
    uses_tls = True


class OpenSsh(FileServer):
    scheme = "SFTP"

    def start(self):
        os.makedirs("/run/sshd", 0o755, exist_ok=True)
        self.box.peer(["sshd", "-De", "-oListenAddress=127.0.0.1"], 22, env=self.environment)


class Samba(FileServer):
    scheme, prefix = "SMB", "/share"

    def start(self):
        append("/etc/samba/smb.conf", "[global]", "interfaces = 127.0.0.1")
        append("/etc/samba/smb.conf", "bind interfaces only = yes", "[share]", "read only = no")
        append("/etc/samba/smb.conf", f"path = {self.disk}")
        os.makedirs("/run/samba", exist_ok=True)
        twice = 2 * (PASSWORD + "\n")
        subprocess.run(["smbpasswd", "-as", USER], input=twice, text=True, capture_output=True)
        self.box.peer(["smbd", "-F", "--no-process-group"], 445, env=self.environment)


class Postfix(Server):
    largest = 7_000_000  # It takes 10 MB, after encoding.
    has_reader = has_rights = False

    def __init__(self, box, environment):
        self.mount_disk(pathlib.Path("/var/spool/postfix"), "root")
        own = "inet_interfaces=127.0.0.1", "inet_protocols=ipv4", "mydestination=localhost"
        no_relaying = "default_transport=error", "relay_transport=error"
        output("postconf", "-e", *own, *no_relaying)
        box.peer(["postfix", "start-fg"], 25, env=environment)

    def writer(self, seconds):
        server = {"smtpHost": "127.0.0.1", "smtpPort": 25, "timeout": seconds * 1000}
        mail = {"to": USER + "@localhost", "from": "root@localhost", "body": "${message.rawData}"}
        return "SMTP Sender", "SmtpDispatcher", server | mail

    def arrived(self):
        file = pathlib.Path("/var/mail", USER)  # Postfix would refuse one that we have created.
        mails = mailbox.mbox(file) if file.exists() else []
        return [checksum(mail.get_payload(decode=True).strip()) for mail in mails]


class DatabaseServer(Server):
    """The tables are on the disk, and the log is not."""

    def writer(self, seconds):
        return self.db.writer("INSERT INTO sent VALUES (${message.rawData})", url=self.url(seconds))

    def reader(self, seconds):
        select = "SELECT id, note FROM t WHERE done = 0"
        return self.db.reader(select, url=self.url(seconds), **MARK_EACH)

    def arrived(self):
        return self.db.sql(f"SELECT {self.digest} FROM sent")

    def offer(self, content):
        file, number = self.disk / "offered", len(self.db.sql("SELECT id FROM t"))
        file.write_bytes(content)
        self.db.sql(f"INSERT INTO t VALUES ({number}, {self.load}('{file}'), 0)")


class PostgresServer(DatabaseServer):
    digest, load = "encode(sha256(note::bytea), 'hex')", "pg_read_file"

    def __init__(self, box, environment):
        self.mount_disk(HOME / "disk", "postgres")
        with mock.patch.dict(os.environ, environment):
            self.db = Postgres(box)
        self.db.sql(f"CREATE TABLESPACE disk LOCATION '{self.disk}'")
        self.db.sql("CREATE TABLE sent (note TEXT) TABLESPACE disk")
        self.db.sql("CREATE TABLE t (id INTEGER, note TEXT, done INTEGER)")

    def url(self, seconds):
        return f"{self.db.url}?socketTimeout={seconds}"

    def allow_only_writing(self):
        self.db.sql("CREATE USER w PASSWORD 'w'; GRANT INSERT ON sent TO w")
        self.db.settings = {"username": "w", "password": "w"}


class MariaDbServer(DatabaseServer):
    largest = 7_000_000  # It takes 16 MB.
    digest, load = "sha2(note, 256)", "load_file"

    def __init__(self, box, environment):
        self.mount_disk(HOME / "disk", "root")
        with mock.patch.dict(os.environ, environment):
            self.box, self.db = box, MariaDb(box)
        self.db.sql("SET GLOBAL innodb_log_file_size = 96 * 1024 * 1024")
        self.db.sql(f"CREATE TABLE sent (note LONGTEXT) DATA DIRECTORY = '{self.disk}'")
        self.db.sql("CREATE TABLE t (id INTEGER, note LONGTEXT, done INTEGER)")

    def url(self, seconds):
        return f"{self.db.url}?socketTimeout={seconds}000"

    def leave_free(self, size):
        super().leave_free(size)
        if size is None:  # InnoDB aborts if it has no room for a rollback.
            self.box.stop_peer(self.db.process)
            self.box.peer(self.db.process.args, self.db.port)
            self.db.sql("SELECT 1")

    def allow_only_writing(self):
        self.db.sql("GRANT INSERT ON lab.sent TO w IDENTIFIED BY 'w'")
        self.db.settings = {"username": "w", "password": "w"}


SERVERS = [
    Vsftpd,
    VsftpdWithTls,
    Proftpd,
    ProftpdWithTls,
    OpenSsh,
    Samba,
    Postfix,
    PostgresServer,
    MariaDbServer,
]
