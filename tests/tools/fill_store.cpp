// SPDX-License-Identifier: GPL-3.0-or-later
// Fills a channel with synthetic messages. The workspace must not be in use.
//
// fill_store --data-dir DIR --channel ID --count N [--mode development]
// [--state processed|received|queued] [--bytes 1000] [--destinations 2] [--days 30]

#include "engine/base/literals.h"
#include "engine/store/sql_message_store.h"
#include "tests/support/store_filler.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDateTime>
#include <QDir>

#include <cstdio>

using namespace millrace;

namespace {

int failed(const QString &reason)
{
    std::fprintf(stderr, "fill_store: %s\n", qPrintable(reason));
    return 1;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOptions(
        {{u"data-dir"_s, u"the workspace"_s, u"folder"_s},
         {u"channel"_s, u"the channel's id"_s, u"id"_s},
         {u"count"_s, u"number of messages"_s, u"n"_s},
         {u"mode"_s, u"storage mode"_s, u"mode"_s, u"development"_s},
         {u"state"_s, u"processed, received or queued"_s, u"state"_s, u"processed"_s},
         {u"bytes"_s, u"of each raw content"_s, u"n"_s, u"1000"_s},
         {u"destinations"_s, u"of each message"_s, u"n"_s, u"2"_s},
         {u"days"_s, u"the newest is of now, the oldest of so many days ago"_s, u"n"_s, u"30"_s}});
    parser.process(app);
    static const std::map<QString, FillPlan::State> states{
        {u"processed"_s, FillPlan::State::Processed},
        {u"received"_s, FillPlan::State::Received},
        {u"queued"_s, FillPlan::State::Queued}};
    const auto mode = storageModeFromName(parser.value(u"mode"_s).toUpper());
    const auto state = states.find(parser.value(u"state"_s));
    FillPlan plan;
    plan.channelId = parser.value(u"channel"_s);
    plan.count = parser.value(u"count"_s).toLongLong();
    if (!mode || state == states.end() || plan.channelId.isEmpty() || plan.count <= 0
        || !parser.isSet(u"data-dir"_s))
        parser.showHelp(2);
    plan.mode = *mode;
    plan.state = state->second;
    plan.rawBytes = parser.value(u"bytes"_s).toLongLong();
    plan.destinations = parser.value(u"destinations"_s).toInt();
    plan.to = QDateTime::currentMSecsSinceEpoch();
    plan.from = plan.to - parser.value(u"days"_s).toLongLong() * 86'400'000;

    const auto opened = SqlMessageStore::open(
        {QDir(parser.value(u"data-dir"_s)).filePath(u"millrace.db"_s), DatabaseAccess::ReadWrite});
    if (!opened)
        return failed(opened.error().message);
    // The channel's custom metadata columns come with its deployment.
    if (const Result<void> open = (*opened)->openChannel(plan.channelId, {}); !open)
        return failed(open.error().message);
    const Result<void> filled = fillStore(**opened, plan, [&plan](qint64 done) {
        std::fprintf(stderr, "\r%lld of %lld", static_cast<long long>(done),
                     static_cast<long long>(plan.count));
    });
    std::fprintf(stderr, "\n");
    return filled ? 0 : failed(filled.error().message);
}
