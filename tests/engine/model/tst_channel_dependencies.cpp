// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the deploy and stop order of dependent channels.
#include "engine/base/literals.h"
#include "engine/model/config/channel_dependencies.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_channel_dependencies {

using namespace millrace;

namespace {

// "a>b c>b": a needs b, c needs b.
ChannelDependencies dependenciesOf(const QString &text)
{
    ChannelDependencies all;
    for (const QString &edge : text.split(QLatin1Char(' '), Qt::SkipEmptyParts))
        all.add(edge.section(QLatin1Char('>'), 0, 0), edge.section(QLatin1Char('>'), 1, 1));
    return all;
}

QString joined(const std::vector<ChannelId> &ids)
{
    return QStringList(ids.begin(), ids.end()).join(QLatin1Char(' '));
}

QString joined(const std::set<ChannelId> &ids)
{
    return QStringList(ids.begin(), ids.end()).join(QLatin1Char(' '));
}

// "unordered | tier | tier"
QString planText(const ChannelDependencies::Plan &plan)
{
    QStringList parts{joined(plan.unordered)};
    for (const auto &tier : plan.tiers)
        parts << joined(tier);
    return parts.join(u" | "_s);
}

} // namespace

class tst_ChannelDependencies : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // As it would be with the channel in place of the one with its id.
    void namesACircle()
    {
        const auto channel = [](const char *id, QStringList needs) {
            ChannelConfig config;
            config.id = QString::fromLatin1(id);
            config.name = config.id.toUpper();
            for (const QString &need : needs)
                config.dependencyIds.push_back(need);
            return config;
        };
        const auto saved = [](const ChannelConfig &config) {
            return std::make_shared<const ChannelConfig>(config);
        };
        const std::vector others{saved(channel("a", {u"b"_s})), saved(channel("b", {u"c"_s})),
                                 saved(channel("c", {u"b"_s}))};
        QCOMPARE(describeDependencyCycle(channel("c", {}), others), QString());
        QCOMPARE(describeDependencyCycle(channel("c", {u"a"_s}), others),
                 u"A \u2192 B \u2192 C \u2192 A"_s);
        ChannelConfig needed = channel("c", {});
        needed.dependentIds = {u"c"_s};
        QCOMPARE(describeDependencyCycle(needed, others), u"C \u2192 C"_s);
        QCOMPARE(describeDependencyCycle(channel("d", {u"gone"_s}), {}), QString());
    }

    void plans_data()
    {
        QTest::addColumn<QString>("edges");
        QTest::addColumn<QString>("asked");
        QTest::addColumn<QString>("up");
        QTest::addColumn<QString>("down");
        const auto row = [](const char *name, const char *edges, const char *asked, const char *up,
                            const char *down) {
            QTest::newRow(name) << QString::fromLatin1(edges) << QString::fromLatin1(asked)
                                << QString::fromLatin1(up) << QString::fromLatin1(down);
        };
        row("none", "", "a b", "a b", "a b");
        row("pair", "a>b", "a b c", "c | b | a", "c | a | b");
        row("line", "a>b b>c", "a b c", " | c | b | a", " | a | b | c");
        row("diamond", "a>b a>c b>d c>d", "a b c d", " | d | b c | a", " | a | b c | d");
        row("only those asked for", "a>b b>c", "b c", " | c | b", " | b | c");
        row("what lies between counts", "a>b b>c", "a c", " | c | a", " | a | c");
        row("one of a line alone", "a>b b>c", "b", "b", "b");
        row("a long and a short way", "a>b b>c a>c", "a b c", " | c | b | a", " | a | b | c");
        row("two families", "a>b c>d", "a b c d", " | b d | a c", " | a c | b d");
        row("a dependency that is not there", "a>gone", "a b", "a b", "a b");
        row("a circle ends too", "a>b b>a c>a", "a b c", " | a b c", " | a b c");
    }
    void plans()
    {
        QFETCH(QString, edges);
        QFETCH(QString, asked);
        const QStringList ids = asked.split(QLatin1Char(' '));
        const ChannelDependencies all = dependenciesOf(edges);
        QTEST(planText(all.plan({ids.begin(), ids.end()},
                                ChannelDependencies::Order::DependenciesFirst)),
              "up");
        QTEST(planText(
                  all.plan({ids.begin(), ids.end()}, ChannelDependencies::Order::DependentsFirst)),
              "down");
    }

    void cycles_data()
    {
        QTest::addColumn<QString>("edges");
        QTest::addColumn<QString>("cycle");
        QTest::newRow("none") << u"a>b a>c b>d c>d"_s << QString();
        QTest::newRow("itself") << u"a>a"_s << u"a a"_s;
        QTest::newRow("two") << u"a>b b>a"_s << u"a b a"_s;
        QTest::newRow("behind a line") << u"a>b b>c c>d d>b"_s << u"b c d b"_s;
    }
    void cycles()
    {
        QFETCH(QString, edges);
        QTEST(joined(dependenciesOf(edges).cycle()), "cycle");
    }

    void relatives()
    {
        const ChannelDependencies all = dependenciesOf(u"a>b b>c x>c"_s);
        QCOMPARE(joined(all.dependenciesOf(u"a"_s)), u"b c"_s);
        QCOMPARE(joined(all.dependentsOf(u"c"_s)), u"a b x"_s);
        QCOMPARE(joined(all.dependentsOf(u"a"_s)), QString());
    }
};

MILLRACE_TEST(tst_ChannelDependencies)

} // namespace tst_channel_dependencies

#include "tst_channel_dependencies.moc"
