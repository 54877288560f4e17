#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs channels with traffic on an empty OIE server, so that their messages can be pulled and proved.

    load_oie.py --url https://127.0.0.1:8443 --out FOLDER [--golden 40] [--public FOLDER]

It takes golden cases at even steps through their list, and from --public the first channels that
have a script and start. Other people's channels call real hosts and delete files, so the server
must run in isolation. The password is read from OIE_PASSWORD. The server must be able to write
to --out.
"""

import argparse
import base64
import contextlib
import itertools
import json
import os
import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "support"))
from case_peers import Fixture, http_request
from driver import TESTS, adt
from oie_admin import CONTROL_REFERENCE, OieAdmin
from run_cases import copy_with_free_ports, mllp, responder

SAMPLES = {
    "JSON": [b'{"id": "1", "name": "Doe"}', b"[]"],
    "XML": [b"<patient><id>1</id><name>Doe</name></patient>", b"not XML"],
}


def parse(text):
    return ET.fromstring(CONTROL_REFERENCE.sub("", text))


def destinations_of(channel):
    return [each.text for each in channel.findall("destinationConnectors/*/metaDataId")]


def save_libraries(oie, channel):
    """Saves the code templates that a channel file carries, which the server would ignore."""
    bundled = channel.findall("exportData/codeTemplateLibraries/*")
    if bundled:
        libraries = oie.tree("/codeTemplateLibraries")
        libraries.extend(bundled)
        oie.call("PUT", "/codeTemplateLibraries?override=true", ET.tostring(libraries))
    for template in channel.iterfind("exportData/codeTemplateLibraries//codeTemplate"):
        path = f"/codeTemplates/{template.findtext('id')}?override=true"
        oie.call("PUT", path, ET.tostring(template))


def run_golden(oie, case, scratch):
    folder, out = scratch / case.name / "case", scratch / case.name / "out"
    out.mkdir(parents=True)
    out.chmod(0o777)
    copy_with_free_ports(case, folder)
    spec = json.loads((folder / "case.json").read_text())
    with contextlib.ExitStack() as cleanup:
        if spec.get("responder"):
            cleanup.enter_context(responder(spec["responder"]))
        cleanup.enter_context(contextlib.closing(Fixture(spec, folder, out)))
        for name in [*spec.get("helpers", []), "channel.xml"]:
            text = (folder / name).read_text().replace("@OUT@", str(out))
            channel = parse(text)
            save_libraries(oie, channel)
            oie.save(text)
            oie.deploy(channel.findtext("id"))
            cleanup.callback(oie.undeploy, channel.findtext("id"))
        for source in sorted((folder / "messages").iterdir())[:8]:
            with contextlib.suppress(OSError, RuntimeError):  # Some inputs are to be refused.
                if spec["transport"] == "mllp":
                    mllp(spec["port"], source.read_bytes(), 3)
                elif spec["transport"] == "http":
                    http_request(spec["port"], json.loads(source.read_bytes()), 10)
                else:
                    oie.send(channel.findtext("id"), source.read_bytes(), destinations_of(channel))


def run_public(oie, file, known):
    """Returns whether the channel is new, has a script, and has started."""
    text = file.read_text(errors="replace")
    names = {re.search(f"<{tag}>([^<]*)", text)[1] for tag in ("id", "name")}
    if names & known or not re.search(r"JavaScriptStep|<type>JavaScript", text):
        return False
    channel_id = parse(text).findtext("id")
    try:
        oie.save(text)
        channel = oie.tree(f"/channels/{channel_id}")
        oie.deploy(channel_id)
        assert oie.state(channel_id) == "STARTED"
    except (RuntimeError, AssertionError):
        oie.remove(channel_id)
        return False
    known |= names
    source = channel.find("sourceConnector")
    inputs = SAMPLES.get(source.findtext("transformer/inboundDataType"), [adt(b"1"), adt(b"2")])
    if template := source.findtext("transformer/inboundTemplate"):
        inputs = [base64.b64decode(template), *inputs]
    for content in inputs:
        with contextlib.suppress(OSError, RuntimeError):
            if source.findtext("transportName") == "HTTP Listener":
                path = "/" + source.findtext("properties/contextPath", "").strip("/")
                request = {
                    "method": "POST",
                    "target": path.rstrip("/") + "/?id=1",
                    "headers": ["Content-Type: text/plain"],
                    "text": content.decode(errors="replace"),
                }
                http_request(int(source.findtext("properties//port")), request, 10)
            else:
                oie.send(channel_id, content, destinations_of(channel))
    oie.undeploy(channel_id)
    return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--url", required=True)
    parser.add_argument("--user", default="admin")
    parser.add_argument("--out", required=True, type=pathlib.Path)
    parser.add_argument("--golden", type=int, default=40)
    parser.add_argument("--public", type=pathlib.Path, help="a folder with folders of channels")
    parser.add_argument("--public-count", type=int, default=25)
    options = parser.parse_args()
    oie = OieAdmin(options.url, options.user, os.environ["OIE_PASSWORD"])

    cases = [
        file.parent
        for file in sorted(TESTS.glob("cases/*/case.json"))
        if json.loads(file.read_text())["transport"] != "sql"
    ]
    for number in range(options.golden):
        case = cases[number * len(cases) // options.golden]
        run_golden(oie, case, options.out)
        print("golden", case.name, flush=True)

    known, count = set(), 0
    folders = sorted(options.public.iterdir()) if options.public else []
    in_turn = itertools.zip_longest(*(sorted(folder.iterdir()) for folder in folders))
    for file in filter(None, itertools.chain(*in_turn)):
        if count < options.public_count and run_public(oie, file, known):
            count += 1
            print("public", file, flush=True)


if __name__ == "__main__":
    main()
