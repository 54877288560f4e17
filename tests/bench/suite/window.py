# SPDX-License-Identifier: GPL-3.0-or-later
"""Times a task in the window, through the program bench_window_task."""

import json
import os

from session import socket_path


def time_window(scene, *task):
    """Returns the task's count. The window is attached if the scene's engine is running."""
    command = [scene.options.window, "--data-dir", scene.data, "--settings", scene.folder / "ui"]
    if scene.engine:
        command += ["--socket", socket_path(scene.data)]
    environment = {"QT_QPA_PLATFORM": "offscreen"} | dict(os.environ)
    with scene.timed() as figures:
        result = json.loads(scene.execute([*command, *task], env=environment))
        figures["seconds"] = result["seconds"]
        figures["cpu"] = result["cpu"]  # Without what the program did before and after the task.
    return result["count"]
