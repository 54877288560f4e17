# SPDX-License-Identifier: GPL-3.0-or-later
# The precompiled header of the UI tests needs Qt Network.
millrace_add_module_tests(ui_broker_tests DEPENDS millrace_ui_broker Qt6::Network)
