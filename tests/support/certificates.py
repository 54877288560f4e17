# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes certificates for tests with the openssl program, and the connector settings that use them."""

import os
import ssl
import subprocess
import time

PLUGIN = "com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties"
NEW_KEY = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]


def openssl(*arguments):
    return subprocess.run(
        ["openssl", *arguments], check=True, capture_output=True, text=True
    ).stdout


class Certificate:
    """The paths of a certificate (cert), its key (key), and the file that install() imports (pem)."""

    def __init__(self, folder, name):
        self.name = name
        self.base = os.path.join(folder, name)
        self.cert, self.key, self.pem = (self.base + suffix for suffix in (".crt", ".key", ".pem"))

    def install(self, millrace, data):
        """Imports it into the workspace in the folder `data`, with its name as the alias."""
        subprocess.run(
            [
                millrace,
                "import-certificate",
                "--alias",
                self.name,
                self.pem,
                "--data-dir",
                str(data),
            ],
            check=True,
            stdout=subprocess.DEVNULL,
        )

    def pkcs12(self, password, *options):
        """Writes the certificate and its key as PKCS #12 and returns the path."""
        openssl(
            "pkcs12",
            "-export",
            "-in",
            self.cert,
            "-inkey",
            self.key,
            "-name",
            self.name,
            "-passout",
            "pass:" + password,
            "-out",
            self.base + ".p12",
            *options,
        )
        return self.base + ".p12"

    def server_context(self, clients=None):
        """Returns an ssl.SSLContext, which requires certificates if `clients` is an Authority."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.cert, self.key)
        if clients:
            context.verify_mode = ssl.CERT_REQUIRED
            context.load_verify_locations(clients.cert)
        return context


class Authority(Certificate):
    """A root certificate. install() leaves out its key."""

    def __init__(self, folder, name="ca"):
        super().__init__(folder, name)
        self.folder, self.pem = folder, self.cert
        openssl(
            "req",
            "-x509",
            *NEW_KEY,
            "-subj",
            "/CN=" + name,
            "-days",
            "3650",
            "-keyout",
            self.key,
            "-addext",
            "keyUsage=critical,keyCertSign,cRLSign",
            "-out",
            self.cert,
        )
        open(self.base + ".index", "w").close()
        with open(self.base + ".cnf", "w") as file:
            file.write(
                f"[test]\ndatabase={self.base}.index\nserial={self.base}.serial\nunique_subject=no\n"
                "copy_extensions=copy\npolicy=names\nx509_extensions=leaf\n[names]\ncommonName=supplied\n"
                "[leaf]\nauthorityKeyIdentifier=keyid\n"
            )

    def issue(self, name, hosts=("localhost", "127.0.0.1"), days=365, extensions=()):
        """Returns a Certificate for servers and clients. With days=-1, it has expired.

        Each of `extensions` is written as in openssl's configuration.
        """

        def date(offset):
            return time.strftime("%y%m%d%H%M%SZ", time.gmtime(time.time() + offset * 86400))

        issued = Certificate(self.folder, name)
        names = ",".join(("IP:" if host[0].isdigit() else "DNS:") + host for host in hosts)
        openssl(
            "req",
            *NEW_KEY,
            "-subj",
            "/CN=" + name,
            "-addext",
            "subjectAltName=" + names,
            *(word for extension in extensions for word in ("-addext", extension)),
            "-keyout",
            issued.key,
            "-out",
            issued.base + ".csr",
        )
        openssl(
            "ca",
            "-batch",
            "-notext",
            "-config",
            self.base + ".cnf",
            "-name",
            "test",
            "-md",
            "sha256",
            "-cert",
            self.cert,
            "-keyfile",
            self.key,
            "-rand_serial",
            "-outdir",
            self.folder,
            "-startdate",
            date(min(days, 0) - 1),
            "-enddate",
            date(days),
            "-in",
            issued.base + ".csr",
            "-out",
            issued.cert,
        )
        with open(issued.pem, "w") as both, open(issued.cert) as cert, open(issued.key) as key:
            both.write(cert.read() + key.read())
        return issued

    def run_ca(self, *arguments):
        """Runs `openssl ca` on the database of issued certificates."""
        signer = "-cert", self.cert, "-keyfile", self.key, "-md", "sha256"
        return openssl("ca", "-config", self.base + ".cnf", "-name", "test", *signer, *arguments)

    def client_context(self, identity=None):
        """Returns an ssl.SSLContext that trusts this authority and presents the Certificate `identity`."""
        context = ssl.create_default_context(cafile=self.cert)
        if identity:
            context.load_cert_chain(identity.cert, identity.key)
        return context


def tls_plugin(local="", trusted=(), client_auth="DISABLED", **others):
    """Returns the child of <pluginProperties> that enables TLS with these aliases and other elements."""
    aliases = "".join(f"<string>{alias}</string>" for alias in trusted)
    settings = {
        "enabled": "true",
        "clientAuthentication": client_auth,
        "localCertificateAlias": local,
        "trustedCertificates": f"<trustedCertificateAliases>{aliases}</trustedCertificateAliases>"
        "<trustCACerts>false</trustCACerts>",
        **others,
    }
    return (
        f"<{PLUGIN}>"
        + "".join(f"<{key}>{value}</{key}>" for key, value in settings.items())
        + f"</{PLUGIN}>"
    )
