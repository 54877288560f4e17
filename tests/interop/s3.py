#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: boto3 flask flask-cors moto[s3]
"""Tests the file connectors against Moto."""

import os
import pathlib
import sys

import boto3

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
import whole_files as whole
from harness import expect, main, until

# Moto accepts any signature, so botocore computes the right one for each request.
SERVER = """
import re, sys
from botocore import auth, awsrequest, credentials
from moto.server import DomainDispatcherApplication, create_backend_app
from werkzeug import Request, Response, run_simple
moto = DomainDispatcherApplication(create_backend_app)
def verify(environ, respond):
    sent = Request(environ)
    key, region, service, names, signature = re.search(
        r"=(\\w+)/\\d+/(.*?)/(.*?)/.*Headers=(.*), Signature=(.*)", sent.headers["Authorization"]).groups()
    request = awsrequest.AWSRequest(sent.method, sent.host_url[:-1] + environ["RAW_URI"],
                                    {name: sent.headers[name] for name in names.split(";")})
    request.context["timestamp"] = sent.headers["X-Amz-Date"]
    secret = sys.argv[2] if key == "me" else "wJalrXUtnFEMI/K7MDENG/bPxRfiCYzEXAMPLEKEY"
    signer = auth.S3SigV4Auth(credentials.Credentials(key, secret), service, region)
    if signature == signer.signature(signer.string_to_sign(request, signer.canonical_request(request)), request):
        print(key, sent.method, "x-amz-security-token" in names, flush=True)
        return moto(environ, respond)
    return Response("<Error><Code>SignatureDoesNotMatch</Code></Error>", 403)(environ, respond)
run_simple("127.0.0.1", int(sys.argv[1]), verify, threaded=True)
"""


class Moto(files.FileServer):
    scheme, denial, can_append, prefix = "S3", "SignatureDoesNotMatch", False, "bucket"

    def __init__(self, box):
        super().__init__(box)
        os.environ["AWS_ENDPOINT_URL"] = "http://" + self.host
        self.client = boto3.client(
            "s3",
            "us-east-1",
            endpoint_url="http://" + self.host,
            aws_access_key_id="me",
            aws_secret_access_key=files.PASSWORD,
        )
        self.host = ""

    def start(self):
        self.box.peer(
            [sys.executable, "-c", SERVER, self.port, files.PASSWORD],
            self.port,
            env=os.environ | {"MOTO_S3_DEFAULT_MAX_KEYS": "2"},
        )  # Listings need several pages.
        self.client.create_bucket(Bucket="bucket")

    def put(self, name, pieces):
        self.client.put_object(Bucket="bucket", Key=name, Body=b"".join(pieces))

    def names(self):
        return {
            item["Key"]
            for item in self.client.list_objects_v2(Bucket="bucket", MaxKeys=1000).get(
                "Contents", []
            )
        }

    def get(self, name):
        return self.client.get_object(Bucket="bucket", Key=name)["Body"].read()


def uses_a_profile_a_session_and_metadata(box, server):
    server.start()
    profile = box.folder / "credentials"
    profile.write_text(
        f"[default]\naws_access_key_id = me\naws_secret_access_key = {files.PASSWORD}\n[b]\naws_access_key_id = b"
    )
    os.environ["AWS_SHARED_CREDENTIALS_FILE"] = str(profile)
    options = files.scheme_properties(
        "S3",
        useTemporaryCredentials="true",
        customHeaders="<entry><string>ward</string><list><string>${name}</string></list></entry>",
    )
    box.serve(
        server.writer(host="bucket/in", username="", password="", **options),
        server.reader(
            {"step": "$c('seen', $('s3Key') + ' ' + $('s3Metadata').getHeader('x-amz-meta-ward'));"}
        ),
    )
    box.send("writer", b"a=")
    box.wait_for("reader", sent=1)
    expect(
        box.engine.messages("reader")[0]["connectorMessages"][0]["maps"]["channel"],
        {"seen": "in/a a"},
    )
    assert "PUT True" in (box.folder / f"peer-{server.port}.log").read_text()


def takes_a_new_object_in_one_poll(box, server):
    server.start()
    server.put("in/a", [b"whole"])
    box.serve(server.reader(checkFileAge=True, pollingFrequency=24 * 3600 * 1000))
    until(lambda: not server.names(), "the object to be deleted")
    expect(files.received(box), ["whole"])


files.check_server(
    Moto,
    [
        *files.COMMON,
        *whole.NAMES,
        takes_a_new_object_in_one_poll,
        uses_a_profile_a_session_and_metadata,
    ],
)
if __name__ == "__main__":
    for variable in [name for name in os.environ if name.startswith("AWS_")]:
        del os.environ[variable]
    os.environ |= {
        "no_proxy": "127.0.0.1",
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_CONFIG_FILE": os.devnull,
    }
    sys.exit(main(__doc__, megabytes=17))
