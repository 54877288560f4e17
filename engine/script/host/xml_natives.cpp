// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/xslt.h"
#include "engine/script/host/xslt_check.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/text/xml/libxml.h"
#include "engine/text/xml/xml_json_util.h"

namespace millrace {

namespace {

// xslt(source, stylesheet)
JSValue xslt(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    XsltRequest request;
    QByteArray stylesheet;
    if (argc < 2 || !js::toUtf8(context, argv[0], request.source)
        || !js::toUtf8(context, argv[1], stylesheet))
        return JS_EXCEPTION;

    request.stylesheet = stylesheet;
    if (!Host::of(context).environment().access.allows(AccessKind::Files))
        request.files = XsltFiles::Refused;
    const libxml::FileFilter filter(Host::of(context).environment().access.fileFilter());
    const Result<QByteArray> result = transformXml(request);
    if (result)
        return js::newUtf8(context, *result);

    // Validation has not seen a stylesheet that comes from a file or a variable.
    using Kind = StylesheetVerdict::Kind;
    const Kind verdict = examineStylesheet(stylesheet).kind;
    const bool mayRunOnJvm = verdict == Kind::NeedsJdk || verdict == Kind::MayNeedJdk;
    return throwJava(context, "javax.xml.transform.TransformerException",
                     result.error().message
                         + QLatin1String(mayRunOnJvm
                                             ? " (the Java setting JVM may accept this stylesheet)"
                                             : ""));
}

// xmlJsonUtil("Class.method", text, flags...)
JSValue xmlJsonUtil(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto name = arguments.utf8(0);
    const auto text = name ? arguments.utf8(1) : std::nullopt;
    if (!text)
        return JS_EXCEPTION;
    QList<bool> flags;
    for (int i = 2; i < argc; ++i)
        flags += JS_ToBool(context, argv[i]) > 0;
    const XmlJsonUtilMethod method = findXmlJsonUtilMethod(*name, flags.size());
    if (!method)
        return JS_ThrowTypeError(context, "%s does not take %d arguments", name->constData(),
                                 argc - 1);
    const Result<QByteArray> result = method(*text, flags);
    if (!result)
        return throwJava(context, "javax.xml.stream.XMLStreamException", result.error().message);
    return js::newUtf8(context, *result);
}

} // namespace

void addXmlFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"xslt", xslt, 2}, {"xmlJsonUtil", xmlJsonUtil, 2}});
}

} // namespace millrace
