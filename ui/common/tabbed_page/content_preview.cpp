// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/content_preview.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/mask_switch.h"

#include <QBoxLayout>

namespace millrace::ui {

ContentPreview::ContentPreview(const QString &title, QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_error(new ErrorLine), m_pane(new ContentPane(this)),
      m_properties(createNameValueTree(2, tr("Properties"), this))
{
    auto *top = new QWidget(this);
    insertWidget(0, top);
    auto *errorRow = new QHBoxLayout;
    errorRow->setContentsMargins(scaled(8, this), 0, scaled(8, this), 0);
    errorRow->addWidget(m_error);
    auto *layout = new QVBoxLayout(top);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(errorRow);
    layout->addWidget(m_pane, 1);
    m_error->setObjectName(u"contentError"_s);
    m_error->setContentsMargins(0, 0, 0, scaled(6, this));
    m_error->hide();
    m_pane->setTitle(title);
    m_properties->setHeaderLabels({tr("Property"), tr("Value")});
    m_properties->setRootIsDecorated(false);
    m_properties->hide();
    setChildrenCollapsible(false);
    setSizes({scaled(3000, this), scaled(2000, this)});
    onMaskChanged(this, [this] { showContent(); });
}

void ContentPreview::setContent(const PreviewContent &content)
{
    m_content = content;
    showContent();
}

void ContentPreview::setNotice(const QString &text)
{
    m_content.reset();
    m_error->hide();
    m_pane->setNotice(text);
    m_properties->clear();
    m_properties->hide();
}

void ContentPreview::showContent()
{
    if (!m_content)
        return;

    StageContent stage;
    stage.content = Content{m_content->body, {}};
    std::shared_ptr<const PatientMask> mask;
    if (isMaskOn()) {
        Message message;
        message.connectorMessages.emplace_back().raw = stage.content;
        mask = std::make_shared<PatientMask>(message);
    }

    if (m_content->absence.isEmpty())
        m_pane->setContent(stage, m_content->isHarmless ? nullptr : mask);
    else
        m_pane->setNotice(m_content->absence);
    m_properties->clear();
    constexpr qsizetype longestWrapped = 600; // A longer error would push the content away.
    const QString error = mask ? maskedError(m_content->error) : m_content->error;
    m_error->setText(error.left(longestWrapped).simplified());
    m_error->setVisible(!error.isEmpty());
    if (error.size() > longestWrapped)
        setFullValue(new QTreeWidgetItem(m_properties, QStringList{tr("Error")}), 1, error);

    for (const auto &[name, value] : std::as_const(m_content->properties)) {
        setFullValue(new QTreeWidgetItem(m_properties, QStringList{name}), 1,
                     mask ? mask->hidden(value) : value);
    }

    m_properties->resizeColumnToContents(0);
    m_properties->setVisible(m_properties->topLevelItemCount() > 0);
}

} // namespace millrace::ui

#include "moc_content_preview.cpp"
