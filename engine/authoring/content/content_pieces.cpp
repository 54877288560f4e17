// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/content_pieces.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/model/matching/field_search.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

// The names of what surrounds the pieces in a window of XML and of JSON.
constexpr QStringView xmlWindowName = u"/w";
constexpr QStringView jsonWindowName = u"$[0]";

// A segment or row in an outline.
struct OutlinedRecord
{
    QString name;
    qsizetype start = 0;
    qsizetype nodes = 0;
    bool hasValue = false;
};

std::vector<OutlinedRecord> outlinedRecords(const Outline &tree)
{
    std::vector<OutlinedRecord> records;
    for (const OutlineNode &node : tree.nodes) {
        if (node.parent == 0)
            records.push_back({node.name, node.start});
        if (records.empty())
            continue;
        ++records.back().nodes;
        records.back().hasValue |= !node.value.isEmpty();
    }
    return records;
}

QString er7TagOf(QByteArrayView line)
{
    const QByteArrayView name = trimmed(line).first(std::min<qsizetype>(3, trimmed(line).size()));
    const auto isLetter = [](char byte) { return byte >= 'A' && byte <= 'Z'; };
    const auto isOfName = [&](char byte) { return isLetter(byte) || (byte >= '0' && byte <= '9'); };
    const bool isSegment = name.size() == 3 && isLetter(name[0])
        && std::ranges::all_of(name, isOfName);
    return isSegment ? QString::fromLatin1(name) : u"(text)"_s;
}

void visitFieldsOfWindow(const ContentPieces::Window &window,
                         const std::function<void(const ContentField &)> &visit)
{
    for (int part = 1; part < std::ssize(window.structure.parts); ++part) {
        const bool isStandIn = window.items.empty()
            && window.structure.part(part).role == ContentPart::Role::Markup;
        if (window.structure.part(part).isValue() && !window.isInHeader(part) && !isStandIn)
            visit(window.wholeField(part));
    }
}

void visitFieldsOfPieces(const ContentPieces &pieces,
                         const std::function<void(const ContentField &)> &visit)
{
    visitFieldsOfWindow(pieces.ownWindow(), visit);
    for (size_t at = 0; at < pieces.size();) {
        const ContentPieces::Run run = pieces.runFrom(at);
        if (run.size() > 0)
            visitFieldsOfWindow(pieces.window(run), visit);
        else if (const std::optional<ContentPieces> inner = pieces.inside(at))
            visitFieldsOfPieces(*inner, visit);
        else
            visit({{FieldPath{pieces.nameOf(at)}}, QString::fromUtf8(pieces.textOf(at))});
        at = std::max(run.to, at + 1);
    }
}

} // namespace

const std::pair<int, size_t> *ContentPieces::Window::itemAround(int part) const
{
    const auto next = std::ranges::upper_bound(items, part, {}, &std::pair<int, size_t>::first);
    return next == items.begin() ? nullptr : &*std::prev(next);
}

bool ContentPieces::Window::isInHeader(int part) const
{
    return header >= 0 && part >= header && part < structure.part(header).next;
}

QString ContentPieces::Window::wholeName(int part, const QString &name) const
{
    const std::pair<int, size_t> *item = isMalformed ? nullptr : itemAround(part);
    if (!item) {
        const QStringView own = m_pieces->m_bracket ? jsonWindowName : xmlWindowName;
        return name.startsWith(own) ? m_pieces->m_path + name.mid(own.size()) : name;
    }

    const auto *first = &*std::ranges::lower_bound(items, item->second, {},
                                                   &std::pair<int, size_t>::second);
    const QString own = structure.nameOf(item->first);
    return m_pieces->nameOf(item->second, int(item - first)) + name.mid(own.size());
}

std::optional<qsizetype> ContentPieces::Window::positionOf(int part) const
{
    const std::pair<int, size_t> *item = itemAround(part);
    if (!item || item->first != part)
        return std::nullopt;
    const bool isRow = m_pieces->m_format.records() == RecordLayout::Rows;
    return isRow ? m_pieces->m_pieces[item->second].number : qsizetype(item->second) + 1;
}

ContentField ContentPieces::Window::wholeField(int part) const
{
    ContentField field = structure.fieldOf(part);
    FieldPath &path = field.range.path;
    if (path.field == 0)
        path.segment = wholeName(part, path.segment);
    else if (const std::pair<int, size_t> *item = itemAround(part))
        path.occurrence = m_pieces->m_pieces[item->second].number;
    return field;
}

ContentPieces::ContentPieces(QByteArrayView content, TextFormat format, QString path, int depth)
    : m_content(content), m_format(std::move(format)), m_path(std::move(path)), m_depth(depth)
{}

bool ContentPieces::mayExceedWindow(const QByteArray &content)
{
    const auto maySeparate = [](char byte) {
        return uchar(byte) < 0x80 && byte != ' ' && !QChar::isLetterOrNumber(char32_t(byte));
    };
    constexpr qsizetype maxUncountedBytes = 1 << 20; // Columns of fixed width have no separators.
    return content.size() > maxUncountedBytes
        || (content.size() > valuesPerWindow
            && std::ranges::count_if(content, maySeparate) > valuesPerWindow);
}

std::optional<ContentPieces> ContentPieces::split(QByteArrayView content, const TextFormat &format)
{
    ContentPieces pieces(content, format, format.kind == TextKind::Json ? u"$"_s : QString(), 0);
    bool isSplit = true;
    switch (format.kind) {
    case TextKind::Plain: pieces.splitLines(); break;
    case TextKind::Hl7: pieces.splitEr7(); break;
    case TextKind::Records: isSplit = pieces.splitRecords(); break;
    case TextKind::Json: isSplit = pieces.splitJson(content); break;
    case TextKind::Xml: isSplit = pieces.splitXml(content) && pieces.m_ownXml.isEmpty(); break;
    }
    return isSplit ? std::optional(std::move(pieces)) : std::nullopt;
}

std::optional<ContentPieces> ContentPieces::inside(size_t index) const
{
    constexpr int maxDepth = 32; // Each level reads its piece again.
    ContentPieces inner(m_content, m_format, nameOf(index), m_depth + 1);
    const QByteArrayView text = textOf(index);
    bool isSplit = false;
    if (m_format.kind == TextKind::Xml && m_depth < maxDepth) {
        XmlTokenizer tag(text);
        const bool isEmpty = tag.next() == XmlTokenizer::Token::EmptyTag;
        const qsizetype nameEnd = 1 + tag.name().size();
        inner.m_ownXml = text.first(tag.end() - (isEmpty ? 2 : 1)).sliced(nameEnd).toByteArray()
            + '>';
        isSplit = isEmpty || inner.splitXml(text.first(text.lastIndexOf('<')).sliced(tag.end()));
    } else if (m_format.kind == TextKind::Json && m_depth < maxDepth) {
        JsonTokenizer key(text);
        const bool isMember = m_bracket == '{';
        const bool hasKey = isMember && key.next() == JsonTokenizer::Token::String
            && key.next() == JsonTokenizer::Token::Colon;
        isSplit = hasKey == isMember && inner.splitJson(text.sliced(key.end()));
    }
    return isSplit ? std::optional(std::move(inner)) : std::nullopt;
}

void ContentPieces::add(QByteArrayView text, qsizetype values, const QString &tag, int rows)
{
    auto &[index, last] = m_tagCounts[tag];
    if (last == 0) {
        index = int(m_tags.size());
        m_tags += tag;
    }
    m_pieces.push_back(
        {int(text.data() - m_content.data()), int(text.size()), int(values), index, last + 1});
    last += rows;
}

void ContentPieces::splitLines()
{
    for (QByteArrayView rest = m_content; !rest.isEmpty();)
        add(takeLine(rest), 1);
}

void ContentPieces::splitEr7()
{
    const Er7Delimiters delimiters = findEr7Delimiters(m_content);
    SegmentReader reader(m_content, "\r\n");
    for (QByteArrayView line; reader.next(line);) {
        if (trimmed(line).isEmpty())
            continue;
        qsizetype values = 1;
        for (const QByteArrayView delimiter : {delimiters.field, delimiters.repetition,
                                               delimiters.component, delimiters.subcomponent})
            values += delimiter.isEmpty() ? 0 : std::ranges::count(line, delimiter.front());
        const QString tag = er7TagOf(line);
        if (!m_header && isHeaderSegment(tag.toLatin1()))
            m_header = size();
        add(line, values, tag);
    }
}

// Only the data type knows where a record ends, so it outlines one chunk after the other.
bool ContentPieces::splitRecords()
{
    constexpr qsizetype usualChunk = 32'000;
    const bool hasRows = m_format.records() == RecordLayout::Rows;
    if (!hasRows && m_format.records() != RecordLayout::Segments)
        return false;

    qsizetype start = 0;
    for (qsizetype chunk = usualChunk; start < m_content.size();) {
        const QByteArray header = m_header ? textOf(*m_header).toByteArray() : QByteArray();
        const qsizetype length = std::min(chunk, m_content.size() - start);
        const Outline tree = outline(header + m_content.sliced(start, length).toByteArray(),
                                     m_format, 2 * size_t(valuesPerWindow));
        std::vector<OutlinedRecord> records = outlinedRecords(tree);
        const bool isComplete = start + length == m_content.size() && !tree.isTruncated;
        if (isComplete) // Otherwise the last record may go on, and only marks an end.
            records.push_back({{}, header.size() + length});

        const qsizetype origin = start - header.size();
        const qsizetype chunkStart = start;
        qsizetype nodes = 0;
        int count = 0;
        for (size_t at = m_header ? 1 : 0; at + 1 < records.size(); ++at) {
            nodes += records[at].nodes;
            ++count;
            // At the end of a window, a blank row would not count.
            if (hasRows && !records[at].hasValue && !(isComplete && at + 2 == records.size()))
                continue;
            const qsizetype end = std::max(start, origin + records[at + 1].start);
            m_numbersRows = hasRows && records[at].name != u"row";
            add(m_content.first(end).sliced(start), std::exchange(nodes, 0),
                hasRows ? u"row"_s : records[at].name, std::exchange(count, 0));
            start = end;
        }

        const bool isStuck = start == chunkStart;
        if (tree.error || (isStuck && (isComplete || tree.isTruncated)))
            return false;
        chunk = isStuck ? 2 * chunk : usualChunk;
        if (!hasRows && size() > 0)
            m_header = 0;
    }
    return true;
}

// `xml` is what lies between a start tag and its end tag, or a document.
bool ContentPieces::splitXml(QByteArrayView xml)
{
    using enum XmlTokenizer::Token;
    XmlTokenizer tokens(xml);
    std::vector<QByteArrayView> open;
    qsizetype start = 0;
    qsizetype values = 0;
    for (auto token = tokens.next(); token != EndOfInput; token = tokens.next()) {
        const QByteArrayView text = xml.first(tokens.end()).sliced(tokens.begin());
        const bool isText = token == CData
            || (token == Text && !trimmedXml({text.data(), size_t(text.size())}).empty());
        if (token == Error || (token == EndTag && (open.empty() || open.back() != tokens.name())))
            return false;
        if (isText && open.empty())
            m_ownXml += text;

        if (token == StartTag || token == EmptyTag) {
            start = open.empty() ? tokens.begin() : start;
            values += 1 + std::ssize(tokens.attributes());
            open.push_back(tokens.name());
        }
        if (token != EndTag && token != EmptyTag)
            continue;
        open.pop_back();
        if (open.empty()) {
            add(xml.first(tokens.end()).sliced(start), std::exchange(values, 0),
                QString::fromUtf8(tokens.name()));
        }
    }
    return open.empty();
}

// Only finds the commas of the container. A window notices what is wrong between them.
bool ContentPieces::splitJson(QByteArrayView json)
{
    using enum JsonTokenizer::Token;
    JsonTokenizer tokens(json);
    if (tokens.next() != Open)
        return false;
    m_bracket = tokens.text().front();

    for (auto token = tokens.next(); token != Close || size() > 0; token = tokens.next()) {
        const qsizetype start = tokens.begin();
        const QString tag = m_bracket == '{' ? QString::fromUtf8(tokens.content()) : QString();
        qsizetype end = start;
        qsizetype values = 1;
        for (qsizetype depth = 0; token != EndOfInput; token = tokens.next()) {
            if (depth == 0 && (token == Comma || token == Close))
                break;
            depth += int(token == Open) - int(token == Close);
            values += token == Open || token == Comma ? 1 : 0;
            end = tokens.end();
        }
        if (token == EndOfInput || end == start)
            return false;
        add(json.first(end).sliced(start), values, tag);
        if (token == Close)
            break;
    }

    if (m_bracket == '{') {
        std::ranges::sort(m_pieces, {}, [this](const Piece &piece) {
            return std::pair(QStringView(m_tags.at(piece.tag)), piece.number);
        });
    }
    const bool isClosed = tokens.text().front() == (m_bracket == '{' ? '}' : ']');
    return isClosed && tokens.next() == EndOfInput;
}

bool ContentPieces::fitsIntoWindow() const
{
    return runFrom(0).stop == Run::Stop::End;
}

QByteArrayView ContentPieces::textOf(size_t index) const
{
    return m_content.sliced(m_pieces[index].start, m_pieces[index].size);
}

QString ContentPieces::nameOf(size_t index, int row) const
{
    const QString &tag = tagOf(index);
    const int number = m_pieces[index].number + row;
    switch (m_format.kind) {
    case TextKind::Plain: return size() > 1 ? u"line %1"_s.arg(number) : QString();
    case TextKind::Xml: return m_path + u'/' + numberedName(tag, number);
    case TextKind::Json:
        return m_bracket == '{' ? numberedName(jsonMemberPath(m_path, tag), number)
                                : QString(m_path + u"[%1]"_s.arg(number - 1));
    case TextKind::Hl7: return numberedName(tag, number);
    case TextKind::Records: break;
    }
    if (m_header)
        return numberedName(tag, number);
    return u"//"_s
        + (m_numbersRows ? QString(tag + QString::number(number)) : numberedName(tag, number));
}

ContentPieces::Run ContentPieces::runFrom(size_t from) const
{
    int values = 0;
    for (size_t at = from; at < size(); ++at) {
        if (m_pieces[at].values > valuesPerWindow)
            return {from, at, Run::Stop::OversizedPiece};
        values += m_pieces[at].values;
        if (values > valuesPerWindow)
            return {from, at, Run::Stop::WindowFull};
    }
    return {from, size(), Run::Stop::End};
}

ContentPieces::Window ContentPieces::window(const Run &run) const
{
    if (m_format.kind == TextKind::Xml)
        return windowOf(run, "<w>", "</w>");
    if (m_format.kind == TextKind::Json) // An empty container alone would have no structure.
        return m_bracket == '{' ? windowOf(run, "[{", "}]") : windowOf(run, "[[", "]]");

    const bool needsHeader = m_header && *m_header < run.from
        && m_pieces[*m_header].values <= valuesPerWindow;
    const QByteArray header = needsHeader ? textOf(*m_header).toByteArray() : QByteArray();
    const bool needsLineEnd = needsHeader && m_format.kind == TextKind::Hl7;
    return windowOf(run, needsLineEnd ? QByteArray(header + '\r') : header, {});
}

ContentPieces::Window ContentPieces::ownWindow() const
{
    return m_ownXml.isEmpty() ? windowOf({}, {}, {}) : windowOf({}, "<w" + m_ownXml, "</w>");
}

ContentPieces::Window ContentPieces::windowOf(const Run &run, QByteArray opening,
                                              QByteArrayView closing) const
{
    Window window;
    window.m_pieces = this;
    window.text = std::move(opening);
    const bool isOfLines = m_format.kind == TextKind::Plain || m_format.kind == TextKind::Hl7;
    std::vector<qsizetype> starts;
    for (size_t at = run.from; at < run.to; ++at) {
        starts.push_back(window.text.size());
        window.text += textOf(at);
        if (isOfLines || (m_bracket && at + 1 < run.to))
            window.text += isOfLines ? '\r' : ',';
    }
    window.text += closing;
    if (window.text.isEmpty())
        return window;

    window.structure = contentStructure(window.text, m_format);
    const ContentStructure &structure = window.structure;
    window.isMalformed = structure.isLines && m_format.kind != TextKind::Plain;
    const int list = closing.isEmpty() ? 0 : 1;
    for (int at = list + 1; !window.isMalformed && at < structure.part(list).next;
         at = structure.part(at).next) {
        const auto next = std::ranges::upper_bound(starts, structure.part(at).start);
        if (next != starts.begin())
            window.items.emplace_back(at, run.from + size_t(next - starts.begin()) - 1);
        else if (list == 0)
            window.header = at;
    }
    return window;
}

void forEachField(const QByteArray &content, const TextFormat &format,
                  const std::function<void(const ContentField &)> &visit)
{
    if (ContentPieces::mayExceedWindow(content)) {
        const std::optional<ContentPieces> pieces = content.isValidUtf8()
            ? ContentPieces::split(content, format)
            : std::nullopt;
        if (!pieces)
            return visitFieldsOfPieces(*ContentPieces::split(content, TextKind::Plain), visit);
        if (!pieces->fitsIntoWindow())
            return visitFieldsOfPieces(*pieces, visit);
    }
    std::ranges::for_each(contentFields(content, format), visit);
}

} // namespace millrace::authoring
