// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/own_output_guard.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Finds "debug.txt", "/var/log/a", "AUDIT_TRAIL" and "errorLog", but not "catalog" or "radiology".
bool isNameOfLog(const QString &name)
{
    static const QRegularExpression word(
        uR"((?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))(?i:log(?:s|file|ging)?|debug|trace|audit))"
        uR"((?![a-z])(?!(?<=[A-Z])[A-Z]))"_s);
    return name.contains(word);
}

bool namesOtherReceiverThanFile(const QByteArray &script)
{
    static const QRegularExpression call(
        uR"(\.execute\w*\(|\brouter\b|\bpublisher\b|SMTP|(?:\b|to)URL\(|Socket|)"
        uR"(openConnection|\.exec\(|ProcessBuilder|copyFile|moveFile)"_s);
    return QString::fromLatin1(script).contains(call);
}

bool namesGlobalMap(const QByteArray &script)
{
    static const QRegularExpression name(uR"(\bglobal(Channel)?Map\b|\$gc?\()"_s);
    return QString::fromLatin1(script).contains(name);
}

bool searchesAllMaps(const QByteArray &script)
{
    return script.contains("$(");
}

QString nounFor(OwnOutput::Kind kind)
{
    switch (kind) {
    case OwnOutput::Kind::File: return u"file"_s;
    case OwnOutput::Kind::Statement: return u"SQL statement"_s;
    case OwnOutput::Kind::Request: return u"HTTP request"_s;
    case OwnOutput::Kind::Mail: return u"email"_s;
    case OwnOutput::Kind::Document: return u"published document"_s;
    }
    std::unreachable();
}

} // namespace

void OwnOutputGuard::noteEncoded(const QByteArray &text)
{
    for (const QByteArray &word : placeholderWords(text))
        m_encodedWords.insert(QString::fromLatin1(word));
}

bool OwnOutputGuard::admit(const OwnOutput &output)
{
    const bool isLog = isNameOfLog(output.name);
    if (isLog && output.kind == OwnOutput::Kind::File)
        return true;

    for (const QString &word : wordsIn(output)) {
        const QStringList arguments{word, nounFor(output.kind)};
        const Diagnostic damage = diagnostic("undefined-in-output/call"_code, arguments);
        if (m_setup.policy.check({damage}, m_setup.contentCheck)) {
            m_setup.warn(damage);
            continue;
        }
        if (!isLog && mayRefuse(output)) {
            m_setup.refuse(damage);
            return false;
        }
        m_setup.warn(diagnostic("undefined-in-call"_code, arguments));
    }

    if (isLog)
        return true;
    m_sentKinds.insert(output.kind);
    if (m_setup.hasSent)
        *m_setup.hasSent = true;
    return true;
}

QStringList OwnOutputGuard::wordsIn(const QByteArray &text)
{
    QStringList suspects;
    for (const QByteArray &word : placeholderWords(text))
        suspects += QString::fromLatin1(word);
    suspects.removeIf([this](const QString &word) { return m_exemptWords.contains(word); });
    if (suspects.isEmpty())
        return {};

    QStringList words;
    const Diagnostics found = m_setup.findWords(text);
    for (const QString &word : std::as_const(suspects)) {
        const auto isAboutWord = [&word](const Diagnostic &each) { return wordOf(each) == word; };
        if (std::ranges::any_of(found, isAboutWord))
            words += word;
        else
            m_exemptWords.insert(word);
    }
    return words;
}

QStringList OwnOutputGuard::wordsIn(const OwnOutput &output)
{
    QStringList words;
    if (!output.bytes.isEmpty()) {
        words = wordsIn(output.bytes.isValidUtf8() ? output.bytes
                                                   : QString::fromLatin1(output.bytes).toUtf8());
        words.removeIf([this](const QString &word) { return !m_encodedWords.contains(word); });
    }
    for (const QByteArray &text : output.texts)
        words += wordsIn(text);
    words.removeDuplicates();
    return words;
}

bool OwnOutputGuard::mayRefuse(const OwnOutput &output) const
{
    if (!m_setup.refuse || output.extent == OwnOutput::Extent::Part)
        return false;

    // This may be a note about a delivery, which the sender would repeat after an error.
    const bool followsDelivery = m_sentKinds.size() > m_sentKinds.count(output.kind);
    // This may be a copy for debugging, which must not stop the delivery.
    const QByteArray code = m_setup.code();
    const bool mayBeCopy = output.kind == OwnOutput::Kind::File && namesOtherReceiverThanFile(code);
    return !followsDelivery && !mayBeCopy && !mayEmptyGlobalValue(code);
}

bool mayFillGlobalValue(const QByteArray &script)
{
    static const QRegularExpression addition(uR"(\.(add|push|offer|append)\w*\()"_s);
    return namesGlobalMap(script)
        || (searchesAllMaps(script) && QString::fromLatin1(script).contains(addition));
}

bool mayEmptyGlobalValue(const QByteArray &script)
{
    static const QRegularExpression change(
        uR"((\bglobal\w*Map\.put\w*|\$gc?)\([^,()]*,\s*(''|""|null\b|\[\]|\{\}|new\b)|)"
        uR"(\.(remove\w*|clear|poll\w*|shift|pop|splice|take|drainTo|setLength)\()"_s);
    return (namesGlobalMap(script) || searchesAllMaps(script))
        && QString::fromLatin1(script).contains(change);
}

} // namespace millrace
