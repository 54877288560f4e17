// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Judges a HistoryCheckReport and puts it into English words, for the check against history, a
/// proof and a push alike. The functions do no I/O, cannot fail and are thread-safe.

#include "engine/model/testing/channel_test.h"

namespace millrace {

/// What a replay of stored messages has shown, and what it has not.
struct ReplayVerdict
{
    enum class Kind {
        Equal, ///< Every message was compared, none differs, and nothing that runs was edited.
        Repaired, ///< Failures are gone, nothing else differs, and every edit has run.
        PartlyChecked, ///< No harm was found, but a message, a result or an edit was not checked.
        NotCheckable,
        DiffersOnOie,
        Different,
    };

    Kind kind = Kind::NotCheckable;
    QString summary = {}; ///< The effectCounts(), such as "2 would now pass, 1 would change".
    QStringList notes = {}; ///< What was not checked, and then what was assumed or noticed.

    /// Returns whether a command fails because of it.
    bool isFailure() const { return kind == Kind::DiffersOnOie || kind == Kind::Different; }
    /// Returns the name of the kind, such as "Partly checked".
    QString title() const;
};

/// Returns the verdict on `channel`. `limits` are sentences about what else was not checked.
ReplayVerdict verdictOn(const HistoryCheckReport &report, const ChannelConfig &channel,
                        QStringList limits = {});

/// Returns a line such as "Would now fail at D1: 12 messages" for each group of messages that fail,
/// go elsewhere or are partly checked. It quotes only the keys of global objects.
QStringList routeLines(const EditEffect &effect);

/// Returns a line such as "DIFFERENT name: 4 would change", followed by indented ones with the
/// routeLines(), the first fields that differ and the notes.
QStringList verdictLines(const QString &name, const ReplayVerdict &verdict,
                         const HistoryCheckReport &report);

/// Returns a sentence for each kind of harm that the edit does.
QStringList harmOf(const HistoryCheckReport &report);

/// Returns a sentence such as "3 not checked, such as message 7: …". It may quote that message.
QString uncheckedMessagesText(const UncheckedMessages &unchecked);
/// Returns a sentence such as "Not checked: Source, step 1, line 3. …"
QString uncheckedEditText(const UncheckedEdit &edit);

} // namespace millrace
