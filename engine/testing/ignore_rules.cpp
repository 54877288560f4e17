// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/ignore_rules.h"

#include "engine/authoring/content/content_structure.h"
#include "engine/model/matching/field_stage.h"
#include "engine/store/search/searchable_content.h"

namespace millrace {

namespace {

QString rulePattern(const QString &rule)
{
    const QString pattern = QRegularExpression::escape(rule)
                                .replace(uR"(\[\*\])"_s, uR"((?:\[[\d*]+\])?)"_s)
                                .replace(uR"(\*)"_s, u".*"_s);
    // A rule covers what is below it: "PID-3" covers "PID-3[2].1", but not "PID-30".
    const bool isJson = rule.contains(u"$.") || rule.contains(u"$[");
    return (isJson ? uR"(\A%1(?:\z|[/\[.]))"_s : uR"(\A%1(?:\z|[/\[]|[-.]\d))"_s).arg(pattern);
}

// Returns a pattern for the parts of a stage, such as "d2/sent" for `sent[Lab]:`.
QRegularExpression partsOfStage(const StagedField &field, const ChannelConfig &channel)
{
    static const QHash<ContentType, QString> kinds{
        {ContentType::Encoded, u"encoded"_s},
        {ContentType::Sent, u"sent"_s},
        {ContentType::Response, u"response"_s},
        {ContentType::ProcessedResponse, u"processedResponse"_s}};
    const QString nothing = u"(?!)"_s;
    const QString kind = field.types.size() == 1 ? kinds.value(field.types.front(), nothing)
                                                 : u".*"_s;
    if (field.connector.isEmpty())
        return QRegularExpression(uR"((\A|/)%1\z)"_s.arg(kind));

    const std::optional<MetaDataId> id = connectorNamed(channel, field.connector);
    if (!id)
        return QRegularExpression(nothing);
    const QString connector = id == sourceMetaDataId ? u"source"_s : u"d%1"_s.arg(*id);
    return QRegularExpression(uR"((\A|/)%1/%2\z)"_s.arg(connector, kind));
}

} // namespace

IgnoreRules::IgnoreRules(const QStringList &rules, const ChannelConfig &channel)
    : m_rules(rules.begin(), rules.end())
{
    for (const QString &rule : rules) {
        if (!rule.trimmed().isEmpty())
            m_patterns.emplace_back(rulePattern(rule.trimmed()));
        const StagedField field = StagedField::parse(rule.trimmed());
        if (const Result<FieldSelector> path = FieldSelector::parse(field.path))
            (path->hasQualifier() ? m_qualified : m_paths)
                .push_back({*path, partsOfStage(field, channel)});
    }
}

IgnoreRules::Content IgnoreRules::examine(const QByteArray &content, const TextFormat &format) const
{
    Content examined{format, {}};
    // Selecting needs all values at once. Without it, more is reported, and never less.
    constexpr qsizetype maxSelectedBytes = 4 << 20;
    if (m_qualified.empty() || content.size() > maxSelectedBytes)
        return examined;

    const StageFormat records{.content = ContentType::Encoded, .dataType = format.dataType};
    const std::vector<authoring::ContentField> fields = authoring::contentFields(content, format);
    for (const auto &[path, parts] : m_qualified) {
        const Outline outline = outlineIn(path.syntax(), content,
                                          format.kind == TextKind::Records ? &records : nullptr);
        for (const FieldSelector::Selected &selected : path.select(content, outline)) {
            for (const authoring::ContentField &field : fields) {
                if (field.range.start < selected.start || field.range.end > selected.end)
                    continue;
                if (path.attribute().isEmpty()) {
                    examined.qualified.insert(field.name(), parts);
                } else if (field.name().endsWith(u"/@"_s + path.attribute())) {
                    examined.qualified.insert(field.name(), parts);
                    break; // The range is that of the element, and so includes its children.
                }
            }
        }
    }
    return examined;
}

bool IgnoreRules::matches(const TestDifference &difference, const Content &content) const
{
    // Most rules were proposed by rulesForPaths(), and those are found without trying each pattern.
    const QString path = difference.path();
    if (m_rules.contains(path) || m_rules.contains(ruleForBatch(path)))
        return true;
    const auto isAmong = [&difference](const QRegularExpression &parts) {
        return difference.part.contains(parts);
    };
    if (std::ranges::any_of(content.qualified.values(difference.field), isAmong))
        return true;

    const QString slashed = authoring::slashedName(difference.field, content.format);
    QStringList names{path, difference.field};
    if (slashed != difference.field) {
        const QString slashedWithPart = difference.part + u'/' + slashed;
        if (m_rules.contains(slashedWithPart) || m_rules.contains(ruleForBatch(slashedWithPart)))
            return true;
        names << slashed << slashedWithPart;
    }
    for (const QRegularExpression &pattern : m_patterns) {
        if (std::ranges::any_of(names, [&](const QString &name) { return name.contains(pattern); }))
            return true;
    }

    const Result<FieldSelector> field = FieldSelector::parse(difference.field);
    return field && std::ranges::any_of(m_paths, [&](const PathRule &rule) {
               return rule.path.covers(*field) && isAmong(rule.parts);
           });
}

QStringList rulesForPaths(QStringList paths)
{
    paths.removeDuplicates();
    QHash<QString, int> counts;
    for (const QString &path : std::as_const(paths))
        ++counts[ruleForBatch(path)];
    for (QString &path : paths) {
        if (const QString rule = ruleForBatch(path); counts.value(rule) > 1)
            path = rule;
    }
    paths.removeDuplicates();
    return paths;
}

} // namespace millrace
