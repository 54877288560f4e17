// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/starting_policies.h"

#include "ui/messaging/as4/as4_text.h"

#include <algorithm>

namespace millrace::ui {

std::vector<as4::Policy> offeredPolicies(const std::vector<as4::Policy> &stored)
{
    const as4::Policy encrypted{As4Text::tr("Signed and encrypted")};
    as4::Policy onlySigned{As4Text::tr("Signed")};
    onlySigned.security.encrypts = false;

    as4::Policy split = encrypted;
    split.name = As4Text::tr("Encrypted, split and join");
    split.fileSize.splits = true;
    split.receipts.reply = as4::ReplyPattern::Callback;
    split.compressesPayloads = false; // Most large files are compressed already.

    std::vector<as4::Policy> offered = stored;
    for (const as4::Policy &policy : {encrypted, onlySigned, split}) {
        if (std::ranges::count(stored, policy.name, &as4::Policy::name) == 0)
            offered.push_back(policy);
    }
    return offered;
}

} // namespace millrace::ui
