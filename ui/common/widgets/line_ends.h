// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"

#include <QStringList>

#include <optional>

namespace millrace::ui {

/// Records the line endings of a text so that they can be restored after editing. Qt's editors
/// normalize line endings, which would silently change a message.
///
/// A reentrant value type that accepts any text.
class LineEnds
{
public:
    /// Uses LF for every line.
    LineEnds() = default;
    explicit LineEnds(const QString &text);

    /// Returns whether every line ending is CR, as in HL7 v2. True for a single line.
    bool areAllCr() const;
    /// Returns the ending that all lines share, or an empty string if they differ. Returns LF for a
    /// single line.
    QString common() const;
    /// Joins the edited `lines`. Existing lines keep their endings, and new lines get the most
    /// frequent one.
    QString join(const QStringList &lines) const;

private:
    QStringList m_lines;
    QStringList m_ends; ///< One fewer than m_lines.
    QString m_usual = u"\n"_s;
};

/// Decodes `content` as UTF-8. Returns nothing if an editor could not reproduce its bytes.
std::optional<QString> losslessText(const QByteArray &content);

} // namespace millrace::ui
