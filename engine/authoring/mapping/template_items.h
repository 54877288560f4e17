// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The items of an outbound template, which rows name by their indexes. Reentrant.

#include "engine/authoring/mapping/table.h"

#include <QHash>

namespace millrace::authoring::mapping {

class TemplateItems
{
public:
    /// Reads the template of `transformer`. One that cannot be read has no items.
    explicit TemplateItems(const PropertyTree &transformer);

    bool isValid() const { return m_isValid; }
    /// Returns the texts of the items of `list`, whose last index does not matter.
    QByteArrayList of(const Path &list) const;
    /// Returns `item` and the rest of its HL7 group, as scripts count them.
    std::vector<Path> leavingWith(const Path &item) const;

private:
    void add(const Path &path, const QByteArray &text);

    bool m_isValid = false;
    QHash<QString, QByteArrayList> m_lists;
    std::vector<std::pair<Path, Path>> m_segments; // Each in its group, and in the message.
};

/// Makes the generated `rows` name the same items of the template as `before` it was edited. The
/// rows of a deleted item get a new one at the end of its list. They have Numbering::Template.
void followTemplateItems(std::vector<Row> &rows, const TemplateItems &before,
                         const TemplateItems &after);

} // namespace millrace::authoring::mapping
