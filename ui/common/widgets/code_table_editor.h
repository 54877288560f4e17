// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

#include <QHash>
#include <QWidget>

class QTableWidget;

namespace millrace::ui {

class ErrorLine;

/// Edits pairs of codes by typing, by pasting two columns and by importing a CSV file. What cannot
/// be read is reported below the table, and changes nothing. UI thread only.
class CodeTableEditor : public QWidget
{
    Q_OBJECT

public:
    /// Decides the headings, and whether a file may start with those of a lookup table.
    enum class Purpose { Conversion, LookupTable };

    explicit CodeTableEditor(Purpose purpose = Purpose::Conversion, QWidget *parent = nullptr);

    void setCodes(const authoring::mapping::CodeTable &codes);
    /// Shows the meanings of inbound codes. A code that the table lacks gets a row, which counts
    /// only once it has an outbound code.
    void suggest(const std::vector<std::pair<QString, QString>> &meanings);
    /// Offers these while an outbound code is typed.
    void offerOutboundCodes(const QStringList &codes);
    /// Returns the table. Fails with Invalid, and shows why, if an inbound code is there twice.
    Result<authoring::mapping::CodeTable> codes();
    /// Like codes(), without the check.
    authoring::mapping::CodeTable rows() const;

    /// Makes the row with this index in setCodes() the current one.
    void goToRow(int row);
    enum class Search { FromTop, Next };
    /// Goes to a row that contains `text` in any case, or says that there is none.
    void findRow(const QString &text, Search search);

    /// Adds the rows of `text`; see mapping::readCodeTable(). They replace those for the same
    /// codes.
    void addText(const QByteArray &text);
    void importFile(const QString &fileName);

Q_SIGNALS:
    /// Emitted once for each change by the user, addText() or importFile().
    void edited();

private:
    int rowFor(const QString &code);
    bool isInUse(int row) const;
    void appendRows(const authoring::mapping::CodeTable &codes);
    void showMeaning(int row);
    void paste();
    void removeSelectedRows();
    void chooseFile();
    void showError(const QString &text);

    const Purpose m_purpose;
    QTableWidget *m_table;
    ErrorLine *m_error;
    QHash<QString, QString> m_meanings; ///< By inbound code.
};

} // namespace millrace::ui
