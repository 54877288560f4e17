// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/code_library_form.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QScopedValueRollback>

#include <algorithm>

namespace millrace::ui {

CodeLibraryForm::CodeLibraryForm(CodeLibraries &libraries, const ChannelList &channels,
                                 QWidget *parent)
    : QWidget(parent), m_libraries(libraries), m_channelList(channels)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(scaled(16, this), scaled(16, this), scaled(16, this),
                               scaled(16, this));
    layout->setSpacing(scaled(16, this));
    layout->addWidget(buildFields());
    layout->addWidget(buildChannels(), 1);
    connect(&m_libraries, &CodeLibraries::changed, this, &CodeLibraryForm::showLibrary);
    connect(&m_channelList, &ChannelList::listChanged, this, &CodeLibraryForm::fillChannels);
    fillChannels();
}

QWidget *CodeLibraryForm::buildFields()
{
    auto *fields = new QWidget(this);
    auto *layout = new QFormLayout(fields);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setVerticalSpacing(scaled(4, this));
    layout->setHorizontalSpacing(scaled(12, this));
    layout->setLabelAlignment(Qt::AlignLeft);
    fields->setMaximumWidth(scaled(480, this));
    m_name = new QLineEdit(fields);
    m_name->setObjectName(u"libraryName"_s);
    QLabel *nameLabel = makeFormLabel(tr("Name"), m_name, fields);
    m_nameProblem = new ErrorLine(fields);
    m_nameProblem->setObjectName(u"libraryNameProblem"_s);
    m_nameProblem->hide();
    m_description = new QPlainTextEdit(fields);
    m_description->setObjectName(u"libraryDescription"_s);
    m_description->setTabChangesFocus(true);
    m_description->setMaximumSize(scaled(480, this), scaled(72, this));
    QLabel *descriptionLabel = makeFormLabel(tr("Description"), m_description, fields);
    m_name->setAccessibleName(nameLabel->text());
    m_description->setAccessibleName(descriptionLabel->text());
    layout->addRow(makeFormHeading(tr("Library"), fields));
    layout->addRow(nameLabel, m_name);
    layout->addRow(QString(), m_nameProblem);
    layout->addRow(descriptionLabel, m_description);
    connect(m_name, &QLineEdit::textEdited, this, [this](const QString &name) {
        edit(
            tr("Rename a library"), [name](CodeTemplateLibrary &library) { library.name = name; },
            u"name"_s);
    });

    connect(m_name, &QLineEdit::editingFinished, &m_libraries, &CodeLibraries::endMerging);
    connect(m_description, &QPlainTextEdit::textChanged, this, [this] {
        edit(
            tr("Edit library description"),
            [text = m_description->toPlainText()](CodeTemplateLibrary &library) {
                library.description = text;
            },
            u"description"_s);
    });
    return fields;
}

QWidget *CodeLibraryForm::buildChannels()
{
    auto *section = new QWidget(this);
    auto *layout = new QVBoxLayout(section);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, this));
    m_channelsTitle = new QLabel(section);
    m_channelsTitle->setObjectName(u"libraryChannelsTitle"_s);
    m_channelsTitle->setFont(semibold(font()));
    m_newChannels = new QCheckBox(tr("Include new channels"), section);
    m_newChannels->setObjectName(u"libraryNewChannels"_s);
    m_filter = new FilterEdit(u"search"_s, tr("Filter by name, group or tag"), section);
    m_filter->setObjectName(u"libraryChannelFilter"_s);
    m_filter->setAccessibleName(tr("Filter channels"));
    m_filter->setMaximumWidth(scaled(480, this));
    m_channels = new QListWidget(section);
    m_channels->setObjectName(u"libraryChannels"_s);
    m_channels->setAccessibleName(tr("Channels that use this library"));
    m_channels->setMaximumWidth(scaled(480, this));
    layout->addWidget(m_channelsTitle);
    layout->addWidget(m_newChannels);
    layout->addWidget(m_filter);
    layout->addWidget(m_channels, 1);
    auto *links = new QHBoxLayout;
    for (const Qt::CheckState state : {Qt::Checked, Qt::Unchecked}) {
        const bool isOn = state == Qt::Checked;
        auto *link = new LinkButton(isOn ? tr("Select all") : tr("Deselect all"), section);
        link->setObjectName(isOn ? u"librarySelectAll"_s : u"libraryDeselectAll"_s);
        link->setToolTip(tr("Applies to the channels that the filter shows"));
        connect(link, &LinkButton::clicked, this, [this, state] { checkShownChannels(state); });
        links->addWidget(link);
    }

    links->addStretch();
    layout->addLayout(links);
    connect(m_filter, &QLineEdit::textChanged, this, &CodeLibraryForm::filterChannels);
    connect(m_newChannels, &QCheckBox::clicked, this, [this](bool on) {
        // Existing channels keep their current state.
        edit(tr("Change “Include new channels”"), [this, on](CodeTemplateLibrary &library) {
            for (const ChannelSnapshot &channel : m_channelList.all())
                library.setEnabledFor(channel.id, library.isEnabledFor(channel.id));
            library.includeNewChannels = on;
        });
    });

    connect(m_channels, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        edit(tr("Change a library's channels"),
             [id = item->data(Qt::UserRole).toString(),
              on = item->checkState() == Qt::Checked](CodeTemplateLibrary &library) {
                 if (library.isEnabledFor(id) != on)
                     library.setEnabledFor(id, on);
             });
    });
    return section;
}

void CodeLibraryForm::fillChannels()
{
    const QScopedValueRollback showing(m_isShowing, true);
    m_channels->clear();
    for (const ChannelSnapshot &channel : m_channelList.all()) {
        auto *item = new QListWidgetItem(channel.name, m_channels);
        item->setData(Qt::UserRole, channel.id);
        item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable);
        item->setCheckState(Qt::Unchecked);
        item->setSizeHint({0, scaled(26, this)});
    }
    m_filter->setVisible(m_channels->count() > 10);
    filterChannels();
    showLibrary();
}

void CodeLibraryForm::filterChannels()
{
    for (int row = 0; row < m_channels->count(); ++row) {
        QListWidgetItem *item = m_channels->item(row);
        const ChannelId id = item->data(Qt::UserRole).toString();
        QStringList names{item->text()};
        if (const ChannelGroup *group = groupOf(m_channelList.groups(), id))
            names << group->name;
        for (const ChannelTag &tag : tagsOf(m_channelList.tags(), id))
            names << tag.name;
        item->setHidden(names.filter(m_filter->text(), Qt::CaseInsensitive).isEmpty());
    }
}

void CodeLibraryForm::checkShownChannels(Qt::CheckState state)
{
    edit(tr("Change a library's channels"), [this, state](CodeTemplateLibrary &library) {
        for (int row = 0; row < m_channels->count(); ++row) {
            if (const QListWidgetItem *item = m_channels->item(row); !item->isHidden())
                library.setEnabledFor(item->data(Qt::UserRole).toString(), state == Qt::Checked);
        }
    });
}

void CodeLibraryForm::setLibrary(const QString &id)
{
    if (m_id != id)
        m_libraries.endMerging();
    m_id = id;
    showLibrary();
}

void CodeLibraryForm::selectName()
{
    m_name->setFocus(Qt::OtherFocusReason);
    m_name->selectAll();
}

void CodeLibraryForm::edit(const QString &text,
                           const std::function<void(CodeTemplateLibrary &)> &change,
                           const QString &mergeKey)
{
    if (m_isShowing)
        return;
    m_libraries.edit(
        text,
        [&](CodeLibraries::Libraries &libraries) {
            if (CodeTemplateLibrary *library = findLibrary(libraries, m_id))
                change(*library);
        },
        mergeKey.isEmpty() ? QString() : mergeKey + m_id);
}

void CodeLibraryForm::showLibrary()
{
    const CodeTemplateLibrary *library = m_libraries.library(m_id);
    if (!library)
        return;
    const QScopedValueRollback showing(m_isShowing, true);
    if (m_name->text() != library->name)
        m_name->setText(library->name);
    if (m_description->toPlainText() != library->description)
        m_description->setPlainText(library->description);
    m_newChannels->setChecked(library->includeNewChannels);
    showChannels(*library);
    showNameProblem();
}

void CodeLibraryForm::showChannels(const CodeTemplateLibrary &library)
{
    int on = 0;
    for (int row = 0; row < m_channels->count(); ++row) {
        QListWidgetItem *item = m_channels->item(row);
        const bool isOn = library.isEnabledFor(item->data(Qt::UserRole).toString());
        item->setCheckState(isOn ? Qt::Checked : Qt::Unchecked);
        on += isOn ? 1 : 0;
    }
    m_channelsTitle->setText(
        m_channels->count() == 0
            ? tr("Channels")
            : tr("Enabled for %1 of %2 channels").arg(on).arg(m_channels->count()));
}

void CodeLibraryForm::showNameProblem()
{
    const QString name = m_name->text().trimmed();
    const CodeLibraries::Libraries &all = m_libraries.all();
    QString problem;
    if (name.isEmpty())
        problem = tr("A library needs a name.");
    else if (std::count_if(all.begin(), all.end(),
                           [&](const CodeTemplateLibrary &one) {
                               return one.name.compare(name, Qt::CaseInsensitive) == 0;
                           })
             > 1)
        problem = tr("A library named \"%1\" already exists.").arg(name);
    m_nameProblem->setText(problem);
    m_nameProblem->setVisible(!problem.isEmpty());
    m_name->setProperty("invalid", !problem.isEmpty());
    m_name->setAccessibleDescription(problem);
    m_name->update();
}

} // namespace millrace::ui

#include "moc_code_library_form.cpp"
