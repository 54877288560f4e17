// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/warnings/send_checks.h"
#include "engine/script/own_output_check.h"

#include <set>

namespace millrace {

/// Decides what follows from a word such as `undefined` in what a script sends by itself; see
/// "What a script sends by itself" in docs/reference/warnings.md. It serves one run.
class OwnOutputGuard final : public OwnOutputCheck
{
public:
    using Report = std::function<void(const Diagnostic &)>;

    /// What the guard knows of its script, and how it reports. It outlives none of their owners.
    struct Setup
    {
        const WarningPolicy &policy;
        WordFinder findWords;
        Report warn; ///< For a call that is made.
        ContentCheck contentCheck = ContentCheck::AllLevels;
        std::atomic<bool> *hasSent = nullptr; ///< Set once a call is admitted, unless it is a log.
        /// Only for a script that is its destination's send: fails that, for a call that is not
        /// made. An error in another script would also stop the destinations that are right.
        Report refuse = {};
        std::function<QByteArray()> code = {}; ///< Returns that script and what it calls.
    };

    explicit OwnOutputGuard(Setup setup) : m_setup(std::move(setup)) {}

    void noteEncoded(const QByteArray &text) override;
    bool looksAtBytes() const override { return !m_encodedWords.empty(); }
    bool admit(const OwnOutput &output) override;

private:
    QStringList wordsIn(const QByteArray &text);
    QStringList wordsIn(const OwnOutput &output);
    bool mayRefuse(const OwnOutput &output) const;

    const Setup m_setup;
    std::set<QString> m_encodedWords;
    std::set<QString> m_exemptWords; ///< Finding that out is slow, and a loop would repeat it.
    std::set<OwnOutput::Kind> m_sentKinds;
};

/// Returns whether `script` may leave something in a global map. Thread-safe.
bool mayFillGlobalValue(const QByteArray &script);
/// Returns whether `script` may take text of other messages out of a global map, after which
/// nothing shows where its words are from. Thread-safe.
bool mayEmptyGlobalValue(const QByteArray &script);

} // namespace millrace
