// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QStackedWidget;
class QTabBar;
class QToolButton;

namespace millrace::ui {

/// A collapsible tab container for the tool panes at the bottom of the main window. The tab bar
/// stays visible when the panel is collapsed ("folded").
///
/// Pages are identified by the index from addPage(); selecting an unknown index keeps the current
/// page. UI thread only.
class BottomPanel : public QWidget
{
    Q_OBJECT

public:
    explicit BottomPanel(QWidget *parent = nullptr);

    /// Appends a page and returns its index. The optional `badge` appears in its tab. Takes
    /// ownership of both widgets.
    int addPage(QWidget *page, const QString &title, QWidget *badge = nullptr);
    void setToolTip(int page, const QString &toolTip);
    using QWidget::setToolTip;
    bool isFolded() const;
    void setFolded(bool folded);
    /// Shows the page, or collapses the panel if that page is already showing.
    void toggle(int page);
    int current() const;
    void setCurrent(int page);

Q_SIGNALS:
    void foldedChanged(bool folded);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QTabBar *m_tabs;
    QStackedWidget *m_pages;
    QToolButton *m_fold;
};

} // namespace millrace::ui
