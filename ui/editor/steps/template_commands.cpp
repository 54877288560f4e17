// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/template_commands.h"

#include "engine/authoring/data_types.h"
#include "engine/authoring/fhir_output.h"
#include "engine/authoring/mapping/csv_rows.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/open_question.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_menu.h"
#include "ui/editor/steps/example_template.h"
#include "ui/editor/steps/template_choices.h"

#include <QActionGroup>
#include <QClipboard>
#include <QGuiApplication>
#include <QTimer>

namespace millrace::ui {

TemplateCommands::TemplateCommands(TemplateSide side, Previews &previews, ChannelDocument &document,
                                   MessageBar &notice, QWidget *pane)
    : QObject(pane), m_side(side), m_previews(previews), m_document(document), m_notice(notice),
      m_pane(pane), m_typeMenu(new QMenu(pane))
{
    fillTypeMenu(m_typeMenu);
    fillTemplateMenu();
}

QByteArray TemplateCommands::treeContent() const
{
    return m_side == TemplateSide::Inbound && !m_previewed.isEmpty() ? m_previewed : content();
}

void TemplateCommands::fillTypeMenu(QMenu *menu)
{
    const auto add = [this, menu](const QString &text, const DataTypeDescription &type,
                                  CsvHeader header) {
        QAction *action = menu->addAction(text, this,
                                          [this, &type, header] { setDataType(type, header); });
        showAsExclusiveChoice(action);
        connect(menu, &QMenu::aboutToShow, action, [this, action, &type, header] {
            const bool wantsHeader = header == CsvHeader::Yes;
            action->setChecked(transformer() && dataType().name == type.name
                               && wantsHeader == hasCsvHeader());
            action->setEnabled(mayChooseDataType(m_document.tree(), m_list, m_side, type.name));
        });
    };
    for (const DataTypeDescription &type : authoring::dataTypes()) {
        add(type.label, type, CsvHeader::No);
        if (type.name == u"DELIMITED")
            add(tr("CSV with header"), type, CsvHeader::Yes);
    }
    menu->addSeparator();
    QAction *split = menu->addAction(tr("One message for each row"), this, [this] {
        Result<void> done;
        edit(tr("One message for each row"),
             [&](PropertyTree &tree) { done = rowSplitter()(tree); });
        if (!done)
            m_notice.show(MessageBar::Kind::Error, {}, done.error().message);
    });
    // A radio button, since choosing it again applies it to a changed table instead of undoing it.
    (new QActionGroup(menu))->addAction(split);
    connect(menu, &QMenu::aboutToShow, split, [this, split] {
        split->setVisible(maySplitRows());
        split->setCheckable(true);
        split->setChecked(split->isVisible()
                          && formatsOf(m_document.tree(), {}).arrival == mapping::Arrival::Split);
    });
    menu->addAction(tr("Properties…"), this, &TemplateCommands::dataTypesRequested);
}

void TemplateCommands::setDataType(const DataTypeDescription &type, CsvHeader header)
{
    Result<void> done;
    edit(tr("Change data type"), [&](PropertyTree &tree) {
        const PropertyTree before = tree;
        setTransformerDataType(tree, m_list, m_side, type);
        followFormatChanges(before, tree);
        done = chooseCsvHeader(tree, m_list, m_side, header, m_unsplitSample);
    });
    if (!done)
        m_notice.show(MessageBar::Kind::Error, {}, done.error().message);
    // The header of outbound CSV is the template.
    if (header == CsvHeader::Yes && m_side == TemplateSide::Outbound
        && content().trimmed().isEmpty() && !m_showText->isChecked())
        m_showText->trigger();
}

bool TemplateCommands::hasCsvHeader() const
{
    if (dataType().name != u"DELIMITED")
        return false;
    const mapping::Table formats = formatsOf(m_document.tree(), m_list);
    if (m_side == TemplateSide::Outbound)
        return formats.outbound.hasHeader;
    return formats.inbound.hasHeader
        || dataType().properties.number("batchProperties/batchSkipRecords", 0) == 1;
}

bool TemplateCommands::maySplitRows() const
{
    return m_side == TemplateSide::Inbound && m_list.part != StepPart::ResponseTransformer
        && transformer() && dataType().name == u"DELIMITED"
        && mapping::maySplitIntoRows(m_document.tree(), m_list.connector);
}

std::function<Result<void>(PropertyTree &)> TemplateCommands::rowSplitter() const
{
    return [this,
            header = hasCsvHeader() ? CsvHeader::Yes : CsvHeader::No](PropertyTree &document) {
        const bool isSplit = formatsOf(document, {}).arrival == mapping::Arrival::Split;
        return splitCsvRows(document, m_list, header, isSplit ? m_unsplitSample : treeContent());
    };
}

// A sample is not part of the channel file, unless the user makes it a template.
void TemplateCommands::fillTemplateMenu()
{
    QMenu *menu = m_typeMenu;
    menu->addSeparator();
    if (m_side == TemplateSide::Inbound) {
        QAction *keep = menu->addAction(tr("Save the sample as the inbound template"), this,
                                        &TemplateCommands::takeSample);
        connect(menu, &QMenu::aboutToShow, keep, [this, keep] {
            keep->setEnabled(!m_previewed.isEmpty() && m_previewed != content());
        });
    } else {
        m_menu = new SampleMenu(m_previews, m_pane);
        m_menu->setTitle(tr("Template"));
        menu->addMenu(m_menu);
        menu = m_menu;
        auto *message = new QAction(tr("An HL7 v2 message type…"), this);
        auto *resource = new QAction(tr("A FHIR R4 resource…"), this);
        auto *entry = new QAction(tr("Add a resource to the Bundle…"), this);
        m_menu->insertActions(m_menu->actions().front(), {message, resource, entry});
        addTextTemplates(m_menu->actions().at(3));
        connect(message, &QAction::triggered, this, [this] {
            askForHl7Type(m_pane, [this](const QString &version, const QString &type) {
                edit(tr("Load %1 as the template").arg(type),
                     [&](PropertyTree &tree) { setHl7Template(tree, m_list, version, type); });
            });
        });
        connect(resource, &QAction::triggered, this, &TemplateCommands::chooseFhirResource);
        connect(entry, &QAction::triggered, this, &TemplateCommands::addBundleEntry);
        connect(m_menu, &QMenu::aboutToShow, entry,
                [this, entry] { entry->setVisible(fhir::resourceTypeOf(content()) == u"Bundle"); });
        connect(m_menu, &SampleMenu::messageChosen, this, &TemplateCommands::takeStored);
        connect(m_menu, &SampleMenu::contentChosen, this, [this](const PreviewSample &sample) {
            takeMessage(sample.content, tr("Load %1 as the template").arg(sample.name));
        });
        connect(m_menu, &SampleMenu::readFailed, this,
                [this](const QString &fileName, const QString &reason) {
                    m_notice.show(MessageBar::Kind::Error, tr("%1 cannot be read.").arg(fileName),
                                  reason);
                });
    }

    m_showText = menu->addAction(tr("Edit the template as text"));
    m_showText->setCheckable(true);
}

void TemplateCommands::addTextTemplates(QAction *before)
{
    const auto add = [this, before](const QString &text, const auto &run) {
        auto *action = new QAction(text, this);
        m_menu->insertAction(before, action);
        connect(action, &QAction::triggered, this, run);
        return action;
    };
    const auto start = [this](const QString &dataType, const QByteArray &content) {
        edit(tr("Load %1 as the template").arg(dataTypeLabel(dataType)),
             [&](PropertyTree &tree) { setTemplateOfType(tree, m_list, dataType, content); });
        if (!m_showText->isChecked())
            m_showText->trigger();
    };
    add(tr("Empty JSON"), [start] { start(u"JSON"_s, "{}"); });
    add(tr("Empty XML"), [start] { start(u"XML"_s, "<message/>"); });
    QAction *paste = add(tr("Paste"), [this] { pasteTemplate(); });
    connect(m_menu, &QMenu::aboutToShow, paste, [paste] {
        paste->setEnabled(!QGuiApplication::clipboard()->text().trimmed().isEmpty());
    });
}

void TemplateCommands::pasteTemplate()
{
    QByteArray text = QGuiApplication::clipboard()->text().toUtf8();
    const QString type =
        authoring::guessSampleFormat(text).value_or(authoring::SampleFormat()).dataType;
    if (type == u"HL7V2")
        text.replace("\r\n", "\r").replace('\n', '\r');
    if (type.isEmpty() || type == dataType().name
        || !mayChooseDataType(m_document.tree(), m_list, m_side, type))
        return takeMessage(text, tr("Paste"));
    takeExample(text, type, tr("Paste"));
}

// The example's own values would otherwise be sent for every patient.
void TemplateCommands::takeExample(const QByteArray &example, const QString &type,
                                   const QString &undoText)
{
    const DataTypeConfig config = type == dataType().name ? dataType() : DataTypeConfig{type, {}};
    const TemplateValues values = authoring::templateValues(
        example, formatOf(Content{example, type}, config, ContentType::Encoded));
    if (values.empty() && type == dataType().name) {
        take(example, undoText);
        return warnOfPatientData();
    }

    const auto apply = [=, this, list = m_list](const TemplateValues &chosen) {
        edit(undoText, [&](PropertyTree &tree) {
            if (stepHolder(tree, list)) {
                setTemplateOfType(tree, list, type, withKeptValues(example, chosen),
                                  rowsForExample(type, example, chosen));
            }
        });
    };
    if (!values.empty())
        return askForKeptValues(m_pane, values, apply);
    apply(values);
    warnOfPatientData();
}

void TemplateCommands::chooseFhirResource()
{
    askForFhirResource(m_pane, tr("The resource that this transformer writes:"),
                       [this](const QString &name) {
                           edit(tr("Load %1 as the template").arg(name),
                                [&](PropertyTree &tree) { setFhirResource(tree, m_list, name); });
                           if (name == u"Bundle") // Queued, so that the first dialog has closed.
                               QTimer::singleShot(0, this, &TemplateCommands::addBundleEntry);
                       });
}

void TemplateCommands::addBundleEntry()
{
    askForFhirResource(
        m_pane, tr("A resource in the entries of the Bundle:"), [this](const QString &name) {
            const QByteArray bundle = content();
            edit(tr("Add %1 to the Bundle").arg(name),
                 [&](PropertyTree &tree) { addBundleResource(tree, m_list, bundle, name); });
        });
}

const TransformerConfig *TemplateCommands::transformer() const
{
    const ConnectorConfig *connector = m_document.channel().connector(m_list.connector);
    if (!connector)
        return nullptr;
    if (m_list.part != StepPart::ResponseTransformer)
        return &connector->transformer;
    return connector->responseTransformer ? &*connector->responseTransformer : nullptr;
}

QByteArray TemplateCommands::content() const
{
    const TransformerConfig *config = transformer();
    return !config                        ? QByteArray()
        : m_side == TemplateSide::Inbound ? config->inboundTemplate
                                          : config->outboundTemplate;
}

const DataTypeConfig &TemplateCommands::dataType() const
{
    return m_side == TemplateSide::Inbound ? transformer()->inbound : transformer()->outbound;
}

void TemplateCommands::edit(const QString &undoText, const ChannelDocument::Change &change,
                            const QString &mergeKey)
{
    m_notice.dismiss();
    // Their saved code could not follow another data type or template.
    if (m_side == TemplateSide::Outbound
        && mapping::hasOutdatedRows(tableOf(m_document.tree(), m_list).rows)) {
        m_notice.show(MessageBar::Kind::Error, {}, tr("Update the table before you change it."));
        return;
    }
    if (mergeKey.isEmpty()) {
        m_document.flush();
        m_document.endMerging();
    }
    // Changing a template or a data type cannot make the channel unreadable.
    const Result<void> done = m_document.edit(undoText, change, mergeKey);
    MILLRACE_CHECK(done.ok());
}

void TemplateCommands::take(const QByteArray &content, const QString &undoText,
                            const QString &mergeKey)
{
    const auto change = [&](PropertyTree &tree) {
        if (m_side == TemplateSide::Inbound)
            return setMessageTemplate(tree, m_list, m_side, content);
        // While it is typed, the template may be malformed, or lack an item that has been cut.
        if (const PropertyTree &now = *transformerElement(tree, m_list);
            mergeKey.isEmpty() || now != m_afterTyping)
            m_beforeTyping = now;
        setOutboundTemplate(tree, m_list, content, m_beforeTyping);
    };
    edit(undoText, change, mergeKey);
    if (m_side == TemplateSide::Inbound)
        Q_EMIT inboundEdited();
    else if (const PropertyTree *now = stepHolder(m_document.tree(), m_list))
        m_afterTyping = mergeKey.isEmpty() ? PropertyTree() : *now;
}

void TemplateCommands::takeStored(MessageId messageId)
{
    whenReady(this, m_previews.services().messages.loadMessage(m_document.id(), messageId),
              [this, messageId, list = m_list](const Result<Message> &message) {
                  if (list != m_list)
                      return; // The user has switched to another template.
                  const QByteArray bytes = message ? contentFor(*message, m_list, m_side)
                                                   : QByteArray();
                  if (bytes.isEmpty()) {
                      m_notice.show(MessageBar::Kind::Error,
                                    tr("Message %1 could not be loaded.").arg(messageId),
                                    message ? tr("The connector did not receive the message, or "
                                                 "its content was not stored.")
                                            : message.error().message);
                      return;
                  }
                  askBeforeTaking(bytes, tr("Load message %1 as the template").arg(messageId));
              });
}

void TemplateCommands::takeSample()
{
    const QString undoText = tr("Save the sample as the inbound template");
    const bool isFromStored = m_previews.session(m_document.id()).sample().message.messageId > 0;
    if (isFromStored)
        askBeforeTaking(m_previewed, undoText);
    else
        takeMessage(m_previewed, undoText);
}

void TemplateCommands::askBeforeTaking(const QByteArray &stored, const QString &undoText)
{
    const auto taking = [this, undoText, list = m_list](const QByteArray &content) {
        return [this, undoText, list, content] {
            if (list == m_list)
                takeMessage(content, undoText);
        };
    };
    whenReady(
        this, m_previews.services().tests.deidentify({{.input = stored}}),
        [this, stored, taking](const Result<Deidentified> &result) {
            OpenQuestion question{u"patientDataQuestion"_s,
                                  tr("Use a stored message as the template?"),
                                  tr("The template is saved with the channel, so exports and git "
                                     "get its patient data."),
                                  {{u"keepPatientData"_s, tr("Use it as it is"), taking(stored)}}};
            if (result) {
                question.answers.insert(
                    question.answers.begin(),
                    {u"deidentify"_s, tr("De-identify it"), taking(result->draft.test.input)});
            }
            askOpenQuestion(m_pane, question);
        });
}

void TemplateCommands::takeMessage(const QByteArray &content, const QString &undoText)
{
    if (m_side == TemplateSide::Outbound)
        return takeExample(content, dataType().name, undoText);
    take(content, undoText);
    warnOfPatientData();
}

void TemplateCommands::warnOfPatientData()
{
    m_notice.show(MessageBar::Kind::Warning, {},
                  tr("The template is saved and exported with the channel. Remove any patient "
                     "data from it."));
}

// Only for a template, because a sample follows from the data types before it.
void TemplateCommands::offerOtherDataType(MessageBar &bar)
{
    const QString name =
        authoring::guessSampleFormat(content()).value_or(authoring::SampleFormat()).dataType;
    const auto type = std::ranges::find(authoring::dataTypes(), name, &DataTypeDescription::name);
    if (type == authoring::dataTypes().end() || name == dataType().name
        || !mayChooseDataType(m_document.tree(), m_list, m_side, name))
        return;
    const auto change = [this, type] {
        edit(tr("Change data type"),
             [&](PropertyTree &tree) { setTransformerDataType(tree, m_list, m_side, *type); });
    };
    bar.ask(tr("The template is not %1.").arg(dataTypeLabel(dataType().name)), {},
            {{tr("Change to %1").arg(dataTypeLabel(name)), change}});
}

QByteArray TemplateCommands::contentFor(const Message &message, const StepList &list,
                                        TemplateSide side)
{
    const auto at = [&](MetaDataId id) {
        const auto found = std::find_if(
            message.connectorMessages.begin(), message.connectorMessages.end(),
            [&](const ConnectorMessage &one) { return one.metaDataId == id; });
        return found == message.connectorMessages.end() ? nullptr : &*found;
    };

    const auto first = [](std::initializer_list<const std::optional<Content> *> contents) {
        for (const auto *content : contents) {
            if (content->has_value())
                return (*content)->data;
        }
        return QByteArray();
    };

    const ConnectorMessage *own = at(list.connector);
    const ConnectorMessage *source = at(sourceMetaDataId);
    if (!own)
        return {};
    if (list.part == StepPart::ResponseTransformer) {
        if (side == TemplateSide::Outbound)
            return own->processedResponse ? own->processedResponse->message : QByteArray();
        return own->response ? own->response->message : QByteArray();
    }
    if (side == TemplateSide::Outbound)
        return first({&own->encoded});

    // A destination's input is the source's Encoded content.
    return own->isSource() || !source ? first({&own->processedRaw, &own->raw})
                                      : first({&own->raw, &source->encoded});
}

} // namespace millrace::ui

#include "moc_template_commands.cpp"
