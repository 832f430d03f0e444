# Publishes a release when a tag such as v0.2.0 is pushed. It has one package per distribution release,
# because the static libraries can be linked only where they were built. The action setup-ordeal downloads
# the packages by these names.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  package:
    strategy:
      matrix:
        image: ['debian:12', 'debian:13', 'ubuntu:24.04']
    runs-on: ubuntu-24.04
    container: ${{ matrix.image }}
    steps:
      - uses: actions/checkout@v4
      - name: Check that the tag is the version
        run: |
          version=$(sed -n 's/^project(ordeal VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but CMakeLists.txt has the version $version."
            exit 1
          fi
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          generate-run-shell: false
      - run: |
          apt-get update && apt-get install --yes ca-certificates
          bash .github/actions/setup-ordeal/toolchain.sh install
      - name: Build the package
        env:
          IMAGE: ${{ matrix.image }}
          ORDEAL_REPOSITORY: ${{ github.repository }}  # recorded for the workflows that `sim new` writes
        run: |
          package=$(CI='' ./dev package)
          mkdir dist
          cp "$package" "dist/ordeal_${GITHUB_REF_NAME#v}_${IMAGE/:/}_$(dpkg --print-architecture).deb"
      - uses: ./.github/actions/setup-ordeal
        with:
          package: dist/*.deb
          library: true
      - name: Test the package with a new project
        run: |
          cd "$RUNNER_TEMP"
          sim new smoke
          cd smoke
          cmake -B build
          cmake --build build
          ctest --test-dir build --output-on-failure
      - uses: actions/upload-artifact@v4
        with:
          name: package-${{ strategy.job-index }}
          path: dist
  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum ordeal_*.deb >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" ordeal_*.deb SHA256SUMS --verify-tag \
            --title "Ordeal ${GITHUB_REF_NAME#v}" --notes 'See docs/changelog.md.'
