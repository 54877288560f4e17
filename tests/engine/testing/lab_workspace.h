// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/channel_templates.h"
#include "engine/authoring/documents.h"
#include "engine/services/engine.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/need.h"

#include <QFile>
#include <QTemporaryDir>

namespace millrace::test {

/// Runs a saved test as the window and the command `test` do.
inline TestOutcome outcomeOfTest(TestService &tests, const PreviewSetup &setup,
                                 const ChannelTest &test)
{
    const SampleRequest request{setup, {{SampleInput::Kind::Test, test}}};
    return need(tests.runSamples(request).result()).at(0).test.value();
}

/// A workspace with the channel "Lab": an HL7 listener with one step, and one File Writer. Failures
/// end the process.
class LabWorkspace
{
public:
    static inline const ChannelId id = u"lab"_s;

    LabWorkspace() : m_engine(need(Engine::open({.dataDir = path("data")}))) {}

    /// Returns an admission with two observations.
    static QByteArray message(int number, const QByteArray &family = "Sampleson")
    {
        const QByteArray digits = QByteArray::number(number);
        return "MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20200102||ADT^A01|N" + digits + "|P|2.5\rPID|1||9"
            + digits + "^^^HOSP^MR||" + family
            + "^Robin||19440211|M\rOBX|1|NM|A||70\rOBX|2|NM|B||172\r";
    }

    /// Returns the channel with `script` as its step, and with the texts of `settings` replaced.
    ChannelConfig channel(const QByteArray &script,
                          const std::map<QByteArray, QByteArray> &settings = {}) const
    {
        PropertyTree document = authoring::channelFrom(authoring::channelRecipe(u"mllp-to-file"_s),
                                                       {u"Lab"_s, m_port, path("out")});
        document.set("id", id.toUtf8());
        // A failure of the destination is to be final, and to show in the response.
        document.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                     "Auto-generate (Destinations completed)");
        PropertyTree &writer = *document.find("destinationConnectors/connector/properties");
        writer.set("destinationConnectorProperties/queueEnabled", "false");
        writer.set("outputPattern", "${channelName}-${message.messageId}.hl7");
        writer.set("errorOnExists", "false");
        writer.set("temporary", "false");
        PropertyTree step{"com.mirth.connect.plugins.javascriptstep.JavaScriptStep", {}, {}, {}};
        step.set("sequenceNumber", "0");
        step.set("enabled", "true");
        step.set("script", script);
        document.find("sourceConnector/transformer/elements")->children.push_back(step);
        for (const auto &[key, text] : settings)
            document.set(key, text);
        return need(authoring::readChannel(document));
    }

    /// Saves and deploys `channel`.
    void deploy(const ChannelConfig &channel)
    {
        need(m_engine->channels().saveChannel(channel, Unconditional()).result());
        need(m_engine->deployment().apply(ChannelAction::Deploy, channel.id).result());
    }

    /// Sends a message to the deployed channel and returns its ID.
    MessageId send(const QByteArray &content, const ValueMap &sourceMap = {})
    {
        RawMessage raw;
        raw.content = content;
        raw.sourceMap = sourceMap;
        return need(m_engine->messages().send(id, raw).result()).messageId;
    }

    /// Saves a test whose expected results and rules are recorded from `channel`, and returns it.
    ChannelTest saveTest(const ChannelConfig &channel, ChannelTest test)
    {
        need(m_engine->channels().saveChannel(channel, Unconditional()).result());
        const TestRecording recording = need(tests().recordTest({channel}, test).result());
        if (!recording.obstacle.text.isEmpty())
            qFatal("%s", qPrintable(recording.obstacle.text));
        test.expected = recording.results;
        test.ignored += recording.proposedRules;
        test.folder = need(tests().saveTest(id, test, Unconditional()).result());
        return test;
    }

    Engine &engine() { return *m_engine; }
    TestService &tests() { return m_engine->services().tests; }
    quint16 port() const { return m_port; }
    /// Returns the path of a file beside the workspace, whose own name is "data".
    QString path(const char *name) const { return m_folder.filePath(QLatin1String(name)); }

private:
    const QTemporaryDir m_folder;
    const quint16 m_port = freePort();
    const std::unique_ptr<Engine> m_engine;
};

} // namespace millrace::test
