// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/base/result.h"
#include "engine/model/config/connector_type_info.h"

#include <QFuture>
#include <QPointer>
#include <QWidget>

#include <functional>

class QDialog;
class QAbstractButton;

namespace millrace::ui {

class ChannelDocument;
class ColorLabel;
class ErrorLine;

/// Runs a connector action, asks its questions, and shows its result or error below the button.
/// Settings that it fills in become one undo step. Editing the connector cancels the action and
/// clears the result, which would no longer apply.
///
/// UI thread only. The document and the type must outlive it.
class ConnectorActionButton : public QWidget
{
    Q_OBJECT

public:
    /// Starts one run of the action.
    using Run = std::function<QFuture<Result<ActionOutcome>>(const ActionCall &)>;

    ConnectorActionButton(ChannelDocument &document, MetaDataId connector,
                          const ConnectorTypeInfo &type, ConnectorActionInfo action, Run run,
                          QWidget *parent = nullptr);
    ~ConnectorActionButton() override;

    /// Takes the button out of this widget, which then shows only the result. The caller must
    /// delete both together.
    QWidget *takeButton();

Q_SIGNALS:
    /// The action has read messages that the source would receive.
    void samplesFetched(const QByteArrayList &samples);

private:
    void start(const ActionAnswers &answers);
    void finish(const Result<ActionOutcome> &outcome, const ActionAnswers &answers);
    void ask(const ActionQuestion &question, const ActionAnswers &answers);
    void reset();
    void showResult(const Result<QString> &result);
    void syncWithDocument();

    ChannelDocument &m_document;
    const MetaDataId m_connector;
    const ConnectorTypeInfo &m_type;
    const ConnectorActionInfo m_action;
    const Run m_run;
    PropertyTree m_properties; ///< As last seen in the document.
    std::optional<QFuture<Result<ActionOutcome>>> m_running;
    LatestRequest m_latest; ///< Identifies the latest run, so that stale results are dropped.
    QPointer<QDialog> m_dialog;
    QAbstractButton *m_button;
    ColorLabel *m_message;
    ErrorLine *m_error;
};

} // namespace millrace::ui
