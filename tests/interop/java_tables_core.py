# SPDX-License-Identifier: GPL-3.0-or-later
"""The values for java_classes.py: java.lang, java.math, java.util and the Apache Commons classes.

Every table file defines these, with JavaScript expressions as the values:

  CLASSES    the receivers of each class's instance methods
  VALUES     the arguments for each parameter type; an overload with another type is skipped
  OVERRIDES  replacements for VALUES, by "package.Class" or "package.Class.method"
  EXCLUDED   regular expressions for the start of "package.Class.method(types)"
"""

import json


def texts(*values):
    return [json.dumps(value) for value in values]


def each(template, values):
    return [template.replace("%s", str(value)) for value in values]


def split(values):
    return values.split()


TEXTS = texts(
    "",
    " ",
    "a",
    "b",
    "^",
    "ab",
    "abc",
    "ABC",
    "a^b^",
    "a^^b^c",
    "abcabc",
    " a b  c ",
    "Hello World",
    "a,b,,c,,",
    ",",
    "12",
    "-7",
    "1.50",
    "\t x\r\n",
    "x\n",
    "\u00a0x\u2003",
    "Stra\u00dfe",
    "\u00c9\u00e9",
    "\u0130i",
    "a\U0001f600b",
    '<a b="c">&\'',
    "true",
)
STRINGS = TEXTS + ["null", "new java.lang.String('b')", "12"]
NUMERALS = texts(
    "",
    " 1",
    "0",
    "-0",
    "7",
    "+7",
    "-128",
    "255",
    "007",
    "08",
    "1.5",
    "1.",
    ".5",
    "-1.50",
    "1e3",
    "1E-7",
    "1f",
    "2L",
    "0x1F",
    "#1f",
    "ff",
    "abc",
    "1,000",
    "2147483647",
    "2147483648",
    "-2147483648",
    "9007199254740991",
    "9007199254740993",
    "9223372036854775807",
    "9223372036854775808",
    "NaN",
    "-Infinity",
    "0.1",
    "\u0661\u0662",
) + ["null"]
INTS = split("0 0 1 1 2 2 3 4 5 8 10 16 40 -1 -3 1.9")
WIDE_INTS = INTS + split("97 127 128 255 65536 2147483647 -2147483648")
LONGS = WIDE_INTS + split("2147483648 1700000000000 -9007199254740991")
DOUBLES = split(
    "0 -0 1 -1 0.5 -0.5 1.5 2.5 -2.5 0.1 0.49999999999999994 100 123.456 1e7 1e-4 1e21 3e9 NaN Infinity -Infinity"
)
CHARS = texts("a", "b", "Z", "^", " ", ",", "7", "\n", "\u00a0", "\u00df", "\u00e9", "\u0661")
BYTES = each(
    "new java.lang.String(%s).getBytes('ISO-8859-1')",
    texts("", "a", "ab", "abc", "YWJj", "YQ==", "\u00ff\u00fe\u00fb\0", "\u00c3\u00a9", "x" * 70),
)
OBJECTS = (
    texts("a", "b", "c", "")
    + split("null 1 2.5 true")
    + ["new java.lang.Integer(1)", "new java.lang.String('a')", "new java.lang.Long(1)"]
)
ITEMS = ["", "'a'", "'b', 'a', 'c', 'a'", "'z', 'B', 'ab', '10', '9'", "3, 1, 2.5"]
LISTS = each("new java.util.ArrayList(java.util.Arrays.asList(%s))", ITEMS)
ENTRIES = ["[]", "['a']", "['c', 'a', 'b']", "['z', 'B', 'ab', '10', '9']"]
INT_STREAMS = each(
    "java.util.Arrays.asList(%s).stream().mapToInt(function (x) { return x; })", ["", "1, 2, 3"]
)
STRING_ARRAYS = each("new java.lang.String(%s).split(',')", texts("a", "b,a,c", "ab,,b", "b,c"))
PATTERNS = texts(
    "",
    "a",
    "b*",
    ".",
    "\\^",
    "^",
    "|",
    ",",
    "\\s+",
    "(a)(b)?",
    "[a-c]+",
    "(?i)B",
    "\\d+",
    "\\w",
    "$",
    "\\p{Alpha}",
    "(?<n>b)",
    "(",
    "\\b",
) + ["null"]
REPLACEMENTS = texts("", "x", "$0$0", "$1", "\\$", "$", "${n}", "$&", "\\")
FORMATS = texts(
    "%s",
    "%5s|%-5s",
    "%S",
    "%.2s",
    "%d",
    "%05d",
    "%,d",
    "%x",
    "%f",
    "%.2f",
    "%08.3f",
    "%,.1f",
    "%+.0f",
    "%(.1f",
    "%e",
    "%g",
    "%b",
    "%c",
    "%2$s %1$s",
    "%s %<s",
    "%%%n",
    "%q",
    "%",
    "%-s",
    "%h",
    "%o",
    "%#x",
)
DECIMALS = each(
    "new java.math.BigDecimal('%s')",
    split("0 0.00 1 -1 2.5 -2.5 1.005 10 1E+3 123.4500 0.0000001 3 12345678901234567890.123"),
)
INTEGERS = each(
    "new java.math.BigInteger('%s')",
    split("0 1 -1 2 7 -12 255 4294967296 123456789012345678901234567890"),
)
BASE64 = texts(
    "",
    "YQ==",
    "YQ",
    "YQ=",
    "Y",
    "YWJj",
    "YWI=",
    "YW Jj\r\n",
    "-_-_",
    "+/+/",
    "YQ==YQ==",
    "=",
    "6162",
    "6g",
    "abc",
) + ["null"]
PATHS = texts(
    "",
    "a",
    "a.txt",
    "a.tar.gz",
    ".rc",
    "/a/b.c/d",
    "/a/b/",
    "a/../b.x",
    "../a",
    "/a/./b//c.d",
    "C:\\a\\b.txt",
    "~/a.b",
    "txt",
    "*.t?t",
) + ["null"]


def collections(name):
    return each(f"new {name}(%s)", LISTS)


def maps(name):
    return each(
        f"(function (m) {{ %s.forEach(function (k) {{ m.put(k, k + '1'); }}); return m; }})(new {name}())",
        ENTRIES,
    )


LANG3 = "org.apache.commons.lang3."
CLASSES = {
    "java.lang.String": each("new java.lang.String(%s)", TEXTS),
    **{
        f"java.lang.{name}": each(f"new java.lang.{name}(%s)", TEXTS[:12])
        for name in ("StringBuilder", "StringBuffer")
    },
    "java.lang.Integer": each(
        "new java.lang.Integer(%s)", split("0 1 -1 300 2147483647 -2147483648")
    ),
    "java.lang.Long": each("new java.lang.Long(%s)", split("0 1 -1 300 4294967297 -1700000000000")),
    **{
        f"java.lang.{name}": each(f"new java.lang.{name}(%s)", split("0 1 -1 127"))
        for name in ("Short", "Byte")
    },
    **{
        f"java.lang.{name}": each(f"new java.lang.{name}(%s)", DOUBLES)
        for name in ("Double", "Float")
    },
    "java.lang.Boolean": ["java.lang.Boolean.TRUE", "java.lang.Boolean.FALSE"],
    "java.lang.Character": each("new java.lang.Character(%s)", CHARS),
    "java.math.BigDecimal": DECIMALS,
    "java.math.BigInteger": INTEGERS,
    "java.math.MathContext": ["new java.math.MathContext(3)", "java.math.MathContext.DECIMAL64"],
    "java.math.RoundingMode": each("java.math.RoundingMode.%s", split("UP HALF_EVEN")),
    **{
        f"java.util.{name}": collections("java.util." + name)
        for name in split("ArrayList LinkedList HashSet LinkedHashSet TreeSet")
    },
    **{
        f"java.util.{name}": maps("java.util." + name)
        for name in split("HashMap LinkedHashMap TreeMap Properties concurrent.ConcurrentHashMap")
    },
    "java.util.Optional": [
        "java.util.Optional.empty()",
        "java.util.Optional.of('a')",
        "java.util.Optional.of(1)",
    ],
    "java.util.Random": each("new java.util.Random(%s)", split("0 42 -1700000000000")),
    "java.util.UUID": each(
        "java.util.UUID.fromString('%s')",
        split("123e4567-e89b-12d3-a456-426614174000 ffffffff-0000-4000-8000-000000000001"),
    ),
    "java.util.Base64$Encoder": each(
        "java.util.Base64.get%s",
        split("Encoder() UrlEncoder() MimeEncoder() Encoder().withoutPadding()"),
    ),
    "java.util.Base64$Decoder": each("java.util.Base64.get%sDecoder()", ["", "Url", "Mime"]),
    "java.util.stream.Stream": each("%s.stream()", LISTS),
    "java.util.stream.IntStream": INT_STREAMS,
    "java.util.concurrent.TimeUnit": each(
        "java.util.concurrent.TimeUnit.%s", split("NANOSECONDS MILLISECONDS SECONDS DAYS")
    ),
    **{
        f"java.util.concurrent.atomic.Atomic{name}": each(
            f"new java.util.concurrent.atomic.Atomic{name}(%s)", split(values)
        )
        for name, values in {"Integer": "0 1 2147483647", "Long": "0 1 2147483647"}.items()
    },
    "org.apache.commons.codec.binary.Base64": ["new org.apache.commons.codec.binary.Base64()"],
    **{
        name: []
        for name in split(
            "java.lang.Math java.util.Arrays java.util.Collections java.util.Objects java.util.Base64 "
            "java.util.List java.util.Set java.util.Map org.apache.commons.codec.binary.Hex "
            "org.apache.commons.codec.digest.DigestUtils "
            "org.apache.commons.io.FilenameUtils"
        )
    },
    **{LANG3 + name: [] for name in split("StringUtils StringEscapeUtils")},
}

VALUES = {
    "int": INTS,
    "long": LONGS,
    "short": split("0 1 -1 300"),
    "byte": split("0 1 -1 97"),
    "double": DOUBLES,
    "float": DOUBLES,
    "char": CHARS,
    "boolean": ["true", "false"],
    "java.lang.String": STRINGS,
    "java.lang.CharSequence": STRINGS[:-1] + ["new java.lang.StringBuilder('ab')"],
    "java.lang.Object": OBJECTS,
    "java.lang.Comparable": texts("a", "b"),
    **{
        name: CLASSES[name]
        for name in each(
            "java.lang.%s",
            split("StringBuilder StringBuffer Integer Long Short Byte Double Float Character"),
        )
        + each(
            "java.%s",
            split(
                "math.BigDecimal math.BigInteger math.MathContext util.UUID "
                "util.concurrent.TimeUnit util.stream.Stream"
            ),
        )
    },
    "java.lang.Boolean": CLASSES["java.lang.Boolean"] + ["null"],
    "java.math.RoundingMode": each(
        "java.math.RoundingMode.%s",
        split("UP DOWN CEILING FLOOR HALF_UP HALF_DOWN HALF_EVEN UNNECESSARY"),
    ),
    "byte[]": BYTES,
    "char[]": each(
        "new java.lang.String(%s).toCharArray()", texts("", "a", "b^", "cab", "12.5", "6162")
    ),
    "int[]": each("%s.toArray()", INT_STREAMS),
    "java.lang.String[]": STRING_ARRAYS + ["['a', 'b']"],
    "java.lang.CharSequence[]": STRING_ARRAYS,
    "java.lang.Object[]": STRING_ARRAYS,
    **dict.fromkeys(["java.util.Collection", "java.util.List", "java.lang.Iterable"], LISTS),
    "java.util.Set": CLASSES["java.util.HashSet"],
    "java.util.SortedSet": CLASSES["java.util.TreeSet"],
    "java.util.Map": CLASSES["java.util.HashMap"],
    "java.util.SortedMap": CLASSES["java.util.TreeMap"],
    "java.util.Properties": CLASSES["java.util.Properties"],
    "java.util.Iterator": each("%s.iterator()", LISTS),
    "java.util.Comparator": ["java.util.Collections.reverseOrder()", "null"],
    "java.util.Locale": each("java.util.Locale.%s", split("US ROOT GERMANY"))
    + ["new java.util.Locale('tr')"],
    "java.nio.charset.Charset": each(
        "java.nio.charset.StandardCharsets.%s", split("UTF_8 ISO_8859_1 US_ASCII UTF_16")
    ),
    "java.util.function.Predicate": ["function (x) { return x == 'a'; }"],
    **dict.fromkeys(
        each("java.util.function.%s", split("Function UnaryOperator")),
        ["function (x) { return x + '!'; }", "function () { return null; }"],
    ),
    **dict.fromkeys(
        each("java.util.function.%s", split("BiFunction BinaryOperator")),
        ["function (x, y) { return x + '/' + y; }"],
    ),
    **dict.fromkeys(
        each("java.util.function.%s", split("Consumer BiConsumer")), ["function () {}"]
    ),
    "java.util.function.Supplier": ["function () { return 's'; }"],
    "java.util.stream.Collector": each(
        "java.util.stream.Collectors.%s()", split("toList toSet counting")
    ),
}

NUMERIC = {"java.lang.String": NUMERALS, "int": WIDE_INTS}
REGEX = {"java.lang.String#0": PATTERNS, "java.lang.String#1": REPLACEMENTS}
FORMATTING = {
    "java.lang.String": FORMATS,
    "java.lang.Object": OBJECTS
    + DOUBLES[:14]
    + DECIMALS[3:7]
    + each("new java.lang.Integer(%s)", [-1234567, 65]),
}
CHARSETS = {
    "java.lang.String": texts("UTF-8", "ISO-8859-1", "US-ASCII", "UTF-16", "windows-1252", "nope")
}
OVERRIDES = {
    **dict.fromkeys(
        each("java.lang.%s", split("Integer Long Short Byte Double Float Math")), NUMERIC
    ),
    **dict.fromkeys(
        ["java.math.BigDecimal", "java.math.BigInteger"], {"java.lang.String": NUMERALS}
    ),
    **dict.fromkeys(
        each("java.lang.String.%s", split("matches split replaceAll replaceFirst")), REGEX
    ),
    "java.lang.String.format": FORMATTING,
    **dict.fromkeys(
        [
            "java.util.Base64$Decoder",
            "org.apache.commons.codec.binary.Base64",
            "org.apache.commons.codec.binary.Hex",
        ],
        {"java.lang.String": BASE64},
    ),
    # Rhino looks up method names as keys, which ends the script if the keys are not strings.
    "java.util.TreeMap": {"java.lang.Object": OBJECTS[:5]},
    "java.lang.String.getBytes": CHARSETS,
    "java.lang.String.new": {
        "java.lang.String#1": CHARSETS["java.lang.String"],
        "java.lang.String#3": CHARSETS["java.lang.String"],
    },
    "java.lang.Character": {"int": split("0 9 10 16 32 48 65 97 160 223 304 1633 8195 128512 -1")},
    "java.util.UUID": {
        "java.lang.String": texts("123E4567-e89b-12d3-a456-426614174000", "1-2-3-4-5", "", "x")
    },
    "org.apache.commons.io.FilenameUtils": {"java.lang.String": PATHS},
    LANG3
    + "StringEscapeUtils": {
        "java.lang.String": STRINGS
        + texts(
            "&lt;&#65;&#x42;&eacute;&alpha;&apos;&x;",
            "\\n\\u0041\\101\\\\\\",
            '"a,""b"',
            '"a"',
            "\x01\x7f\x85/\u03b1\u20ac\u2264",
        )
    },
}

EXCLUDED = [
    # The result is random, or differs from one run of the JVM to the next.
    r".*\.(random|randomUUID|shuffle|identity\w+)\(",
    r"java\.util\.Random\.(ints|longs|doubles)\(",
    r"java\.util\.(Set|Map)\.(of|ofEntries|copyOf)\(",
    r"java\.util\.stream\.\w+\.(generate|iterate|hashCode)\(",
    r"(java\.lang\.StringBu\w+|.*\.(Random|TimeUnit|RoundingMode|MathContext|Atomic\w+|Base64\S*))\.hashCode\(",
    r".*\.(Random|Base64\S*|\w*Stream)\.toString\(\)",
    # These wait, or use files, system properties or the standard streams.
    r".*\.(sleep|timedWait|timedJoin)\(",
    r"java\.lang\.\w+\.get(Integer|Long|Boolean)\(",
]
