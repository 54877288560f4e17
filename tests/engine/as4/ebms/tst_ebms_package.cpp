// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/package.h"
#include "engine/base/literals.h"
#include "engine/net/certificates.h"
#include "engine/store/spool/spool.h"
#include "engine/text/xml/libxml.h"
#include "tests/support/test_main.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QTemporaryDir>

namespace millrace::as4::tst_ebms_package {

constexpr Timestamp now = 1'800'000'000'000;
constexpr Timestamp minute = 60'000;
constexpr qint64 plenty = 1 << 30;
constexpr int accepted = 0;

using Edit = std::function<void(QByteArray &)>;

QByteArray bytes(const Blob &blob)
{
    return blob.read(plenty).value();
}

QByteArray noise(qsizetype size)
{
    QByteArray data(size, '\0');
    QRandomGenerator random(1);
    std::ranges::generate(data, [&] { return char(random()); });
    return data;
}

// Returns the first range from `start` up to and including `end`.
QByteArray range(const QByteArray &text, const QByteArray &start, const QByteArray &end)
{
    const qsizetype from = text.indexOf(start);
    return text.mid(from, text.indexOf(end, from + start.size()) + end.size() - from);
}

Edit replacing(const QByteArray &before, const QByteArray &after)
{
    return [=](QByteArray &text) { text.replace(before, after); };
}

Edit addingHeader(const QByteArray &block)
{
    return replacing("</S:Header>", block + "</S:Header>");
}

Edit repeating(const QByteArray &start, const QByteArray &end, const Edit &change)
{
    return [=](QByteArray &text) {
        QByteArray copy = range(text, start, end);
        change(copy);
        addingHeader(copy)(text);
    };
}

// Moves a signed header into a wrapper, and puts a changed copy without its ID in its place.
Edit wrapping(const QByteArray &name, const Edit &change)
{
    return [=](QByteArray &text) {
        const QByteArray original = range(text, '<' + name, "</" + name + '>');
        QByteArray forged = QByteArray(original).replace("wsu:Id", "other");
        change(forged);
        text.replace(original, forged + "<wrapper>" + original + "</wrapper>");
    };
}

Edit addingParts(int count, const QByteArray &header = {})
{
    return [=](QByteArray &text) {
        const QByteArray delimiter = range(text, "--", "\r\n");
        for (int i = 0; i < count; ++i) {
            text.insert(text.lastIndexOf(delimiter.trimmed()),
                        delimiter + header + "Content-ID: <x" + QByteArray::number(i)
                            + ">\r\n\r\nx\r\n");
        }
    };
}

Message userMessage(const QByteArray &content = "the content", const QString &type = u"a/b"_s)
{
    return {UserMessage{u"id@test"_s,
                        now + 7,
                        u"earlier@test"_s,
                        u"urn:mpc"_s,
                        {u"from"_s, u"urn:type"_s, u"sender"_s},
                        {u"to"_s, {}, u"receiver"_s},
                        u"agreement"_s,
                        u"pmode"_s,
                        u"service"_s,
                        u"service type"_s,
                        u"action"_s,
                        u"conversation"_s,
                        {{u"name\t\""_s, u" <ü&\r\n😀 "_s, u"type"_s}},
                        {{u"part+%@test"_s, type, {{u"file"_s, u"a.bin"_s}}, Blob(content)}}}};
}

Message fragment()
{
    Message message = userMessage();
    message.fragment = {u"group"_s,
                        2,
                        3,
                        1000,
                        {{u"b"_s, u"text/xml"_s, u"root"_s}},
                        QString(),
                        {{u"application/gzip"_s, 900}}};
    return message;
}

class tst_EbmsPackage : public QObject
{
    Q_OBJECT

    static CertificateBundle certificate(const QString &host)
    {
        return createSelfSignedCertificate({host}, QDateTime::fromMSecsSinceEpoch(now)).value();
    }
    Protection sender(Security security) const { return {security, {m_alice}, {m_bob}}; }
    Protection receiver(Security security) const
    {
        return {security, {m_eve, m_bob}, {m_bob, m_alice}};
    }
    Resources resources(Timestamp time = now) { return {m_spool, time}; }
    Packed packed(const Message &message, const Protection &protection,
                  PayloadCompression compression = PayloadCompression::None)
    {
        return pack(message, protection, compression, resources()).value();
    }
    static Package edited(const Packed &packed, const Edit &edit)
    {
        QByteArray body = bytes(packed.package.body);
        edit(body);
        return {packed.package.contentType, Blob(body)};
    }
    Result<Message, Fault> receive(const Package &package, const Protection &protection,
                                   Timestamp time = now, qint64 maxBytes = plenty)
    {
        const auto incoming = Incoming::parse(package, resources(time));
        if (!incoming)
            return incoming.error();
        const auto verified = (*incoming)->verify(protection);
        const Result<Message, Fault> message = (*incoming)->unpack(maxBytes);
        return verified || message ? message : verified.error();
    }
    static int codeOf(const Result<Message, Fault> &result)
    {
        return result ? accepted : int(result.error().ebms);
    }
    static QByteArray contentOf(const Result<Message, Fault> &result)
    {
        return result ? bytes(result->user->payloads.at(0).content)
                      : result.error().message.toUtf8();
    }

    static constexpr Security plain{.signs = false, .encrypts = false};
    static constexpr Security signedOnly{.encrypts = false};
    const CertificateBundle m_alice = certificate(u"alice"_s);
    const CertificateBundle m_bob = certificate(u"bob"_s);
    const CertificateBundle m_eve = certificate(u"eve"_s);
    QTemporaryDir m_folder;
    Spool m_spool{m_folder.path(), SecretKey::generate()};

private Q_SLOTS:
    void leavesTheEntityLoaderAlone()
    {
        libxml::initialize();
        const xmlExternalEntityLoader loader = xmlGetExternalEntityLoader();
        packed(userMessage(), sender({}));
        QVERIFY(xmlGetExternalEntityLoader() == loader);
    }

    void envelopesKeepEveryField()
    {
        const PullRequest pull{u"mpc"_s,
                               u"ref"_s,
                               u"talk"_s,
                               u"deal"_s,
                               u"service"_s,
                               u"action"_s,
                               {u"from"_s},
                               {u"to"_s, u"type"_s, u"role"_s},
                               {{u"a"_s, {}}},
                               u"group"_s,
                               4};
        const Receipt receipt{{{u"#a"_s,
                                "\1\2",
                                u"urn:digest"_s,
                                {u"http://www.w3.org/2001/10/xml-exc-c14n#"_s},
                                u"S eb"_s}}};
        const ErrorReport warning = ErrorReport::of(EbmsCode::EmptyMessagePartitionChannel,
                                                    u"no\1ne"_s, u"ref"_s);
        QCOMPARE(warning.text(), u"EBMS:0006 EmptyMessagePartitionChannel: no?ne"_s);
        Message unnumbered = userMessage();
        unnumbered.fragment = {u"group"_s};
        for (const Message &message :
             {fragment(), unnumbered, Message{.signal = {{u"1"_s, now, {}, pull}}},
              Message{.signal = {{u"2"_s, now, {}, PullRequest()}}},
              Message{.signal = {{u"3"_s, now, u"ref"_s, {}, receipt, {warning}}}}}) {
            const QByteArray envelope = writeEnvelope(message).value();
            QCOMPARE(writeEnvelope(readEnvelope(envelope).value()).value(), envelope);
        }
        const Message read = readEnvelope(writeEnvelope(fragment()).value()).value();
        QCOMPARE(read.user->properties, fragment().user->properties);
        QCOMPARE(read.user->timestamp, now + 7);
        QCOMPARE(read.user->payloads.at(0).contentId, u"part+%@test"_s);
        QCOMPARE(read.fragment->mime, fragment().fragment->mime);
    }

    void refusesToPackBadValues()
    {
        const auto problem = [&](const std::function<void(UserMessage &)> &change) {
            Message message = userMessage();
            change(*message.user);
            const Result<Packed> result = pack(message, {}, PayloadCompression::None, resources());
            return result ? QString() : result.error().message;
        };
        QVERIFY(problem([](auto &user) { user.action = u"\1"_s; }).contains("eb:Action"_L1));
        QVERIFY(problem([](auto &user) { user.id.fill(u'a', 256); }).contains("255"_L1));
        QVERIFY(problem([](auto &user) {
                    user.payloads[0].mimeType += "\r\nA: b"_L1;
                }).contains("MIME type"_L1));
        QVERIFY(problem([](auto &user) {
                    user.payloads.push_back(user.payloads[0]);
                }).contains("unique"_L1));
    }

    void roundTrips()
    {
        const QByteArray content = noise(600'000) + "\r\n--\r";
        int round = 0;
        for (const TokenForm token : {TokenForm::BinaryToken, TokenForm::PkiPath,
                                      TokenForm::IssuerSerial, TokenForm::KeyIdentifier}) {
            const Security security{.token = token, .cipher = Cipher(round % 2)};
            const auto compression = PayloadCompression(round++ / 2);
            const Packed sent = packed(userMessage(content), sender(security), compression);
            QVERIFY(!bytes(sent.package.body).contains(content.first(32)));
            const Result<Message, Fault> got = receive(sent.package, receiver({}));
            QCOMPARE(contentOf(got), content);
            QCOMPARE(writeEnvelope(*got).value(), writeEnvelope(userMessage()).value());

            const auto incoming = Incoming::parse(sent.package, resources()).value();
            QVERIFY(!incoming->verify(sender({})));
            const std::vector<Reference> verified = incoming->verify(receiver({}))->references;
            const Packed again = packed(userMessage(content), sender(security), compression);
            QCOMPARE(verified.size(), size_t(3));
            QVERIFY(std::ranges::equal(verified, again.references, {}, &Reference::digest,
                                       &Reference::digest));
        }
        QCOMPARE(contentOf(receive(packed(userMessage({}), sender({})).package, receiver({}))), "");
    }

    void encryptedPackagesCanBeReadInSlices()
    {
        const Packed sent = packed(userMessage(noise(1000)), sender({}));
        const Blob &body = sent.package.body;
        QByteArray joined;
        for (qint64 offset = body.size() / 7 * 7; offset >= 0; offset -= 7)
            joined.prepend(bytes(body.mid(offset, 7)));
        QCOMPARE(joined, bytes(body));
        const QByteArray type = contentTypeOf(mimeHeaderOf(sent.package.contentType));
        QCOMPARE(contentOf(receive({type, Blob(joined)}, receiver({}))), noise(1000));
    }

    void findsBoundariesAcrossPieces()
    {
        const Packed sent = packed(userMessage(), {});
        Blob scattered;
        for (const char c : bytes(sent.package.body))
            scattered += Blob(QByteArray(1, c));
        QCOMPARE(contentOf(receive({sent.package.contentType, scattered}, {})), "the content");
    }

    void canonicalizesAttachments_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QByteArray>("canonical");
        QTest::newRow("text") << "text/plain" << "a\rb\nc\r\n"_ba << "a\r\nb\r\nc\r\n"_ba;
        QTest::newRow("XML") << "application/fhir+xml"
                             << "<?xml version='1.0'?><a c='1' b='2'><!--x--></a>"_ba
                             << R"(<a b="2" c="1"></a>)"_ba;
        QTest::newRow("malformed XML") << "text/xml" << "<a>\n"_ba << "<a>\n"_ba;
    }
    void canonicalizesAttachments()
    {
        QFETCH(QString, type);
        QFETCH(QByteArray, content);
        QFETCH(QByteArray, canonical);
        const Packed sent = packed(userMessage(content, type), sender({}));
        QCOMPARE(sent.references.back().digest,
                 QCryptographicHash::hash(canonical, QCryptographicHash::Sha256));
        const Result<Message, Fault> got = receive(sent.package, receiver({}));
        QCOMPARE(contentOf(got), content);
        QCOMPARE(got->user->payloads[0].mimeType, type);
    }

    void refusesAttacks_data()
    {
        QTest::addColumn<Edit>("edit");
        QTest::addColumn<int>("code");
        const auto row = [](const char *name, const Edit &edit, EbmsCode code) {
            QTest::newRow(name) << edit << int(code);
        };
        using enum EbmsCode;
        row("harmless header", addingHeader("<a/>"), EbmsCode(accepted));
        row("header", replacing(">action<", ">other<"), FailedAuthentication);
        row("fragment number", replacing("Num>2<", "Num>1<"), FailedAuthentication);
        row("content", replacing("the content", "the Content"), FailedAuthentication);
        row("body", replacing("</S:Body>", " </S:Body>"), FailedAuthentication);
        row("signed info", replacing("#body", "#fragment"), FailedAuthentication);
        row("external reference", replacing("#body", "file:///etc/passwd"), FailedAuthentication);
        row("wrapped Messaging", wrapping("eb:Messaging", replacing(">action<", ">other<")),
            FailedAuthentication);
        row("wrapped fragment", wrapping("mf:MessageFragment", replacing(">2<", ">1<")),
            FailedAuthentication);
        row("hidden fragment", wrapping("mf:MessageFragment", &QByteArray::clear),
            FailedAuthentication);
        row("duplicate ID", addingHeader("<a Id='body'/>"), InvalidHeader);
        const Edit withoutIds = replacing("wsu:Id", "other");
        row("two Messaging", repeating("<eb:Messaging", "</eb:Messaging>", withoutIds),
            InvalidHeader);
        row("two Security", repeating("<wsse:Security", "</wsse:Security>", withoutIds),
            InvalidHeader);
        row("two fragments", repeating("<mf:MessageFragment", "</mf:MessageFragment>", withoutIds),
            BadFragmentStructure);
        row("two bodies", replacing("</S:Body>", "</S:Body><S:Body/>"), InvalidHeader);
        row("SHA-1", replacing("2001/04/xmldsig-more#rsa-sha256", "2000/09/xmldsig#rsa-sha1"),
            PolicyNoncompliance);
        row("unknown header", addingHeader("<a S:mustUnderstand='1'/>"), FeatureNotSupported);
        row("DTD", replacing("<S:Envelope", "<!DOCTYPE a [<!ENTITY b 'c'>]><S:Envelope"),
            InvalidHeader);
        row("XXE",
            replacing("<S:Envelope",
                      "<!DOCTYPE a [<!ENTITY % b SYSTEM '/etc/passwd'>%b;]><S:Envelope"),
            InvalidHeader);
        row("large envelope", addingHeader(QByteArray(1 << 20, ' ')), InvalidHeader);
        row("many elements", addingHeader("<a/>"_ba.repeated(50'000)), InvalidHeader);
        row("deep elements", addingHeader("<a>"_ba.repeated(200) + "</a>"_ba.repeated(200)),
            InvalidHeader);
        row("huge canonical form",
            addingHeader("<a xmlns:p='urn:" + QByteArray(100'000, 'u') + "'>"
                         + "<p:a/>"_ba.repeated(1000) + "</a>"),
            InvalidHeader);
        row("many prefixes",
            replacing("</ds:CanonicalizationMethod>",
                      "<InclusiveNamespaces xmlns='http://www.w3.org/2001/10/xml-exc-c14n#' "
                      "PrefixList='"
                          + "a "_ba.repeated(20) + "'/></ds:CanonicalizationMethod>"),
            PolicyNoncompliance);
        row("long ID", replacing("id@test", QByteArray(256, 'a')), InvalidHeader);
        row("long group", replacing(">group<", '>' + QByteArray(256, 'a') + '<'),
            BadFragmentStructure);
        row("no number", replacing("Num>2<", "Num>two<"), BadFragmentStructure);
        row("fragment body", replacing("</S:Body>", "<a/></S:Body>"), BadFragmentStructure);
        row("extra part", addingParts(1), BadFragmentStructure);
        row("many parts", addingParts(300), MimeInconsistency);
        row("long part header", addingParts(1, "A: " + QByteArray(20'000, 'a') + "\r\n"),
            MimeInconsistency);
        row("truncated", [](QByteArray &text) { text.chop(10); }, MimeInconsistency);
    }
    void refusesAttacks()
    {
        QFETCH(Edit, edit);
        QFETCH(int, code);
        const Package package = edited(packed(fragment(), sender(signedOnly)), edit);
        QCOMPARE(codeOf(receive(package, receiver(signedOnly))), code);
    }

    void refusesAnUnsignedTypeThatHidesChanges()
    {
        const Package package = edited(
            packed(userMessage("a\r\nb"), sender(signedOnly)), [](QByteArray &text) {
                text.replace("Type: a/b", "Type: text/plain").replace("a\r\nb", "a\nb");
            });
        QCOMPARE(codeOf(receive(package, receiver(signedOnly))), 101);
    }

    void refusesMissingAndExtraPayloads()
    {
        const Packed sent = packed(userMessage(), {});
        QCOMPARE(codeOf(receive(edited(sent, addingParts(1)), {})), 7);
        for (const QByteArray &href : {"cid:missing"_ba, "http://localhost/"_ba, "#body"_ba}) {
            const QByteArray info = "<eb:PayloadInfo><eb:PartInfo href='" + href + "'/>";
            QCOMPARE(codeOf(receive(edited(sent, replacing("<eb:PayloadInfo>", info)), {})), 11);
        }
    }

    void enforcesThePolicy()
    {
        const auto outcome = [&](const Protection &from, const Protection &to, Timestamp time) {
            return codeOf(receive(packed(userMessage(), from).package, to, time));
        };
        QCOMPARE(outcome(sender({.signs = false}), receiver({}), now), 103);
        QCOMPARE(outcome(sender(signedOnly), receiver({}), now), 103);
        QCOMPARE(outcome(sender({}), receiver(plain), now), accepted);
        QCOMPARE(outcome({{}, {m_eve}, {m_bob}}, receiver({}), now), 101);
        QCOMPARE(outcome({{}, {m_eve}, {m_bob}}, receiver(plain), now), 101);
        const CertificateBundle impostor{m_alice.certificates, m_eve.privateKey};
        QCOMPARE(outcome({{}, {impostor}, {m_bob}}, receiver({}), now), 101);
        QCOMPARE(outcome({{}, {m_alice}, {m_alice}}, receiver({}), now), 102);
        QCOMPARE(outcome(sender({}), receiver({}), now + minute * 60 * 24 * 400), 101);
        const Message signal{.signal = {{u"1"_s, now, {}, PullRequest()}}};
        QCOMPARE(codeOf(receive(packed(signal, sender({})).package, receiver({}))), accepted);
    }

    void refusesBadEncryption()
    {
        const Packed sent = packed(userMessage(), sender({.signs = false}));
        const auto outcome = [&](const Edit &edit) {
            return codeOf(receive(edited(sent, edit), receiver(plain)));
        };
        const QByteArray ciphertext = bytes(sent.parts.at(0).second);
        QByteArray flipped = ciphertext;
        flipped[14] = char(flipped[14] ^ 1);
        QCOMPARE(outcome(replacing(ciphertext, flipped)), 102);
        QCOMPARE(outcome(replacing(ciphertext, "short")), 102);
        QCOMPARE(outcome(replacing("<xenc:CipherValue>", "<xenc:CipherValue>AAAA")), 102);
        QCOMPARE(outcome(replacing("Reference URI=\"cid:", "Reference URI=\"file:")), 102);
        QCOMPARE(outcome(replacing("aes128-gcm", "aes128-cbc")), 103);
        QCOMPARE(outcome(replacing("rsa-oaep", "rsa-1_5")), 103);
    }

    void checksUsernameTokensAndTimestamps()
    {
        const Protection user{.user = u"user"_s, .password = u"secret"_s};
        const Packed sent = packed(userMessage(), user);
        QVERIFY(!sent.envelope.contains("secret"));
        QCOMPARE(codeOf(receive(sent.package, user)), accepted);
        QCOMPARE(codeOf(receive(sent.package, user, now + 6 * minute)), 101);
        QCOMPARE(codeOf(receive(sent.package, {.user = user.user, .password = u"x"_s})), 101);
        QCOMPARE(codeOf(receive(sent.package, {.user = u"x"_s, .password = user.password})), 101);
        QCOMPARE(codeOf(receive(packed(userMessage(), {}).package, user)), 101);
        const Edit asText = replacing(range(sent.envelope, "<wsse:Password", "</wsse:Password>"),
                                      "<wsse:Password>secret</wsse:Password>");
        QCOMPARE(codeOf(receive(edited(sent, asText), user)), accepted);

        const Package stamped = edited(
            packed(userMessage(), sender({})),
            replacing("</wsse:Security>",
                      "<wsu:Timestamp><wsu:Created>2027-01-15T09:00:00+01:00</wsu:Created>"
                      "</wsu:Timestamp></wsse:Security>"));
        QCOMPARE(codeOf(receive(stamped, receiver({}), now + 5 * minute)), accepted);
        QCOMPARE(codeOf(receive(stamped, receiver({}), now + 5 * minute + 1)), 101);
    }

    void readsOtherForms()
    {
        const Package encoded = edited(
            packed(userMessage(), sender(signedOnly)), [](QByteArray &text) {
                text.replace("binary\r\nContent-ID: <part", "Base64\r\ncontent-id:\r\n <part");
                text.replace("the content", "dGhlIGNv\r\nbnRlbnQ=").prepend("preamble\r\n");
            });
        QCOMPARE(contentOf(receive(encoded, receiver(signedOnly))), "the content");

        Message inBody = userMessage();
        inBody.user->payloads[0].contentId.clear();
        const Package bare{"application/soap+xml",
                           Blob(writeEnvelope(inBody)->replace("</S:Body>", "<a>b</a></S:Body>"))};
        QVERIFY(contentOf(receive(bare, {})).contains("<a>b</a>"));
        QCOMPARE(codeOf(receive(bare, {{.signs = false}})), 103);

        const Result<Message, Fault> fault = readEnvelope(
            "<Envelope xmlns='http://www.w3.org/2003/05/soap-envelope'><Body><Fault><Code><Value>"
            "Receiver</Value></Code><Reason><Text>down</Text></Reason></Fault></Body></Envelope>");
        QCOMPARE(fault->signal->errors.at(0).text(),
                 u"EBMS:0004 Other: SOAP fault Receiver: down"_s);
    }

    void limitsDecompression()
    {
        constexpr qint64 size = 3 << 20;
        const Package bomb =
            packed(userMessage(QByteArray(size, '\0')), {}, PayloadCompression::Gzip).package;
        QVERIFY(bomb.body.size() < size / 100);
        QCOMPARE(codeOf(receive(bomb, {}, now, size - 1)), 303);
        QCOMPARE(codeOf(receive(bomb, {}, now, size)), accepted);
    }

    void gzipRoundTrips()
    {
        const QByteArray mixed = noise(1 << 20) + QByteArray(1 << 20, 'a') + noise(50'000);
        for (const QByteArray &content : {QByteArray(), mixed}) {
            const Blob zipped = gzip(Blob(content), resources()).value();
            QVERIFY(zipped.size() < 1'200'000);
            Blob twice = zipped;
            twice += zipped;
            QCOMPARE(bytes(gunzip(twice, plenty, resources()).value()), content + content);
            QVERIFY(!gunzip(zipped.mid(0, zipped.size() - 1), plenty, resources()));
        }
    }

    void contentTypesCannotBeInjected()
    {
        const QByteArray type = contentTypeOf({u"a\"; start=\"b\r\nX: y"_s, u"\r\n"_s, u"c\\"_s});
        QVERIFY(!type.contains('\n'));
        QCOMPARE(mimeHeaderOf(type).boundary, u"a\"; start=\"bX: y"_s);
        QCOMPARE(mimeHeaderOf(type).start, u"c\\"_s);
        QCOMPARE(mimeHeaderOf({}).boundary, QString());
    }
};

MILLRACE_TEST(tst_EbmsPackage)

} // namespace millrace::as4::tst_ebms_package

#include "tst_ebms_package.moc"
