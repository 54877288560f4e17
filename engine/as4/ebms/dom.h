// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the XML of SOAP envelopes. A document must be used by one thread at a time.

#include "engine/as4/ebms/message.h"
#include "engine/base/literals.h"
#include "engine/text/xml/libxml.h"

#include <QHash>

namespace millrace::as4::ebms {

namespace ns {
inline constexpr char soap[] = "http://www.w3.org/2003/05/soap-envelope";
inline constexpr char eb[] = "http://docs.oasis-open.org/ebxml-msg/ebms/v3.0/ns/core/200704/";
inline constexpr char mf[] = "http://docs.oasis-open.org/ebxml-msg/ns/v3.0/mf/2010/04/";
inline constexpr char bp[] = "http://docs.oasis-open.org/ebxml-bp/ebbp-signals-2.0";
inline constexpr char ds[] = "http://www.w3.org/2000/09/xmldsig#";
inline constexpr char c14n[] = "http://www.w3.org/2001/10/xml-exc-c14n#";
inline constexpr char xenc[] = "http://www.w3.org/2001/04/xmlenc#";
inline constexpr char xenc11[] = "http://www.w3.org/2009/xmlenc11#";
inline constexpr char swa[] = "http://docs.oasis-open.org/wss/oasis-wss-SwAProfile-1.1#";
inline constexpr char wsse[] =
    "http://docs.oasis-open.org/wss/2004/01/oasis-200401-wss-wssecurity-secext-1.0.xsd";
inline constexpr char wsse11[] =
    "http://docs.oasis-open.org/wss/oasis-wss-wssecurity-secext-1.1.xsd";
inline constexpr char wsu[] =
    "http://docs.oasis-open.org/wss/2004/01/oasis-200401-wss-wssecurity-utility-1.0.xsd";
} // namespace ns

/// The outcome of a check: nothing if it has passed.
using Refusal = std::optional<Fault>;

/// Returns `base`, such as a namespace, followed by `name`.
QString uri(const char *base, const char *name = "");
/// Converts between a content ID and its URL (RFC 2392). Another URL gives an empty ID.
QString cidUrl(const QString &contentId);
QString contentIdOf(const QString &url);
/// Converts to and from xsd:dateTime. A time without a zone is in UTC.
QString formatTime(Timestamp time);
std::optional<Timestamp> parseTime(const QString &text);
/// Returns whether XML 1.0 can hold `text`.
bool isXmlText(const QString &text);

/// Parses `xml`, whose encoding is found as by xmlToUtf8(). Fails with Invalid if it is malformed
/// or has a DTD.
Result<libxml::Ptr<xmlDoc>> parseXml(const QByteArray &xml, const QByteArray &charset = {});

/// Refers to an element of a document, or to none. A null element has no children, attributes or
/// text, so calls can be chained.
class Element
{
public:
    Element(xmlNode *node = nullptr) : m_node(node) {}
    static Element rootOf(const libxml::Ptr<xmlDoc> &document);

    explicit operator bool() const { return m_node; }
    bool operator==(const Element &) const = default;
    xmlNode *node() const { return m_node; }

    QString name() const;
    bool is(const char *space, const char *name) const;
    std::vector<Element> children() const;
    std::vector<Element> children(const char *space, const char *name) const;
    /// Returns null unless there is exactly one such child.
    Element child(const char *space, const char *name) const;
    QString attribute(const char *name, const char *space = nullptr) const;
    QString algorithm() const { return attribute("Algorithm"); }
    QString text() const;
    /// Returns the text, decoded from Base64.
    QByteArray binary() const { return QByteArray::fromBase64(text().toLatin1()); }
    /// Returns the element as a document of its own, in UTF-8.
    QByteArray toXml() const;

private:
    xmlNode *m_node;
};

/// The elements of a document, by "#" and their ID.
using IdIndex = QHash<QString, Element>;
/// Fails with InvalidHeader if two elements have the same ID.
Result<IdIndex, Fault> indexIds(Element root);

/// Writes XML without indentation. Names carry their prefix.
class Markup
{
public:
    /// Attributes with an empty value are left out.
    using Attributes = std::initializer_list<std::pair<const char *, QString>>;

    Markup &open(const char *name, Attributes attributes = {});
    /// Closes the `count` innermost elements.
    Markup &close(int count = 1);
    Markup &leaf(const char *name, const QString &text, Attributes attributes = {});
    /// Like leaf(), but writes nothing if `text` is empty.
    Markup &optionalLeaf(const char *name, const QString &text, Attributes attributes = {});
    Markup &binaryLeaf(const char *name, const QByteArray &bytes, Attributes attributes = {});
    Markup &raw(const QByteArray &xml);
    /// Makes finish() fail.
    void refuse(const QString &reason);

    /// Closes all elements. Fails with Invalid, naming a value that XML cannot hold.
    Result<QByteArray> finish();

private:
    QByteArray checked(const QString &text);

    QByteArray m_xml;
    std::vector<const char *> m_open;
    QString m_problem;
};

} // namespace millrace::as4::ebms
