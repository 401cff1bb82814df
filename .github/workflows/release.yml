# A tag such as v0.2.0 tests, packs and publishes that version. CONTRIBUTING.md says what to do before.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  pack:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          # The age of the track record is counted in commits.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - name: Compare the tag with package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - name: Refuse a row of the track record that is missing, has failed or is stale
        run: npm run track-record
      - run: npm run check
      # npm accepts a provenance only for the repository that the package names.
      - run: npm pkg set repository.type=git repository.url="git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm pack
      - run: npm run check:types -- hlb-*.tgz
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: hlb-*.tgz
          if-no-files-found: error
      - run: tools/standalone.sh
      - uses: actions/upload-artifact@v4
        with:
          name: standalone
          path: hlb-*-linux-x64.tar.gz
          if-no-files-found: error

  attach:
    needs: publish
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: standalone
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes hlb-*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}

  publish:
    needs: pack
    runs-on: ubuntu-24.04
    environment: npm
    permissions:
      # This workflow is a trusted publisher on npm, so it needs no token.
      id-token: write
    steps:
      - uses: actions/setup-node@v5
        with:
          # The first version whose npm supports trusted publishers.
          node-version: 24
      - uses: actions/download-artifact@v5
        with:
          name: package
      - run: npm publish --provenance --access public ./hlb-*.tgz
