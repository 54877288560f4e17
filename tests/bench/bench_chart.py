#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the results of `bench.py --json` as an SVG bar chart: messages/s of Millrace and, if measured, OIE.

bench_chart.py RESULTS.json CHART.svg [--title TEXT]
"""
import argparse
import html
import json
import pathlib

WIDTH, LEFT, LONGEST, TOP, BAR = 640, 200, 380, 62, 14
TITLES = {"adt": "ADT of 1 KB", "oru": "ORU of 100 KB", "queued": "ADT of 1 KB through a queue"}


def text(x, y, content, attributes=""):
    return f'<text x="{x:.0f}" y="{y}"{attributes}>{html.escape(content)}</text>'


def box(x, y, width, height, color):
    return f'<rect x="{x}" y="{y}" width="{width:.1f}" height="{height}" fill="{color}"/>'


def chart(results, title=None):
    cells, bold = results["cells"], ' font-weight="600"'
    series = [("millrace", "Millrace", "#1f6feb")]
    if results["oie_version"]:
        series.append(("oie", "OIE " + results["oie_version"], "#a8b1bb"))
    title = title or "Messages per second, " + TITLES[results["workload"]]
    scale = LONGEST / max(cell[key]["msg/s"] for cell in cells for key, _, _ in series)
    parts = [f"<title>{html.escape(title)}</title>", text(16, 26, title, bold + ' font-size="15"')]
    for i, (_, name, color) in enumerate(series):
        parts += [box(LEFT + 90 * i, 38, 10, 10, color), text(LEFT + 90 * i + 15, 47, name)]
    y, mode = TOP, None
    for cell in cells:
        y += 10 if mode not in (None, cell["mode"]) else 0
        middle = y + BAR * len(series) // 2 + 4
        if cell["mode"] != mode:
            mode = cell["mode"]
            parts.append(text(16, middle, mode.capitalize(), bold))
        connections = f"{cell['connections']} connection" + "s" * (cell["connections"] != 1)
        parts.append(text(LEFT - 8, middle, connections, ' text-anchor="end" fill="#57606a"'))
        for key, _, color in series:
            rate = cell[key]["msg/s"]
            parts += [
                box(LEFT, y, max(1, rate * scale), BAR - 1, color),
                text(LEFT + rate * scale + 5, y + BAR - 3, f"{rate:,.{int(rate < 10)}f}"),
            ]
            y += BAR
        y += 6
    return "\n".join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{y + 10}" viewBox="0 0 {WIDTH} {y + 10}"'
            ' role="img" font-family="Helvetica, Arial, sans-serif" font-size="12" fill="#1f2328">',
            parts[0],
            box(0, 0, WIDTH, y + 10, "#fff"),
            *parts[1:],
            "</svg>\n",
        ]
    )


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("results", type=pathlib.Path)
    parser.add_argument("chart", type=pathlib.Path)
    parser.add_argument("--title")
    args = parser.parse_args()
    args.chart.write_text(chart(json.loads(args.results.read_text()), args.title), encoding="utf-8")


if __name__ == "__main__":
    main()
