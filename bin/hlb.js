#!/usr/bin/env node
const { existsSync } = require('node:fs');
const { join } = require('node:path');
const { loadCached } = require('./code-cache.js');

const bundle = join(__dirname, '../dist/bundle/main.cjs');
if (existsSync(bundle)) {
  const [, , command = ''] = process.argv;
  const { main } = loadCached(bundle, command);
  main(process, (url) => import(url));
} else {
  process.stderr.write(`hlb is not built yet: run "npm ci && npm run build" in ${join(__dirname, '..')}\n`);
  process.exitCode = 5;
}
