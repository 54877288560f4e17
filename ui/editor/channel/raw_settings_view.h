// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <QTreeWidget>

namespace millrace::ui {

/// Shows the elements of a connector that has no form, read-only and with credentials masked. It
/// accepts any tree. UI thread only.
class RawSettingsView : public QTreeWidget
{
    Q_OBJECT

public:
    explicit RawSettingsView(QWidget *parent = nullptr);

    /// Shows the children of `properties`.
    void setProperties(const PropertyTree &properties);
};

} // namespace millrace::ui
