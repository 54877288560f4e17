// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reading_row.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"

#include <QHBoxLayout>
#include <QTextDocument>

namespace millrace::ui {

namespace {

constexpr int readingGap = 12;

QString shownSearchText(const QString &text)
{
    return isMaskOn() ? masked(text) : text;
}

} // namespace

ReadingRow::ReadingRow(QWidget *parent)
    : QWidget(parent), m_label(new ElidedLabel), m_links(new QWidget)
{
    setObjectName(u"readingRow"_s);
    m_label->setObjectName(u"searchReading"_s);
    m_label->setForegroundRole(QPalette::PlaceholderText);
    m_label->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    auto *links = new QHBoxLayout(m_links);
    links->setContentsMargins(0, 0, 0, 0);
    links->setSpacing(scaled(readingGap, this));
    links->setAlignment(Qt::AlignLeft);

    // A long condition must not widen the window, and needs the room more than the offers do.
    m_links->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_links->setMinimumWidth(scaled(200, this));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(8, this), 0, scaled(8, this), scaled(4, this));
    layout->setSpacing(scaled(readingGap, this));
    layout->addWidget(m_label);
    layout->addWidget(m_links, 1);
    onMaskChanged(this, [this] { showReading(); });
    hide();
}

void ReadingRow::setSearch(const QString &line, const ChannelConfig &channel)
{
    m_reading = authoring::readingOfSearch(line, channel);
    m_offersIfEmpty = authoring::offersForEmptySearch(line, channel);
    m_found = Found::SomeOrUnknown;
    showReading();
}

void ReadingRow::setFound(Found found)
{
    if (std::exchange(m_found, found) != found)
        showReading();
}

void ReadingRow::showReading()
{
    std::vector<authoring::SearchOffer> offers = m_reading.offers;
    if (m_found == Found::Nothing)
        offers.insert(offers.begin(), m_offersIfEmpty.begin(), m_offersIfEmpty.end());

    QStringList sentences;
    if (!m_reading.labels.isEmpty())
        sentences << tr("Searching for: %1.").arg(shownSearchText(m_reading.labels.join(u"; "_s)));
    for (const QString &word : std::as_const(m_reading.notFields)) {
        sentences << tr("%1 does not name a field, so this is a search for words.")
                         .arg(shownSearchText(word));
    }
    if (m_reading.hasSeveralWords && sentences.isEmpty() && offers.empty()) {
        sentences << tr("Each word can be anywhere, even inside a longer one. To test a field, "
                        "name it, as in PV1-3=ICU or OBX-5<132.");
    }
    for (const QString &segment : std::as_const(m_reading.separateSegments))
        sentences << tr("Each term can match a different %1.").arg(segment);
    if (!offers.empty() && !sentences.isEmpty())
        sentences << tr("Or try:");
    else if (!offers.empty())
        sentences << (m_found == Found::Nothing ? tr("Nothing was found. Try:")
                                                : tr("This may find more:"));
    m_label->setText(sentences.join(u' '));

    // This can run inside the click of a link.
    for (LinkButton *link : m_links->findChildren<LinkButton *>()) {
        link->setParent(nullptr);
        link->deleteLater();
    }
    for (const authoring::SearchOffer &offer : offers) {
        auto *link = new LinkButton(shownSearchText(offer.terms));
        link->setObjectName(u"searchOffer"_s);
        link->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
        link->setMinimumWidth(scaled(40, this));
        link->setToolTip(Qt::convertFromPlainText(shownSearchText(offer.line)));
        connect(link, &LinkButton::clicked, this,
                [this, line = offer.line] { Q_EMIT searchChosen(line); });
        m_links->layout()->addWidget(link);
    }
    setVisible(!sentences.isEmpty());
}

} // namespace millrace::ui

#include "moc_reading_row.cpp"
