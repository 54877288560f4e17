// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/sample_status.h"

#include "ui/preview/preview_session.h"
#include "ui/preview/sample_list.h"
#include "ui/theme/icons.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>

namespace millrace::ui {

SampleStatus::SampleStatus(PreviewSession &session, QWidget *parent)
    : QWidget(parent), m_session(session), m_button(new QToolButton(this))
{
    m_button->setObjectName(u"sampleStatus"_s);
    m_button->setFocusPolicy(Qt::TabFocus);
    m_button->setToolTip(tr("Show the samples and their results"));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_button);

    connect(m_button, &QToolButton::clicked, this, [this] { new SampleList(m_session, this); });
    connect(&session.samples(), &SampleSet::changed, this, &SampleStatus::refresh);
    refresh();
}

void SampleStatus::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        refresh();
}

void SampleStatus::refresh()
{
    const std::vector<SampleEntry> &entries = m_session.samples().entries();
    const int total = int(entries.size());
    int failing = 0;
    int warning = 0;
    int unchecked = 0;
    bool isOutdated = false;
    for (const SampleEntry &entry : entries) {
        failing += entry.result && entry.result->fails();
        warning += entry.result && entry.result->warns();
        unchecked += !entry.result || entry.result->isUnchecked();
        isOutdated |= entry.result && !entry.isCurrent;
    }

    QString text = tr("%1 of %2 ran").arg(total - unchecked).arg(total);
    Token color = unchecked > 0 ? Token::Text2 : Token::Good;
    if (failing > 0) {
        text = tr("%n of %1 fail", nullptr, failing).arg(total);
        if (warning > 0)
            text += u", "_s + tr("%n warn", nullptr, warning);
        color = Token::Error;
    } else if (warning > 0) {
        text = tr("%n of %1 warn", nullptr, warning).arg(total);
        color = Token::Warning;
    }

    // The last result stays, in gray, so that the header does not move with each key.
    QPalette colors;
    colors.setColor(QPalette::ButtonText, Tokens::of(palette())[isOutdated ? Token::Text2 : color]);
    m_button->setPalette(colors);
    m_button->setText(text);
    m_button->setAccessibleName(tr("Samples: %1").arg(text));
    m_button->setVisible(!std::ranges::all_of(entries, &SampleEntry::isTemporary));
}

} // namespace millrace::ui

#include "moc_sample_status.cpp"
