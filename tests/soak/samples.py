# SPDX-License-Identifier: GPL-3.0-or-later
"""The sampled figures: how they are taken, judged and drawn."""

import contextlib
import os
import pathlib
import statistics

from bench_chart import COLORS, box, text
from driver import usage

MAX_GROWTH = 1.1  # of the last third over the middle one
WIDTH, HEIGHT, MARGIN = 250, 70, 44  # of a panel


def resources(name, process):
    used, sockets = usage(process), 0
    for descriptor in pathlib.Path(f"/proc/{process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            sockets += os.readlink(descriptor).startswith("socket:")
    return {
        f"{name} memory, MB": used["rss_kib"] / 1024,
        f"{name} descriptors": used["descriptors"],
        f"{name} threads": used["threads"],
        f"{name} sockets": sockets,
    }


def folder_bytes(folder):
    total = 0
    for parent, _, names in os.walk(folder):
        for name in names:
            with contextlib.suppress(FileNotFoundError):
                total += os.lstat(os.path.join(parent, name)).st_size
    return total


def take_median_ms(peers):
    """Empties the peers' `delays`. Returns their median, or None if there were none."""
    delays = [each.delays.popleft() for each in peers for _ in range(len(each.delays))]
    return 1000 * statistics.median(delays) if delays else None


class Series:
    """One figure of all samples. `thirds` are its levels; that of a third without values is None."""

    def __init__(self, name, samples, seconds):
        self.name, self.seconds, self.is_latency = name, seconds, name.endswith(", ms")
        self.points = [(each["seconds"], each[name]) for each in samples if each[name] is not None]
        # A mean counts every sample. That of a latency would only measure the planned outages.
        level = statistics.median if self.is_latency else statistics.fmean
        parts = [[value for at, value in self.points if 3 * at // seconds == n] for n in range(3)]
        self.thirds = [level(part) if part else None for part in parts]

    def holds(self):
        return None not in self.thirds and self.thirds[2] <= MAX_GROWTH * self.thirds[1]

    def __str__(self):
        levels = ", ".join("none" if each is None else f"{each:.2f}" for each in self.thirds)
        return f"{self.name}: {levels} in the thirds"

    def draw(self, left, top):
        """Returns the SVG elements of a panel. Its scale starts at 0."""
        levels = [(n, each) for n, each in enumerate(self.thirds) if each is not None]
        highest = max([value for _, value in self.points], default=0) or 1
        if self.is_latency and levels:
            highest = min(highest, 4 * max(each for _, each in levels))

        def line(points, color):
            places = " ".join(
                f"{left + WIDTH * min(at / self.seconds, 1):.1f},{top + HEIGHT * (1 - min(value / highest, 1)):.0f}"
                for at, value in points
            )
            return f'<polyline points="{places}" fill="none" stroke="{color}"/>'

        third, right = self.seconds / 3, ' text-anchor="end" font-size="10"'
        return [
            box(left, top, WIDTH, HEIGHT, "#f6f8fa"),
            text(left, top - 6, self.name),
            text(left - 4, top + 8, f"{highest:,.0f}", right),
            text(left - 4, top + HEIGHT, "0", right),
            text(left + WIDTH, top + HEIGHT + 11, f"{self.seconds / 60:g} min", right),
            line(self.points, COLORS[1]),
            *(line([(n * third, y), ((n + 1) * third, y)], COLORS[0]) for n, y in levels),
        ]


def per_message(name, samples, seconds):
    """Returns the Series of a count whose level in each third is its sum over that of the messages.

    The messages of a single second would be a poor divisor, since there are none during a redeploy.
    """
    rates = Series("messages", samples, seconds).thirds
    label, divided = f"{name} per message", []
    for each in samples:
        rate = rates[min(int(3 * each["seconds"] // seconds), 2)]
        divided.append({"seconds": each["seconds"], label: each[name] / rate if rate else None})
    return Series(label, divided, seconds)


def plot(title, series):
    """Returns an SVG image with a panel for each Series, two in a row."""
    across, down = WIDTH + MARGIN + 16, HEIGHT + 36
    width, height = 2 * across, 50 + down * ((len(series) + 1) // 2)
    parts = [box(0, 0, width, height, "#fff"), text(16, 26, title, ' font-weight="600"')]
    for n, each in enumerate(series):
        parts += each.draw(MARGIN + across * (n % 2), 60 + down * (n // 2))
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}"'
        ' role="img" font-family="Helvetica, Arial, sans-serif" font-size="12" fill="#1f2328">\n'
        + "\n".join([*parts, "</svg>\n"])
    )
