#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the results of `bench.py --json` as an SVG bar chart of messages/s.

bench_chart.py RESULTS.json CHART.svg [--title TEXT]
"""

import argparse
import html
import json
import pathlib

WIDTH, LEFT, LONGEST, TOP, BAR = 640, 200, 380, 62, 14
COLORS = "#1f6feb", "#a8b1bb", "#57606a"
TITLES = {"adt": "ADT of 1 KB", "oru": "ORU of 100 KB", "queued": "ADT of 1 KB through a queue"}


def text(x, y, content, attributes=""):
    return f'<text x="{x:.0f}" y="{y}"{attributes}>{html.escape(content)}</text>'


def box(x, y, width, height, color):
    return f'<rect x="{x}" y="{y}" width="{width:.1f}" height="{height}" fill="{color}"/>'


def modes_chart(results, title):
    series = {"millrace": "Millrace"}
    if results["oie_version"]:
        series["oie"] = "OIE " + results["oie_version"]
    rows = [
        (
            cell["mode"].capitalize(),
            f"{cell['connections']} connection" + "s" * (cell["connections"] != 1),
            [cell[key]["msg/s"] for key in series],
        )
        for cell in results["cells"]
    ]
    return chart(title or "Messages per second, " + TITLES[results["workload"]], series, rows)


def chart(title, series, rows):
    """Each row has a group, a label and one rate for each of the series."""
    bold = ' font-weight="600"'
    scale = LONGEST / max(rate for _, _, rates in rows for rate in rates)
    parts = [f"<title>{html.escape(title)}</title>", text(16, 26, title, bold + ' font-size="15"')]
    for i, (name, color) in enumerate(zip(series.values(), COLORS)):
        parts += [box(LEFT + 90 * i, 38, 10, 10, color), text(LEFT + 90 * i + 15, 47, name)]
    y, previous = TOP, None
    for group, label, rates in rows:
        y += 10 if previous not in (None, group) else 0
        middle = y + BAR * len(series) // 2 + 4
        if group != previous:
            previous = group
            parts.append(text(16, middle, group, bold))
        parts.append(text(LEFT - 8, middle, label, ' text-anchor="end" fill="#57606a"'))
        for rate, color in zip(rates, COLORS):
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
    svg = modes_chart(json.loads(args.results.read_text()), args.title)
    args.chart.write_text(svg, encoding="utf-8")


if __name__ == "__main__":
    main()
