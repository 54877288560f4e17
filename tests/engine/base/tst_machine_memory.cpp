// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/base/machine_memory.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_machine_memory {

using namespace millrace;

class tst_MachineMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isTheLowestLimitOfTheControlGroups()
    {
        const QTemporaryDir root;
        const auto put = [&root](const QString &path, const QByteArray &text) {
            QFile file(root.filePath(path));
            QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
            file.write(text + '\n');
        };
        const qint64 machine = machineMemoryBytes(root.path());
        QVERIFY(machine > 100 << 20);
        put(u"proc/self/cgroup"_s,
            "4:memory:/docker/a\n1:cpu:/\n0::/system.slice/millrace.service");
        put(u"sys/fs/cgroup/system.slice/millrace.service/memory.max"_s, "max");
        QCOMPARE(machineMemoryBytes(root.path()), machine);
        put(u"sys/fs/cgroup/system.slice/memory.max"_s, "9000");
        QCOMPARE(machineMemoryBytes(root.path()), 9000);
        put(u"sys/fs/cgroup/memory.high"_s, "8000");
        QCOMPARE(machineMemoryBytes(root.path()), 8000);
        put(u"sys/fs/cgroup/memory/memory.limit_in_bytes"_s, "7000");
        QCOMPARE(machineMemoryBytes(root.path()), 7000);
    }
};

MILLRACE_TEST(tst_MachineMemory)

} // namespace tst_machine_memory

#include "tst_machine_memory.moc"
