#!/bin/sh
# Renders docs/diagrams with Graphviz. The pictures are committed, so that code hosts show them and the site needs no plugin.
# Each ends with the checksum of its source, by which a test finds a stale one.
set -eu
font=Helvetica
for source in docs/diagrams/*.dot; do
  {
    dot -Tsvg -Gpad=0.15 -Gfontname=$font -Gfontsize=12 \
      -Nfontname=$font -Nfontsize=12 -Nshape=box -Nstyle=rounded,filled -Nfillcolor='#eef1f5' -Ncolor='#8b949e' \
      -Efontname=$font -Efontsize=11 -Ecolor='#59616a' -Earrowsize=0.7 "$source"
    echo "<!-- $(sha256sum "$source") -->"
  } > "${source%.dot}.svg"
done
