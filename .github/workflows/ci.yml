name: CI

on:
  push:
    branches: [main]
  pull_request:
  # A run that is started by hand is the release check.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ github.event_name }}
  cancel-in-progress: true

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'workflow_dispatch' && 150 || 60 }}
    # .ci/run installs its tools from Debian. It needs privileges for the namespaces and mounts of its tests.
    container:
      image: node:26-bookworm
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: github.event_name != 'workflow_dispatch'
        run: .ci/run
      - if: github.event_name == 'workflow_dispatch'
        run: .ci/release
