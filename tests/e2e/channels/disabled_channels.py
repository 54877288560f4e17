#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tries each way to deploy a disabled channel."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import until
from harness import check, expect, main

SKIPPED = "skipped because it is disabled"


def with_export_data(w, name, xml):
    return w.channel(
        name, settings={"exportData": ET.fromstring(f"<exportData>{xml}</exportData>")}
    )


def disabled(w, name):
    return with_export_data(w, name, "<metadata><enabled>false</enabled></metadata>")


def states(w):
    return {each["name"]: each["state"] for each in w.json("status")[0]["channels"]}


@check
def commands_skip_it_and_deploy_its_dependents(w):
    dependent = with_export_data(w, "on", "<dependencyIds><string>off</string></dependencyIds>")
    w.run("import", disabled(w, "off"), dependent)
    w.serve()
    review = w.engine.session.call("deployment.review", ["on", "off"])
    for command in "deploy", "start":
        for others in [], ["--channel", "on"]:
            assert SKIPPED in w.run(command, "--channel", "off", *others, code=1, text=True).stderr
        expect(states(w), {"on": "STARTED", "off": "UNDEPLOYED"})
        w.run("undeploy", "--channel", "on")
    expect(len(review["imports"]), 1)
    assert SKIPPED in w.run("redeploy", text=True).stderr
    expect(w.json("status")[0]["attention"]["items"], [])

    w.run("deploy", "--channel", "off", "--enable")
    expect(states(w), {"on": "STARTED", "off": "STARTED"})


@check
def serve_names_it_and_starts(w):
    for files, options in ([w.channel("on"), disabled(w, "off")], []), ([], ["--deploy-all"]):
        w.serve(*files, options=options)
        expect(states(w), {"on": "STARTED", "off": "UNDEPLOYED"})
        assert SKIPPED in (w.data / "serve.log").read_text()


@check
def one_that_is_deployed_keeps_running(w):
    w.serve(w.channel("on"), w.channel("off"))
    w.engine.session.call("channels.setChannelEnabled", "off", False)
    for others in [], ["--channel", "on"]:
        assert b"stays deployed" in w.run("deploy", "--channel", "off", *others, code=1).stderr
        expect(states(w)["off"], "STARTED")
    w.run("stop", "--channel", "off")
    w.run("start", "--channel", "off")
    expect(states(w)["off"], "STARTED")


@check
def a_script_is_warned_and_goes_on(w):
    step = "ChannelUtil.deployChannel('off').get(); ChannelUtil.startChannel('off').get();"
    w.serve(w.channel("on", step=step), w.channel("off"))
    w.run("undeploy", "--channel", "off")
    w.engine.session.call("channels.setChannelEnabled", "off", False)
    w.send("on", b"text")
    expect(states(w)["off"], "UNDEPLOYED")
    expect(w.engine.statistics("on")["sent"], 1)
    until(lambda: SKIPPED in str(w.engine.session.summaries("on")), "the warning")


if __name__ == "__main__":
    sys.exit(main(__doc__))
