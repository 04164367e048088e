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
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
        # The full run takes many hours of processor time, so eight machines share it.
        shard: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '[1, 2, 3, 4, 5, 6, 7, 8]' || '[1]') }}
    env:
      FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci

      # The runner image already has Chrome and Firefox.
      - if: env.FULL == 'false'
        run: npm test && npm run test:rest
      - name: Install WebKit
        if: env.FULL == 'true' && matrix.shard == 1
        run: sudo apt-get update && sudo apt-get install -y webkit2gtk-driver xvfb
      - if: env.FULL == 'true'
        run: npm run test:full -- --shard ${{ matrix.shard }}/8

      - name: Upload Playwright traces
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-node-${{ matrix.node }}-${{ matrix.shard }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 7
