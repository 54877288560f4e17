// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/lazy_xml.h"

#include "engine/base/budget.h"
#include "engine/base/byte_builder.h"
#include "engine/base/check.h"
#include "engine/text/xml/xml_escaping.h"

#include <QtEndian>

#include <algorithm>

// A token is its kind, the size of its name in one byte, the name, and the fields of that kind.

namespace millrace {

struct [[gnu::packed]] LazyXml::StoredPart
{
    const char *data;
    quint32 size;
    quint32 view;
    quint8 kind;
};

namespace {

template<typename T>
QByteArrayView bytesOfField(const T &field)
{
    return {reinterpret_cast<const char *>(&field), sizeof field};
}

class PartExpander final : public XmlView::Visitor
{
public:
    PartExpander(const XmlView &view, LazyXml::Visitor &visitor) : m_view(view), m_visitor(visitor)
    {}

    void element(QByteArrayView name, XmlPart content) override
    {
        m_visitor.start(name);
        if (!content.source.isEmpty() && !m_visitor.takeWhole(m_view, content))
            m_view.read(name, content, *this);
        m_visitor.end(name);
    }
    void text(QByteArrayView text) override { m_visitor.text(text); }

private:
    const XmlView &m_view;
    LazyXml::Visitor &m_visitor;
};

class MarkupWriter final : public LazyXml::Visitor
{
public:
    explicit MarkupWriter(qsizetype expectedSize) : out(expectedSize) {}

    void start(QByteArrayView name) override
    {
        out.append('<');
        out.append(name);
        m_isInStartTag = true;
        out.append('>');
    }
    void end(QByteArrayView name) override
    {
        if (std::exchange(m_isInStartTag, false)) {
            out.replaceLast('/');
        } else {
            out.append("</", 2);
            out.append(name);
        }
        out.append('>');
    }
    void text(QByteArrayView text) override
    {
        m_isInStartTag = false;
        e4xTextEscaper.append(out, text);
    }

    ByteBuilder out;

private:
    bool m_isInStartTag = false;
};

} // namespace

void LazyXml::add(Token token, QByteArrayView name, QByteArrayView fields, QByteArrayView text)
{
    MILLRACE_CHECK(name.size() <= maxNameBytes);
    const qsizetype size = 2 + name.size() + fields.size() + text.size();
    Budget::charge(size);
    const size_t start = m_tokens.size();
    m_tokens.resize(start + size_t(size));
    char *at = m_tokens.data() + start;
    *at++ = char(token);
    *at++ = char(name.size());
    for (const QByteArrayView bytes : {name, fields, text})
        at = std::copy(bytes.begin(), bytes.end(), at);
    m_contentBytes += name.size() + text.size();
}

void LazyXml::start(QByteArrayView name)
{
    add(Token::Start, name);
}

void LazyXml::end()
{
    add(Token::End, {});
}

void LazyXml::addLeaf(QByteArrayView name, QByteArrayView text)
{
    const qsizetype size = text.size();
    add(Token::Leaf, name, bytesOfField(size), text);
}

void LazyXml::addPart(QByteArrayView name, const std::shared_ptr<const XmlView> &view,
                      XmlPart content)
{
    const auto index = quint32(std::ranges::find(m_views, view) - m_views.begin());
    if (index == m_views.size())
        m_views.push_back(view);
    const StoredPart part{content.source.data(), quint32(content.source.size()), index,
                          content.kind};
    add(Token::Part, name, bytesOfField(part));
    m_contentBytes += content.source.size();
}

void LazyXml::visit(Visitor &visitor) const
{
    std::vector<QByteArrayView> open;
    for (const char *at = m_tokens.data(), *const end = at + m_tokens.size(); at != end;) {
        const auto token = Token(at[0]);
        const QByteArrayView name(at + 2, quint8(at[1]));
        at = name.end();
        switch (token) {
        case Token::Start: visitor.start(open.emplace_back(name)); break;
        case Token::End:
            visitor.end(open.back());
            open.pop_back();
            break;
        case Token::Leaf: {
            const QByteArrayView text(at + sizeof(qsizetype), qFromUnaligned<qsizetype>(at));
            at = text.end();
            visitor.start(name);
            if (!text.isEmpty())
                visitor.text(text);
            visitor.end(name);
            break;
        }
        case Token::Part: {
            const auto part = qFromUnaligned<StoredPart>(at);
            at += sizeof part;
            PartExpander(*m_views[part.view], visitor)
                .element(name, {{part.data, qsizetype(part.size)}, part.kind});
        }
        }
    }
}

QByteArray LazyXml::toText() const
{
    MarkupWriter writer(8 * m_contentBytes);
    visit(writer);
    return writer.out.take();
}

} // namespace millrace
