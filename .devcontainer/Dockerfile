# ./dev installs the libraries. `./dev fresh --restricted trixie` imitates this container.
FROM debian:13
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates ccache git less python3 sudo \
  && useradd --create-home --shell /bin/bash developer \
  && echo 'developer ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/developer
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY toolchain.sh /tmp/
RUN bash /tmp/toolchain.sh install \
  && micromamba create --yes --override-channels --channel conda-forge --always-copy --prefix /opt/node nodejs=26 \
  && ln -s /opt/node/bin/node /opt/node/bin/npm /opt/node/bin/npx /usr/local/bin \
  && micromamba clean --all --force-pkgs-dirs --yes
ENV LANG=C.UTF-8
