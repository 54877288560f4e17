// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPointer>
#include <QWidget>

#include <functional>

class QAction;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace millrace::ui {

class LinkButton;

/// Takes the place of a list that has nothing to show, and of its details. It has an icon, a title,
/// one or two sentences, and optionally a main button and links. A list that only a filter has
/// emptied does not use it.
///
/// Put it into the same layout as the widgets that it replaces. It starts hidden. No operation can
/// fail. UI thread only.
class EmptyState : public QWidget
{
    Q_OBJECT

public:
    /// `iconName` is passed to icon().
    EmptyState(const QString &iconName, const QString &title, const QString &text, QWidget *parent);

    void setText(const QString &title, const QString &text);
    QString title() const;
    QString text() const;

    /// Shows the main button, which is called "emptyStateButton". An empty `text` hides it.
    void setButton(const QString &text, std::function<void()> run);
    /// Shows a main button that has the text of `command` and triggers it.
    void setButton(QAction *command);
    /// Adds a link below the button, and returns it.
    LinkButton *addLink(const QString &text, const std::function<void()> &run);

    /// Sets what is hidden while this is shown: the list first, and then its details.
    void setReplaced(const QList<QWidget *> &widgets);
    /// Hides the tool buttons in `row` for as long as this is shown and their commands are
    /// disabled.
    void hideDisabledButtonsOf(QWidget *row);
    /// Shows either this or the replaced widgets, and moves the focus along.
    void setEmpty(bool isEmpty);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showToolButtons();

    QWidget *m_badge;
    QLabel *m_title;
    QLabel *m_text;
    QPushButton *m_button;
    QHBoxLayout *m_links;
    std::function<void()> m_run;
    QList<QPointer<QWidget>> m_replaced;
    QList<QToolButton *> m_toolButtons;
};

} // namespace millrace::ui
