// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/shared_code/code_libraries.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;

namespace millrace::ui {

class ChannelList;
class ErrorLine;
class FilterEdit;

/// Edits the name, description and enabled channels of a code template library. Each change is an
/// undo step in CodeLibraries.
///
/// An empty or duplicate name is reported next to the name field. UI thread only.
class CodeLibraryForm : public QWidget
{
    Q_OBJECT

public:
    /// `libraries` and `channels` must outlive the form.
    CodeLibraryForm(CodeLibraries &libraries, const ChannelList &channels,
                    QWidget *parent = nullptr);

    /// Shows the given library. An unknown ID leaves the fields unchanged.
    void setLibrary(const QString &id);
    /// Focuses the name field and selects its text.
    void selectName();

private:
    QWidget *buildFields();
    QWidget *buildChannels();
    void showLibrary();
    void showNameProblem();
    void fillChannels();
    void showChannels(const CodeTemplateLibrary &library);
    void filterChannels();
    void checkShownChannels(Qt::CheckState state);
    void edit(const QString &text, const std::function<void(CodeTemplateLibrary &)> &change,
              const QString &mergeKey = {});

    CodeLibraries &m_libraries;
    const ChannelList &m_channelList;
    QString m_id;
    QLineEdit *m_name = nullptr;
    ErrorLine *m_nameProblem = nullptr;
    QPlainTextEdit *m_description = nullptr;
    QCheckBox *m_newChannels = nullptr;
    QLabel *m_channelsTitle = nullptr;
    FilterEdit *m_filter = nullptr;
    QListWidget *m_channels = nullptr;
    bool m_isShowing = false;
};

} // namespace millrace::ui
