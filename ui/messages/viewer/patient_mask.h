// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message.h"
#include "ui/messages/viewer/display_text.h"
#include "ui/messages/viewer/field_map.h"

#include <QByteArrayList>
#include <QStringList>

namespace millrace::ui {

/// Returns whether an HL7 v2 field identifies a patient or a related person.
bool isPatientField(const QString &segment, int field);

/// Hides patient identifiers on screen: the HL7 v2 fields that hold them, and the same values
/// wherever else they occur, also in another case or common date format. Characters are replaced
/// one for one, so offsets stay valid.
///
/// This is not de-identification. It knows only values of three or more characters from the first 1
/// MiB of each HL7 v2 content (ER7 or XML), and reports no error if it finds none. Immutable, and
/// usable from any thread.
class PatientMask
{
public:
    PatientMask() = default;
    /// Collects the patient field values from the contents of `message`.
    explicit PatientMask(const Message &message);

    /// Masks the patient fields and known values in `text`, and discards its folded Base64.
    void hide(DisplayText &text, TextKind kind) const;
    /// Returns `text` with the known values replaced by bullets.
    QString hidden(const QString &text) const;
    /// Returns `utf8` with each byte of the known values replaced by an asterisk.
    QByteArray hidden(const QByteArray &utf8) const;

private:
    void learn(const QByteArray &content, const QString &dataType);

    QStringList m_values; ///< Longest first.
    QByteArrayList m_utf8;
};

/// Returns `text` with everything except whitespace replaced by bullets.
QString masked(const QString &text);

/// Masks an errorSummary() except for its category, for use where the patient is not known.
QString maskedError(const QString &summary);

} // namespace millrace::ui
