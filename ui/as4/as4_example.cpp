// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/as4/as4_example.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/commands/channel_template.h"
#include "ui/review/deploy_review.h"
#include "ui/widgets/message_bar.h"

#include <QDateTime>
#include <QDir>

#include <algorithm>

namespace millrace::ui {

namespace {

const ChannelId exampleSenderId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d07"_s;
const ChannelId exampleReceiptsId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d08"_s;
const ChannelId exampleReceiverId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d09"_s;
// Each is a party ID and the alias of that party's certificate.
const QString exampleHospital = u"example-hospital"_s;
const QString exampleArchive = u"example-archive"_s;
const QString exampleOutboundProfile = u"Example: to archive"_s;
constexpr int firstExamplePort = 8440;
constexpr char listenerPortPath[] = "listenerConnectorProperties/port";

QByteArray exampleFile(const QString &name, int port, const QString &folder)
{
    return fillTemplate({{}, u":/templates/as4_%1.xml"_s.arg(name), {}}, {{}, port, folder});
}

as4::Policy examplePolicy()
{
    as4::Policy policy{u"Example: split and join"_s};
    policy.compressesPayloads = false; // The sample file would shrink to a few fragments.
    policy.receipts.reply = as4::ReplyPattern::Callback;
    policy.receipts.timeoutSeconds = 600;
    policy.retry = {.count = 60, .intervalSeconds = 5, .factor = 1};
    policy.fileSize.splits = true;
    policy.fileSize.fragmentSize = 256 << 10;
    policy.fileSize.securesSource = true;
    return policy;
}

as4::Profile exampleProfile(as4::Direction direction, int partnerPort)
{
    const bool sends = direction == as4::Direction::Outbound;
    const QString partyType = u"urn:example:party"_s;
    const as4::Party hospital{exampleHospital, partyType, u"Sender"_s};
    const as4::Party archive{exampleArchive, partyType, u"Receiver"_s};
    as4::Profile profile{sends ? exampleOutboundProfile : u"Example: from hospital"_s,
                         examplePolicy().name, direction};
    profile.own = sends ? hospital : archive;
    profile.partner = sends ? archive : hospital;
    profile.ownCertificates = QStringList{profile.own.id};
    profile.partnerCertificates = QStringList{profile.partner.id};
    profile.service = u"urn:example:archive"_s;
    profile.action = u"Store"_s;
    profile.channel = sends ? exampleReceiptsId : exampleReceiverId;
    profile.url = u"http://127.0.0.1:%1/as4"_s.arg(partnerPort);
    return profile;
}

QByteArray exampleMeasurements()
{
    QByteArray csv = "sample,lead,microvolts\n";
    for (int sample = 0; csv.size() < (4 << 20); ++sample)
        csv += QByteArray::number(sample) + ",II," + QByteArray::number(sample * 37 % 1000) + '\n';
    return csv;
}

} // namespace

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
    m_bar.show(MessageBar::Kind::Error, tr("The AS4 example could not be started."), reason);
}

void As4Example::open()
{
    if (!m_steps.empty())
        return;
    const QString outbox = folder() + u"/outbox"_s;
    const QString inbox = folder() + u"/inbox"_s;
    m_bar.show(MessageBar::Kind::Info, tr("Starting the AS4 example…"));

    m_steps.emplace_back();
    for (const QString &path : {outbox, inbox})
        m_steps.push_back([this, path] { proceedAfter(m_services.channels.createFolder(path)); });
    const std::vector<CertificateInfo> certificates = m_services.configuration.certificates();
    for (const QString &alias : {exampleHospital, exampleArchive}) {
        if (std::ranges::count(certificates, alias, &CertificateInfo::alias) == 0)
            m_steps.push_back([this, alias] {
                proceedAfter(
                    m_services.configuration.createCertificate(alias, {alias + u".test"_s}));
            });
    }
    addListener(exampleReceiverId,
                [inbox](int port) { return exampleFile(u"receive"_s, port, inbox); });
    addListener(exampleReceiptsId, [](int port) { return exampleFile(u"receipts"_s, port, {}); });
    m_steps.push_back([this] {
        whenReady(this, m_services.as4.configuration(),
                  [this](const Result<as4::Configuration> &existing) {
                      if (existing)
                          addConfiguration(*existing);
                      else
                          fail(existing.error().message);
                  });
    });
    const bool isNew = !m_services.channels.channelConfig(exampleSenderId);
    if (isNew)
        m_steps.push_back([this, outbox] {
            proceedAfter(m_services.channels.importXml(exampleFile(u"send"_s, 0, outbox)));
        });
    m_steps.push_back([this, isNew] {
        m_steps.clear(); // The user can cancel a review, and then nothing follows.
        deploy([this, isNew] {
            Q_EMIT navigationRequested({PageId::As4, {}, TabPlace{AdminTabId::Transfers}});
            showNotice();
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
        whenReady(this, m_services.channels.findFreePort(firstExamplePort), [this, xml](int port) {
            proceedAfter(m_services.channels.importXml(xml(port)));
        });
    });
}

int As4Example::portOf(const ChannelId &id) const
{
    const Result<ChannelConfig> channel = m_services.channels.channelConfig(id);
    const PropertyTree *source = channel ? channel->document.find("sourceConnector/properties")
                                         : nullptr;
    return source ? int(source->number(listenerPortPath, 0)) : 0;
}

void As4Example::addConfiguration(const as4::Configuration &existing)
{
    std::vector<as4::Policy> policies{examplePolicy()};
    std::vector<as4::Profile> profiles{
        exampleProfile(as4::Direction::Outbound, portOf(exampleReceiverId)),
        exampleProfile(as4::Direction::Inbound, portOf(exampleReceiptsId))};
    std::erase_if(policies, [&existing](const as4::Policy &policy) {
        return std::ranges::count(existing.policies, policy.name, &as4::Policy::name) > 0;
    });
    std::erase_if(profiles, [&existing](const as4::Profile &profile) {
        return std::ranges::count(existing.profiles, profile.name, &as4::Profile::name) > 0;
    });
    if (policies.empty() && profiles.empty())
        proceed();
    else
        proceedAfter(m_services.as4.save(policies, profiles));
}

void As4Example::deploy(const std::function<void()> &next)
{
    const QStringList all{exampleSenderId, exampleReceiptsId, exampleReceiverId};
    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_services.channels.snapshots()) {
        if (all.contains(channel.id) && channel.state == ChannelState::Undeployed)
            ids.push_back(channel.id);
    }
    if (ids.empty())
        return next();
    whenReviewed(m_services.deployment, ids, this, [this, ids, next] {
        whenReady(this, m_services.deployment.applyToSet(ChannelAction::Deploy, ids),
                  [this, next](const std::vector<ChannelFailure> &failures) {
                      if (failures.empty())
                          next();
                      else
                          fail(failures.front().error.message);
                  });
    });
}

void As4Example::sendFile()
{
    const QString path = folder()
        + u"/outbox/ecg-%1.csv"_s.arg(QDateTime::currentMSecsSinceEpoch());
    whenReady(this, m_services.channels.createFile(path, exampleMeasurements()),
              [this](const Result<void> &created) {
                  if (!created)
                      m_bar.show(MessageBar::Kind::Error, tr("The file was not sent."),
                                 created.error().message);
              });
}

void As4Example::switchReceiver(ChannelAction action)
{
    whenReviewed(m_services.deployment, {exampleReceiverId}, this, [this, action] {
        whenReady(this, m_services.deployment.apply(action, exampleReceiverId),
                  [this](const Result<void> &switched) {
                      if (switched)
                          showNotice();
                      else
                          m_bar.show(MessageBar::Kind::Error, switched.error().message);
                  });
    });
}

void As4Example::showNotice()
{
    const bool receives = std::ranges::any_of(
        m_services.channels.snapshots(), [](const ChannelSnapshot &channel) {
            return channel.id == exampleReceiverId && channel.state == ChannelState::Started;
        });
    const MessageBar::Link send{tr("Send a file"), [this] { sendFile(); }};
    if (receives)
        m_bar.show(
            MessageBar::Kind::Good, tr("The AS4 example is running."),
            tr("A hospital sends files to an archive."),
            {send, {tr("Stop the archive"), [this] { switchReceiver(ChannelAction::Stop); }}});
    else
        m_bar.show(
            MessageBar::Kind::Info, tr("The archive is stopped."),
            tr("Send a file to watch the retries."),
            {send, {tr("Start the archive"), [this] { switchReceiver(ChannelAction::Start); }}});
}

} // namespace millrace::ui

#include "moc_as4_example.cpp"
