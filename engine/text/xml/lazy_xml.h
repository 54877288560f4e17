// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets scripts work on a message in another format, such as ER7, without converting all of it to
/// XML text and back. The XML has only elements and text: no attributes, namespaces or mixed
/// content. All text is valid UTF-8.

#include <QByteArray>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace millrace {

/// The content of an element, still in the message's own format.
struct XmlPart
{
    QByteArrayView source; ///< Valid as long as its XmlView. If empty, the element is empty.
    quint8 kind = 0; ///< Defined by the XmlView.
};

/// Presents a message as XML, one element at a time. Immutable and thread-safe.
class XmlView
{
public:
    /// Receives the content of an element: either text, or child elements. Names are valid only
    /// during the call.
    class Visitor
    {
    public:
        virtual void element(QByteArrayView name, XmlPart content) = 0;
        virtual void text(QByteArrayView text) = 0;

    protected:
        ~Visitor() = default;
    };

    virtual ~XmlView() = default;

    virtual QByteArrayView rootName() const = 0;
    virtual XmlPart root() const = 0;
    /// Reports the content of the element `name`. Cannot fail.
    virtual void read(QByteArrayView name, XmlPart content, Visitor &visitor) const = 0;
};

/// A document whose unchanged elements still refer to the XmlView that they came from. It is built
/// in document order on one thread, and can then be read by any. Building and toText() are charged
/// to the Budget.
class LazyXml
{
public:
    /// Receives the document in order.
    class Visitor
    {
    public:
        virtual void start(QByteArrayView name) = 0;
        virtual void end(QByteArrayView name) = 0;
        virtual void text(QByteArrayView text) = 0;
        /// Offers the content of the element that has just started. Return false to get it through
        /// the other methods instead.
        virtual bool takeWhole(const XmlView &, XmlPart) { return false; }

    protected:
        ~Visitor() = default;
    };

    static constexpr qsizetype maxNameBytes = 255;

    /// Begins an element that is followed by child elements and end().
    void start(QByteArrayView name);
    void end();
    /// Adds an element with text, which may be empty.
    void addLeaf(QByteArrayView name, QByteArrayView text);
    /// Adds an element whose content `view` provides.
    void addPart(QByteArrayView name, const std::shared_ptr<const XmlView> &view, XmlPart content);

    void visit(Visitor &visitor) const;
    /// Returns the markup as E4X writes it.
    QByteArray toText() const;
    /// Returns the bytes of names, text and parts, which is roughly the size of the message.
    qint64 contentBytes() const { return m_contentBytes; }

private:
    enum class Token : char { Start, End, Leaf, Part };
    struct StoredPart;

    void add(Token token, QByteArrayView name, QByteArrayView fields = {},
             QByteArrayView text = {});

    std::string m_tokens;
    std::vector<std::shared_ptr<const XmlView>> m_views;
    qint64 m_contentBytes = 0;
};

} // namespace millrace
