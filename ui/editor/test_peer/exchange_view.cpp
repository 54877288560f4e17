// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/test_peer/exchange_view.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QPlainTextEdit>
#include <QStackedLayout>

namespace millrace::ui {

namespace {

// More would take too long to lay out or to mask.
constexpr qsizetype maxShownBytes = 64 << 10;

PatientMask maskFor(const TestExchange &exchange)
{
    Message message;
    for (const TestMessage *part : {&exchange.message, &exchange.reply})
        message.connectorMessages.emplace_back().raw = Content{part->content.left(maxShownBytes),
                                                               {}};
    return PatientMask(message);
}

} // namespace

ExchangeView::ExchangeView(const QString &name, Part part, const QString &placeholder,
                           QWidget *parent)
    : QWidget(parent), m_placeholder(placeholder),
      m_part(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this)),
      m_form(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this)),
      m_outcome(new ColorLabel(Token::Text2, this)),
      m_text(makeContentEditor(name + u"Text"_s, tr("Content"), this)), m_hex(new HexView(this)),
      m_stack(new QStackedLayout)
{
    m_part->setObjectName(name + u"Part"_s);
    m_part->addSegment(tr("Message"));
    m_part->addSegment(tr("Reply"));
    m_part->setCurrent(int(part));
    m_form->setObjectName(name + u"Form"_s);
    m_form->addSegment(tr("Text"));
    m_form->addSegment(tr("Hex"));
    m_outcome->setObjectName(name + u"Outcome"_s);
    m_outcome->setTextFormat(Qt::PlainText);
    m_outcome->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_outcome->setWordWrap(true);
    m_outcome->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_text->setReadOnly(true);
    m_hex->setObjectName(name + u"Hex"_s);
    m_hex->setAccessibleName(tr("Bytes"));
    m_stack->addWidget(m_text);
    m_stack->addWidget(m_hex);
    auto *header = new QHBoxLayout;
    header->setSpacing(scaled(6, this));
    header->addWidget(m_part);
    header->addWidget(m_outcome, 1);
    header->addWidget(m_form);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(6, this));
    layout->addLayout(header);
    layout->addLayout(m_stack, 1);
    connect(m_part, &SegmentedSwitch::currentChanged, this, &ExchangeView::showExchange);
    connect(m_form, &SegmentedSwitch::currentChanged, m_stack, &QStackedLayout::setCurrentIndex);
    onMaskChanged(this, [this] { showExchange(); });
    showExchange();
}

void ExchangeView::setExchange(const std::optional<TestExchange> &exchange)
{
    m_exchange = exchange;
    showExchange();
}

QString ExchangeView::outcomeText(const TestExchange &exchange)
{
    if (!exchange.problem.isEmpty())
        return exchange.problem;
    if (!exchange.isFinished)
        return tr("Delayed…");
    return exchange.reply.summary.isEmpty() ? byteCount(exchange.reply.content.size())
                                            : exchange.reply.summary;
}

void ExchangeView::showExchange()
{
    const TestExchange exchange = m_exchange.value_or(TestExchange());
    m_outcome->setColorToken(exchange.isNegative || !exchange.problem.isEmpty() ? Token::Error
                                 : exchange.isFinished                          ? Token::Good
                                                                                : Token::Text2);
    QString outcome = m_exchange ? outcomeText(exchange) : QString();
    if (m_exchange && exchange.isFinished && exchange.problem.isEmpty())
        outcome += u" · "_s + durationText(exchange.milliseconds);
    m_outcome->setText(outcome);

    const TestMessage &part = Part(m_part->current()) == Part::Message ? exchange.message
                                                                       : exchange.reply;
    const QByteArray start = startOfText(part.content, maxShownBytes).toByteArray();
    const TextKind kind = authoring::textKindOf(start, {});
    DisplayText text = displayText(start, kind, Indent::Off);
    QString head = QString::fromUtf8(part.head);
    QByteArray bytes = part.bytes;
    if (isMaskOn()) {
        const PatientMask mask = maskFor(exchange);
        mask.hide(text, kind);
        head = mask.hidden(head);
        bytes = mask.hidden(bytes.left(maxShownBytes));
    }
    if (start.size() < part.content.size())
        text.text += u"\n\n"_s
            + tr("Only the start of %1 is shown.").arg(byteSize(part.content.size()));
    m_text->setPlaceholderText(m_exchange ? tr("No content") : m_placeholder);
    m_text->setPlainText(head.isEmpty() ? text.text : QString(head + u'\n' + text.text));
    m_hex->setData(bytes);
}

} // namespace millrace::ui

#include "moc_exchange_view.cpp"
