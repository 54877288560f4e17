// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/test_peer.h"

#include <QWidget>

#include <optional>

class QPlainTextEdit;
class QStackedLayout;

namespace millrace::ui {

class ColorLabel;
class HexView;
class SegmentedSwitch;

/// Shows the outcome of a TestExchange, and its message or reply as text or bytes. No operation can
/// fail. UI thread only.
class ExchangeView : public QWidget
{
    Q_OBJECT

public:
    /// The two halves of an exchange.
    enum class Part { Message, Reply };

    /// `name` is the prefix of object names. `placeholder` is shown while there is no exchange.
    ExchangeView(const QString &name, Part part, const QString &placeholder, QWidget *parent);

    void setExchange(const std::optional<TestExchange> &exchange);
    /// Returns a few words about the reply, such as "AA", or why there is none.
    static QString outcomeText(const TestExchange &exchange);

private:
    void showExchange();

    const QString m_placeholder;
    std::optional<TestExchange> m_exchange;
    SegmentedSwitch *m_part;
    SegmentedSwitch *m_form;
    ColorLabel *m_outcome;
    QPlainTextEdit *m_text;
    HexView *m_hex;
    QStackedLayout *m_stack;
};

} // namespace millrace::ui
