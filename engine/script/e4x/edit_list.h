// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/source_map.h"

#include <vector>

namespace millrace::e4x {

/// Collects edits to a script during parsing and applies them afterward, preserving every line
/// break. New text never joins a neighboring token or statement.
///
/// Insertions at the same position nest like expressions: later ones are further out. Positions are
/// byte offsets and must be within the source, which must outlive the list. A `first` argument is
/// the value of count() when the parser reached the range; earlier edits are skipped, which keeps
/// the total work linear. Cannot fail. Not thread-safe.
class EditList
{
public:
    explicit EditList(QByteArrayView source) : m_source(source) {}

    /// Inserts `text` before the expression that starts at `position`. Returns a number for
    /// setText().
    int open(qsizetype position, QByteArray text)
    {
        return add(position, position, Kind::Open, std::move(text));
    }
    /// Inserts `text` after the expression that ends at `position`.
    void close(qsizetype position, QByteArray text)
    {
        add(position, position, Kind::Close, std::move(text));
    }
    /// Notes that only a line break separates the statement that ends at `position` from the one at
    /// `next`. A semicolon is inserted if an edit touches either.
    void endStatement(qsizetype position, qsizetype next)
    {
        add(position, position, Kind::Semicolon, ";");
        m_edits.back().next = next;
    }
    void setText(int number, const QByteArray &text);
    /// Replaces a range that contains no other edits. Line breaks that `text` lacks are added to
    /// it.
    void replace(qsizetype start, qsizetype end, QByteArray text);
    /// Removes a range with its edits and line breaks, and returns its text for use elsewhere.
    QByteArray cut(qsizetype start, qsizetype end, size_t first);
    /// Discards the edits in a range, so that its rendered text can be moved elsewhere.
    void drop(qsizetype start, qsizetype end, size_t first);
    /// Discards only the replacements in a range.
    void dropReplacements(qsizetype start, qsizetype end, size_t first);

    /// Returns a range of the source with its edits applied, and optionally where its pieces are.
    QByteArray render(qsizetype start, qsizetype end, size_t first = 0,
                      std::vector<SourceMap::Piece> *pieces = nullptr) const;
    size_t count() const { return m_edits.size(); }

private:
    enum class Kind { Close, Semicolon, Open, Replace }; ///< In output order at the same position.
    struct Edit
    {
        qsizetype start;
        qsizetype end;
        Kind kind;
        int number;
        QByteArray text;
        qsizetype next = 0; ///< For Kind::Semicolon.
    };

    int add(qsizetype start, qsizetype end, Kind kind, QByteArray text)
    {
        m_edits.push_back({start, end, kind, m_nextNumber, std::move(text)});
        return m_nextNumber++;
    }

    QByteArrayView m_source;
    std::vector<Edit> m_edits; ///< Sorted by number.
    int m_nextNumber = 0;
};

} // namespace millrace::e4x
