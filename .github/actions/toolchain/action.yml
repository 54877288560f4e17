# SPDX-License-Identifier: GPL-3.0-or-later
name: toolchain
description: Installs the compilers and interpreters that are newer than Debian's
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - run: packaging/toolchain.sh /opt/toolchain && echo /opt/toolchain/bin >>"$GITHUB_PATH"
      shell: bash
