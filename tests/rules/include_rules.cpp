// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/rules/include_rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::rules {

namespace {

// A module, named by the start of its files' paths. A file belongs to the longest one that fits.
struct Module
{
    QString path;
    QStringList mayInclude; // starts of paths, besides the module itself
    QStringList qtModules;
    QStringList uiFolders = {}; // See uiModule().
};

const QStringList foundation = {
    "engine/base/",  "engine/base/jvm/",       "engine/text/",          "engine/text/xml/",
    "engine/model/", "engine/model/settings/", "engine/model/matching/"};
const QStringList belowChannel = foundation
    + QStringList{"engine/model/event_bus/", "engine/channel_xml/", "engine/store/",
                  "engine/script/",          "engine/datatype/",    "engine/script/template/"};
const QStringList belowSpi = foundation
    + QStringList{"engine/script/", "engine/datatype/", "engine/script/template/"};
const QStringList belowConnectors = belowSpi
    + QStringList{"engine/channel/spi/", "engine/net/", "engine/net/amqp/"};
const QStringList belowMessaging = foundation
    + QStringList{"engine/net/", "engine/net/amqp/", "engine/db/", "engine/store/"};
// The engine's public modules.
const QStringList publicEngine = {
    "engine/base/",           "engine/model/",          "engine/model/settings/",
    "engine/model/matching/", "engine/authoring/",      "engine/api/",
    "engine/datatype/fhir/",  "engine/text/full_text/", "engine/authoring/site/"};
const QStringList uiQtModules = {"QtCore", "QtConcurrent", "QtGui", "QtWidgets",
                                 "QtSvg",  "QtSvgWidgets", "Qsci"};

// An engine module that may include the engine modules named in `dependencies`.
Module engineModule(const QString &name, const QString &dependencies)
{
    QStringList mayInclude;
    for (const QString &dependency : dependencies.split(' '))
        mayInclude << "engine/" + dependency + '/';
    return {"engine/" + name + '/', mayInclude, {"QtCore"}};
}

// A UI module that may include the UI modules in `dependencies`, which names only their last
// folder.
Module uiModule(const QString &name, const QString &dependencies)
{
    return {"ui/" + name + '/', publicEngine, uiQtModules,
            dependencies.split(' ', Qt::SkipEmptyParts)};
}

// Lowest layer first. A module never includes one that follows it, so there can be no cycle.
const std::vector<Module> modules = {
    {"engine/base/", {}, {"QtCore"}},
    {"engine/base/jvm/", {"engine/base/"}, {"QtCore"}},
    {"engine/text/", {"engine/base/"}, {"QtCore"}},
    {"engine/text/xml/", {"engine/base/", "engine/text/"}, {"QtCore"}},
    {"engine/datatype/fhir/", {"engine/base/", "engine/text/"}, {"QtCore"}},
    {"engine/model/", {"engine/base/", "engine/text/", "engine/text/xml/"}, {"QtCore"}},
    {"engine/model/settings/", foundation, {"QtCore"}},
    {"engine/model/matching/", foundation, {"QtCore"}},
    {"engine/text/full_text/", {"engine/base/"}, {"QtCore", "QtSql"}},
    {"engine/db/", {"engine/base/", "engine/base/jvm/", "engine/text/"}, {"QtCore", "QtSql"}},
    {"engine/net/", foundation, {"QtCore"}},
    {"engine/model/event_bus/", foundation, {"QtCore"}},
    {"engine/channel_xml/", foundation, {"QtCore"}},
    {"engine/datatype/", foundation, {"QtCore"}},
    {"engine/script/template/", foundation, {"QtCore"}},
    {"engine/store/",
     foundation + QStringList{"engine/db/", "engine/datatype/", "engine/channel_xml/"},
     {"QtCore", "QtSql"}},
    {"engine/net/amqp/", foundation + QStringList{"engine/net/"}, {"QtCore"}},
    {"engine/broker/", belowMessaging, {"QtCore", "QtSql"}},
    {"engine/publisher/", belowMessaging, {"QtCore", "QtSql"}},
    {"engine/as4/ebms/", foundation + QStringList{"engine/net/", "engine/store/"}, {"QtCore"}},
    {"engine/as4/", belowMessaging, {"QtCore", "QtSql"}},
    {"engine/script/", foundation + QStringList{"engine/net/"}, {"QtCore"}},
    {"engine/script/database/",
     foundation + QStringList{"engine/db/", "engine/script/"},
     {"QtCore", "QtSql"}},
    {"engine/channel/spi/", belowSpi, {"QtCore"}},
    {"engine/channel/", belowChannel + QStringList{"engine/db/jdbc_url.h"}, {"QtCore"}},
    {"engine/channel/preview/", belowChannel + QStringList{"engine/channel/"}, {"QtCore"}},
    {"engine/connectors/database/",
     belowConnectors + QStringList{"engine/db/jdbc_url.h", "engine/script/database/"},
     {"QtCore", "QtSql"}},
    {"engine/connectors/as4/",
     belowConnectors + QStringList{"engine/as4/msh_options.h"},
     {"QtCore"}},
    {"engine/connectors/dicom/",
     belowConnectors + QStringList{"engine/store/spool/spool.h"},
     {"QtCore", "QtNetwork"}},
    {"engine/connectors/file/",
     belowConnectors + QStringList{"engine/store/spool/spool.h"},
     {"QtCore", "QtNetwork"}},
    {"engine/connectors/", belowConnectors, {"QtCore", "QtNetwork"}},
    {"engine/authoring/",
     belowConnectors
         + QStringList{"engine/channel_xml/", "engine/connectors/", "engine/datatype/fhir/"},
     {"QtCore"}},
    {"engine/testing/",
     belowChannel
         + QStringList{"engine/channel/", "engine/channel/preview/", "engine/authoring/",
                       "engine/datatype/fhir/"},
     {"QtCore"}},
    {"engine/api/", {"engine/base/", "engine/model/"}, {"QtCore"}},
    engineModule("authoring/site", "base model model/settings connectors authoring api"),
    {"engine/services/rpc/", publicEngine, {"QtCore", "QtNetwork"}},
    {"engine/services/metrics/",
     foundation + QStringList{"engine/net/", "engine/api/"},
     {"QtCore"}},
    engineModule("workspace",
                 "base model model/settings model/event_bus net channel_xml script store"),
    engineModule("runtime",
                 "base text model model/settings model/event_bus db net channel_xml datatype "
                 "script store net/amqp broker publisher as4 channel channel/preview "
                 "connectors authoring workspace"),
    engineModule("runtime/jobs",
                 "base model model/matching model/event_bus db channel_xml datatype store "
                 "channel authoring testing api workspace runtime"),
    engineModule("runtime/search_aids",
                 "base model model/matching datatype store authoring runtime/jobs"),
    engineModule("workspace_files",
                 "base model model/settings model/event_bus channel_xml script store publisher "
                 "as4 authoring testing api workspace runtime runtime/jobs"),
    engineModule("oie_server",
                 "base model net channel_xml store authoring testing api runtime/jobs"),
    engineModule("testing/peer", "base model net datatype connectors/tcp"),
    engineModule("services",
                 "authoring model/matching base text model model/settings model/event_bus db "
                 "net channel_xml script script/database store broker publisher channel "
                 "channel/preview connectors testing api workspace runtime runtime/jobs "
                 "runtime/search_aids workspace_files oie_server testing/peer"),
    {"ui/common/theme/", publicEngine, uiQtModules + QStringList{"QtDBus"}},
    uiModule("common/widgets", "theme"),
    uiModule("common/hl7", "theme"),
    uiModule("common/document", ""),
    uiModule("common/core", "theme widgets document"),
    uiModule("shell/help", "theme widgets core"),
    uiModule("common/diff", "theme widgets core"),
    uiModule("common/channel_commands", "theme widgets core diff document"),
    uiModule("common/code_editor", "theme widgets"),
    uiModule("common/forms", "theme widgets core document code_editor"),
    uiModule("editor/problems", "theme widgets core document channel_commands"),
    uiModule("common/message_filter", "theme widgets core"),
    uiModule("common/viewer", "theme widgets hl7 core message_filter"),
    uiModule("messages", "theme widgets hl7 core diff message_filter viewer"),
    uiModule("editor/review/effects", "theme widgets core diff viewer"),
    uiModule("editor/preview",
             "theme widgets hl7 core document channel_commands code_editor problems viewer "
             "effects"),
    uiModule("editor/send", "theme widgets core channel_commands viewer preview"),
    uiModule("editor/shared_code", "theme widgets core diff document code_editor forms preview"),
    uiModule("editor/steps",
             "theme widgets hl7 core document channel_commands code_editor forms problems "
             "message_filter viewer effects preview"),
    uiModule("workspace/lookup", "theme widgets core"),
    uiModule("editor/channel",
             "theme widgets core diff document channel_commands code_editor forms problems "
             "viewer preview shared_code"),
    uiModule("monitor/map", "theme widgets core channel_commands"),
    uiModule("monitor/dashboard", "theme widgets core channel_commands viewer map"),
    uiModule("workspace/settings", "theme widgets core diff code_editor forms"),
    uiModule("monitor/alerts", "theme widgets core forms"),
    uiModule("monitor/panels",
             "theme widgets core channel_commands message_filter viewer messages"),
    uiModule("editor/test_peer", "theme widgets core channel_commands viewer"),
    uiModule("common/tabbed_page", "theme widgets core viewer"),
    uiModule("messaging/prerequisites", "theme widgets core channel_commands tabbed_page settings"),
    uiModule("messaging/broker",
             "theme widgets core document channel_commands viewer tabbed_page prerequisites"),
    uiModule("messaging/as4",
             "theme widgets core diff channel_commands viewer messages tabbed_page prerequisites"),
    uiModule("workspace/servers", "theme widgets core diff tabbed_page effects"),
    uiModule("workspace/endpoints", "theme widgets core viewer tabbed_page"),
    uiModule("editor/revisions", "theme widgets core document diff"),
    uiModule("editor/replace", "theme widgets core document code_editor problems steps"),
    uiModule("shell/start", "theme widgets core channel_commands"),
    uiModule("editor/tests",
             "theme widgets core diff document channel_commands viewer effects preview"),
    uiModule("editor/review",
             "theme widgets core diff document channel_commands viewer effects preview"
             " tests"),
    {"ui/shell/", publicEngine + QStringList{"ui/"}, uiQtModules},
    {"app/",
     publicEngine
         + QStringList{"engine/services/rpc/", "engine/services/engine.h",
                       "engine/services/workspace_damage.h",
                       "engine/services/metrics/metrics_server.h",
                       "engine/workspace_files/isolation_mark.h",
                       "engine/workspace_files/project_folder.h", "engine/script/near_miss.h",
                       "ui/"},
     uiQtModules + QStringList{"QtNetwork"}},
};

// The layers within engine/script/, lowest first. The top folder has two of them: the headers
// below, which are the module's interface and its helpers, and at the very top the classes that put
// the folders together, such as QuickJsPool and ScriptCompiler.
const QString scriptModule = "engine/script/";
const QStringList lowestScriptHeaders = {
    "callable_object.h",  "java_classes.h",   "native_guard.h",     "near_miss.h",
    "own_output_check.h", "script_access.h",  "script_context.h",   "script_heap.h",
    "script_lookups.h",   "script_pool.h",    "script_reference.h", "script_services.h",
    "shared_map.h",       "step_generator.h", "tether.h",           "text_reader.h",
    "undecoded_text.h"};
const QStringList scriptLayers = {"js/",          "e4x/",   "realm/", "analysis/", "mistakes/",
                                  "portability/", "trace/", "host/",  "java/"};

// Headers that only one module may see: each has one owner in the design.
struct Owned
{
    QRegularExpression header;
    QString owner;
};

const std::vector<Owned> ownedHeaders = {
    {QRegularExpression("^sqlite3"), "engine/db/"},
    {QRegularExpression("^libpq"), "engine/db/"},
    {QRegularExpression("^(mysql|errmsg|sql|sqlext)\\.h"), "engine/db/external/"},
    {QRegularExpression("^archive"), "engine/runtime/jobs/message_archive.cpp"},
    {QRegularExpression("^zstd"), "engine/store/"},
    {QRegularExpression("^quickjs"), "engine/script/"},
    {QRegularExpression("^unicode/"), "engine/text/"},
    {QRegularExpression("^boost/"), "engine/net/http_parser.cpp"},
    {QRegularExpression("^CLI/"), "app/cli/command_line.cpp"},
    {QRegularExpression("^qt6keychain/"), "app/desktop/desktop_keyring.cpp"},
    {QRegularExpression("^curl/"), "engine/net/"},
    {QRegularExpression("^(libssh/|libsmbclient)"), "engine/net/files/"},
    {QRegularExpression("^spdlog/"), "engine/base/"},
    {QRegularExpression("^dcmtk/"), "engine/datatype/dicom/dicom_file.cpp"},
    {QRegularExpression("^poppler"), "app/render/pictures.cpp"},
    {QRegularExpression("^(valijson|nlohmann)/"), "engine/publisher/json_schema.cpp"},
    {QRegularExpression("^libxml/"), "engine/text/xml/"},
    {QRegularExpression("^(libxslt|libexslt)/"), "engine/script/"},
};

// The engine's threads use std primitives only (ThreadSanitizer cannot see into Qt's).
const QRegularExpression qtThreading("^Q(Thread|ThreadPool|Runnable|Mutex|MutexLocker|"
                                     "RecursiveMutex|ReadWriteLock|WaitCondition|Semaphore)$");

// The channel module must use connectors only through the registry, never by name.
const QRegularExpression connectorName("\"(TCP|HTTP|File|Channel|Database|JavaScript|SMTP|Document|"
                                       "JMS|Kafka|DICOM|Web Service|AMQP|AS4|Email)"
                                       " (Listener|Sender|Reader|Writer)\"");

// These see only the calling process, which need not be the engine's.
const QRegularExpression processLocalCall("Log::(after|setLevel)|ThreadName::all");

// These folders have rules of their own, but whoever may include the folder around them may include
// them too. Any other module inside a module's folder must be named.
const QStringList partsOfModules = {"engine/as4/ebms/",         "engine/channel/spi/",
                                    "engine/connectors/as4/",   "engine/connectors/database/",
                                    "engine/connectors/dicom/", "engine/connectors/file/"};

const Module *moduleOf(const QString &path)
{
    const Module *longest = nullptr;
    for (const Module &module : modules) {
        if (path.startsWith(module.path) && (!longest || module.path.size() > longest->path.size()))
            longest = &module;
    }
    return longest;
}

// Returns whether `path` is what a rule means by `start`. So "engine/base/" does not stand for
// engine/base/jvm/, which is another module, but "ui/" stands for all of its modules.
bool isMeantBy(const QString &start, const QString &path)
{
    if (!path.startsWith(start))
        return false;
    const Module *named = moduleOf(start);
    const Module *actual = moduleOf(path);
    return !named || named == actual || partsOfModules.contains(actual->path);
}

bool mayInclude(const Module &module, const Module &included, const QString &header)
{
    const bool isNamed = std::ranges::any_of(
        module.mayInclude, [&header](const QString &start) { return isMeantBy(start, header); });
    return isNamed
        || (included.path.startsWith("ui/")
            && module.uiFolders.contains(included.path.section('/', -2, -2)));
}

// "engine/connectors/tcp/" for a file in a connector's own folder, else empty.
QString connectorFolder(const QString &path)
{
    static const QRegularExpression folder("^engine/connectors/[^/]+/");
    return folder.match(path).captured();
}

// Returns "host/" for "host/access.h", and an empty string for a file in the top folder.
QString firstFolder(const QString &path)
{
    return path.left(path.indexOf('/') + 1);
}

// Both paths are relative to engine/script/.
QString scriptLayerBreach(const QString &from, const QString &header)
{
    const auto layerOf = [](const QString &path) -> qsizetype {
        if (path.contains('/'))
            return scriptLayers.indexOf(firstFolder(path));
        return lowestScriptHeaders.contains(path) ? -1 : scriptLayers.size();
    };
    for (const QString &folder : {firstFolder(from), firstFolder(header)}) {
        if (!folder.isEmpty() && !scriptLayers.contains(folder))
            return scriptModule + folder + " is missing from scriptLayers";
    }
    if (layerOf(header) <= layerOf(from))
        return {};
    return "it is in a higher layer of " + scriptModule;
}

QString projectIncludeBreach(const Module &module, const QString &from, const QString &header)
{
    const QString stem = from.section('/', -1).section('.', 0, 0);
    if (header == stem + ".moc" || header == "moc_" + stem + ".cpp")
        return {};
    if (!header.contains('/'))
        return "is not included by its path from the top";
    if (header == "engine/net/curl_session.h"
        && !(isMeantBy("engine/net/", from) && from.endsWith(".cpp")))
        return "only engine/net/ sources may include it";
    if (const QString theirs = connectorFolder(header); !theirs.isEmpty()) {
        const QString ours = connectorFolder(from);
        if (!ours.isEmpty() && ours != theirs)
            return "a connector includes no other connector";
    }
    if (from.startsWith("engine/connectors/") && header.startsWith("engine/connectors/"))
        return {}; // Also for a connector that has a row of its own.
    if (isMeantBy(scriptModule, from) && isMeantBy(scriptModule, header))
        return scriptLayerBreach(from.mid(scriptModule.size()), header.mid(scriptModule.size()));
    const Module *included = moduleOf(header);
    const bool isBelow = included && included < &module;
    if (isMeantBy(module.path, header) || (isBelow && mayInclude(module, *included, header)))
        return {};
    return module.path + " may not include it";
}

QString systemIncludeBreach(const Module &module, const QString &from, const QString &header,
                            const QtModuleOf &qtModuleOf)
{
    for (const Owned &owned : ownedHeaders) {
        if (owned.header.match(header).hasMatch() && !isMeantBy(owned.owner, from))
            return "only " + owned.owner + " may include it";
    }
    if (from.startsWith("engine/") && qtThreading.match(header).hasMatch())
        return "engine threads use std primitives only";
    if (from.startsWith("ui/") && header.contains("QXmlStream", Qt::CaseInsensitive))
        return "the UI reads XML through engine/authoring, which accepts control characters";
    const QString qtModule = qtModuleOf(header);
    if (!qtModule.isEmpty() && !module.qtModules.contains(qtModule))
        return module.path + " may not use " + qtModule;
    return {};
}

} // namespace

QString withoutComments(const QString &text)
{
    // Literals are matched so that a comment mark inside them is passed over.
    static const QRegularExpression literalOrComment(
        "R\"([^(\\s]*)\\(.*?\\)\\1\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])*'|//"
        "[^\\n]*|/\\*.*?\\*/",
        QRegularExpression::DotMatchesEverythingOption);
    QString result;
    qsizetype end = 0;
    for (auto it = literalOrComment.globalMatch(text); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        result += text.mid(end, match.capturedStart() - end);
        const QString found = match.captured();
        result += found.startsWith("/") ? QString("\n").repeated(found.count('\n')) : found;
        end = match.capturedEnd();
    }
    return result + text.mid(end);
}

QStringList breaches(const std::vector<SourceFile> &files, const QtModuleOf &qtModuleOf)
{
    static const QRegularExpression include("^\\s*#\\s*include\\s*([\"<])([^\">]+)[\">]");
    QStringList found;
    for (const SourceFile &file : files) {
        if (!file.text.startsWith("// SPDX-License-Identifier: GPL-3.0-or-later\n"))
            found << file.path + ":1: the first line is not the SPDX line";
        const Module *module = moduleOf(file.path);
        if (!module) {
            if (!file.path.startsWith("tests/")) // Tests may include everything.
                found << file.path + ":1: the file belongs to no module";
            continue;
        }
        const QStringList lines = withoutComments(file.text).split('\n');
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const QString at = QString("%1:%2: ").arg(file.path).arg(i + 1);
            if (isMeantBy("engine/channel/", file.path)) {
                if (const auto name = connectorName.match(lines[i]); name.hasMatch())
                    found << at + name.captured() + ": channel/ knows no connector by name";
            }
            if (file.path.startsWith("ui/") && lines[i].contains(processLocalCall))
                found << at + "the UI must use MonitorService";
            const auto match = include.match(lines[i]);
            if (!match.hasMatch())
                continue;
            const QString header = match.captured(2);
            const QString breach = match.captured(1) == "\""
                ? projectIncludeBreach(*module, file.path, header)
                : systemIncludeBreach(*module, file.path, header, qtModuleOf);
            if (!breach.isEmpty())
                found << at + header + ": " + breach;
        }
    }
    return found;
}

QStringList moduleFolders()
{
    QStringList folders;
    for (const Module &module : modules)
        folders << module.path;
    return folders;
}

} // namespace millrace::rules
