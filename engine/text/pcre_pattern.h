// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <array>
#include <mutex>
#include <optional>
#include <vector>

struct pcre2_real_code_16;

namespace millrace {

/// A PCRE2 pattern in which CR, LF and CRLF end a line. Unlike QRegularExpression, it lets the
/// thread's Budget interrupt a match, which then throws. Compiled on first use. Thread-safe.
class PcrePattern
{
public:
    /// Next is like First, for a text that an earlier search has found to be valid UTF-16.
    enum class Search { First, Next, Anchored };
    /// Quick gives up earlier on long texts. Full allows ten million backtracking steps from each
    /// starting position, but is several times slower.
    enum class Effort { Quick, Full };

    struct Mistake
    {
        QString text;
        qsizetype offset = 0;
    };

    explicit PcrePattern(QString text) : m_text(std::move(text)) {}
    ~PcrePattern();
    Q_DISABLE_COPY_MOVE(PcrePattern)

    const QString &text() const { return m_text; }
    /// Returns the syntax error, if there is one.
    std::optional<Mistake> mistake() const;
    int groupCount() const;
    /// Returns the number of a named group, or a negative one.
    int groupNamed(const QString &name) const;

    /// Returns the start and end of the match and of each group, with -1 for unused groups, or an
    /// empty list if there is no match. Returns nothing if PCRE2 gives up or the input is invalid.
    std::optional<std::vector<qsizetype>> match(const QString &subject, qsizetype from,
                                                Search search, Effort effort) const;

private:
    struct Compiled
    {
        std::once_flag isKnown;
        pcre2_real_code_16 *code = nullptr;
        Mistake mistake; ///< If the code is null.
    };

    const Compiled &compiled(Effort effort) const;

    const QString m_text;
    mutable std::array<Compiled, 2> m_compiled; ///< For each Effort.
};

} // namespace millrace
