// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Errors are stored as text in OIE's layout, which scripts and exports rely on. Only ParsedError
/// reads that layout. All functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/model/scripts/source_location.h"

#include <QStringList>

namespace millrace {

struct ConnectorMessage;

/// An error, divided into its parts.
struct ParsedError
{
    /// Who has stated the `status`.
    enum class Protocol { None, Http, Hl7, Smtp, Dicom, Ebms };

    /// Parses a stored error, the error of an AS4 transfer, or a `summary`. The result for a
    /// summary lacks `codes`, `field` and the part of `wholeText` that is not in `text`.
    static ParsedError of(const QString &error);

    /// One line for lists and the log, such as "Transformer error: no ward for this patient".
    QString summary = {};
    QString stage = {}; ///< Such as "HTTP Sender" or "Transformer". Empty if the error names none.
    QString exception = {}; ///< The classes that the message begins with, such as "TypeError".
    QString activity = {}; ///< What the connector was doing, such as "Error connecting to lab:80".
    Protocol protocol = Protocol::None;
    /// Such as "503", "0xA700" or "EBMS:0004". For a NACK, "Error" or "Rejected".
    QString status = {};
    QString phrase = {}; ///< The reason phrase of an HTTP status.
    /// The codes in a NACK or in the body of an HTTP response, sorted, such as "AE" and "204".
    QStringList codes = {};
    QStringList fields = {}; ///< The fields that it names apart from its text, such as "PID-3".
    /// Whether a NACK has a code that tells more than that the receiver has failed.
    bool hasSpecificCode = false;
    QString text = {}; ///< The words of the peer, the script or the system, in one line.
    QString wholeText = {}; ///< The same, but a long response body is not cut.

    /// Returns why something failed, as one line for the user: "422 Unknown gender code",
    /// "Connection refused", "no ward (Transformer)". It may quote the message, and is empty only
    /// if the error is.
    QString reason() const;
    /// Returns the start of `summary` that names the stage and the exception class and quotes
    /// nothing, such as "Transformer error: TypeError". It may be empty.
    QString category() const;
    /// Returns whether the status says that the receiver takes no messages for the time being.
    bool isOutage() const;
};

/// These return one part of a ParsedError.
QString errorSummary(const QString &error);
QString errorReason(const QString &error);
QString errorCategory(const QString &error);

/// Returns why a connector message that has no error text is in the status ERROR or QUEUED. As in
/// OIE, a script can set the status of a response without an error. Uses the responses and the
/// response map, as far as they are stored. The result may quote the message.
QString reasonFromResponse(const ConnectorMessage &connector);

} // namespace millrace
