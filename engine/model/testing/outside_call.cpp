// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/outside_call.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/text/json_text.h"

#include <QJsonValue>

#include <algorithm>

namespace millrace {

namespace {

// Returns the texts between the wildcards of `pattern`.
QByteArrayList literalPieces(QByteArray pattern)
{
    pattern.replace(credentialMask, anyText);
    QByteArrayList pieces;
    qsizetype from = 0;
    for (qsizetype at; (at = pattern.indexOf(anyText, from)) >= 0; from = at + qstrlen(anyText))
        pieces += pattern.sliced(from, at - from);
    return pieces << pattern.sliced(from);
}

QString comparableTarget(const OutsideCall &call)
{
    using enum OutsideCall::Kind;
    return call.kind == Query || call.kind == Update ? call.target.simplified() : call.target;
}

QString excerptAround(const QByteArray &content, qsizetype position)
{
    constexpr qsizetype length = 120, lead = 40;
    const qsizetype start = content.size() <= length ? 0 : std::max<qsizetype>(0, position - lead);
    QString text = QString::fromUtf8(content.mid(start, length));
    text.replace(u'\r', u"\\r"_s).replace(u'\n', u"\\n"_s);
    return (start > 0 ? u"…"_s : QString()) + text
        + (start + length < content.size() ? u"…"_s : QString());
}

} // namespace

bool matchesPattern(const QByteArray &pattern, const QByteArray &text)
{
    if (!pattern.contains(anyText) && !pattern.contains(credentialMask))
        return pattern == text;
    QByteArrayList pieces = literalPieces(pattern);
    const QByteArray first = pieces.takeFirst();
    const QByteArray last = pieces.takeLast();
    if (!text.startsWith(first) || !text.endsWith(last))
        return false;
    qsizetype from = first.size();
    for (const QByteArray &piece : std::as_const(pieces)) {
        const qsizetype at = text.indexOf(piece, from);
        if (at < 0)
            return false;
        from = at + piece.size();
    }
    return from <= text.size() - last.size();
}

QString callKindName(OutsideCall::Kind kind)
{
    using enum OutsideCall::Kind;
    switch (kind) {
    case Query: return u"query"_s;
    case Update: return u"update"_s;
    case Http: return u"http"_s;
    case Read: return u"read"_s;
    case Exists: return u"exists"_s;
    case List: return u"list"_s;
    case Route: return u"route"_s;
    case Write: return u"write"_s;
    case Append: return u"append"_s;
    case MakeFolder: return u"mkdir"_s;
    case Delete: return u"delete"_s;
    case Move: return u"move"_s;
    case Copy: return u"copy"_s;
    case Touch: return u"touch"_s;
    case Rollback: return u"rollback"_s;
    case Mail: return u"mail"_s;
    case Publish: return u"publish"_s;
    case Control: return u"control"_s;
    }
    return {};
}

std::optional<OutsideCall::Kind> callKindOfName(const QString &name)
{
    using Kind = OutsideCall::Kind;
    const QString word = name.section(u' ', 0, 0);
    for (int kind = 0; kind <= int(Kind::Control); ++kind) {
        if (callKindName(Kind(kind)) == word)
            return Kind(kind);
    }
    return std::nullopt;
}

QString OutsideCall::name() const
{
    return QString(callKindName(kind) + u' ' + comparableTarget(*this)).trimmed();
}

bool OutsideCall::isWrite() const
{
    if (kind == Kind::Http)
        return !target.startsWith(u"GET ") && !target.startsWith(u"HEAD ");
    return kind == Kind::Update || kind >= Kind::Route;
}

bool OutsideCall::matches(const OutsideCall &actual) const
{
    const auto isSent = [&actual](const QString &header) {
        return std::ranges::any_of(actual.headers, [&header](const QString &line) {
            return matchesPattern(header.toUtf8(), line.toUtf8());
        });
    };
    return kind == actual.kind
        && (!content || matchesPattern(*content, actual.content.value_or(QByteArray())))
        && matchesPattern(comparableTarget(*this).toUtf8(), comparableTarget(actual).toUtf8())
        && std::ranges::all_of(headers, isSent);
}

QString OutsideCall::description(const OutsideCall *other) const
{
    QStringList details = headers;
    if (content && !content->isEmpty() && *content != "[]") {
        const QByteArray compared = other ? other->content.value_or(QByteArray()) : QByteArray();
        details += excerptAround(*content,
                                 std::ranges::mismatch(*content, compared).in1 - content->begin());
    }
    const QString call = u"%1 \"%2\""_s.arg(callKindName(kind), comparableTarget(*this));
    return details.isEmpty() ? call : QString(call + u" with "_s + details.join(u", "_s));
}

QByteArray parametersText(const ValueList &parameters)
{
    QByteArrayList items;
    for (const Value &parameter : parameters) {
        QByteArray item;
        const QJsonValue plain = valueToPlainJson(parameter);
        if (parameter.isNull()) {
            item = "null";
        } else if (const double *number = parameter.get<double>(); number && plain.isDouble()) {
            appendJsonNumber(item, *number);
            item = '"' + item + '"';
        } else {
            const QString text = parameter.get<DateValue>() ? plain.toString() : parameter.toText();
            appendJsonString(item, QStringView(text));
        }
        items += item;
    }
    return '[' + items.join(", ") + ']';
}

} // namespace millrace
