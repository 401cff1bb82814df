name: Check
on:
  push:
    branches: ['**']
  pull_request:
permissions:
  contents: read
concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      matrix:
        # The oldest version that hlb supports, that of the archives, and the newest LTS.
        node: [20, 24, 26]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      # Format, lint, types, unused code, "npm test" and the package's metadata.
      - run: npm run check
