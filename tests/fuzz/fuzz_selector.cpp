// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes message selectors: parsing, and evaluation on properties of every type.
#include "engine/base/literals.h"
#include "engine/broker/selector.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

void millrace::fuzz::run(const QByteArray &input)
{
    static const AmqpMessage message{.messageId = u"ID:1"_s,
                                     .subject = u"type"_s,
                                     .properties = {{u"b"_s, true},
                                                    {u"d"_s, 0.5},
                                                    {u"n"_s, std::numeric_limits<qint64>::min()},
                                                    {u"s"_s, QString(1000, u'a')},
                                                    {u"u"_s, std::numeric_limits<quint64>::max()},
                                                    {u"x"_s, QByteArray("x")}}};
    const QString text = QString::fromUtf8(input);
    const Result<broker::Selector> selector = broker::Selector::parse(text);
    if (!selector || selector->selectsAll())
        return;
    const bool matches = selector->matches(message);
    if (const Result<broker::Selector> negated = broker::Selector::parse(u"NOT (%1)"_s.arg(text)))
        require(!(negated->matches(message) && matches));
}
