// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/reference_page.h"

#include "ui/common/code_editor/reference_list.h"

#include <QApplication>
#include <QClipboard>
#include <QVBoxLayout>

namespace millrace::ui {

ReferencePage::ReferencePage(ConfigurationService &configurationService, QWidget *parent)
    : Page(parent)
{
    auto *list = new ReferenceList(ReferenceList::Width::Wide, this);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(list);
    setFocusProxy(list);
    const auto load = [list, &configurationService] {
        list->setScope(CodeContext::None, configurationService.codeTemplateLibraries());
    };
    load();
    connect(&configurationService, &ConfigurationService::workspaceChanged, this, load);
    connect(list, &ReferenceList::chosen, this, [this](const ReferenceEntry &entry) {
        QApplication::clipboard()->setText(entry.code);
        m_statusText = tr("Copied: %1").arg(entry.title);
        Q_EMIT statusTextChanged();
    });
}

} // namespace millrace::ui

#include "moc_reference_page.cpp"
