# Runs what every change must pass. The release workflow calls this one before it builds anything.
name: CI

on:
  pull_request:
  # A pull request can only restore caches that were saved on its own branch or on main.
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      # Tools, compiled dependencies and built pages. Each is stored under its version or digest, so any earlier cache is safe.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/netsplit
          key: netsplit-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ github.sha }}
          restore-keys: netsplit-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-
      - run: .ci/run
