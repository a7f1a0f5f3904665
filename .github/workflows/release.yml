name: release

# docs/contributors/publishing.md says what the owner sets up first.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  pack:
    name: test and pack
    runs-on: ubuntu-latest
    timeout-minutes: 120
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
      - name: The tag and the repository are those of package.json
        run: |
          version=$(node -p 'require("./package.json").version')
          repository=$(node -p 'require("./package.json").repository?.url')
          wanted="git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
          if [ "$repository" != "$wanted" ]; then
            echo "::error::Provenance needs the repository in package.json: npm pkg set repository.url=$wanted"
            exit 1
          fi
      - run: .ci/run
      - run: npm run test:long -- --built
      - run: npm pack
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: kube-orrery-*.tgz
          if-no-files-found: error

  # npm trusts this job by the name of this file and of the environment. No code of the project or of its
  # dependencies runs in it.
  publish:
    name: publish to npm
    needs: pack
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: npm
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
      - uses: actions/setup-node@v7
        with:
          # Trusted publishing needs npm 11.5.1 or later, which Node 22 does not include.
          node-version: 24
          registry-url: https://registry.npmjs.org
      - run: npm publish ./kube-orrery-*.tgz --provenance --access public --ignore-scripts --tag "$CHANNEL"
        env:
          CHANNEL: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
