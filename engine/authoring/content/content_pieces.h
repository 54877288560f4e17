// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Gives the structure of a large content a window at a time, because that of the whole takes about
/// 400 bytes for each value. See docs/internals/comparison.md. The functions accept any bytes,
/// cannot fail and are reentrant.

#include "engine/authoring/content/content_structure.h"

#include <QHash>
#include <QStringList>

#include <deque>
#include <functional>

namespace millrace::authoring {

/// About how many values a window has at most.
inline constexpr int valuesPerWindow = 30'000;

/// The segments, rows or lines of a content, or the children of an XML element or a JSON container.
/// The members of an object are sorted by name. It refers to the content, which must outlive it.
class ContentPieces
{
public:
    /// Consecutive pieces. The order says how little may follow them.
    struct Run
    {
        enum class Stop { WindowFull, OversizedPiece, End };

        size_t from = 0;
        size_t to = 0;
        Stop stop = Stop::End;

        size_t size() const { return to - from; }
    };

    /// Some pieces, as a content of their own.
    class Window
    {
    public:
        QByteArray text;
        ContentStructure structure;
        bool isMalformed = false; ///< If so, only `text` is usable.
        /// The parts of the pieces, without their descendants, each with the index of its piece.
        std::vector<std::pair<int, size_t>> items;
        /// The part of a header segment that is only repeated here for its delimiters, or -1.
        int header = -1;

        bool isInHeader(int part) const;
        /// Turns `name`, which `part` has in this window, into its name in the whole content.
        QString wholeName(int part, const QString &name) const;
        /// Returns the position in the whole list, from 1, if `part` is one of `items`.
        std::optional<qsizetype> positionOf(int part) const;
        /// Returns the field of a value, with its path in the whole content.
        ContentField wholeField(int part) const;

    private:
        friend class ContentPieces;

        // Returns the entry of `items` that contains `part`, or null.
        const std::pair<int, size_t> *itemAround(int part) const;

        const ContentPieces *m_pieces = nullptr;
    };

    /// Returns false if `content` is sure to fit into one window. That is faster than split().
    static bool mayExceedWindow(const QByteArray &content);
    /// Returns nothing if `content` is malformed, or cannot be divided. Plain text always can.
    static std::optional<ContentPieces> split(QByteArrayView content, const TextFormat &format);
    /// Likewise for the inside of a piece, which only XML and JSON have.
    std::optional<ContentPieces> inside(size_t index) const;

    size_t size() const { return m_pieces.size(); }
    bool fitsIntoWindow() const;
    /// Returns whether both are lists, or both JSON objects.
    bool isLike(const ContentPieces &other) const { return m_bracket == other.m_bracket; }
    QByteArrayView textOf(size_t index) const;
    /// Returns the name of a segment, element or member, without its number.
    const QString &tagOf(size_t index) const { return m_tags[m_pieces[index].tag]; }
    /// Returns a name like ContentStructure::nameOf(). Blank rows are in the piece of the next
    /// other row, and `row` counts from the first of them.
    QString nameOf(size_t index, int row = 0) const;

    /// Returns as many pieces as fit into a window. It has none at a piece that alone does not.
    Run runFrom(size_t from) const;
    /// The result refers to this object.
    Window window(const Run &run) const;
    /// Returns a window with only the attributes and the text of the XML element that has these
    /// pieces. It has no values for other contents.
    Window ownWindow() const;

private:
    struct Piece
    {
        int start = 0;
        int size = 0;
        int values = 0;
        int tag = 0; // An index of m_tags.
        int number = 0; // Among those with its tag, from 1.
    };

    ContentPieces(QByteArrayView content, TextFormat format, QString path, int depth);

    void add(QByteArrayView text, qsizetype values, const QString &tag = {}, int rows = 1);
    void splitLines();
    void splitEr7();
    bool splitRecords();
    bool splitXml(QByteArrayView xml);
    bool splitJson(QByteArrayView json);
    Window windowOf(const Run &run, QByteArray opening, QByteArrayView closing) const;

    QByteArrayView m_content;
    TextFormat m_format;
    QString m_path; // That of the element or container.
    int m_depth = 0;
    std::deque<Piece> m_pieces;
    QStringList m_tags;
    QHash<QString, std::pair<int, int>> m_tagCounts; // The index in m_tags, and the last number.
    std::optional<size_t> m_header; // The piece that declares the delimiters.
    bool m_numbersRows = false; // Whether they are named "row2" instead of "row[2]".
    char m_bracket = 0; // The opening one, in JSON.
    QByteArray m_ownXml; // What follows the element's name, without children and end tag.
};

/// Calls `visit` with each of contentFields(), in little memory. The fields of a large content may
/// come in another order and lack their ranges, and a piece that fits no window is one field.
void forEachField(const QByteArray &content, const TextFormat &format,
                  const std::function<void(const ContentField &)> &visit);

} // namespace millrace::authoring
