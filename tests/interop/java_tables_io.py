# SPDX-License-Identifier: GPL-3.0-or-later
"""The values for java_classes.py: URLs, character sets, digests and in-memory streams.

See java_tables_core.py for the form of the tables.
"""

import java_tables_core as core
from java_tables_core import BYTES, CHARSETS, TEXTS, each, split, texts

URLS = texts(
    "http://h.example/a/b?x=1#f",
    "HTTPS://u:p@H.example:8443/a%20b/",
    "http://h",
    "http://h:/?",
    "http://[::1]:80/a",
    "http://a_b/c",
    "http://10.0.0.1/a/../b",
    "file:/a/b",
    "file:///a/b%C3%A9",
    "ftp://h/\u00e9",
)
URIS = URLS + texts(
    "", "a/b", "/a", "../x", "./", "?q=%26", "#f", "//o/p", "urn:oid:1.2?x#y", "mailto:a@b"
)
ADDRESSES = (
    URIS
    + texts(
        "a b",
        "a:",
        ":a",
        "1:a",
        "http://",
        "http://h:x/",
        " http://h/ ",
        "a#b#c",
        "/a[1]",
        "?a[1]",
        "%",
        "a|b",
        "x:y",
    )
    + ["null"]
)
ESCAPES = texts(
    "", "a+b", "%41%c3%a9", "%e9", "%", "%4", "%zz", "a b&c=d/e~*_-.", "\u00e9\u20ac", "a\U0001f600"
)
NAMES = CHARSETS["java.lang.String"] + texts("utf8", "latin1", "a b", "") + ["null"]
LINES = texts("", "a", "ab\ncd", "a\r\n\rb\n", "\u00e9\U0001f600")
INPUTS = each("new java.io.ByteArrayInputStream(%s)", BYTES)
STRING_READERS = each("new java.io.StringReader(%s)", LINES)
OUTPUT, TEXT_OUTPUT = (
    "sink = new java.io.ByteArrayOutputStream()",
    "sink = new java.io.StringWriter()",
)

CLASSES = {
    "java.net.URLEncoder": [],
    "java.net.URLDecoder": [],
    "java.net.URI": each("new java.net.URI(%s)", URIS),
    "java.net.URL": each("new java.net.URL(%s)", URLS),
    "java.nio.charset.Charset": core.VALUES["java.nio.charset.Charset"],
    "java.security.MessageDigest": each(
        "java.security.MessageDigest.getInstance('%s')", split("MD5 SHA-1 SHA-256 SHA-512")
    ),
    **{f"java.util.zip.{name}": [f"new java.util.zip.{name}()"] for name in ("CRC32", "Adler32")},
    "java.io.ByteArrayInputStream": INPUTS,
    "java.io.ByteArrayOutputStream": each(
        "(function (o) { o.write(%s); return o; })(new java.io.ByteArrayOutputStream())", BYTES
    ),
    "java.io.StringReader": STRING_READERS,
    "java.io.BufferedReader": each("new java.io.BufferedReader(%s)", STRING_READERS),
    "java.io.InputStreamReader": each("new java.io.InputStreamReader(%s, 'UTF-8')", INPUTS),
    "java.io.StringWriter": ["new java.io.StringWriter()"],
    "java.io.OutputStreamWriter": each(
        f"new java.io.OutputStreamWriter({OUTPUT}, '%s')", split("UTF-8 UTF-16 ISO-8859-1")
    ),
    "java.io.BufferedWriter": [f"new java.io.BufferedWriter({TEXT_OUTPUT})"],
    "java.io.PrintWriter": each("new java.io.PrintWriter(%s)", [OUTPUT, TEXT_OUTPUT]),
}

VALUES = {
    **{
        name: core.VALUES[name]
        for name in split(
            "int long byte double float char boolean byte[] char[] java.lang.String java.lang.CharSequence "
            "java.lang.Object java.lang.Object[] java.nio.charset.Charset"
        )
    },
    "java.net.URI": CLASSES["java.net.URI"],
    "java.net.URL": CLASSES["java.net.URL"] + ["null"],
    "java.io.InputStream": INPUTS,
    "java.io.Reader": STRING_READERS,
    "java.io.OutputStream": [f"({OUTPUT})"],
    "java.io.Writer": [f"({TEXT_OUTPUT})"],
}

OVERRIDES = {
    **dict.fromkeys(
        ["java.net.URLEncoder", "java.net.URLDecoder"],
        {"java.lang.String#0": ESCAPES + TEXTS, "java.lang.String#1": NAMES},
    ),
    **dict.fromkeys(
        ["java.net.URI", "java.net.URL"],
        {"java.lang.String": ADDRESSES, "java.lang.Object": CLASSES["java.net.URI"]},
    ),
    "java.net.URI.new": {
        "java.lang.String#0": ADDRESSES + texts("http") * 20,
        "java.lang.String": texts("h", "/a b", "/a?b", "x=1&y") + ["null"],
    },
    **dict.fromkeys(
        [
            "java.nio.charset.Charset",
            "java.io.ByteArrayOutputStream",
            "java.io.InputStreamReader",
            "java.io.OutputStreamWriter.new",
        ],
        {"java.lang.String": NAMES},
    ),
    "java.security.MessageDigest": {
        "java.lang.String": texts("MD5", "sha-256", "SHA1", "SHA", "SHA-384", "nope")
    },
    **{f"java.io.PrintWriter.{name}": core.FORMATTING for name in ("format", "printf")},
}

EXCLUDED = [
    # These use the network or files.
    r"java\.net\.URL\.(open\w+|getContent|equals|hashCode|sameFile)\(",
    r"java\.io\.PrintWriter\.new\(java\.lang\.String",
    # The result depends on the identity of an object, or on the installed providers.
    r"java\.(io|security|util\.zip)\.\w+\.hashCode\(",
    r"java\.(io\.(?!ByteArrayOutputStream|StringWriter)|security\.|util\.zip\.)\w+\.toString\(",
    r".*\.(availableCharsets|getProvider)\(",
]
