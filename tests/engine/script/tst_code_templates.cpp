// SPDX-License-Identifier: GPL-3.0-or-later
// Tests code templates and their execution in a script pool.
#include "engine/base/literals.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

namespace tst_code_templates {

using namespace millrace;

class tst_CodeTemplates : public QObject
{
    Q_OBJECT

    static CodeTemplateLibrary library(CodeTemplateType type)
    {
        CodeTemplateLibrary result;
        result.id = result.name = u"Lib"_s;
        result.templates = {{u"f"_s,
                             "function f() { return 1; }",
                             {CodeContext::SourceFilterTransformer},
                             u"t1"_s,
                             type}};
        return result;
    }

    static std::vector<CodeTemplate> templates(const QByteArray &code)
    {
        return {{u"Lib / t"_s,
                 code,
                 {CodeContext::SourceFilterTransformer, CodeContext::Preprocessor}}};
    }

private Q_SLOTS:
    void librariesAreOnForChannels()
    {
        CodeTemplateLibrary one = library(CodeTemplateType::Function);
        QVERIFY(codeTemplatesOf(u"here"_s, {one}).empty());
        one.setEnabledFor(u"here"_s, true);
        const auto found = codeTemplatesOf(u"here"_s, {one});
        QCOMPARE(found.size(), size_t(1));
        QCOMPARE(found[0].name, u"Lib / f"_s);
        QVERIFY(found[0].contexts == std::set{CodeContext::SourceFilterTransformer});
        QVERIFY(codeTemplatesOf(u"other"_s, {one}).empty());
        one.includeNewChannels = true;
        QCOMPARE(codeTemplatesOf(u"other"_s, {one}).size(), size_t(1));
        one.setEnabledFor(u"here"_s, false);
        QVERIFY(codeTemplatesOf(u"here"_s, {one}).empty());
        QCOMPARE(codeTemplatesOf({one}).size(), size_t(1)); // global scripts
    }

    void onlyCodeRuns()
    {
        QCOMPARE(codeTemplatesOf({library(CodeTemplateType::CompiledCode)}).size(), size_t(1));
        QVERIFY(codeTemplatesOf({library(CodeTemplateType::DragAndDropCode)}).empty());
    }

    void stepsSeeThem()
    {
        ScriptFixture f({}, templates("function f(x) { return <a>{x}</a>; } var v = 'v';"));
        QCOMPARE(f.transformed({"msg = f(1).toXMLString() + v;"}, "x"), u"<a>1</a>v"_s);
    }

    void onlyInTheirContexts()
    {
        ScriptFixture f({}, templates("function f() {}"));
        QCOMPARE(f.returned("return typeof f;"), u"undefined"_s);
        const auto id = f.pool->compileScript(u"Preprocessor"_s, u"return typeof f;"_s,
                                              CodeContext::Preprocessor);
        QVERIFY(id);
        QCOMPARE(f.pool->runPreprocessor(*id, f.context, "x").value->value(),
                 QByteArray("function"));
    }

    // They are shared by the rules and steps of one run and reset for the next.
    void runOnceARun()
    {
        ScriptFixture f({},
                        templates("var count = 0; function next() { return ++count; } "
                                  "channelMap.put('made', Number($('made') || 0) + 1);"));
        const auto id = f.pool->compileFilterTransformer(
            {u"Source"_s,
             {ScriptFixture::rule("next(); return true;"),
              ScriptFixture::rule("next(); return true;", RuleOperator::And)},
             {ScriptFixture::step("msg = next() + '/' + $('made');")},
             CodeContext::SourceFilterTransformer});
        QVERIFY(id);
        FilterTransformerInput input;
        input.message = "x";
        input.form = MessageForm::Raw;
        QCOMPARE(f.pool->runFilterTransformer(*id, f.context, input).value->message,
                 QByteArray("3/1"));
        QCOMPARE(f.pool->runFilterTransformer(*id, f.context, input).value->message,
                 QByteArray("3/2"));
    }

    void errorsNameTheTemplate()
    {
        ScriptFixture bad({}, templates("function f( {"));
        QVERIFY(bad.transformed({"1;"}, "x").contains(u"code template 'Lib / t'"_s));
        ScriptFixture f({}, templates("\nfunction f() {\nthrow new Error('no'); }"));
        const auto outcome = f.transform(
            {u"Source"_s, {}, {ScriptFixture::step("f();")}, CodeContext::SourceFilterTransformer},
            "x");
        QCOMPARE(outcome.failure->where(), u"code template 'Lib / t', line 3"_s);
        QCOMPARE(outcome.failure->location.kind, SourceLocation::Kind::CodeTemplate);
        QCOMPARE(outcome.failure->location.name, u"Lib / t"_s);
    }
};

MILLRACE_TEST(tst_CodeTemplates)

} // namespace tst_code_templates

#include "tst_code_templates.moc"
