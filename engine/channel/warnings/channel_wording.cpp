// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/channel_wording.h"

#include "engine/base/literals.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/script/analysis/script_tokens.h"

#include <QRegularExpression>

#include <algorithm>
#include <mutex>

namespace millrace {

namespace {

// Finds the 'undefined' of `typeof x != 'undefined'` and of `text.replace('undefined', '')`.
bool isOnlySearchedFor(const ScriptTokens &tokens, size_t at)
{
    constexpr QByteArrayView comparisons = "== != === !==";
    constexpr QByteArrayView searches = "equals equalsIgnoreCase indexOf lastIndexOf includes "
                                        "contains startsWith endsWith replace replaceAll split";
    const bool isRegex = tokens[at].text.startsWith('/');
    const bool isCompared = tokens[at - 1].isOneOf(comparisons) || tokens.is(at - 1, "case")
        || tokens[at + 1].isOneOf(comparisons);
    return isRegex || isCompared || (tokens.is(at - 1, "(") && tokens[at - 2].isOneOf(searches));
}

QByteArrayList literalsOfScript(const QByteArray &script)
{
    const ScriptTokens tokens(script);
    QByteArrayList literals;
    for (size_t at = 1; at < tokens.size(); ++at) {
        const ScriptToken &token = tokens[at];
        if (token.kind != e4x::TokenKind::String || isOnlySearchedFor(tokens, at))
            continue;

        if (token.isQuoted()) {
            size_t next = at;
            literals += token.content().toByteArray();
            const std::optional<QString> value = tokens.joinedText(next);
            if (value && token.content().contains('\\'))
                literals += value->toUtf8();
            continue;
        }

        // A template or XML literal goes on between its expressions, up to the next other token.
        size_t next = at + 1;
        while (tokens[next].opensEmbedded)
            next = tokens.skip(next);
        const char *end = next < tokens.size() ? tokens[next].text.data() : script.constEnd();
        literals += QByteArrayView(token.text.data(), end).toByteArray();
    }
    return literals;
}

// These methods of StringUtils have the separator as a later argument.
bool isSplitterOfCommons(const ScriptToken &token)
{
    return token.isOneOf("substringBefore substringBeforeLast substringAfter substringAfterLast "
                         "substringBetween splitPreserveAllTokens splitByWholeSeparator "
                         "splitByWholeSeparatorPreserveAllTokens StringTokenizer");
}

bool namesFunctionOf(const QByteArray &code, const QByteArray &codeTemplate)
{
    static const QRegularExpression definition(
        uR"((?|\bfunction\s+([\w$]+)|^(?:var|let|const)\s+([\w$]+)))"_s,
        QRegularExpression::MultilineOption);
    for (const auto &match : definition.globalMatch(QString::fromLatin1(codeTemplate))) {
        const QByteArray name = match.captured(1).toLatin1();
        if (code.contains(name + '(') || code.contains(name + " (") || code.contains(name + '.'))
            return true;
    }
    return false;
}

// Returns the texts at which a script may take others apart.
QByteArrayList splittersOfScript(const QByteArray &script)
{
    const ScriptTokens tokens(script);
    QByteArrayList splitters;
    QByteArrayList quoted;
    bool splitsAtVariable = false;
    for (size_t at = 1; at < tokens.size(); ++at) {
        const ScriptToken &token = tokens[at];
        const bool isSought = tokens.is(at - 1, "(")
            && tokens[at - 2].isOneOf("split indexOf lastIndexOf RegExp");
        if (token.kind != e4x::TokenKind::String) {
            splitsAtVariable |= (isSought && tokens.is(at - 2, "split"))
                || isSplitterOfCommons(token);
        } else if (isSought && token.text.startsWith('`')) {
            splitters += token.text.toByteArray();
        } else if (token.isQuoted()) {
            (isSought ? splitters : quoted) += token.content().toByteArray();
        } else if (token.text.startsWith('/') && !tokens[at - 2].isOneOf("replace replaceAll")) {
            // Elsewhere in a regular expression, a bar separates alternatives.
            static const QRegularExpression plain(uR"(\\.|\[[^\]]*\]|[^|])"_s);
            for (const auto &match : plain.globalMatch(QString::fromUtf8(token.text)))
                splitters += match.captured().toUtf8();
        }
    }
    return splitsAtVariable ? splitters + quoted : splitters;
}

} // namespace

struct ChannelWording::Texts
{
    QByteArrayList scripts; // Including the code templates.
    QByteArrayList codeTemplates;
    std::once_flag isAnalyzed;
    // Apart from the templates, these are filled in on first use.
    OwnWording own;
    QByteArrayList allLiterals; // Including single characters.
    QByteArray splitters;
};

ChannelWording::ChannelWording(const ChannelConfig &config, const ChannelServices &services)
    : m_texts(std::make_shared<Texts>())
{
    m_texts->scripts << services.globalScripts.preprocessing.toUtf8()
                     << services.globalScripts.postprocessing.toUtf8()
                     << services.globalScripts.deploy.toUtf8();
    for (const CodeTemplate &each : services.codeTemplates)
        m_texts->codeTemplates += each.code;
    m_texts->scripts += m_texts->codeTemplates;
    for (const ChannelScript &script :
         scriptsOfChannel(config, services.connectors, services.scriptLimits.access))
        m_texts->scripts += script.text.value_or(QByteArray());

    m_texts->own.templates += config.source.transformer.outboundTemplate;
    for (const ConnectorConfig &destination : config.destinations)
        m_texts->own.templates += destination.transformer.outboundTemplate;
}

void ChannelWording::analyze() const
{
    std::call_once(m_texts->isAnalyzed, [this] {
        const Budget::Suspension suspension; // It is done for all messages of the channel.
        for (const QByteArray &script : std::as_const(m_texts->scripts)) {
            m_texts->allLiterals += literalsOfScript(script);
            m_texts->splitters += splittersOfScript(script).join();
        }
        m_texts->own.literals = m_texts->allLiterals;
        m_texts->own.literals.removeIf([](const QByteArray &each) { return each.size() < 2; });
        m_texts->own.copiesMarkup = mentions(u"toXMLString"_s) || mentions(u"xsl:copy"_s);
        m_texts->own.recasedWords = wordsMadeByChangeOfCase(allCode());
    });
}

OwnWording ChannelWording::own() const
{
    if (!m_texts)
        return {};
    analyze();
    return m_texts->own;
}

bool ChannelWording::mayHaveJoined(const QByteArray &value, char separator) const
{
    if (!m_texts)
        return false;
    analyze();
    // The expressions of a template literal hide what it gives.
    return std::ranges::any_of(std::as_const(m_texts->allLiterals), [&](const QByteArray &each) {
        return each.contains(separator) && (each.startsWith('`') || value.contains(each));
    });
}

bool ChannelWording::maySplitAt(char separator) const
{
    if (!m_texts)
        return false;
    analyze();
    return m_texts->splitters.contains(separator);
}

bool ChannelWording::looksFor(const QString &word) const
{
    if (!m_texts)
        return false;
    const QRegularExpression test(
        uR"(\btypeof\b[^=;\n]*=+\s*['"]\w+(*SKIP)(*FAIL)|(['"/]|\bis)(%1|%2))"_s.arg(
            QRegularExpression::escape(word),
            QRegularExpression::escape(QString::fromLatin1(markOfWord(word.toLatin1())))));
    return std::ranges::any_of(std::as_const(m_texts->scripts), [&test](const QByteArray &script) {
        return QString::fromLatin1(script).contains(test);
    });
}

QByteArray ChannelWording::codeRunBy(const QByteArray &script) const
{
    QByteArray code = script;
    QByteArrayList others = m_texts ? m_texts->codeTemplates : QByteArrayList();
    const auto addIfCalled = [&code](const QByteArray &codeTemplate) {
        const bool isCalled = namesFunctionOf(code, codeTemplate);
        if (isCalled)
            code += '\n' + codeTemplate;
        return isCalled;
    };
    while (others.removeIf(addIfCalled) > 0)
        continue;
    return code;
}

QByteArray ChannelWording::allCode() const
{
    if (!m_texts)
        return {};
    QByteArrayList own = m_texts->scripts;
    own.removeIf([this](const QByteArray &each) { return m_texts->codeTemplates.contains(each); });
    return codeRunBy(own.join('\n'));
}

bool ChannelWording::mayRead(const QString &segment, int field) const
{
    if (!m_texts)
        return false;

    const QRegularExpression name(uR"(\b%1\b(?:([.-])(\d*))?)"_s.arg(segment));
    bool namesSegment = false;
    bool namesEarlierField = false;
    for (const QByteArray &script : std::as_const(m_texts->scripts)) {
        for (const QRegularExpressionMatch &match : name.globalMatch(QString::fromLatin1(script))) {
            const bool hasNumber = match.capturedLength(2) > 0;
            if (hasNumber ? match.captured(2).toInt() >= field : match.hasCaptured(1))
                return true;
            namesSegment = true;
            namesEarlierField = namesEarlierField || hasNumber;
        }
    }
    return namesSegment && !namesEarlierField;
}

bool ChannelWording::mentions(const QString &name) const
{
    const auto hasName = [bytes = name.toUtf8()](const QByteArray &script) {
        return script.contains(bytes);
    };
    return m_texts && std::ranges::any_of(std::as_const(m_texts->scripts), hasName);
}

} // namespace millrace
