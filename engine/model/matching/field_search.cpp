// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/field_search.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/model/matching/value_patterns.h"
#include "engine/text/json_text.h"
#include "engine/text/xml/xml_escaping.h"

#include <QJsonDocument>
#include <QSet>

#include <span>

namespace millrace {

namespace {

QRegularExpressionMatch matchFieldPath(const QString &text)
{
    static const QRegularExpression path(
        uR"(^(?:(?<segment>[A-Za-z](?:[A-Za-z\d]{2}|\d)|E[BQ]|G[ES]|H[DIL]|L[EMQSX]|S[ET]))"
        uR"((?:\[(?<occurrence>N|\*)\])?-(?<field>N))"
        uR"((?:\[(?<repetition>N|\*)\])?(?:\.(?<component>N)(?:\.(?<subcomponent>N))?)?)"
        uR"(|(?<xml>/?(?:/(?:NAME|\*)(?:\[(?:N|\*)\])?)+)(?:/@(?<attribute>NAME))?)"
        uR"(|\$(?<json>(?:\.(?:[\w@$-]+|\*)|\[(?:\d{1,9}|\*|"(?:[^"\\]|\\.)++")\])+)))"_s
            .replace("NAME"_L1, R"([\w.-]+(?::[\w.-]+)?)"_L1)
            .replace(u'N', R"([1-9]\d{0,8})"_L1),
        QRegularExpression::UseUnicodePropertiesOption);
    return path.match(text);
}

// Captures a plain name, a quoted name or an index.
const QRegularExpression &jsonStepPattern()
{
    static const QRegularExpression step(
        uR"re(\.([\w@$-]+|\*)|\["((?:[^"\\]|\\.)*+)"\]|\[(\d+|\*)\])re"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    return step;
}

struct QualifierMatch
{
    QRegularExpressionMatch key;
    QString value;
    qsizetype length = 0; // Zero if there is no qualifier.
};

QualifierMatch matchQualifier(const QString &text)
{
    static const QRegularExpression comparison(uR"re(\A is (?:([\w.-]+)|"((?:[^"]|"")*+)"))re"_s);
    constexpr QLatin1String where(" where ");
    if (!text.startsWith(where))
        return {};

    const QRegularExpressionMatch key = matchFieldPath(text.mid(where.size()));
    const qsizetype keyEnd = where.size() + key.capturedLength();
    const QRegularExpressionMatch value = comparison.match(text.mid(keyEnd));
    if (!key.hasMatch() || !value.hasMatch())
        return {};
    return {key, value.captured(1) + value.captured(2).replace(u"\"\""_s, u"\""_s),
            keyEnd + value.capturedLength()};
}

int positionInPath(const QString &index, int firstIndex = 1)
{
    if (index.isEmpty())
        return 0;
    return index == u"*" ? FieldSelector::anyPosition : index.toInt() - firstIndex + 1;
}

QString indexInPath(int position, int firstIndex = 1)
{
    if (position == FieldSelector::anyPosition)
        return u"[*]"_s;
    return position == 0 ? QString() : u"[%1]"_s.arg(position - 1 + firstIndex);
}

bool coversPosition(int own, int other)
{
    return own == FieldSelector::anyPosition || std::max(own, 1) == (other == 0 ? 1 : other);
}

QString withJsonEscapes(const QString &text)
{
    QByteArray quoted;
    appendJsonString(quoted, QStringView(text));
    return QString::fromUtf8(quoted).sliced(1).chopped(1);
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

} // namespace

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

QString withoutJsonEscapes(const QString &text)
{
    return text.contains(u'\\')
        ? QJsonDocument::fromJson("[\"" + text.toUtf8() + "\"]").array().at(0).toString(text)
        : text;
}

qsizetype FieldSelector::pathLength(const QString &text)
{
    const qsizetype length = matchFieldPath(text).capturedLength();
    return length == 0 ? 0 : length + matchQualifier(text.mid(length)).length;
}

Result<FieldSelector> FieldSelector::parse(const QString &path)
{
    const QRegularExpressionMatch match = matchFieldPath(path);
    const QualifierMatch qualifier = matchQualifier(path.mid(match.capturedLength()));
    if (!match.hasMatch() || match.capturedLength() + qualifier.length != path.size())
        return Error{
            ErrorCode::Invalid,
            u"\"%1\" is not a path such as PID-5.1, /Patient/id/@value or $.id"_s.arg(path)};

    FieldSelector selector = fromMatch(match);
    if (qualifier.length == 0)
        return selector;

    selector.m_key = std::make_shared<const FieldSelector>(fromMatch(qualifier.key));
    selector.m_keyValue = qualifier.value;
    if (selector.m_key->m_syntax != selector.m_syntax
        || selector.m_key->m_field.segment != selector.m_field.segment)
        return Error{ErrorCode::Invalid,
                     u"In \"%1\", both fields must be in the same segment or item"_s.arg(path)};
    return selector;
}

FieldSelector FieldSelector::fromMatch(const QRegularExpressionMatch &match)
{
    FieldSelector selector;
    const auto number = [&match](QStringView name) { return positionInPath(match.captured(name)); };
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
                {step.section(u'[', 0, 0), positionInPath(step.section(u'[', 1).remove(u']'))});
    } else if (const QString json = match.captured(u"json"); !json.isEmpty()) {
        selector.m_syntax = Syntax::Json;
        for (const QRegularExpressionMatch &step : jsonStepPattern().globalMatch(json))
            selector.m_steps.push_back({step.captured(1) + withoutJsonEscapes(step.captured(2)),
                                        positionInPath(step.captured(3), 0)});
    }
    return selector;
}

std::vector<int> FieldSelector::fieldNumbers() const
{
    return m_key ? std::vector{m_field.field, m_key->m_field.field} : std::vector{m_field.field};
}

QString FieldSelector::toString() const
{
    QString text;
    if (m_syntax == Syntax::Hl7) {
        text = u"%1%2-%3%4"_s.arg(m_field.segment, indexInPath(m_field.occurrence),
                                  QString::number(m_field.field), indexInPath(m_field.repetition));
        for (const int number : {m_field.component, m_field.subcomponent}) {
            if (number > 0)
                text += u".%1"_s.arg(number);
        }
    } else if (m_syntax == Syntax::Xml) {
        text = m_startsAnywhere ? u"/"_s : QString();
        for (const Step &step : m_steps)
            text += u'/' + step.name + indexInPath(step.position);
        if (!m_attribute.isEmpty())
            text += u"/@"_s + m_attribute;
    } else {
        text = u"$"_s;
        for (const Step &step : m_steps) {
            if (step.name.isEmpty())
                text += indexInPath(step.position, 0);
            else
                text = jsonMemberPath(text, withJsonEscapes(step.name));
        }
    }
    return m_key ? qualifiedPath(text, m_key->toString(), m_keyValue) : text;
}

bool FieldSelector::covers(const FieldSelector &other) const
{
    if (m_syntax != other.m_syntax)
        return false;

    if (m_syntax == Syntax::Hl7) {
        const FieldPath &path = other.m_field;
        const bool isWholeField = m_field.repetition == 0 && m_field.component == 0;
        return m_field.segment == path.segment && m_field.field == path.field
            && coversPosition(m_field.occurrence, path.occurrence)
            && (isWholeField || coversPosition(m_field.repetition, path.repetition))
            && (m_field.component == 0 || m_field.component == path.component)
            && (m_field.subcomponent == 0 || m_field.subcomponent == path.subcomponent);
    }

    const size_t starts = m_startsAnywhere ? other.m_steps.size() : 1;
    for (size_t start = 0; start < starts; ++start) {
        if (coversFrom(other, start))
            return true;
    }
    return false;
}

bool FieldSelector::coversFrom(const FieldSelector &other, size_t start) const
{
    const Step firstItem{{}, 1};
    auto theirs = other.m_steps.begin() + qsizetype(start);
    const auto end = other.m_steps.end();
    for (const Step &step : m_steps) {
        while (!step.name.isEmpty() && theirs != end && *theirs == firstItem)
            ++theirs;
        if (theirs == end || step.name.isEmpty() != theirs->name.isEmpty())
            return false;

        const bool hasName = step.name == u"*"
            || (m_syntax == Syntax::Xml ? isXmlNameOf(step.name, theirs->name)
                                        : step.name == theirs->name);
        const bool isWholeList = &step == &m_steps.back() && step.position == 0
            && m_attribute.isEmpty();
        if (!hasName || !(isWholeList || coversPosition(step.position, theirs->position)))
            return false;
        ++theirs;
    }
    return m_attribute.isEmpty() || (theirs == end && isXmlNameOf(m_attribute, other.m_attribute));
}

std::vector<FieldSelector::Selected> FieldSelector::select(QByteArrayView content,
                                                           const Outline &outline) const
{
    if (m_key)
        return selectQualified(content, outline);
    return m_syntax == Syntax::Hl7 ? selectFields(content, outline) : selectNodes(outline);
}

// The value and the key must be in the same item: the innermost one that both paths go through.
std::vector<FieldSelector::Selected> FieldSelector::selectQualified(QByteArrayView content,
                                                                    const Outline &outline) const
{
    std::vector<int> itemStarts;
    if (m_syntax == Syntax::Hl7) {
        const bool isInOneField = m_key->m_field.field == m_field.field;
        std::pair<int, int> open;
        for (const FieldRange &range : outline.fields) {
            const FieldPath &path = range.path;
            const std::pair item(path.occurrence, isInOneField ? path.repetition : 0);
            if (path.segment == m_field.segment && std::exchange(open, item) != item)
                itemStarts.push_back(range.start);
        }
    } else {
        const auto shared = std::ranges::mismatch(m_steps, m_key->m_steps).in1 - m_steps.begin();
        const std::vector<bool> isItem = reachedNodes(outline, size_t(shared));
        for (size_t i = 1; i < isItem.size() && shared > 0; ++i) {
            if (isItem[i])
                itemStarts.push_back(outline.nodes[i].start);
        }
    }
    const auto itemOf = [&itemStarts](const Selected &selected) {
        return qsizetype(std::ranges::upper_bound(itemStarts, selected.start) - itemStarts.begin());
    };

    QSet<qsizetype> matching;
    for (const Selected &key : m_key->select(content, outline)) {
        if (key.value == m_keyValue)
            matching.insert(itemOf(key));
    }
    std::vector<Selected> values = m_syntax == Syntax::Hl7 ? selectFields(content, outline)
                                                           : selectNodes(outline);
    std::erase_if(values, [&](const Selected &value) { return !matching.contains(itemOf(value)); });
    return values;
}

std::vector<FieldSelector::Selected> FieldSelector::selectFields(QByteArrayView content,
                                                                 const Outline &outline) const
{
    // Real fields have far fewer parts. The limit keeps the joined values linear in size.
    constexpr int maxJoinedParts = 64;
    const auto fits = [](int wanted, int number) { return wanted <= 0 || wanted == number; };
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

std::vector<bool> FieldSelector::reachedNodes(const Outline &outline, size_t stepCount) const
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
    for (const Step &step : std::span(m_steps).first(stepCount)) {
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
                next[i] = ++counts[parent] == step.position || step.position <= 0;
        }
        reached = std::move(next);
    }
    enterArrays();
    return reached;
}

std::vector<FieldSelector::Selected> FieldSelector::selectNodes(const Outline &outline) const
{
    const std::vector<OutlineNode> &nodes = outline.nodes;
    const bool isJson = m_syntax == Syntax::Json;
    const std::vector<bool> reached = reachedNodes(outline, m_steps.size());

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

QString jsonMemberPath(const QString &parent, const QString &name)
{
    const auto isPlain = [](QChar c) {
        return c.isLetterOrNumber() || QStringView(u"_@$-").contains(c);
    };
    if (name == u"*" || (!name.isEmpty() && std::ranges::all_of(name, isPlain)))
        return parent + u'.' + name;
    return u"%1[\"%2\"]"_s.arg(parent, name);
}

QString qualifiedPath(const QString &path, const QString &key, const QString &value)
{
    static const QRegularExpression word(uR"(\A[\w.-]+\z)"_s);
    const QString quoted = u"\"%1\""_s.arg(QString(value).replace(u'"', u"\"\""_s));
    return u"%1 where %2 is %3"_s.arg(path, key, value.contains(word) ? value : quoted);
}

QString normalizedPath(const QString &text)
{
    const Result<FieldSelector> selector = FieldSelector::parse(text);
    return selector ? selector->toString() : text;
}

QString slashedPath(const QString &path)
{
    if (path.startsWith(u'/'))
        return path.mid(path.startsWith(u"//") ? 2 : 1);
    if (!path.startsWith(u'$'))
        return path;

    QString slashed;
    qsizetype end = 1;
    for (const QRegularExpressionMatch &step : jsonStepPattern().globalMatch(path)) {
        const bool isIndex = step.hasCaptured(3);
        if (!isIndex && !slashed.isEmpty())
            slashed += u'/';
        slashed += isIndex ? step.captured() : step.captured(step.lastCapturedIndex());
        end = step.capturedEnd();
    }
    return slashed + path.mid(end);
}

QString slashedEdiPath(const QString &path)
{
    static const QRegularExpression form(uR"((?s)\A((.*?)(?:\[[\d*]+\])?)-(\d+)(\.\d+)?\z)"_s);
    const QRegularExpressionMatch match = form.match(path);
    if (!match.hasMatch())
        return path;

    const QString element = u"/%1.%2"_s.arg(match.captured(2),
                                            match.captured(3).rightJustified(2, u'0'));
    const QString component = match.hasCaptured(4) ? QString(element + match.captured(4))
                                                   : QString();
    return match.captured(1) + element + component;
}

bool comparesRootlessPath(const QString &word)
{
    static const QRegularExpression comparison(
        uR"(\A-?(?!\d)[\w.-]*+(?:\[[\d*]+\][\w.-]*+|/@?[A-Za-z_][\w.:-]*+)++(?:!?~|[!=]?=)[^=])"_s);
    return word.contains(comparison);
}

QRegularExpression fieldValuePattern(const ContentCondition &condition)
{
    if (condition.kind == ContentCondition::Kind::Pattern)
        return compileSearchPattern(condition.text);

    // The text of an element is compared without the spaces around it, such as NCPDP's padding.
    const bool isElement = condition.field.startsWith(u'/')
        && !condition.field.section(u' ', 0, 0).contains(u"/@");
    const QString text = isElement ? condition.text.trimmed() : condition.text;
    const bool isHl7 = !condition.field.startsWith(u'/') && !condition.field.startsWith(u'$');
    QStringList parts = text.split(u'*');
    for (QString &part : parts)
        part = literalPattern(part, isHl7 ? Hl7Escapes::Match : Hl7Escapes::Differ);
    return compileSearchPattern(u"(?s)"_s
                                + QRegularExpression::anchoredPattern(parts.join(u".*"_s)));
}

std::vector<StageFormat> stageFormatsOf(const ChannelConfig &channel)
{
    using enum ContentType;
    std::vector<StageFormat> formats;
    const auto add = [&formats](MetaDataId connector, ContentType content,
                                const DataTypeConfig &type) {
        formats.push_back({connector, content, type});
    };

    add(sourceMetaDataId, Raw, channel.source.transformer.inbound);
    add(sourceMetaDataId, ProcessedRaw, channel.source.transformer.inbound);
    add(sourceMetaDataId, Encoded, channel.source.transformer.outbound);
    for (const ConnectorConfig &destination : channel.destinations) {
        add(destination.metaDataId, Encoded, destination.transformer.outbound);
        add(destination.metaDataId, Sent, destination.transformer.outbound);
        if (const auto &response = destination.responseTransformer) {
            add(destination.metaDataId, Response, response->inbound);
            add(destination.metaDataId, ProcessedResponse, response->outbound);
        }
    }
    return formats;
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
