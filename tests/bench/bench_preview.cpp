// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the live preview in the transformer editor with a message of 1 KB: the time from the end
// of the typing pause to the painted result, and the longest stall of the UI thread meanwhile.
#include "tests/bench/stall_meter.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/targets.h"
#include "ui/code/script_editor.h"
#include "ui/preview/preview_session.h"
#include "ui/shell/main_window.h"

#include <algorithm>
#include <cstdio>

using namespace millrace;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

constexpr int rounds = 30;

PropertyTree benchChannel()
{
    QByteArray message = admission("Sampleson");
    for (int number = 1; message.size() < 1000; ++number)
        message += "OBX|" + QByteArray::number(number)
            + "|NM|GLU^Glucose^LN||5.4|mmol/L|3.9-5.6|N|||F\r";
    PropertyTree document = previewChannel(
        {scriptStep("Name",
                    "var name = msg['PID']['PID.5']['PID.5.1'].toString();\n"
                    "msg['PID']['PID.5']['PID.5.1'] = name.toUpperCase();\n"),
         scriptStep("Results",
                    "for each (var obx in msg['OBX'])\n"
                    "    obx['OBX.5']['OBX.5.1'] = Number(obx['OBX.5']['OBX.5.1']) * 18;\n")});
    setMessageTemplate(document, {}, TemplateSide::Inbound, message);
    return document;
}

void awaitResult(const PreviewSession &session)
{
    while (session.state() != PreviewSession::State::Current)
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QCoreApplication::processEvents(); // Paints.
    if (!session.isFresh() || !session.lastRun()->result.errors.empty())
        qFatal("The preview failed");
}

} // namespace

int main(int argc, char **argv)
{
    StallMeter meter(argc, argv);
    Workspace workspace;
    const ChannelId id = savePreviewChannel(workspace.engine(), benchChannel());
    MainWindow window(workspace.engine().services());
    window.resize(1440, 900);
    window.show();
    window.navigateTo(targetAt(u"steps"_s, id, {u"0"_s, u"transformer"_s, u"0"_s, u"3"_s}));
    PreviewSession &session = window.previews().session(id);
    awaitResult(session);

    // Starting the clock here includes the preparation of the run.
    QElapsedTimer sincePause;
    auto *pause = session.findChild<QTimer *>();
    pause->disconnect(&session);
    QObject::connect(pause, &QTimer::timeout, &session, [&] {
        sincePause.start();
        session.run();
    });
    QWidget *area = window.findChild<ScriptEditor *>(u"stepScript"_s)->focusProxy();
    std::vector<double> times;
    for (int round = 0; round < rounds; ++round) {
        meter.setPhase(u"typing"_s);
        QTest::keyClicks(area, u"$c('n', %1);"_s.arg(round));
        QTest::keyClick(area, Qt::Key_Return);
        meter.setPhase(u"run and result"_s);
        awaitResult(session);
        times.push_back(double(sincePause.nsecsElapsed()) / 1e6);
    }
    meter.setPhase({});
    std::ranges::sort(times);
    std::printf(
        "From the end of the pause to the result: least %.1f ms, median %.1f ms, most %.1f ms\n",
        times.front(), times[times.size() / 2], times.back());
    for (const auto &[phase, figures] : meter.figures())
        std::printf("Longest event during %s: %.1f ms of CPU time (%s)\n", qPrintable(phase),
                    figures.longestOwn.ownMillis, qPrintable(figures.longestOwn.what));
    return 0;
}
