// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/save_bar.h"

#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

namespace millrace::ui {

SaveBar::SaveBar(const QString &hint, Page *page) : QWidget(page)
{
    auto *text = new ElidedLabel(this);
    text->setText(hint);
    text->setForegroundRole(QPalette::PlaceholderText);

    auto *discard = new LinkButton(tr("Discard…"), this);
    discard->setObjectName(u"pageDiscard"_s);
    discard->hide();
    connect(discard, &LinkButton::clicked, page, &Page::discardRequested);
    connect(page, &Page::titleChanged, discard,
            [page, discard] { discard->setVisible(page->isModified()); });

    auto *save = new QPushButton(tr("Save"), this);
    save->setObjectName(u"pageSave"_s);
    save->setToolTip(
        withKey(save->text(), QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    save->setFocusPolicy(Qt::TabFocus); // A click leaves the cursor in the editor.
    save->setEnabled(false);
    connect(save, &QPushButton::clicked, page, [page] {
        if (commitEditedCell())
            page->save();
    });
    const auto *typing = new CellTyping(save, [page] { Q_EMIT page->titleChanged(); });
    connect(page, &Page::titleChanged, save,
            [page, save, typing] { save->setEnabled(page->isModified() || typing->isActive()); });

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(12, this), scaled(5, this), scaled(12, this),
                               scaled(6, this));
    layout->addWidget(text, 1);
    layout->addWidget(discard);
    layout->addWidget(save);
}

void SaveBar::addReviewLink()
{
    auto *page = static_cast<Page *>(parentWidget());
    auto *link = new LinkButton(tr("Review the effect on channels"), this);
    link->setObjectName(u"reviewSharedCode"_s);
    connect(link, &LinkButton::clicked, page,
            [page] { Q_EMIT page->navigationRequested({PageId::Review}); });

    auto *row = static_cast<QHBoxLayout *>(layout());
    row->insertWidget(row->count() - 1, link);
    row->insertSpacing(row->count() - 1, scaled(8, this));
}

void SaveBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    painter.fillRect(QRect(0, height() - 1, width(), 1), tokens[Token::Line]);
}

} // namespace millrace::ui
