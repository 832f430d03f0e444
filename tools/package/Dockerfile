# An image with `sim`, the library, a compiler and Python. Build it in the root of the source tree:
#
#   docker build -f tools/package/Dockerfile -t ordeal .
#   docker run --rm -v "$PWD:/project" ordeal sim run scenarios
#
# To trace external programs, see the options for Docker in docs/how_to/test_your_own_server.md.
ARG BASE=debian:12

FROM ${BASE} AS build
ARG ORDEAL_REPOSITORY=
COPY . /source
RUN cp "$(/source/dev package)" /ordeal.deb

FROM ${BASE}
RUN --mount=from=build,target=/build \
    bash /build/source/.github/actions/setup-ordeal/setup.sh install true /build/ordeal.deb && \
    apt-get install --yes --no-install-recommends python3 && \
    rm -rf /var/lib/apt/lists/*
WORKDIR /project
CMD ["sim"]
