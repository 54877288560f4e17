# SPDX-License-Identifier: GPL-3.0-or-later
"""Fills the table on an engine. A table is {place: {row: result}}, and a row is an expression."""

import collections
import http.client
import json
import pathlib
import re
import xml.etree.ElementTree as ET

from channels import Channel, Peers, file_writer, returning_channels, scope_channels, writer
from driver import reserve_port, until

HERE = pathlib.Path(__file__).parent
PROBE = (HERE / "probe.js").read_text()
# The last places of the channels that work in the background.
LATE_PLACES = "queued, response transformer again", "polled, postprocessor", "polled rows, update"

# Each call starts from this state. Its cell also has the state afterward.
BEFORE_CALL = """globalMap.clear(); globalMap.clearSync(); globalChannelMap.clear(); globalChannelMap.clearSync();
[connectorMap, channelMap, responseMap, globalChannelMap, globalMap].forEach((map) => { map.clear(); map.put('key', 'old'); });
globalMap.putSync('key', 'old'); globalChannelMap.putSync('key', 'old');
var attachment = /Attachment/.test(msg) ? addAttachment('b2xk', 'old').getId() : null;
"""
CALL = """function showAttachment(a) { return show(a.getContentString()) + ' ' + show(a.getType()); }
var row = String(msg), result, state;
if (/^router/.test(row)) {
    result = evaluate('showResponse(' + row + ')');
    state = "$g('routed')";
} else if (/Attachment/.test(row)) {
    result = evaluate(row).replace(/com.mirth[\\w.]*@\\w+|Attachment\\[(\\[.*?\\]|[^\\]])*\\]/g, 'Attachment');
    state = "Array.from(getAttachments().toArray(), showAttachment).sort().join()";
} else {
    result = evaluate(row);
    var map = {$co: 'connectorMap', $c: 'channelMap', $r: 'responseMap', $g: 'globalMap', $gc: 'globalChannelMap'}[row.split('(')[0]] || /^(\\w+Map)?/.exec(row)[0];
    var all = /^global/.test(map) ? map + '.getVariables()' : map;
    state = map ? "showKeys(" + all + ") + ' ' + show(" + map + ".get('key'))" : "String($s('destinationSet'))";
}
result += ' -> ' + evaluate(state);
[connectorMap, channelMap, responseMap].forEach((map) => { map.clear(); });
"""


class OnOie:
    def __init__(self, box, admin):
        self._box, self._admin = box, admin

    def deploy(self, channels, global_scripts):
        old = self._admin.call("GET", "/server/globalScripts")
        self._box.callback(self._admin.call, "PUT", "/server/globalScripts", old)
        self._admin.call("PUT", "/server/globalScripts", global_scripts)
        for channel in channels:
            self._admin.remove(channel.id)
            self._admin.save(channel.xml())
            self._box.callback(self._admin.remove, channel.id)
            self._admin.deploy(channel.id)
            # A halt would leave the job of a poller behind, and it could not be deployed again.
            self._box.callback(self.undeploy, channel)

    def send(self, channel, text):
        count = len(channel.root.find("destinationConnectors"))
        self._admin.send(channel.id, text, range(1, count + 1))

    def undeploy(self, channel):
        self._admin.call("POST", f"/channels/{channel.id}/_undeploy")


class OnMillrace:
    def __init__(self, box):
        self._box = box
        # One template has all rows, also those that have no value or print an object.
        for code in "unset-variable", "undefined-in-output":
            box.run("warnings", "--set", code + "=warn", "--yes")

    def deploy(self, channels, global_scripts):
        scripts, *files = self._box.files(
            [global_scripts] + [each.xml().decode() for each in channels]
        )
        self._box.run("import", "--replace", "--accept", "global-scripts", scripts)
        self._box.serve(*files)

    def send(self, channel, text):
        self._box.send(channel.id, text.encode())

    def undeploy(self, channel):
        self._box.run("undeploy", "--channel", channel.id)


def global_scripts(probe):
    scripts = {}
    for name in "Deploy", "Undeploy":  # OIE runs these for each channel of the table.
        scripts[name] = probe("sent, global " + name.lower(), runs=1) + "return;"
    for name, end in ("Preprocessor", "return null;"), ("Postprocessor", "return;"):
        code = probe("sent, global " + name.lower())
        scripts[name] = f"if (channelId == 'table-sent') (function() {{ {code} }})(); {end}"
    root = ET.Element("map")
    for pair in scripts.items():
        entry = ET.SubElement(root, "entry")
        for text in pair:
            ET.SubElement(entry, "string").text = text
    return ET.tostring(root, "unicode")


def post(port, row):
    client = http.client.HTTPConnection("127.0.0.1", port)
    client.request("POST", "/", "text", {"Content-Type": "text/plain", "Row": row})
    return f"status {client.getresponse().status}"


def calling_channel(script):
    channel = Channel("calls").add("first", writer("return;")).add("second", writer("return;"))
    channel.add("disabled", writer("return;")).set(**{"connector[3]/enabled": False})
    return channel.set_scripts(
        channel.source, filter=PROBE + BEFORE_CALL + script + "return false;"
    )


class Run:
    """Runs the rows of `table`. With `rows_code`, each script evaluates that to get its rows."""

    def __init__(self, box, engine, table, rows_code=None):
        self._box, self._engine, self._table, self._rows_code = box, engine, table, rows_code
        self._file, self._peers = box.files([""])[0], Peers(box)

    def results(self):
        scopes = scope_channels(self._peers, self._probe, self._template)
        returning = returning_channels(
            "eval(String($g('row')))",
            lambda seen: PROBE + f"$g('seen', evaluate({json.dumps(seen)}));",
        )
        calls = calling_channel(CALL + self._writing("'calls'", "row", "result"))
        target = Channel("target").set(
            responseVariable="d1", preprocessingScript="$g('routed', message); return message;"
        )
        driver = Channel("driver").add("first", writer(PROBE + self._driver_script()))
        reader, listener, port = self._reader(), Channel("result of authentication"), reserve_port()
        listener.set_listener(port, "return eval(String($s('headers').getHeader('Row')));")
        self._engine.deploy(
            [*scopes, *returning, calls, target, driver, listener, reader],
            global_scripts(self._probe),
        )

        for channel in scopes:
            if channel.source.findtext("transportName") == "Channel Reader":
                self._engine.send(channel, "text")
        post(self._peers.listener_port, "")
        until(lambda: all(place in self._read() for place in LATE_PLACES), "the last scripts")
        self._engine.undeploy(scopes[0])
        until(self._file.with_suffix(".polled").exists, "the last poll")
        self._engine.undeploy(reader)

        for channel in *returning, calls:
            rows = list(self._table.get(channel.name, []))
            for start in range(0, len(rows), 500):
                self._engine.send(
                    driver, json.dumps([channel.id, channel.name, rows[start : start + 500]])
                )
        statuses = {row: post(port, row) for row in self._table.get(listener.name, [])}
        return self._read() | {listener.name: statuses}

    def _reader(self):
        """Each poll reports the messages of the previous one, and returns the next row's value."""
        channel = Channel("result of reader")
        file = self._box.files([json.dumps(list(self._table.get(channel.name, [])))])[0]
        script = f"""var rows = JSON.parse(FileUtil.read('{file}')), index = Number($gc('index'));
            if (rows[index - 1])
                {self._writing(repr(channel.name), "rows[index - 1]", "$gc('seen')")}
            if (index == rows.length)
                FileUtil.write('{self._file}.polled', false, '');
            $gc('index', index + 1);
            $gc('seen', 'messages:');
            return eval(rows[index]);"""
        channel.set_poller(
            "JavaScript Reader",
            "JavaScriptReceiver",
            script=PROBE + script,
            pollingFrequency=10,
            pollOnStart=False,
        )
        return channel.set(
            preprocessingScript="$gc('seen', $gc('seen') + ' ' + message); return message;"
        )

    def _writing(self, place, row, result):
        return f"FileUtil.write('{self._file}', true, cellText({place}, {row}, {result}));"

    def _driver_script(self):
        return f"""var [id, place, rows] = JSON.parse(connectorMessage.getRawData());
            rows.forEach(function(row) {{
                $g('row', row);
                $g('seen', 'no message');
                var response = router.routeMessageByChannelId(id, place == 'calls' ? row : 'text');
                if (/postprocessor/.test(place))
                    try {{ $g('seen', show(showResponse(response))); }} catch (error) {{ $g('seen', 'throws'); }}
                if (place != 'calls')
                    {self._writing("place", "row", "$g('seen')")}
            }});"""

    def _probe(self, place, runs=2):
        # In a file, the rows cannot make the channel use the JVM or trip a check of its scripts.
        rows = {name: list(self._table.get(name, ["0"])) for name in (place, place + " again")}
        file = self._box.files([json.dumps(rows)])[0]
        code = self._rows_code or f"return JSON.parse(FileUtil.read('{file}'))[name];"
        return f"{PROBE}report('{self._file}.', '{place}', {runs}, function(name) {{ {code} }});\n"

    def _template(self, place):
        rows = self._table.get(place, ["${message.rawData}"])
        cells = "".join(f"{place}@@%{row[1:]}@@{row}@@@\n" for row in rows)
        return file_writer(self._file.with_suffix(".template"), cells)

    def _read(self):
        table = collections.defaultdict(dict)
        for file in self._file.parent.iterdir():
            for cell in self._without_accidents(file.read_text()).split("@@@\n")[:-1]:
                place, row, result = cell.split("@@")
                table[place][re.sub("^%", "$", row)] = result
        return dict(table)

    def _without_accidents(self, text):
        """Masks what differs from run to run."""
        text = text.replace(str(self._file.parent), "FOLDER").replace(
            str(self._box.folder), "FOLDER"
        )
        text = re.sub(r":DEBUG in \w+", "@HASH", text)  # A logger names its context so.
        text = re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UUID", text)
        text = re.sub(r"127\.0\.0\.1:\d+", "ADDRESS", text)
        text = re.sub(r"java\.util\.GregorianCalendar\[.*?DST_OFFSET=\w+\]", "Calendar", text)
        text = re.sub(r"(?<=[\w;])@[0-9a-f]{4,8}\b", "@HASH", text)
        return re.sub(r"(\n\tat [^\n@<]*)+", "", text)
