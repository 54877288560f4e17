# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows the results on the terminal, and in the documents.

A document marks a place with the lines `<!-- bench: NAME -->` and `<!-- /bench -->`.
"""

import re
import statistics

from driver import TESTS

DOCUMENTS = "README.md", "docs/reference/performance.md"
MARKED = re.compile(r"(<!-- bench: (\w+) -->\n).*?(<!-- /bench -->)", re.S)
SIZES = "usual", "large"
AIM = 2  # times OIE's speed; ratios below it are bold
HEADLINES = "relay", "files", "document"
TERMINAL_HEAD = (
    f"{'':17}{'usual size':^24}{'ten times':^24}{'growth':^18}{'times OIE':^28}\n{'':17}"
    + 2 * f"{'ms':>9}{'CPU ms':>9}{'MB':>6}"
    + f"{'time':>6}{'CPU':>6}{'MB':>6}"
    + "".join(f"{name:>7}" for name in ("usual", "large", "CPU", "CPU"))
)


def growth(row, figure):
    return row["millrace"]["large"][figure] / row["millrace"]["usual"][figure]


def ratios(row, figure="seconds"):
    """Returns OIE's figure divided by Millrace's, at each size."""
    if "oie" not in row:
        return []
    return [row["oie"][size][figure] / row["millrace"][size][figure] for size in SIZES]


def terminal_line(name, row):
    sizes = "".join(
        f"{1e3 * each['seconds']:9.1f}{1e3 * each['cpu']:9.1f}{each['peak']:6.0f}"
        for each in (row["millrace"][size] for size in SIZES)
    )
    grown = "".join(f"{growth(row, figure):6.1f}" for figure in ("seconds", "cpu", "peak"))
    compared = "".join(f"{ratio:7.1f}" for ratio in ratios(row) + ratios(row, "cpu"))
    return f"{name:17}{sizes}{grown}{compared}"


def idiom_ratios(idioms):
    """Returns OIE's time divided by Millrace's, lowest first. A text in place of one is an error."""
    timed = {
        name: times["oie"] / times["millrace"]
        for name, times in idioms.items()
        if "oie" in times and not isinstance(times["oie"], str)
    }
    return dict(sorted(timed.items(), key=lambda item: item[1]))


def idiom_lines(idioms):
    compared = idiom_ratios(idioms)
    return "\n".join(
        f"{name:32}{times['millrace']:9.2f} µs"
        + (f"{compared[name]:7.2f}" if name in compared else "")
        for name, times in idioms.items()
    )


def milliseconds(seconds):
    return f"{1e3 * seconds:,.{1 if seconds < 0.01 else 0}f}"


def ratio_text(ratio):
    text = f"{ratio:.{2 if ratio < 1 else 1 if ratio < 100 else 0}f}"
    return text if ratio >= AIM else f"**{text}**"


def markdown(head, lines, text_columns):
    rule = ["---"] * text_columns + ["---:"] * (len(head) - text_columns)
    return "".join(f"| {' | '.join(cells)} |\n" for cells in (head, rule, *lines))


def rows_table(rows, table):
    def cells(name, row):
        usual = row["millrace"]["usual"]
        return (
            f"`{name}`",
            row["title"],
            row["size"],
            milliseconds(usual["seconds"]),
            milliseconds(usual["cpu"]),
            f"{usual['peak']:,.0f}",
            ", ".join(f"{growth(row, figure):.1f}" for figure in ("seconds", "cpu", "peak")),
            ", ".join(map(ratio_text, ratios(row))),
        )

    head = "Row", "Work", "Usual size", "ms", "CPU ms", "MB", "Growth", "Times OIE"
    return markdown(head, [cells(*row) for row in rows.items() if row[1]["table"] == table], 3)


def idioms_text(results):
    compared = idiom_ratios(results["idioms"])
    slower = sum(ratio < 1 for ratio in compared.values())
    lines = [
        (name, f"{results['idioms'][name]['millrace']:,.1f}", ratio_text(ratio))
        for name, ratio in list(compared.items())[:5]
    ]
    return (
        f"By their geometric mean, {len(compared)} idioms have "
        f"{ratio_text(statistics.geometric_mean(compared.values()))} times OIE's speed, and "
        f"{slower} are slower than there. The lowest ratios are:\n\n"
    ) + markdown(("Idiom", "µs", "Times OIE"), lines, 1)


def compiling_share(rows):
    """Returns the part of OIE's measured CPU time that its JVM has spent on compiling."""
    runs = [run for row in rows.values() for run in row.get("oie", {}).values()]
    return sum(run["compiling"] for run in runs) / sum(run["cpu"] for run in runs)


def warmth_text(results):
    share = compiling_share(results["rows"])
    return f"While OIE was timed, its JVM still spent {share:.0%} of its CPU time on compiling.\n"


def machine_text(results):
    run = results["run"]
    return (
        f"Millrace {run['version']} on SQLite and OIE {run['oie']} on its embedded Derby took turns "
        f"on {run['cores']} cores of an {run['processor']}.\n"
    )


def headlines(results):
    """A few channels, and the row with the lowest ratio."""
    rows = {name: row for name, row in results["rows"].items() if "oie" in row}
    worst = min(rows, key=lambda name: min(ratios(rows[name])))
    lines = [
        (
            rows[name]["title"] + " (the lowest ratio)" * (name == worst),
            rows[name]["size"],
            milliseconds(rows[name]["millrace"]["usual"]["seconds"]),
            ratio_text(ratios(rows[name])[0]),
            ratio_text(ratios(rows[name])[1]),
        )
        for name in dict.fromkeys((*HEADLINES, worst))
    ]
    head = "Work", "Size", "ms", "Times OIE's speed", "At ten times the size"
    return machine_text(results) + "\n" + markdown(head, lines, 2)


def write_docs(results):
    texts = {
        "machine": machine_text,
        "headline": headlines,
        "idioms": idioms_text,
        "warmth": warmth_text,
    }

    def filled(found):
        name = found[2]
        text = texts[name](results) if name in texts else rows_table(results["rows"], name)
        return f"{found[1]}\n{text}\n{found[3]}"

    for name in DOCUMENTS:
        file = TESTS.parent / name
        file.write_text(MARKED.sub(filled, file.read_text()))
