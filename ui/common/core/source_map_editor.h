// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

#include <QWidget>

class QTableWidget;

namespace millrace::ui {

/// Edits the source map of a message that is about to be sent. Credentials in the map are masked on
/// screen. Nothing can fail. UI thread only.
class SourceMapEditor : public QWidget
{
    Q_OBJECT

public:
    explicit SourceMapEditor(QWidget *parent = nullptr);

    void setSourceMap(const ValueMap &map);
    /// Returns the entries that have a name. A value keeps its type unless it was edited, which
    /// makes it a string. Headers and parameters stay maps, in the form `{name=[value]}`.
    ValueMap sourceMap() const;

Q_SIGNALS:
    void sourceMapChanged();

private:
    int addRow(const QString &name, const QString &value);

    QTableWidget *m_map;
    ValueMap m_loaded; ///< As given to setSourceMap().
};

} // namespace millrace::ui
