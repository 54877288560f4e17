// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/message_path.h"

#include "ui/common/core/message_text.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/style.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/widgets/text.h"

#include <QMenu>
#include <QPainter>
#include <QToolButton>
#include <numeric>

namespace millrace::ui {

namespace {

// In pixels at the base font.
constexpr int pathArrowWidth = 20;
constexpr int pathGap = 4;

QString stepText(const PathStep &step)
{
    return step.state.isEmpty() ? step.label : step.label + u" · "_s + step.state;
}

int severityOf(const PathStep &step)
{
    using enum MessageStatus;
    if (step.status == Error)
        return step.isResolved ? 0 : 2;
    return step.status == Queued || step.status == Pending || step.status == Received ? 1 : 0;
}

} // namespace

class MessagePath::Button : public QAbstractButton
{
public:
    explicit Button(QWidget *parent) : QAbstractButton(parent)
    {
        setObjectName(u"pathStep"_s);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
    }

    void setStep(const PathStep &step, bool isShown)
    {
        m_step = step;
        m_isShown = isShown;
        setAccessibleName(stepText(step));
        setToolTip(stepText(step).toHtmlEscaped());
        update();
    }

    int widthFor(int longestLabel) const
    {
        const int label = fontMetrics().horizontalAdvance(m_step.label) + 1;
        return labelLeft() + std::min(label, longestLabel) + scaled(8, this);
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const Tokens &tokens = Tokens::of(palette());
        const int radius = height() / 2;
        painter.setPen(underMouse() ? QPen(tokens[Token::Control]) : QPen(Qt::NoPen));
        painter.setBrush(m_isShown ? QBrush(tokens[Token::Selection]) : QBrush());
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        if (m_step.status) {
            const int top = (height() - statusChipSize(font()).height()) / 2;
            paintStatusChip(&painter, {scaled(4, this), top}, *m_step.status, font(), tokens);
        }
        const QRect label = rect().adjusted(labelLeft(), 0, -scaled(8, this), 0);
        painter.setFont(font());
        painter.setPen(tokens[m_step.status == MessageStatus::Error ? Token::Error : Token::Text]);
        painter.drawText(label, Qt::AlignVCenter | Qt::TextSingleLine,
                         fontMetrics().elidedText(m_step.label, Qt::ElideMiddle, label.width()));
        if (showsFocus(this))
            paintFocusRing(&painter, rect(), tokens[Token::Accent], radius);
    }

private:
    int labelLeft() const
    {
        return scaled(8, this) + (m_step.status ? statusChipSize(font()).width() : 0);
    }

    PathStep m_step;
    bool m_isShown = false;
};

MessagePath::MessagePath(QWidget *parent)
    : QWidget(parent), m_more(createMoreButton(u"wholePath"_s, tr("Show the whole path")))
{
    setObjectName(u"messagePath"_s);
    setAccessibleName(tr("Path of the message"));
    setFixedHeight(scaled(30, this));
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_more->setParent(this);
    m_more->hide();
    connect(m_more->menu(), &QMenu::aboutToShow, this, &MessagePath::fillMenu);
}

void MessagePath::setMessage(const Message *message, const QString &channelName)
{
    const auto address = message ? std::pair(message->channelId, message->messageId)
                                 : std::pair(ChannelId(), MessageId(0));
    if (std::exchange(m_message, address) != address)
        m_links = {};
    m_connectors.clear();

    std::vector<const ConnectorMessage *> inOrder;
    for (size_t at = 0; message && at < message->connectorMessages.size(); ++at)
        inOrder.push_back(&message->connectorMessages[at]);
    std::ranges::stable_sort(inOrder, {}, [](const ConnectorMessage *each) {
        return std::tuple(!each->isSource(), each->chainId, each->orderId);
    });

    for (size_t at = 0; at < inOrder.size(); ++at) {
        const ConnectorMessage &connector = *inOrder[at];
        QString label = connectorLabel(connector.metaDataId, connector.connectorName);
        if (connector.isSource()) {
            label = channelName.isEmpty() ? tr("Message") : channelName;
            label += label.back().isDigit() ? u" · "_s : u" "_s;
            label += QString::number(message->messageId);
        }
        // The status of a connector does not show these two outcomes.
        const MessageOutcome own = connectorOutcome(connector, message->continuations);
        const auto isWorse = [&connector, own](const Continuation &next) {
            return next.connector == connector.metaDataId && next.outcome > own;
        };
        const bool isFinal = std::ranges::none_of(message->continuations, isWorse);
        const bool isResolved = isFinal && own == MessageOutcome::Resolved;
        if (isResolved || (isFinal && own == MessageOutcome::Unconfirmed))
            label += u" · "_s + outcomeLabel(own);
        m_connectors.push_back({label,
                                connector.status,
                                messageStatusLabel(connector.status),
                                {},
                                connector.metaDataId,
                                at < 2,
                                isResolved});
    }
    rebuild();
}

void MessagePath::setLinks(const PathLinks &links)
{
    m_links = links;
    rebuild();
}

void MessagePath::setShownConnector(MetaDataId connector)
{
    if (std::exchange(m_shown, connector) != connector)
        rebuild();
}

void MessagePath::rebuild()
{
    m_steps = m_links.before;
    for (PathStep step : m_connectors) {
        // The destinations do not follow what the source's scripts have routed elsewhere.
        step.followsPrevious = step.followsPrevious
            && (step.connector == sourceMetaDataId || !m_links.after.contains(sourceMetaDataId));
        m_steps.push_back(step);
        if (const auto after = m_links.after.find(*step.connector); after != m_links.after.end())
            m_steps.insert(m_steps.end(), after->second.begin(), after->second.end());
    }
    for (size_t at = 0; at < m_steps.size(); ++at) {
        if (at == m_buttons.size()) {
            m_buttons.push_back(new Button(this));
            connect(m_buttons[at], &QAbstractButton::clicked, this, [this, at] { choose(at); });
        }
        const PathStep &step = m_steps[at];
        m_buttons[at]->setStep(step, step.connector == m_shown);
    }
    arrange();
}

// The worst step comes first, then the source with the message's ID and the connector that is
// shown, and then the others by their severity.
std::vector<size_t> MessagePath::stepsByImportance() const
{
    const auto worst = std::ranges::max_element(m_steps, {}, severityOf);
    const auto rank = [&](size_t at) {
        const PathStep &step = m_steps[at];
        return std::tuple(&step == &*worst && severityOf(step) > 0,
                          step.connector == sourceMetaDataId, step.connector == m_shown,
                          severityOf(step));
    };
    std::vector<size_t> order(m_steps.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, std::greater(), rank);
    return order;
}

// Leaves out the least important steps. Labels are shortened only to keep the first three.
void MessagePath::arrange()
{
    const int margin = scaled(8, this);
    const int side = scaled(22, this);
    const int top = (height() - side) / 2;
    int longestLabel = scaled(340, this);
    const auto gapBefore = [this](size_t at) {
        return scaled(m_steps[at].followsPrevious ? pathArrowWidth : pathGap, this);
    };
    const std::vector<size_t> order = stepsByImportance();
    const auto countThatFits = [&](int room) {
        size_t count = 0;
        for (; count < order.size(); ++count) {
            room -= gapBefore(order[count]) + m_buttons[order[count]]->widthFor(longestLabel);
            if (room < 0)
                break;
        }
        return count;
    };
    size_t count = countThatFits(width());
    const auto essential = std::min<size_t>(3, order.size());
    for (; count < order.size(); longestLabel -= scaled(10, this)) {
        count = std::max<size_t>(1, countThatFits(width() - side - scaled(pathGap, this)));
        if (count >= essential || longestLabel <= scaled(70, this))
            break;
    }

    std::vector<bool> isKept(m_buttons.size());
    for (size_t at = 0; at < count; ++at)
        isKept[order[at]] = true;
    int x = margin;
    for (size_t at = 0; at < m_buttons.size(); ++at) {
        m_buttons[at]->setVisible(isKept[at]);
        if (!isKept[at])
            continue;
        x += x > margin ? gapBefore(at) : 0;
        m_buttons[at]->setGeometry(x, top, m_buttons[at]->widthFor(longestLabel), side);
        x += m_buttons[at]->width();
    }
    m_more->setGeometry(x + scaled(pathGap, this), top, side, side);
    m_more->setVisible(count < order.size());
    update();
}

void MessagePath::choose(size_t index)
{
    if (index >= m_steps.size())
        return; // The message has changed while the menu was open.
    const PathStep step = m_steps[index];
    if (step.connector)
        Q_EMIT connectorChosen(*step.connector);
    else
        Q_EMIT navigationRequested(step.target);
}

void MessagePath::fillMenu()
{
    QMenu *menu = m_more->menu();
    menu->clear();
    for (size_t at = 0; at < m_steps.size(); ++at) {
        const QString arrow = at > 0 && m_steps[at].followsPrevious ? u"→ "_s : QString();
        menu->addAction(arrow + stepText(m_steps[at]).replace(u'&', u"&&"_s), this,
                        [this, at] { choose(at); });
    }
}

void MessagePath::resizeEvent(QResizeEvent *)
{
    arrange();
}

void MessagePath::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const int side = scaled(16, this);
    for (size_t at = 1; at < m_steps.size(); ++at) {
        if (!m_steps[at].followsPrevious || m_buttons[at]->isHidden()
            || m_buttons[at - 1]->isHidden())
            continue;
        const int left = m_buttons[at]->x() - (scaled(pathArrowWidth, this) + side) / 2;
        paintIcon(&painter, QRect(left, (height() - side) / 2, side, side), u"arrow-right"_s,
                  Tokens::of(palette())[Token::Text2]);
    }
}

} // namespace millrace::ui

#include "moc_message_path.cpp"
