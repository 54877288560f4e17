// SPDX-License-Identifier: GPL-3.0-or-later
// Runs Rhino's E4X test suite, available separately from github.com/mozilla/rhino.
//
// e4x_suite [--compact] [--format-functions] SUITE_FOLDER [LIST_FILE]
//
// SUITE_FOLDER is testsrc/tests/e4x in Rhino's tests folder. LIST_FILE is one of Rhino's *.tests
// files, whose "e4x/…" lines select the tests; the default is all. Prints each failure and "N
// passed, N failed". --compact first removes all optional whitespace from the scripts.
// --format-functions prints functions as OIE does, which the suite of Rhino 1.7.13 expects. Later
// versions expect their source.
//
// Whitespace follows ECMA-357 here; the golden cases cover OIE's settings. A test passes if it
// prints PASSED, never prints FAILED and does not throw. A test named *-n.js must throw.

#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/e4x/rewriter.h"
#include "engine/script/js/js.h"
#include "tests/engine/script/compact_script.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QTextStream>

using namespace millrace;

namespace {

// What the suite expects of a shell besides print, and what rewritten code calls besides __e4x.
const char shimSource[] = R"js(
    Object.defineProperty(globalThis, '__rhino', {value: {noteThrow: (value) => value, explain() {}, changing: (object) => object, reaching: (object) => object, proto: '__proto__', keys: (object) => (Array.isArray(object) ? object : Object.keys(object)), addTo: (object, key, value) => (object[key] = __e4x.add(object[key], value))}});
    XML.setSettings({ignoreComments: true, ignoreProcessingInstructions: true, ignoreWhitespace: true, prettyPrinting: true, prettyIndent: 2});
    function version() { return 180; }
    function options() { return ''; }
    function gc() {}
    function quit() {}
    function Iterator(object) { return Object.entries(object); }
    function uneval(value) {
        if (__e4x.typeOf(value) === 'xml')
            return value.length() === 1 && value.nodeKind() === 'attribute' ? uneval(value.toString()) : value.toXMLString();
        if (typeof value === 'string') return '"' + value.replace(/[\\"]/g, '\\$&').replace(/\n/g, '\\n') + '"';
        if (Array.isArray(value)) return '[' + value.map(uneval).join(', ') + ']';
        if (value !== null && typeof value === 'object')
            return '({' + Object.keys(value).map((key) => key + ':' + uneval(value[key])).join(', ') + '})';
        return String(value);
    }
    Object.defineProperty(Object.prototype, 'toSource', {value() { return uneval(this); }, writable: true, configurable: true});
)js";

const char formattingSource[] = R"js({
    const source = Function.prototype.toString;
    Function.prototype.toString = function () { return __e4x.formatFunction(source.call(this), false); };
    Function.prototype.toSource = function () { return __e4x.formatFunction(source.call(this), true); };
})js";

QByteArray readFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

enum class Spacing { Original, Compact };
enum class FunctionText { Source, Formatted };

class TestRun
{
public:
    explicit TestRun(FunctionText functionText)
        : m_runtime(JS_NewRuntime()), m_context(JS_NewContext(m_runtime))
    {
        JS_SetMaxStackSize(m_runtime, 4u << 20);
        JS_SetContextOpaque(m_context, this);
        e4x::installE4x(m_context, m_limits);
        const js::Owned global(m_context, JS_GetGlobalObject(m_context));
        JS_SetPropertyStr(m_context, global, "print",
                          JS_NewCFunction(m_context, print, "print", 1));
        e4x::useStandardLayoutRules(m_context);
        evaluate(shimSource, "shim.js");
        if (functionText == FunctionText::Formatted)
            evaluate(formattingSource, "formatting.js");
    }
    ~TestRun()
    {
        JS_FreeContext(m_context);
        JS_FreeRuntime(m_runtime);
    }
    TestRun(const TestRun &) = delete;
    TestRun &operator=(const TestRun &) = delete;

    // Empty, or the error that came out.
    QString run(const QString &path, Spacing spacing)
    {
        const QByteArray source = spacing == Spacing::Compact ? compactScript(readFile(path))
                                                              : readFile(path);
        const e4x::RewrittenScript script = e4x::rewriteScript(source, e4x::XmlValues::Possible);
        e4x::addFunctionSources(m_context, script.functions);
        const QString error = evaluate(script.source, QFile::encodeName(path).constData());
        if (script.problem && !error.isEmpty()) // the rewriter knows better what is wrong
            return u"line %1: %2"_s.arg(script.problem->line).arg(script.problem->message);
        return error;
    }

    const QByteArray &output() const { return m_output; }

private:
    QString evaluate(const QByteArray &source, const char *name)
    {
        const js::Owned result(m_context,
                               JS_Eval(m_context, source.constData(), size_t(source.size()), name,
                                       JS_EVAL_TYPE_GLOBAL));
        if (!result.isException())
            return {};
        const js::Owned error(m_context, JS_GetException(m_context));
        QString text;
        return js::toQString(m_context, error, text) && !text.isEmpty() ? text : u"an error"_s;
    }

    static JSValue print(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
    {
        QByteArray text;
        if (argc > 0 && !js::toUtf8(context, argv[0], text))
            return JS_EXCEPTION;
        static_cast<TestRun *>(JS_GetContextOpaque(context))->m_output += text + '\n';
        return JS_UNDEFINED;
    }

    e4x::E4xLimits m_limits{
        .maxBytes = size_t(2) << 30,
        .maxDepth = 1'000'000,
        .shouldStop = {}}; // before the runtime; wide, as the files build big things
    JSRuntime *m_runtime;
    JSContext *m_context;
    QByteArray m_output;
};

// Empty where the test passes, else why it does not.
QString failureOf(const QDir &suite, const QString &file, Spacing spacing,
                  FunctionText functionText)
{
    TestRun run(functionText);
    const QString folder = QFileInfo(suite.filePath(file)).path();
    for (const QString &shell : {suite.filePath(u"../shell.js"_s), suite.filePath(u"shell.js"_s),
                                 folder + u"/shell.js"_s}) {
        if (!QFile::exists(shell))
            continue;
        if (const QString error = run.run(shell, spacing); !error.isEmpty())
            return u"%1: %2"_s.arg(shell, error);
    }
    const QString error = run.run(suite.filePath(file), spacing);
    const bool mustThrow = file.endsWith(QLatin1String("-n.js"));
    if (!error.isEmpty())
        return mustThrow ? QString() : error;
    const qsizetype failed = run.output().indexOf("FAILED!");
    if (failed >= 0)
        return QString::fromUtf8(run.output().mid(failed, 300).simplified());
    if (run.output().contains("PASSED!"))
        return {};
    return mustThrow ? u"nothing was thrown"_s : u"nothing was tested"_s;
}

QStringList testFiles(const QDir &suite, const QString &listFile)
{
    QStringList files;
    if (!listFile.isEmpty()) {
        for (const QByteArray &line : readFile(listFile).split('\n')) {
            const QString name = QString::fromUtf8(line.trimmed());
            if (name.startsWith(QLatin1String("e4x/")))
                files << name.mid(4);
        }
        return files;
    }
    QDirIterator all(suite.path(), {u"*.js"_s}, QDir::Files, QDirIterator::Subdirectories);
    while (all.hasNext()) {
        const QString file = suite.relativeFilePath(all.next());
        const QString name = QFileInfo(file).fileName();
        if (name != QLatin1String("shell.js") && name != QLatin1String("browser.js")
            && file.contains(QLatin1Char('/')))
            files << file;
    }
    files.sort();
    return files;
}

} // namespace

int main(int argc, char **argv)
{
    Spacing spacing = Spacing::Original;
    FunctionText functionText = FunctionText::Source;
    for (; argc > 1; --argc, ++argv) {
        if (qstrcmp(argv[1], "--compact") == 0)
            spacing = Spacing::Compact;
        else if (qstrcmp(argv[1], "--format-functions") == 0)
            functionText = FunctionText::Formatted;
        else
            break;
    }
    if (argc < 2 || argc > 3) {
        QTextStream(stderr)
            << "usage: e4x_suite [--compact] [--format-functions] SUITE_FOLDER [LIST_FILE]\n";
        return 2;
    }
    const QDir suite(QFileInfo(QFile::decodeName(argv[1])).absoluteFilePath());
    const QStringList files = testFiles(suite, argc > 2 ? QFile::decodeName(argv[2]) : QString());
    QTextStream out(stdout);
    int failed = 0;
    for (const QString &file : files) {
        const QString failure = failureOf(suite, file, spacing, functionText);
        if (failure.isEmpty())
            continue;
        ++failed;
        out << "FAIL " << file << ": " << failure << Qt::endl;
    }
    out << files.size() - failed << " passed, " << failed << " failed" << Qt::endl;
    return failed == 0 ? 0 : 1;
}
