// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/fetched_rows.h"

#include <QSqlField>
#include <QSqlRecord>
#include <QSqlResult>

namespace millrace {

namespace {

class FetchedResult final : public QSqlResult
{
public:
    FetchedResult(const QSqlDriver *driver, FetchedRows rows)
        : QSqlResult(driver), m_rows(std::move(rows))
    {
        QSqlResult::setSelect(!m_rows.columns.isEmpty());
        QSqlResult::setActive(true);
    }

protected:
    QVariant data(int column) override
    {
        const qsizetype width = m_rows.columns.size();
        return column < width ? m_rows.values.value((at() * width) + column) : QVariant();
    }
    bool isNull(int column) override { return data(column).isNull(); }
    bool reset(const QString & /*sql*/) override { return false; }

    bool fetch(int row) override
    {
        if (row < 0 || row >= size())
            return false;
        setAt(row);
        return true;
    }
    bool fetchFirst() override { return fetch(0); }
    bool fetchLast() override { return fetch(size() - 1); }

    int size() override
    {
        return m_rows.columns.isEmpty() ? 0 : int(m_rows.values.size() / m_rows.columns.size());
    }
    int numRowsAffected() override { return m_rows.changedRows; }
    QSqlRecord record() const override
    {
        QSqlRecord fields;
        for (const QString &name : m_rows.columns)
            fields.append(QSqlField(name));
        return fields;
    }

private:
    const FetchedRows m_rows;
};

} // namespace

QSqlQuery queryOver(const QSqlDriver *driver, FetchedRows rows)
{
    return QSqlQuery(new FetchedResult(driver, std::move(rows)));
}

} // namespace millrace
