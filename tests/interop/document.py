# SPDX-License-Identifier: GPL-3.0-or-later
# packages: poppler-utils python3-pikepdf unrtf weasyprint
"""Reads the Document Writer's output with Poppler and UnRTF."""

import base64
import itertools
import os
import pathlib
import re
import subprocess
import sys
import unittest.mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import NIGHTLY, StartupError
from harness import QUEUED, TESTS, check, expect, main, program, until

PIXEL = "R0lGODlhAQABAIAAAP8AAAAAACwAAAAAAQABAAACAkQBADs="


def writer(box, name, stores=True, **settings):
    defaults = {"host": box.folder / "out", "outputPattern": name, "template": "${message.rawData}"}
    return box.channel(
        name,
        destination=("Document Writer", "DocumentDispatcher", defaults | settings),
        settings={"storeAttachments": stores},
    )


def write(box, name, html, status="SENT"):
    """Returns the destination's response as text."""
    box.send(name, html.encode())
    result = box.engine.messages(name)[-1]["connectorMessages"][-1]
    assert result["status"] == status, (html[:200], result["content"]["response"])
    return str(result["content"]["response"])


def run(box, name, *arguments):
    return subprocess.run(
        [program(name), *arguments], cwd=box.folder / "out", capture_output=True, errors="replace"
    ).stdout


@check
def pdf_keeps_all_text(box):
    box.serve(writer(box, "pdf", pageWidth=210, pageHeight=297, pageUnit="MM"))
    rows = "".join(f"<tr><td>row{i}</td><td>x</td></tr>" for i in range(150))
    write(
        box,
        "pdf",
        "<html><head><title/></head><body><h1>Zoë Ω</h1><p><![CDATA[CRP <5 & rising]]></p>"
        f'<p style="display: none">internal</p><table border="1">{rows}</table></body></html>',
    )
    text = run(box, "pdftotext", "-layout", "pdf", "-")
    assert (
        "Zoë Ω CRP <5 & rising" in " ".join(text.split())
        and "internal" not in text
        and text.count("\f") > 2
    ), text
    expect(re.findall(r"row(\d+)", text), [str(i) for i in range(150)])
    assert "(A4)" in run(box, "pdfinfo", "pdf")

    write(
        box,
        "pdf",
        "<style>@page { @top-left { margin: 9in } size: letter landscape; margin: 1cm 0 }</style>"
        f'<pre style="overflow: auto">{"wide " * 60}end</pre>',
    )
    assert "792 x 612" in run(box, "pdfinfo", "pdf")
    assert "end" in run(box, "pdftotext", "pdf", "-")


@check
def reports_have_their_words_apart_and_in_order(box):
    box.serve(writer(box, "pdf", pageWidth=105, pageHeight=148, pageUnit="MM"))
    reports = (TESTS / "interop/data/reports.txt").read_text().split("\n=== ")[1:]
    expect(len(reports), 10)
    for report in reports if NIGHTLY else reports[::4]:
        name, html, words = re.fullmatch(r"(?s)(.*?)\n(.*)\n---\n(.*)", report).groups()
        write(box, "pdf", html)
        text = run(box, "pdftotext", "-layout", "pdf", "-").replace("\f", " | ")
        expect((name, text.split()), (name, words.split()))


@check
def pdf_keeps_boxes_that_are_higher_than_a_page(box):
    box.serve(writer(box, "pdf", pageWidth=105, pageHeight=148, pageUnit="MM"))
    parts = [
        '<div style="float: left">@</div>',
        '<div style="position: absolute">@</div>',
        '<div style="display: inline-block">@</div>',
        '<div style="height: 5cm">@</div>',
        "<table><thead><tr><td>@</td></tr></thead><tbody><tr><td>@</td></tr></tbody></table>",
        "<table><tbody><tr><td>@</td></tr></tbody><tfoot><tr><td>@</td></tr></tfoot></table>",
        '<table style="display: inline-table"><tr><td>@</td></tr></table>',
        '<table style="table-layout: fixed; width: 100%"><tr><td/></tr><tr><td/><td>@</td></tr></table>',
        '<div style="float: left; width: 45%">@@</div><div style="float: right; width: 45%">@</div>',
    ]
    html = "".join(f'<div style="page-break-before: always">{part}</div>' for part in parts)
    numbers = itertools.count()
    write(
        box, "pdf", re.sub("@", lambda _: "".join(f"{next(numbers)}<br/>" for _ in range(30)), html)
    )
    pages = [page.split() for page in run(box, "pdftotext", "-layout", "pdf", "-").split("\f")]
    expect(sum(pages, []), [str(number) for number in range(next(numbers))])
    assert max(map(len, pages)) < 30, "the pages were scaled down"


@check
def pdf_names_missing_packages(box):
    python = box.folder / "python"
    python.write_text('#!/bin/sh\nexec /usr/bin/python3 -S "$@"\n')  # Finds no packages.
    python.chmod(0o755)
    with unittest.mock.patch.dict(os.environ, MILLRACE_PYTHON=str(python)):
        try:
            box.serve(writer(box, "pdf"))
            assert False, "the destination started"
        except StartupError as error:
            remedy = "install weasyprint and python3-pikepdf, with python3-munkres"
            assert remedy in str(error), error


@check
def pdf_needs_its_password(box):
    box.serve(
        writer(box, "pdf", encrypt=True, password="s3cret", output="BOTH"),
        writer(box, "unset", encrypt=True, password="${pw}"),
    )
    write(box, "unset", "x", "ERROR")
    assert (
        "is not set"
        in box.engine.messages("unset")[0]["connectorMessages"][-1]["errors"]["processing"]
    )
    attachment = re.search(r"ATTACH:([^}]+)", write(box, "pdf", "diagnosis")).group(1)
    expect(run(box, "pdftotext", "pdf", "-"), "")
    expect(run(box, "pdftotext", "-upw", "s3cret", "pdf", "-").strip(), "diagnosis")
    assert "AES-256" in run(box, "pdfinfo", "-upw", "s3cret", "pdf")
    stored = box.engine.cli(
        "attachment",
        "--data-dir",
        str(box.data),
        "--channel",
        "pdf",
        "--id",
        "1",
        "--attachment",
        attachment,
    )
    expect(base64.b64decode(stored), (box.folder / "out/pdf").read_bytes())
    try:
        box.serve(writer(box, "rtf", encrypt=True, password="s3cret", documentType="rtf"))
        assert False, "encryption was ignored"
    except StartupError as error:
        assert "cannot be encrypted" in str(error), error


@check
def rtf_keeps_structure(box):
    box.serve(writer(box, "rtf", documentType="rtf"))
    write(
        box,
        "rtf",
        '<p><b>bold</b> {\\v shown} Ω😀</p><ol><li>first</li></ol><table><tr><td rowspan="2">left</td><td>right</td></tr>'
        f'<tr><td><table><tr><td>inner</td></tr></table></td></tr></table><img src="data:image/gif;base64,{PIXEL}"/>',
    )
    html = run(box, "unrtf", "--nopict", "rtf")
    assert re.search(
        r"<b>bold.*\{\\v shown\}.*1\..*first.*<td>.*left.*<td>.*right.*<tr>.*inner", html, re.S
    ), html
    rtf = (box.folder / "out/rtf").read_text("ascii")
    assert all(
        part in rtf
        for part in (
            r"\u937?\u-10179?\u-8704?",
            r"\paperw12240\paperh15840",
            r"\pngblip",
            "89504e47",
        )
    ), rtf


@check
def rtf_names_what_it_cannot_show(box):
    box.serve(writer(box, "rtf", documentType="rtf"))
    body = '<p class="high"><span id="a">1</span><span>25</span></p>'
    for css, name in [
        ("span { padding-right: 30px }", "padding-right"),
        ("h1, p > #a { display: block }", "display"),
        ("@media print { .high:after { content: ' HIGH' } }", "content"),
        ("@page { @top-center { content: 'MRN 7' } }", "@top-center"),
        ("p { position: running(h) }", "position"),
        ("p { display: none }", "display"),
    ]:
        assert name in write(box, "rtf", f"{body}<style>{css}</style>", "ERROR"), css
    assert "margin" in write(box, "rtf", '<b style="margin: 0 1em">1</b>25', "ERROR")
    assert "between the cells" in write(box, "rtf", "<table>x<tr><td/></tr></table>", "ERROR")
    assert "an image is not" in write(box, "rtf", '<style>@import "/etc/passwd";</style>', "ERROR")
    write(
        box,
        "rtf",
        "<style>.unused { display: none } * { margin: 0 } p { padding: 1em; color: red }</style>"
        f'{body}<table><tr><td style="visibility: hidden"><b>secret</b></td><td>x</td></tr></table>',
    )
    rtf = (box.folder / "out/rtf").read_text("ascii")
    expect(("secret" in rtf, rtf.count("\\cellx"), "\\red255" in rtf), (False, 2, True))


@check
def message_cannot_load_files_or_lose_text(box):
    logo, private = box.folder / "logo.gif", box.folder / "private.gif"
    for file in logo, private:
        file.write_bytes(base64.b64decode(PIXEL))
    box.serve(
        writer(
            box,
            "pdf",
            template=f'<img src="{logo}"/>${{message.rawData}}',
            sendFirst=True,
            **QUEUED,
        ),
        writer(box, "unstored", stores=False, output="ATTACHMENT"),
    )
    for html in [
        f'<img src="{private}"/>',
        '<IMG SRC="http://127.0.0.1:1/"/>',
        f'<link rel="stylesheet" href="{private}"/>',
        f'<style>@import "{private}";</style>',
        f'<table background="{private}"><tr><td>x</td></tr></table>',
        f"<p style=\"background-image: url('{private}')\">x</p>",
        '<img src="data:image/png;base64,AAAA"/>',
        "<b>CRP <5</b>",
        '<img src="data:image/svg+xml,%3Csvg xmlns=%22http://www.w3.org/2000/svg%22/%3E"/>',
        f'<a rel="attachment" href="{private}">x</a>',
        '<embed src="private.gif"/>',
        "&#x3134A;",
        '<input value="5"/>',
    ]:
        write(box, "pdf", html, "ERROR")
    assert not (box.folder / "out").exists()
    write(box, "pdf", "CRP <5")
    assert "CRP <5" in run(box, "pdftotext", "pdf", "-")
    assert " image " in run(box, "pdfimages", "-list", "pdf")
    assert "does not store attachments" in write(box, "unstored", "x", "ERROR")


@check
def blank_output_still_checks_the_file_name(box):
    box.serve(writer(box, "pdf", output="", outputPattern="${message.rawData}"))
    box.send("pdf", b"../escaped")
    box.wait_for("pdf", error=1)


@check
def halt_ends_rendering(box):
    # This renderer passes the check at the start, but never finishes a document.
    python, started = box.folder / "python", box.folder / "pid"
    python.write_text(f'#!/bin/sh\n[ "$(cat)" ] || exit 0\necho $$ > {started}\nexec sleep 600\n')
    python.chmod(0o755)
    with unittest.mock.patch.dict(os.environ, MILLRACE_PYTHON=str(python)):
        box.serve(writer(box, "pdf", **QUEUED))
    box.send("pdf", b"x")
    process = until(lambda: started.exists() and started.read_text().strip(), "the renderer")
    box.engine.cli("halt", "--data-dir", str(box.data), "--channel", "pdf")
    until(lambda: not os.path.exists(f"/proc/{process}"), "the renderer to end")
    python.write_text('#!/bin/sh\nexec /usr/bin/python3 "$@"\n')
    box.engine.cli("start", "--data-dir", str(box.data), "--channel", "pdf")
    box.wait_for("pdf", sent=1, error=0, queued=0)


@check
def tests_the_directory(box):
    box.serve(writer(box, "good"), writer(box, "bad", host="/dev/null/out"))
    codes = [
        subprocess.run(
            [
                box.binary,
                "connector-action",
                "--data-dir",
                box.data,
                "--channel",
                name,
                "--connector",
                "1",
                "test-write",
            ],
            capture_output=True,
        ).returncode
        for name in ("good", "bad")
    ]
    expect(codes, [0, 1])


if __name__ == "__main__":
    sys.exit(main(__doc__))
