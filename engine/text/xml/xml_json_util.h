// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>
#include <QList>

namespace millrace {

/// A static method of OIE's XmlUtil or JsonUtil class. It takes UTF-8 text followed by boolean
/// arguments. toJson() and toXml() fail with ErrorCode::Invalid for input that they cannot convert;
/// the other methods never fail. Thread-safe.
using XmlJsonUtilMethod = Result<QByteArray> (*)(const QByteArray &text, const QList<bool> &flags);

/// Returns the method `name`, such as "XmlUtil.toJson", that takes `flagCount` boolean arguments,
/// or null if there is none. Scripts and templates both call these, so their results are the same.
XmlJsonUtilMethod findXmlJsonUtilMethod(QByteArrayView name, qsizetype flagCount);

} // namespace millrace
