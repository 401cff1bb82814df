import { spawnSync } from 'node:child_process';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, relative, resolve } from 'node:path';
import { build } from 'esbuild';

const common = { bundle: true, platform: 'node', target: 'node20', legalComments: 'none', logLevel: 'warning' };

/** The commit of this build, such as "11619de2f", with "-dirty" if files have changed. Empty unless this folder is a clone. */
const describe = ['--git-dir=.git', 'describe', '--always', '--abbrev=9', '--exclude=*', '--dirty'];
const commit = spawnSync('git', describe, { encoding: 'utf8' });

await rm('dist/bundle', { recursive: true, force: true });
await rm('dist/types', { recursive: true, force: true });

/**
 * The command line and the exports of the package share their code, since zod does not recognize schemas of a second instance.
 * Each command loads only the chunks that it imports.
 */
await build({
  ...common,
  entryPoints: {
    main: 'dist/cli/main.js',
    library: 'dist/cli/library/api.js',
    'own-module-api': 'dist/modules/contract/api.js',
    'own-module-testing': 'dist/modules/testing/api.js',
    'own-module-zod': 'zod',
  },
  outdir: 'dist/bundle',
  format: 'esm',
  splitting: true,
  // ssh2 comes from the installed package, so that an update of it reaches hlb without a new release. node-ssh wraps it.
  // zx and listr2 are large and rarely needed.
  external: ['ssh2', 'node-ssh', 'zx', 'listr2'],
  minifyWhitespace: true,
  minifySyntax: true,
  define: { builtCommit: JSON.stringify((commit.stdout ?? '').trim()) },
  // Bundled CommonJS packages, such as commander, load Node's modules with `require`.
  banner: { js: "import nodeModule from 'node:module'; const require = nodeModule.createRequire(import.meta.url);" },
});

/** Code that runs in a process or thread of its own. Each entry becomes dist/bundle/NAME.js, with all that it imports. */
const programs = {
  'own-module-hooks': 'dist/project/own-modules/hooks.js',
  'lab-mirror': 'dist/lab/mirror/program.js',
};
await build({ ...common, entryPoints: programs, outdir: 'dist/bundle', format: 'esm' });

/** The package contains only the type declarations that `hlb`, `hlb/module` and `hlb/testing` need, directly or indirectly. */
const declared = new Set(['cli/library/api.d.ts', 'modules/contract/api.d.ts', 'modules/testing/api.d.ts']);
for (const file of declared) {
  const text = await readFile(`dist/${file}`, 'utf8');
  for (const [, path] of text.matchAll(/(?:from|import\()\s*['"](\.[^'"]+)\.[jt]s['"]/g))
    declared.add(relative('.', resolve('/', dirname(file), `${path}.d.ts`).slice(1)));
  await mkdir(dirname(`dist/types/${file}`), { recursive: true });
  await writeFile(`dist/types/${file}`, text);
}

// The client programs of the tests and the demo, which test/clients/child.ts starts. The package does not contain them.
const clients = {
  'cluster-program': 'test/clients/cluster-program.ts',
  'steady-program': 'test/rig/steady-program.ts',
};
await build({ ...common, entryPoints: clients, outdir: 'dist/clients', format: 'esm' });

// The program of `npm run demo`. The package does not contain it.
await build({
  ...common,
  entryPoints: { demo: 'tools/demo/main.ts' },
  outdir: 'dist/tools',
  format: 'esm',
  packages: 'external',
});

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
