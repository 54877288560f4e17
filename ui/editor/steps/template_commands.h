// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/channel_document.h"
#include "ui/editor/preview/sample_setup.h"

#include <QObject>

class QAction;
class QMenu;

namespace millrace::ui {

class MessageBar;
class Previews;
class SampleMenu;

/// The commands that change the data type and the message template on one side of a transformer.
/// Each is one undoable edit, and reports its errors in a message bar. UI thread only.
class TemplateCommands : public QObject
{
    Q_OBJECT

public:
    /// The references must outlive the commands. `pane` owns them and their dialogs.
    TemplateCommands(TemplateSide side, Previews &previews, ChannelDocument &document,
                     MessageBar &notice, QWidget *pane);

    /// Selects the filter or transformer. A filter uses the inbound side of its transformer.
    void setList(const StepList &list) { m_list = list; }
    /// Sets this side's content in the preview, which may be empty.
    void setPreviewed(const QByteArray &content) { m_previewed = content; }
    const QByteArray &previewed() const { return m_previewed; }
    /// Sets the sample as the source receives it, before a batch splits it. It may be empty.
    void setUnsplitSample(const QByteArray &content) { m_unsplitSample = content; }

    /// Returns null if the connector has been removed.
    const TransformerConfig *transformer() const;
    /// Requires a transformer().
    const DataTypeConfig &dataType() const;
    /// Returns the template.
    QByteArray content() const;
    /// Returns what the side's tree shows: the previewed inbound message, or else the template.
    QByteArray treeContent() const;

    /// Returns the menu with all commands.
    QMenu *menu() const { return m_typeMenu; }
    /// Returns the submenu that chooses a template. It is null on the inbound side.
    SampleMenu *templateMenu() const { return m_menu; }
    /// Returns the checkable command that shows the template as text.
    QAction *showText() const { return m_showText; }

    /// Replaces the template. Edits with the same `mergeKey` are undone together.
    void take(const QByteArray &content, const QString &undoText, const QString &mergeKey = {});
    /// Returns whether the user can choose one message for each row.
    bool maySplitRows() const;
    /// Returns the edit that does so, with the titles in the sample.
    std::function<Result<void>(PropertyTree &)> rowSplitter() const;
    /// Offers the data type of the template in `bar`, if that is not the current one.
    void offerOtherDataType(MessageBar &bar);

    /// Returns the content of `message` that suits the given template, or an empty array if it has
    /// none.
    static QByteArray contentFor(const Message &message, const StepList &list, TemplateSide side);

Q_SIGNALS:
    /// The user wants to see the properties of the data types.
    void dataTypesRequested();
    /// The user has typed or loaded the inbound template.
    void inboundEdited();

private:
    bool hasCsvHeader() const;
    void fillTypeMenu(QMenu *menu);
    void fillTemplateMenu();
    void setDataType(const DataTypeDescription &type, CsvHeader header);
    void addTextTemplates(QAction *before);
    void pasteTemplate();
    void takeExample(const QByteArray &example, const QString &type, const QString &undoText);
    void warnOfPatientData();
    void chooseFhirResource();
    void addBundleEntry();
    void takeStored(MessageId messageId);
    void takeSample();
    void askBeforeTaking(const QByteArray &stored, const QString &undoText);
    void takeMessage(const QByteArray &content, const QString &undoText);
    void edit(const QString &undoText, const ChannelDocument::Change &change,
              const QString &mergeKey = {});

    const TemplateSide m_side;
    Previews &m_previews;
    ChannelDocument &m_document;
    MessageBar &m_notice;
    QWidget *m_pane;
    QMenu *m_typeMenu;
    SampleMenu *m_menu = nullptr;
    QAction *m_showText = nullptr;
    StepList m_list;
    QByteArray m_previewed;
    QByteArray m_unsplitSample;
    // The transformer when the user began to type the template, and after the last key.
    PropertyTree m_beforeTyping;
    PropertyTree m_afterTyping;
};

} // namespace millrace::ui
