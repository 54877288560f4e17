// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/preview.h"
#include "engine/script/e4x/probes.h"

#include <QByteArrayList>

#include <deque>
#include <memory>
#include <set>

namespace millrace {

/// Numbers the probes of all scripts of a preview and maps them back to the source. A function
/// keeps its numbers when another script calls it.
///
/// Cannot fail. Not thread-safe: add scripts only while none is running.
class SiteTable
{
public:
    /// A probe.
    struct Site
    {
        e4x::ProbeSite probe;
        SourceLocation location;
        int previousLine = 0; ///< For a statement, that of the one in front of it, or 0.
        std::shared_ptr<const std::vector<e4x::VariableRange>> variables = {};
        int lastLine = 0; ///< Set only with ProbeSite::end.
    };

    /// Returns the number that the next probe gets.
    int size() const { return int(m_sites.size()); }
    /// Adds the probes of the script `source`.
    void add(const SourceLocation &origin, const QByteArray &source, e4x::ScriptProbes probes);
    /// Returns the probe with this number, or null.
    const Site *find(int number) const;
    /// Returns the variables that are visible at `site`: first the local ones, then the others.
    static std::pair<QByteArrayList, QByteArrayList> variablesAt(const Site &site);
    /// Returns the statements of all scripts, given the sites that were `reached`. Requires
    /// ProbeOptions::coverage. Scripts with the same text count as one.
    ScriptCoverage coverage(const std::set<int> &reached) const;

private:
    struct Script
    {
        QByteArray source;
        int firstSite = 0;
        int endSite = 0;
    };

    std::vector<Script> m_scripts; ///< Those with probes for coverage.
    std::deque<Site> m_sites;
};

} // namespace millrace
