# Runs the README's first commands on each operating system. The full checks are in .ci/run, which needs Linux.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  quick-start:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: ["25"]
        include:
          - os: ubuntu-latest
            java: "27" # the newest release
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      - if: runner.os != 'Windows'
        run: ./jbang check 5c
      - if: runner.os != 'Windows'
        run: ./jbang test
      - if: runner.os == 'Windows'
        shell: cmd
        run: .\jbang.cmd check 5c
