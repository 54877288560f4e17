// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the script API table against the runtime and the generated reference page.
#include "engine/base/literals.h"
#include "engine/script/js/js.h"
#include "engine/script/realm/runtime_code.h"
#include "engine/script/script_reference.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/batch_sources.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QSet>

namespace tst_script_reference {

using namespace millrace;

class tst_ScriptReference : public QObject
{
    Q_OBJECT

    // Evaluates an expression in the given script context.
    static QString evaluated(CodeContext context, const QString &expression)
    {
        ScriptFixture f;
        Response response;
        FilterTransformerInput input;
        input.message = "<a/>";
        input.outboundTemplate = "<b/>";
        const QString script = u"globalMap.put('found', %1);"_s.arg(expression);
        if (context == CodeContext::SourceFilterTransformer
            || context == CodeContext::DestinationFilterTransformer
            || context == CodeContext::ResponseTransformer) {
            f.context.mayEditDestinationSet = context == CodeContext::SourceFilterTransformer;
            input.response = context == CodeContext::ResponseTransformer ? &response : nullptr;
            const auto id = f.pool->compileFilterTransformer(
                {u"x"_s, {}, {ScriptFixture::step(script.toUtf8())}, context});
            const auto outcome = f.pool->runFilterTransformer(*id, f.context, input);
            return outcome.failure ? outcome.failure->message
                                   : f.globalMap.get(u"found"_s).toText();
        }
        const auto id = f.pool->compileScript(u"x"_s, script, context);
        switch (context) {
        case CodeContext::Preprocessor:
            f.context.mayEditDestinationSet = true;
            (void)f.pool->runPreprocessor(*id, f.context, "x");
            break;
        case CodeContext::Postprocessor: {
            f.context.maps.connector = nullptr;
            f.context.connectorMessage = nullptr;
            Message message;
            f.context.message = &message;
            (void)f.pool->runPostprocessor(*id, f.context);
            break;
        }
        case CodeContext::DestinationDispatcher: (void)f.pool->runWriter(*id, f.context); break;
        default: { // without a message
            ScriptContext bare;
            bare.channelId = f.context.channelId;
            bare.channelName = f.context.channelName;
            bare.maps.globalChannel = &f.globalChannelMap;
            bare.maps.global = &f.globalMap;
            bare.maps.configuration = f.context.maps.configuration;
            MemorySource source("payload");
            TextReader reader(source);
            if (context == CodeContext::Batch)
                (void)f.pool->runBatchScript(*id, bare, reader);
            else if (context == CodeContext::Attachment)
                (void)f.pool->runAttachmentHandler(*id, bare, "x", ContentForm::Text);
            else if (context == CodeContext::SourceReceiver)
                (void)f.pool->runReader(*id, bare);
            else
                (void)f.pool->runLifecycle(*id, bare);
        }
        }
        return f.globalMap.get(u"found"_s).toText();
    }

private Q_SLOTS:
    void pageIsInStep()
    {
        QFile page(test::sourcePath("docs/reference/script_reference.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        if (page.readAll() == scriptReferencePage())
            return;
        QFile made(u"script_reference.md"_s);
        QVERIFY(made.open(QIODevice::WriteOnly));
        made.write(scriptReferencePage());
        QFAIL(qPrintable(
            u"docs/reference/script_reference.md is not what the table says; the new page is %1"_s
                .arg(QFileInfo(made).absoluteFilePath())));
    }

    void namesExist_data()
    {
        QTest::addColumn<CodeContext>("context");
        for (const CodeContext context :
             {CodeContext::Deploy, CodeContext::Preprocessor, CodeContext::Postprocessor,
              CodeContext::Attachment, CodeContext::Batch, CodeContext::SourceReceiver,
              CodeContext::SourceFilterTransformer, CodeContext::DestinationFilterTransformer,
              CodeContext::DestinationDispatcher, CodeContext::ResponseTransformer})
            QTest::newRow(qPrintable(codeContextLabel(context))) << context;
    }
    void namesExist()
    {
        QFETCH(CodeContext, context);
        QStringList present, absent;
        QSet<QString> listed;
        for (const ScriptName &name : scriptNames()) {
            if (std::find(name.contexts.begin(), name.contexts.end(), context)
                != name.contexts.end()) {
                present << QLatin1Char('"') + name.name + QLatin1Char('"');
                listed.insert(name.name);
            }
        }
        for (const ScriptName &name : scriptNames()) {
            if (!listed.contains(name.name) && !name.name.contains(QLatin1Char('.')))
                absent << QLatin1Char('"') + name.name + QLatin1Char('"');
        }
        const QString missing =
            u"[%1].filter(function (n) { return eval('typeof ' + n) == 'undefined'; }).join()"_s;
        QCOMPARE(evaluated(context, missing.arg(present.join(QLatin1Char(',')))), QString());
        const QString tooMany =
            u"[%1].filter(function (n) { return eval('typeof ' + n) != 'undefined'; }).join()"_s;
        QCOMPARE(evaluated(context, tooMany.arg(absent.join(QLatin1Char(',')))), QString());
    }

    void membersExist_data()
    {
        QTest::addColumn<CodeContext>("context");
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("value");
        const auto row = [](CodeContext context, const char *type, const char *value) {
            QTest::newRow(value) << context << QString::fromUtf8(type) << QString::fromUtf8(value);
        };
        const CodeContext transformer = CodeContext::DestinationFilterTransformer;
        for (const char *map : {"sourceMap", "connectorMap", "channelMap", "responseMap",
                                "globalChannelMap", "globalMap", "configurationMap"})
            row(transformer, "Map", map);
        row(transformer, "XML", "XML.prototype"); // x[name] would be the children of that name
        row(transformer, "ConnectorMessage", "connectorMessage");
        row(CodeContext::Postprocessor, "Message", "message");
        row(CodeContext::ResponseTransformer, "ImmutableResponse", "response");
        row(CodeContext::Postprocessor, "Response", "new Response(SENT, '')");
        row(CodeContext::Batch, "Reader", "reader");
        for (const char *value : {"'x'", "[]", "Math", "JSON", "Object"})
            row(transformer, *value == '\'' ? "String" : *value == '[' ? "Array" : value, value);
    }
    void membersExist()
    {
        QFETCH(CodeContext, context);
        QFETCH(QString, type);
        QFETCH(QString, value);
        QStringList members;
        for (const ScriptMember &member : scriptMembers()) {
            if (member.type == type)
                members << u"['%1', '%2']"_s.arg(
                    member.name,
                    member.signature.isEmpty() ? QLatin1String() : QLatin1String("function"));
        }
        QVERIFY(!members.isEmpty());
        const QString missing = u"[%1].filter(function (m) { var t = typeof (%2)[m[0]]; return "
                                "m[1] ? t != m[1] : t == 'undefined'; }).join()"_s.arg(
                                    members.join(QLatin1Char(',')), value);
        QCOMPARE(evaluated(context, missing), QString());
    }

    // Every type that a name claims has members.
    void typesHaveMembers()
    {
        for (const ScriptName &name : scriptNames()) {
            const auto isOfType = [&](const ScriptMember &member) {
                return member.type == name.type;
            };
            QVERIFY2(name.type.isEmpty()
                         || std::any_of(scriptMembers().begin(), scriptMembers().end(), isOfType),
                     qPrintable(name.name));
        }
    }

    void javaClassesExist()
    {
        QStringList names;
        for (const QString &name : javaClassNames())
            names << QLatin1Char('\'') + name + QLatin1Char('\'');
        QVERIFY(names.contains(QLatin1String("'java.util.ArrayList'")));
        const QString missing = u"[%1].filter(function (n) { return String(eval('Packages.' + "
                                u"n)).indexOf('[JavaClass') "
                                "!= 0; }).join()"_s;
        QCOMPARE(evaluated(CodeContext::Deploy, missing.arg(names.join(QLatin1Char(',')))),
                 QString());
    }

    // Every global that is not JavaScript's own is in the table.
    void nothingIsLeftOut()
    {
        const QByteArray expression("Object.getOwnPropertyNames(globalThis).join()");
        JSRuntime *runtime = JS_NewRuntime();
        JSContext *context = JS_NewContext(runtime);
        QSet<QString> known{u"__e4x"_s,   u"__rhino"_s,   u"__steps"_s, u"xml"_s,
                            u"xmllist"_s, u"namespace"_s, u"qname"_s,   u"regex"_s};
        {
            const js::Owned names(context,
                                  JS_Eval(context, expression.constData(),
                                          size_t(expression.size()), "x", JS_EVAL_TYPE_GLOBAL));
            QString text;
            js::toQString(context, names, text);
            for (const QString &name : text.split(QLatin1Char(',')))
                known.insert(name);
        }
        JS_FreeContext(context);
        JS_FreeRuntime(runtime);
        for (const ScriptName &name : scriptNames())
            known.insert(name.name);
        const QString found = evaluated(
            CodeContext::Deploy,
            u"Object.getOwnPropertyNames(Object.getPrototypeOf(this)).join()"_s);
        QVERIFY(found.contains(QLatin1String("logger")));
        for (const QString &name : found.split(QLatin1Char(',')))
            QVERIFY2(known.contains(name), qPrintable(name));
    }
};

MILLRACE_TEST(tst_ScriptReference)

} // namespace tst_script_reference

#include "tst_script_reference.moc"
