// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Adapts JavaScript expressions to the Iterator that they enter or leave, like OIE's Assign To
/// Iterator. The functions are reentrant and cannot fail.

#include "engine/model/config/property_tree.h"

namespace millrace::ui {

/// Returns `expression` with the index variable of `iterator` after its target and its prefix
/// substitutions, in place of any number: "msg['OBX'][0]['OBX.3']" becomes
/// "msg['OBX'][i]['OBX.3']".
QString withIteratorIndex(const QString &expression, const PropertyTree &iterator);

/// Changes the expressions of `step`, and of the steps in it, for a move from the Iterators
/// `before` to the Iterators `after`, both outermost first. Outside an Iterator, its index becomes
/// 0. Scripts are not changed.
void adaptToIterators(PropertyTree &step, const std::vector<PropertyTree> &before,
                      const std::vector<PropertyTree> &after);

} // namespace millrace::ui
