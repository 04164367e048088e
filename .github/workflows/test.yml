name: Test

on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # The runner image already has Chrome and Firefox.
      - name: Install WebKit
        if: matrix.shard == 1
        run: sudo apt-get update && sudo apt-get install -y webkit2gtk-driver xvfb
      - run: npm test -- --shard ${{ matrix.shard }}/3
      - run: npm run test:rest -- --slow --shard ${{ matrix.shard }}/3
      - name: Upload Playwright traces
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 7

  # The README's two commands, each in a fresh clone.
  readme:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        command: [start, test]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm install
      - name: npm start
        if: matrix.command == 'start'
        run: npx tsx scripts/check/start.ts
      - if: matrix.command == 'test'
        run: npm test

  full:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # The full run takes many hours of processor time, so eight machines share it.
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # The runner image already has Chrome and Firefox.
      - name: Install WebKit
        if: matrix.shard == 1
        run: sudo apt-get update && sudo apt-get install -y webkit2gtk-driver xvfb
      - run: npm run test:full -- --shard ${{ matrix.shard }}/8
      - name: Upload Playwright traces
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-full-${{ matrix.shard }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 7
