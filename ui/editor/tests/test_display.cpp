// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/test_display.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/editor/review/effects/effect_text.h"

#include <QCoreApplication>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

struct TestDisplayTr
{
    Q_DECLARE_TR_FUNCTIONS(TestDisplay)
};

QString maskedUnlessStatus(const QString &part, const QString &text, PatientText shown)
{
    const bool isStatus = part.endsWith(u"/status") && statusFromName(text);
    return shown == PatientText::Masked && !isStatus ? masked(text) : text;
}

// Returns the start of a part's value, with LF line ends.
QString partText(const QString &part, const QByteArray &value, PatientText shown)
{
    constexpr qsizetype longestText = maxInlineBytes / 4; // A view shows several at once.
    QString text = QString::fromUtf8(startOfText(value, longestText));
    text.replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n');
    if (text.endsWith(u'\n'))
        text.chop(1);
    return maskedUnlessStatus(part, text, shown)
        + (value.size() > longestText ? u"…"_s : QString());
}

} // namespace

QString resultsText(const TestResults &results, const ChannelConfig &channel, PatientText shown)
{
    QStringList parts = results.keys();
    // By connector, each starting with its status.
    std::ranges::stable_sort(parts, {}, [](const QString &part) {
        const QString first = part.section(u'/', 0, 0);
        return std::tuple(first == u"source" ? QString() : first, !part.endsWith(u"/status"));
    });
    QString text;
    for (const QString &part : std::as_const(parts)) {
        if (text.size() > maxInlineBytes)
            return text + u'…';
        const QString value = partText(part, results[part], shown);
        if ((part.endsWith(u"/status") || part == u"write1/call") && !text.isEmpty())
            text += u'\n';
        text += partLabel(part, channel)
            + (value.contains(u'\n') ? u":\n  "_s + QString(value).replace(u'\n', u"\n  "_s)
                                     : u": "_s + value)
            + u'\n';
    }
    return text;
}

QTreeWidget *makeResultTable(const QString &name, const QString &title, const QStringList &columns)
{
    auto *table = new QTreeWidget;
    table->setObjectName(name);
    table->setAccessibleName(title);
    table->setHeaderLabels(columns);
    table->setFrameShape(QFrame::NoFrame);
    table->setUniformRowHeights(true);
    table->setItemDelegate(new TextDelegate(table));
    return table;
}

std::vector<MessageBar::Link> permissionLinks(QWidget *asker, const TestObstacle &obstacle,
                                              RunPermission had,
                                              const std::function<void(RunPermission)> &run)
{
    const auto runWith = [asker, run, receivers = obstacle.receivers](
                             RunPermission permission) -> std::function<void()> {
        if (!permission.recorded)
            return std::bind(run, permission);
        return [=] { whenRecordingConfirmed(asker, receivers, std::bind(run, permission)); };
    };

    std::vector<MessageBar::Link> links;
    if (obstacle.unrecorded & ~had.recorded) {
        links.push_back(
            {TestDisplayTr::tr("Record from the real systems…"),
             runWith({had.allowed, had.recorded | effectsToRecord(obstacle.unrecorded)})});
    }

    const SideEffects blocked = obstacle.blocked & ~obstacle.unrecorded;
    const std::pair<SideEffect, QString> kinds[] = {
        {SideEffect::Files, TestDisplayTr::tr("files")},
        {SideEffect::Network, TestDisplayTr::tr("the network")},
        {SideEffect::Processes, TestDisplayTr::tr("other programs")},
        {SideEffect::Jvm, TestDisplayTr::tr("unrestricted Java")},
    };

    QStringList names;
    for (const auto &[kind, name] : kinds) {
        if (blocked.testFlag(kind))
            names += name;
    }

    if (!names.isEmpty()) {
        links.push_back({TestDisplayTr::tr("Run once with access to %1").arg(names.join(u", "_s)),
                         runWith({had.allowed | blocked, had.recorded})});
    }
    return links;
}

QString obstacleText(const TestObstacle &obstacle, PatientText shown)
{
    return shown == PatientText::Masked && obstacle.blocked ? masked(obstacle.text) : obstacle.text;
}

} // namespace millrace::ui
