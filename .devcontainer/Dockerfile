# ./dev installs the compiler and the libraries. `./dev fresh --restricted trixie` imitates this container.
FROM debian:13
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates ccache git less python3 sudo \
  && useradd --create-home --shell /bin/bash developer \
  && echo 'developer ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/developer
ENV LANG=C.UTF-8
