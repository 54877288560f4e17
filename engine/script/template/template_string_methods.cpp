// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_string_methods.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/charset.h"
#include "engine/text/java/java_regex_cache.h"

#include <QString>

#include <algorithm>
#include <limits>
#include <span>

namespace millrace {

namespace {

// A method fails if its result would exceed these limits.
constexpr qsizetype maxLength = 256 << 20; // UTF-16 units
constexpr qsizetype maxParts = 4 << 20;

using Handler = TemplateCall (*)(const QString &text, const TemplateArguments &arguments);

constexpr auto done = &TemplateCall::done;

QString textAt(const TemplateArguments &arguments, size_t i)
{
    return stringWithByteOrderMark(arguments[i].text());
}

// Reads an index or count argument.
std::optional<qint32> intAt(const TemplateArguments &arguments, size_t i)
{
    const std::optional<TemplateValue> number = i < arguments.size() ? arguments[i].number()
                                                                     : std::nullopt;
    if (!number)
        return std::nullopt;
    return qint32(std::clamp<qint64>(number->toLong(), std::numeric_limits<qint32>::min(),
                                     std::numeric_limits<qint32>::max()));
}

TemplateCall stringIndexOutOfBounds(const QString &text, qint64 index)
{
    return TemplateCall::failed(
        u"index %1 is out of bounds for a text of length %2"_s.arg(index).arg(text.size()));
}

TemplateCall tooLarge()
{
    return TemplateCall::failed(u"the result of a method is too large"_s);
}

std::shared_ptr<TemplateList> listOf(const QStringList &texts)
{
    auto list = std::make_shared<TemplateList>();
    for (const QString &text : texts)
        list->items.emplace_back(text);
    return list;
}

qint32 javaHashCode(const QString &text)
{
    quint32 hash = 0;
    for (const QChar c : text)
        hash = hash * 31 + c.unicode();
    return qint32(hash);
}

qint32 compareTexts(const QString &left, const QString &right)
{
    const auto [a, b] = std::mismatch(left.begin(), left.end(), right.begin(), right.end());
    if (a == left.end() || b == right.end())
        return qint32(left.size() - right.size());
    return qint32(a->unicode()) - qint32(b->unicode());
}

bool isBlankChar(QChar c)
{
    return c.unicode() <= ' ';
}

// Like String.trim(), removes all characters up to U+0020.
QString trimmed(const QString &text)
{
    const auto begin = std::find_if_not(text.begin(), text.end(), isBlankChar);
    const auto end =
        std::find_if_not(text.rbegin(), std::make_reverse_iterator(begin), isBlankChar).base();
    return QString(begin, end - begin);
}

// Like Character.isWhitespace(), which excludes the no-break spaces.
bool isJavaWhitespace(QChar c)
{
    return (c.isSpace() && !QStringView(u"\x85\u00a0\u2007\u202f").contains(c))
        || (c.unicode() >= 0x1c && c.unicode() <= 0x1f);
}

QString stripLeading(const QString &text)
{
    return text.sliced(std::ranges::find_if_not(text, isJavaWhitespace) - text.begin());
}

QString stripTrailing(QStringView text)
{
    while (!text.isEmpty() && isJavaWhitespace(text.back()))
        text.chop(1);
    return text.toString();
}

// In indexOf() and lastIndexOf(), a number is a code point.
QString soughtText(const TemplateArguments &arguments)
{
    if (!arguments[0].isNumber())
        return textAt(arguments, 0);
    return QStringView(QChar::fromUcs4(char32_t(arguments[0].toLong()))).toString();
}

TemplateCall startsWith(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> from = arguments.size() > 1 ? intAt(arguments, 1) : 0;
    if (!from)
        return {};
    return done(*from >= 0 && *from <= text.size()
                && QStringView(text).sliced(*from).startsWith(textAt(arguments, 0)));
}

TemplateCall substring(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> from = intAt(arguments, 0);
    const std::optional<qint32> to = arguments.size() > 1 ? intAt(arguments, 1)
                                                          : std::optional(qint32(text.size()));
    if (!from || !to)
        return {};
    if (*from < 0 || *to > text.size() || *from > *to)
        return stringIndexOutOfBounds(text, *from < 0 ? *from : *to);
    return done(text.mid(*from, *to - *from));
}

TemplateCall charAt(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> at = intAt(arguments, 0);
    if (!at)
        return {};
    return *at >= 0 && *at < text.size() ? done(QString(text[*at]))
                                         : stringIndexOutOfBounds(text, *at);
}

TemplateCall indexOf(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> from = arguments.size() > 1 ? intAt(arguments, 1) : 0;
    return from ? done(qint32(text.indexOf(soughtText(arguments),
                                           std::clamp<qsizetype>(*from, 0, text.size()))))
                : TemplateCall();
}

TemplateCall lastIndexOf(const QString &text, const TemplateArguments &arguments)
{
    const QString sought = soughtText(arguments);
    const std::optional<qint32> from = arguments.size() > 1 ? intAt(arguments, 1)
                                                            : std::optional(qint32(text.size()));
    if (!from)
        return {};
    return done(*from < 0 ? qint32(-1)
                          : qint32(text.lastIndexOf(
                                sought, std::min(qsizetype(*from), text.size() - sought.size()))));
}

TemplateCall regexFailure(const Error &error)
{
    return TemplateCall::failed(u"the regular expression cannot be used: "_s + error.message);
}

TemplateCall replaceMatches(const QString &text, const TemplateArguments &arguments,
                            JavaRegex::Replace scope)
{
    const Result<JavaRegex> regex = cachedJavaRegex(textAt(arguments, 0));
    const Result<QString> result = regex ? regex->replace(text, textAt(arguments, 1), scope)
                                         : regex.error();
    return result ? done(*result) : regexFailure(result.error());
}

TemplateCall split(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> limit = arguments.size() > 1 ? intAt(arguments, 1) : 0;
    if (!limit)
        return {};
    const Result<JavaRegex> regex = cachedJavaRegex(textAt(arguments, 0));
    const Result<QStringList> parts = regex ? regex->split(text, *limit) : regex.error();
    return parts ? done(listOf(*parts)) : regexFailure(parts.error());
}

TemplateCall matches(const QString &text, const TemplateArguments &arguments)
{
    const Result<JavaRegex> regex = cachedJavaRegex(textAt(arguments, 0));
    const Result<bool> result = regex ? regex->matches(text) : regex.error();
    return result ? done(*result) : regexFailure(result.error());
}

TemplateCall repeat(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> count = intAt(arguments, 0);
    if (!count)
        return {};
    if (*count < 0 || (!text.isEmpty() && *count > maxLength / text.size()))
        return tooLarge();
    Budget::charge(2 * text.size() * *count);
    return done(text.repeated(*count));
}

TemplateCall bytes(const QString &text, const TemplateArguments &arguments)
{
    const Result<Charset> charset = arguments.empty() ? Charset()
                                                      : Charset::named(textAt(arguments, 0));
    if (!charset)
        return TemplateCall::failed(charset.error().message);
    Budget::charge(text.size() * qint64(sizeof(TemplateValue)));
    if (text.size() > maxParts)
        return tooLarge();
    auto list = std::make_shared<TemplateList>();
    for (const char byte : charset->fromUtf8(text.toUtf8()))
        list->items.emplace_back(qint32(qint8(byte)));
    return done(std::move(list));
}

TemplateCall characters(const QString &text)
{
    Budget::charge(text.size() * qint64(sizeof(TemplateValue)));
    if (text.size() > maxParts)
        return tooLarge();
    return done(listOf(text.split(QString(), Qt::SkipEmptyParts)));
}

TemplateCall replace(const QString &text, const TemplateArguments &arguments)
{
    const QString sought = textAt(arguments, 0), put = textAt(arguments, 1);
    const qint64 added = put.size() > sought.size() ? text.count(sought) * put.size() : 0;
    Budget::charge(2 * added);
    if (added > maxLength)
        return tooLarge();
    return done(QString(text).replace(sought, put));
}

TemplateCall codePointAt(const QString &text, const TemplateArguments &arguments)
{
    const std::optional<qint32> at = intAt(arguments, 0);
    if (!at)
        return {};
    return *at >= 0 && *at < text.size() ? done(qint32(text.mid(*at, 2).toUcs4().front()))
                                         : stringIndexOutOfBounds(text, *at);
}

TemplateCall join(const QString &, const TemplateArguments &arguments)
{
    const TemplateList *list = arguments.size() == 2 ? arguments[1].list() : nullptr;
    const QByteArray separator = arguments[0].text();
    QByteArrayList parts;
    qint64 length = 0;
    for (const TemplateValue &item :
         list ? std::span(list->items) : std::span(arguments).subspan(1)) {
        parts += item.text();
        length += parts.last().size() + separator.size();
        Budget::charge(parts.last().size() + separator.size());
        if (length > maxLength)
            return tooLarge();
    }
    return done(parts.join(separator));
}

TemplateCall formatInScript(const QString &, const TemplateArguments &)
{
    return TemplateCall::unsupported(u"not supported in templates; format the value in a script"_s);
}

struct Method
{
    const char *name;
    size_t minArguments;
    size_t maxArguments;
    Handler call;
};

using Text = const QString &;
using Arguments = const TemplateArguments &;

constexpr Method methods[] = {
    {"length", 0, 0, [](Text t, Arguments) { return done(qint32(t.size())); }},
    {"isEmpty", 0, 0, [](Text t, Arguments) { return done(t.isEmpty()); }},
    {"isBlank", 0, 0, [](Text t, Arguments) { return done(stripLeading(t).isEmpty()); }},
    {"trim", 0, 0, [](Text t, Arguments) { return done(trimmed(t)); }},
    {"strip", 0, 0, [](Text t, Arguments) { return done(stripTrailing(stripLeading(t))); }},
    {"toUpperCase", 0, 0, [](Text t, Arguments) { return done(t.toUpper()); }},
    {"toLowerCase", 0, 0, [](Text t, Arguments) { return done(t.toLower()); }},
    {"hashCode", 0, 0, [](Text t, Arguments) { return done(javaHashCode(t)); }},
    {"intern", 0, 0, [](Text t, Arguments) { return done(t); }},
    {"getBytes", 0, 1, bytes},
    {"toCharArray", 0, 0, [](Text t, Arguments) { return characters(t); }},
    {"charAt", 1, 1, charAt},
    {"substring", 1, 2, substring},
    {"concat", 1, 1, [](Text t, Arguments a) { return done(QString(t + textAt(a, 0))); }},
    {"contains", 1, 1, [](Text t, Arguments a) { return done(t.contains(textAt(a, 0))); }},
    {"contentEquals", 1, 1, [](Text t, Arguments a) { return done(t == textAt(a, 0)); }},
    {"startsWith", 1, 2, startsWith},
    {"endsWith", 1, 1, [](Text t, Arguments a) { return done(t.endsWith(textAt(a, 0))); }},
    {"equalsIgnoreCase", 1, 1,
     [](Text t, Arguments a) { return done(t.compare(textAt(a, 0), Qt::CaseInsensitive) == 0); }},
    {"compareTo", 1, 1, [](Text t, Arguments a) { return done(compareTexts(t, textAt(a, 0))); }},
    {"compareToIgnoreCase", 1, 1,
     [](Text t, Arguments a) { return done(compareTexts(t.toLower(), textAt(a, 0).toLower())); }},
    {"indexOf", 1, 2, indexOf},
    {"lastIndexOf", 1, 2, lastIndexOf},
    {"replace", 2, 2, replace},
    {"replaceAll", 2, 2,
     [](Text t, Arguments a) { return replaceMatches(t, a, JavaRegex::Replace::All); }},
    {"replaceFirst", 2, 2,
     [](Text t, Arguments a) { return replaceMatches(t, a, JavaRegex::Replace::First); }},
    {"matches", 1, 1, matches},
    {"split", 1, 2, split},
    {"repeat", 1, 1, repeat},
    {"stripLeading", 0, 0, [](Text t, Arguments) { return done(stripLeading(t)); }},
    {"stripTrailing", 0, 0, [](Text t, Arguments) { return done(stripTrailing(t)); }},
    {"subSequence", 2, 2, substring},
    {"codePointAt", 1, 1, codePointAt},
    {"valueOf", 1, 1, [](Text, Arguments a) { return done(a[0].text()); }},
    {"join", 2, SIZE_MAX, join},
    {"format", 1, SIZE_MAX, formatInScript},
    {"formatted", 0, SIZE_MAX, formatInScript},
};

} // namespace

TemplateCall callString(const QByteArray &text, const QByteArray &method,
                        const TemplateArguments &arguments)
{
    const auto isMatch = [&](const Method &m) {
        return method == m.name && arguments.size() >= m.minArguments
            && arguments.size() <= m.maxArguments;
    };
    const auto found = std::find_if(std::begin(methods), std::end(methods), isMatch);
    const bool hasNull = std::any_of(arguments.begin(), arguments.end(),
                                     [](const TemplateValue &v) { return v.isNull(); });
    if (found == std::end(methods))
        return {};
    if (hasNull)
        return method == "equalsIgnoreCase" ? done(false)
                                            : TemplateCall::failed(u"an argument is null"_s);
    const Budget::Scope scope; // The renderer charges the result.
    return found->call(stringWithByteOrderMark(text), arguments);
}

} // namespace millrace
