// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/api_results.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

bool isApiClass(const QString &className)
{
    static const QRegularExpression names(
        uR"(^com\.mirth\.connect\.(model\.(Channel|DashboardStatus))"
        R"(|server\.controllers\.((Channel|Configuration|Engine)Controller|\w*ControllerFactory))"
        R"(|server\.userutil\.(ContextFactory|DatabaseConnection(Factory)?))$)"
        R"(|^org\.apache\.(logging\.)?log4j\.(Level|Logger|LogManager)$)"_s);
    return className.contains(names);
}

QString classOfApiVariable(const QString &name)
{
    if (name == u"contextFactory")
        return u"com.mirth.connect.server.userutil.ContextFactory"_s;
    return name == u"DatabaseConnectionFactory" ? u"com.mirth.connect.server.userutil."_s + name
                                                : QString();
}

QString apiResultClass(const QString &owner, const QString &method)
{
    // No other class has these, so a connection from a map or a parameter is recognized too.
    if (method == u"executeCachedQuery" || method == u"executeUpdateAndGetGeneratedKeys")
        return u"javax.sql.rowset.CachedRowSet"_s;
    if (method == u"createDatabaseConnection")
        return u"com.mirth.connect.server.userutil.DatabaseConnection"_s;
    if (owner.contains(u".DatabaseConnection") && method.endsWith(u"Connection"))
        return u"java.sql.Connection"_s;
    if (owner.contains(u".log4j.") && method == u"getLogger")
        return u"org.apache.log4j.Logger"_s;

    const QString controllers = u"com.mirth.connect.server.controllers."_s;
    if (!owner.startsWith(controllers))
        return {};
    if (method == u"getInstance")
        return owner;
    if (method == u"getFactory" || method == u"new")
        return controllers + u"ControllerFactory"_s;
    if (method.startsWith(u"create"))
        return controllers + method.sliced(6);
    if (method.contains(u"ChannelBy"))
        return u"com.mirth.connect.model.Channel"_s;
    return method == u"getChannelStatus" ? u"com.mirth.connect.model.DashboardStatus"_s : QString();
}

} // namespace millrace
