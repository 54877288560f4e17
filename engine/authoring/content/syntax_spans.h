// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Classifies message text for syntax highlighting. It works on one line at a time, so that a
/// viewer pays only for visible lines. The functions accept any text and are thread-safe.

#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"

namespace millrace {

/// A classified range of a line, in UTF-16 code units.
struct SyntaxSpan
{
    enum class Role {
        Keyword, ///< A segment name, or `true`, `false` or `null`.
        Delimiter,
        Name, ///< An XML tag or a JSON key.
        Attribute,
        String, ///< Includes CDATA sections.
        Number, ///< Includes XML references.
        Comment,
    };

    int start = 0;
    int length = 0;
    Role role = Role::Delimiter;
};

/// The construct in which a line starts. Continued marks the rest of a line that was wrapped.
enum class LineState : char { Normal, Continued, XmlTag, XmlComment, XmlCData };

/// The characters that are highlighted as delimiters in ER7.
struct Hl7Delimiters
{
    QString characters = u"|^~\\&"_s;

    /// Returns the delimiters that `message` declares. Its start is sufficient.
    static Hl7Delimiters of(QStringView message);
};

namespace authoring {

/// Appends the spans of `line` to `spans` in order, unless that is null, and returns the state in
/// which the next line starts. Plain text and Records have no spans.
LineState syntaxSpans(QStringView line, TextKind kind, LineState state,
                      const Hl7Delimiters &delimiters, std::vector<SyntaxSpan> *spans);

} // namespace authoring
} // namespace millrace
