// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Editors that show the settings of files in another form than they are stored in. UI thread only.

#include "ui/common/forms/property_field.h"

class QComboBox;
class QLineEdit;

namespace millrace::ui {

/// Edits "server[:port]/directory" in two lines. An address that is entered as the server is split.
class RemoteFolderField : public PropertyField
{
    Q_OBJECT

public:
    RemoteFolderField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool insertVariable(const QString &text) override;

private:
    QString address() const;
    void showAddress(const QString &text);

    QLineEdit *m_server;
    QLineEdit *m_directory;
    QLineEdit *m_lastEntered;
};

/// Edits the flags for appending to an existing file and for refusing it as one choice.
class ExistingFileField : public PropertyField
{
    Q_OBJECT

public:
    ExistingFileField(const PropertySpec &append, QByteArray errorKey, QWidget *parent);
    std::vector<QByteArray> keys() const override { return {spec().key, m_errorKey}; }
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool isChanged(const PropertyTree &properties) const override;

private:
    enum Choice { Append, Overwrite, Refuse };
    Choice choiceIn(const PropertyTree &properties) const;

    const QByteArray m_errorKey;
    QComboBox *m_box;
    int m_shownRow = -1;
};

} // namespace millrace::ui
