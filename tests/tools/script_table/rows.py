# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the rows that need arguments or values. Only a recording uses this."""

RESULTS = """undefined | null | '' | 'a' | new String('a') | 0 | 1 | 1.5 | 4001234567 | true | false | 'SENT'
| <a>1</a> | <a><b>1</b></a> | <a><b>1</b><b>2</b></a>.b | <a>1</a>.b | <a b="1"/>.@b | [] | ['a', 1] | ({a: 1})
| new Date(0) | new Error('a') | java.lang.String('a') | java.lang.Integer(1) | java.lang.Double(1)
| java.lang.Boolean(true) | java.lang.StringBuilder('a') | java.util.Arrays.asList('a', 'b')
| java.util.Collections.singletonMap('a', 'b') | java.util.Date(0) | Status.SENT | Status.ERROR | Status.FILTERED
| Status.QUEUED | new Response('a') | new Response(Status.SENT, 'a') | new Response(Status.ERROR, null, null, null)
| ResponseFactory.getErrorResponse('a')"""

ODD_ARGUMENTS = "'unknown'", "''", "null", "undefined", "1", "true", "[]", "({})"
DESTINATIONS = """1.5 | 9 | '1' | 'd1' | 'FIRST' | 'disabled' | new Number(1) | java.lang.Integer(1) | ['first'] | ['unknown'] | [1, 'second']
| ['first', 'unknown'] | [null] | [[1]] | [<a>first</a>] | java.util.Arrays.asList('first') | java.lang.String('first,second').split(',')
| <a><b>first</b></a>.b | <a><b>first</b><b>second</b></a>.b | <a>1</a>.b | new Set(['first'])"""
MAPS = "sourceMap connectorMap channelMap responseMap globalChannelMap globalMap configurationMap"
OBJECTS = "destinationSet", "router", *MAPS.split()
FUNCTIONS = {
    "getAttachments": ["false"],
    "getAttachmentIds": ["channelId", "connectorMessage.getMessageId()"],
    "getAttachment": ["attachment", "false"],
    "addAttachment": ["'text'", "'text/plain'", "false"],
    "updateAttachment": ["attachment", "'text'", "'text/plain'", "false"],
    "$": ["'key'"],
} | {name: ["'key'", "'new'"] for name in "$s $co $c $r $gc $g $cfg".split()}


def split(values):
    return [value.strip() for value in values.split("|")]


def calls(callee, right):
    """Yields the call with the `right` arguments, with too few and too many, and with each replaced."""
    lists = [right[:count] for count in range(len(right) + 1)] + [right + ["'extra'"]]
    for index, argument in enumerate(right):
        others = list(ODD_ARGUMENTS)
        if argument.startswith("'"):
            others += [
                f"new String({argument})",
                f"java.lang.String({argument})",
                f"<a>{argument[1:-1]}</a>",
            ]
        if callee.startswith("destinationSet"):
            others += split(DESTINATIONS)
        lists += [right[:index] + [other] + right[index + 1 :] for other in others]
    return (f"{callee}({', '.join(arguments)})" for arguments in lists)


def right_arguments(owner, method, count):
    if owner == "destinationSet":
        return ["'first'"][:count]
    if owner == "router":
        return ["'table-target'", "'text'"]
    if method.startswith("putAll") or method == "equals":
        return ["java.util.Collections.singletonMap('key', 'new')"]
    arguments = ["'key'", "'old'", "'new'"][:count]
    if method.startswith("compute") or method in ("merge", "forEach", "replaceAll"):
        arguments[-1] = "() => 'new'"
    return arguments


def call_rows(methods):
    """`methods` has the result of reflectedMethods() for each of OBJECTS."""
    rows = [row for name, right in FUNCTIONS.items() for row in calls(name, right)]
    for owner, names in methods.items():
        for method, count in (name.split("/") for name in names.split(",")):
            rows += calls(f"{owner}.{method}", right_arguments(owner, method, int(count)))
    return sorted(set(rows))


def template_rows(script_rows):
    """Turns the rows of a writer and a postprocessor into references."""
    prefixes = {"connectorMessage.": "message.", "responseMap.get('d1')": "d1"}
    rows = {
        "${" + new + row.removeprefix(old) + "}"
        for row in script_rows
        for old, new in prefixes.items()
        if row.startswith(old)
    }
    guesses = "id source type version sent sentData orderId chainId errorCode".split()
    return sorted(rows | {"${message.%s}" % name for name in guesses})
