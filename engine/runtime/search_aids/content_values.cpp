// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/content_values.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_header.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/quoted_credentials.h"
#include "engine/store/search/searchable_content.h"

namespace millrace::search_aids {

namespace {

using IsWanted = std::function<bool(QStringView)>;
using Syntax = FieldSelector::Syntax;

bool isSecurityField(const QString &segment, int field)
{
    return (field == 8 && segment == u"MSH") || ((field == 2 || field == 4) && segment == u"ISA");
}

bool isDelimiterField(const FieldPath &path)
{
    return path.field <= 2
        && (path.segment == u"MSH" || path.segment == u"FHS" || path.segment == u"BHS");
}

// Returns the number of the field whose code says what the one at `path` means, or 0.
int codeFieldFor(const FieldPath &path)
{
    constexpr int observationIdentifier = 3;
    constexpr int observationValue = 5;
    constexpr int abnormalFlags = 8;
    if (path.segment == u"OBX") {
        const bool isResult = path.field >= observationValue && path.field <= abnormalFlags;
        return isResult ? observationIdentifier : 0;
    }
    static const QStringList qualifiedInX12 = u"AMT DTM DTP N1 NM1 PER PRV QTY REF"_s.split(u' ');
    return path.field > 1 && qualifiedInX12.contains(path.segment) ? 1 : 0;
}

QString shortestPath(const FieldPath &path)
{
    QString text = path.segment + u'-' + QString::number(path.field);
    if (path.component > 1 || path.subcomponent > 1)
        text += u'.' + QString::number(path.component);
    if (path.subcomponent > 1)
        text += u'.' + QString::number(path.subcomponent);
    return text;
}

// Only a condition knows how it decodes the escape sequences, so one is asked for the value.
QString decodedValueAt(const StageContent &content, const FieldRange &range)
{
    constexpr qsizetype maxDecodedBytes = 64 << 10; // It parses the message for each value.
    const QString written = hl7ValueAt(content.message, range);
    if (!written.contains(u'\\') || content.message.size() > maxDecodedBytes)
        return written;

    const FieldPath &path = range.path;
    const Result<FieldCondition> filled = FieldCondition::parse(
        u"%1[%2]-%3[%4].%5.%6 is not empty"_s.arg(path.segment)
            .arg(path.occurrence)
            .arg(path.field)
            .arg(path.repetition)
            .arg(path.component)
            .arg(path.subcomponent));
    if (!filled)
        return written;
    const auto values = filled->passingValues(
        content.message, outlineFor(*filled, content.message, content.records));
    return values.empty() ? written : values.front().value;
}

// `before` are the ranges that precede the value.
void addCode(ContentValue &value, const StageContent &content, std::span<const FieldRange> before)
{
    const int number = codeFieldFor(value.field);
    for (auto range = before.rbegin(); number > 0 && range != before.rend(); ++range) {
        const FieldPath &path = range->path;
        if (path.segment != value.field.segment || path.occurrence != value.field.occurrence)
            return;
        if (path.field != number || path.repetition > 1 || path.subcomponent > 1)
            continue;
        if (path.component == 2)
            value.codeText = decodedValueAt(content, *range);
        if (path.component == 1) {
            value.code = decodedValueAt(content, *range);
            value.codePath = shortestPath(path);
            return;
        }
    }
}

std::vector<ContentValue> valuesInSegments(const StageContent &content, const IsWanted &isWanted)
{
    constexpr int maxWrittenBytes = 1000;
    const Outline outline = outlineIn(Syntax::Hl7, content.message, content.records);
    std::vector<ContentValue> values;
    for (size_t at = 0; at < outline.fields.size(); ++at) {
        const FieldRange &range = outline.fields[at];
        const FieldPath &path = range.path;
        if (range.start == range.end || isDelimiterField(path)
            || isSecurityField(path.segment, path.field))
            continue;

        const QString text = range.end - range.start > maxWrittenBytes
            ? hl7ValueAt(content.message, range)
            : decodedValueAt(content, range);
        if (QStringView(text).trimmed().isEmpty() || !isWanted(text))
            continue;
        values.push_back({text, shortestPath(path), path, range.hasComponents});
        addCode(values.back(), content, std::span(outline.fields).first(at));
    }
    return values;
}

// Lists the values of XML, of JSON, and of records that have the paths of XML.
class TreeReader
{
public:
    TreeReader(const StageContent &content, Syntax syntax)
        : m_content(content), m_isJson(syntax == Syntax::Json),
          m_isRecords(isReadAsRecords(syntax, content.message, content.records)),
          m_nodes(outlineIn(syntax, content.message, content.records).nodes),
          m_places(m_nodes.size())
    {
        placeNodes();
        if (m_isRecords && recordLayoutOf(*content.records) == RecordLayout::Rows)
            readTitles();
    }

    std::vector<ContentValue> values(const IsWanted &isWanted)
    {
        std::vector<std::pair<size_t, ContentValue>> found;
        const auto add = [&](size_t node, const QString &path, const QString &name,
                             const QString &text) {
            noteCode(node, path, text);
            if (!QStringView(text).trimmed().isEmpty() && isWanted(text)
                && !isCredentialName(name.toUtf8()))
                found.push_back({node, {.value = text, .path = path, .title = name}});
        };
        for (size_t node = 1; node < m_nodes.size(); ++node) {
            const Place &place = m_places[node];
            for (const OutlineAttribute &attribute : m_nodes[node].attributes) {
                // In FHIR, the attribute "value" stands for its element.
                const QString &name = attribute.name == u"value" ? place.name : attribute.name;
                if (!attribute.name.startsWith(u"xmlns"))
                    add(node, place.path + u"/@"_s + attribute.name, name, attribute.value);
            }
            if (place.children == 0 && m_nodes[node].parent != m_header)
                add(node, place.path, m_titles.value(place.position, place.name), textOf(node));
        }

        std::vector<ContentValue> values;
        for (auto &[node, value] : found) {
            if (const auto code = m_codes.find(m_places[node].owner); code != m_codes.end())
                std::tie(value.codePath, value.code, value.codeText) = code->second;
            values.push_back(std::move(value));
        }
        return values;
    }

private:
    struct Place
    {
        QString path;
        QString name; // The items of an array have its name.
        int children = 0;
        int position = 0; // Among its siblings, from 0.
        int owner = -1; // Of a result in FHIR or CDA, the node that also has its code.
    };

    void placeNodes()
    {
        m_places.front().path = m_isJson ? u"$"_s : m_isRecords ? u"/"_s : QString();
        for (size_t node = 1; node < m_nodes.size(); ++node) {
            const QString &name = m_nodes[node].name;
            Place &parent = m_places[size_t(m_nodes[node].parent)];
            Place &place = m_places[node];
            place = {parent.path, parent.name, 0, parent.children++, parent.owner};
            if (name.isEmpty())
                continue;
            place.path = m_isJson ? jsonMemberPath(parent.path, name)
                                  : QString(parent.path + u'/' + name);
            place.name = m_isJson ? withoutJsonEscapes(name) : name.mid(name.indexOf(u':') + 1);
            if (place.owner < 0 && name.startsWith(u"value"))
                place.owner = m_nodes[node].parent;
        }
    }

    // A first row is taken for a header only if it has no number and the second row has one,
    // because Mask does not hide a title.
    void readTitles()
    {
        m_titles = expectedHeader(m_content.records->dataType.properties);
        std::array<QStringList, 2> rows;
        for (const OutlineNode &cell : m_nodes) {
            const size_t row = cell.parent > 0 ? size_t(m_places[size_t(cell.parent)].position)
                                               : rows.size();
            if (row < rows.size())
                rows.at(row) += cell.value.trimmed();
        }
        const auto hasNumber = [](const QStringList &row) {
            return HeaderComparison({}, row).hasNumber;
        };
        if (!hasNumber(rows[0]) && hasNumber(rows[1])) {
            m_titles = rows[0];
            m_header = 1;
        }
    }

    QString textOf(size_t node) const
    {
        const OutlineNode &leaf = m_nodes[node];
        if (!m_isJson)
            return leaf.value.trimmed();
        const bool isString = leaf.end > 0 && m_content.message[leaf.end - 1] == '"';
        if (isString)
            return withoutJsonEscapes(leaf.value);
        return leaf.value == u"null" ? QString() : leaf.value;
    }

    // Keeps the first code of each observation, and its text.
    void noteCode(size_t node, const QString &path, const QString &text)
    {
        struct Form
        {
            QStringView code;
            QStringView text;
        };
        static constexpr std::array forms{
            Form{u".code.coding.code", u".code.coding.display"},
            Form{u"/code/coding/code/@value", u"/code/coding/display/@value"},
            Form{u"/code/@code", u"/code/@displayName"}};
        for (const Form &form : forms) {
            const bool isCode = path.endsWith(form.code);
            if (!isCode && !path.endsWith(form.text))
                continue;
            const qsizetype ownerLength = path.size() - (isCode ? form.code : form.text).size();
            while (node > 0 && m_places[node].path.size() > ownerLength)
                node = size_t(m_nodes[node].parent);

            auto &[codePath, code, codeText] = m_codes[int(node)];
            if (isCode && code.isEmpty())
                std::tie(codePath, code) = std::tie(path, text);
            else if (!isCode && codeText.isEmpty())
                codeText = text;
            return;
        }
    }

    const StageContent &m_content;
    bool m_isJson;
    bool m_isRecords;
    std::vector<OutlineNode> m_nodes;
    std::vector<Place> m_places;
    QStringList m_titles;
    int m_header = -1; // The node of the row with the titles.
    std::map<int, std::tuple<QString, QString, QString>> m_codes; // By Place::owner.
};

} // namespace

QString ContentValue::shownPath() const
{
    const bool isFirst = isComponent && field.component == 1 && field.subcomponent == 1;
    return isFirst ? QString(path + u".1"_s) : path;
}

QString ContentValue::name() const
{
    if (field.segment.isEmpty())
        return title;
    const Hl7Names names;
    const int component = isComponent || field.subcomponent > 1 ? field.component : 0;
    const QString label = names.label(field.segment, field.field, component,
                                      field.subcomponent > 1 ? field.subcomponent : 0);
    return label.isEmpty() ? names.label(field.segment, field.field) : label;
}

std::vector<ContentValue> valuesIn(const StageContent &content, const IsWanted &isWanted)
{
    const QByteArray &message = content.message;
    const auto isIn = [&](Syntax syntax) {
        return isReadAsRecords(syntax, message, content.records)
            || (syntax != Syntax::Hl7 && hasFormatOfPath(message, syntax, {}));
    };
    if (isIn(Syntax::Hl7) || message.startsWith("ISA*"))
        return valuesInSegments(content, isWanted);

    const bool isSegmentsInXml = message.contains("<MSH.1>") || message.contains("<X12Transaction");
    if (isIn(Syntax::Xml) && !isSegmentsInXml)
        return TreeReader(content, Syntax::Xml).values(isWanted);
    if (isIn(Syntax::Json))
        return TreeReader(content, Syntax::Json).values(isWanted);

    const QByteArray start = message.left(64);
    const bool hasHeader = std::ranges::any_of(
        std::array{"MSH", "FHS", "BHS", "ISA"},
        [&](const char *name) { return start.contains(name); });
    return hasHeader || isSegmentsInXml ? valuesInSegments(content, isWanted)
                                        : std::vector<ContentValue>();
}

bool canBeOffered(const QString &value)
{
    constexpr qsizetype maxLength = 200;
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    return value.size() <= maxLength && std::ranges::none_of(value, isControl)
        && withoutCredentials(value) == value;
}

} // namespace millrace::search_aids
