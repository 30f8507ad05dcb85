#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image.
set -euo pipefail
here=${AUTOGRADER:-/autograder}/source
. "$here/settings.sh"

apt-get update
apt-get install --yes --no-install-recommends ca-certificates curl xz-utils
node=node-v$NODE_VERSION-linux-x64.tar.xz
curl --fail --silent --show-error --location \
  "https://nodejs.org/dist/v$NODE_VERSION/$node" \
  | tar --extract --xz --directory /usr/local --strip-components 1
npm install --global "$PACKAGE"
