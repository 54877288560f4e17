# SPDX-License-Identifier: GPL-3.0-or-later
"""An authorization server and a protected resource, both made of Authlib and Flask."""

import logging
import os
import threading
import time
import uuid

import flask
from authlib.integrations.flask_oauth2 import AuthorizationServer, ResourceProtector
from authlib.oauth2 import rfc6749, rfc6750, rfc7523
from harness import plugins
from joserfc import jwk
from werkzeug.serving import make_server

os.environ["AUTHLIB_INSECURE_TRANSPORT"] = "1"
logging.getLogger("werkzeug").disabled = True

CLIENT, SCOPE = "lab-app", "system/Patient.write"
ASSERTION = rfc7523.JWTBearerClientAssertion.CLIENT_AUTH_METHOD


class Client(rfc6749.ClientMixin):
    def __init__(self, secret):
        self.secret, self.method, self.keys = secret, "client_secret_basic", {}

    def check_client_secret(self, secret):
        return secret == self.secret

    def check_endpoint_auth_method(self, method, endpoint):
        return method == self.method

    def check_grant_type(self, grant_type):
        return grant_type == "client_credentials"

    def get_allowed_scope(self, scope):
        return scope


class Token(rfc6749.TokenMixin):
    def __init__(self, issued):
        self.scope, self.expiry = issued.get("scope"), time.time() + issued["expires_in"]
        self.revoked = False

    def get_scope(self):
        return self.scope

    def is_expired(self):
        return time.time() > self.expiry

    def is_revoked(self):
        return self.revoked


class Grant(rfc6749.ClientCredentialsGrant):
    TOKEN_ENDPOINT_AUTH_METHODS = ["client_secret_basic", "client_secret_post", ASSERTION]


class SmartAssertion(rfc7523.JWTBearerClientAssertion):
    """Adds the rules of SMART Backend Services. Keys are found by their ID and algorithm."""

    ALGORITHMS = ["RS384", "ES384", "ES256"]
    used = set()

    def __init__(self, token_url):
        super().__init__(leeway=0)
        self.token_url = token_url

    def get_audiences(self):
        return [self.token_url]

    def validate_jti(self, claims, jti):
        is_new = jti not in self.used
        self.used.add(jti)
        return is_new and claims["exp"] <= time.time() + 300

    def resolve_client_jwks(self, client):
        def key_for(assertion):
            headers = assertion.headers()
            assert headers["typ"] == "JWT"
            kind = "RSA" if headers["alg"].startswith("RS") else "EC"
            return jwk.import_key(client.keys[headers["kid"], headers["alg"]], kind)

        return key_for


class OAuthServer:
    """Serves /token and /in. The secret and all tokens contain `mark`.

    `overrides` maps a path to a function that is called first. What it returns, unless None, is the
    response. `requests` has the path and Authorization of each request.
    """

    def __init__(self, box, mark="marked", tls=None):
        self.client, self.mark, self.lifetime = Client(mark + "-secret"), mark, 3600
        self.tokens, self.received, self.requests, self.overrides = {}, [], [], {}
        app = flask.Flask(__name__)
        http = make_server("127.0.0.1", 0, app, threaded=True, ssl_context=tls)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{http.server_port}"

        issuer = AuthorizationServer(app, {CLIENT: self.client}.get, self._save)
        issuer.register_grant(Grant)
        issuer.register_client_auth_method(ASSERTION, SmartAssertion(self.url + "/token"))
        generator = rfc6750.BearerTokenGenerator(
            lambda **_: f"{mark}/{uuid.uuid4()}=", expires_generator=lambda *_: self.lifetime
        )
        issuer.register_token_generator("default", generator)

        protect, validator = ResourceProtector(), rfc6750.BearerTokenValidator()
        validator.authenticate_token = self.tokens.get
        protect.register_token_validator(validator)

        app.before_request(self._intercept)
        app.post("/token")(issuer.create_token_response)
        app.post("/in")(protect(SCOPE)(self._receive))
        threading.Thread(target=http.serve_forever, args=[0.02], daemon=True).start()
        box.callback(http.shutdown)

    def sender(self, oauth=None, others=None, **settings):
        """Returns an HTTP Sender for Sandbox.channel(). `others` are further plugins()."""
        login = {
            "enabled": True,
            "tokenUrl": self.url + "/token",
            "clientId": CLIENT,
            "clientSecret": self.client.secret,
            "scope": SCOPE,
        }
        defaults = {"host": self.url + "/in", "content": "${message.rawData}"}
        elements = plugins(OAuth=login | (oauth or {}), **others or {})
        return "HTTP Sender", "HttpDispatcher", defaults | elements | settings

    def revoke(self):
        for token in self.tokens.values():
            token.revoked = True

    def take_paths(self):
        """Returns the paths that were requested since the last call."""
        requests, self.requests = self.requests, []
        return [path for path, _ in requests]

    def _save(self, issued, request):
        self.tokens[issued["access_token"]] = Token(issued)

    def _intercept(self):
        flask.request.get_data()
        self.requests.append((flask.request.path, flask.request.headers.get("Authorization")))
        return self.overrides.get(flask.request.path, lambda: None)()

    def _receive(self):
        self.received.append(flask.request.get_data(as_text=True))
        return "taken"
