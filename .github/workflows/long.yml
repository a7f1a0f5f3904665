name: long

# The tests that take too long for every push.
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat. By default it is this run's number.
        type: string

permissions:
  contents: read

jobs:
  long:
    name: long tests with seed ${{ inputs.seed || github.run_number }}
    runs-on: ubuntu-latest
    timeout-minutes: 80
    # ci.yml says why this needs a container.
    container:
      image: node:22-bookworm
      options: --privileged --init --shm-size=2g
    env:
      # Firefox refuses to run as root in a home folder of another user.
      HOME: /root
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Installing empties node_modules, so it comes before the cache.
      - run: node scripts/run/setup.mjs --all
      - uses: actions/cache@v5
        with:
          path: node_modules/.cache/films
          key: films-${{ github.sha }}
          restore-keys: films-
      - run: npm run test:long
        env:
          SEED: ${{ inputs.seed || github.run_number }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: long-results
          path: test-results
          if-no-files-found: ignore

  recipes:
    name: recipes for site generators
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - name: Install Hugo and MkDocs
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends hugo
          pipx install --include-deps mkdocs-material
      - run: node scripts/run/setup.mjs
      - uses: actions/cache@v5
        with:
          path: node_modules/.cache/films
          key: films-${{ github.sha }}
          restore-keys: films-
      - run: npm run test:recipes
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: recipe-results
          path: test-results
          if-no-files-found: ignore
