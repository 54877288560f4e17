// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/sample_trait.h"

#include <QCoreApplication>

namespace millrace::authoring {

namespace {

struct SampleTraits
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::SampleTraits)
};

} // namespace

QString traitText(const SampleTrait &trait)
{
    using Kind = SampleTrait::Kind;
    switch (trait.kind) {
    case Kind::None: break;
    case Kind::Repeats: return SampleTraits::tr("%1 repeats").arg(trait.part);
    case Kind::Missing: return SampleTraits::tr("no %1").arg(trait.part);
    case Kind::Empty: return SampleTraits::tr("%1 is empty").arg(trait.part);
    case Kind::Present: return SampleTraits::tr("with %1").arg(trait.part);
    case Kind::Escape: return SampleTraits::tr("%1 has an escape sequence").arg(trait.part);
    case Kind::OtherValue: return SampleTraits::tr("another kind of %1").arg(trait.part);
    }
    return {};
}

} // namespace millrace::authoring
