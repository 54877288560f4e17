// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/putty_key.h"

#include "engine/base/literals.h"
#include "engine/net/files/ssh_encoding.h"

#include <QByteArrayList>
#include <QHash>
#include <QMessageAuthenticationCode>

#include <argon2.h>
#include <openssl/evp.h>

#include <memory>

namespace millrace {

namespace {

constexpr char puttyHeader[] = "PuTTY-User-Key-File-";

// The values by name. Those of "Public-Lines" and "Private-Lines" are the decoded lines.
using PuttyFields = QHash<QByteArray, QByteArray>;

Error invalidPuttyKey(const QString &problem = u"the file is damaged"_s)
{
    return {ErrorCode::Invalid, problem};
}

PuttyFields puttyFields(QByteArray file)
{
    const QByteArrayList lines = file.replace("\r\n", "\n").replace('\r', '\n').split('\n');
    PuttyFields fields;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const qsizetype colon = lines[at].indexOf(':');
        const QByteArray name = lines[at].left(colon);
        QByteArray value = lines[at].mid(colon + 2);
        if (name.endsWith("-Lines")) {
            const qsizetype count = value.toUShort();
            value = QByteArray::fromBase64(lines.mid(at + 1, count).join());
            at += count;
        }
        fields.insert(name, value);
    }
    return fields;
}

struct PuttySecrets
{
    QByteArray cipherKey;
    QByteArray initialVector;
    QByteArray macKey;
};

PuttySecrets version2Secrets(const QByteArray &passphrase)
{
    const auto hash = [&passphrase](const QByteArray &prefix) {
        return QCryptographicHash::hash(QByteArray(prefix + passphrase), QCryptographicHash::Sha1);
    };
    return {QByteArray(hash(sshNumber(quint32(0))) + hash(sshNumber(quint32(1)))).first(32),
            QByteArray(16, '\0'), hash("putty-private-key-file-mac-key")};
}

Result<PuttySecrets> version3Secrets(const PuttyFields &fields, const QByteArray &passphrase)
{
    static const QHash<QByteArray, argon2_type> variants{
        {"Argon2d", Argon2_d}, {"Argon2i", Argon2_i}, {"Argon2id", Argon2_id}};
    const auto variant = variants.find(fields["Key-Derivation"]);
    const quint32 kilobytes = fields["Argon2-Memory"].toUInt();
    const quint32 passes = fields["Argon2-Passes"].toUInt();
    const quint32 lanes = fields["Argon2-Parallelism"].toUInt();
    // The derivation cannot be interrupted. PuTTY's defaults are 8 MB and about 20 passes.
    if (kilobytes > 1 << 20 || quint64(kilobytes) * passes > 16 << 20 || lanes > 64)
        return invalidPuttyKey(u"its Argon2 settings need too much time or memory"_s);
    const QByteArray salt = QByteArray::fromHex(fields["Argon2-Salt"]);
    QByteArray derived(80, '\0');
    if (variant == variants.end()
        || argon2_hash(passes, kilobytes, lanes, passphrase.constData(), size_t(passphrase.size()),
                       salt.constData(), size_t(salt.size()), derived.data(),
                       size_t(derived.size()), nullptr, 0, *variant, ARGON2_VERSION_13)
            != ARGON2_OK)
        return invalidPuttyKey();
    return PuttySecrets{derived.first(32), derived.sliced(32, 16), derived.sliced(48)};
}

Result<QByteArray> decryptedPuttyKey(QByteArray bytes, const PuttySecrets &secrets)
{
    const auto raw = [](const QByteArray &each) {
        return reinterpret_cast<const unsigned char *>(each.constData());
    };
    const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX *)> cipher(EVP_CIPHER_CTX_new(),
                                                                             EVP_CIPHER_CTX_free);
    auto *inPlace = reinterpret_cast<unsigned char *>(bytes.data());
    int size = 0;
    if (!cipher
        || !EVP_DecryptInit(cipher.get(), EVP_aes_256_cbc(), raw(secrets.cipherKey),
                            raw(secrets.initialVector))
        || !EVP_CIPHER_CTX_set_padding(cipher.get(), 0)
        || !EVP_DecryptUpdate(cipher.get(), inPlace, &size, inPlace, int(bytes.size()))
        || size != bytes.size())
        return invalidPuttyKey();
    return bytes;
}

// Returns the strings at the start of `bytes`, each with its length.
QByteArrayList sshStringsIn(QByteArrayView bytes)
{
    QByteArrayList strings;
    while (bytes.size() >= 4 && qFromBigEndian<quint32>(bytes.data()) <= bytes.size() - 4) {
        strings << bytes.first(4 + qsizetype(qFromBigEndian<quint32>(bytes.data()))).toByteArray();
        bytes = bytes.sliced(strings.last().size());
    }
    return strings;
}

// OpenSSH repeats the public key in the private one, and has another order (PROTOCOL.key).
QByteArray openSshKeyFile(const QByteArray &type, const QByteArray &publicKey,
                          const QByteArray &privateKey)
{
    const QByteArrayList open = sshStringsIn(publicKey), secret = sshStringsIn(privateKey);
    QByteArray key(8, '\0'); // Two equal check numbers.
    if (type == "ssh-rsa") { // From e, n and d, p, q, iqmp to n, e, d, iqmp, p, q.
        key += open.value(0) + open.value(2) + open.value(1) + secret.value(0) + secret.value(3)
            + secret.value(1) + secret.value(2);
    } else if (type == "ssh-ed25519") { // Old versions of PuTTY drop zeros at the end of the seed.
        const QByteArray seed = secret.value(0).mid(4).leftJustified(32, '\0');
        key += publicKey + sshString(QByteArray(seed + open.value(1).mid(4)));
    } else {
        key += publicKey + secret.value(0);
    }
    key += sshString({}); // The comment.
    for (char padding = 1; key.size() % 8 != 0; ++padding)
        key += padding;
    const QByteArray none = sshString(QByteArray("none"));
    const QByteArray file = QByteArray("openssh-key-v1", 15) + none + none + sshString({})
        + sshNumber(quint32(1)) + sshString(publicKey) + sshString(key);
    const QByteArray label = "OPENSSH PRIVATE KEY-----\n";
    return "-----BEGIN " + label + file.toBase64() + "\n-----END " + label;
}

} // namespace

bool isPuttyKey(const QByteArray &file)
{
    return file.startsWith(puttyHeader);
}

Result<QByteArray> puttyKeyToOpenSsh(const QByteArray &file, const QByteArray &passphrase)
{
    const PuttyFields fields = puttyFields(file);
    const bool isVersion3 = fields.contains(QByteArray(puttyHeader) + '3');
    const QByteArray type = fields[QByteArray(puttyHeader) + (isVersion3 ? '3' : '2')];
    if (type.isEmpty())
        return invalidPuttyKey(u"only versions 2 and 3 of PuTTY's format are supported"_s);
    const bool isEncrypted = fields["Encryption"] != "none";
    Result<PuttySecrets> secrets = PuttySecrets();
    if (!isVersion3)
        secrets = version2Secrets(isEncrypted ? passphrase : QByteArray());
    else if (isEncrypted)
        secrets = version3Secrets(fields, passphrase);
    if (!secrets)
        return secrets.error();

    const QByteArray publicKey = fields["Public-Lines"], stored = fields["Private-Lines"];
    ASSIGN_OR_RETURN(const QByteArray privateKey,
                     isEncrypted ? decryptedPuttyKey(stored, *secrets)
                                 : Result<QByteArray>(stored));
    QByteArray covered;
    for (const QByteArray &part :
         {type, fields["Encryption"], fields["Comment"], publicKey, privateKey})
        covered += sshString(part);
    const auto hash = isVersion3 ? QCryptographicHash::Sha256 : QCryptographicHash::Sha1;
    if (QMessageAuthenticationCode::hash(covered, secrets->macKey, hash)
        != QByteArray::fromHex(fields["Private-MAC"]))
        return isEncrypted ? invalidPuttyKey(u"the passphrase is wrong"_s) : invalidPuttyKey();
    return openSshKeyFile(type, publicKey, privateKey);
}

} // namespace millrace
