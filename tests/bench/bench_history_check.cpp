// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the check against history with the same channel running in Disabled mode, which gets
// its messages from one MLLP connection. Prints the median of several alternating rounds.
//
// bench_history_check [MESSAGES [ROUNDS]]

#include "tests/engine/testing/lab_workspace.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <cstdio>

using namespace millrace;
using namespace millrace::test;

namespace {

const QByteArray benchStep =
    "channelMap.put('mrn', msg['PID']['PID.3']['PID.3.1'].toString());"
    "msg['PID']['PID.5']['PID.5.1'] = msg['PID']['PID.5']['PID.5.1'].toString().toUpperCase();"
    "for each (var obx in msg.OBX) obx['OBX.11']['OBX.11.1'] = 'F';";

// The destination does nothing, so that only the engine is measured.
ChannelConfig benchChannel(const LabWorkspace &lab, const QByteArray &script,
                           const QByteArray &mode)
{
    PropertyTree document = lab.channel(script, {{"properties/messageStorageMode", mode}}).document;
    *document.find("destinationConnectors") = *authoring::channelFrom(
                                                   authoring::channelRecipe(u"mllp"_s), {})
                                                   .find("destinationConnectors");
    return need(authoring::readChannel(document));
}

// About 1 KB.
QByteArray benchMessage(int number)
{
    return LabWorkspace::message(number)
        + QByteArray("OBX|3|NM|3141-9^Body weight^LN||63.4|kg|50-90|N|||P|||20200102\r")
              .repeated(14);
}

double receiveRate(const LabWorkspace &lab, int count)
{
    MllpClient client(lab.port());
    QElapsedTimer timer;
    timer.start();
    for (int number = 0; number < count; ++number) {
        if (!client.ask(benchMessage(number)).value_or(QByteArray()).contains("MSA|AA"))
            qFatal("a message was not accepted");
    }
    return count * 1e9 / double(timer.nsecsElapsed());
}

double checkRate(LabWorkspace &lab, const QByteArray &script, int count, int changed)
{
    const HistoryCheckRequest request{{benchChannel(lab, script, "DEVELOPMENT")}, count};
    QElapsedTimer timer;
    timer.start();
    const HistoryCheckReport report = need(lab.tests().checkHistory(request).result());
    if (report.checked != count || report.changed != changed)
        qFatal("%lld checked, %lld changed", report.checked, report.changed);
    return count * 1e9 / double(timer.nsecsElapsed());
}

double median(std::vector<double> values)
{
    std::ranges::sort(values);
    return values[values.size() / 2];
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const int count = argc > 1 ? std::max(1, std::atoi(argv[1])) : 5000;
    const int rounds = argc > 2 ? std::max(1, std::atoi(argv[2])) : 5;
    LabWorkspace lab;
    lab.deploy(benchChannel(lab, benchStep, "DEVELOPMENT"));
    receiveRate(lab, count);
    lab.deploy(benchChannel(lab, benchStep, "DISABLED"));
    std::vector<double> disabled;
    std::vector<double> unchanged;
    std::vector<double> changed;
    for (int round = 0; round < rounds; ++round) {
        disabled.push_back(receiveRate(lab, count));
        unchanged.push_back(checkRate(lab, benchStep, count, 0));
        changed.push_back(
            checkRate(lab, QByteArray(benchStep).replace("Upper", "Lower"), count, count));
    }
    const double base = median(disabled);
    std::printf("Disabled mode           %8.0f messages/s\n", base);
    std::printf("Check, no differences   %8.0f messages/s, ratio %.2f\n", median(unchanged),
                median(unchanged) / base);
    std::printf("Check, all differ       %8.0f messages/s, ratio %.2f\n", median(changed),
                median(changed) / base);
    return 0;
}
