// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/line_diff.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

namespace tst_line_diff {

using namespace millrace;

QString numberedLines(int count, int step)
{
    QStringList lines;
    for (int i = 0; i < count; ++i)
        lines << QString::number(i * step);
    return lines.join(u'\n');
}

QString withoutLines(const QStringList &diff, QChar mark)
{
    QStringList lines;
    for (const QString &line : diff) {
        if (!line.startsWith(mark))
            lines << line.mid(2);
    }
    return lines.join(u'\n');
}

class tst_LineDiff : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void alignsLines()
    {
        QCOMPARE(diffLines(u"a\nb\nc\nd\ne"_s, u"a\nc\nx\nd\ny\ne"_s).join(u'|'),
                 u"  a|- b|  c|+ x|  d|+ y|  e"_s);
        QCOMPARE(diffLines({}, u"// a\rb"_s).join(u'|'), u"+ // a|+ b"_s);
        QCOMPARE(diffLines(u"a"_s, u"b\nc"_s).join(u'|'), u"- a|+ b|+ c"_s);
        QCOMPARE(diffLines({}, {}), QStringList());
    }

    void findsDistantEdits()
    {
        const QString same = numberedLines(5000, 1);
        QCOMPARE(diffLines(u"a\n%1\nb"_s.arg(same), u"c\n%1\nd"_s.arg(same)).size(), 5004);
    }

    // The library compares such texts in several passes.
    void keepsEveryLineOfALargeChange()
    {
        const QString shorter = numberedLines(4000, 7);
        const QString longer = numberedLines(5000, 11);
        for (const auto &[before, after] :
             {std::pair(shorter, longer), std::pair(longer, shorter)}) {
            const QStringList diff = diffLines(before, after);
            QCOMPARE(withoutLines(diff, u'+'), before);
            QCOMPARE(withoutLines(diff, u'-'), after);
        }
    }
};

MILLRACE_TEST(tst_LineDiff)

} // namespace tst_line_diff

#include "tst_line_diff.moc"
