#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks hostile message data, passwords and changed addresses in a destination's settings."""

import argparse
import base64
import http.server
import json
import pathlib
import queue
import socket
import sys
import tempfile
import threading
import unittest
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Millrace, Mllp, adt, load_channel, reserve_port, until

CLASSES = {"File Writer": "File", "HTTP Sender": "Http", "TCP Sender": "Tcp"}


class Recorder(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.requests.put((self.path, self.headers, body))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *args):
        pass


class OutgoingSettings(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "data").mkdir()
        self.port, self.peer, self.engine = reserve_port(), reserve_port(), None

    def deploy(self, transport, extract=None, header=None, **settings):
        """Restarts with one queued destination. ${id} is MSH-10, percent-decoded."""
        path, self.name = load_channel("development", self.folder, self.port)
        channel = ET.parse(path)
        channel.find("sourceConnector/transformer//script").text = (
            "$c('id', decodeURIComponent(msg.MSH['MSH.10']['MSH.10.1'].toString()));"
        )
        destinations = channel.find("destinationConnectors")
        del destinations[1:]
        destinations[0].find("transportName").text = transport
        defaults = ET.parse(
            TESTS / f"engine/connectors/data/{CLASSES[transport]}DispatcherProperties.xml"
        ).getroot()
        properties = destinations[0].find("properties")
        properties.set("class", defaults.tag)
        properties[:] = list(defaults)
        for key, value in dict(settings, queueEnabled="true", retryIntervalMillis=100).items():
            properties.find(".//" + key).text = str(value)
        if header:
            properties.find("headers").append(
                ET.XML(
                    "<entry><string>%s</string><list><string>%s</string></list></entry>" % header
                )
            )
        if extract:
            channel.find("properties/storeAttachments").text = "true"
            channel.find("properties/attachmentProperties")[:] = list(
                ET.XML(
                    "<a><type>Regex</type><properties><entry><string>regex.pattern0</string>"
                    f"<string>{extract}</string></entry></properties></a>"
                )
            )
        channel.write(path)
        if self.engine:
            self.engine.stop()
        self.engine = Millrace(BINARY, self.folder / "data", [path])
        self.addCleanup(self.engine.stop)

    def send(self, *ids):
        client = Mllp(self.port)
        for control in ids:
            self.assertIsNotNone(client.send(adt(control)))
        client.close()

    def serve(self, port):
        server = http.server.HTTPServer(("127.0.0.1", port), Recorder)
        server.requests = queue.Queue()
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return server.requests

    def assert_outcome(self, sent, error):
        until(lambda: self.engine.statistics(self.name)["queued"] == 0)
        statistics = self.engine.statistics(self.name)
        self.assertEqual((statistics["sent"], statistics["error"]), (sent, error))

    def stored(self):
        return json.dumps(self.engine.messages(self.name))

    def readdress(self, *args):
        return json.loads(
            self.engine.cli(
                "readdress", "--data-dir", str(self.engine.data), "--channel", self.name, *args
            )
        )

    def test_file_names_stay_in_the_folder(self):
        self.deploy(
            "File Writer",
            extract="@(.*?)@",
            host=self.folder / "out",
            outputPattern="${id}.hl7",
            outputAppend="false",
            template="x",
        )
        self.send(
            b"ward/1", b"../x", b"../data/other.db%00", b"@../attached@", b"ward/1.hl7/2", b"2"
        )
        self.assertFalse((self.folder / "x.hl7").exists())
        self.assert_outcome(sent=1, error=5)
        self.assertEqual(sorted(self.folder.rglob("*.hl7")), [self.folder / "out/2.hl7"])

    def test_content_cannot_forge_a_frame(self):
        self.addCleanup(socket.create_server(("127.0.0.1", self.peer)).close)
        self.deploy("TCP Sender", remotePort=self.peer, ignoreResponse="true", template="${id}")
        self.send(b"a%1C%0D%0BMSH", b"a%1C%0Db", b"a%0BMSH%7C", b"a%0Bb%1C")
        self.assert_outcome(sent=1, error=3)

    def test_ws_security_password_is_not_stored(self):
        envelope = "<E>é<w:UsernameToken><w:Username>u</w:Username><w:Password>%s</w:Password></w:UsernameToken>%s</E>"
        host = f"http://127.0.0.1:{self.peer}/"
        self.deploy("HTTP Sender", host=host, content=envelope % ("hunter1", "${id}"))
        self.send(b"1")
        until(lambda: "UsernameToken" in self.stored())
        self.assertNotIn("hunter", self.stored())
        self.deploy("HTTP Sender", host=host, content=envelope % ("hünter2", "other"))
        self.assertEqual(
            self.serve(self.peer).get(timeout=30)[2].decode(), envelope % ("hünter2", "1")
        )
        self.assert_outcome(sent=1, error=0)
        self.assertNotIn("nter2", self.stored())

    def test_ws_security_digest_is_not_stored(self):
        token = '<UsernameToken><Password Type="u#PasswordDigest">hunter2</Password><Nonce>${id}</Nonce></UsernameToken>'
        self.deploy("HTTP Sender", host=f"http://127.0.0.1:{self.peer}/", content=token)
        self.send(b"1")
        until(lambda: "UsernameToken" in self.stored())
        self.assertNotIn("hunter", self.stored())
        received = self.serve(self.peer).get(timeout=30)[2].decode()
        self.assertEqual(received, token.replace("${id}", "1"))

    def test_every_ws_security_password_is_masked(self):
        token = "<UsernameToken><Password>%s</Password></UsernameToken>"
        envelope = f"<E><!-- {token % 'hunter'} -->{token % 'hunter22222'}</E>"
        self.deploy("HTTP Sender", host=f"http://127.0.0.1:{self.peer}/", content=envelope)
        self.send(b"1")
        until(lambda: "UsernameToken" in self.stored())
        self.assertNotIn("hunter", self.stored())
        self.assertEqual(self.serve(self.peer).get(timeout=30)[2].decode(), envelope)

    def test_a_token_of_the_message_does_not_take_the_mask(self):
        token = "<UsernameToken><Password>%s</Password></UsernameToken>"
        host = f"http://127.0.0.1:{self.peer}/"
        self.deploy("HTTP Sender", host=host, content="${id}" + token % "hunter1")
        self.send((token % "theirs").encode())
        self.assertFalse("hunter" in self.stored())
        self.deploy("HTTP Sender", host=host, content=token % "hunter2")
        received = self.serve(self.peer).get(timeout=30)[2].decode()
        self.assertEqual(received, token % "theirs" + token % "hunter2")

    def test_readdressing_delivers_no_masked_password(self):
        token = "<UsernameToken><Password>hunter2</Password></UsernameToken>"
        self.deploy(
            "File Writer",
            scheme="FTP",
            host=f"127.0.0.1:{self.peer}/in",
            outputPattern="f",
            template=token,
        )
        self.send(b"1")
        until(lambda: "UsernameToken" in self.stored())
        file = self.folder / "out" / "f"
        self.deploy("File Writer", host=file.parent, outputPattern="f", template="other")
        self.assertEqual(self.readdress("--destination", "1")["done"], 1)
        until(lambda: file.exists() or "WS-Security" in self.stored())
        self.deploy("File Writer", host=file.parent, outputPattern="f", template=token)
        self.assert_outcome(sent=1, error=0)
        self.assertEqual(file.read_text(), token)

    def test_requests_keep_their_target(self):
        requests = self.serve(self.peer)
        self.deploy("HTTP Sender", host=f"http://127.0.0.1:{self.peer}/patients/${{id}}/notes")
        self.send(b"../admin", b"1?", b"1%00", b"1")
        self.assert_outcome(sent=1, error=3)
        self.assertEqual(requests.get_nowait()[0], "/patients/1/notes")

    def test_a_url_can_let_data_supply_its_query(self):
        requests = self.serve(self.peer)
        self.deploy("HTTP Sender", host=f"http://127.0.0.1:{self.peer}/fhir/${{id}}#*allowQuery*#")
        self.send(b"../admin?a=1", b"Patient?a=%0Ab", b"Patient?a=#", b"Patient?name=a%26_count=5")
        self.assert_outcome(sent=1, error=3)
        path, headers, _ = requests.get_nowait()
        self.assertEqual((path, headers["Accept"]), ("/fhir/Patient?name=a&_count=5", None))

    def deploy_with_password(self, port, password):
        self.deploy(
            "HTTP Sender",
            header=("X-Api-Key", password),
            content="${id}",
            host=f"http://127.0.0.1:{port}/${{id}}?token={password}",
            username="me",
            password=password,
            useAuthentication="true",
            usePreemptiveAuthentication="true",
        )

    def test_queue_uses_the_current_password(self):
        self.deploy_with_password(self.peer, "marked-old")
        self.send(b"1")
        self.deploy_with_password(self.peer, "marked-new")
        path, headers, _ = self.serve(self.peer).get(timeout=30)
        self.assertEqual((path, headers["X-Api-Key"]), ("/1?token=marked-new", "marked-new"))
        self.assertEqual(base64.b64decode(headers["Authorization"].split()[1]), b"me:marked-new")
        self.assertNotIn(
            "marked-",
            self.stored() + self.engine.cli("status", "--data-dir", str(self.engine.data)),
        )

    def test_queue_uses_authentication_that_was_turned_on_later(self):
        self.deploy(
            "HTTP Sender",
            content="${id}",
            host=f"http://127.0.0.1:{self.peer}/${{id}}?token=marked-new",
        )
        self.send(b"1")
        self.deploy_with_password(self.peer, "marked-new")
        _, headers, _ = self.serve(self.peer).get(timeout=30)
        self.assertEqual(
            headers["Authorization"], "Basic " + base64.b64encode(b"me:marked-new").decode()
        )

    def test_regenerated_queue_reports_a_new_address(self):
        def warnings_after_deploying(port):
            url = f"http://127.0.0.1:{port}/${{id}}/${{UUID}}"
            self.deploy("HTTP Sender", host=url, content="${id}", regenerateTemplate="true")
            return (self.engine.data / "serve.log").read_text().count("for another address")

        self.assertEqual(warnings_after_deploying(self.peer), 0)
        self.send(b"1", b"2")
        self.assertEqual(warnings_after_deploying(self.peer), 0)

        port = reserve_port()
        requests = self.serve(port)
        self.assertEqual(warnings_after_deploying(port), 1)
        self.assertEqual([requests.get(timeout=30)[2] for _ in range(2)], [b"1", b"2"])

    def test_queue_with_credentials_waits_until_readdressed(self):
        self.deploy_with_password(self.peer, "marked-old")
        self.send(b"1", b"2")
        self.assertEqual(self.readdress()["queues"], [])
        port = reserve_port()
        self.deploy_with_password(port, "marked-new")
        old, new = self.serve(self.peer), self.serve(port)
        self.send(b"3")
        until(lambda: "another server" in self.stored())
        [outdated] = self.readdress()["queues"]
        self.assertEqual(
            outdated["oldAddress"], f"POST http://127.0.0.1:{self.peer}/1?token=********"
        )
        self.assertEqual(self.readdress("--destination", "1")["done"], 2)
        self.assertEqual([new.get(timeout=30)[2] for _ in range(3)], [b"1", b"2", b"3"])
        self.assertTrue(old.empty())
        self.assertNotIn("marked-", self.stored())


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    arguments, rest = parser.parse_known_args()
    BINARY = arguments.millrace
    unittest.main(argv=sys.argv[:1] + rest, warnings="ignore")
