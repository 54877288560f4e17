# SPDX-License-Identifier: GPL-3.0-or-later
name: ci
on:
  push:
    branches: [main]
    tags: ['*']
  pull_request:
  schedule:
    - cron: '17 2 * * *'

jobs:
  test:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        debian: ['12', '13']
    runs-on: ubuntu-latest
    container: debian:${{ matrix.debian }}
    timeout-minutes: 90
    steps:
      # packaging/lint.py asks git which files are new.
      - run: apt-get update && apt-get install --yes git && git config --global safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-${{ matrix.debian }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.debian }}-
      - uses: ./.github/actions/toolchain
      - run: .ci/run

  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # For the mounts in the systems that the scripts create.
    timeout-minutes: 180
    steps:
      # Without git, the version would not name the commit.
      - run: apt-get update && apt-get install --yes git && git config --global safe.directory '*'
      - uses: actions/checkout@v4
      - uses: ./.github/actions/toolchain
      - run: packaging/release.sh
      - name: Check that the tag names this version
        run: test -e "build/dist/millrace-${GITHUB_REF_NAME#v}-oci.tar"
      - run: packaging/check_release.sh /tmp/roots
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/dist/
          compression-level: 0

  nightly:
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        part: [suite, release, non-unity, asan, tsan, tidy, fuzz, accounting, soak, soak-postgres, interop]
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 300
    steps:
      # Without git, the checkout has no history, which the part "tidy" needs.
      - run: apt-get update && apt-get install --yes git && git config --global safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - run: packaging/nightly.sh ${{ matrix.part }}
