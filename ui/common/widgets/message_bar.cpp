// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/message_bar.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/notice_area.h"

#include <QAccessible>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QScrollArea>
#include <QToolButton>

#include <QStyleOptionButton>
#include <algorithm>

namespace millrace::ui {

namespace {

Token inkOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return Token::Text2;
    case MessageBar::Kind::Good: return Token::Good;
    case MessageBar::Kind::Warning: return Token::Warning;
    case MessageBar::Kind::Error: return Token::Error;
    }
    return Token::Text;
}

Token fillOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return Token::Faint;
    case MessageBar::Kind::Good: return Token::GoodFill;
    case MessageBar::Kind::Warning: return Token::WarningFill;
    case MessageBar::Kind::Error: return Token::ErrorFill;
    }
    return Token::Faint;
}

QString iconOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return u"info"_s;
    case MessageBar::Kind::Good: return u"check"_s;
    case MessageBar::Kind::Warning: return u"warning"_s;
    case MessageBar::Kind::Error: return u"error"_s;
    }
    return {};
}

constexpr double iconColumn = 36; // where the text starts
constexpr double barPadding = 6;
constexpr double barSpacing = 8;
constexpr double barRowHeight = 28;
constexpr double barLineHeight = 20;

// The second half of a double click must not answer the question that the first has led to.
class AnswerLink : public LinkButton
{
public:
    using LinkButton::LinkButton;

protected:
    void mouseDoubleClickEvent(QMouseEvent *) override {}
};

// The answer to a question looks like a button of a dialog.
class AnswerButton : public AnswerLink
{
public:
    using AnswerLink::AnswerLink;

    QSize sizeHint() const override
    {
        return {AnswerLink::sizeHint().width() + scaled(16, this), scaled(barRowHeight, this)};
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QStyleOptionButton option;
        option.initFrom(this);
        option.state.setFlag(QStyle::State_Sunken, isDown());
        option.text =
            fontMetrics().elidedText(text(), Qt::ElideRight, width()).replace(u'&', u"&&"_s);
        QPainter painter(this);
        style()->drawControl(QStyle::CE_PushButton, &option, &painter, this);
    }
};

QString inOneLine(const QString &text)
{
    return text.split(u'\n', Qt::SkipEmptyParts).join(u" · ").simplified();
}

} // namespace

struct MessageBar::Arrangement
{
    QRect text;
    QList<QRect> buttons;
    bool hasButtonsBelow = false;
    bool scrolls = false;
    int height = 0;
};

MessageBar::MessageBar(QWidget *owner)
    : QFrame(owner), m_owner(owner), m_text(new QLabel(this)), m_close(new QToolButton(this)),
      m_expand(new QToolButton(this)), m_more(new QToolButton(this))
{
    setAccessibleName(tr("Notice"));
    m_text->setObjectName(u"messageBarText"_s);
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_close->setObjectName(u"messageBarClose"_s);
    m_close->setIcon(icon(u"close"_s, Token::Text2));
    m_close->setToolTip(tr("Close"));
    m_close->setAccessibleName(tr("Close this notice"));
    m_close->setAutoRaise(true);
    connect(m_close, &QToolButton::clicked, this, &MessageBar::cancel);
    m_more->setObjectName(u"messageBarMore"_s);
    m_more->setToolTip(tr("Show the next notice"));
    m_more->setAccessibleName(m_more->toolTip());
    m_more->setAutoRaise(true);
    m_more->hide();
    connect(m_more, &QToolButton::clicked, this, [this] { m_area->postpone(*this); });
    m_expand->setObjectName(u"messageBarExpand"_s);
    m_expand->setIcon(icon(u"chevron-up"_s, Token::Text2));
    m_expand->setToolTip(tr("Show the whole notice"));
    m_expand->setAccessibleName(m_expand->toolTip());
    m_expand->setAutoRaise(true);
    m_expand->hide();
    connect(m_expand, &QToolButton::clicked, this, [this] { m_area->toggleDetails(*this); });

    setLine(false);
    hide();
    if (!owner)
        return;

    connect(owner, &QObject::destroyed, this, [this] {
        if (!m_area)
            return;
        m_hasMessage = false;
        leaveArea();
        deleteLater();
    });
}

MessageBar *MessageBar::noticeOf(QWidget &window)
{
    return NoticeArea::of(window).front();
}

void MessageBar::show(Kind kind, const QString &lead, const QString &text, std::vector<Link> links)
{
    setMessage(Purpose::Result, kind, lead, text, std::move(links));
}

void MessageBar::announce(Kind kind, const QString &lead, const QString &text,
                          std::vector<Link> links)
{
    setMessage(Purpose::Announcement, kind, lead, text, std::move(links));
}

void MessageBar::showState(Kind kind, const QString &lead, const QString &text,
                           std::vector<Link> links)
{
    setMessage(Purpose::State, kind, lead, text, std::move(links));
}

void MessageBar::ask(const QString &lead, const QString &text, std::vector<Link> answers)
{
    setMessage(Purpose::Question, Kind::Warning, lead, text, std::move(answers));
}

void MessageBar::setMessage(Purpose purpose, Kind kind, const QString &lead, const QString &text,
                            std::vector<Link> links)
{
    // A page that polls reports the same failure again and again.
    const bool isNews = !m_hasMessage || m_hasCommandFollowed || lead != m_lead || text != m_rest;
    m_hasMessage = true;
    m_purpose = purpose;
    m_kind = kind;
    m_lead = lead;
    m_rest = text;
    m_text->setAccessibleName(lead + QLatin1Char(' ') + text);
    if (m_area)
        m_area->returnFocus(*this);
    setFocusProxy(nullptr);
    for (QAbstractButton *link : std::exchange(m_links, {})) {
        link->hide();
        link->deleteLater();
    }

    for (Link &link : links) {
        LinkButton *button = purpose == Purpose::Question ? new AnswerButton(link.text, this)
                                                          : new AnswerLink(link.text, this);
        connect(button, &LinkButton::clicked, this, std::move(link.action));
        button->show();
        m_links << button;
    }

    setFocusProxy(m_links.value(0, m_close));
    restyle();
    if (isNews) {
        m_appeared = std::chrono::steady_clock::now();
        m_isSeen = false;
        m_hasCommandFollowed = false;
        m_opensDetails = purpose == Purpose::Result && kind >= Kind::Warning;
    }

    if (m_role == Role::Content) {
        QFrame::show();
    } else if (m_owner) {
        m_owner->installEventFilter(this);
        if (isNews)
            NoticeArea::of(*m_owner).add(*this);
        else
            NoticeArea::of(*m_owner).arrange();
    }

    QAccessibleEvent event(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

void MessageBar::setLead(const QString &lead)
{
    m_lead = lead;
    m_text->setAccessibleName(lead + QLatin1Char(' ') + m_rest);
    restyle();
}

void MessageBar::dismiss()
{
    const bool hadMessage = std::exchange(m_hasMessage, false);
    if (m_area)
        m_area->release(*this);
    hide();
    if (hadMessage && m_role != Role::Content && m_owner)
        NoticeArea::of(*m_owner).arrange();
}

void MessageBar::endResult()
{
    if (endsWithCommand())
        dismiss();
}

bool MessageBar::isCut() const
{
    return !m_expand->isHidden();
}

void MessageBar::leaveArea()
{
    NoticeArea *area = m_area;
    area->release(*this);
    // Queued, because widgets are also hidden while they are destroyed.
    QMetaObject::invokeMethod(area, &NoticeArea::arrange, Qt::QueuedConnection);
}

bool MessageBar::eventFilter(QObject *, QEvent *event)
{
    if (!m_hasMessage || event->spontaneous())
        return false;

    if (event->type() == QEvent::Show) {
        NoticeArea::of(*m_owner).arrange();
    } else if (event->type() == QEvent::Hide && m_area) {
        m_hasMessage = !(endsWithCommand() && m_isSeen);
        leaveArea();
    }
    return false;
}

void MessageBar::setLine(bool isLine)
{
    m_isLine = isLine;
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(!isLine);
    setSizePolicy(policy);
    m_text->setHidden(isLine);
    if (m_scroller)
        m_scroller->setHidden(isLine);
    if (!isLine) {
        m_more->hide();
        m_expand->hide();
    }
    if (m_hasMessage)
        restyle();
}

void MessageBar::setOthers(int count)
{
    m_more->setText(tr("%1 more").arg(count));
    m_more->setVisible(count > 0);
    placeParts();
}

bool MessageBar::cancel()
{
    if (m_close->isHidden())
        return false;
    dismiss();
    Q_EMIT dismissed();
    return true;
}

QString MessageBar::text() const
{
    return m_text->accessibleName();
}

void MessageBar::setDismissable(bool dismissable)
{
    m_close->setVisible(dismissable);
    if (m_hasMessage)
        restyle();
}

void MessageBar::focusCloseButton()
{
    m_close->setFocus(Qt::OtherFocusReason);
}

QList<QAbstractButton *> MessageBar::buttons() const
{
    QList<QAbstractButton *> all = m_links;
    if (!m_more->isHidden())
        all << m_more;
    return all;
}

QSize MessageBar::sizeHint() const
{
    if (m_isLine)
        return {0, scaled(barLineHeight, this)};

    constexpr double maxWidth = 640;
    const int spacing = scaled(barSpacing, this);
    const int frame = scaled(iconColumn, this) + 2 * spacing
        + (m_close->isHidden() ? 0 : scaled(barRowHeight, this));
    int buttonsWidth = 0;
    for (const QAbstractButton *button : buttons())
        buttonsWidth += spacing + button->sizeHint().width();

    int width = std::min(frame + m_unwrappedWidth + buttonsWidth, scaled(maxWidth, this));
    if (arrangement(width).hasButtonsBelow)
        width = std::min(width, frame + std::max(m_unwrappedWidth, buttonsWidth));
    return {width, heightForWidth(width)};
}

QSize MessageBar::minimumSizeHint() const
{
    return {0, scaled(m_isLine ? barLineHeight : barRowHeight, this)};
}

int MessageBar::heightForWidth(int width) const
{
    return m_isLine ? -1 : arrangement(width).height;
}

// The buttons are beside the text if that leaves it a readable width, and otherwise in rows below.
MessageBar::Arrangement MessageBar::arrangement(int width) const
{
    constexpr double readableWidth = 400;
    const int padding = scaled(barPadding, this);
    const int spacing = scaled(barSpacing, this);
    const int rowHeight = scaled(barRowHeight, this);
    const int left = scaled(iconColumn, this);
    const int right = width - spacing - (m_close->isHidden() ? 0 : rowHeight);

    int buttonsWidth = 0;
    for (const QAbstractButton *button : buttons())
        buttonsWidth += spacing + button->sizeHint().width();
    Arrangement parts;
    parts.hasButtonsBelow = right - left - buttonsWidth
        < std::min(m_unwrappedWidth, scaled(readableWidth, this));

    const int textWidth = std::max(1, right - left - (parts.hasButtonsBelow ? 0 : buttonsWidth));
    const int textTop = padding + (rowHeight - fontMetrics().height()) / 2;
    parts.text = QRect(left, textTop, textWidth, m_text->heightForWidth(textWidth));
    constexpr int maxBannerLines = 12;
    const int maxHeight = maxBannerLines * fontMetrics().lineSpacing();
    parts.scrolls = m_role != Role::Content && parts.text.height() > maxHeight;
    if (parts.scrolls)
        parts.text.setHeight(maxHeight);
    parts.height = parts.text.height() + 2 * textTop;

    const int rowStart = left - spacing / 2; // A link has a margin around its text.
    QPoint next = parts.hasButtonsBelow ? QPoint(rowStart, parts.text.bottom() + 1)
                                        : QPoint(right - buttonsWidth + spacing, padding);
    for (const QAbstractButton *button : buttons()) {
        const QSize size = button->sizeHint().boundedTo({width - rowStart, rowHeight});
        if (next.x() > rowStart && next.x() + size.width() > right)
            next = {rowStart, next.y() + rowHeight};
        parts.buttons << QRect(next + QPoint(0, (rowHeight - size.height()) / 2), size);
        parts.height = std::max(parts.height, next.y() + rowHeight + padding);
        next.rx() += size.width() + spacing;
    }
    return parts;
}

void MessageBar::placeParts()
{
    if (m_isLine)
        return placeInLine();

    const Arrangement parts = arrangement(width());
    if (parts.scrolls && !m_scroller) {
        m_scroller = new QScrollArea(this);
        m_scroller->setFrameShape(QFrame::NoFrame);
        m_scroller->setAccessibleName(accessibleName());
        m_scroller->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        m_scroller->setWidgetResizable(true);
        m_scroller->setWidget(m_text);
        m_scroller->viewport()->setAutoFillBackground(false);
        m_text->setAutoFillBackground(false);
        m_scroller->show();
    }
    if (m_scroller) {
        m_scroller->setVerticalScrollBarPolicy(parts.scrolls ? Qt::ScrollBarAlwaysOn
                                                             : Qt::ScrollBarAlwaysOff);
        m_scroller->setGeometry(parts.text);
    } else {
        m_text->setGeometry(parts.text);
    }

    const QList<QAbstractButton *> all = buttons();
    for (qsizetype at = 0; at < all.size(); ++at)
        all[at]->setGeometry(parts.buttons[at]);
    const int side = scaled(barRowHeight, this);
    const int padding = scaled(barPadding, this);
    m_close->setGeometry(width() - padding - side, padding, side, side);
}

// The links follow the text, which is shortened to leave them room.
void MessageBar::placeInLine()
{
    const int gap = scaled(barSpacing, this);
    int right = width();
    const auto placeAtRight = [&](QWidget *button, int buttonWidth) {
        if (!button->isHidden())
            button->setGeometry(right -= buttonWidth, 0, buttonWidth, height());
    };
    placeAtRight(m_close, height());
    placeAtRight(m_more, m_more->sizeHint().width());

    int linksWidth = 0;
    for (const QAbstractButton *link : std::as_const(m_links))
        linksWidth += gap + link->sizeHint().width();
    const int left = scaled(iconColumn, this) - gap;
    const int wanted = QFontMetrics(semibold(font())).horizontalAdvance(m_lead + u' ')
        + fontMetrics().horizontalAdvance(inOneLine(m_rest)) + 2;
    m_expand->setVisible(wanted > right - left - linksWidth || m_rest.contains(u'\n'));
    placeAtRight(m_expand, height());

    m_lineText = QRect(left, 0, std::max(0, std::min(wanted, right - left - linksWidth)), height());
    int next = left + m_lineText.width();
    for (QAbstractButton *link : std::as_const(m_links)) {
        const int share = link->sizeHint().width() + gap;
        const int granted = std::min(share, share * std::max(0, right - left) / linksWidth);
        link->setGeometry(next + gap, 0, std::max(0, granted - gap), height());
        next += granted;
    }
    update();
}

void MessageBar::paintLine(QPainter &painter)
{
    const Tokens &tokens = Tokens::of(palette());
    const int radius = scaled(4, this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tokens[m_kind == Kind::Info ? Token::Selection : fillOf(m_kind)]);
    painter.drawRoundedRect(rect(), radius, radius);
    const int side = scaled(14, this);
    paintIcon(&painter, QRect(scaled(barSpacing, this), (height() - side) / 2, side, side),
              iconOf(m_kind), tokens[inkOf(m_kind)]);

    QRect room = m_lineText;
    const auto draw = [&](const QString &text, const QFont &textFont, Token ink) {
        const QFontMetrics metrics(textFont);
        painter.setFont(textFont);
        painter.setPen(tokens[ink]);
        painter.drawText(room, Qt::AlignVCenter,
                         metrics.elidedText(text.simplified(), Qt::ElideRight, room.width()));
        room.setLeft(room.left() + metrics.horizontalAdvance(text + u' '));
    };
    draw(m_lead, semibold(font()), m_kind == Kind::Info ? Token::Text : inkOf(m_kind));
    if (room.width() > 0)
        draw(inOneLine(m_rest), font(), Token::Text);
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (m_isLine)
        return paintLine(painter);

    // A banner is below what it is about, and content above it.
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[fillOf(m_kind)]);
    painter.fillRect(QRect(0, m_area ? 0 : height() - 1, width(), 1), tokens[Token::Line]);
    const int side = scaled(16, this);
    const int top = scaled(barPadding, this) + (scaled(barRowHeight, this) - side) / 2;
    paintIcon(&painter, QRect(scaled(12, this), top, side, side), iconOf(m_kind),
              tokens[inkOf(m_kind)]);
}

void MessageBar::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (m_hasMessage
        && (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange))
        restyle();
}

void MessageBar::resizeEvent(QResizeEvent *)
{
    placeParts();
}

void MessageBar::mousePressEvent(QMouseEvent *event)
{
    if (m_isLine && m_area)
        m_area->toggleDetails(*this);
    else
        QFrame::mousePressEvent(event);
}

void MessageBar::keyPressEvent(QKeyEvent *event)
{
    if (!m_area || !event->matches(QKeySequence::Cancel) || !cancel())
        QFrame::keyPressEvent(event);
}

// Returns the headline and the text in the theme's colors.
QString MessageBar::html() const
{
    const Tokens &tokens = Tokens::of(palette());
    const QColor ink = tokens[m_kind == Kind::Info ? Token::Text : inkOf(m_kind)];
    QString html = u"<span style=\"font-weight:600; color:%1\">%2</span>"_s.arg(
        ink.name(), m_lead.toHtmlEscaped());
    if (!m_rest.isEmpty()) {
        html += u" <span style=\"color:%1\">%2</span>"_s.arg(
            tokens[Token::Text].name(),
            m_rest.toHtmlEscaped().replace(QLatin1Char('\n'), u"<br>"_s));
    }
    return html;
}

void MessageBar::restyle()
{
    m_text->setText(html());
    m_text->setWordWrap(false);
    m_unwrappedWidth = m_text->sizeHint().width();
    m_text->setWordWrap(true);
    updateGeometry();
    placeParts();
    update();
}

} // namespace millrace::ui

#include "moc_message_bar.cpp"
