// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/documents.h"
#include "engine/services/engine.h"
#include "tests/support/paths.h"

#include <QFile>
#include <QTemporaryDir>

namespace millrace::test {

/// An engine, and a channel to preview in it. The channel takes HL7 and has one Channel Writer.
class PreviewFixture
{
public:
    static inline const QByteArray sample = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|7|P|2.5\r"
                                            "PID|1||123||Doe^Jane\rOBX|1|ST|a||x\rOBX|2|ST|b||y\r";

    // The trial writes of a session would look like traces of a preview.
    PreviewFixture()
        : engine(std::move(Engine::open({.dataDir = path(u"data"_s),
                                         .lifetime = EngineOptions::Lifetime::OneCommand})
                               .value()))
    {
        QFile file(sourcePath("tests/cases/hl7_no_steps/channel.xml"));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("The channel is missing");
        document = authoring::readChannelFile(file.readAll())->document;
        document.find("destinationConnectors")->children.resize(1);
        setup.timeout = std::chrono::minutes(5);
    }

    QString path(const QString &name) const { return folder.filePath(name); }
    PropertyTree &destination() { return document.find("destinationConnectors")->children.back(); }

    /// Adds a JavaScript step to the source, or to the list at `path` of `connector`.
    void addStep(const QByteArray &script) { addStep(*document.find("sourceConnector"), script); }
    static void addStep(PropertyTree &connector, const QByteArray &script,
                        const QByteArray &path = "transformer")
    {
        add(*connector.find(path + "/elements"), "javascriptstep.JavaScriptStep", script);
    }
    /// Adds a JavaScript rule to the source.
    void addRule(const QByteArray &script, const QByteArray &joinedBy = "AND")
    {
        PropertyTree &rules = *document.find("sourceConnector/filter/elements");
        add(rules, "javascriptrule.JavaScriptRule", script);
        if (rules.children.size() > 1)
            rules.children.back().set("operator", joinedBy);
    }
    /// Gives the destination another type, with the default settings in `fileName`.
    void setDestinationType(const QByteArray &name, const char *fileName)
    {
        QFile file(sourcePath("tests/engine/connectors/data/") + QLatin1String(fileName));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("The settings are missing");
        PropertyTree properties = *authoring::readElement(file.readAll());
        if (properties.name != "properties")
            properties.attributes.emplace_back("class",
                                               std::exchange(properties.name, "properties"));
        *destination().find("properties") = properties;
        destination().set("transportName", name);
    }
    /// Sets an unsaved library whose only template is called "Library / Template".
    void setTemplate(const QByteArray &code)
    {
        CodeTemplateLibrary library;
        library.id = library.name = u"Library"_s;
        library.includeNewChannels = true;
        library.templates.push_back({u"Template"_s, code, allCodeContexts(), u"id"_s});
        setup.libraries = {library};
    }

    ChannelConfig channel() const { return *authoring::readChannel(document); }
    PreviewRequest request(PreviewRequest::Detail detail = PreviewRequest::Detail::Values) const
    {
        PreviewRequest made{setup, {RawMessage()}, detail};
        made.setup.channel = channel();
        made.inputs.front().content = sample;
        return made;
    }
    PreviewResult run(PreviewRequest::Detail detail = PreviewRequest::Detail::Values) const
    {
        return *engine->preview().preview(request(detail)).result();
    }

    QTemporaryDir folder;
    std::unique_ptr<Engine> engine;
    PropertyTree document;
    PreviewSetup setup;

private:
    static void add(PropertyTree &list, const QByteArray &type, const QByteArray &script)
    {
        PropertyTree element;
        element.name = "com.mirth.connect.plugins." + type;
        element.set("name", "");
        element.set("sequenceNumber", QByteArray::number(qsizetype(list.children.size())));
        element.set("enabled", "true");
        element.set("script", script);
        list.children.push_back(element);
    }
};

/// Returns a connector's part of the first message of `result`, which must have one.
inline ConnectorMessage connectorOf(const PreviewResult &result, size_t index = 0)
{
    if (!result.problems.empty())
        qFatal("%s", qPrintable(result.problems.front().sentence()));
    return result.outputs.at(0).messages.at(0).connectorMessages.at(index);
}

} // namespace millrace::test
