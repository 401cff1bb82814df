const { createHash } = require('node:crypto');
const {
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} = require('node:fs');
const { homedir } = require('node:os');
const { basename, dirname, isAbsolute, join } = require('node:path');
const { Script } = require('node:vm');

module.exports = { loadCached };

/**
 * Loads a CommonJS file, and the files beside it that it requires, with the compiled code that an earlier run of the same
 * command has cached. This halves the time to start. Node's own compile cache needs Node 22, and is in a folder where other
 * users can write.
 */
function loadCached(file, command) {
  const known = require.cache[file];
  if (known !== undefined) return known.exports;
  const source = readAsFunction(file);
  // V8 only compares the length of the source with that of the cached code. The name of the cache file therefore contains
  // the checksum at the end of the source.
  const sum = source.slice(-tail.length - 17, -tail.length - 1);
  const name = `${sum}-${process.version}-${process.arch}-${commands.has(command) ? command : 'hlb'}-${basename(file, '.cjs')}`;
  const dir = cacheFolder();
  const cached = dir === undefined ? undefined : readCached(join(dir, name));
  const script = new Script(source, { filename: file, cachedData: cached?.code });
  const loaded = { exports: {} };
  // Modules beside a playbook import the same instance from there.
  require.cache[file] = loaded;
  const required = new Set();
  const requireBeside = (path) => {
    if (path.startsWith('./')) return loadCached(join(dirname(file), path), command);
    required.add(path);
    return require(path);
  };
  script.runInThisContext()(loaded.exports, requireBeside, loaded, file, dirname(file));
  if (dir !== undefined) {
    const accepted = script.cachedDataRejected ? undefined : cached;
    const parts = () => [...required, ...(loaded.exports.loadedParts?.() ?? [])];
    process.once('exit', () => extend(dir, name, accepted, script, parts()));
  }
  return loaded.exports;
}

/**
 * Caches the compiled code of a script, with all functions that this run has called, if there is no cache yet or the run
 * has loaded a new part: a module of hlb, or a package such as ssh2. Earlier runs may have had `--syntax-check`.
 */
function extend(dir, name, cached, script, loadedParts) {
  const parts = [...new Set([...(cached?.parts ?? []), ...loadedParts])];
  if (parts.length === cached?.parts.length) return;
  const code = script.createCachedData();
  // In a long run, V8 discards the code of functions that are not called any more, such as those of the start.
  if (code.length > (cached?.code.length ?? 0)) save(dir, name, { code, parts });
}

const [head, tail] = ['(function (exports, require, module, __filename, __dirname) {', '})'];

/** Reads a file of ASCII between `head` and `tail`. Joining them as strings would copy megabytes once more. */
function readAsFunction(path) {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const bytes = Buffer.allocUnsafe(head.length + size + tail.length);
    const start = bytes.write(head);
    const end = start + readSync(file, bytes, start, size);
    return bytes.toString('latin1', 0, end + bytes.write(tail, end));
  } finally {
    closeSync(file);
  }
}

/** The commands that also load the second file. Each has its own cache, with the functions that it calls. */
const commands = new Set(
  'play plan apply doctor status check inventory run ping facts vars vault lab schema doc explain completion'.split(
    ' ',
  ),
);

const cacheFileName = /^[0-9a-f]{16}-v[\d.]+[^-]*-\w+-[a-z]+-(main|work)(\.\d+)?$/;
/** Enough for all commands of one version. Cached code takes up to 3 MB. */
const mostFiles = 40;

/** Returns the cache folder, and creates it if necessary. Returns undefined if that fails or another user can write there. */
function cacheFolder() {
  try {
    const given = process.env.XDG_CACHE_HOME ?? '';
    const home = homedir();
    // Debian's system users have the home "/nonexistent", which must not be created.
    if (!isAbsolute(given) && !statSync(home).isDirectory()) return undefined;
    const dir = join(isAbsolute(given) ? given : join(home, '.cache'), 'hlb', 'code');
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    return isOwn(lstatSync(dir), 'isDirectory') ? dir : undefined;
  } catch {
    return undefined;
  }
}

function isOwn(stat, isKind) {
  return stat[isKind]() && stat.uid === process.getuid() && (stat.mode & 0o022) === 0;
}

/**
 * Returns cached `code` and the names of its `parts` if no other user can have written them and their checksum is correct: V8
 * runs the code unchecked, and crashes if it is damaged. The file has the checksum, the code, a line break, and the names as JSON.
 */
function readCached(path) {
  try {
    if (!isOwn(lstatSync(path), 'isFile')) return undefined;
    const bytes = readFileSync(path);
    if (!sumOf(bytes.subarray(sumLength)).equals(bytes.subarray(0, sumLength))) return undefined;
    const end = bytes.lastIndexOf('\n');
    return { code: bytes.subarray(sumLength, end), parts: JSON.parse(bytes.toString('utf8', end)) };
  } catch {
    return undefined;
  }
}

const sumLength = 32;

function sumOf(bytes) {
  return createHash('sha256').update(bytes).digest();
}

/** Saves compiled code. Ignores errors, after which the next run compiles again. */
function save(dir, name, { code, parts }) {
  const bytes = Buffer.concat([code, Buffer.from(`\n${JSON.stringify(parts)}`)]);
  const writing = join(dir, `${name}.${process.pid}`);
  try {
    rmSync(writing, { force: true });
    writeFileSync(writing, Buffer.concat([sumOf(bytes), bytes]), { mode: 0o600, flag: 'wx' });
    renameSync(writing, join(dir, name));
    removeOldest(dir);
  } catch {
    rmSync(writing, { force: true });
  }
}

/** Removes the oldest files, such as those of other versions of hlb and Node, and those of killed runs. */
function removeOldest(dir) {
  const files = readdirSync(dir).filter((name) => cacheFileName.test(name));
  if (files.length <= mostFiles) return;
  const dated = files.map((name) => ({ path: join(dir, name), time: lstatSync(join(dir, name)).mtimeMs }));
  dated.sort((a, b) => b.time - a.time);
  for (const { path } of dated.slice(mostFiles)) rmSync(path, { force: true });
}
