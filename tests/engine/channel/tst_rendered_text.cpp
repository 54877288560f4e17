// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel/spi/template_text.h"
#include "engine/model/secrets/credentials.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_rendered_text {

using namespace millrace;

// `a` and `b` are in the channel map, and `up` is in the configuration map.
RenderedText traced(const char *text, const char *a, const char *b)
{
    ConnectorMessage message;
    message.channelMap = {{u"a"_s, QString::fromUtf8(a)}, {u"b"_s, QString::fromUtf8(b)}};
    ScriptMaps maps;
    maps.configuration = std::make_shared<const ValueMap>(ValueMap{{u"up"_s, u"../out"_s}});
    return TemplateText(QByteArray(text)).trace({&message, maps}).value();
}

class tst_RenderedText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void dataCannotBecomeSyntax()
    {
        using enum TemplateTarget;
        struct Row
        {
            TemplateTarget target;
            const char *text;
            const char *a;
            const char *b;
            bool isAccepted;
        };
        const Row rows[] = {
            {FileName, "${a}.hl7", "x/y", "", true},
            {FileName, "${a}.hl7", "a..b", "", true},
            {FileName, "${a}.hl7", "../x", "", false},
            {FileName, "${a}.hl7", "\u00a0../x", "", false},
            {FileName, "${a}.hl7", "..\\x", "", false},
            {FileName, "${a}${b}", ".", "./x", false},
            {FileName, "${a}.${b}/x", ".", "", false},
            {FileName, ".$!{none}./x", "", "", false},
            {FileName, "${a}", "x/", "", false},
            {FileName, "../${a}", "x", "", true},
            {FileName, "${up}/${a}", "x", "", true},
            {FileName, "${maps.get('up')}/${a}", "x", "", true},
            {FileName, "${maps.get('up')}/${maps.get('a')}", "../out", "", false},
            {FileName, "${up}/#set($up = $a)${up}", "../x", "", false},
            {FileName, "#set($c = \"x/$a\")${c}", "../../y", "", false},
            {FileName, "#evaluate($a)", "../x", "", false},
            {FileName, "#macro(m $v)${v}#end#m($a)", "../x", "", false},
            {Folder, "${a}/../done", "/in/../x", "", true},
            {Folder, "${a}/${b}", "/out", "..", false},
            {Folder, "${up}/${a}", "..", "", false},
            {Url, "${a}", "https://u:p@lab.test/a/../b?c=d&e", "", true},
            {Url, "${a}${b}", "https://lab.test", "/Patient/1", true},
            {Url, "${a}${b}", "https://lab.test", ".evil.test", false},
            {Url, "http://${a}:${b}/in", "lab.test", "80", true},
            {Url, "http://${a}/in", "lab.test:80", "", true},
            {Url, "http://${a}/in", "", "", false},
            {Url, "http://${a}:${b}@lab.test/", "me", "p%40ss", true},
            {Url, "http://${a}:x@lab.test/", "evil.test/", "", false},
            {Url, "http://${a}.lab.test/", "east", "", true},
            {Url, "http://${a}.lab.test/", "evil.test/", "", false},
            {Url, "http://${a}${b}.lab.test/", "evil.test/", "/", false},
            {Url, "http://lab.test${a}", "@evil.test", "", false},
            {Url, "http://lab.test:80${a}", "80/x", "", false},
            {Url, "http://lab.test/p/${a}", "1/notes", "", true},
            {Url, "http://lab.test/p/${a}", "%2E%2e%2fadmin", "", false},
            {Url, "http://lab.test/p/${a}", "..;/admin", "", false},
            {Url, "http://lab.test/p/${a}/x", "1?", "", false},
            {Url, "http://lab.test/p?id=${a}", "a%26b/..==", "", true},
            {Url, "http://lab.test/p?id=${a}", "1&admin=1", "", false},
            {Url, "http://lab.test/p?id=${a}&x=1", "1#", "", false},
            {Url, "http://lab.test/p?${a}", "id=1&x=2", "", true},
            {Host, "${a}", "::1", "", true},
            {Host, "10.0.0.${a}", "7", "", true},
            {Host, "10.0.0.${a}", "7.evil.test", "", false},
            {Headers, "Bearer ${a}", "abc\r\n", "", true},
            {Headers, "Bearer ${a}", "abc\r\nX: 1", "", false},
            {Port, "${a}", "65536", "", false},
        };
        QStringList wrong;
        for (const Row &row : rows) {
            const RenderedText rendered = traced(row.text, row.a, row.b);
            if (rendered.check(row.target).ok() != row.isAccepted)
                wrong << QString::fromUtf8(row.text) + u" -> "_s + QString::fromUtf8(rendered.text);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void matchesTextWithOtherData()
    {
        const RenderedText rendered = traced("${up}/${UUID}${a}_${b}.hl7", "1", "2");
        QVERIFY(rendered.matches("../out/x_y.hl7"));
        for (const char *other : {"/old/x_y.hl7", "../out/x.hl7", "../out/x_y.txt", ""})
            QVERIFY2(!rendered.matches(other), other);
    }

    void masksUrls()
    {
        const std::pair<QByteArray, QByteArray> rows[] = {
            {"http://h:80/a@b?id=1", "http://h:80/a@b?id=1"},
            {"http://u:p@ss@h/?a=1&api_key=k", "http://********@h/?a=1&api_key=********"},
            {"http://u:p/w#@h/", "http://********@h/"},
            {"http://h/?key=a&sig=b&monkey=c", "http://h/?key=********&sig=********&monkey=c"},
            {"http://h/?signature=a&client-assertion=b",
             "http://h/?signature=********&client-assertion=********"},
            {"jdbc:db2://h/d:password=p;user=u;", "jdbc:db2://h/d:password=********;user=u;"},
            {"jdbc:teradata://h/USER=u,PASSWORD=p", "jdbc:teradata://h/USER=u,PASSWORD=********"},
            {"jdbc:teradata://h/PASSWORD=p,DATABASE=a",
             "jdbc:teradata://h/PASSWORD=********,DATABASE=a"},
            {"jdbc:teradata://h/PASSWORD='p,q',USER=u",
             "jdbc:teradata://h/PASSWORD=********,USER=u"},
            {"u:p@h", "********@h"},
            {"", ""},
        };
        for (const auto &[url, masked] : rows) {
            QCOMPARE(maskedUrl(url), masked);
            QCOMPARE(unmaskedUrl(masked, url), url);
        }
    }
};

MILLRACE_TEST(tst_RenderedText)

} // namespace tst_rendered_text

#include "tst_rendered_text.moc"
