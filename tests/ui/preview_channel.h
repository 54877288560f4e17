// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds channels for tests of the preview. UI thread only.

#include "engine/authoring/documents.h"
#include "engine/model/config/code_template.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/step_edits.h"

namespace millrace::ui::test {

inline QByteArray admission(const QByteArray &family, const QByteArray &born = "19440211")
{
    return "MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20260102||ADT^A01|N1|P|2.5\r"
           "PID|1||4711^^^HOSP^MR||"
        + family + "^Robin||" + born + "|M\rNK1|1|Kin^Kim\rNK1|2|Kith^Kai\rPV1|1|I\r";
}

inline PropertyTree scriptStep(const QByteArray &name, const QByteArray &script,
                               StepPart part = StepPart::Transformer)
{
    PropertyTree step = newStep(StepKind::JavaScript, part);
    step.set("name", name);
    step.set("script", script);
    return step;
}

/// Returns the example channel with other source steps, and with an admission as its template. D1
/// is a JavaScript Writer and D2 a Channel Writer.
inline PropertyTree previewChannel(std::vector<PropertyTree> steps)
{
    PropertyTree document = authoring::readChannelFile(exampleChannel(freePort()))->document;
    connectorElement(document, sourceMetaDataId)->find("transformer/elements")->children.clear();
    insertSteps(document, {}, {0}, std::move(steps));
    setMessageTemplate(document, {}, TemplateSide::Inbound, admission("Sampleson"));
    return document;
}

/// Saves the channel and returns its ID, or an empty ID if that fails.
inline ChannelId savePreviewChannel(Engine &engine, const PropertyTree &document)
{
    const Result<ChannelConfig> channel = authoring::readChannel(document);
    return channel && await(engine.channels().saveChannel(*channel, Unconditional())) ? channel->id
                                                                                      : ChannelId();
}

/// Returns the library "Dates" with the template "toIso", whose ID is "t1", for all channels.
inline CodeTemplateLibrary datesLibrary()
{
    const QByteArray code = "function toIso(date) {\n"
                            "    var year = date.substring(0, 4);\n"
                            "    var month = date.substring(4, 6);\n"
                            "    return year + '-' + month;\n"
                            "}\n";
    return {u"l1"_s, u"Dates"_s, {}, 1,
            true,    {},         {}, {{u"toIso"_s, code, allCodeContexts(), u"t1"_s}}};
}

} // namespace millrace::ui::test
