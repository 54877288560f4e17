// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/long_routes.h"
#include "tests/support/test_main.h"

namespace tst_long_routes {

using namespace millrace::site;

constexpr size_t channelCount = 200;

// Each channel routes to the next one.
SiteMap chainOfChannels()
{
    SiteMap map;
    map.nodes.resize(channelCount);
    for (size_t at = 1; at < channelCount; ++at)
        map.routes.push_back({at - 1, at});
    return map;
}

class LongRoutesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFewLongRoutesAreAffordable()
    {
        SiteMap map = chainOfChannels();
        map.routes.push_back({0, 50});
        map.routes.push_back({150, 100});
        map.routes.push_back({7, 7});
        QVERIFY(tooLongRoutes(map).empty());
    }

    void manyAreNot()
    {
        SiteMap map = chainOfChannels();
        std::set<size_t> shortcuts;
        for (size_t at = 10; at < channelCount; ++at) {
            shortcuts.insert(map.routes.size());
            map.routes.push_back({at - 10, at});
        }
        QCOMPARE(tooLongRoutes(map), shortcuts);
    }
};

MILLRACE_TEST(LongRoutesTest)

} // namespace tst_long_routes

#include "tst_long_routes.moc"
