import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import { build } from 'esbuild';

/** Returns a file of a package with some code replaced. Fails if a new version of the package lacks that code. */
const edited = async (path, edits) => {
  let contents = await readFile(path, 'utf8');
  for (const [from, to] of edits) {
    const before = contents;
    contents = contents.replace(from, to);
    if (contents === before) throw new Error(`${path} no longer contains ${from}: see whether the edit is still needed`);
  }
  return { contents };
};

/** Removes parts of packages that hlb does not use. */
const trimmed = {
  name: 'trimmed',
  setup(on) {
    // zod includes its messages in 64 languages, 0.3 MB that Node would read at each start. hlb has its own messages.
    on.onLoad({ filter: /zod\/v4\/locales\/index\.js$/ }, () => ({ contents: "export { default as en } from './en.js';" }));
    // hlb does not use ssh2's HTTP agents, which would load Node's HTTP and TLS modules.
    on.onLoad({ filter: /ssh2\/lib\/http-agents\.js$/ }, () => ({ contents: 'module.exports = {};' }));
    // ssh2 uses cpu-features to choose the fastest cipher, and node-ssh uses make-dir for downloads. hlb needs neither, and
    // loading them takes 5 ms at every start.
    on.onLoad({ filter: /(cpu-features\/lib|make-dir)\/index\.js$/ }, () => ({ contents: 'module.exports = () => undefined;' }));
    // Omit two exchanges of a login, because each message costs processor time on both sides:
    // - ssh2 asks whether the server accepts a public key before it signs. For a private key in memory, signing costs less
    //   than asking.
    // - After the login, ssh2 asks the server to prove that it has the private keys of all its host keys. hlb does not use the
    //   result. A keepalive takes the place of that request: until a session starts, sshd uses Nagle's algorithm, and would
    //   hold back its next message for the 40 ms of a delayed ACK.
    on.onLoad({ filter: /ssh2\/lib\/client\.js$/ }, ({ path }) =>
      edited(path, [
        ['proto.authPK(username, curAuth.key, keyAlgo);', 'this._protocol._handlers.USERAUTH_PK_OK(proto);'],
        [/hostKeysProve\(this, data, [^]*?\n {14}\}\);/, 'callbacks.push(noop); proto.ping();'],
      ]),
    );
    // ssh2 starts a WebAssembly module with 16 MB of memory for one cipher, and does not use it if it has its native part.
    on.onLoad({ filter: /ssh2\/lib\/protocol\/crypto\.js$/ }, ({ path }) =>
      edited(path, [['init: (() => {', 'init: binding ? Promise.resolve() : (() => {']]),
    );
    // commander starts subcommands that are programs of their own. hlb has none, and loading child_process takes 5 ms.
    on.onResolve({ filter: /^node:child_process$/ }, ({ importer }) =>
      importer.endsWith('commander/lib/command.js') ? { path: 'nothing', namespace: 'unused' } : undefined,
    );
    on.onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: 'module.exports = {};' }));
    // npm builds the native part of ssh2 at installation, if possible. Load it from there.
    on.onResolve({ filter: /sshcrypto\.node$/ }, () => ({
      path: 'ssh2/lib/protocol/crypto/build/Release/sshcrypto.node',
      external: true,
    }));
  },
};

/** Turns the generators of a class into methods that add to the list `this.found`. */
const withoutGenerators = [
  [/^( *)\*(?=\w+\()/gm, '$1'],
  [/yield\* /g, ''],
  [/yield ([^;]+);/g, 'this.found.push($1);'],
];

/** Makes the parser of yaml faster. test/cli/bundled-yaml.test.ts compares its results with those of the package. */
const fasterYaml = {
  name: 'faster-yaml',
  setup(on) {
    // Each token passes through up to ten nested generators. Only the outermost one of the lexer and the parser remains.
    on.onLoad({ filter: /yaml\/browser\/dist\/parse\/lexer\.js$/ }, ({ path }) =>
      edited(path, [
        ...withoutGenerators,
        ['lex(source, incomplete = false) {', '*$&'],
        ['next = this.parseNext(next);', '{ this.found = []; $& yield* this.found; }'],
      ]),
    );
    on.onLoad({ filter: /yaml\/browser\/dist\/parse\/parser\.js$/ }, ({ path }) =>
      edited(path, [
        ...withoutGenerators,
        ['parse(source, incomplete = false) {', '*$& this.found = [];'],
        [/if \(!incomplete\)\s+this\.end\(\);/, '$& yield* this.found;'],
      ]),
    );
    // Defining a property takes longer than creating the rest of a node.
    on.onLoad({ filter: /yaml\/browser\/dist\/nodes\/(Node|Pair)\.js$/ }, ({ path }) =>
      edited(path, [[/Object\.defineProperty\(this, NODE_TYPE, \{ value: (\w+) \}\)/, 'this[NODE_TYPE] = $1']]),
    );
  },
};

const common = { bundle: true, platform: 'node', target: 'node20', legalComments: 'none', logLevel: 'warning' };

/** The commit of this build, such as "11619de2f", with "-dirty" if files have changed. Empty without git. */
const commit = spawnSync('git', ['describe', '--always', '--abbrev=9', '--exclude=*', '--dirty'], { encoding: 'utf8' });

/** Options for the files of the command line. They are CommonJS, since Node cannot cache the compiled code of ES modules. */
const commandLine = {
  ...common,
  format: 'cjs',
  write: false,
  // Large and rarely needed.
  external: ['zx', 'listr2'],
  // The build for Node reads an environment variable for every token, which takes a fifth of the time to parse.
  alias: { yaml: './node_modules/yaml/browser/dist/index.js' },
  minifyWhitespace: true,
  minifySyntax: true,
  supported: { 'dynamic-import': false },
  define: { 'import.meta.url': 'bundleUrl', builtCommit: JSON.stringify((commit.stdout ?? '').trim()) },
  banner: { js: "const bundleUrl = require('node:url').pathToFileURL(__filename).href;" },
};

/** The modules that work.cjs exports by their paths: those below, and all that commands import dynamically. */
const parts = new Set([
  'dist/cli/library/library.js',
  'dist/core/source.js',
  'dist/module/api.js',
  'dist/testing/api.js',
  'dist/yaml/parse.js',
  'node_modules/zod/index.js',
]);
/** Redirects dynamic imports of main.cjs to work.cjs. */
const dynamicImports = {
  name: 'dynamic-imports',
  setup(on) {
    on.onResolve({ filter: /^\./ }, ({ kind, path, resolveDir }) => {
      if (kind !== 'dynamic-import') return undefined;
      const part = relative('.', resolve(resolveDir, path));
      parts.add(part);
      return { path: part, namespace: 'work' };
    });
    on.onLoad({ filter: /./, namespace: 'work' }, ({ path }) => ({
      contents: `module.exports = require('./work.cjs')[${JSON.stringify(path)}]();`,
    }));
    on.onResolve({ filter: /^\.\/work\.cjs$/, namespace: 'work' }, ({ path }) => ({ path, external: true }));
  },
};

/**
 * Creates each built-in module and guard only when a property other than its names is first read. A play uses few of them,
 * and creating all their schemas takes longer than reading a play.
 */
const deferred = {
  name: 'deferred',
  setup(on) {
    on.onResolve({ filter: /^\.\/\w+\.js$/ }, ({ importer, path, resolveDir }) =>
      /dist\/(modules|guards)\/registry\.js$/.test(importer)
        ? { path: resolve(resolveDir, path), namespace: 'deferred' }
        : undefined,
    );
    on.onLoad({ filter: /./, namespace: 'deferred' }, async ({ path }) => {
      // Without the default, reading the missing "aliases" of a module would create it.
      const { name, aliases = [] } = (await import(pathToFileURL(path))).default;
      const contents = `
        const known = ${JSON.stringify({ name, aliases })};
        let isWhole = false;
        const whole = () => {
          if (!isWhole) Object.assign(known, require(${JSON.stringify(path)}).default);
          isWhole = true;
          return known;
        };
        export default new Proxy(known, {
          get: (_, key) => known[key] ?? whole()[key],
          has: (_, key) => key in whole(),
          ownKeys: () => Reflect.ownKeys(whole()),
          getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(whole(), key),
        });`;
      return { contents, resolveDir: dirname(path) };
    });
  },
};

/**
 * Rewrites `{...a, b}` to `{...null, ...a, b}`, which has the same value. For the first form, the V8 of Node 20 gives every
 * object a hidden class of its own if `a` lacks `b`. That takes 3 µs instead of 0.3, and slows down all code that reads the
 * object.
 */
const withSharedClasses = (code) => {
  const cuts = [0];
  simple(parse(code, { ecmaVersion: 'latest' }), {
    ObjectExpression: ({ properties: [first, second] }) => {
      if (first?.type === 'SpreadElement' && second !== undefined) cuts.push(first.start);
    },
  });
  cuts.sort((a, b) => a - b);
  return cuts.map((from, index) => code.slice(from, cuts[index + 1])).join('...null,');
};

/** Escapes all characters outside ASCII: Node reads, caches and compiles one-byte text in half the time. */
const ascii = (code) =>
  code.replace(/[^\x00-\x7f]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

const codeOf = ({ outputFiles: [file] }) => ascii(withSharedClasses(file.text));

/**
 * The command line consists of two files, whose compiled code bin/code-cache.js caches: loading some 500 small modules would
 * take 0.25 s at every start. main.cjs is enough for help and version; work.cjs has the code of all commands.
 */
const main = codeOf(await build({ ...commandLine, entryPoints: ['dist/cli/main.js'], plugins: [trimmed, dynamicImports] }));
const listed = [...parts].map((part) => `exports[${JSON.stringify(part)}] = () => require('./${part}');`).join('\n');
// Most schemas parse only a few values in a run, so compiling a parser for each, as zod does by default, costs more than it saves.
const interpreted = `require('./node_modules/zod/index.js').config({ jitless: true });\n`;
const work = codeOf(
  await build({ ...commandLine, stdin: { contents: interpreted + listed, resolveDir: '.' }, plugins: [trimmed, fasterYaml, deferred] }),
);
const sum = createHash('sha256').update(main).update(work).digest('hex');

await rm('dist/bundle', { recursive: true, force: true });
await rm('dist/types', { recursive: true, force: true });
await mkdir('dist/bundle', { recursive: true });
// bin/code-cache.js names cached code after this checksum.
await writeFile('dist/bundle/main.cjs', `${main}//${sum}\n`);
await writeFile('dist/bundle/work.cjs', `${work}//${sum}\n`);

await build({
  ...common,
  entryPoints: { 'own-module-hooks': 'dist/cli/own-modules/hooks.js' },
  outdir: 'dist/bundle',
  format: 'esm',
});

/**
 * Returns a module that exports a part of work.cjs to modules beside a playbook. They must use the same instance of zod as the
 * command line, since zod does not recognize schemas of another one.
 */
const shared = (part) => {
  const exported = createRequire(import.meta.url)('./dist/bundle/work.cjs')[part]();
  // Some exports of zod, such as `catch`, are reserved words and need another local name.
  const names = Object.keys(exported).map((name, index) => ({ name, local: `_${index}` }));
  return [
    "import { createRequire } from 'node:module';",
    `const part = createRequire(import.meta.url)('./work.cjs')[${JSON.stringify(part)}]();`,
    `const { ${names.map(({ name, local }) => `${name}: ${local}`).join(', ')} } = part;`,
    `export { ${names.map(({ name, local }) => `${local} as ${name}`).join(', ')} };`,
    '',
  ].join('\n');
};
await writeFile('dist/bundle/own-module-api.js', shared('dist/module/api.js'));
await writeFile('dist/bundle/own-module-testing.js', shared('dist/testing/api.js'));
// Exports the functions that dist/cli/library/api.js declares, from the code of the command line.
await writeFile(
  'dist/bundle/library.js',
  `import { createRequire } from 'node:module';
const work = createRequire(import.meta.url)('./work.cjs');
export const { check, play } = work['dist/cli/library/library.js']().createLibrary(process, (url) => import(url));
export const { placeText } = work['dist/core/source.js']();
`,
);
await writeFile('dist/bundle/own-module-zod.js', shared('node_modules/zod/index.js'));

/** The package contains only the type declarations that `hlb`, `hlb/module` and `hlb/testing` need, directly or indirectly. */
const declared = new Set(['cli/library/api.d.ts', 'module/api.d.ts', 'testing/api.d.ts']);
for (const file of declared) {
  const text = await readFile(`dist/${file}`, 'utf8');
  for (const [, path] of text.matchAll(/(?:from|import\()\s*['"](\.[^'"]+)\.[jt]s['"]/g))
    declared.add(relative('.', resolve('/', dirname(file), `${path}.d.ts`).slice(1)));
  await mkdir(dirname(`dist/types/${file}`), { recursive: true });
  await writeFile(`dist/types/${file}`, text);
}

// Test doubles, which the lab of a checkout runs instead of Kubernetes. The package does not contain them.
const doubles = ['kubelet', 'kubeadm', 'kubectl', 'crictl'];
const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-vip'];
await rm('dist/kubernetes-doubles', { recursive: true, force: true });
await build({
  ...common,
  entryPoints: [...doubles, ...components].map((name) => `test/kubernetes-doubles/${name}.ts`),
  outdir: 'dist/kubernetes-doubles',
  format: 'esm',
  splitting: true,
  external: ['yaml'],
});
