// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/key_store.h"

#include "engine/base/literals.h"
#include "engine/net/openssl_objects.h"

#include <QCryptographicHash>
#include <QScopeGuard>
#include <QStringEncoder>

#include <openssl/err.h>

#include <algorithm>

namespace millrace {

namespace {

constexpr qsizetype jksDigestBytes = 20;

// The content of a file in any format, as PEM.
struct KeyStoreContent
{
    struct Key
    {
        QString name;
        QByteArray pem; // Empty if it could not be decrypted.
    };
    QByteArrayList certificates = {}; // A damaged one is empty.
    std::vector<Key> keys = {};
};

Error unreadableKeyStore()
{
    return {ErrorCode::Invalid, u"the password is wrong or the file is damaged"_s};
}

QByteArray pemOfPkcs8(const PKCS8_PRIV_KEY_INFO *key)
{
    return openssl::toPem(openssl::Owned<EVP_PKEY>(key ? EVP_PKCS82PKEY(key) : nullptr).get());
}

void readPkcs12Bag(PKCS12_SAFEBAG *bag, const char *password, KeyStoreContent &content)
{
    char *friendlyName = PKCS12_get_friendlyname(bag);
    const QString name = QString::fromUtf8(friendlyName);
    OPENSSL_free(friendlyName);
    const int type = PKCS12_SAFEBAG_get_nid(bag);
    if (type == NID_certBag) {
        content.certificates << openssl::toPem(
            openssl::Owned<X509>(PKCS12_SAFEBAG_get1_cert(bag)).get());
    } else if (type == NID_keyBag) {
        content.keys.push_back({name, pemOfPkcs8(PKCS12_SAFEBAG_get0_p8inf(bag))});
    } else if (type == NID_pkcs8ShroudedKeyBag) {
        const openssl::Owned<PKCS8_PRIV_KEY_INFO> key(PKCS12_decrypt_skey(bag, password, -1));
        content.keys.push_back({name, pemOfPkcs8(key.get())});
    }
}

Result<KeyStoreContent> readPkcs12(const QByteArray &der, const KeyStoreAccess &access)
{
    // Java 8 and Windows encrypt with RC2, which is enabled for this thread and call only.
    const openssl::Owned<OSSL_LIB_CTX> library(OSSL_LIB_CTX_new());
    const openssl::Owned<OSSL_PROVIDER> standard(OSSL_PROVIDER_load(library.get(), "default"));
    const openssl::Owned<OSSL_PROVIDER> legacy(OSSL_PROVIDER_load(library.get(), "legacy"));
    OSSL_LIB_CTX *const previous = OSSL_LIB_CTX_set0_default(library.get());
    const auto restore = qScopeGuard([previous] { OSSL_LIB_CTX_set0_default(previous); });

    const auto file = openssl::fromDer(&d2i_PKCS12, der);
    if (!file)
        return Error{ErrorCode::Invalid, u"the file is not in PEM, DER, PKCS #12 or JKS format"_s};
    const QByteArray storePassword = access.password.toUtf8();
    const QByteArray keyPassword = access.keyPassword.toUtf8();
    const char *password = storePassword.constData();
    if (PKCS12_mac_present(file.get()) && !PKCS12_verify_mac(file.get(), password, -1)) {
        password = nullptr; // The format tells an empty password from none.
        if (!storePassword.isEmpty() || !PKCS12_verify_mac(file.get(), nullptr, 0))
            return unreadableKeyStore();
    }
    KeyStoreContent content;
    const openssl::Owned<STACK_OF(PKCS7)> safes(PKCS12_unpack_authsafes(file.get()));
    for (int i = 0; i < sk_PKCS7_num(safes.get()); ++i) {
        PKCS7 *safe = sk_PKCS7_value(safes.get(), i);
        const openssl::Owned<STACK_OF(PKCS12_SAFEBAG)> bags(
            PKCS7_type_is_data(safe) ? PKCS12_unpack_p7data(safe)
                                     : PKCS12_unpack_p7encdata(safe, password, -1));
        if (!bags)
            return unreadableKeyStore();
        for (int j = 0; j < sk_PKCS12_SAFEBAG_num(bags.get()); ++j) {
            readPkcs12Bag(sk_PKCS12_SAFEBAG_value(bags.get(), j),
                          keyPassword.isEmpty() ? password : keyPassword.constData(), content);
        }
    }
    return content;
}

QByteArray jksDigest(const QString &password, const QByteArray &bytes)
{
    const QByteArray encoded = QStringEncoder(QStringEncoder::Utf16BE).encode(password);
    return QCryptographicHash::hash(QByteArray(encoded + bytes), QCryptographicHash::Sha1);
}

// A protected key is a salt, the key XORed with a chain of digests, and a digest of the key.
QByteArray decryptJksKey(const QByteArray &der, const QString &password)
{
    const auto envelope = openssl::fromDer(&d2i_X509_SIG, der);
    if (!envelope)
        return {};
    const ASN1_OCTET_STRING *octets = nullptr;
    X509_SIG_get0(envelope.get(), nullptr, &octets);
    const QByteArray bytes = openssl::toBytes(octets);
    if (bytes.size() <= 2 * jksDigestBytes)
        return {};
    QByteArray pad = bytes.first(jksDigestBytes);
    QByteArray key = bytes.sliced(jksDigestBytes).chopped(jksDigestBytes);
    for (qsizetype i = 0; i < key.size(); ++i) {
        if (i % jksDigestBytes == 0)
            pad = jksDigest(password, pad);
        key[i] = char(key.at(i) ^ pad.at(i % jksDigestBytes));
    }
    if (!bytes.endsWith(jksDigest(password, key)))
        return {};
    return pemOfPkcs8(openssl::fromDer(&d2i_PKCS8_PRIV_KEY_INFO, key).get());
}

// Reads the big-endian fields of a JKS file. After an overrun, all fields are empty.
struct JksFields
{
    QByteArray bytes(qint64 count)
    {
        ok = ok && count <= rest.size();
        if (!ok)
            return {};
        return std::exchange(rest, rest.sliced(count)).first(count).toByteArray();
    }
    qint64 number(int size) { return bytes(size).toHex().toLongLong(nullptr, 16); }
    QString text() { return QString::fromUtf8(bytes(number(2))); }
    QByteArray block() { return bytes(number(4)); }

    QByteArrayView rest;
    bool ok = true;
};

Result<KeyStoreContent> readJks(const QByteArray &file, const KeyStoreAccess &access)
{
    constexpr int version = 2;
    constexpr int keyTag = 1;
    const QByteArray body = file.left(file.size() - jksDigestBytes);

    // As in Java, certificates can be read without the password.
    if (!access.password.isEmpty()
        && !file.endsWith(jksDigest(access.password, "Mighty Aphrodite" + body)))
        return unreadableKeyStore();

    JksFields fields{body};
    fields.bytes(4); // The magic number.
    if (fields.number(4) != version)
        return unreadableKeyStore();

    const QString keyPassword = access.keyPassword.isEmpty() ? access.password : access.keyPassword;
    KeyStoreContent content;
    for (qint64 entries = fields.number(4); entries > 0 && fields.ok; --entries) {
        const bool isKey = fields.number(4) == keyTag;
        const QString name = fields.text();
        fields.bytes(8); // The creation time.
        if (isKey)
            content.keys.push_back({name, decryptJksKey(fields.block(), keyPassword)});
        for (qint64 count = isKey ? fields.number(4) : 1; count > 0 && fields.ok; --count) {
            fields.text(); // "X.509"
            content.certificates << openssl::toPem(
                openssl::fromDer(&d2i_X509, fields.block()).get());
        }
    }

    if (!fields.ok)
        return unreadableKeyStore();
    return content;
}

Result<KeyStoreContent> readPemFile(const QByteArray &file, const KeyStoreAccess &access)
{
    KeyStoreContent content;
    content.certificates << file;
    const qsizetype keyBoundaries = file.count("PRIVATE KEY-----");
    if (keyBoundaries > 2)
        return Error{ErrorCode::Invalid, u"a PEM file may have only one private key"_s};
    if (keyBoundaries > 0) {
        const QString password = access.keyPassword.isEmpty() ? access.password
                                                              : access.keyPassword;
        ASSIGN_OR_RETURN(const auto key, openssl::readPrivateKey(file, password.toUtf8()));
        content.keys.push_back({access.entry, openssl::toPem(key.get())});
    }
    return content;
}

Result<KeyStoreContent> readAnyKeyStore(const QByteArray &file, const KeyStoreAccess &access)
{
    if (file.size() > maxKeyStoreBytes)
        return Error{ErrorCode::Invalid,
                     u"the file is larger than %1 bytes"_s.arg(maxKeyStoreBytes)};
    if (file.startsWith("\xFE\xED\xFE\xED"))
        return readJks(file, access);
    if (file.contains("-----BEGIN "))
        return readPemFile(file, access);
    if (const auto certificate = openssl::fromDer(&d2i_X509, file))
        return readPemFile(openssl::toPem(certificate.get()), access);
    return readPkcs12(file, access);
}

// Returns the certificate of `keyPem` and its issuers, and removes the issuers from `pool`.
QByteArray extractChain(const QByteArray &keyPem, openssl::Certificates &pool)
{
    const auto key = openssl::readPrivateKey(keyPem);
    const auto leaf = std::ranges::find_if(pool, [&](const auto &each) {
        return key.ok() && X509_check_private_key(each.get(), key->get()) == 1;
    });
    if (leaf == pool.end())
        return {};

    X509 *last = leaf->get();
    QByteArray chain = openssl::toPem(last);
    openssl::Certificates issuers;
    while (X509_self_signed(last, 0) != 1) {
        const auto issuer = std::ranges::find_if(pool, [&](const auto &each) {
            return X509_check_issued(each.get(), last) == X509_V_OK;
        });
        if (issuer == pool.end())
            break;
        last = issuers.emplace_back(std::move(*issuer)).get();
        pool.erase(issuer);
        chain += openssl::toPem(last);
    }
    return chain;
}

} // namespace

Result<CertificateBundle> parseKeyStore(const QByteArray &content, const KeyStoreAccess &access)
{
    const auto clearErrors = qScopeGuard([] { ERR_clear_error(); });
    ASSIGN_OR_RETURN(KeyStoreContent file, readAnyKeyStore(content, access));
    if (file.certificates.contains(QByteArray()))
        return unreadableKeyStore();
    ASSIGN_OR_RETURN(auto pool, openssl::readCertificates(file.certificates.join()));
    if (pool.empty() && file.keys.size() == 1 && !file.keys.front().pem.isEmpty())
        return CertificateBundle{.privateKey = file.keys.front().pem};
    if (pool.empty())
        return Error{ErrorCode::Invalid, u"the file contains no certificate"_s};

    CertificateBundle bundle;
    if (!file.keys.empty() || !access.entry.isEmpty()) {
        const auto isChosen = [&](const KeyStoreContent::Key &key) {
            return access.entry.isEmpty()
                || key.name.compare(access.entry, Qt::CaseInsensitive) == 0;
        };
        if (std::ranges::count_if(file.keys, isChosen) != 1) {
            QStringList names;
            for (const KeyStoreContent::Key &key : file.keys)
                names << key.name;
            return Error{ErrorCode::Invalid,
                         u"name one of the file's private keys: [%1]"_s.arg(names.join(u", "_s))};
        }
        // Keys may share their issuers, so the chosen one takes them first.
        std::iter_swap(file.keys.begin(), std::ranges::find_if(file.keys, isChosen));
        bundle.privateKey = file.keys.front().pem;
        if (bundle.privateKey.isEmpty())
            return unreadableKeyStore();
        bundle.certificates = extractChain(bundle.privateKey, pool);
        if (bundle.certificates.isEmpty())
            return Error{ErrorCode::Invalid, u"no certificate matches the private key"_s};
        for (size_t i = 1; i < file.keys.size(); ++i)
            extractChain(file.keys[i].pem, pool);
    }
    for (const auto &certificate : pool)
        bundle.trusted += openssl::toPem(certificate.get());
    if (bundle.privateKey.isEmpty())
        bundle.certificates = bundle.trusted;
    return bundle;
}

} // namespace millrace
