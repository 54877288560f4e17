// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/document/render_process.h"

#include "engine/base/literals.h"
#include "engine/base/renderer.h"
#include "engine/connectors/document/render_pdf.h"
#include "engine/connectors/document/rtf_source.h"

#include <QByteArrayList>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

Result<QByteArrayList> pdfCommand()
{
    // Another Python on the PATH would not have the system's packages.
    const QString python = qEnvironmentVariable("MILLRACE_PYTHON", u"/usr/bin/python3"_s);
    if (!QFileInfo(python).isExecutable()) {
        return Error{ErrorCode::NotFound,
                     u"the program %1 is missing; to write PDF files, install "
                     "weasyprint and python3-pikepdf, with python3-munkres, or set "
                     "MILLRACE_PYTHON to a Python that has WeasyPrint and pikepdf"_s.arg(python)};
    }
    // -I keeps modules in the working directory, where a channel may write, from being imported.
    return QByteArrayList{QFile::encodeName(python), "-I", "-c", renderPdfScript};
}

QJsonValue jsonOfNode(const DocumentNode &node)
{
    if (node.kind == DocumentNode::Kind::End)
        return QJsonValue::Null;
    if (node.kind == DocumentNode::Kind::Text)
        return QString::fromUtf8(node.value);
    QJsonObject attributes;
    for (auto each = node.attributes.cbegin(); each != node.attributes.cend(); ++each)
        attributes.insert(QString::fromUtf8(each.key()), QString::fromUtf8(each.value()));
    return QJsonArray{QString::fromUtf8(node.value), attributes};
}

} // namespace

Result<void> checkRenderer(DocumentFormat format)
{
    if (format == DocumentFormat::Rtf) {
        RETURN_IF_ERROR(findRenderProgram());
        return {};
    }
    ASSIGN_OR_RETURN(const QByteArrayList command, pdfCommand());
    RETURN_IF_ERROR(runRenderer(command, {}, {}));
    return {};
}

Result<QByteArray> renderPdf(const DocumentNodes &document, QSizeF page, const QByteArray &password,
                             const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const QByteArrayList command, pdfCommand());
    QJsonArray nodes;
    for (const DocumentNode &node : document)
        nodes.append(jsonOfNode(node));
    const QJsonObject request{{u"width"_s, page.width()},
                              {u"height"_s, page.height()},
                              {u"margin"_s, defaultPageMargin(page)},
                              {u"password"_s, QString::fromUtf8(password)},
                              {u"nodes"_s, nodes}};
    return runRenderer(command, QJsonDocument(request).toJson(QJsonDocument::Compact), stop);
}

Result<QByteArray> renderRtf(const DocumentNodes &document, QSizeF page,
                             const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const QByteArray program, findRenderProgram());
    ASSIGN_OR_RETURN(const RtfSource source, rtfSource(document, page));
    QByteArrayList command{program};
    const QMarginsF &margins = source.margins;
    for (const qreal points : {source.page.width(), source.page.height(), margins.left(),
                               margins.top(), margins.right(), margins.bottom()})
        command.append(QByteArray::number(points));
    return runRenderer(command, source.html, stop);
}

} // namespace millrace
