// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/data_types_dialog.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/menu_button.h"
#include "ui/editor/problems/problem_list.h"

#include <QDialogButtonBox>
#include <QListWidget>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

QString typeLabel(const std::vector<DataTypeDescription> &types, const QString &name)
{
    const DataTypeDescription *type = findDataType(types, name);
    return type ? type->label : name;
}

} // namespace

QString dataTypesText(const ChannelConfig &channel, const std::vector<DataTypeDescription> &types)
{
    const TransformerConfig &transformer = channel.source.transformer;
    QStringList sent;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (destination.enabled)
            sent << typeLabel(types, destination.transformer.outbound.name);
    }
    if (sent.isEmpty())
        sent << typeLabel(types, transformer.outbound.name);
    sent.removeDuplicates();
    return u"%1 → %2"_s.arg(typeLabel(types, transformer.inbound.name), sent.join(u", "_s));
}

DataTypesDialog::DataTypesDialog(ChannelDocument &document, const ChannelList &channels,
                                 QWidget *parent)
    : Dialog(parent), m_document(document), m_types(authoring::dataTypes()),
      m_list(new QListWidget(this)), m_form(new PropertyForm(document, channels))
{
    setObjectName(u"dataTypesDialog"_s);
    setWindowTitle(tr("Data types of %1").arg(document.channel().name));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(scaled(960, this), scaled(600, this));
    m_list->setObjectName(u"dataTypeList"_s);
    m_list->setAccessibleName(tr("Location"));
    m_list->setFixedWidth(scaled(340, this));
    m_list->setSpacing(scaled(2, this));
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto *scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setBackgroundRole(QPalette::Base);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(m_form);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *body = new QHBoxLayout;
    body->setSpacing(scaled(8, this));
    body->addWidget(m_list);
    body->addWidget(scroll, 1);
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(body, 1);
    auto *footer = new QHBoxLayout;
    footer->addWidget(makeApplyButton());
    footer->addWidget(buttons, 1);
    layout->addLayout(footer);
    connect(m_list, &QListWidget::currentRowChanged, this, &DataTypesDialog::showTypeSlot);
    connect(&document, &ChannelDocument::changed, this, &DataTypesDialog::syncWithDocument);
    m_form->setAfterEdit([this](PropertyTree &tree, const PropertySpec &spec) {
        if (spec.key == (m_shown.isInbound() ? "inboundDataType" : "outboundDataType"))
            completeDataTypeChange(tree, m_shown.list(), m_shown.side(), typeName(m_shown));
    });

    fill();
    m_list->setCurrentRow(0);
    m_list->setFocus();
}

PropertyTree *DataTypesDialog::DataTypeSlot::transformerIn(PropertyTree &document) const
{
    PropertyTree *element = connectorElement(document, connector);
    return element ? element->child(isResponse() ? "responseTransformer" : "transformer") : nullptr;
}

QWidget *DataTypesDialog::makeApplyButton()
{
    auto *button = new MenuButton(tr("Apply to"), this);
    button->setObjectName(u"applyDataType"_s);
    button->setToolTip(tr("Copy the selected data type and its properties to other entries"));
    button->setAutoDefault(false);
    auto *menu = new QMenu(button);
    const auto add = [this, menu](const QString &text,
                                  const std::function<bool(const DataTypeSlot &)> &isTarget) {
        menu->addAction(text, this, [this, isTarget] { applyTo(isTarget); });
    };
    add(tr("All entries"), [](const DataTypeSlot &) { return true; });
    add(tr("All entries with this data type"),
        [this](const DataTypeSlot &slot) { return typeName(slot) == typeName(m_shown); });
    add(tr("All destinations"), [](const DataTypeSlot &slot) {
        return slot.connector != sourceMetaDataId && !slot.isResponse();
    });
    add(tr("All responses"), [](const DataTypeSlot &slot) { return slot.isResponse(); });
    button->setMenu(menu);
    return button;
}

// Asks before it overwrites a value that the user has set in another entry.
void DataTypesDialog::applyTo(const std::function<bool(const DataTypeSlot &)> &isTarget)
{
    std::vector<DataTypeSlot> targets;
    std::ranges::copy_if(m_typeSlots, std::back_inserter(targets), isTarget);
    const auto apply = [this, targets](OwnValues own) {
        const auto done = m_document.edit(tr("Apply data type"), [&](PropertyTree &document) {
            copyShownType(document, targets, own);
        });
        MILLRACE_CHECK(done.ok());
    };

    PropertyTree trial = m_document.tree();
    QStringList differing = copyShownType(trial, targets, OwnValues::Keep);
    if (differing.isEmpty())
        return apply(OwnValues::Overwrite);

    constexpr qsizetype maxLines = 10;
    if (const qsizetype more = differing.size() - maxLines; more > 1)
        differing = differing.first(maxLines) << tr("and %n more", nullptr, int(more));
    auto *question = new QMessageBox(QMessageBox::Question, tr("Apply data type"),
                                     tr("Other entries have different settings. Keep them?"),
                                     QMessageBox::Cancel, this);
    question->setObjectName(u"ownValuesQuestion"_s);
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->setInformativeText(differing.join(u'\n'));
    QPushButton *keep = question->addButton(tr("Keep them"), QMessageBox::AcceptRole);
    QPushButton *overwrite = question->addButton(tr("Overwrite them"),
                                                 QMessageBox::DestructiveRole);
    question->setDefaultButton(keep);
    connect(keep, &QPushButton::clicked, this, [apply] { apply(OwnValues::Keep); });
    connect(overwrite, &QPushButton::clicked, this, [apply] { apply(OwnValues::Overwrite); });
    question->open();
}

// A target keeps the properties that are not shown for the selected entry, such as those of
// acknowledgments.
QStringList DataTypesDialog::copyShownType(PropertyTree &document,
                                           const std::vector<DataTypeSlot> &targets,
                                           OwnValues own) const
{
    const DataTypeDescription *type = findDataType(m_types, typeName(m_shown));
    if (!type || !m_shown.transformerIn(document))
        return {};

    QStringList differing;
    const PropertyTree original = *m_shown.transformerIn(document);
    for (const DataTypeSlot &slot : targets) {
        if (!slot.transformerIn(document)
            || !mayChooseDataType(document, slot.list(), slot.side(), type->name))
            continue;

        setTransformerDataType(document, slot.list(), slot.side(), *type);
        PropertyTree *transformer = slot.transformerIn(document);
        for (const PropertySpec &spec : relevant(*type, m_shown)) {
            const QByteArray key = slot.propertiesPrefix() + spec.key;
            const QByteArray value = original.value(m_shown.propertiesPrefix() + spec.key,
                                                    spec.defaultValue);
            const QByteArray present = transformer->value(key, spec.defaultValue);
            if (present == value)
                continue;

            const bool isOwn = typeName(slot) == type->name && present != spec.defaultValue;
            if (isOwn)
                differing += u"%1: %2"_s.arg(slotName(slot), specText(spec.label));
            if (!isOwn || own == OwnValues::Overwrite)
                transformer->set(key, value);
        }
    }
    return differing;
}

QString DataTypesDialog::slotName(const DataTypeSlot &slot) const
{
    const QString parts[] = {tr("Inbound"), tr("Outbound"), tr("Response inbound"),
                             tr("Response outbound")};
    const ConnectorConfig *connector = m_document.channel().connector(slot.connector);
    const QString name = connector && !connector->isSource() ? connector->name : QString();
    return u"%1 · %2"_s.arg(connectorLabel(slot.connector, name), parts[int(slot.part)]);
}

QString DataTypesDialog::typeName(const DataTypeSlot &slot) const
{
    const ConnectorConfig *connector = m_document.channel().connector(slot.connector);
    if (!connector)
        return {};
    switch (slot.part) {
    case Part::In: return connector->transformer.inbound.name;
    case Part::Out: return connector->transformer.outbound.name;
    case Part::ResponseIn:
        return connector->responseTransformer ? connector->responseTransformer->inbound.name
                                              : QString();
    case Part::ResponseOut:
        return connector->responseTransformer ? connector->responseTransformer->outbound.name
                                              : QString();
    }
    return {};
}

void DataTypesDialog::select(const StepList &list, TemplateSide side, const QByteArray &key)
{
    const auto found = std::ranges::find_if(m_typeSlots, [&](const DataTypeSlot &slot) {
        return slot.connector == list.connector && slot.side() == side
            && slot.isResponse() == (list.part == StepPart::ResponseTransformer);
    });
    if (found == m_typeSlots.end())
        return;
    m_list->setCurrentRow(int(found - m_typeSlots.begin()));
    m_form->goTo(key);
}

void DataTypesDialog::fill()
{
    std::vector<DataTypeSlot> typeSlots{{sourceMetaDataId, Part::In},
                                        {sourceMetaDataId, Part::Out}};
    for (const ConnectorConfig &destination : m_document.channel().destinations) {
        typeSlots.insert(typeSlots.end(),
                         {{destination.metaDataId, Part::In}, {destination.metaDataId, Part::Out}});
        if (destination.responseTransformer)
            typeSlots.insert(typeSlots.end(),
                             {{destination.metaDataId, Part::ResponseIn},
                              {destination.metaDataId, Part::ResponseOut}});
    }

    const bool isSame = typeSlots == m_typeSlots;
    if (!isSame) {
        const QSignalBlocker blocker(m_list);
        m_list->clear();
        for (size_t at = 0; at < typeSlots.size(); ++at)
            m_list->addItem(QString());
        m_typeSlots = typeSlots;
    }

    for (size_t at = 0; at < m_typeSlots.size(); ++at) {
        const DataTypeSlot &slot = m_typeSlots[at];
        m_list->item(int(at))->setText(
            u"%1: %2"_s.arg(slotName(slot), typeLabel(m_types, typeName(slot))));
    }

    if (!isSame && !m_typeSlots.empty())
        m_list->setCurrentRow(0);
}

void DataTypesDialog::syncWithDocument()
{
    fill();
    if (typeName(m_shown) == m_shownType || m_isShowing)
        return;
    m_isShowing = true; // Deferred, because the form is still handling the edit.
    QMetaObject::invokeMethod(
        this,
        [this] {
            m_isShowing = false;
            showTypeSlot();
        },
        Qt::QueuedConnection);
}

// Batch and acknowledgment properties apply only to inbound messages, and validation only to
// responses.
std::vector<PropertySpec> DataTypesDialog::relevant(const DataTypeDescription &type,
                                                    const DataTypeSlot &slot) const
{
    const bool isIncoming = slot.connector == sourceMetaDataId && slot.part == Part::In;
    std::vector<PropertySpec> specs;
    for (const PropertySpec &spec : type.properties) {
        const bool isOfIncoming = spec.key.startsWith("batchProperties/")
            || spec.key.startsWith("responseGenerationProperties/");
        const bool isOfResponse = spec.key.startsWith("responseValidationProperties/");
        if ((isOfIncoming && !isIncoming) || (isOfResponse && slot.part != Part::ResponseIn))
            continue;

        specs.push_back(spec);
    }
    return specs;
}

void DataTypesDialog::showTypeSlot()
{
    const int row = m_list->currentRow();
    if (row < 0 || size_t(row) >= m_typeSlots.size())
        return;
    m_shown = m_typeSlots[size_t(row)];
    m_shownType = typeName(m_shown);
    const bool isIn = m_shown.isInbound();
    PropertySpec choice{.key = isIn ? "inboundDataType" : "outboundDataType",
                        .kind = PropertyKind::Choice,
                        .defaultValue = "HL7V2",
                        .label = tr("Data type"),
                        .help = tr("The entries below that have the same type change too, unless a "
                                   "step or a template determines their type.")};
    for (const DataTypeDescription &type : m_types) {
        if (type.name == m_shownType
            || mayChooseDataType(m_document.tree(), m_shown.list(), m_shown.side(), type.name))
            choice.choices.push_back({type.name.toUtf8(), type.label});
    }
    if (choice.choices.size() < m_types.size())
        choice.help = tr("A destination reads the source's outbound data type.");
    std::vector<FormGroup> groups{{{}, FormColumn::Left, {choice}}};
    if (const DataTypeDescription *type = findDataType(m_types, m_shownType)) {
        const QByteArray prefix = m_shown.propertiesPrefix();
        for (FormGroup group : dataTypeGroups(relevant(*type, m_shown))) {
            // Both directions have settings of the same names. Inbound content is never written,
            // and of outbound content only the template is read. The other direction is folded and
            // not hidden, because an invalid value in it must be corrected too.
            const QByteArray key = group.specs.front().key;
            group.isFolded = key.startsWith(isIn ? "deserializationProperties/"
                                                 : "serializationProperties/");
            if (group.isFolded)
                group.column = FormColumn::Right;
            else if (!isIn)
                group.column = FormColumn::Left;
            if (group.isFolded && !isIn)
                group.title = tr("Template serialization");

            for (PropertySpec &spec : group.specs) {
                spec.key = prefix + spec.key;
                if (!spec.shownWhenKey.isEmpty())
                    spec.shownWhenKey = prefix + spec.shownWhenKey;
            }
            groups.push_back(std::move(group));
        }
    }
    std::ranges::stable_sort(groups, {}, &FormGroup::isFolded);
    m_form->show(
        groups, [slot = m_shown](PropertyTree &document) { return slot.transformerIn(document); },
        u"types:%1:%2"_s.arg(m_shown.connector).arg(int(m_shown.part)));
    const bool isFixed = choice.choices.size() == 1 && findDataType(m_types, m_shownType);
    m_form->field(choice.key)->editor()->setEnabled(!isFixed);
    markFields();
}

void DataTypesDialog::setProblems(const std::vector<ChannelProblem> &problems)
{
    m_problems = problems;
    markFields();
}

void DataTypesDialog::follow(const ProblemList &problems)
{
    const auto update = [this, &problems] { setProblems(problems.problemsOf(m_document.id())); };
    connect(&problems, &ProblemList::changed, this, update);
    update();
}

void DataTypesDialog::markFields()
{
    const QByteArray prefix = m_shown.isResponse() ? "responseTransformer/" : "transformer/";
    m_form->setProblems(m_problems, [&](const ProblemLocation &location) {
        const QByteArray path = pathInConnector(location);
        const bool isShown = location.connector == m_shown.connector && path.startsWith(prefix);
        return isShown ? path.mid(prefix.size()) : QByteArray();
    });
}

} // namespace millrace::ui

#include "moc_data_types_dialog.cpp"
