// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

#include <QByteArrayList>

#include <functional>
#include <set>
#include <vector>

namespace millrace {

/// Writes the values of a configuration map as their `${key}`, for texts that can end up in git.
/// Any entry may be a secret, whatever its name. See docs/reference/testing.md.
///
/// No operation can fail. Immutable and thread-safe.
class ConfigurationReferences
{
public:
    /// Says whether a value is written beside the text anyway, and so needs no hiding.
    using IsPublic = std::function<bool(const QByteArray &value)>;
    /// What replaces a value that the text has in an escaped form, which expanded() cannot restore.
    enum class Escaped { Reference, Wildcard };

    /// Leaves out values of fewer than six bytes, which are found by chance, and public ones.
    ConfigurationReferences(const ValueMap &entries, const IsPublic &isPublic);

    /// Returns `text` with references in place of the values. Adds their keys to `keys`.
    QByteArray hidden(const QByteArray &text, Escaped escaped, std::set<QString> &keys) const;

    /// Returns a value for a workspace that lacks the entry. It reveals only whether `value` is a
    /// URL or a path, which scripts rely on.
    static QString placeholder(const QString &key, const QString &value);
    /// Reverses hidden() with the values of `entries`, for the keys that have a placeholder() in
    /// `recorded`. Any other reference was a part of the text.
    static QByteArray expanded(QByteArray text, const QMap<QString, QString> &recorded,
                               const ValueMap &entries);

private:
    struct Form
    {
        enum class Kind { Plain, Escaped, Reference };
        QByteArray text;
        QString key;
        Kind kind = Kind::Plain;
    };
    std::vector<Form> m_forms; ///< The longest come first, since one may be a part of another.
};

/// Decodes each run of Base64 in `text` and passes it to `rewrite`. If that changes it, the run is
/// replaced by `mask`, or without one by the Base64 of the result. Cannot fail. Thread-safe.
QByteArray withBase64Rewritten(const QByteArray &text,
                               const std::function<QByteArray(const QByteArray &)> &rewrite,
                               const QByteArray &mask = {});

} // namespace millrace
