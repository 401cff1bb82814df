#!/bin/sh
# `npm run release` writes the npm package, an archive with Node for each platform, the Containerfile and SHA256SUMS.
set -eu

usage='Usage: npm run release -- [--out DIR] [--node-mirror URL | --node DIR] [PLATFORM...]
  --out DIR          where the files go; dist/release by default
  --node-mirror URL  a folder with SHASUMS256.txt and the archives of one release of Node; file:///DIR works offline
  --node DIR         packs the Node that is installed as DIR/bin/node, unverified and only for its own platform
  PLATFORM           linux-x64, linux-arm64, darwin-x64 or darwin-arm64; all of them by default'

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

sha256() {
  if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}

download() {
  curl --fail --silent --show-error --location --proto-redir =https --output "$work/$1" "$mirror/$1" ||
    fail "Cannot download $mirror/$1. Without the internet, use --node-mirror or --node."
}

# Puts the official build for the platform $1 into $work/$1.
fetch_node() {
  line=$(grep -E "^[0-9a-f]{64}  node-v[0-9.]+-$1\.tar\.gz$" "$work/SHASUMS256.txt") ||
    fail "$mirror/SHASUMS256.txt lists no archive for $1."
  file=${line##* }
  download "$file"
  found=$(sha256 <"$work/$file")
  [ "${found%% *}" = "${line%% *}" ] ||
    fail "Expected the checksum ${line%% *} for $mirror/$file, but found ${found%% *}. Check the mirror."
  mkdir "$work/$1"
  tar -xzf "$work/$file" -C "$work/$1" --strip-components=1 "${file%.tar.gz}/bin/node" "${file%.tar.gz}/LICENSE"
  echo "Verified $file" >&2
}

# Puts the installed Node into $work/$1, with the libraries that it loads from ../lib, as the build of conda-forge does.
copy_node() {
  mkdir -p "$work/$1/bin" "$work/$1/lib"
  cp "$installed/bin/node" "$work/$1/bin"
  if command -v ldd >/dev/null; then
    ldd "$installed/bin/node" | sed -n 's|.* => \(.*/bin/\.\./lib/.*\) (0x.*|\1|p' |
      while read -r library; do cp "$library" "$work/$1/lib"; done
  fi
  copied=$("$work/$1/bin/node" --version) || fail "The Node of $installed does not run in a different folder."
  if [ -f "$installed/LICENSE" ]; then cp "$installed/LICENSE" "$work/$1"; fi
  echo "Copied Node $copied from $installed. Do not publish this archive: it may lack licenses." >&2
}

project=$(cd "$(dirname "$0")/.." && pwd)
# Node 24 is maintained until April 2028. Later builds need libatomic, which minimal systems lack:
# https://github.com/nodejs/node/issues/60790
mirror=https://nodejs.org/dist/latest-v24.x
out=$project/dist/release installed='' platforms=''
while [ $# -gt 0 ]; do
  case $1 in
    --out) out=${2:?$usage} && shift ;;
    --node-mirror) mirror=${2:?$usage} && shift ;;
    --node) installed=${2:?$usage} && shift ;;
    linux-x64 | linux-arm64 | darwin-x64 | darwin-arm64) platforms="$platforms $1" ;;
    *) fail "$usage" ;;
  esac
  shift
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ -n "$installed" ]; then
  [ -z "$platforms" ] || fail '--node takes no PLATFORM.' "$usage"
  platforms=$("$installed/bin/node" -p 'process.platform + "-" + process.arch')
  copy_node "$platforms"
else
  platforms=${platforms:-linux-x64 linux-arm64 darwin-x64 darwin-arm64}
  download SHASUMS256.txt
  for platform in $platforms; do fetch_node "$platform"; done
fi

mkdir -p "$out"
cd "$out"
out=$PWD
package=$(cd "$project" && npm pack --silent --ignore-scripts --pack-destination "$out")
tar -xzf "$package" -C "$work"
tree=$work/package
cp "$project/package-lock.json" "$tree"
# Without the optional native parts of ssh2, the same files run on every platform.
(cd "$tree" && npm ci --omit=dev --omit=optional --ignore-scripts --no-audit --no-fund >&2)
cat >"$tree/hlb" <<'END'
#!/bin/sh
dir=$(dirname "$(readlink -f "$0")")
exec "$dir/node/bin/node" "$dir/bin/hlb.js" "$@"
END
chmod +x "$tree/hlb"

cp "$project/tools/Containerfile" .
set -- Containerfile "$package"
for platform in $platforms; do
  name=${package%.tgz}-$platform
  mv "$tree" "$work/$name"
  tree=$work/$name
  rm -rf "$tree/node"
  mv "$work/$platform" "$tree/node"
  # When root unpacks an archive, tar keeps owners and modes, and no other user must be able to change the program.
  chmod -R a+rX,go-w "$tree"
  tar -czf "$name.tar.gz" --owner=0 --group=0 --numeric-owner -C "$work" "$name"
  set -- "$@" "$name.tar.gz"
done
sha256 "$@" >SHA256SUMS
for file in "$@" SHA256SUMS; do echo "$out/$file"; done
