// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_element.h"

namespace millrace {

PropertyTree *connectorElement(PropertyTree &document, MetaDataId metaDataId)
{
    if (metaDataId == sourceMetaDataId)
        return document.child("sourceConnector");
    if (PropertyTree *destinations = document.child("destinationConnectors")) {
        for (PropertyTree &destination : destinations->children) {
            if (destination.number("metaDataId", -1) == metaDataId)
                return &destination;
        }
    }
    return nullptr;
}

} // namespace millrace
