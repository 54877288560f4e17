// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/ssh_session.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/net/files/putty_key.h"

#include <QFile>
#include <QScopeGuard>

#include <libssh/libssh.h>

#include <optional>

#include <fcntl.h>

namespace millrace {

namespace {

constexpr char methodsSetting[] = "PreferredAuthentications";

std::optional<ssh_options_e> algorithmOption(const QByteArray &name)
{
    static constexpr std::pair<const char *, ssh_options_e> options[] = {
        {"kex", SSH_OPTIONS_KEY_EXCHANGE},
        {"server_host_key", SSH_OPTIONS_HOSTKEYS},
        {"cipher.c2s", SSH_OPTIONS_CIPHERS_C_S},
        {"cipher.s2c", SSH_OPTIONS_CIPHERS_S_C},
        {"mac.c2s", SSH_OPTIONS_HMAC_C_S},
        {"mac.s2c", SSH_OPTIONS_HMAC_S_C},
        {"compression.c2s", SSH_OPTIONS_COMPRESSION_C_S},
        {"compression.s2c", SSH_OPTIONS_COMPRESSION_S_C},
        {"PubkeyAcceptedAlgorithms", SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES},
        {"PubkeyAcceptedKeyTypes", SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES},
    };
    for (const auto &[key, option] : options) {
        if (name == key)
            return option;
    }
    return std::nullopt;
}

// If libssh's `error` says that there is no common algorithm, names the option that adds one.
QString algorithmAdvice(const QString &error)
{
    static constexpr std::pair<const char *, const char *> options[] = {
        {"kex", "kex"},
        {"server host key", "server_host_key"},
        {"encryption", "cipher.c2s and cipher.s2c"},
        {"mac", "mac.c2s and mac.s2c"},
        {"compression", "compression.c2s and compression.s2c"},
    };
    for (const auto &[method, names] : options) {
        if (error.contains(u"no match for method "_s + QLatin1String(method))) {
            return u". To use one of the server's algorithms, set %1 in the configuration options"_s
                .arg(QLatin1String(names));
        }
    }
    return {};
}

// Returns whether a line of a known hosts file is about `host` and no other.
bool isEntryOnlyFor(const QByteArray &host, const QByteArray &line)
{
    if (!line.startsWith('|'))
        return line.startsWith(host + ' ');
    ssh_knownhosts_entry *hashed = nullptr;
    const int status = ssh_known_hosts_parse_line(host.constData(), line.constData(), &hashed);
    ssh_knownhosts_entry_free(hashed);
    return status == SSH_OK;
}

// Sets `key`, which the caller must free.
Result<void> importPrivateKey(const SftpOptions &options, ssh_key &key)
{
    const QString path = QFile::decodeName(options.keyFile);
    Result<QByteArray> file = readRegularFile(path, 1 << 20);
    if (file && isPuttyKey(*file))
        file = puttyKeyToOpenSsh(*file, options.passphrase);
    // With a null passphrase, OpenSSL would ask for one on the terminal.
    if (file
        && ssh_pki_import_privkey_base64(file->constData(), options.passphrase.constData(), nullptr,
                                         nullptr, &key)
            == SSH_OK)
        return {};
    const QString reason = file ? u"check the file and its passphrase"_s : file.error().message;
    return Error{ErrorCode::Io, u"cannot read the private key %1; %2"_s.arg(path, reason)};
}

} // namespace

bool isSshSetting(const QByteArray &name)
{
    return name == methodsSetting || algorithmOption(name).has_value();
}

SshSession::SshSession(const FileServer &server, const SftpOptions &options)
    : m_server(server), m_options(options), m_session(ssh_new())
{}

// Unlike ssh_disconnect(), this never waits and always closes the descriptor.
SshSession::~SshSession()
{
    ssh_free(m_session);
}

Error SshSession::lastError() const
{
    const QString reason = QString::fromUtf8(ssh_get_error(m_session));
    return {ErrorCode::Io, u"the SSH connection failed: "_s + reason + algorithmAdvice(reason)};
}

Result<void> SshSession::logIn(int socket)
{
    RETURN_IF_ERROR(configure());
    // libssh closes its descriptor on errors, after which the caller could not safely use it.
    const int own = ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
    if (own < 0)
        return Error{ErrorCode::Io, u"too many files are open"_s};
    if (ssh_options_set(m_session, SSH_OPTIONS_FD, &own) < 0 || ssh_connect(m_session) != SSH_OK)
        return lastError();
    RETURN_IF_ERROR(verifyHostKey());
    RETURN_IF_ERROR(authenticate());
    const long oneDay = 24L * 3600; // It limits whole calls, and not silence.
    return ssh_options_set(m_session, SSH_OPTIONS_TIMEOUT, &oneDay) == 0 ? Result<void>()
                                                                         : lastError();
}

Result<void> SshSession::configure()
{
    if (!m_session)
        return Error{ErrorCode::Io, u"an SSH session could not be created"_s};

    const auto set = [this](ssh_options_e option, const void *value) {
        return ssh_options_set(m_session, option, value) == 0;
    };

    const bool readsUserConfig = false;
    const int port = m_server.port;
    // If the connection is reset during the login, libssh 0.10 may close its descriptor and then
    // wait this long for nothing. The caller does not wait for that, but the thread should end.
    const long loginSeconds = m_server.timeout.count() > 0 ? m_server.timeout.count() / 1000 + 10
                                                           : 3600;
    const char *const noFile = "/dev/null";

    // libssh's defaults, followed by the SHA-1 variants that OIE and OpenSSH offer too. Unlike a
    // signature, an HMAC is not weakened by the collisions of SHA-1.
    const char *const macs = "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,"
                             "hmac-sha2-256,hmac-sha2-512,hmac-sha1-etm@openssh.com,hmac-sha1";
    const QByteArray knownHosts = QByteArray(m_options.knownHostsFile).replace("%", "%%");
    if (!set(SSH_OPTIONS_PROCESS_CONFIG, &readsUserConfig)
        || !set(SSH_OPTIONS_HOST, m_server.host.constData()) || !set(SSH_OPTIONS_PORT, &port)
        || !set(SSH_OPTIONS_USER, m_server.userName.constData())
        || !set(SSH_OPTIONS_TIMEOUT, &loginSeconds) || !set(SSH_OPTIONS_SSH_DIR, "/nonexistent")
        || !set(SSH_OPTIONS_HMAC_C_S, macs) || !set(SSH_OPTIONS_HMAC_S_C, macs)
        || !set(SSH_OPTIONS_GLOBAL_KNOWNHOSTS, noFile)
        || !set(SSH_OPTIONS_KNOWNHOSTS, knownHosts.isEmpty() ? noFile : knownHosts.constData()))
        return lastError();
    for (const auto &[name, value] : m_options.configuration) {
        if (const auto option = algorithmOption(name); option && !set(*option, value.constData()))
            return lastError();
    }
    return {};
}

QString SshSession::hostKeyFingerprint() const
{
    ssh_key key = nullptr;
    unsigned char *hash = nullptr;
    size_t size = 0;
    const auto release = qScopeGuard([&] {
        ssh_clean_pubkey_hash(&hash);
        ssh_key_free(key);
    });
    if (ssh_get_server_publickey(m_session, &key) != SSH_OK
        || ssh_get_publickey_hash(key, SSH_PUBLICKEY_HASH_SHA256, &hash, &size) != 0)
        return {};
    const QByteArray bytes(reinterpret_cast<const char *>(hash), qsizetype(size));
    return u"SHA256:"_s + QString::fromLatin1(bytes.toBase64(QByteArray::OmitTrailingEquals));
}

Result<void> SshSession::verifyHostKey()
{
    if (m_options.hostKeys == HostKeyPolicy::Any)
        return {};
    const ssh_known_hosts_e status = ssh_session_is_known_server(m_session);
    if (status == SSH_KNOWN_HOSTS_OK)
        return {};
    const QString fingerprint = hostKeyFingerprint();
    if (status == SSH_KNOWN_HOSTS_ERROR || fingerprint.isEmpty())
        return lastError();
    const bool isNew = status == SSH_KNOWN_HOSTS_UNKNOWN || status == SSH_KNOWN_HOSTS_NOT_FOUND;
    if (fingerprint == m_options.trustedFingerprint
        || (isNew && m_options.hostKeys == HostKeyPolicy::FirstSeen))
        return recordHostKey();
    m_rejectedHostKey = fingerprint;
    const QString text = isNew ? u"the host key of %1 is not known; its fingerprint is %2"_s
                               : u"the host key of %1 has changed, so another server may be "
                                 "impersonating it; the new fingerprint is %2"_s;
    return Error{ErrorCode::Io, text.arg(QString::fromUtf8(m_server.authority()), fingerprint)};
}

Result<void> SshSession::recordHostKey()
{
    char *exported = nullptr;
    if (ssh_session_export_known_hosts_entry(m_session, &exported) != SSH_OK)
        return lastError();
    QByteArray entry(exported);
    ssh_string_free_char(exported);
    const QByteArray host = entry.left(entry.indexOf(' '));

    QFile file(QFile::decodeName(m_options.knownHostsFile));
    const auto failed = [&file] {
        return Error{
            ErrorCode::Io,
            u"cannot record the host key in %1: %2"_s.arg(file.fileName(), file.errorString())};
    };
    if (!file.open(QIODevice::ReadWrite | QIODevice::Append) || !file.seek(0))
        return failed();
    if (file.size() == 0)
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    QByteArrayList lines = file.read(file.size()).split('\n');
    const bool hasOpenLine = !lines.last().isEmpty();
    // Only a user replaces keys. Connectors append, so that they keep each other's entries.
    if (!m_options.trustedFingerprint.isEmpty()) {
        lines.removeIf([&host](const QByteArray &line) { return isEntryOnlyFor(host, line); });
        return writeFileAtomically(file.fileName(), entry + lines.join('\n'), FileAccess::Default);
    }
    if (hasOpenLine)
        entry.prepend('\n');
    if (file.write(entry) != entry.size() || !file.flush())
        return failed();
    return syncFile(file.fileName());
}

Result<void> SshSession::authenticate()
{
    ssh_key key = nullptr;
    const auto release = qScopeGuard([&key] { ssh_key_free(key); });
    if (!m_options.keyFile.isEmpty())
        RETURN_IF_ERROR(importPrivateKey(m_options, key));
    QByteArrayList methods = {"publickey", "password", "keyboard-interactive"};
    if (m_options.configuration.contains(methodsSetting))
        methods = m_options.configuration.at(methodsSetting).split(',');

    // A server that requires several methods may offer them one after the other.
    int status = ssh_userauth_none(m_session, nullptr);
    qsizetype next = 0;
    while (next < methods.size() && (status == SSH_AUTH_DENIED || status == SSH_AUTH_PARTIAL)) {
        const auto offered = unsigned(ssh_userauth_list(m_session, nullptr));
        const QByteArray method = methods[next].trimmed();
        const bool hasPassword = m_options.usesPassword;
        if (method == "publickey" && key && (offered & SSH_AUTH_METHOD_PUBLICKEY)) {
            status = ssh_userauth_publickey(m_session, nullptr, key);
        } else if (method == "password" && hasPassword && (offered & SSH_AUTH_METHOD_PASSWORD)) {
            status = ssh_userauth_password(m_session, nullptr, m_server.password.constData());
        } else if (method == "keyboard-interactive" && hasPassword
                   && (offered & SSH_AUTH_METHOD_INTERACTIVE)) {
            status = answerPasswordPrompt();
        } else {
            ++next;
            continue;
        }
        methods.removeAt(std::exchange(next, 0));
    }
    if (status == SSH_AUTH_SUCCESS)
        return {};
    return status == SSH_AUTH_ERROR ? lastError()
                                    : Error{ErrorCode::Io, u"the server denied the login"_s};
}

int SshSession::answerPasswordPrompt()
{
    constexpr int maxRounds = 4;
    int status = ssh_userauth_kbdint(m_session, nullptr, nullptr);
    for (int round = 0; status == SSH_AUTH_INFO && round < maxRounds; ++round) {
        if (ssh_userauth_kbdint_getnprompts(m_session) > 0)
            ssh_userauth_kbdint_setanswer(m_session, 0, m_server.password.constData());
        status = ssh_userauth_kbdint(m_session, nullptr, nullptr);
    }
    return status;
}

} // namespace millrace
