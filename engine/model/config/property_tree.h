// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <initializer_list>
#include <utility>
#include <vector>

namespace millrace {

/// An XML element as a plain value, with UTF-8 text. Channel files are kept in this form so that
/// unknown elements survive editing and export.
///
/// Lookups do not fail: a missing element yields null or a default value. Returned pointers are
/// valid until the tree is modified.
struct PropertyTree
{
    QByteArray name;
    std::vector<std::pair<QByteArray, QByteArray>> attributes;
    QByteArray text; ///< Used only if there are no children. Whitespace is preserved.
    std::vector<PropertyTree> children;

    /// Returns the first child with this name, or null.
    const PropertyTree *child(QByteArrayView childName) const;
    PropertyTree *child(QByteArrayView childName);
    /// Returns the element at a path such as "listenerConnectorProperties/port", or null.
    const PropertyTree *find(QByteArrayView path) const;
    PropertyTree *find(QByteArrayView path);
    /// Returns the value of an attribute, or an empty array if it is missing.
    QByteArray attribute(QByteArrayView attributeName) const;

    /// Returns the text at `path`, or `defaultValue` if there is no such element.
    QByteArray value(QByteArrayView path, const QByteArray &defaultValue = {}) const;
    QString string(QByteArrayView path, const QString &defaultValue = {}) const;
    /// Like string(), without the surrounding whitespace that pretty-printed files may have.
    QString trimmed(QByteArrayView path, const QString &defaultValue = {}) const;
    /// Returns whether the text is "true", or `defaultValue` if it is missing or blank.
    bool flag(QByteArrayView path, bool defaultValue) const;
    /// Returns the text as an integer, or `defaultValue` if it is missing or malformed.
    qint64 number(QByteArrayView path, qint64 defaultValue) const;

    /// Sets the text at `path`. Missing elements are appended to their parents.
    void set(QByteArrayView path, const QByteArray &text);

    bool operator==(const PropertyTree &) const = default;
};

/// Serializes `tree` as OIE does: two spaces per level starting at level `depth`, quotes as
/// entities, control characters other than tab and LF as character references, and empty elements
/// as `<a></a>`.
QByteArray writeProperties(const PropertyTree &tree, int depth = 0);
/// Escapes `text` as writeProperties() does.
QByteArray escapePropertyText(const QByteArray &text);

} // namespace millrace
