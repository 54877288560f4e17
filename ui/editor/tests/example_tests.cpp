// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/example_tests.h"

#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_template.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ExampleTestsTr
{
    Q_DECLARE_TR_FUNCTIONS(ExampleTests)
};

std::vector<ChannelTest> exampleTests()
{
    const std::vector<SampleMessage> samples = sampleMessages();
    const QByteArray &admission = samples[0].content;
    return {
        {.name = ExampleTestsTr::tr("An admission reaches all destinations"), .input = admission},
        {.name = ExampleTestsTr::tr("The ward list gets no updates"), .input = samples[1].content},
        {.name = ExampleTestsTr::tr("The ward list needs no archive"),
         .input = admission,
         .replies = {{2, {SimulatedReply::Kind::Nack}}}},
    };
}

void addExampleTest(TestService &service, const PreviewSetup &setup, ChannelTest test,
                    QObject *context)
{
    whenReady(context, service.recordTest(setup, test),
              [&service, id = setup.channel.id, test,
               context](const Result<TestRecording> &recording) mutable {
                  if (!recording || !recording->obstacle.text.isEmpty())
                      return;
                  test.expected = recording->results;
                  test.ignored = recording->proposedRules;
                  whenReady(context, service.saveTest(id, test, Unconditional()),
                            [](const Result<QString> &) {});
              });
}

} // namespace

bool isExampleTest(const ChannelTest &test)
{
    return std::ranges::any_of(exampleTests(), [&test](const ChannelTest &included) {
        return test.name == included.name && test.input == included.input
            && test.replies == included.replies;
    });
}

void addExampleTests(TestService &service, const ChannelConfig &channel, QObject *context)
{
    whenReady(context, service.tests(channel.id),
              [&service, channel, context](const Result<std::vector<ChannelTest>> &tests) {
                  if (!tests || !tests->empty())
                      return;
                  for (const ChannelTest &test : exampleTests())
                      addExampleTest(service, {channel}, test, context);
              });
}

} // namespace millrace::ui
