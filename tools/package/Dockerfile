# An image with `sim`, the library, a compiler and Python. Build it in the root of the source tree:
#
#   docker build -f tools/package/Dockerfile -t ordeal .
#   docker run --rm -v "$PWD:/project" ordeal sim run scenarios
#
# To trace external programs, see the options for Docker in docs/how_to/test_your_own_server.md.
ARG BASE=debian:12

FROM ${BASE} AS toolchain
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY .github/actions/setup-ordeal/toolchain.sh /tmp/
RUN bash /tmp/toolchain.sh install && micromamba clean --all --force-pkgs-dirs --yes

FROM toolchain AS build
ARG ORDEAL_REPOSITORY=
COPY . /source
RUN cp "$(/source/dev package)" /ordeal.deb

FROM toolchain
RUN --mount=from=build,target=/build \
    bash /build/source/.github/actions/setup-ordeal/setup.sh install true /build/ordeal.deb && \
    apt-get install --yes --no-install-recommends python3 && \
    rm -rf /var/lib/apt/lists/*
WORKDIR /project
CMD ["sim"]
