// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/file_fields.h"

#include "engine/base/literals.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

// Returns -1 if there is none. SMB also takes backslashes.
qsizetype startOfDirectory(const QString &address)
{
    static const QRegularExpression separator(uR"((?<![:/])[/\\]|^/)"_s);
    return address.indexOf(separator);
}

} // namespace

RemoteFolderField::RemoteFolderField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_server(new QLineEdit(this)),
      m_directory(new QLineEdit(this)), m_lastEntered(m_server)
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_server, 1);
    layout->addWidget(makeFormLabel(tr("Directory"), m_directory, this));
    layout->addWidget(m_directory, 1);
    adopt(m_server);
    adopt(m_directory, u"directory"_s, tr("Directory"));
    for (QLineEdit *line : {m_server, m_directory})
        connect(line, &QLineEdit::textEdited, this, &PropertyField::edited);
    connect(this, &PropertyField::entered, this,
            [this] { m_lastEntered = m_directory->hasFocus() ? m_directory : m_server; });
    connect(m_server, &QLineEdit::editingFinished, this, [this] { showAddress(address()); });
}

QString RemoteFolderField::address() const
{
    const QString typed = m_server->text();
    const QString directory = m_directory->text();
    const qsizetype start = startOfDirectory(typed);
    const bool hasOwnDirectory = start >= 0 && start + 1 < typed.size();
    const bool isHalfAScheme = typed.endsWith(u":/"); // A directory would become the server.
    if (directory.isEmpty() || hasOwnDirectory || isHalfAScheme)
        return typed;

    const QString server = typed.left(start);
    return startOfDirectory(directory) == 0 ? QString(server + directory)
                                            : QString(server + u'/' + directory);
}

void RemoteFolderField::showAddress(const QString &text)
{
    const qsizetype start = startOfDirectory(text);
    m_server->setText(text.left(start));
    m_directory->setText(start < 0 ? QString() : text.mid(start));
}

void RemoteFolderField::read(const PropertyTree &properties)
{
    const QString text = QString::fromUtf8(properties.value(spec().key, spec().defaultValue));
    if (text != address())
        showAddress(text);
}

void RemoteFolderField::write(PropertyTree &properties) const
{
    properties.set(spec().key, address().toUtf8());
}

bool RemoteFolderField::insertVariable(const QString &text)
{
    m_lastEntered->insert(text);
    Q_EMIT edited();
    return true;
}

ExistingFileField::ExistingFileField(const PropertySpec &append, QByteArray errorKey,
                                     QWidget *parent)
    : PropertyField({.key = append.key,
                     .kind = append.kind,
                     .defaultValue = append.defaultValue,
                     .label = tr("File exists"),
                     .help = tr("What happens if a file has this name already. With Error, the "
                                "message fails and the file stays as it is.")},
                    parent),
      m_errorKey(std::move(errorKey)), m_box(new QComboBox(this))
{
    m_box->addItems({tr("Append"), tr("Overwrite"), tr("Error")});
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_box);
    adopt(m_box);
    connect(m_box, &QComboBox::activated, this, [this](int row) {
        if (std::exchange(m_shownRow, row) != row)
            Q_EMIT edited();
    });
}

ExistingFileField::Choice ExistingFileField::choiceIn(const PropertyTree &properties) const
{
    if (properties.flag(m_errorKey, false))
        return Refuse;
    return properties.flag(spec().key, true) ? Append : Overwrite;
}

void ExistingFileField::read(const PropertyTree &properties)
{
    m_shownRow = choiceIn(properties);
    m_box->setCurrentIndex(m_shownRow);
}

void ExistingFileField::write(PropertyTree &properties) const
{
    properties.set(spec().key, m_box->currentIndex() == Append ? "true" : "false");
    properties.set(m_errorKey, m_box->currentIndex() == Refuse ? "true" : "false");
}

bool ExistingFileField::isChanged(const PropertyTree &properties) const
{
    return choiceIn(properties) != Append;
}

} // namespace millrace::ui

#include "moc_file_fields.cpp"
