// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/common/core/edit_merge.h"

namespace tst_edit_merge {

using namespace millrace;
using namespace millrace::ui;

class TestEditMerge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // An item is a letter, which is its key, and a digit.
    void mergesLists_data()
    {
        for (const char *column : {"ours", "theirs", "merged", "conflicts"})
            QTest::addColumn<QString>(column);
        const auto add = [](const char *name, const char *ours, const char *theirs,
                            const char *merged, const char *conflicts) {
            QTest::newRow(name) << ours << theirs << merged << conflicts;
        };
        add("different keys", "a1 b0", "a0 b2", "a1 b2", "");
        add("same change", "a1 b0", "a1 b0", "a1 b0", "");
        add("same key", "a1 b0", "a2 b2", "a1 b2", "a");
        add("additions", "c1 a0 d1 b0", "a0 b0 e2", "c1 a0 d1 b0 e2", "");
        add("same addition", "a0 b0 c1", "a0 b0 c2", "a0 b0 c1", "c");
        add("deletions", "b0 c1", "a0", "c1", "");
        add("we delete their change", "b0", "a2 b0", "b0", "a");
        add("they delete our change", "a1 b0", "b0", "a1 b0", "a");
        add("their order", "a1 b0", "b0 a0", "b0 a1", "");
        add("repeated key", "a0 b0 a1", "a2 b0", "a2 b0 a1", "");
    }

    void mergesLists()
    {
        QFETCH(QString, ours);
        QFETCH(QString, theirs);
        const auto itemsOf = [](const QString &text) {
            const QStringList words = text.split(u' ');
            return std::vector<QString>(words.begin(), words.end());
        };
        const auto key = [](const QString &item) { return item.left(1); };

        EditMerge merge;
        const std::vector<QString> result = merge.list<QString>(
            {key, key, std::equal_to()}, itemsOf(u"a0 b0"_s), itemsOf(ours), itemsOf(theirs));
        QTEST(QStringList(result.begin(), result.end()).join(u' '), "merged");
        QTEST(merge.conflicts().join(u' '), "conflicts");
    }
};

MILLRACE_GUI_TEST(TestEditMerge)

} // namespace tst_edit_merge

#include "tst_edit_merge.moc"
