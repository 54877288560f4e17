// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/harmless_characters.h"
#include "engine/model/message/message.h"
#include "ui/common/viewer/text/display_text.h"
#include "ui/common/viewer/text/field_map.h"

#include <QByteArrayList>
#include <QSet>
#include <QStringList>

namespace millrace::ui {

/// Hides patient data on screen. It shows only what it knows to be harmless: the markup of XML,
/// JSON and X12, and the HL7 v2 values that authoring::classifyValues() takes for codes. Even
/// there, it hides the values that identify the patient, also in another case or common date
/// format. Characters are replaced one for one, so offsets stay valid.
///
/// This is not de-identification. It learns only values of three or more characters from the first
/// 1 MiB of each HL7 v2 content (ER7 or XML). Immutable, and usable from any thread.
class PatientMask
{
public:
    PatientMask() = default;
    /// Collects the patient field values from the contents of `message`.
    explicit PatientMask(const Message &message);

    /// Masks a content, and discards its folded Base64.
    void hide(DisplayText &text, TextKind kind) const;
    /// Masks a content like hide(), with `replacement` for each byte.
    QByteArray hidden(const QByteArray &content, char replacement = '*') const;
    /// Masks text that the channel has made from the message, such as an address. If no patient is
    /// known, it is hidden as by maskedError(). Use that for any text that may quote a peer.
    QString hidden(const QString &text) const;
    /// Replaces only the known values by bullets. This is for names, such as the keys of a map.
    QString withoutKnown(const QString &text) const;

private:
    /// Adds the texts of the content's codes to `codeTexts`.
    void learn(const QByteArray &content, const QString &dataType, QSet<QString> &codeTexts);

    QStringList m_values; ///< Longest first.
    QByteArrayList m_utf8;
    QStringList m_freeTexts; ///< Longest first.
    authoring::CodeTexts m_codeTexts = authoring::CodeTexts::Shown;
    bool m_knowsPatient = false;
};

/// Returns `text` with everything except whitespace replaced by bullets.
QString masked(const QString &text);

/// Masks an error or a status message, except for its fixedWordingIn(). Offsets stay valid.
QString maskedError(const QString &error);
/// Returns the text of a warning with its confidential arguments masked.
QString maskedWarning(Diagnostic warning);
/// Masks a value that is shown without its message, unless the HL7 v2 field `name` holds an
/// unmistakable code.
QString maskedField(const QString &name, const QString &value);
/// Returns the errorReason() of an errorSummary(), masked while Mask is on. UI thread only.
QString shownReason(const QString &summary);

} // namespace millrace::ui
