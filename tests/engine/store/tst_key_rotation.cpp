// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what tests/e2e/security/key_rotation.py cannot reach: a keyring, and the files of the UI.

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/store/keys/file_reencryption.h"
#include "engine/store/keys/key_rotation.h"
#include "engine/store/spool/spool_copy.h"
#include "tests/engine/store/store_samples.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_key_rotation {

using namespace millrace;
using millrace::test::need;

struct MemoryKeyring final : Keyring
{
    bool acceptsNewKeys() const override { return true; }
    Result<void> store(const SecretKey &key) override
    {
        if (!losesNewKeys)
            texts[key.id()] = key.toText();
        return {};
    }
    Result<SecretKey> find(const QString &id) override { return SecretKey::fromText(texts[id]); }

    std::map<QString, QByteArray> texts;
    bool losesNewKeys = false;
};

struct Workspace
{
    std::unique_ptr<SqlMessageStore> open() const
    {
        return need(SqlMessageStore::open({database, DatabaseAccess::ReadWrite, location}));
    }
    Result<RotatedKey> rotate() const { return rotateKey(database, location); }

    QTemporaryDir folder;
    MemoryKeyring keyring;
    QString database = folder.filePath(u"millrace.db"_s);
    KeyLocation location{folder.path(), {}, &keyring};
};

class TestKeyRotation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theKeyringMustKeepTheNewKey()
    {
        Workspace workspace;
        const QString old = workspace.open()->key().id();
        workspace.keyring.losesNewKeys = true;
        QVERIFY(!workspace.rotate());
        QCOMPARE(workspace.open()->key().id(), old);

        workspace.keyring.losesNewKeys = false;
        const RotatedKey rotated = need(workspace.rotate());
        QVERIFY(rotated.id != old && rotated.oldKeyFile.isEmpty());
        QCOMPARE(workspace.open()->key().id(), rotated.id);
        QVERIFY(!QFile::exists(workspace.folder.filePath(KeyLocation::defaultFileName)));
    }

    void aSharedKeyFileLosesNoKey()
    {
        Workspace workspace;
        workspace.location.file = workspace.folder.filePath(u"key"_s);
        const SecretKey other = SecretKey::generate();
        // As if the rotation of another workspace had been killed after its commit.
        QVERIFY_OK(workspace.location.add(workspace.open()->key(), other));
        QVERIFY_OK(workspace.rotate());
        const KeyLocation copy{{}, workspace.folder.filePath(u"key.other-"_s + other.id())};
        QVERIFY_OK(copy.find(other.id()));
    }

    void noOutdatedKeyStaysInTheFolder()
    {
        Workspace workspace;
        workspace.location.keyring = nullptr;
        workspace.open();
        QFile inFolder(workspace.folder.filePath(KeyLocation::defaultFileName));
        workspace.location.file = workspace.folder.filePath(u"copy"_s);
        QVERIFY(inFolder.copy(workspace.location.file));
        QVERIFY(!workspace.rotate());
        QVERIFY(inFolder.remove());
        const RotatedKey rotated = need(workspace.rotate());
        QCOMPARE(savedKeyFiles(workspace.location), QStringList{rotated.oldKeyFile});
    }

    void unsavedEditsStayRecoverable_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("first window") << u"recovery/channel.xml"_s;
        QTest::newRow("second window") << u"windows/2/recovery/channel.xml"_s;
    }

    void unsavedEditsStayRecoverable()
    {
        QFETCH(QString, path);
        Workspace workspace;
        QFile copy(workspace.folder.filePath(path));
        QVERIFY_OK(createFolders(QFileInfo(copy).path(), FileAccess::Default));
        const QByteArray stored = need(recoveryKeyOf(workspace.open()->key()).encryptText("edit"));
        QVERIFY_OK(writeFileAtomically(copy.fileName(), stored, FileAccess::Default));
        QVERIFY_OK(workspace.rotate());
        QVERIFY(copy.open(QIODevice::ReadOnly));
        QCOMPARE(need(recoveryKeyOf(workspace.open()->key()).decryptText(copy.readAll())),
                 QByteArray("edit"));
    }

    void theSpoolKeepsItsLinksAndLosesItsOrphans()
    {
        Workspace workspace;
        const QDir files(workspace.folder.filePath(u"spool"_s));
        Spool old(files.path(), workspace.open()->key());
        const QByteArray content(600'000, 'x');
        QVERIFY_OK(old.keep(u"a"_s, Blob(content)));
        for (const QString &name : {u"in/b"_s, u"orphan"_s})
            QVERIFY_OK(old.keep(name, need(old.open(u"a"_s))));
        QVERIFY(QFile::remove(files.filePath(u"orphan"_s)));

        QVERIFY_OK(workspace.rotate());
        QVERIFY(!old.open(u"a"_s) && !files.exists(u"orphan@0"_s));
        QCOMPARE(fileIdentity(files.filePath(u"a@0"_s)), fileIdentity(files.filePath(u"in/b@0"_s)));
        QCOMPARE(need(need(workspace.open()->spool().open(u"in/b"_s)).read(content.size())),
                 content);
    }

    void aLinkedFolderInTheSpoolIsNotLeftBehind()
    {
        Workspace workspace;
        const QDir top(workspace.folder.path());
        QVERIFY_OK(workspace.open()->spool().keep(u"in/a"_s, Blob(QByteArray("content"))));
        QVERIFY(top.exists(u"spool/in/a"_s));
        QVERIFY(QDir().rename(top.filePath(u"spool/in"_s), top.filePath(u"elsewhere"_s)));
        QVERIFY(QFile::link(top.filePath(u"elsewhere"_s), top.filePath(u"spool/in"_s)));

        const Result<RotatedKey> rotated = workspace.rotate();
        QVERIFY(!rotated && rotated.error().message.contains(u"spool/in is a link"));
        QVERIFY_OK(workspace.open()->spool().open(u"in/a"_s));
        QVERIFY(!copySpool(top, QDir(top.filePath(u"backup"_s)), [] { return Result<void>(); }));
    }
};

MILLRACE_TEST(TestKeyRotation)

} // namespace tst_key_rotation

#include "tst_key_rotation.moc"
