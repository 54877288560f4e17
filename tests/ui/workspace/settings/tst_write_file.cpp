// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/common/core/write_file.h"

#include <QDir>
#include <QTemporaryDir>

namespace tst_write_file {

using namespace millrace;

class tst_WriteFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sparesWorkspacesAndKeys()
    {
        const QTemporaryDir root;
        const QByteArray key = QByteArray(64, 'a') + '\n';
        QVERIFY(QDir(root.path()).mkpath(u"data/spool"_s));
        for (const QString &name :
             {u"data/millrace.db"_s, u"data/spool/1"_s, u"data/millrace.lock"_s}) {
            QFile file(root.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write("ours") == 4);
        }
        QCOMPARE(ui::writeFile(root.filePath(u"elsewhere"_s), key), QString());
        QVERIFY(QFile::link(root.filePath(u"data"_s), root.filePath(u"link"_s)));
        for (const QString &name : {u"data/millrace.db"_s, u"data/millrace.db-wal"_s,
                                    u"link/millrace.db"_s, u"data/spool/1"_s, u"elsewhere"_s}) {
            const qint64 before = QFileInfo(root.filePath(name)).size();
            QVERIFY2(!ui::writeFile(root.filePath(name), "x").isEmpty(), qPrintable(name));
            QCOMPARE(QFileInfo(root.filePath(name)).size(), before);
        }
        QVERIFY(ui::writeFile(u"C:\\out.xml"_s, "x").contains(u"Windows path"_s));
        QCOMPARE(ui::writeFile(root.filePath(u"data/channel.xml"_s), "x"), QString());
        QCOMPARE(ui::writeFile(root.filePath(u"database"_s), "x"), QString());
    }
};

MILLRACE_TEST(tst_WriteFile)

} // namespace tst_write_file

#include "tst_write_file.moc"
