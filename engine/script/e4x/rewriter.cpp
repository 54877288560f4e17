// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/rewriter.h"

#include "engine/script/e4x/parser.h"

#include <algorithm>
#include <array>

namespace millrace::e4x {

namespace {

// Looks for names through which a script without E4X syntax can obtain XML.
XmlValues namedXml(QByteArrayView source)
{
    static constexpr std::array words{
        QByteArrayView("msg"),           QByteArrayView("tmp"),
        QByteArrayView("XML"),           QByteArrayView("XMLList"),
        QByteArrayView("createSegment"), QByteArrayView("createSegmentAfter")};
    XmlValues found = XmlValues::None;
    qsizetype start = 0;
    for (qsizetype i = 0; i <= source.size(); ++i) {
        if (i < source.size() && isNamePart(source[i]))
            continue;
        const QByteArrayView word = source.sliced(start, i - start);
        if (std::find(words.begin(), words.end(), word) != words.end())
            return XmlValues::Possible;
        if (word.startsWith('$') || word.endsWith("Map") || word == "java" || word == "javax"
            || word == "org" || word == "com" || word == "Packages") // $c, channelMap …
            found = XmlValues::InMaps;
        start = i + 1;
    }
    return found;
}

} // namespace

XmlValues xmlValuesIn(const QByteArray &source)
{
    return rewriteScript(source, XmlValues::None).usesE4x ? XmlValues::Possible : namedXml(source);
}

void TopLevelNames::add(const TopLevelNames &other)
{
    for (auto name = other.declarations.begin(); name != other.declarations.end(); ++name)
        declarations[name.key()] += name.value();
    constants += other.constants;
    free += other.free;
    aliasesBuiltIn |= other.aliasesBuiltIn;
}

void TopLevelNames::inherit(const TopLevelNames &outer)
{
    for (const QByteArray &name : outer.constants) {
        if (!declarations.contains(name))
            constants.insert(name);
    }
}

TopLevelNames topLevelNamesIn(const QByteArray &source)
{
    ScriptParser parser(source, XmlValues::None);
    try {
        parser.parse();
    } catch (const ScriptSyntaxError &) {
        return {};
    }
    TopLevelNames names = parser.scopes().topLevelNames();
    names.aliasesBuiltIn = parser.aliasesBuiltIn();
    return names;
}

RewrittenScript rewriteScript(const QByteArray &source, XmlValues values,
                              const TopLevelNames *shared, const ProbeOptions &probes)
{
    RewrittenScript result;
    result.source = source;
    std::optional<ScriptParser> parser(std::in_place, source, values, ScopeChanges(), probes);
    try {
        parser->parse();
        if (parser->hasFormatCharacters()) {
            RewrittenScript plain = rewriteScript(parser->withoutFormatCharacters(), values, shared,
                                                  probes);
            if (plain.problem) // Removing a format character joined two tokens.
                plain.source = source;
            return plain;
        }
        // The meaning of a name depends on declarations that follow it, so this takes a second
        // pass.
        const Scopes &scopes = parser->scopes();
        ScopeChanges changes = scopes.changes(shared ? *shared : scopes.topLevelNames());
        changes.aliasesBuiltIn = parser->aliasesBuiltIn() || (shared && shared->aliasesBuiltIn);
        if (changes.usesIterator || changes.aliasesBuiltIn || !changes.tokens.isEmpty())
            parser.emplace(source, values, std::move(changes), probes).parse();
        result.source = parser->rewritten(result.map);
        result.functions = parser->functions();
        result.probes = parser->probes();
    } catch (const ScriptSyntaxError &error) {
        result.problem = SyntaxProblem{lineOf(source, error.position),
                                       columnOf(source, error.position), error.message};
    }

    result.usesE4x = parser->usesE4x();
    result.usesLegacyRegExp = parser->usesLegacyRegExp();
    return result;
}

} // namespace millrace::e4x
