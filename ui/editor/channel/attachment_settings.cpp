// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/attachment_settings.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/theme/fonts.h"

#include <QComboBox>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

// The fields edit a temporary tree that is converted from and to the handler's map entries.
const QByteArray typeKey = "identity.mimetype";
const QByteArray patternsKey = "regex.patterns";
const QByteArray scriptKey = "javascript.script";
const QString patternName = u"regex.pattern"_s;
const QString patternTypeName = u"regex.mimetype"_s;

struct HandlerType
{
    QString name; // in channel files
    QString label;
    QString className;
};

std::vector<HandlerType> handlerTypes()
{
    const QString package = u"com.mirth.connect.server.attachments."_s;
    return {{u"None"_s, AttachmentSettings::tr("None"), {}},
            {u"Entire Message"_s, AttachmentSettings::tr("Entire message"),
             package + u"identity.IdentityAttachmentHandlerProvider"_s},
            {u"Regex"_s, AttachmentSettings::tr("Regex"),
             package + u"regex.RegexAttachmentHandlerProvider"_s},
            {u"DICOM"_s, AttachmentSettings::tr("DICOM"),
             package + u"dicom.DICOMAttachmentHandlerProvider"_s},
            {u"JavaScript"_s, AttachmentSettings::tr("JavaScript"),
             package + u"javascript.JavaScriptAttachmentHandlerProvider"_s}};
}

std::vector<PropertySpec> specsOf(const QString &type)
{
    if (type == QLatin1String("Entire Message")) {
        return {
            {.key = typeKey,
             .defaultValue = "text/plain",
             .label = AttachmentSettings::tr("MIME type"),
             .help = AttachmentSettings::tr("The type of the attachment, such as application/pdf."),
             .use = PropertyUse::Template}};
    }

    if (type == QLatin1String("Regex")) {
        return {{.key = patternsKey,
                 .kind = PropertyKind::NameValues,
                 .defaultValue = {},
                 .label = AttachmentSettings::tr("Patterns (the first group is extracted)"),
                 .help = AttachmentSettings::tr("A regular expression and the MIME type of the "
                                                "content captured by its first group."),
                 .columns = {{{}, AttachmentSettings::tr("Pattern")},
                             {{}, AttachmentSettings::tr("MIME type")}}}};
    }

    if (type == QLatin1String("JavaScript")) {
        return {
            {.key = scriptKey,
             .kind = PropertyKind::Script,
             .defaultValue = {},
             .label = AttachmentSettings::tr("Script"),
             .help = AttachmentSettings::tr(
                 "Calls addAttachment() for each attachment and returns the remaining message.")}};
    }
    return {};
}

int numberOf(const QString &key, const QString &name)
{
    return key.mid(name.size()).toInt();
}

PropertyTree treeOf(const AttachmentHandlerConfig &handler)
{
    PropertyTree tree;
    PropertyTree patterns{patternsKey, {}, {}, {}};
    std::vector<QString> keys;
    for (auto it = handler.properties.begin(); it != handler.properties.end(); ++it) {
        if (it.key().startsWith(patternName))
            keys.push_back(it.key());
        else
            tree.children.push_back({it.key().toUtf8(), {}, it.value().toUtf8(), {}});
    }

    std::sort(keys.begin(), keys.end(), [](const QString &a, const QString &b) {
        return numberOf(a, patternName) < numberOf(b, patternName);
    });

    for (const QString &key : keys) {
        const QString type = handler.properties.value(patternTypeName
                                                      + key.mid(patternName.size()));
        PropertyTree values{"list", {}, {}, {{"string", {}, type.toUtf8(), {}}}};
        patterns.children.push_back(
            {"entry",
             {},
             {},
             {{"string", {}, handler.properties.value(key).toUtf8(), {}}, std::move(values)}});
    }

    tree.children.push_back(std::move(patterns));
    return tree;
}

QMap<QString, QString> entriesOf(const PropertyTree &tree, QMap<QString, QString> entries)
{
    for (const PropertyTree &child : tree.children) {
        if (child.name != patternsKey)
            entries.insert(QString::fromUtf8(child.name), QString::fromUtf8(child.text));
    }
    for (const QString &name : {patternName, patternTypeName})
        entries.removeIf([&name](QMap<QString, QString>::iterator entry) {
            return entry.key().startsWith(name);
        });
    int number = 0;
    const PropertyTree *patterns = tree.child(patternsKey);
    for (const PropertyTree &entry : patterns ? patterns->children : std::vector<PropertyTree>()) {
        for (const PropertyTree &type : entry.child("list")->children) {
            entries.insert(patternName + QString::number(number),
                           QString::fromUtf8(entry.value("string")));
            entries.insert(patternTypeName + QString::number(number++),
                           QString::fromUtf8(type.text));
        }
    }
    return entries;
}

} // namespace

AttachmentSettings::AttachmentSettings(ChannelDocument &document, const ChannelList &channels,
                                       QWidget *parent)
    : QWidget(parent), m_document(document), m_channels(channels), m_type(new QComboBox(this)),
      m_layout(new QVBoxLayout(this))
{
    m_type->setObjectName(u"attachmentHandler"_s);
    m_type->setAccessibleName(tr("Attachments"));
    m_type->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(scaled(4, this));
    m_layout->addWidget(m_type, 0, Qt::AlignLeft);
    connect(m_type, &QComboBox::activated, this, &AttachmentSettings::chooseType);
    connect(&document, &ChannelDocument::changed, this, &AttachmentSettings::syncWithDocument);
    rebuild();
}

void AttachmentSettings::syncWithDocument()
{
    if (m_document.channel().attachmentHandler.type != m_shownType) {
        rebuild();
        return;
    }
    const PropertyTree tree = treeOf(m_document.channel().attachmentHandler);
    for (PropertyField *field : m_fields)
        field->read(tree);
}

void AttachmentSettings::rebuild()
{
    const AttachmentHandlerConfig &handler = m_document.channel().attachmentHandler;
    m_shownType = handler.type;
    for (QWidget *part : m_parts)
        delete part;
    m_parts.clear();
    m_fields.clear();
    m_type->clear();
    for (const HandlerType &type : handlerTypes())
        m_type->addItem(type.label, type.name);
    if (m_type->findData(handler.type) < 0)
        m_type->addItem(handler.type, handler.type); // Unsupported; reported in Problems.
    m_type->setCurrentIndex(m_type->findData(handler.type));
    const std::vector<PropertySpec> specs = specsOf(handler.type);
    for (const PropertySpec &spec : specs) {
        auto *label = new QLabel(spec.label, this);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setWordWrap(true);
        PropertyField *field = makePropertyField(spec, specs, m_channels, this);
        field->read(treeOf(handler));
        label->setBuddy(field);
        field->setToolTip(spec.help);
        connect(field, &PropertyField::edited, this, [this, field] { commitEdit(*field); });
        connect(field, &PropertyField::left, &m_document, &ChannelDocument::endMerging);
        m_layout->addWidget(label);
        m_layout->addWidget(field);
        m_parts.insert(m_parts.end(), {label, field});
        m_fields.push_back(field);
    }
}

void AttachmentSettings::chooseType(int row)
{
    const QString name = m_type->itemData(row).toString();
    const std::vector<HandlerType> types = handlerTypes();
    const auto type = std::find_if(types.begin(), types.end(),
                                   [&](const HandlerType &each) { return each.name == name; });
    if (type == types.end() || name == m_shownType)
        return;
    AttachmentHandlerConfig handler{type->name, type->className, {}};
    for (const PropertySpec &spec : specsOf(name)) {
        if (spec.kind != PropertyKind::NameValues)
            handler.properties.insert(QString::fromUtf8(spec.key),
                                      QString::fromUtf8(spec.defaultValue));
    }
    const auto done = m_document.edit(
        tr("Change attachment handler"),
        [&handler](PropertyTree &document) { setAttachmentHandler(document, handler); });
    MILLRACE_CHECK(done.ok());
}

void AttachmentSettings::commitEdit(const PropertyField &field)
{
    AttachmentHandlerConfig handler = m_document.channel().attachmentHandler;
    PropertyTree tree = treeOf(handler);
    field.write(tree);
    handler.properties = entriesOf(tree, handler.properties);
    const auto done = m_document.edit(
        tr("Change attachments"),
        [&handler](PropertyTree &document) { setAttachmentHandler(document, handler); },
        u"attachments"_s);
    MILLRACE_CHECK(done.ok());
}

} // namespace millrace::ui

#include "moc_attachment_settings.cpp"
