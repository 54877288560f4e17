// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/messages/fields_view.h"

#include <QTest>
#include <QTreeWidget>

namespace tst_fields_view {

using namespace millrace;
using namespace millrace::ui;

class tst_FieldsView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNewPartIsNamedAfterItsFormat()
    {
        FieldsView view;
        const auto *table = view.findChild<QTreeWidget *>(u"changeTable"_s);
        for (const auto &[path, name] :
             {std::pair(u"ZPD"_s, u"New segment"_s), std::pair(u"$.address"_s, u"New object"_s),
              std::pair(u"/a/address"_s, u"New element"_s)}) {
            FieldStatistics statistics;
            statistics.changes.push_back({.part = FieldChange::Part::Segment,
                                          .path = path,
                                          .baselineMessages = 1,
                                          .inCompared = 1,
                                          .comparedMessages = 1});
            view.setStatistics(statistics);
            QCOMPARE(table->topLevelItemCount(), 1);
            QCOMPARE(table->topLevelItem(0)->text(0), name);
        }
    }
};

MILLRACE_GUI_TEST(tst_FieldsView)

} // namespace tst_fields_view

#include "tst_fields_view.moc"
