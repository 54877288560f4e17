// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/file_references.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

Result<void> refuseFileReferences(const PropertyTree &tree)
{
    for (const auto &[name, file] : tree.attributes) {
        if ((name == fileAttribute || name == mirthSyncFileAttribute) && tree.children.empty()
            && tree.text.trimmed().isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"The content of <%1> is in the file \"%2\", which was not read. Import "
                         "the XML file from the folder that has its scripts"_s.arg(
                             QString::fromUtf8(tree.name), QString::fromUtf8(file))};
        }
    }
    for (const PropertyTree &child : tree.children)
        RETURN_IF_ERROR(refuseFileReferences(child));
    return {};
}

void removeFileReferences(PropertyTree &tree)
{
    if (tree.children.empty() && tree.name.toLower().contains("script")
        && !refuseFileReferences(tree))
        tree.text = "throw new Error('This script was not imported. Import its channel again.');";
    std::erase_if(tree.attributes, [](const auto &attribute) {
        return attribute.first == fileAttribute || attribute.first == mirthSyncFileAttribute;
    });
    std::ranges::for_each(tree.children, removeFileReferences);
}

} // namespace millrace
