// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/pattern_literals.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>
#include <vector>

namespace millrace {

namespace {

// Matches one item of a pattern with its quantifiers. It leaves out all syntax that changes what
// the following characters mean, so that a pattern with any cannot be read to its end.
const QRegularExpression &patternItem()
{
    static const QRegularExpression item(
        uR"re((?s)\G(?:(?<literal>[A-Za-z0-9])|(?<bar>\|)|(?<close>\)))re"
        uR"re(|(?<open>\((?:\?[ims-]*:|(?![?*])))|\(\?[ims-]*\))re"
        uR"re(|\[\^?+\]?+(?:[^\[\]\\]|\\[^QEc])*+\]|\\[AbBdDnrsStwWzZ]|\\[^A-Za-z0-9]|[^\\(\[{?*+]))re"
        uR"re((?<quantifiers>(?:[?*+]|\{\d+(?:,\d*)?\})*+))re"_s);
    return item;
}

// Collects what one group of a pattern requires, or the pattern itself.
class RequiredLiterals
{
public:
    void addCharacter(const QString &character) { m_run += character; }
    // What comes next need not follow the last character directly.
    void endRun()
    {
        if (!m_run.isEmpty())
            require({std::exchange(m_run, {})});
    }

    // The shortest literal decides how many messages have one.
    void require(const QStringList &oneOf)
    {
        const auto shortest = [](const QStringList &list) {
            return list.isEmpty() ? 0 : std::ranges::min(list, {}, &QString::size).size();
        };
        if (shortest(oneOf) > shortest(m_ofAlternative))
            m_ofAlternative = oneOf;
    }

    void endAlternative()
    {
        endRun();
        m_canMatchWithout |= m_ofAlternative.isEmpty();
        m_all += std::exchange(m_ofAlternative, {});
    }

    QStringList finish()
    {
        endAlternative();
        return m_canMatchWithout ? QStringList() : m_all;
    }

private:
    QString m_run;
    QStringList m_ofAlternative;
    QStringList m_all;
    bool m_canMatchWithout = false;
};

} // namespace

QStringList requiredLiteralsOf(const QString &pattern)
{
    std::vector<RequiredLiterals> groups(1);
    qsizetype end = 0;
    for (const QRegularExpressionMatch &item : patternItem().globalMatch(pattern)) {
        end = item.capturedEnd();
        const QString quantifiers = item.captured(u"quantifiers");
        const bool isOptional = quantifiers.contains(u'?') || quantifiers.contains(u'*')
            || quantifiers.contains(u"{0");
        const bool isRequiredLiteral = item.hasCaptured(u"literal") && !isOptional;
        if (isRequiredLiteral)
            groups.back().addCharacter(item.captured(u"literal"));
        if (!isRequiredLiteral || !quantifiers.isEmpty())
            groups.back().endRun();

        if (item.hasCaptured(u"bar")) {
            groups.back().endAlternative();
        } else if (item.hasCaptured(u"open")) {
            groups.emplace_back();
        } else if (item.hasCaptured(u"close")) {
            const QStringList ofGroup = groups.back().finish();
            groups.pop_back();
            if (groups.empty())
                return {};
            groups.back().require(isOptional ? QStringList() : ofGroup);
        }
    }
    return end == pattern.size() && groups.size() == 1 ? groups.back().finish() : QStringList();
}

} // namespace millrace
