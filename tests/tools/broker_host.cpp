// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the embedded broker without the rest of the engine. Prints its port, and stops at the end of
// the standard input.

#include "engine/base/literals.h"
#include "engine/broker/administration.h"
#include "engine/broker/server/server.h"
#include "engine/net/key_store.h"
#include "engine/store/sql_message_store.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>

#include <csignal>
#include <cstdio>
#include <future>

using namespace millrace;
using namespace millrace::broker;

namespace {

Result<ListenOptions> listenOptions(const QCommandLineParser &parser)
{
    ListenOptions options{parser.value(u"host"_s)};
    if (parser.isSet(u"login"_s)) {
        options.authenticate = [login = parser.value(u"login"_s)](const QString &user,
                                                                  const QString &password) {
            return login == user + u':' + password;
        };
    }
    if (!parser.isSet(u"certificate"_s))
        return options;
    QFile file(parser.value(u"certificate"_s));
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    const Result<CertificateBundle> identity = parseKeyStore(file.readAll(), {});
    const Result<SharedTls> tls = identity ? TlsContext::create({*identity}, TlsRole::Server)
                                           : identity.error();
    if (!tls)
        return tls.error();
    options.tls = *tls;
    return options;
}

// `limit` is "name=count".
Result<void> addLimitedQueue(Server &server, const QString &limit, LimitBehavior behavior)
{
    const auto saved = std::make_shared<std::promise<Result<void>>>();
    std::future<Result<void>> result = saved->get_future();
    server.post([=](Broker &broker) {
        broker.administration().saveDestination(
            {DestinationKind::Queue, limit.section(u'=', 0, 0)},
            {.maxNumMsgs = limit.section(u'=', 1).toLongLong(), .limitBehavior = behavior},
            [saved](const Result<void> &outcome) { saved->set_value(outcome); });
    });
    return result.get();
}

Result<void> serve(const QCommandLineParser &parser)
{
    const auto store = SqlMessageStore::open(
        {QDir(parser.value(u"data-dir"_s)).filePath(u"millrace.db"_s)});
    if (!store)
        return store.error();
    BrokerOptions options{(*store)->database(), (*store)->writers(), (*store)->codec()};
    if (parser.isSet(u"max-message-bytes"_s))
        options.limits.maxMessageBytes = parser.value(u"max-message-bytes"_s).toLongLong();
    options.afterStep = [last = parser.value(u"kill-after-step"_s).toInt()](Step step) {
        if (int(step) == last)
            std::raise(SIGKILL);
    };
    const Result<std::unique_ptr<Server>> server = Server::start(options);
    if (!server)
        return server.error();

    for (const auto &[option, behavior] :
         {std::pair(u"reject-newest"_s, LimitBehavior::RejectNewest),
          std::pair(u"flow-control"_s, LimitBehavior::FlowControl)}) {
        for (const QString &limit : parser.values(option)) {
            if (const Result<void> added = addLimitedQueue(**server, limit, behavior); !added)
                return added;
        }
    }
    const Result<ListenOptions> where = listenOptions(parser);
    const Result<SocketAddress> address = where ? (*server)->listen(*where) : where.error();
    if (!address)
        return address.error();
    std::printf("%d\n", address->port);
    std::fflush(stdout);
    while (std::getchar() != EOF) {
    }
    return {};
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOptions(
        {{u"data-dir"_s, u"the workspace"_s, u"folder"_s},
         {u"host"_s, u"where to listen"_s, u"address"_s, u"127.0.0.1"_s},
         {u"certificate"_s, u"a certificate with its key, to require TLS"_s, u"file"_s},
         {u"login"_s, u"the login to require"_s, u"user:password"_s},
         {u"max-message-bytes"_s, u"the size limit"_s, u"n"_s},
         {u"reject-newest"_s, u"a queue that rejects messages when full"_s, u"name=count"_s},
         {u"flow-control"_s, u"a queue that withholds credit when full"_s, u"name=count"_s},
         {u"kill-after-step"_s, u"the step of a delivery after which to die"_s, u"1-10"_s}});
    parser.process(app);
    if (!parser.isSet(u"data-dir"_s))
        parser.showHelp(2);
    const Result<void> served = serve(parser);
    if (!served)
        std::fprintf(stderr, "broker_host: %s\n", qPrintable(served.error().message));
    return served ? 0 : 1;
}
