// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/empty_state.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/link_button.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

// The icon on its rounded square.
class EmptyStateBadge : public QWidget
{
public:
    EmptyStateBadge(QString iconName, QWidget *parent)
        : QWidget(parent), m_iconName(std::move(iconName))
    {
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return {scaled(56, this), scaled(56, this)}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Tokens &tokens = Tokens::of(palette());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tokens[Token::Selection]);
        painter.drawRoundedRect(rect(), scaled(12, this), scaled(12, this));

        const int margin = scaled(14, this);
        paintIcon(&painter, rect().adjusted(margin, margin, -margin, -margin), m_iconName,
                  tokens[Token::Accent]);
    }

private:
    const QString m_iconName;
};

} // namespace

EmptyState::EmptyState(const QString &iconName, const QString &title, const QString &text,
                       QWidget *parent)
    : QWidget(parent), m_badge(new EmptyStateBadge(iconName, this)),
      m_title(new ColorLabel(Token::Text, this)), m_text(new ColorLabel(Token::Text2, this)),
      m_button(new QPushButton(this)), m_links(new QHBoxLayout)
{
    setObjectName(u"emptyState"_s);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    hide();

    m_title->setObjectName(u"emptyStateTitle"_s);
    m_title->setFont(titleFont(font()));
    m_text->setObjectName(u"emptyStateText"_s);
    for (QLabel *label : {m_title, m_text}) {
        label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
        label->setWordWrap(true);
    }
    setText(title, text);

    m_button->setObjectName(u"emptyStateButton"_s);
    m_button->setProperty("primary", true);
    setButton({}, {});
    connect(m_button, &QPushButton::clicked, this, [this] { m_run(); });

    m_links->setSpacing(scaled(24, this));
    m_links->setAlignment(Qt::AlignHCenter);

    // The lines stay short enough to read.
    m_text->setMaximumWidth(scaled(500, this));
    auto *textRow = new QHBoxLayout;
    textRow->addStretch(1);
    textRow->addWidget(m_text, 100);
    textRow->addStretch(1);

    // The content is a little above the middle, where it looks centered.
    auto *column = new QVBoxLayout(this);
    column->setSpacing(scaled(8, this));
    column->addStretch(2);
    column->addWidget(m_badge, 0, Qt::AlignHCenter);
    column->addSpacing(scaled(8, this));
    column->addWidget(m_title);
    column->addLayout(textRow);
    column->addSpacing(scaled(8, this));
    column->addWidget(m_button, 0, Qt::AlignHCenter);
    column->addSpacing(scaled(4, this));
    column->addLayout(m_links);
    column->addStretch(3);
}

void EmptyState::setText(const QString &title, const QString &text)
{
    m_title->setText(title);
    m_text->setText(text);
    setAccessibleName(title);
    setAccessibleDescription(text);
}

QString EmptyState::title() const
{
    return m_title->text();
}

QString EmptyState::text() const
{
    return m_text->text();
}

void EmptyState::setButton(const QString &text, std::function<void()> run)
{
    m_run = std::move(run);
    m_button->setText(text);
    m_button->setVisible(!text.isEmpty());
    m_button->setFocusPolicy(text.isEmpty() ? Qt::NoFocus : Qt::StrongFocus);
}

void EmptyState::setButton(QAction *command)
{
    setButton(command->text(), [command] { command->trigger(); });
    m_button->setEnabled(command->isEnabled());
    connect(command, &QAction::enabledChanged, m_button, &QWidget::setEnabled);
}

LinkButton *EmptyState::addLink(const QString &text, const std::function<void()> &run)
{
    auto *link = new LinkButton(text, this);
    connect(link, &LinkButton::clicked, this, run);
    m_links->addWidget(link);
    return link;
}

void EmptyState::setReplaced(const QList<QWidget *> &widgets)
{
    m_replaced = {widgets.begin(), widgets.end()};
}

void EmptyState::hideDisabledButtonsOf(QWidget *row)
{
    for (QToolButton *button : row->findChildren<QToolButton *>()) {
        const QAction *command = button->defaultAction();
        if (command && !button->inherits("QLineEditIconButton")) {
            m_toolButtons << button;
            connect(command, &QAction::changed, this, &EmptyState::showToolButtons);
        }
    }
}

void EmptyState::showToolButtons()
{
    for (QToolButton *button : std::as_const(m_toolButtons)) {
        const QAction *command = button->defaultAction();
        button->setVisible(command->isVisible() && (command->isEnabled() || isHidden()));
    }
}

void EmptyState::setEmpty(bool isEmpty)
{
    if (isEmpty == !isHidden())
        return;

    const QWidget *focus = QApplication::focusWidget();
    const auto holdsFocus = [focus](const QWidget *widget) {
        return widget && (widget == focus || widget->isAncestorOf(focus));
    };
    const bool losesFocus = isEmpty ? std::ranges::any_of(m_replaced, holdsFocus)
                                    : holdsFocus(this);

    setVisible(isEmpty);
    showToolButtons();
    if (losesFocus && isEmpty && !m_button->isHidden())
        m_button->setFocus();
    for (QWidget *widget : std::as_const(m_replaced)) {
        if (widget)
            widget->setVisible(!isEmpty);
    }
    if (losesFocus && !isEmpty && !m_replaced.isEmpty() && m_replaced.first())
        m_replaced.first()->setFocus();
}

void EmptyState::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_badge->setVisible(height() >= scaled(240, this));
}

} // namespace millrace::ui

#include "moc_empty_state.cpp"
