// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/endpoint.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <tuple>

namespace millrace {

std::optional<HostAndPort> HostAndPort::parse(const QString &text)
{
    static const QRegularExpression form(uR"(\A(?:\[([\w:.%]+)\]|([\w.-]+)):(\d+)\z)"_s);
    const QRegularExpressionMatch match = form.match(text);
    const quint16 port = match.captured(3).toUShort();
    if (port == 0)
        return std::nullopt;
    return HostAndPort{match.captured(1) + match.captured(2), port};
}

QString HostAndPort::text() const
{
    const bool needsBrackets = host.contains(u':') && !host.startsWith(u'[');
    return (needsBrackets ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host.toLower(), QString::number(port));
}

bool HostAndPort::isLoopback() const
{
    static const QRegularExpression own(
        uR"(\A(localhost|127(\.\d+){3}|0\.0\.0\.0|\[?::1?\]?)\z)"_s);
    return host.toLower().contains(own);
}

Endpoint Endpoint::ofListener(const HostAndPort &address)
{
    const HostAndPort named{address.host.isEmpty() ? u"0.0.0.0"_s : address.host, address.port};
    return {Kind::Listener, Role::Source, address.port == 0 ? QString() : named.text()};
}

Endpoint Endpoint::ofHost(const HostAndPort &address, Role role)
{
    const bool isKnown = !address.host.isEmpty() && address.port != 0;
    return {Kind::Host, role, isKnown ? address.text() : QString()};
}

Endpoint Endpoint::ofDatabase(const QString &jdbcUrl, Role role)
{
    constexpr auto anyCase = QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression file(
        uR"(\Ajdbc:sqlite:(?:file:(?://(?=/))?)?(?:([^?]*)[/\\])?)"_s);
    if (const QRegularExpressionMatch match = file.match(jdbcUrl); match.hasMatch())
        return ofFolder(match.captured(1), role);

    static const QRegularExpression login(
        uR"((?<=//)[^/;?]*@|(?<=:thin:|:oci:).*(?=@)|\b(password|pwd)=[^,;&)]*)"_s, anyCase);
    static const QRegularExpression options(uR"(([?;]|:\w+=).*)"_s);
    static const QRegularExpression defaultPort(uR"(:(5432|3306|1433)(?=/|\z))"_s);
    static const QRegularExpression naming(
        uR"([:;]((?:database|server|instance)(?:name)?|dsn)=([^;]*))"_s, anyCase);
    QString address = jdbcUrl.trimmed();
    if (address.startsWith(u"jdbc:", Qt::CaseInsensitive))
        address.remove(0, 5);
    address.remove(login).remove(options).remove(defaultPort);
    for (const QRegularExpressionMatch &match : naming.globalMatch(jdbcUrl))
        address += u";%1=%2"_s.arg(match.captured(1), match.captured(2));
    return {Kind::Database, role, address};
}

Endpoint Endpoint::ofFolder(const QString &path, Role role)
{
    QString address = path.trimmed();
    while (address.size() > 1 && (address.endsWith(u'/') || address.endsWith(u'\\')))
        address.chop(1);
    return {Kind::Folder, role, address};
}

bool Endpoint::operator<(const Endpoint &other) const
{
    return std::tie(role, kind, address) < std::tie(other.role, other.kind, other.address);
}

EnvironmentVariable::Origin originOfVariable(const QString &name,
                                             const QMap<QString, QString> &saved,
                                             Isolation isolation)
{
    using enum EnvironmentVariable::Origin;
    const bool isInProcess = !name.contains(QChar())
        && qEnvironmentVariableIsSet(name.toUtf8().constData());
    if (saved.contains(name) && (!isInProcess || isolation == Isolation::Isolated))
        return Workspace;
    return isInProcess ? Process : None;
}

QByteArray sampleReplyOf(const std::vector<DestinationReply> &replies, const ChannelId &channel,
                         MetaDataId destination)
{
    for (const DestinationReply &reply : replies) {
        if (reply.channel == channel && reply.destination == destination)
            return reply.content;
    }
    return {};
}

} // namespace millrace
