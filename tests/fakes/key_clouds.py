"""Local HTTPS servers that answer as Azure Key Vault and IBM Key Protect do, with their logins.

A cloud's `answer` gets a request (see `_Handler`), and returns the HTTP status and the JSON body.
"""

import base64
import contextlib
import json
import ssl
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace
from urllib.parse import parse_qsl, urlsplit

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding

TOKEN = "precious-token"  # noqa: S105 - made up
TENANT = "the-tenant"
CLIENT = "the-client"
INSTANCE = "the-instance"
API_KEY = "precious+api/key"
KEY_TYPE = "application/vnd.ibm.kms.key+json"
TOKEN_RESPONSE = (200, {"access_token": TOKEN, "token_type": "Bearer", "expires_in": 3600})
UNAUTHORIZED_RESPONSE = (401, {"error": "the body may quote precious parts of the request"})


def _decoded(text):
    """Decode base64url without padding, as JWTs use it."""
    return base64.urlsafe_b64decode(text + "==")


class FakeAzureVault:
    """One vault. It trusts one certificate, and keeps all versions of each secret."""

    def __init__(self, certificate):
        self.certificate = certificate
        self.secrets = {}
        self.scopes = []
        self.url = ""

    def answer(self, request):
        if request.path == f"/{TENANT}/oauth2/v2.0/token":
            self.scopes.append(request.form["scope"])
            return TOKEN_RESPONSE if self._is_our_client(request) else UNAUTHORIZED_RESPONSE
        if request.headers["Authorization"] != f"Bearer {TOKEN}":
            return UNAUTHORIZED_RESPONSE
        if "api-version" not in request.query or not request.path.startswith("/secrets/"):
            return 400, {}
        name = request.path.split("/")[2]
        if request.method == "PUT":
            self.secrets.setdefault(name, []).append(json.loads(request.body)["value"])
        if name not in self.secrets:
            return 404, {"error": {"code": "SecretNotFound"}}
        return 200, {"id": f"{self.url}/secrets/{name}/1", "value": self.secrets[name][-1]}

    def _is_our_client(self, request):
        """Return whether the login has a valid JWT, signed with the trusted certificate's key."""
        text, _, signature = request.form["client_assertion"].rpartition(".")
        encoded_header, encoded_claims = text.split(".")
        header = json.loads(_decoded(encoded_header))
        claims = json.loads(_decoded(encoded_claims))
        digest = hashes.SHA256()
        key = self.certificate.public_key()
        try:
            scheme = padding.PSS(padding.MGF1(digest), digest.digest_size)
            key.verify(_decoded(signature), text.encode(), scheme, digest)
        except InvalidSignature:
            return False
        return (
            request.form["grant_type"] == "client_credentials"
            and request.form["client_assertion_type"].endswith(":client-assertion-type:jwt-bearer")
            and header["alg"] == "PS256"
            and _decoded(header["x5t#S256"]) == self.certificate.fingerprint(digest)
            and {request.form["client_id"], claims["iss"], claims["sub"]} == {CLIENT}
            and claims["aud"] == self.url + request.path
            and claims["exp"] > time.time()
        )


class FakeIbmKeyProtect:
    """One instance of Key Protect. `keys` maps ids to keys."""

    def __init__(self):
        self.keys = {}
        self.may_delete = True
        self.url = ""

    def answer(self, request):
        if request.path == "/oidc/token":
            login = {"grant_type": "urn:ibm:params:oauth:grant-type:apikey", "apikey": API_KEY}
            return TOKEN_RESPONSE if request.form == login else UNAUTHORIZED_RESPONSE
        caller = (request.headers["Authorization"], request.headers["Bluemix-Instance"])
        if caller != (f"Bearer {TOKEN}", INSTANCE):
            return UNAUTHORIZED_RESPONSE
        if (request.method, request.path) == ("POST", "/api/v2/keys"):
            return self._create(json.loads(request.body))
        key = self._find(request.path.removeprefix("/api/v2/keys/"))
        if key and request.method == "DELETE":
            return self._delete(key)
        return (200, {"resources": [key]}) if key else (404, {})

    def _find(self, name):
        """Return the key with this id or alias, or None."""
        keys = self.keys.values()
        return next((key for key in keys if name in {key["id"], *key.get("aliases", ())}), None)

    def _create(self, body):
        (key,) = body["resources"]
        metadata = {"collectionType": KEY_TYPE, "collectionTotal": 1}
        if (body["metadata"], key["type"], key["extractable"]) != (metadata, KEY_TYPE, True):
            return 400, {}
        if any(map(self._find, key.get("aliases", ()))):
            return 409, {}
        key_id = str(uuid.uuid4())
        self.keys[key_id] = {**key, "id": key_id}
        return 201, {"resources": [{"id": key_id}]}

    def _delete(self, key):
        if not self.may_delete:
            return 403, {}
        del self.keys[key["id"]]
        return 204, None


class _Handler(BaseHTTPRequestHandler):
    def _answer(self):
        address = urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        is_form = "x-www-form-urlencoded" in self.headers.get("Content-Type", "")
        request = SimpleNamespace(
            method=self.command,
            path=address.path,
            query=dict(parse_qsl(address.query)),
            headers=self.headers,
            body=body,
            form=dict(parse_qsl(body)) if is_form else {},
        )
        status, answer = self.server.cloud.answer(request)
        text = b"" if answer is None else json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_PUT = do_POST = do_DELETE = _answer  # noqa: N815 - the names of http.server

    def log_message(self, *_arguments):
        pass


@contextlib.contextmanager
def serving(cloud, pair):
    """Serve a cloud on a local port, with the certificate and the key of `pair`."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pair.certificate, pair.key)
    with HTTPServer(("127.0.0.1", 0), _Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.cloud = cloud
        cloud.url = f"https://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield cloud
        finally:
            server.shutdown()
