# A tag such as v0.4.0 publishes a release, the npm package and the page. CONTRIBUTING.md says what to set up once.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    needs: test
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo xtask release
      - name: The tag is the version
        run: test -f "target/release-files/netsplit-${GITHUB_REF_NAME#v}.tgz"
      - uses: actions/upload-artifact@v7
        with:
          name: files-linux
          path: target/release-files/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  binary:
    needs: build
    strategy:
      matrix:
        include:
          # Linked statically, for distributions whose glibc is older than the runner's.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: macos-latest, target: aarch64-apple-darwin }
          - { os: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          name: files-linux
          path: linux
      - name: Every binary carries the same page
        run: cp linux/netsplit-*.tgz assets/page.tgz
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --target ${{ matrix.target }}
      - run: cargo xtask release --binary --target ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: files-${{ matrix.target }}
          path: target/release-files/netsplit-*

  release:
    needs: binary
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: files-*
          merge-multiple: true
          path: files
      - name: Checksums of all files
        working-directory: files
        run: sha256sum dist.zip netsplit* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" files/* --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  npm:
    needs: release
    runs-on: ubuntu-latest
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: files-linux
      # Its npm is new enough for trusted publishing, which needs no stored token.
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # npm holds the repository that a package names against the one that publishes it.
      - run: |
          tar -xzf netsplit-*.tgz
          cd package
          npm pkg set "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm publish

  page:
    needs: release
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
