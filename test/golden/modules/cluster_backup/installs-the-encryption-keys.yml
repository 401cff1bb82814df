params: { state: keys_installed, path: /b, cluster: { cluster_name: prod } }
changes:
  - kind: run
    shell: |-
      cd -- '/b' || exit
      kept=/var/lib/hlb/replaced-1700000000
      put() {
      ! cmp -s -- "files$1" "$1" || return 0
      [ ! -e "$1" ] || (umask 077; mkdir -p -- "$kept${1%/*}" && cp -pL -- "$1" "$kept$1") || return
      (umask 022; mkdir -p -- "${1%/*}/") && cp -p -- "files$1" "$1.hlb-new" && mv -f -- "$1.hlb-new" "$1"
      }
      keys=$(sed -n 's/.*"encryption_file": "\([^"]*\)".*/\1/p' manifest.json) || exit
      [ -z "$keys" ] || put "$keys" || exit
    summary: install the encryption keys of the backup
