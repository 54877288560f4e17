// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the live preview in the transformer editor with a message of 1 KB: the time from the end
// of the typing pause to the painted result, and the longest stall of the UI thread meanwhile.
// Rounds with and without 20 further samples alternate, so that a busy machine affects both alike.
#include "tests/bench/stall_meter.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/targets.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/shell/main_window.h"

#include <algorithm>
#include <cstdio>

using namespace millrace;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

constexpr int rounds = 120;
constexpr int otherSamples = 20;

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

// Returns once the samples have run.
void useSamples(PreviewSession &session, const QStringList &files)
{
    setSampleFiles(session.channelId(), files);
    SampleSet &set = session.samples();
    set.reload();
    while (std::ssize(set.entries()) != files.size() + 1
           || std::ranges::count(set.entries(), true, &SampleEntry::isCurrent) < files.size() / 2)
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

double report(const char *title, std::vector<double> times)
{
    std::ranges::sort(times);
    const double median = times[times.size() / 2];
    std::printf("From the end of the pause to the result, %s: least %.1f ms, median %.1f ms, most "
                "%.1f ms\n",
                title, times.front(), median, times.back());
    return median;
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
    session.setSample({});
    QStringList files;
    for (int number = 0; number < otherSamples; ++number)
        files << workspace.file(
            u"%1.hl7"_s.arg(number),
            window.previews().editedChannel(id).source.transformer.inboundTemplate);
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
    std::vector<double> alone;
    std::vector<double> inSet;
    for (int round = 0; round < rounds; ++round) {
        const bool hasOthers = round % 2 == 1;
        meter.setPhase(u"other samples"_s);
        useSamples(session, hasOthers ? files : QStringList());
        meter.setPhase(u"typing"_s);
        QTest::keyClicks(area, u"$c('n', %1);"_s.arg(round));
        QTest::keyClick(area, Qt::Key_Return);
        meter.setPhase(u"run and result"_s);
        awaitResult(session);
        (hasOthers ? inSet : alone).push_back(double(sincePause.nsecsElapsed()) / 1e6);
    }
    meter.setPhase({});
    const double base = report("alone", alone);
    std::printf("%d samples delay the shown one by %.1f%%\n", otherSamples,
                100 * (report("in a set", inSet) / base - 1));
    for (const auto &[phase, figures] : meter.figures())
        std::printf("Longest event during %s: %.1f ms of CPU time (%s)\n", qPrintable(phase),
                    figures.longestOwn.ownMillis, qPrintable(figures.longestOwn.what));
    return 0;
}
