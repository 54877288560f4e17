// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/message_filter/filter_completion.h"

#include <QTimer>

class QKeyEvent;
class QLineEdit;

namespace millrace::ui {

class ChoiceList;

/// Lists completions below a line edit while the user types at its end, and for Down or Ctrl+Space.
/// The engine is asked after a pause, and an outdated request is canceled, so typing never waits.
/// If it fails, the list lacks its rows. No row is chosen until the user moves to it. UI thread
/// only.
class SearchCompleter : public QObject
{
    Q_OBJECT

public:
    /// `field` owns this object, and `source` must outlive it. `point` reads the field's text.
    SearchCompleter(QLineEdit *field, const CompletionSource &source,
                    std::function<CompletionPoint()> point);
    ~SearchCompleter() override;

    /// Lists the completions, even if nothing has been typed.
    void open();
    void close();

Q_SIGNALS:
    /// The list has been closed. The receiver changes the text.
    void chosen(const millrace::ui::CompletionPoint &point,
                const millrace::ui::FilterChoice &choice);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void followTyping();
    void ask(CountingEffort effort);
    void abandon();
    void showChoices();
    void choose(int row);
    bool takeKey(const QKeyEvent &event);

    QLineEdit *m_field;
    const CompletionSource &m_source;
    const std::function<CompletionPoint()> m_readPoint;
    ChoiceList *m_list;
    CompletionPoint m_point;
    SearchCompletions m_found;
    QTimer m_pause;
    QFuture<void> m_request;
    LatestRequest m_latest;
};

} // namespace millrace::ui
