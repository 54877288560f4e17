// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"
#include "engine/store/spool/spool_copy.h"
#include "tests/engine/store/spool/sample_content.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_spool {

using namespace millrace;
using namespace millrace::test;

constexpr qsizetype chunk = 256 << 10;

struct Fixture
{
    Result<Blob> write(const QByteArray &bytes)
    {
        MemorySource source(bytes);
        return spool.write(source, bytes.size(), Spool::Use::Discard);
    }
    QString path(const QString &name) const { return folder.filePath(u"spool/"_s + name); }
    bool isDamaged(const QString &name) const
    {
        const Result<Blob> blob = spool.open(name);
        const Result<QByteArray> bytes = blob ? blob->read(blob->size()) : blob.error();
        return !bytes && bytes.error().code == ErrorCode::Corrupt;
    }

    QTemporaryDir folder;
    Spool spool{folder.filePath(u"spool"_s), SecretKey::generate()};
};

class TestSpool : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsContentOfAnySizeEncrypted()
    {
        Fixture f;
        for (const qsizetype size :
             {qsizetype(0), qsizetype(100), chunk / 4, chunk - 1, chunk, 2 * chunk + 1}) {
            const QByteArray bytes = sampleBytes(size);
            const QString name = u"a/%1"_s.arg(size);
            QVERIFY(f.spool.keep(name, *f.write(bytes)));
            QVERIFY(bytesOf(f.spool.open(name)) == bytes);
            QVERIFY(f.spool.keep(name, Blob(bytes)));
            QVERIFY(bytesOf(f.spool.open(name)) == bytes);
        }
        QCOMPARE(f.spool.list(u"a"_s).size(), 6);
        QCOMPARE(filesIn(f.path(u"temporary"_s)), QStringList());
        for (const QString &file : filesIn(f.folder.path())) {
            QVERIFY(!fileContent(file).contains("patient"));
            QVERIFY(!(QFile::permissions(file) & (QFile::ReadGroup | QFile::ReadOther)));
        }
        f.spool.remove(u"a"_s);
        QCOMPARE(filesIn(f.folder.path()), QStringList());
        QCOMPARE(f.spool.open(u"a/0"_s).error().code, ErrorCode::NotFound);
    }

    void slicesAndJoinsWithoutCopying()
    {
        Fixture f;
        const QByteArray bytes = sampleBytes(3 * chunk);
        QVERIFY(f.spool.keep(u"whole"_s, *f.write(bytes)));
        const Blob whole = *f.spool.open(u"whole"_s);
        Blob joined = whole.mid(chunk - 1, chunk + 2);
        joined += Blob(QByteArray("between"));
        joined += whole.mid(5, 10);
        joined += joined;
        const QByteArray expected =
            QByteArray(bytes.mid(chunk - 1, chunk + 2) + "between" + bytes.mid(5, 10)).repeated(2);
        QVERIFY(bytesOf(joined.mid(chunk, 100)) == expected.mid(chunk, 100));
        QCOMPARE(joined.mid(joined.size() - 3, 100).size(), 3);
        QCOMPARE(joined.mid(joined.size() + 1, 100).size(), 0);
        QCOMPARE(joined.read(joined.size() - 1).error().code, ErrorCode::Exhausted);

        QVERIFY(f.spool.keep(u"joined"_s, joined));
        QCOMPARE(fileIdentity(f.path(u"joined@1"_s)), fileIdentity(f.path(u"whole@0"_s)));
        f.spool.remove(u"whole"_s);
        QVERIFY(bytesOf(f.spool.open(u"joined"_s)) == expected);
    }

    void readingOnAfterAnErrorSkipsNothing()
    {
        struct Unreadable : BlobData
        {
            qint64 size() const override { return 1; }
            Result<std::unique_ptr<ByteSource>> open(qint64) const override
            {
                return Error{ErrorCode::Io, u"unreadable"_s};
            }
        };
        const auto source = Blob(std::make_shared<Unreadable>()).open();
        char byte = 0;
        QVERIFY(!source->read(&byte, 1));
        QVERIFY(!source->read(&byte, 1));
    }

    void quotaCountsLinksOnceAndIsFreedAgain()
    {
        Fixture f;
        const QByteArray bytes = sampleBytes(2 * chunk);
        QVERIFY(f.spool.keep(u"a"_s, *f.write(bytes)));
        f.spool.setQuota(3 * chunk);
        QVERIFY(f.spool.keep(u"b"_s, *f.spool.open(u"a"_s)));
        const auto writer = f.spool.newWriter(Spool::Use::Keep);
        QCOMPARE(writer->write(bytes).error().code, ErrorCode::Exhausted);
        f.spool.remove(u"a"_s);
        QVERIFY(!f.write(bytes));
        f.spool.remove(u"b"_s);
        QVERIFY(f.write(bytes));
        QVERIFY(!writer->finish()); // It would lack a part.
    }

    void leavesSpaceForTheDatabase()
    {
        const QTemporaryDir folder;
        const auto gauge = [&folder] {
            DiskSpace disk{.free = 10 * chunk, .margin = 2 * chunk, .hasReserve = true};
            for (const QString &file : filesIn(folder.path()))
                disk.free -= QFileInfo(file).size();
            return disk;
        };
        Spool spool(folder.path(), SecretKey::generate(), gauge);
        auto writer = spool.newWriter(Spool::Use::Discard);
        QCOMPARE(writer->write(sampleBytes(10 * chunk)).error().code, ErrorCode::Exhausted);
        QVERIFY(gauge().free > 2 * gauge().margin);
        writer.reset();
        QVERIFY(spool.keep(u"a"_s, Blob(sampleBytes(3 * chunk))));
    }

    void detectsDamage()
    {
        Fixture f;
        QVERIFY(f.spool.keep(u"a"_s, Blob(sampleBytes(2 * chunk))));
        QVERIFY(f.spool.keep(u"b"_s, Blob(sampleBytes(2 * chunk))));
        const QByteArray data = fileContent(f.path(u"a@0"_s));
        const qsizetype half = data.size() / 2;
        QByteArray flipped = data;
        flipped[half + 100] = char(~flipped[half + 100]);
        for (const QByteArray &damaged :
             {flipped, data.chopped(1), data.first(half),
              QByteArray(data.last(half) + data.first(half)), fileContent(f.path(u"b@0"_s))}) {
            QVERIFY(overwrite(f.path(u"a@0"_s), damaged));
            QVERIFY(f.isDamaged(u"a"_s));
        }
        QVERIFY(overwrite(f.path(u"a@0"_s), data));
        QVERIFY(!f.isDamaged(u"a"_s));
        QVERIFY(QFile::remove(f.path(u"a@0"_s)));
        QVERIFY(f.isDamaged(u"a"_s));
        QVERIFY(QFile::copy(f.path(u"b@0"_s), f.path(u"a@0"_s)));
        QVERIFY(overwrite(f.path(u"a"_s), fileContent(f.path(u"b"_s))));
        QVERIFY(f.isDamaged(u"a"_s));
    }

    void refusesBadNames()
    {
        Fixture f;
        QVERIFY(f.spool.keep(u"a"_s, Blob(sampleBytes(chunk))));
        for (const char *text :
             {"", "..", "../x", "/x", "x/", "x//y", "a@0", "x\n", "temporary/x"}) {
            const QString name = QString::fromUtf8(text);
            QCOMPARE(f.spool.keep(name, Blob()).error().code, ErrorCode::Invalid);
            QCOMPARE(f.spool.open(name).error().code, ErrorCode::Invalid);
            QCOMPARE(f.spool.list(name), QStringList());
            f.spool.remove(name);
        }
        QVERIFY(bytesOf(f.spool.open(u"a"_s)) == sampleBytes(chunk));
    }

    void removesNothingDuringABackup()
    {
        Fixture f;
        auto lock = lockSpool(QDir(f.folder.path()), [] { return Result<void>(); });
        QVERIFY(lock && f.spool.keep(u"a"_s, Blob(sampleBytes(chunk))));
        f.spool.remove(u"a"_s);
        QVERIFY(f.spool.open(u"a"_s));
        lock->reset();
        f.spool.remove(u"a"_s);
        QVERIFY(!f.spool.open(u"a"_s));
    }
};

MILLRACE_TEST(TestSpool)

} // namespace tst_spool

#include "tst_spool.moc"
