// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/output_check.h"

#include <memory>

namespace millrace {

struct ChannelConfig;
struct ChannelServices;

/// The texts in a channel's scripts, code templates and outbound templates. A word such as
/// "undefined" that is among them is no damage. The scripts are analyzed on first use, which most
/// channels never need. Thread-safe; cannot fail.
class ChannelWording
{
public:
    ChannelWording() = default; ///< Has no texts.
    /// Reads the files of External Scripts.
    ChannelWording(const ChannelConfig &config, const ChannelServices &services);

    /// Returns what the channel may write by itself.
    OwnWording own() const;
    /// Returns whether a script may read `field` of an HL7 segment, or a later one.
    bool mayRead(const QString &segment, int field) const;
    /// Returns whether a script has a text with `separator` that is a part of `value`, such as the
    /// '|' of `a + '|' + b`.
    bool mayHaveJoined(const QByteArray &value, char separator) const;
    /// Returns whether a script may take a text apart at `separator`, as `split('|')` does.
    bool maySplitAt(char separator) const;
    /// Returns whether a script tests values for a word such as "undefined", other than by typeof.
    bool looksFor(const QString &word) const;
    /// Returns `script`, followed by the code templates whose functions it may call, also through
    /// one another.
    QByteArray codeRunBy(const QByteArray &script) const;
    /// Like codeRunBy(), for all scripts of the channel and the global ones.
    QByteArray allCode() const;

private:
    void analyze() const;
    bool mentions(const QString &name) const;

    struct Texts;
    std::shared_ptr<Texts> m_texts;
};

} // namespace millrace
