// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/progress_line.h"

#include "app/cli/output/terminal.h"
#include "engine/base/stoppable_sleep.h"

#include <algorithm>
#include <cstdio>
#include <unistd.h>

namespace millrace::commands {

namespace {

bool canShowProgress()
{
    const pid_t foreground = ::tcgetpgrp(STDERR_FILENO);
    const bool isBackgroundJob = foreground > 0 && foreground != ::getpgrp();
    return ::isatty(STDERR_FILENO) && qgetenv("TERM") != "dumb" && !isBackgroundJob;
}

// Leaves the cursor at the start of the line, so that a warning overwrites the progress.
void replaceTerminalLine(const QByteArray &text)
{
    // A line that wraps could not be erased.
    const QByteArray bytes = "\r\x1b[K" + text.left(terminalColumns(STDERR_FILENO) - 1) + '\r';
    std::fputs(bytes.constData(), stderr);
}

} // namespace

ProgressLine::ProgressLine(QByteArray label) : m_label(std::move(label))
{
    if (!canShowProgress())
        return;
    m_clock.start();
    draw();
    m_ticker = std::jthread([this](const std::stop_token &stop) {
        while (sleepUnlessStopped(std::chrono::milliseconds(250), stop)) {
            const std::lock_guard lock(m_mutex);
            draw();
        }
    });
}

ProgressLine::~ProgressLine()
{
    if (!isVisible())
        return;
    m_ticker.request_stop();
    m_ticker.join();
    replaceTerminalLine({});
}

void ProgressLine::setProgress(qint64 value, qint64 maximum)
{
    if (!isVisible())
        return;
    const std::lock_guard lock(m_mutex);
    m_percent = maximum > 0 ? int(std::clamp(100.0 * double(value) / double(maximum), 0.0, 100.0))
                            : -1;
    draw();
}

void ProgressLine::draw()
{
    constexpr int barWidth = 20;
    QByteArray text = m_label;
    if (m_percent >= 0) {
        text += " [" + QByteArray(m_percent * barWidth / 100, '#').leftJustified(barWidth, '.')
            + "] " + QByteArray::number(m_percent).rightJustified(3) + '%';
    }
    const qint64 seconds = m_clock.elapsed() / 1000;
    text += "  " + QByteArray::number(seconds / 60) + ':'
        + QByteArray::number(seconds % 60).rightJustified(2, '0');
    if (std::exchange(m_shown, text) != text)
        replaceTerminalLine(text);
}

} // namespace millrace::commands
