#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures ordinary loops over 1,000 and 10,000 segments, in milliseconds of the script's processor time.

Each figure is the best of five runs. Fails if the longer loop costs more than 15 times the shorter.
"""

import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from harness import Sandbox, option_parser

FORWARD = "for (var i = 0; i < msg.OBX.length(); i++) "
BACKWARD = "for (var i = msg.OBX.length() - 1; i >= 0; i--) "
EACH = "for each (var o in msg.OBX) "
EDIT = "['OBX.5']['OBX.5.1'] = 'x';"
LOOPS = {
    "edit": FORWARD + "msg.OBX[i]" + EDIT,
    "edit descendants": "for (var i = 0; i < msg..OBX.length(); i++) msg..OBX[i]" + EDIT,
    "edit elements": FORWARD + "msg.elements()[i + 2]" + EDIT,
    "+= on a message": EACH + "tmp['OBX'] += o;",
    "+= and edit": FORWARD + "{ tmp.OBX += msg.OBX[i]; var o = tmp.OBX[i]; o" + EDIT + "}",
    "+= on a list": "var all = new XMLList();" + EACH + "all += o;",
    "+= on a segment": FORWARD + "msg.OBX[i] += <NTE/>;",
    "delete forward": FORWARD + "delete msg['OBX'][i];",
    "delete backward": BACKWARD + "if (i % 2) delete msg.OBX[i];",
    "delete descendants": BACKWARD + "if (i % 2) delete msg..OBX[i];",
    "delete by childIndex": EACH
    + "if (o['OBX.1']['OBX.1.1'] % 2) delete msg.children()[o.childIndex()];",
    "createSegmentAfter": FORWARD + "createSegmentAfter('NTE', msg['OBX'][i]);",
    "createSegment": FORWARD + "{ createSegment('OBX', tmp, i); tmp.OBX[i]" + EDIT + "}",
    "insertChildBefore": BACKWARD + "msg.insertChildBefore(msg.OBX[i], msg.PID[0]);",
    "appendChild": FORWARD + "{ tmp.appendChild(msg.OBX[i]); tmp.OBX[i]" + EDIT + "}",
    "assign by index": FORWARD + "tmp.OBX[i] = msg.OBX[i];",
    "replace": FORWARD + "msg.OBX[i] = msg.OBX[i].copy();",
    "rename": BACKWARD + "msg.OBX[i].setLocalName('ZBX');",
}
SCRIPT = r"""
function measure(count) {
    var text = '<MSH/><PID/>';
    for (var n = 0; n < count; n++)
        text += `<OBX><OBX.1><OBX.1.1>${n}</OBX.1.1></OBX.1><OBX.5><OBX.5.1>5</OBX.5.1></OBX.5></OBX>`;
    var msg = new XML('<m>' + text + '</m>'), tmp = <m><MSH/><PID/></m>, start = now();
    LOOP
    return now() - start;
}
function now() {
    java.lang.Thread.sleep(1); // Makes the kernel update the figure.
    return parseInt(FileUtil.read('/proc/thread-self/schedstat')) / 1e6;
}
FileUtil.write('RESULT', false, measure(1000) + ' ' + measure(10000));
"""


def measure(options, loop):
    with Sandbox(options) as box:
        result = box.folder / "result"
        box.serve(
            box.channel("c", step=SCRIPT.replace("LOOP", loop).replace("RESULT", str(result)))
        )
        runs = []
        for _ in range(5):
            box.send("c", b"start")
            runs.append(map(float, result.read_text().split()))
            result.unlink()
        return map(min, zip(*runs))


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--loops", default="", help="a regular expression for their names")
    options = parser.parse_args()
    worst = 0
    for name, loop in LOOPS.items():
        if re.search(options.loops, name):
            short, long = measure(options, loop)
            print(f"{name:24} {short:8.1f} ms {long:8.1f} ms {long / short:6.1f} times", flush=True)
            worst = max(worst, long / short)
    return worst > 15


if __name__ == "__main__":
    sys.exit(main())
