// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/outside_uses.h"
#include "tests/support/test_main.h"

namespace tst_outside_uses {

using namespace millrace;

class TestOutsideUses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesOnlyCode_data()
    {
        QTest::addColumn<QString>("names");
        const auto row = [](const char *script, const char *names) {
            QTest::newRow(script) << QString::fromUtf8(names);
        };
        row("var c = {system: 'http://loinc.org', URL: '/a/b/'}; // FileUtil.read('a');", "");
        row("var URL = msg['File'].URL + <a>eval(1)</a>; /a/.exec(URL); map.delete('File');", "");
        row("java.lang.Runtime.getRuntime().freeMemory(); f instanceof Function;", "");
        row("FileUtil.decode('YQ=='); FileUtil['encode'](a);", "");
        row("FileUtil.encode(FileUtil.readBytes(a));", "FileUtil");
        row("FileUtil.read(a); FileUtil.write(b, false, c);", "FileUtil");
        row("var File = java.io.File; new File(a)['delete']();", "File delete");
        row("importPackage(java.net); new Socket(a, 1);", "Socket");
        row("var r = java.lang['Runtime'].getRuntime(); r.exec(['rm', a]);", "exec(['rm', a])");
        row("var e = eval; Packages.java.lang[name];", "eval lang[…]");
    }
    void namesOnlyCode()
    {
        QStringList names;
        for (const OutsideUse &use : findOutsideUses(QTest::currentDataTag()))
            names << use.name;
        QTEST(names.join(u' '), "names");
    }
};

MILLRACE_TEST(TestOutsideUses)

} // namespace tst_outside_uses

#include "tst_outside_uses.moc"
