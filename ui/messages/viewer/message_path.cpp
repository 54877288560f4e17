// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/message_path.h"

#include "ui/core/message_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/status_chip.h"
#include "ui/theme/style.h"

#include <QMenu>
#include <QPainter>
#include <QToolButton>

namespace millrace::ui {

namespace {

// In pixels at the base font.
constexpr int pathArrowWidth = 20;
constexpr int pathGap = 4;

QString stepText(const PathStep &step)
{
    return step.state.isEmpty() ? step.label : step.label + u" · "_s + step.state;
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
        painter.setPen(tokens[underMouse() ? Token::Control : Token::Line]);
        painter.setBrush(tokens[m_isShown ? Token::Selection : Token::Base]);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        if (m_step.status) {
            const int top = (height() - statusChipSize(font()).height()) / 2;
            paintStatusChip(&painter, {scaled(4, this), top}, *m_step.status, font(), tokens);
        }
        const QRect label = rect().adjusted(labelLeft(), 0, -scaled(8, this), 0);
        painter.setFont(font());
        painter.setPen(tokens[m_step.status == MessageStatus::Error ? Token::Error : Token::Text]);
        painter.drawText(label, Qt::AlignVCenter | Qt::TextSingleLine,
                         fontMetrics().elidedText(m_step.label, Qt::ElideRight, label.width()));
        if (hasFocus())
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

MessagePath::MessagePath(QWidget *parent) : QWidget(parent), m_more(new QToolButton(this))
{
    setObjectName(u"messagePath"_s);
    setAccessibleName(tr("Path of the message"));
    setFixedHeight(scaled(30, this));
    m_more->setObjectName(u"wholePath"_s);
    m_more->setIcon(icon(u"more"_s));
    m_more->setToolTip(tr("Show the whole path"));
    m_more->setAccessibleName(m_more->toolTip());
    m_more->setFocusPolicy(Qt::TabFocus);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setMenu(new QMenu(m_more));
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
    for (size_t at = 0; message && at < message->connectorMessages.size(); ++at) {
        const ConnectorMessage &connector = message->connectorMessages[at];
        QString label = connectorLabel(connector.metaDataId, connector.connectorName);
        if (connector.isSource() && !channelName.isEmpty())
            label.prepend(channelName + u": "_s);
        if (connector.resolvedBy)
            label += u" · "_s + outcomeLabel(MessageOutcome::Resolved);
        m_connectors.push_back({label,
                                connector.status,
                                messageStatusLabel(connector.status),
                                {},
                                connector.metaDataId,
                                at < 2});
    }
    rebuild();
}

void MessagePath::setLinks(const PathLinks &links)
{
    m_links = links;
    rebuild();
}

void MessagePath::setShownConnectors(const std::set<MetaDataId> &connectors)
{
    if (std::exchange(m_shown, connectors) != connectors)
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
            setTabOrder(at > 0 ? static_cast<QWidget *>(m_buttons[at - 1]) : m_more, m_buttons[at]);
        }
        const PathStep &step = m_steps[at];
        m_buttons[at]->setStep(step, step.connector && m_shown.contains(*step.connector));
    }
    arrange();
}

// Shortens the labels first, and then leaves out steps at both ends.
void MessagePath::arrange()
{
    const int margin = scaled(8, this);
    const int side = scaled(22, this);
    const int top = (height() - side) / 2;
    int longestLabel = scaled(280, this);
    const auto gapBefore = [this](size_t at) {
        return scaled(m_steps[at].followsPrevious ? pathArrowWidth : 2 * pathGap, this);
    };
    const auto widthOf = [&](size_t first, size_t end) {
        int sum = 2 * margin;
        for (size_t at = first; at < end; ++at)
            sum += (at > first ? gapBefore(at) : 0) + m_buttons[at]->widthFor(longestLabel);
        return sum;
    };
    size_t first = 0;
    size_t end = m_steps.size();
    while (widthOf(first, end) > width() && longestLabel > scaled(90, this))
        longestLabel -= scaled(10, this);
    const bool isCut = end > 0 && widthOf(first, end) > width();
    size_t kept = 0;
    for (size_t at = 0; at < end; ++at) {
        if (m_steps[at].connector && m_shown.contains(*m_steps[at].connector))
            kept = at;
    }
    while (isCut && end - first > 1 && widthOf(first, end) > width() - side - scaled(pathGap, this))
        end > kept + 1 ? --end : ++first;

    int x = margin;
    for (size_t at = 0; at < m_buttons.size(); ++at) {
        m_buttons[at]->setVisible(at >= first && at < end);
        if (m_buttons[at]->isHidden())
            continue;
        x += at > first ? gapBefore(at) : 0;
        m_buttons[at]->setGeometry(x, top, m_buttons[at]->widthFor(longestLabel), side);
        x += m_buttons[at]->width();
    }
    m_more->setGeometry(x + scaled(pathGap, this), top, side, side);
    m_more->setVisible(isCut);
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
