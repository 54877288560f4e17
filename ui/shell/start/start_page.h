// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/attention.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/page.h"

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace millrace {
class StorageService;
}

namespace millrace::ui {

class ErrorLine;
class StartChoice;

/// The page "start", shown for an empty workspace. It offers examples, channel templates, import,
/// a server and switching workspaces, and emits a signal for the user's choice. An invalid channel
/// name is reported below its field. UI thread only.
class StartPage : public Page
{
    Q_OBJECT

public:
    /// `channels` and `storage` must outlive this object.
    StartPage(const ChannelList &channels, StorageService &storage, const QString &workspaceFolder,
              QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    /// Hides the form after the channel has been created.
    void closeForm();
    /// Says whether the workspace is held after a restore.
    void showAttention(const Attention &attention);
    QString title() const override;
    QString iconName() const override;

    /// Returns where the Help page has the tutorial.
    static NavigationTarget tutorial();
    /// Sets where the embedded broker listens, if it does.
    void setBrokerUrl(const QString &url);

Q_SIGNALS:
    void shown();
    /// `folder` is for the files that the example writes, or empty if it writes none.
    void exampleRequested(millrace::ui::Example example, const QString &folder);
    void as4ExampleRequested();
    void channelRequested(int templateIndex, const millrace::ui::TemplateValues &values);
    void importRequested();
    void workspaceRequested();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void askForName(int templateIndex);
    QWidget *makeChoices();
    QBoxLayout *makeExampleButtons();
    QString outputFolder() const;
    QWidget *makeNameForm();
    QBoxLayout *makeFacts(StorageService &storage);
    void refresh();
    void create();
    void setNameProblem(const QString &sentence);

    const ChannelList &m_channels;
    QString m_brokerUrl;
    QString m_folder;
    QLabel *m_title = nullptr;
    QLabel *m_lead = nullptr;
    QLabel *m_messages = nullptr;
    QLabel *m_ports = nullptr;
    StartChoice *m_example = nullptr;
    StartChoice *m_template = nullptr;
    QList<QWidget *> m_templateButtons;
    QWidget *m_form = nullptr;
    QLineEdit *m_name = nullptr;
    QPushButton *m_create = nullptr;
    ErrorLine *m_nameProblem = nullptr;
    QLabel *m_formText = nullptr;
    int m_templateIndex = 0;
    TemplateValues m_values;
    QFuture<int> m_port; ///< The suggested listener port, or zero if the template needs none.
};

} // namespace millrace::ui
