<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>ConnectorText</name>
    <message numerus="yes">
        <source>%n steps</source>
        <translation>
            <numerusform>%n step</numerusform>
            <numerusform>%n steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>StepText</name>
    <message numerus="yes">
        <source>JavaScript, %n lines</source>
        <translation>
            <numerusform>JavaScript, %n line</numerusform>
            <numerusform>JavaScript, %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::BulkStorageDialog</name>
    <message numerus="yes">
        <source>Storage and pruning of %n channels</source>
        <translation>
            <numerusform>Storage and pruning of %n channel</numerusform>
            <numerusform>Storage and pruning of %n channels</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n channels were not changed.</source>
        <translation>
            <numerusform>%n channel was not changed.</numerusform>
            <numerusform>%n channels were not changed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::CasesPane</name>
    <message numerus="yes">
        <source>%n case(s) would fail</source>
        <translation>
            <numerusform>%n case would fail</numerusform>
            <numerusform>%n cases would fail</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelCommands</name>
    <message numerus="yes">
        <source>The action failed for %n channels.</source>
        <translation>
            <numerusform>The action failed for %n channel.</numerusform>
            <numerusform>The action failed for %n channels.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n messages are queued in %1.</source>
        <translation>
            <numerusform>%n message is queued in %1.</numerusform>
            <numerusform>%n messages are queued in %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n disabled channels were skipped:</source>
        <translation>
            <numerusform>%n disabled channel was skipped:</numerusform>
            <numerusform>%n disabled channels were skipped:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n channels are deployed.</source>
        <translation>
            <numerusform>%n channel is deployed.</numerusform>
            <numerusform>%n channels are deployed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelDialogs</name>
    <message numerus="yes">
        <source>%n channels</source>
        <translation>
            <numerusform>%n channel</numerusform>
            <numerusform>%n channels</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentViews</name>
    <message numerus="yes">
        <source>%1, %n more matches not shown</source>
        <translation>
            <numerusform>%1, %n more match not shown</numerusform>
            <numerusform>%1, %n more matches not shown</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::DataTypesDialog</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::EndpointLabels</name>
    <message numerus="yes">
        <source>%n recorded answer(s)</source>
        <translation>
            <numerusform>%n recorded answer</numerusform>
            <numerusform>%n recorded answers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::FindBar</name>
    <message numerus="yes">
        <source>%n matches</source>
        <translation>
            <numerusform>%n match</numerusform>
            <numerusform>%n matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n replaced</numerusform>
            <numerusform>%n replaced</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ImportDialogs</name>
    <message numerus="yes">
        <source>%n channels already exist in this workspace.</source>
        <translation>
            <numerusform>%n channel already exists in this workspace.</numerusform>
            <numerusform>%n channels already exist in this workspace.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imported %n workspace items.</source>
        <translation>
            <numerusform>Imported %n workspace item.</numerusform>
            <numerusform>Imported %n workspace items.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imported %n channels.</source>
        <translation>
            <numerusform>Imported %n channel.</numerusform>
            <numerusform>Imported %n channels.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewPane</name>
    <message numerus="yes">
        <source>%1 (%n more in the log)</source>
        <translation>
            <numerusform>%1 (%n more in the log)</numerusform>
            <numerusform>%1 (%n more in the log)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemList</name>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemStrip</name>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::Review</name>
    <message numerus="yes">
        <source>%n message(s) would fail at %1.</source>
        <translation>
            <numerusform>%n message would fail at %1.</numerusform>
            <numerusform>%n messages would fail at %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The sender would get no reply to %n message(s).</source>
        <translation>
            <numerusform>The sender would get no reply to %n message.</numerusform>
            <numerusform>The sender would get no reply to %n messages.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 would get %n message(s) that it does not get now.</source>
        <translation>
            <numerusform>%1 would get %n message that it does not get now.</numerusform>
            <numerusform>%1 would get %n messages that it does not get now.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) not checked</source>
        <translation>
            <numerusform>%n message not checked</numerusform>
            <numerusform>%n messages not checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n message(s) %2</source>
        <translation>
            <numerusform>%1 of %n message %2</numerusform>
            <numerusform>%1 of %n messages %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n edit(s) not checked</source>
        <translation>
            <numerusform>%n edit not checked</numerusform>
            <numerusform>%n edits not checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n saved test(s) expect a different value of %1.</source>
        <translation>
            <numerusform>%n saved test expects a different value of %1.</numerusform>
            <numerusform>%n saved tests expect a different value of %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n test(s) would fail</source>
        <translation>
            <numerusform>%n test would fail</numerusform>
            <numerusform>%n tests would fail</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReviewPage</name>
    <message numerus="yes">
        <source>your edits against %n deployed channel(s)</source>
        <translation>
            <numerusform>your edits against %n deployed channel</numerusform>
            <numerusform>your edits against %n deployed channels</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowResults</name>
    <message numerus="yes">
        <source>%n segments</source>
        <translation>
            <numerusform>%n segment</numerusform>
            <numerusform>%n segments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n item</numerusform>
            <numerusform>%n items</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowText</name>
    <message numerus="yes">
        <source>Table, %n codes</source>
        <translation>
            <numerusform>Table, %n code</numerusform>
            <numerusform>Table, %n codes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>JavaScript, %n lines</source>
        <translation>
            <numerusform>JavaScript, %n line</numerusform>
            <numerusform>JavaScript, %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleEntry</name>
    <message numerus="yes">
        <source>like %n others</source>
        <translation>
            <numerusform>like %n other</numerusform>
            <numerusform>like %n others</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleList</name>
    <message numerus="yes">
        <source>The %n newest messages</source>
        <translation>
            <numerusform>The newest message</numerusform>
            <numerusform>The %n newest messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleStatus</name>
    <message numerus="yes">
        <source>%n of %1 would fail</source>
        <translation>
            <numerusform>%n of %1 would fail</numerusform>
            <numerusform>%n of %1 would fail</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 would warn</source>
        <translation>
            <numerusform>%n of %1 would warn</numerusform>
            <numerusform>%n of %1 would warn</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n test(s) would fail</source>
        <translation>
            <numerusform>%n test would fail</numerusform>
            <numerusform>%n tests would fail</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::SavedTestsView</name>
    <message numerus="yes">
        <source>%n difference(s).</source>
        <translation>
            <numerusform>%n difference.</numerusform>
            <numerusform>%n differences.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptSetModel</name>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepListPane</name>
    <message numerus="yes">
        <source>Move %n steps</source>
        <translation>
            <numerusform>Move %n step</numerusform>
            <numerusform>Move %n steps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Duplicate %n steps</source>
        <translation>
            <numerusform>Duplicate %n step</numerusform>
            <numerusform>Duplicate %n steps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n steps</source>
        <translation>
            <numerusform>Delete %n step</numerusform>
            <numerusform>Delete %n steps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepWithCases</name>
    <message numerus="yes">
        <source>%n case(s) would fail</source>
        <translation>
            <numerusform>%n case would fail</numerusform>
            <numerusform>%n cases would fail</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::TagsDialog</name>
    <message numerus="yes">
        <source>On %n channels</source>
        <translation>
            <numerusform>On %n channel</numerusform>
            <numerusform>On %n channels</numerusform>
        </translation>
    </message>
</context>
</TS>
