// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/as4.h"

#include <QCoreApplication>

namespace millrace::ui {

/// Words AS4 values for display. The functions are thread-safe and cannot fail.
class As4Text
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4Text)

public:
    /// Returns what `policy` does, in a sentence or two.
    static QString summary(const as4::Policy &policy);
    /// Returns which settings to check if `transfer` has an error or waits for the partner, and
    /// otherwise an empty string.
    static QString advice(const as4::Transfer &transfer);
    /// Returns whether an inbound message has arrived, but its receipt could not be sent.
    static bool lacksReceipt(const as4::Transfer &transfer);
    /// These return the labels of an enumeration, in its order.
    static QStringList directions();
    /// The index is twice the Direction plus the Binding.
    static QStringList profileDirections();
    static QStringList transferStates();
    static QStringList fragmentStates();
    static QStringList replyPatterns();

    /// Returns the name of an event in words, such as "Fragment sent" for FRAGMENT_SENT. Like the
    /// event's detail, it is not translated.
    static QString eventName(const QString &name);
    /// Like shortTime(), without milliseconds.
    static QString time(Timestamp when);
    /// Returns what Transfer::due stands for and when it is, or an empty string.
    static QString due(const as4::Transfer &transfer);
    /// Masks an error or the detail of an event, except for its ebMS code.
    static QString maskedDetail(const QString &text);
    /// Returns `envelope` with all text and attribute values masked, except those of the header
    /// that describe the protocol. Malformed XML is masked entirely.
    static QByteArray maskedEnvelope(const QByteArray &envelope);
};

} // namespace millrace::ui
