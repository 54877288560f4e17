// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/config/property_tree.h"

#include "engine/text/xml/xml_escaping.h"

namespace millrace {

namespace {

// Matches XStream, which OIE uses to write channels.
constexpr XmlEscaper propertyEscaper("&<>\"'", XmlEscaper::Range::HexadecimalControls);

void appendElement(std::string &out, const PropertyTree &tree, int depth)
{
    const std::string_view name(tree.name.constData(), size_t(tree.name.size()));
    out.append(size_t(depth) * 2, ' ') += '<';
    out += name;
    for (const auto &[key, value] : tree.attributes) {
        (out += ' ').append(key.constData(), size_t(key.size())) += "=\"";
        propertyEscaper.append(out, value);
        out += '"';
    }
    out += '>';
    if (tree.children.empty()) {
        propertyEscaper.append(out, tree.text);
    } else {
        out += '\n';
        for (const PropertyTree &child : tree.children)
            appendElement(out, child, depth + 1);
        out.append(size_t(depth) * 2, ' ');
    }
    out.append("</").append(name).append(">\n");
}

} // namespace

const PropertyTree *PropertyTree::child(QByteArrayView childName) const
{
    for (const PropertyTree &element : children) {
        if (element.name == childName)
            return &element;
    }
    return nullptr;
}

PropertyTree *PropertyTree::child(QByteArrayView childName)
{
    return const_cast<PropertyTree *>(std::as_const(*this).child(childName));
}

const PropertyTree *PropertyTree::find(QByteArrayView path) const
{
    const PropertyTree *at = this;
    while (at && !path.isEmpty()) {
        const qsizetype slash = path.indexOf('/');
        at = at->child(slash < 0 ? path : path.first(slash));
        path = slash < 0 ? QByteArrayView() : path.sliced(slash + 1);
    }
    return at;
}

PropertyTree *PropertyTree::find(QByteArrayView path)
{
    return const_cast<PropertyTree *>(std::as_const(*this).find(path));
}

QByteArray PropertyTree::attribute(QByteArrayView attributeName) const
{
    for (const auto &[key, content] : attributes) {
        if (key == attributeName)
            return content;
    }
    return {};
}

QByteArray PropertyTree::value(QByteArrayView path, const QByteArray &defaultValue) const
{
    const PropertyTree *element = find(path);
    return element ? element->text : defaultValue;
}

QString PropertyTree::string(QByteArrayView path, const QString &defaultValue) const
{
    const PropertyTree *element = find(path);
    return element ? QString::fromUtf8(element->text) : defaultValue;
}

QString PropertyTree::trimmed(QByteArrayView path, const QString &defaultValue) const
{
    return string(path, defaultValue).trimmed();
}

bool PropertyTree::flag(QByteArrayView path, bool defaultValue) const
{
    const QByteArray content = value(path).trimmed();
    return content.isEmpty() ? defaultValue : content == "true";
}

qint64 PropertyTree::number(QByteArrayView path, qint64 defaultValue) const
{
    bool ok = false;
    const qint64 parsed = value(path).trimmed().toLongLong(&ok);
    return ok ? parsed : defaultValue;
}

void PropertyTree::set(QByteArrayView path, const QByteArray &newText)
{
    PropertyTree *at = this;
    while (!path.isEmpty()) {
        const qsizetype slash = path.indexOf('/');
        const QByteArrayView step = slash < 0 ? path : path.first(slash);
        PropertyTree *next = at->child(step);
        if (!next) {
            at->children.push_back({step.toByteArray(), {}, {}, {}});
            next = &at->children.back();
        }
        at = next;
        path = slash < 0 ? QByteArrayView() : path.sliced(slash + 1);
    }
    at->text = newText;
}

QByteArray writeProperties(const PropertyTree &tree, int depth)
{
    std::string out; // It appends small pieces much faster than QByteArray does.
    out.reserve(1000);
    appendElement(out, tree, depth);
    return QByteArray::fromStdString(out);
}

QByteArray escapePropertyText(const QByteArray &text)
{
    QByteArray out;
    out.reserve(text.size() + text.size() / 8);
    propertyEscaper.append(out, text);
    return out;
}

} // namespace millrace
