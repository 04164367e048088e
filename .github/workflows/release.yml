name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm run release -- --tag "$GITHUB_REF_NAME"
      - run: npm run site:check -- --links-only
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release
          if-no-files-found: error

  # A job of its own, so that no dependency runs with a token that can write.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      actions: read
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - run: gh run download "$GITHUB_RUN_ID" --name release
      - run: >-
          gh release create "$GITHUB_REF_NAME" kube-orrery-* --verify-tag
          --title "Kube Orrery ${GITHUB_REF_NAME#v}" --notes-file notes.txt
          --prerelease=${{ contains(github.ref_name, '-') }}
