# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives a real OIE server on loopback through its REST API, as its administrator would."""

import contextlib
import re
import ssl
import urllib.error
import urllib.parse
import urllib.request
import xml.etree.ElementTree as ET

# OIE writes references to control characters, which XML 1.0 forbids.
CONTROL_REFERENCE = re.compile(r"&#x0*(?:[0-8bcef]|1[0-9a-f]);", re.I)


class OieAdmin:
    """A login. Methods raise RuntimeError if the server answers with an error."""

    def __init__(self, url, user, password):
        if urllib.parse.urlsplit(url).hostname not in ("127.0.0.1", "localhost", "::1"):
            raise SystemExit("The tests change the server, so it must be on this machine")
        self.url = url.rstrip("/") + "/api"
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPCookieProcessor(),
            urllib.request.HTTPSHandler(context=tls),
        )
        login = urllib.parse.urlencode({"username": user, "password": password})
        self.call("POST", "/users/_login", login, "application/x-www-form-urlencoded")

    def call(self, method, path, body=None, content_type="application/xml"):
        headers = {
            "X-Requested-With": "test",
            "Content-Type": content_type,
            "Accept": "application/xml, text/plain",
        }
        body = body.encode() if isinstance(body, str) else body
        request = urllib.request.Request(self.url + path, body, headers, method=method)
        try:
            with self.opener.open(request, timeout=60) as reply:
                return reply.read().decode()
        except urllib.error.HTTPError as error:
            said = error.read(300).decode(errors="replace")
            raise RuntimeError(f"{method} {path}: {error.code}: {said}") from None

    def tree(self, path):
        return ET.fromstring(CONTROL_REFERENCE.sub("", self.call("GET", path)))

    def save(self, xml):
        """Adds or replaces a channel."""
        text = xml if isinstance(xml, str) else xml.decode()
        path = f"/channels/{re.search('<id>([^<]*)', text)[1]}?override=true"
        assert "true" in self.call("PUT", path, xml)

    def state(self, channel_id):
        statuses = self.tree(f"/channels/statuses?includeUndeployed=true&channelId={channel_id}")
        return statuses.findtext("dashboardStatus/state")

    def deploy(self, channel_id):
        self.call("POST", f"/channels/{channel_id}/_deploy?returnErrors=true")

    def send(self, channel_id, content, destinations):
        query = "&".join(f"destinationMetaDataId={each}" for each in destinations)
        path = f"/channels/{channel_id}/messages?{query}"
        self.call("POST", path, content, "text/plain; charset=UTF-8")

    def undeploy(self, channel_id):
        with contextlib.suppress(RuntimeError):
            self.call("POST", f"/channels/{channel_id}/_halt")
        self.call("POST", f"/channels/{channel_id}/_undeploy")

    def remove(self, channel_id):
        with contextlib.suppress(RuntimeError):  # There may be none.
            self.undeploy(channel_id)
            self.call("DELETE", f"/channels/{channel_id}")
