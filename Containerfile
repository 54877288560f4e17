# SPDX-License-Identifier: GPL-3.0-or-later
# The system in which Millrace is built and tested outside Debian; see packaging/container.sh. It is
# also the dev container. It has no copy of Millrace: the image for servers is in packaging/image.

# Programs from Debian 12 run on more systems than those from a later release.
ARG BASE_IMAGE=docker.io/library/debian:12
FROM $BASE_IMAGE

COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY packaging/toolchain.sh /opt/setup/packaging/
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates \
    && /opt/setup/packaging/toolchain.sh /opt/toolchain && micromamba clean --all --yes
ENV PATH=/opt/toolchain/bin:$PATH

COPY packaging/packages.sh packaging/quickjs.sh /opt/setup/packaging/
WORKDIR /opt/setup
RUN bash -euo pipefail -c '. packaging/packages.sh; \
    install_packages "${build_packages[@]}" "${speed_packages[@]}" "${archive_packages[@]}" \
        "${test_packages[@]}" tini; \
    install_quickjs /opt/quickjs; \
    apt-get clean'

# "all" adds the servers and clients of the full test suite.
ARG TESTS=short
RUN bash -euo pipefail -c '. packaging/packages.sh; \
    [ "$TESTS" != all ] || install_packages "${full_suite_packages[@]}"; \
    apt-get clean'

# The tests have no network, and build/ is a mount. The scripts link to these environments from there.
COPY .python-version /opt/tools/
COPY packaging/python.sh packaging/requirements.txt /opt/tools/packaging/
COPY packaging/eslint /opt/tools/packaging/eslint
RUN cd /opt/tools && bash -euo pipefail -c '. packaging/python.sh; \
    use_python; \
    if [ "$TESTS" = all ]; then packaging/python.sh; packaging/eslint/install.sh; fi; \
    rm -rf ~/.cache/pip ~/.npm'
ENV MILLRACE_TOOLS=/opt/tools/build

# The first account is for dev containers. The second gives a name to the user of the host, without
# which programs such as ssh and initdb refuse to run.
ARG USER_ID=1000
RUN useradd --create-home --shell /bin/bash developer \
    && { getent passwd "$USER_ID" || useradd --no-log-init --uid "$USER_ID" --home-dir /workspaces/millrace/build/home user; }

ENV LANG=C.UTF-8 MILLRACE_QUICKJS=/opt/quickjs CCACHE_DIR=/workspaces/millrace/build/ccache
WORKDIR /workspaces/millrace
# tini passes Ctrl+C on, and reaps the children of the processes that tests kill.
ENTRYPOINT ["tini", "-g", "--"]
CMD ["bash"]
