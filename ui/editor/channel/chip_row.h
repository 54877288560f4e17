// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QWidget>

#include <optional>
#include <vector>

class QLineEdit;

namespace millrace::ui {

class LinkButton;

/// Shows a set of items, such as tags, as chips that wrap over several lines. Clicking a chip asks
/// to remove it, and "Add" offers the others. The widget only emits requests and cannot fail; its
/// owner applies them and calls setChips(). UI thread only.
class ChipRow : public QWidget
{
    Q_OBJECT

public:
    /// One item. `id` identifies it in signals.
    struct Chip
    {
        QString id;
        QString text;
        std::optional<QColor> color = {}; ///< Drawn as a dot before the text.
        bool operator==(const Chip &) const = default;
    };
    /// Whether the user may type a new item.
    enum class FreeText { No, Yes };

    ChipRow(const QString &name, FreeText freeText, QWidget *parent = nullptr);

    /// Shows `chips` and offers `others` in the Add menu.
    void setChips(const std::vector<Chip> &chips, const std::vector<Chip> &others);
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return arrange(width, Apply::No); }
    QSize sizeHint() const override;

Q_SIGNALS:
    void added(const QString &id);
    void written(const QString &text); ///< The user typed a new item.
    void removed(const QString &id);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    enum class Apply { No, Yes };
    int arrange(int width, Apply apply) const;
    void offer();
    void write();

    FreeText m_freeText;
    std::vector<Chip> m_chips;
    std::vector<Chip> m_others;
    std::vector<QWidget *> m_buttons; ///< One per chip.
    LinkButton *m_add;
    QLineEdit *m_line = nullptr;
};

} // namespace millrace::ui
