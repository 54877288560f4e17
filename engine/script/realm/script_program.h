// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/scripts/source_location.h"
#include "engine/script/e4x/source_map.h"

#include <QByteArray>

#include <memory>
#include <mutex>
#include <set>
#include <vector>

namespace millrace {

/// The code of one rule, step, code template or stand-alone script.
struct ScriptFragment
{
    SourceLocation origin; ///< Identifies the fragment; its line is 0.
    QByteArray source; ///< UTF-8.
    std::shared_ptr<const e4x::SourceMap> map = {}; ///< Set once `source` has been rewritten.
    bool isGenerated = false; ///< The user has filled in a form, and does not know this code.
};

/// A position in the text that the user wrote. Valid as long as its program.
struct SourcePosition
{
    const e4x::SourceMap *map = nullptr; ///< Null if the position is unknown.
    qsizetype offset = 0; ///< In the source of `map`.
    bool isGenerated = false; ///< See ScriptFragment.
};

/// Joins fragments into one JavaScript program and maps its lines back to them. It does not parse
/// the code and cannot fail. Once built, it can be read from any thread.
class ScriptProgram
{
public:
    /// Adds code whose declarations all functions can see. Call it at most once, and first.
    void addShared(const std::vector<ScriptFragment> &fragments);
    /// Adds a function whose body is the fragments in order. It notes the time between steps.
    void addFunction(const std::vector<ScriptFragment> &fragments);

    /// Returns the program. It evaluates to an array of the functions or, if there is shared code,
    /// to a function that runs that code and returns the array.
    QByteArray source() const { return m_source + (m_hasShared ? "]})" : "]"); }

    /// Maps a 1-based line of source(). A generated line maps to the last line of the preceding
    /// fragment, or to an unknown location if there is none.
    SourceLocation locationOf(int line) const;
    /// Maps a 1-based line and column of source().
    SourcePosition positionOf(int line, int column) const;

    /// Returns true the first time that any realm reports `problem` in this program. Thread-safe.
    bool isFirstReport(const QByteArray &problem) const;

private:
    struct Reports
    {
        std::mutex mutex;
        std::set<QByteArray> problems;
    };

    struct Section
    {
        int firstLine = 0;
        int lineCount = 0;
        qsizetype start = 0; // In m_source.
        SourceLocation origin;
        std::shared_ptr<const e4x::SourceMap> map;
        bool isGenerated = false;
    };

    const Section *sectionAt(int line) const;
    void append(const QByteArray &text);
    void append(const std::vector<ScriptFragment> &fragments);

    QByteArray m_source = "[";
    int m_line = 1;
    bool m_hasShared = false;
    std::vector<Section> m_sections; // Sorted by line.
    std::shared_ptr<Reports> m_reports = std::make_shared<Reports>();
};

} // namespace millrace
