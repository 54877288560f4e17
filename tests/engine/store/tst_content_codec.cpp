// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the stored form of values and where the workspace key is kept.

#include "engine/base/literals.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/keys/key_location.h"
#include "tests/engine/store/store_samples.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_content_codec {

using namespace millrace;

class MemoryKeyring final : public Keyring
{
public:
    bool acceptsNewKeys() const override { return true; }
    Result<void> store(const SecretKey &key) override
    {
        m_text = key.toText();
        return {};
    }
    Result<SecretKey> find(const QString &) override
    {
        return SecretKey::fromText(isLocked ? QByteArray() : m_text);
    }

    bool isLocked = false;

private:
    QByteArray m_text;
};

class TestContentCodec : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void detectsEveryFlippedBitAndTruncation()
    {
        for (const Protection protection : {Protection::Checksum, Protection::Encryption}) {
            for (const int repeats : {0, 10, 1000}) {
                const QByteArray value = QByteArray("PID|1||DOE\r").repeated(repeats);
                const QByteArray stored = m_codec.encode(value, m_row, protection).value();
                QCOMPARE(m_codec.decode(stored, m_row).value(), value);
                QCOMPARE(ContentCodec::originalSize(stored), qint64(value.size()));
                for (qsizetype bit = 0; bit < stored.size() * 8; ++bit) {
                    QByteArray flipped = stored;
                    flipped[bit / 8] = char(stored[bit / 8] ^ (1 << (bit % 8)));
                    QVERIFY(!m_codec.decode(flipped, m_row));
                    QVERIFY(!m_codec.decode(stored.first(bit / 8), m_row));
                }
            }
        }
    }

    void rejectsAnotherRow()
    {
        const QByteArray stored = m_codec.encode("x", m_row, Protection::Checksum).value();
        for (const RowIdentity &other :
             {RowIdentity::content(channelB, 1, 0, ContentType::Raw, {}),
              RowIdentity::content(channelA, 2, 0, ContentType::Raw, {}),
              RowIdentity::content(channelA, 1, 1, ContentType::Raw, {}),
              RowIdentity::content(channelA, 1, 0, ContentType::Sent, {}),
              RowIdentity::content(channelA, 1, 0, ContentType::Raw, u"XML"_s)})
            QVERIFY(!m_codec.decode(stored, other));
    }

    void encryptionIsRandomizedAndAuthenticated()
    {
        const SecretKey &key = m_codec.key();
        const QByteArray encrypted = key.encrypt("DOE", "row").value();
        QVERIFY(key.encrypt("DOE", "row").value() != encrypted);
        QVERIFY(!key.decrypt(encrypted, "other row"));
        QVERIFY(!key.derive("other").decrypt(encrypted, "row"));
        for (qsizetype i = 0; i < encrypted.size(); ++i) {
            QByteArray altered = encrypted;
            altered[i] = char(encrypted[i] ^ 1);
            QVERIFY(!key.decrypt(altered, "row"));
        }
    }

    void keyInTheKeyringLeavesNoKeyFile()
    {
        const QTemporaryDir folder;
        MemoryKeyring keyring;
        const KeyLocation location{folder.path(), {}, &keyring};
        const QString id = location.findOrCreate().value().id();
        QVERIFY(!QFile::exists(folder.filePath(KeyLocation::defaultFileName)));
        QVERIFY_OK(location.find(id));
        keyring.isLocked = true;
        QVERIFY(location.find(id).error().message.contains(u"--key-file"_s));
    }

    void unreadableKeyringFallsBackToAFile()
    {
        const QTemporaryDir folder;
        MemoryKeyring keyring;
        keyring.isLocked = true;
        const KeyLocation location{folder.path(), {}, &keyring};
        QVERIFY_OK(location.find(location.findOrCreate().value().id()));
    }

private:
    const ContentCodec m_codec{SecretKey::generate()};
    const RowIdentity m_row = RowIdentity::content(channelA, 1, 0, ContentType::Raw, {});
};

MILLRACE_TEST(TestContentCodec)

} // namespace tst_content_codec

#include "tst_content_codec.moc"
