// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_example.h"

#include "engine/authoring/as4_example.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/diff/deploy_review.h"
#include "ui/common/widgets/message_bar.h"

#include <QDateTime>
#include <QDir>

#include <algorithm>

namespace millrace::ui {

namespace example = authoring::as4_example;

As4Example::As4Example(const EngineServices &services, MessageBar &bar, QObject *parent)
    : QObject(parent), m_services(services), m_bar(bar)
{}

QString As4Example::folder() const
{
    return QDir(m_services.dataDir).filePath(u"out/as4"_s);
}

template<typename T>
void As4Example::proceedAfter(const QFuture<Result<T>> &step)
{
    whenReady(this, step, [this](const Result<T> &result) {
        if (result)
            proceed();
        else
            fail(result.error().message);
    });
}

void As4Example::proceed()
{
    m_steps.pop_front();
    const std::function<void()> step = m_steps.front(); // It may clear the list.
    step();
}

void As4Example::fail(const QString &reason)
{
    m_steps.clear();
    showFailure(reason);
}

void As4Example::showFailure(const QString &reason)
{
    m_bar.show(MessageBar::Kind::Error, tr("The AS4 example could not be started."), reason);
}

void As4Example::open()
{
    if (!m_steps.empty())
        return;
    const QString outbox = folder() + u"/outbox"_s;
    const QString inbox = folder() + u"/inbox"_s;
    m_bar.announce(MessageBar::Kind::Info, tr("Starting the AS4 example…"));

    m_steps.emplace_back();
    for (const QString &path : {outbox, inbox})
        m_steps.push_back([this, path] { proceedAfter(m_services.channels.createFolder(path)); });
    const std::vector<CertificateInfo> certificates = m_services.configuration.certificates();
    for (const QString &alias : {example::hospital, example::archive}) {
        if (std::ranges::count(certificates, alias, &CertificateInfo::alias) == 0)
            m_steps.push_back([this, alias] {
                proceedAfter(
                    m_services.configuration.createCertificate(alias, {alias + u".test"_s}));
            });
    }
    addListener(example::receiverId,
                [inbox](int port) { return example::channelFile(u"receive"_s, port, inbox); });
    addListener(example::receiptsId,
                [](int port) { return example::channelFile(u"receipts"_s, port, {}); });
    m_steps.push_back([this] {
        whenReady(this, m_services.as4.configuration(),
                  [this](const Result<as4::Configuration> &existing) {
                      if (existing)
                          addConfiguration(*existing);
                      else
                          fail(existing.error().message);
                  });
    });
    const bool isNew = !m_services.channels.channelConfig(example::senderId);
    if (isNew)
        m_steps.push_back([this, outbox] {
            proceedAfter(m_services.channels.importXml(example::channelFile(u"send"_s, 0, outbox)));
        });
    m_steps.push_back([this, isNew] {
        m_steps.clear(); // The user can cancel a review, and then nothing follows.
        deploy([this, isNew] {
            Q_EMIT navigationRequested({PageId::As4, {}, TabPlace{AdminTabId::Transfers}});
            m_bar.show(MessageBar::Kind::Good, tr("The AS4 example is running."),
                       tr("A hospital sends files to an archive."));
            Q_EMIT opened();
            if (isNew)
                sendFile();
        });
    });
    proceed();
}

void As4Example::addListener(const ChannelId &id, const std::function<QByteArray(int)> &xml)
{
    if (m_services.channels.channelConfig(id))
        return;
    m_steps.push_back([this, xml] {
        whenReady(
            this, m_services.channels.findFreePort(example::firstPort),
            [this, xml](int port) { proceedAfter(m_services.channels.importXml(xml(port))); });
    });
}

void As4Example::addConfiguration(const as4::Configuration &existing)
{
    const as4::Configuration missing = example::missingConfiguration(
        existing, m_services.channels.channelConfig(example::receiverId),
        m_services.channels.channelConfig(example::receiptsId));
    if (missing.policies.empty() && missing.profiles.empty())
        proceed();
    else
        proceedAfter(m_services.as4.save(missing.policies, missing.profiles, Unconditional()));
}

void As4Example::deploy(const std::function<void()> &next)
{
    const QStringList all{example::senderId, example::receiptsId, example::receiverId};
    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_services.channels.snapshots()) {
        if (all.contains(channel.id) && channel.state == ChannelState::Undeployed)
            ids.push_back(channel.id);
    }
    if (ids.empty())
        return next();
    whenReviewed(
        m_services.deployment, ids, this, [this, ids, next](const QStringList &acceptedQueues) {
            whenReady(this,
                      m_services.deployment.applyToSet(ChannelAction::Deploy, ids, acceptedQueues),
                      [this, next](const std::vector<ChannelFailure> &failures) {
                          // Any steps that are left now belong to a later call of open().
                          if (failures.empty())
                              next();
                          else
                              showFailure(failures.front().error.message);
                      });
        });
}

void As4Example::sendFile()
{
    const QString path = folder()
        + u"/outbox/ecg-%1.csv"_s.arg(QDateTime::currentMSecsSinceEpoch());
    whenReady(this, m_services.channels.createFile(path, example::measurements()),
              [this](const Result<void> &created) {
                  if (!created)
                      m_bar.show(MessageBar::Kind::Error, tr("The file was not sent."),
                                 created.error().message);
              });
}

void As4Example::switchReceiver(ChannelAction action)
{
    whenReviewed(m_services.deployment, {example::receiverId}, this,
                 [this, action](const QStringList &acceptedQueues) {
                     whenReady(
                         this,
                         m_services.deployment.apply(action, example::receiverId, acceptedQueues),
                         [this](const Result<void> &switched) {
                             if (!switched)
                                 m_bar.show(MessageBar::Kind::Error, switched.error().message);
                         });
                 });
}

} // namespace millrace::ui

#include "moc_as4_example.cpp"
