// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/base/result.h"
#include "engine/base/when_ready.h"
#include "ui/common/tabbed_page/content_preview.h"
#include "ui/common/tabbed_page/row_table.h"

class QHBoxLayout;
class QLabel;
class QToolButton;

namespace millrace::ui {

class EmptyState;

/// Lists messages or documents page by page, beside the content of the selected one. Row keys are
/// numbers. Errors appear in place of the rows or the content. UI thread only.
class ContentList : public QWidget
{
    Q_OBJECT

public:
    static constexpr int pageSize = 100;

    /// Rows, and the position of the following page if there is one.
    struct Rows
    {
        std::vector<StateRow> rows;
        std::optional<qint64> next = {};
    };

    /// Why there are no rows. With a title, an EmptyState takes the place of the list.
    struct Notice
    {
        QString text = {};
        QString title = {};
    };

    /// See RowTable for `name`, `title` and `columns`.
    ContentList(const QString &name, const QString &title,
                const std::vector<RowTable::Column> &columns, QWidget *parent);

    /// Returns the page for the result of a request for `pageSize + 1` rows. The extra row tells
    /// whether another page follows.
    static Rows firstPage(std::vector<StateRow> rows);

    /// Adds a field above the rows.
    void addFilter(QWidget *field);
    RowTable *table() const { return m_table; }
    std::vector<qint64> selectedNumbers() const;
    /// Returns the position of the current page, which is 0 for the first.
    qint64 position() const { return m_positions.back(); }
    /// Returns whether the result of loadRows() is outstanding.
    bool isLoading() const { return m_isLoading; }
    /// Empties the list, shows `notice`, and returns to the first page.
    void reset(const Notice &notice);
    /// Likewise, before new rows are loaded.
    void reset() { reset(Notice()); }

    /// Shows the Rows that `toRows` makes of the result, or `notice` if there are none. Earlier
    /// requests are dropped.
    template<typename T, typename ToRows>
    void loadRows(const QFuture<Result<T>> &future, const Notice &notice, ToRows toRows)
    {
        m_isLoading = true;
        whenReady(this, future,
                  m_rowsRequest.start().guard([this, notice, toRows](const Result<T> &result) {
                      showRows(result ? toRows(*result) : Rows(),
                               result ? notice : Notice{result.error().message});
                  }));
    }
    /// Shows the PreviewContent that `toContent` makes of the result, unless the selection changes
    /// first.
    template<typename T, typename ToContent>
    void loadContent(const QFuture<Result<T>> &future, ToContent toContent)
    {
        whenReady(this, future,
                  m_contentRequest.current().guard([this, toContent](const Result<T> &result) {
                      if (result)
                          m_preview->setContent(toContent(*result));
                      else
                          m_preview->setNotice(result.error().message);
                  }));
    }

Q_SIGNALS:
    /// Emitted with each new list of rows, to tell whether the empty state is shown.
    void shown(bool isEmpty);
    /// Asks for loadRows() at position().
    void rowsRequested();
    /// Asks for loadContent(). Views of content are audited, so only the user selects rows.
    void contentRequested(qint64 number);

private:
    void showRows(Rows rows, const Notice &notice);
    void showSelection();

    EmptyState *m_emptyState;
    RowTable *m_table = nullptr;
    ContentPreview *m_preview = nullptr;
    QHBoxLayout *m_filters;
    QToolButton *m_previousButton = nullptr;
    QLabel *m_pageLabel = nullptr;
    QToolButton *m_nextButton = nullptr;
    std::vector<qint64> m_positions{0}; ///< Of the pages up to the current one.
    std::optional<qint64> m_next;
    LatestRequest m_rowsRequest;
    LatestRequest m_contentRequest;
    bool m_isLoading = false;
};

} // namespace millrace::ui
