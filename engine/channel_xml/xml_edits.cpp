// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/xml_edits.h"

#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <QHash>

namespace millrace {

namespace {

using Counterparts = std::vector<std::optional<size_t>>;

// Returns the value that identifies an element for as long as it exists, if it has one.
QByteArray permanentKey(const PropertyTree &element)
{
    return element.value("id", element.value("metaDataId")).trimmed();
}

// Returns, for each child of `parent`, the index of its version among the children of `other`.
Counterparts findCounterparts(const PropertyTree &parent, const PropertyTree &other)
{
    Counterparts found(parent.children.size());
    std::vector<bool> isUsed(other.children.size());
    const auto pairUp = [&](const auto &matches) {
        for (size_t at = 0; at < found.size(); ++at) {
            const PropertyTree &child = parent.children[at];
            for (size_t index = 0; !found[at] && index < isUsed.size(); ++index) {
                const PropertyTree &candidate = other.children[index];
                if (!isUsed[index] && child.name == candidate.name
                    && permanentKey(child) == permanentKey(candidate)
                    && matches(child, candidate)) {
                    found[at] = index;
                    isUsed[index] = true;
                }
            }
        }
    };

    pairUp(std::equal_to<PropertyTree>());
    pairUp([](const PropertyTree &first, const PropertyTree &second) {
        return first.value("name") == second.value("name");
    });

    pairUp([](const PropertyTree &, const PropertyTree &) { return true; });
    return found;
}

// The offsets of an element in its file. The content of `<a/>` is empty and at its end.
struct ElementSpan
{
    qsizetype begin = 0;
    qsizetype contentBegin = 0;
    qsizetype contentEnd = 0;
    qsizetype end = 0;
    std::vector<ElementSpan> children = {};

    bool isEmptyTag() const { return contentBegin == end; }
};

// `xml` must be well formed. Returns nothing if it is not in UTF-8.
std::optional<ElementSpan> findRootSpan(const QByteArray &xml)
{
    if (!xml.isValidUtf8() || xml.contains('\0'))
        return std::nullopt;

    using Token = XmlTokenizer::Token;
    XmlTokenizer tokenizer(xml);
    std::vector<ElementSpan> open;
    for (Token token; (token = tokenizer.next()) != Token::EndOfInput;) {
        const qsizetype end = tokenizer.end();
        if (token == Token::StartTag || token == Token::EmptyTag)
            open.push_back({tokenizer.begin(), end, end, end});
        if (open.empty() || (token != Token::EndTag && token != Token::EmptyTag))
            continue;
        ElementSpan span = std::move(open.back());
        open.pop_back();
        if (token == Token::EndTag) {
            span.contentEnd = tokenizer.begin();
            span.end = end;
        }
        if (open.empty())
            return span;
        open.back().children.push_back(std::move(span));
    }
    return std::nullopt;
}

// Each line keeps its line feed.
QByteArrayList linesWithEnds(const QByteArray &text)
{
    QByteArrayList lines = text.split('\n');
    for (qsizetype at = 0; at + 1 < lines.size(); ++at)
        lines[at] += '\n';
    return lines;
}

class XmlPatcher
{
public:
    explicit XmlPatcher(const QByteArray &xml)
        : m_xml(xml), m_lineEnd(xml.contains("\r\n") ? "\r\n" : "\n"),
          m_escapesQuotes(xml.contains("&quot;") || xml.contains("&apos;"))
    {}

    QByteArray newFile(const PropertyTree &document) const
    {
        return R"(<?xml version="1.0" encoding="UTF-8"?>)" + newElement(document, {}) + m_lineEnd;
    }

    QByteArray patch(const ElementSpan &span, const PropertyTree &before,
                     const PropertyTree &after) const
    {
        if (before == after)
            return slice(span.begin, span.end);
        const QByteArray indent = indentOf(span).value_or(QByteArray());
        if (before.name != after.name || span.isEmptyTag()
            || before.children.empty() != after.children.empty()
            || (after.children.empty() && after.text.isEmpty()))
            return newElement(after, indent);
        QByteArray out = before.attributes == after.attributes
            ? slice(span.begin, span.contentBegin)
            : QByteArray(openTag(after) + '>');
        out += after.children.empty() ? patchText(span, before.text, after.text)
                                      : patchChildren(span, before, after, indent);
        return out + slice(span.contentEnd, span.end);
    }

private:
    QByteArray slice(qsizetype begin, qsizetype end) const
    {
        return m_xml.sliced(begin, end - begin);
    }

    // Returns nothing if the element does not begin its line.
    std::optional<QByteArray> indentOf(const ElementSpan &span) const
    {
        qsizetype at = span.begin;
        while (at > 0 && (m_xml[at - 1] == ' ' || m_xml[at - 1] == '\t'))
            --at;
        return at > 0 && m_xml[at - 1] == '\n' ? std::optional(slice(at, span.begin))
                                               : std::nullopt;
    }

    QByteArray escaped(const QByteArray &text) const
    {
        QByteArray out = escapePropertyText(text).replace('\n', m_lineEnd);
        return m_escapesQuotes ? out : out.replace("&quot;", "\"").replace("&apos;", "'");
    }

    static QByteArray openTag(const PropertyTree &element)
    {
        QByteArray out = '<' + element.name;
        for (const auto &[name, value] : element.attributes) {
            out += ' ' + name + "=\"";
            out += escapePropertyText(value).replace('\n', "&#xa;").replace('\t', "&#x9;") + '"';
        }
        return out;
    }

    QByteArray newElement(const PropertyTree &element, const QByteArray &indent) const
    {
        QByteArray out = openTag(element);
        if (element.children.empty() && element.text.isEmpty())
            return out + "/>";
        out += '>';
        const QByteArray inner = indent + "  ";
        for (const PropertyTree &child : element.children)
            out += m_lineEnd + inner + newElement(child, inner);
        out += element.children.empty() ? escaped(element.text) : QByteArray(m_lineEnd + indent);
        return out + "</" + element.name + '>';
    }

    // A line of a script that is unchanged keeps the way in which it was escaped.
    QByteArray patchText(const ElementSpan &span, const QByteArray &before,
                         const QByteArray &after) const
    {
        const QByteArray content = slice(span.contentBegin, span.contentEnd);
        const QByteArrayList written = linesWithEnds(content);
        const QByteArrayList lines = linesWithEnds(before);
        QHash<QByteArray, QByteArray> known;
        if (!content.contains('<') && written.size() == lines.size()) {
            for (qsizetype at = 0; at < lines.size(); ++at)
                known.insert(lines[at], written[at]);
        }
        QByteArray out;
        for (const QByteArray &line : linesWithEnds(after))
            out += known.contains(line) ? known.value(line) : escaped(line);
        return out;
    }

    // The white space and comments before a child move, or are removed, with it.
    QByteArray patchChildren(const ElementSpan &span, const PropertyTree &before,
                             const PropertyTree &after, const QByteArray &indent) const
    {
        const QByteArray inner = indentOf(span.children.front()).value_or(indent + "  ");
        const Counterparts counterparts = findCounterparts(after, before);
        QByteArray out;
        for (size_t at = 0; at < after.children.size(); ++at) {
            if (!counterparts[at]) {
                out += m_lineEnd + inner + newElement(after.children[at], inner);
                continue;
            }
            const size_t index = *counterparts[at];
            const ElementSpan &child = span.children[index];
            out += slice(index == 0 ? span.contentBegin : span.children[index - 1].end,
                         child.begin);
            out += patch(child, before.children[index], after.children[at]);
        }
        return out + slice(span.children.back().end, span.contentEnd);
    }

    const QByteArray m_xml;
    const QByteArray m_lineEnd;
    const bool m_escapesQuotes;
};

// `line` is the number of the line at `offset`. Both advance through the file.
void addLineAttributes(PropertyTree &element, const ElementSpan &span, const QByteArray &xml,
                       qsizetype &offset, qsizetype &line)
{
    line += std::count(xml.begin() + offset, xml.begin() + span.begin, '\n');
    offset = span.begin;
    setAttribute(element, lineAttribute, QByteArray::number(line));
    for (size_t at = 0; at < element.children.size(); ++at)
        addLineAttributes(element.children[at], span.children[at], xml, offset, line);
}

} // namespace

PropertyTree withEdits(const PropertyTree &original, const PropertyTree &base,
                       const PropertyTree &edited)
{
    if (base == edited)
        return original;
    PropertyTree result{edited.name,
                        base.attributes == edited.attributes ? original.attributes
                                                             : edited.attributes,
                        edited.text,
                        {}};
    if (edited.children.empty() && !edited.text.trimmed().isEmpty())
        return result;

    const Counterparts inBase = findCounterparts(edited, base);
    const Counterparts inOriginal = findCounterparts(base, original);
    // These children of `original` were left out of `base`, so no edit can have removed them.
    std::vector<bool> isHidden(original.children.size(), true);
    for (const std::optional<size_t> &index : inOriginal) {
        if (index)
            isHidden[*index] = false;
    }
    Counterparts origins; // For each child of the result, its index in `original`.
    for (size_t at = 0; at < edited.children.size(); ++at) {
        const PropertyTree &child = edited.children[at];
        PropertyTree earlier = inBase[at] ? base.children[*inBase[at]] : element(child.name);
        std::optional<size_t> origin = inBase[at] ? inOriginal[*inBase[at]] : std::nullopt;
        for (size_t index = 0; !inBase[at] && !origin && index < isHidden.size(); ++index) {
            const PropertyTree &hidden = original.children[index];
            if (isHidden[index] && hidden.name == child.name
                && permanentKey(hidden) == permanentKey(child)) {
                origin = index;
                isHidden[index] = false;
            }
        }
        if (!origin && inBase[at] && child == earlier)
            continue;
        result.children.push_back(origin ? withEdits(original.children[*origin], earlier, child)
                                         : child);
        origins.push_back(origin);
    }
    // Each hidden child follows the nearest one that preceded it.
    std::ptrdiff_t position = 0;
    for (size_t index = 0; index < isHidden.size(); ++index) {
        if (isHidden[index]) {
            result.children.insert(result.children.begin() + position, original.children[index]);
            origins.insert(origins.begin() + position, index);
        }
        if (const auto found = std::ranges::find(origins, std::optional(index));
            found != origins.end())
            position = found - origins.begin() + 1;
    }
    if (!result.children.empty())
        result.text.clear();
    return result;
}

QByteArray patchedXml(const QByteArray &xml, const PropertyTree &document)
{
    const XmlPatcher patcher(xml);
    const Result<PropertyTree> before = readXml(xml);
    if (before && *before == document) // Whatever its encoding is.
        return xml;
    if (const std::optional<ElementSpan> root = before ? findRootSpan(xml) : std::nullopt) {
        const QByteArray patched = xml.first(root->begin) + patcher.patch(*root, *before, document)
            + xml.sliced(root->end);
        // This fails if the file declares another encoding, and the edit is not ASCII.
        if (const Result<PropertyTree> after = readXml(patched); after && *after == document)
            return patched;
    }
    return patcher.newFile(document);
}

Result<PropertyTree> readXmlWithLines(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(PropertyTree document, readXml(xml));
    qsizetype offset = 0;
    qsizetype line = 1;
    if (const std::optional<ElementSpan> root = findRootSpan(xml))
        addLineAttributes(document, *root, xml, offset, line);
    return document;
}

} // namespace millrace
