// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/page.h"

#include "moc_page.cpp"
