// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/errors/channel_problem.h"

#include <QCoreApplication>

namespace millrace::ui {

/// The first step toward solving a problem. A plain value; nothing can fail.
struct ProblemRemedy
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ProblemRemedy)

public:
    enum class Kind {
        OpenLocation,
        MapPaths,
        AddKey,
        AddLibrary,
        AddDriver,
        Deploy,
        ChooseLibraries,
        OpenTemplate,
        UpdateTable,
        RecordHeader
    };

    Kind kind = Kind::OpenLocation;
    QString label; ///< Translated.
    QString name = {}; ///< Of the key, or of the code template as "library / template".

    static ProblemRemedy of(const ChannelProblem &problem);
};

} // namespace millrace::ui
