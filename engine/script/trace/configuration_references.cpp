// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/configuration_references.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/text/json_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

constexpr qsizetype shortestHiddenValue = 6;
constexpr QLatin1String placeholderDomain(".configuration.invalid");

QByteArray referenceToEntry(const QString &key)
{
    return "${" + key.toUtf8() + '}';
}

// Scripts trim a value, and the classes for files and URLs drop its last slash.
QByteArray coreOfEntry(const Value &value)
{
    const QByteArray text = value.toText().trimmed().toUtf8();
    return text.endsWith('/') && text.size() > shortestHiddenValue ? text.chopped(1) : text;
}

QByteArrayList escapedFormsOf(const QByteArray &value)
{
    QByteArray json;
    appendJsonString(json, QByteArrayView(value));
    QByteArray xml = value;
    xml.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    return {json.mid(1, json.size() - 2),
            xml,
            value.toHex(),
            value.toPercentEncoding(),
            value.toPercentEncoding("!*'()"), // encodeURIComponent()
            value.toPercentEncoding("* ", "~").replace(' ', '+')}; // java.net.URLEncoder
}

bool hasDigitAt(const QByteArray &text, qsizetype at)
{
    return at >= 0 && at < text.size() && std::isdigit(uchar(text[at]));
}

// A number is also found within time stamps and IDs.
qsizetype findConfiguredValue(const QByteArray &text, const QByteArray &value, qsizetype from)
{
    const bool isNumber = std::ranges::all_of(value, [](char c) { return c >= '0' && c <= '9'; });
    qsizetype at = text.indexOf(value, from);
    while (isNumber && at >= 0 && (hasDigitAt(text, at - 1) || hasDigitAt(text, at + value.size())))
        at = text.indexOf(value, at + 1);
    return at;
}

// Reads the Base64 at `at` and moves `at` past it. Returns its digits in the standard alphabet.
// They may be those for URLs, be percent-encoded, or come in the lines of MIME or PEM.
QByteArray takeBase64Digits(const QByteArray &text, qsizetype &at)
{
    QByteArray digits;
    qsizetype lineStart = 0;
    while (at < text.size()) {
        const QByteArrayView rest = QByteArrayView(text).sliced(at);
        const char c = rest.front();
        const qsizetype lineLength = digits.size() - lineStart;
        const qsizetype lineBreak = rest.startsWith("\r\n") ? 2 : c == '\n' ? 1 : 0;
        if (std::isalnum(uchar(c)) || c == '+' || c == '/' || c == '-' || c == '_') {
            digits += c == '-' ? '+' : c == '_' ? '/' : c;
            ++at;
        } else if (rest.startsWith("%2B") || rest.startsWith("%2F")) {
            digits += rest[2] == 'B' ? '+' : '/';
            at += 3;
        } else if (lineBreak > 0 && lineBreak < rest.size()
                   && (lineLength == 76 || lineLength == 64)) {
            lineStart = digits.size();
            at += lineBreak;
        } else {
            break;
        }
    }
    return digits;
}

} // namespace

ConfigurationReferences::ConfigurationReferences(const ValueMap &entries, const IsPublic &isPublic)
{
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QByteArray value = coreOfEntry(*entry);
        if (value.size() < shortestHiddenValue || value == credentialMask || isPublic(value))
            continue;
        m_forms.push_back({value, entry.key(), Form::Kind::Plain});
        m_forms.push_back({referenceToEntry(entry.key()), entry.key(), Form::Kind::Reference});
        for (const QByteArray &escaped : escapedFormsOf(value)) {
            if (escaped != value)
                m_forms.push_back({escaped, entry.key(), Form::Kind::Escaped});
        }
    }
    std::ranges::stable_sort(m_forms, std::greater(),
                             [](const Form &form) { return form.text.size(); });
}

// It makes one pass and skips references, because a key may contain another entry's value.
QByteArray ConfigurationReferences::hidden(const QByteArray &text, Escaped escaped,
                                           std::set<QString> &keys) const
{
    std::vector<qsizetype> places; // Where each form occurs next, or -1.
    for (const Form &form : m_forms)
        places.push_back(findConfiguredValue(text, form.text, 0));
    QByteArray result;
    for (qsizetype copied = 0;;) {
        size_t first = places.size();
        for (size_t i = 0; i < places.size(); ++i) {
            if (places[i] >= 0 && places[i] < copied)
                places[i] = findConfiguredValue(text, m_forms[i].text, copied);
            if (places[i] >= 0 && (first == places.size() || places[i] < places[first]))
                first = i;
        }
        if (first == places.size())
            return result + text.sliced(copied);
        const Form &form = m_forms[first];
        const bool isWildcard = form.kind == Form::Kind::Escaped && escaped == Escaped::Wildcard;
        result += text.sliced(copied, places[first] - copied);
        result += isWildcard ? QByteArray(credentialMask) : referenceToEntry(form.key);
        copied = places[first] + form.text.size();
        if (form.kind != Form::Kind::Reference)
            keys.insert(form.key);
    }
}

QString ConfigurationReferences::placeholder(const QString &key, const QString &value)
{
    static const QRegularExpression notInHost(u"[^a-z0-9]"_s);
    static const QRegularExpression url(uR"(^\w+://(?=[^/]*(/.)?))"_s);
    const QString text = value.trimmed();
    QString result = key.toLower().replace(notInHost, u"-"_s);
    result += placeholderDomain;
    if (const QRegularExpressionMatch match = url.match(text); match.hasMatch()) {
        result.prepend(match.captured());
        if (match.capturedLength(1) > 0)
            result += u"/path"_s;
    } else if (text.startsWith(u'/')) {
        result.prepend(u'/');
    }
    if (text.endsWith(u'/'))
        result += u'/';
    return result;
}

QByteArray ConfigurationReferences::expanded(QByteArray text,
                                             const QMap<QString, QString> &recorded,
                                             const ValueMap &entries)
{
    for (auto entry = recorded.begin(); entry != recorded.end(); ++entry) {
        if (entry->contains(placeholderDomain) && entries.contains(entry.key()))
            text.replace(referenceToEntry(entry.key()), coreOfEntry(entries.value(entry.key())));
    }
    return text;
}

QByteArray withBase64Rewritten(const QByteArray &text,
                               const std::function<QByteArray(const QByteArray &)> &rewrite,
                               const QByteArray &mask)
{
    constexpr qsizetype fewestDigits = shortestHiddenValue * 4 / 3;
    QByteArray result;
    qsizetype copied = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const qsizetype start = at;
        const QByteArray digits = takeBase64Digits(text, at);
        // What precedes the Base64, such as a path, may look like it and shift its groups of four.
        for (qsizetype skipped = 0; skipped < 4 && digits.size() - skipped >= fewestDigits;
             ++skipped) {
            const QByteArray decoded = QByteArray::fromBase64(digits.sliced(skipped));
            const QByteArray rewritten = rewrite(decoded);
            if (rewritten == decoded)
                continue;
            result += text.sliced(copied, start - copied);
            result += mask.isEmpty() ? QByteArray(digits.first(skipped) + rewritten.toBase64())
                                     : mask;
            copied = at;
            while (text.mid(copied, 1) == "=" || text.mid(copied, 3) == "%3D")
                copied += text[copied] == '=' ? 1 : 3;
            at = copied - 1;
            break;
        }
    }
    return result + text.sliced(copied);
}

} // namespace millrace
