// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/testing/test_display.h"

#include <QWidget>

namespace millrace::ui {

class DiffView;

/// Shows one test: the fields that differ with the whole content around them or, if none is
/// selected, its input and expected results. No operation can fail. UI thread only.
class TestResultView : public QWidget
{
    Q_OBJECT

public:
    explicit TestResultView(QWidget *parent = nullptr);

    /// Returns the bar above the differences, which the owner fills.
    MessageBar *bar() const { return m_bar; }
    /// Shows `test` and, if it has run, its `outcome`. Keeps the selected field if it still
    /// differs.
    void showTest(const ChannelTest &test, const std::optional<TestOutcome> &outcome,
                  const ChannelConfig &channel, PatientText shown);
    void clear();
    /// Returns the selected difference, or null. The pointer is valid until the next showTest().
    const TestDifference *currentDifference() const;

Q_SIGNALS:
    void currentDifferenceChanged();

private:
    void showContent();

    MessageBar *m_bar;
    QTreeWidget *m_table;
    DiffView *m_content;
    ChannelConfig m_channel;
    TestResults m_expected;
    TestOutcome m_outcome;
    QString m_overview;
    PatientText m_shown = PatientText::Shown;
};

} // namespace millrace::ui
