// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds what a channel has damaged in its output. The checks go by the content and not by the
/// DataType, because templates have none, and channels often pass HL7 through as Raw.

#include "engine/model/diagnostics/diagnostic.h"

#include <functional>

namespace millrace {

/// What has come from outside for one message. A defect that it has is not the channel's.
struct OutputSources
{
    QByteArrayList received = {}; ///< Such as Raw and responses.
    QByteArrayList marks = {}; ///< The suspectMarksIn() what scripts have read.
};

/// The text that the author of a channel has written for its output.
struct OwnWording
{
    QByteArrayList literals = {}; ///< Of its scripts, except for those that are only searched for.
    QByteArrayList templates = {}; ///< The outbound templates.
    bool copiesMarkup = false; ///< Whether a script or stylesheet asks for the XML of elements.
    QByteArrayList recasedWords = {}; ///< The wordsMadeByChangeOfCase() of its scripts.
};

/// Returns the words in `text` that a script makes of a value that is missing or is no text,
/// wherever they are from, also after a change of case. Reentrant.
QByteArrayList placeholderWords(const QByteArray &text);
/// Returns what suspectMarksIn() has for one of the placeholderWords(). Reentrant.
QByteArray markOfWord(const QByteArray &word);
/// Returns the placeholderWords() that a script or template can make by changing the case of text.
/// It leaves out those that `code` has itself, as in `counts.UNDEFINED`. Reentrant.
QByteArrayList wordsMadeByChangeOfCase(const QByteArray &code);
/// Names what OutputCheck::checkValues() would take for damage in `text`. Reentrant.
QByteArrayList suspectMarksIn(const QByteArray &text);

/// Checks the outputs of one transformer or setting. The warnings quote nothing of the message.
/// The functions that supply texts are called only if the output has a defect, so they may be slow.
/// Reentrant.
struct OutputCheck
{
    std::function<OutputSources()> sources;
    std::function<OwnWording()> wording = [] { return OwnWording(); };
    /// Returns the values of the configuration map and the global maps.
    std::function<QByteArrayList()> sharedValues = [] { return QByteArrayList(); };
    QByteArray templateText = {}; ///< What the user has written here is there on purpose.
    QString label = {}; ///< Of the setting, if it is one.
    QByteArray readDelimiter = "\r"; ///< Of the HL7 segments in the sources.
    QByteArray writtenDelimiter = "\r";
    bool isFromHl7Writer = false; ///< Whether the data type has written the lines, and no script.

    /// Looks for values that went wrong: words such as `undefined`, the XML of a field, HL7 escape
    /// sequences in the wrong place, and line breaks within a segment.
    Diagnostics checkValues(const QByteArray &output) const;
    /// Like checkValues(), but looks only for the words.
    Diagnostics checkWords(const QByteArray &output) const;
    /// Looks for malformed JSON or XML. Use it only for the final content, because a template may
    /// complete what a transformer has written.
    Diagnostics checkSyntax(const QByteArray &content) const;
    /// Like checkSyntax(), for a connector that accepts only XML or XHTML, however it begins.
    static Diagnostics checkMarkup(const QByteArray &content);
};

} // namespace millrace
