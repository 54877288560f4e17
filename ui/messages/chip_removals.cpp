// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/chip_removals.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"

#include <QGridLayout>
#include <QLabel>

namespace millrace::ui {

ChipRemovals::ChipRemovals(MessageService &service, FilterLine &line, QueriesOfSearch queriesOf,
                           QWidget *parent)
    : QWidget(parent), m_service(service), m_line(line), m_queriesOf(std::move(queriesOf)),
      m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins({});
    m_grid->setVerticalSpacing(0);
    m_grid->setHorizontalSpacing(scaled(12, this));
    m_grid->setColumnStretch(1, 1);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    onMaskChanged(this, [this] { nameChips(); });
}

ChipRemovals::~ChipRemovals()
{
    m_counting.cancel();
}

void ChipRemovals::clear()
{
    m_counting.cancel();
    m_counting = {};
    m_latest.discard();
    m_chips = {};
    m_asked = 0;
    qDeleteAll(std::exchange(m_counts, {}));
    for (QAbstractButton *link :
         std::exchange(m_links, {})) { // It may be the one that was clicked.
        link->hide();
        link->setObjectName({});
        link->deleteLater();
    }
}

void ChipRemovals::showChips(const SearchChips &chips)
{
    if (m_chips.line() == chips.line())
        return;

    constexpr int maxChips = 6; // Each is another search. The last ones are the likely cause.
    clear();
    m_chips = chips;
    for (int index = std::max(0, m_chips.count() - maxChips); index < m_chips.count(); ++index) {
        auto *link = new LinkButton({});
        link->setObjectName(u"removeCondition"_s);
        connect(link, &QAbstractButton::clicked, this,
                [this, index] { m_line.runSearch(m_chips.replaced(index, {})); });
        auto *count = new QLabel;
        count->setObjectName(u"foundWithout"_s);
        count->setForegroundRole(QPalette::PlaceholderText);
        m_grid->addWidget(link, int(m_links.size()), 0);
        m_grid->addWidget(count, int(m_links.size()), 1);
        link->show();
        count->show();
        m_links += link;
        m_counts += count;
    }
    nameChips();
    countNext();
}

void ChipRemovals::nameChips()
{
    qsizetype index = m_chips.count() - m_links.size();
    for (QAbstractButton *link : std::as_const(m_links)) {
        link->setText(tr("Remove %1").arg(m_line.shownChip(m_chips, int(index++)).left(200)));
        link->setAccessibleName(link->text());
    }
}

void ChipRemovals::countNext()
{
    if (m_asked == m_counts.size() || !isVisible() || !m_counting.isFinished())
        return;

    const int row = m_asked++;
    const int index = m_chips.count() - int(m_counts.size()) + row;
    const auto counting = m_service.searchFacets({m_queriesOf(m_chips.replaced(index, {})), {}});
    m_counting = QFuture<void>(counting);
    const auto show = [this, row](const Result<SearchFacets> &facets) {
        if (facets) {
            const Facet &all = facets->outcomes;
            const QString text = !all.isPartial
                ? tr("%1 found without it").arg(grouped(all.messages))
                : all.messages > 0 ? tr("at least %1 found without it").arg(grouped(all.messages))
                                   : tr("none of the newest found without it");
            m_counts[row]->setText(text);
            m_links[row]->setAccessibleDescription(text);
        }
        countNext();
    };
    whenReady(this, counting, m_latest.current().guard(show));
}

void ChipRemovals::showEvent(QShowEvent *)
{
    countNext();
}

} // namespace millrace::ui

#include "moc_chip_removals.cpp"
