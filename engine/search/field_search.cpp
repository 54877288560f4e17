// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/search/field_search.h"

#include "engine/base/literals.h"
#include "engine/search/search_pattern.h"
#include "engine/xml/xml_escaping.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace millrace {

namespace {

QRegularExpressionMatch matchFieldPath(const QString &text)
{
    static const QRegularExpression path(
        uR"(^(?:(?<segment>[A-Za-z](?:[A-Za-z\d]{2}|\d)|G[ES]|H[IL]|LX|S[ET])(?:\[(?<occurrence>N)\])?-(?<field>N))"
        uR"((?:\[(?<repetition>N)\])?(?:\.(?<component>N)(?:\.(?<subcomponent>N))?)?)"
        uR"(|(?<xml>/?(?:/(?:NAME|\*)(?:\[N\])?)+)(?:/@(?<attribute>NAME))?)"
        uR"(|\$(?<json>(?:\.(?:[\w@$-]+|\*)|\[(?:\d{1,9}|\*)\])+)))"_s
            .replace("NAME"_L1, R"([\w.-]+(?::[\w.-]+)?)"_L1)
            .replace(u'N', R"([1-9]\d{0,8})"_L1),
        QRegularExpression::UseUnicodePropertiesOption);
    return path.match(text);
}

// A name without a prefix matches any prefix.
bool isXmlNameOf(const QString &wanted, const QString &name)
{
    return wanted == name || wanted == QStringView(name).sliced(name.indexOf(u':') + 1);
}

QString xmlTextValue(QByteArrayView text)
{
    std::string decoded;
    return appendDecodedXml(decoded, text, XmlContent::Text) ? QString::fromUtf8(text)
                                                             : QString::fromStdString(decoded);
}

QString hl7ValueAt(QByteArrayView content, const FieldRange &range)
{
    QByteArrayView text = content.sliced(range.start, range.end - range.start);
    if (const bool isXml = range.outerStart != range.start; !isXml)
        return QString::fromUtf8(text);
    const QByteArrayView opening("<![CDATA[");
    const QByteArrayView closing("]]>");
    QString value;
    for (qsizetype start = 0; (start = text.indexOf(opening)) >= 0;) {
        const qsizetype inside = start + opening.size();
        const qsizetype end = text.indexOf(closing, inside);
        if (end < 0)
            break;
        value += xmlTextValue(text.first(start));
        value += QString::fromUtf8(text.sliced(inside, end - inside));
        text = text.sliced(end + closing.size());
    }
    return value + xmlTextValue(text);
}

} // namespace

QString withoutJsonEscapes(const QString &text)
{
    return text.contains(u'\\')
        ? QJsonDocument::fromJson("[\"" + text.toUtf8() + "\"]").array().at(0).toString(text)
        : text;
}

qsizetype FieldSelector::pathLength(const QString &text)
{
    return matchFieldPath(text).capturedLength();
}

Result<FieldSelector> FieldSelector::parse(const QString &path)
{
    const QRegularExpressionMatch match = matchFieldPath(path);
    if (!match.hasMatch() || match.capturedLength() != path.size())
        return Error{
            ErrorCode::Invalid,
            u"\"%1\" is not a path such as PID-5.1, /Patient/id/@value or $.id"_s.arg(path)};

    FieldSelector selector;
    const auto number = [&match](QStringView name) { return match.captured(name).toInt(); };
    selector.m_field = {match.captured(u"segment").toUpper(),
                        number(u"occurrence"),
                        number(u"field"),
                        number(u"repetition"),
                        number(u"component"),
                        number(u"subcomponent")};
    if (const QString xml = match.captured(u"xml"); !xml.isEmpty()) {
        selector.m_syntax = Syntax::Xml;
        selector.m_startsAnywhere = xml.startsWith("//"_L1);
        selector.m_attribute = match.captured(u"attribute");
        for (const QString &step : xml.split(u'/', Qt::SkipEmptyParts))
            selector.m_steps.push_back(
                {step.section(u'[', 0, 0), step.section(u'[', 1).remove(u']').toInt()});
    } else if (QString json = match.captured(u"json"); !json.isEmpty()) {
        selector.m_syntax = Syntax::Json;
        for (const QString &step : json.replace(u'[', ".["_L1).split(u'.', Qt::SkipEmptyParts)) {
            if (!step.startsWith(u'['))
                selector.m_steps.push_back({step});
            else
                selector.m_steps.push_back(
                    {{}, step == "[*]"_L1 ? 0 : step.sliced(1).chopped(1).toInt() + 1});
        }
    }
    return selector;
}

std::vector<FieldSelector::Selected> FieldSelector::select(QByteArrayView content,
                                                           const Outline &outline) const
{
    return m_syntax == Syntax::Hl7 ? selectFields(content, outline) : selectNodes(outline);
}

std::vector<FieldSelector::Selected> FieldSelector::selectFields(QByteArrayView content,
                                                                 const Outline &outline) const
{
    // Real fields have far fewer parts. The limit keeps the joined values linear in size.
    constexpr int maxJoinedParts = 64;
    const auto fits = [](int wanted, int number) { return wanted == 0 || wanted == number; };
    std::vector<Selected> values;
    const FieldPath *last = nullptr;
    int parts = 0;
    for (const FieldRange &range : outline.fields) {
        const FieldPath &path = range.path;
        if (path.field != m_field.field || path.segment != m_field.segment
            || !fits(m_field.occurrence, path.occurrence)
            || !fits(m_field.repetition, path.repetition)
            || !fits(m_field.component, path.component)
            || !fits(m_field.subcomponent, path.subcomponent))
            continue;
        const QString value = hl7ValueAt(content, range);
        const bool continues = last && last->occurrence == path.occurrence
            && last->repetition == path.repetition;
        const bool isNextComponent = continues && path.component > last->component;
        if (!isNextComponent && !(continues && path.subcomponent > last->subcomponent)) {
            values.push_back({value, range.start, range.end});
            parts = 1;
        } else if (++parts <= maxJoinedParts) {
            // XML may omit empty parts.
            const int distance = isNextComponent ? path.component - last->component
                                                 : path.subcomponent - last->subcomponent;
            const QString gap(std::min(distance, maxJoinedParts), isNextComponent ? u'^' : u'&');
            values.push_back({values.back().value + gap + value, values.back().start, range.end});
        }
        last = &path;
    }
    return values;
}

std::vector<FieldSelector::Selected> FieldSelector::selectNodes(const Outline &outline) const
{
    const std::vector<OutlineNode> &nodes = outline.nodes;
    const bool isJson = m_syntax == Syntax::Json;
    // Parents precede their children, so one pass finds the nodes that a step leads to.
    std::vector<bool> reached(nodes.size(), m_startsAnywhere);
    reached[0] = true;
    const auto enterArrays = [&] {
        for (size_t i = 1; i < nodes.size(); ++i) {
            const auto parent = size_t(nodes[i].parent);
            reached[i] = reached[i] || (reached[parent] && nodes[parent].isArray);
        }
    };
    for (const Step &step : m_steps) {
        if (!step.name.isEmpty())
            enterArrays();
        std::vector<bool> next(nodes.size());
        std::vector<int> counts(nodes.size());
        for (size_t i = 1; i < nodes.size(); ++i) {
            const auto parent = size_t(nodes[i].parent);
            if (!reached[parent] || nodes[parent].isArray != step.name.isEmpty())
                continue;
            if (step.name == u'*'
                || (isJson ? step.name == withoutJsonEscapes(nodes[i].name)
                           : isXmlNameOf(step.name, nodes[i].name)))
                next[i] = ++counts[parent] == step.position || step.position == 0;
        }
        reached = std::move(next);
    }
    enterArrays();

    std::vector<Selected> values;
    for (size_t i = 1; i < nodes.size(); ++i) {
        const OutlineNode &node = nodes[i];
        if (!reached[i])
            continue;
        if (m_attribute.isEmpty())
            values.push_back({isJson ? withoutJsonEscapes(node.value) : node.value.trimmed(),
                              node.start, node.end});
        for (const OutlineAttribute &attribute : node.attributes) {
            if (isXmlNameOf(m_attribute, attribute.name))
                values.push_back({attribute.value, node.start, node.end});
        }
    }
    return values;
}

QRegularExpression fieldValuePattern(const ContentCondition &condition)
{
    if (condition.kind == ContentCondition::Kind::Pattern)
        return compileSearchPattern(condition.text);
    const QString value = QRegularExpression::escape(condition.text).replace("\\*"_L1, ".*"_L1);
    return compileSearchPattern(u"(?s)"_s + QRegularExpression::anchoredPattern(value));
}

std::vector<ContentType> fieldContentTypes()
{
    using enum ContentType;
    return {Raw,  ProcessedRaw, Transformed,         Encoded,
            Sent, Response,     ResponseTransformed, ProcessedResponse};
}

QStringList wholeValuesOf(const FieldSelector &selector, const QByteArray &content,
                          const Outline &outline)
{
    QStringList values;
    int lastStart = -1;
    for (const FieldSelector::Selected &selected : selector.select(content, outline)) {
        // An HL7 value is also selected with only its leading parts.
        if (std::exchange(lastStart, selected.start) == selected.start)
            values.removeLast();
        values += selected.value;
    }
    return values;
}

} // namespace millrace
