// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/raw_settings_view.h"

#include "engine/model/secrets/credentials.h"

namespace millrace::ui {

namespace {

enum class SettingDisplay { Plain, Masked };

bool namesSecret(const QByteArray &name)
{
    return isCredentialName(name) || name.toLower().endsWith("credentials");
}

void addRawSettings(QTreeWidgetItem *parent, const PropertyTree &tree, SettingDisplay display)
{
    const bool isSecretEntry = tree.name == "entry" && tree.children.size() == 2
        && namesSecret(tree.children.front().text);
    for (const PropertyTree &element : tree.children) {
        const bool isSecret = display == SettingDisplay::Masked || namesSecret(element.name)
            || (isSecretEntry && &element == &tree.children.back());
        QByteArray text = element.text.trimmed();
        if (isSecret && !text.isEmpty())
            text = credentialMask;
        else if (text.contains("://"))
            text = maskedUrl(text);
        auto *item = new QTreeWidgetItem(parent);
        item->setText(0, QString::fromUtf8(element.name));
        item->setText(1, QString::fromUtf8(text));
        addRawSettings(item, element, isSecret ? SettingDisplay::Masked : SettingDisplay::Plain);
    }
}

} // namespace

RawSettingsView::RawSettingsView(QWidget *parent) : QTreeWidget(parent)
{
    setAccessibleName(tr("Connector settings"));
    setHeaderLabels({tr("Setting"), tr("Value")});
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollMode(ScrollPerPixel);
}

void RawSettingsView::setProperties(const PropertyTree &properties)
{
    clear();
    addRawSettings(invisibleRootItem(), properties, SettingDisplay::Plain);
    expandAll();
    resizeColumnToContents(0);
}

} // namespace millrace::ui

#include "moc_raw_settings_view.cpp"
