// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/channel_problem.h"

namespace millrace {

bool ChannelProblem::isAboutPortability() const
{
    return diagnostic.type().category == DiagnosticCategory::Portability;
}

bool ChannelProblem::isAboutPruner() const
{
    return is("pruner-off"_code);
}

QString ChannelProblem::capitalizedText() const
{
    QString result = text();
    const auto isLeadingName = [&result](const QString &argument) {
        return !argument.isEmpty() && !argument.contains(u' ') && result.startsWith(argument)
            && (result == argument || !result.at(argument.size()).isLetter());
    };
    if (!result.isEmpty() && std::ranges::none_of(diagnostic.arguments, isLeadingName))
        result[0] = result[0].toUpper();
    return result;
}

QString ChannelProblem::sentence() const
{
    return where.isEmpty() ? text() : u"%1: %2"_s.arg(where, text());
}

QString ChannelProblem::sentenceWithCode() const
{
    return u"%1 [%2]"_s.arg(sentence(), QString::fromLatin1(diagnostic.code));
}

} // namespace millrace
