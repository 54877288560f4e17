// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/resource_dialog.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/error_line.h"

#include <QAction>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace millrace::ui {

ResourceDialog::ResourceDialog(ConfigurationService &service, const LibraryResource &resource,
                               QWidget *parent)
    : Dialog(parent), m_service(service), m_id(resource.id), m_seen(stored())
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(resource.name.isEmpty() ? tr("Add resource") : tr("Edit resource"));
    setMinimumWidth(scaled(520, this));
    auto *form = new QFormLayout(this);
    const auto addLine = [&](const QString &name, const QString &label, const QString &text) {
        auto *line = new QLineEdit(text, this);
        line->setObjectName(name);
        line->setAccessibleName(label);
        form->addRow(label, line);
        return line;
    };
    const auto addBox = [&](const QString &name, const QString &label, bool isChecked) {
        auto *box = new QCheckBox(label, this);
        box->setObjectName(name);
        box->setChecked(isChecked);
        form->addRow(QString(), box);
        return box;
    };
    m_name = addLine(u"resourceName"_s, tr("Name"), resource.name);
    m_name->setEnabled(m_id != defaultResourceId);
    m_directory = addLine(u"resourceDirectory"_s, tr("Directory"), resource.directory);
    m_directory->setPlaceholderText(tr("Absolute, or relative to the workspace"));
    QAction *browse = m_directory->addAction(icon(u"folder"_s), QLineEdit::TrailingPosition);
    browse->setText(tr("Choose a folder"));
    m_description = addLine(u"resourceDescription"_s, tr("Description"), resource.description);
    m_subdirectories = addBox(u"resourceSubdirectories"_s, tr("Include all subdirectories"),
                              resource.includesSubdirectories);
    m_globalScripts = addBox(u"resourceGlobalScripts"_s, tr("Include with global scripts"),
                             resource.isIncludedWithGlobalScripts);
    m_parentFirst = addBox(u"resourceParentFirst"_s, tr("Load parent-first"),
                           resource.loadsParentFirst);
    m_parentFirst->setToolTip(tr("If a Java class is both in this resource and in an installed "
                                 "library, the installed one is used."));
    m_error = new ErrorLine(this);
    m_error->setWordWrap(true);
    m_error->hide();
    form->addRow(m_error);
    m_buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, this);
    form->addRow(m_buttons);

    connect(browse, &QAction::triggered, this, [this, browse] {
        const QString folder = askForEngineFolder(this, {browse->text(), m_directory->text()});
        if (!folder.isEmpty())
            m_directory->setText(folder);
    });
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

std::optional<LibraryResource> ResourceDialog::stored() const
{
    return findItemBy(m_service.resources(), &LibraryResource::id, m_id);
}

void ResourceDialog::accept()
{
    // Changes to other resources are kept, so only a change to this one needs a warning.
    const std::vector<LibraryResource> original = m_service.resources();
    if (const auto now = findItemBy(original, &LibraryResource::id, m_id);
        std::exchange(m_seen, now) != now) {
        m_buttons->button(QDialogButtonBox::Save)->setText(tr("Overwrite"));
        m_error->setText(
            tr("This was changed elsewhere. Overwrite that change, or cancel to keep it."));
        m_error->show();
        return;
    }

    const LibraryResource resource{.id = m_id,
                                   .name = m_name->text().trimmed(),
                                   .description = m_description->text(),
                                   .directory = m_directory->text().trimmed(),
                                   .includesSubdirectories = m_subdirectories->isChecked(),
                                   .isIncludedWithGlobalScripts = m_globalScripts->isChecked(),
                                   .loadsParentFirst = m_parentFirst->isChecked()};
    m_buttons->setEnabled(false);
    whenReady(this, m_service.saveResources(withResource(original, resource), original),
              [this](const Result<void> &saved) {
                  m_buttons->setEnabled(true);
                  m_error->setVisible(!saved.ok());
                  if (saved)
                      QDialog::accept();
                  else
                      m_error->setText(saved.error().message);
              });
}

} // namespace millrace::ui

#include "moc_resource_dialog.cpp"
