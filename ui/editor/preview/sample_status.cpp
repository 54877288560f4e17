// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_status.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_list.h"
#include "ui/editor/review/effects/effect_text.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QStyleOptionToolButton>
#include <QStylePainter>
#include <QTextDocument>
#include <QToolButton>

namespace millrace::ui {

namespace {

bool reachesNoDestination(const SampleResult &result, const ChannelConfig &channel)
{
    std::set<MetaDataId> filtering;
    for (const SampleProblem &problem : result.verdict) {
        if (problem.kind == SampleProblem::Kind::Filtered)
            filtering.insert(problem.position.connector);
    }
    const auto getsNothing = [&filtering](const ConnectorConfig &destination) {
        return !destination.enabled || filtering.contains(destination.metaDataId);
    };
    return filtering.contains(sourceMetaDataId)
        || (!filtering.empty() && std::ranges::all_of(channel.destinations, getsNothing));
}

// Gives way to the other controls of a narrow header. The worst effect comes first in its text.
class ElidedToolButton : public QToolButton
{
public:
    using QToolButton::QToolButton;

    QSize minimumSizeHint() const override
    {
        return sizeHint().boundedTo({scaled(120, this), QWIDGETSIZE_MAX});
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QStyleOptionToolButton option;
        initStyleOption(&option);
        if (width() < sizeHint().width())
            option.text = fontMetrics().elidedText(text(), Qt::ElideRight,
                                                   width() - scaled(12, this));
        QStylePainter(this).drawComplexControl(QStyle::CC_ToolButton, option);
    }
};

void setStatusText(QToolButton *button, const QString &text, Token color)
{
    QPalette colors;
    colors.setColor(QPalette::ButtonText, Tokens::of(button->parentWidget()->palette())[color]);
    button->setPalette(colors);
    button->setText(text);
}

} // namespace

SampleStatus::SampleStatus(PreviewSession &session, QWidget *parent)
    : QWidget(parent), m_session(session), m_button(new QToolButton(this)),
      m_count(new ElidedToolButton(this))
{
    m_button->setObjectName(u"sampleStatus"_s);
    m_button->setFocusPolicy(Qt::TabFocus);
    m_button->setToolTip(tr("Show the samples and their results"));
    m_count->setObjectName(u"reviewCount"_s);
    m_count->setFocusPolicy(Qt::TabFocus);
    m_count->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_button);
    layout->addWidget(m_count);

    connect(m_button, &QToolButton::clicked, this, [this] { new SampleList(m_session, this); });
    connect(&session.samples(), &SampleSet::changed, this, &SampleStatus::refresh);
    connect(m_count, &QToolButton::clicked, &session.samples(), &SampleSet::showStoredMessages);
    onMaskChanged(this, [this] {
        m_count->setText({}); // It may have a patient's value.
        refresh();
    });
    refresh();
}

SampleStatus::~SampleStatus()
{
    m_session.samples().disconnect(this);
    if (m_isViewing)
        m_session.samples().removeView();
}

void SampleStatus::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void SampleStatus::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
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
    // The effect is found even on a page without a preview, such as the Summary.
    SampleSet &set = m_session.samples();
    const bool isEdited = set.isEdited();
    const bool isViewing = isEdited && isVisible();
    if (std::exchange(m_isViewing, isViewing) != isViewing)
        isViewing ? set.addView() : set.removeView();

    m_count->setVisible(isEdited);
    if (isEdited)
        showEffect();
    else
        m_count->setText({});
    showSamples();
}

void SampleStatus::showEffect()
{
    const SampleSet &set = m_session.samples();
    const bool isKnown = set.isComplete()
        || set.storedMessages().state() == StoredMessageCheck::State::Done;
    if (isKnown) {
        const EditReview review = set.review();
        QStringList parts{reviewCountText(review), reviewExampleText(review)};
        parts.removeAll(QString());
        setStatusText(m_count, parts.join(u" · "_s).replace(u'&', u"&&"_s),
                      reviewCountColor(review));
    } else {
        // The last result stays, in gray, so that the header does not move with each key.
        const bool willRun = m_session.previews().isOn(Previews::Option::AutoRun)
            && !m_session.needsConsent() && !m_count->text().isEmpty();
        setStatusText(m_count, willRun ? m_count->text() : tr("Review the edit"), Token::Text2);
    }

    const QString description = tr("Review: %1").arg(m_count->text().replace(u"&&"_s, u"&"_s));
    m_count->setToolTip(Qt::mightBeRichText(description) ? Qt::convertFromPlainText(description)
                                                         : description);
    m_count->setAccessibleName(description);
}

void SampleStatus::showSamples()
{
    const std::vector<SampleEntry> &entries = m_session.samples().entries();
    const int total = int(entries.size());
    const ChannelConfig channel = m_session.previews().editedChannel(m_session.channelId());
    int failing = 0;
    int expectingOther = 0;
    int rejected = 0;
    int warning = 0;
    int checked = 0;
    int unchecked = 0;
    bool isOutdated = false;
    for (const SampleEntry &entry : entries) {
        if (!entry.result)
            continue;
        failing += entry.result->fails() && !entry.result->expectsOther();
        expectingOther += entry.result->expectsOther();
        rejected += reachesNoDestination(*entry.result, channel);
        warning += entry.result->warns();
        ++(entry.result->isUnchecked() ? unchecked : checked);
        isOutdated |= !entry.isCurrent;
    }

    QString text = unchecked > 0 ? tr("%1 of %2 not checked").arg(unchecked).arg(total) : QString();
    Token color = Token::Text2;
    bool isToldByCount = false;
    if (failing > 0) {
        text = tr("%n of %1 would fail", nullptr, failing).arg(total);
        color = Token::Error;
    } else if (warning > 0) {
        text = tr("%n of %1 would warn", nullptr, warning).arg(total);
        color = Token::Warning;
    } else if (rejected > 0 && rejected == checked) {
        text = tr("%1 of %2 would be filtered").arg(rejected).arg(total);
        color = Token::Warning;
    } else {
        isToldByCount = !m_count->isHidden();
        if (expectingOther > 0) {
            text = tr("%n test(s) would fail", nullptr, expectingOther);
            color = Token::Warning;
        }
    }

    setStatusText(m_button, text, isOutdated ? Token::Text2 : color);
    m_button->setAccessibleName(tr("Samples: %1").arg(text));
    m_button->setVisible(!text.isEmpty() && !isToldByCount
                         && !std::ranges::all_of(entries, &SampleEntry::isTemporary));
}

} // namespace millrace::ui

#include "moc_sample_status.cpp"
