// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "tests/support/test_main.h"

namespace tst_as4_configuration {

using namespace millrace;
using namespace millrace::as4;

Configuration valid()
{
    return {{{u"p"_s}},
            {{.name = u"a"_s,
              .policy = u"p"_s,
              .own = {u"us"_s, {}, u"Sender"_s},
              .partner = {u"them"_s, {}, u"Receiver"_s},
              .service = u"urn:s"_s,
              .action = u"Deliver"_s,
              .ownCertificates = {u"own"_s},
              .partnerCertificates = {u"partner"_s},
              .url = u"https://partner.test/as4"_s}}};
}

template<typename T>
QString problem(const Result<T> &result)
{
    return result ? QString() : result.error().message;
}

class As4ConfigurationTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void survivesExportAndImport()
    {
        Configuration c = valid();
        c.policies[0].security = {false, TokenForm::KeyIdentifier, false, Cipher::Aes256Gcm, false};
        c.policies[0].fileSize.maxMessageSize = (qint64(1) << 50) - 1;
        c.policies[0].fileSize.routingProperties.clear();
        c.profiles[0].pullPassword = u"secret"_s;
        c.settings = {true, 5, 6, 7};
        QVERIFY(*configurationFromJson(toJson(c, Passwords::Include)) == c);
        QVERIFY(!toJson(c).contains("secret"));
        QVERIFY(toJson(c).contains("\"SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE\": true"));
        QVERIFY(configurationFromJson("{}", c.settings)->settings == c.settings);
    }

    void importNamesThePath()
    {
        const std::pair<const char *, const char *> cases[] = {
            {R"({"policy": []})", "policy: "},
            {R"({"policies": {}})", "policies: "},
            {R"({"policies": [{}, {"retry": {"cuont": 1}}]})", "policies[1].retry.cuont: "},
            {R"({"policies": [{"retry.count": 1}]})", "policies[0].retry.count: "},
            {R"({"policies": [{"retry": 1}]})", "policies[0].retry: "},
            {R"({"policies": [{"retry": {"count": 1.5}}]})", "policies[0].retry.count: "},
            {R"({"policies": [{"retry": {"count": 1e30}}]})", "policies[0].retry.count: "},
            {R"({"policies": [{"soap": "1.1"}]})", "policies[0].soap: "},
            {R"({"profiles": [{"own": {"certificates": [1]}}]})", "profiles[0].own.certificates: "},
            {R"({"settings": {"spoolQuota": "1"}})", "settings.spoolQuota: "},
        };
        for (const auto &[json, path] : cases)
            QCOMPARE(problem(configurationFromJson(json)).left(int(qstrlen(path))),
                     QString::fromLatin1(path));
    }

    void validationNamesTheSetting()
    {
        QCOMPARE(problem(validate(valid())), QString());
        const std::pair<const char *, void (*)(Policy &, Profile &)> cases[] = {
            {"receipts.reply", [](Policy &p, Profile &) { p.fileSize.splits = true; }},
            {"receipts.level", [](Policy &p, Profile &) { p.receipts.level = ReceiptLevel::Both; }},
            {"fragmentSize", [](Policy &p, Profile &) { p.fileSize.fragmentSize = 65535; }},
            {"channel", [](Policy &p, Profile &) { p.receipts.reply = ReplyPattern::Callback; }},
            {"own.certificates", [](Policy &, Profile &p) { p.ownCertificates.clear(); }},
            {"partner.certificates", [](Policy &, Profile &p) { p.partnerCertificates.clear(); }},
            {"http.url", [](Policy &, Profile &p) { p.url = u"ftp://partner.test"_s; }},
            {"http.proxy", [](Policy &, Profile &p) { p.proxy = u"proxy.test"_s; }},
            {"action", [](Policy &, Profile &p) { p.action = u"a\nb"_s; }},
            {"notificationTarget", [](Policy &, Profile &p) { p.notificationTarget = u"x"_s; }},
            {"pull.user",
             [](Policy &policy, Profile &p) {
                 policy.security.signs = false;
                 p.binding = Binding::Pull;
                 p.channel = u"c"_s;
             }},
        };
        for (const auto &[path, change] : cases) {
            Configuration c = valid();
            change(c.policies[0], c.profiles[0]);
            QVERIFY2(problem(validate(c)).contains(QString::fromLatin1(path) + u": "_s), path);
        }
    }

    void refusesAmbiguousProfiles()
    {
        Configuration c = valid();
        c.profiles[0].channel = u"c"_s;
        c.profiles.push_back(c.profiles[0]);
        c.profiles[1].name = u"b"_s;
        QCOMPARE(problem(validate(c)), QString());
        c.profiles[0].binding = c.profiles[1].binding = Binding::Pull;
        QVERIFY(problem(validate(c)).contains(u"same pull request"));
        c.profiles[1].partnerCertificates = QStringList{u"other"_s};
        QCOMPARE(problem(validate(c)), QString());
        c.profiles[0].direction = c.profiles[1].direction = Direction::Inbound;
        QVERIFY(problem(validate(c)).contains(u"same message"));
        c.profiles[1].action = u"Other"_s;
        QCOMPARE(problem(validate(c)), QString());
    }

    void namesCoverTheLastStates()
    {
        QCOMPARE(nameOf(TransferState::Rejected), u"REJECTED"_s);
        QCOMPARE(nameOf(FragmentState::Received), u"RECEIVED"_s);
    }
};

MILLRACE_TEST(As4ConfigurationTest)

} // namespace tst_as4_configuration

#include "tst_as4_configuration.moc"
