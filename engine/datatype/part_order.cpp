// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/part_order.h"

#include "engine/text/xml/lazy_xml.h"
#include "engine/text/xml/part_name.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <array>

namespace millrace {

namespace {

class PartOrderCheck final : public LazyXml::Visitor
{
public:
    void start(QByteArrayView name) override
    {
        const PartName part(name);
        if (part.dots >= int(m_last.size()))
            return;
        Sibling &last = m_last[size_t(part.dots)];
        if (part.number > 0 && part.number < last.number && !found)
            found = {QString::fromStdString(last.name), QString::fromUtf8(name)};
        last.number = part.number;
        last.name.assign(name.data(), size_t(name.size()));
        for (size_t deeper = size_t(part.dots) + 1; deeper < m_last.size(); ++deeper)
            m_last[deeper].number = 0;
    }
    void end(QByteArrayView) override {}
    void text(QByteArrayView) override {}
    // What no script has touched is in order.
    bool takeWhole(const XmlView &, XmlPart) override { return true; }

    std::optional<DescendingPart> found;

private:
    struct Sibling
    {
        std::string name;
        int number = 0;
    };
    // The last segment, field, component and subcomponent.
    std::array<Sibling, 4> m_last;
};

} // namespace

std::optional<DescendingPart> findDescendingPart(const QByteArray &xml)
{
    using Token = XmlTokenizer::Token;
    PartOrderCheck check;
    XmlTokenizer tokenizer(xml);
    for (Token token; !check.found && (token = tokenizer.next()) != Token::EndOfInput;) {
        if (token == Token::StartTag || token == Token::EmptyTag)
            check.start(tokenizer.name());
    }
    return check.found;
}

std::optional<DescendingPart> findDescendingPart(const LazyXml &xml)
{
    PartOrderCheck check;
    xml.visit(check);
    return check.found;
}

} // namespace millrace
