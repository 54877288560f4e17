// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/conflict_notice.h"

#include "engine/base/literals.h"

namespace millrace::ui {

ConflictNotice::ConflictNotice(const QString &lead, Choices choices, QWidget *owner)
    : MessageBar(owner), m_headline(lead), m_choices(std::move(choices))
{
    setObjectName(u"conflictNotice"_s);
    setDismissable(false);
}

void ConflictNotice::setConflicts(const QStringList &names)
{
    if (std::exchange(m_names, names) == names)
        return;
    if (names.isEmpty())
        dismiss();
    else
        present(Kind::Warning, m_headline);
}

void ConflictNotice::showRefusal()
{
    present(Kind::Error, tr("Not saved.") + u' ' + m_headline);
}

void ConflictNotice::present(Kind kind, const QString &headline)
{
    constexpr qsizetype maxListed = 5;
    const QString names = m_names.mid(0, maxListed).join(u", "_s)
        + (m_names.size() > maxListed ? u", …"_s : QString());

    std::vector<Link> links;
    if (m_choices.compare)
        links.push_back({tr("Show differences"), m_choices.compare});
    links.push_back({tr("Reload"), m_choices.reload});
    links.push_back({tr("Overwrite"), m_choices.overwrite});
    showState(kind, headline,
              tr("Your edits of %1 conflict with that change. Reload discards your edits, and "
                 "Overwrite saves them.")
                  .arg(names),
              std::move(links));
}

} // namespace millrace::ui
