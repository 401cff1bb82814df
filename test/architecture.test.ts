import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';

/** What a folder contains. Each entry imports only those before it, types included (ARCHITECTURE.md). */
const orders: Readonly<Record<string, string>> = {
  '': 'core language host report system modules cluster project engine lab cli',
  'language/': 'python yaml expr vars vault',
  'cluster/': `model releases objects workloads kubeadm-config containerd control-plane encryption balancer membership etcd
    certificates addons network offline kubelet machine configuration backup shutdown upgrade
    survey rules guards operations adoption collect modules.ts`,
  'project/': 'builtin-modules.ts inventory playbook own-modules bridge',
};

/** Imports that the order would permit. Modules never evaluate a template, and the engine receives modules and transports. */
const forbidden: readonly (readonly [from: RegExp, to: RegExp])[] = [
  [/^(modules|cluster)\//, /^language\/(?!python)/],
  [/^(modules|cluster|project|engine)\//, /^host\/transport\//],
  [/^engine\//, /^modules\/(?!contract)|^project\/builtin-modules/],
];

/** The rooms of the engine, each of which may call those before it. Types may come from anywhere in the engine. */
const engineRooms = [
  'journal',
  'controller',
  'variables',
  'connection',
  'task',
  'play',
  'events',
  'rollout',
  'flow',
  'runs',
];

/** Where each of these may be used: elsewhere it is handed in. */
const reserved: readonly { readonly what: string; readonly pattern: RegExp; readonly allowed: RegExp }[] = [
  { what: 'console', pattern: /\bconsole\.\w+\(/, allowed: /^$/ },
  { what: 'process.exit', pattern: /\bprocess\.exit\b/, allowed: /^(cli|system)\// },
  { what: 'child_process', pattern: /['"](node:)?child_process['"]/, allowed: /^(host\/transport|lab|system|cli)\// },
  {
    what: 'the clock',
    pattern: /\bDate\.now\b|\bnew Date\(\)|\bperformance\.now\b|\bsetTimeout\b|\bsetInterval\b/,
    allowed: /^(cli|system|engine\/runs|host\/transport|lab|report)\//,
  },
  {
    what: 'randomness',
    pattern: /\bMath\.random\b|\brandomBytes\b|\brandomUUID\b/,
    allowed: /^(cli|system|engine\/runs|language\/vault|host\/transport|lab)\//,
  },
];

const root = join(import.meta.dirname, '..', 'src');
const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));

function importsOf(file: string, what: 'all' | 'values' = 'all'): string[] {
  const whole = readFileSync(join(root, file), 'utf8');
  const text = what === 'all' ? whole : whole.replace(/^(import|export) type [^;]*;/gm, '');
  return [...text.matchAll(/(?:from|import)\s*\(?\s*['"](\.[^'"]+)['"]/g)].map((match) =>
    relative(root, join(root, dirname(file), match[1] ?? '')),
  );
}

const graph = new Map(files.map((file) => [file, importsOf(file)]));

const importsWhere = (isWrong: (file: string, imported: string) => boolean): string[] =>
  [...graph].flatMap(([file, all]) => all.filter((one) => isWrong(file, one)).map((one) => `${file} imports ${one}`));

describe('the layers', () => {
  it.each(Object.entries(orders))('of src/%s have an order', (folder, text) => {
    const order = text.split(/\s+/);
    expect(readdirSync(join(root, folder)).toSorted()).toEqual(order.toSorted());
    const rankOf = (file: string): number => order.indexOf(file.slice(folder.length).split('/')[0] ?? '');
    expect(
      importsWhere((...both) => both.every((one) => one.startsWith(folder)) && rankOf(both[0]) < rankOf(both[1])),
    ).toEqual([]);
  });

  it('leave templates to the engine, and the choice of modules and transports to the command line', () => {
    expect(importsWhere((file, one) => forbidden.some(([from, to]) => from.test(file) && to.test(one)))).toEqual([]);
  });

  it('let a room of the engine call only the rooms before it', () => {
    const roomOf = (file: string): number => engineRooms.indexOf(file.split('/')[1] ?? '');
    const inEngine = files.filter((file) => file.startsWith('engine/'));
    expect(inEngine.filter((file) => file.split('/').length > 2 && roomOf(file) < 0)).toEqual([]);
    const wrong = inEngine.flatMap((file) =>
      importsOf(file, 'values')
        .filter((imported) => imported.startsWith('engine/') && roomOf(imported) > roomOf(file))
        .map((imported) => `${file} imports ${imported}`),
    );
    expect(wrong).toEqual([]);
  });

  it('keep modules and guards apart from each other', () => {
    const entry =
      /^(modules\/(?!lib\/|contract\/|testing\/)[^/]+|cluster\/[^/]+\/(steps|modules)|cluster\/guards)\/[^/]+\.ts$/;
    const wrong = files
      .filter((file) => entry.test(file) && !file.endsWith('/registry.ts'))
      .flatMap((file) =>
        importsOf(file)
          .filter((imported) => entry.test(imported))
          .map((imported) => `${file} imports ${imported}`),
      );
    expect(wrong).toEqual([]);
  });

  it('keep every file of the cluster in a room that ARCHITECTURE.md lists', () => {
    const text = readFileSync(join(root, '..', 'ARCHITECTURE.md'), 'utf8');
    const ofCluster = files.filter((file) => /^cluster\/.*\//.test(file));
    expect(ofCluster.filter((file) => !text.includes(`| \`${file.split('/')[1]}\` |`))).toEqual([]);
  });

  it('have no cycles', () => {
    const state = new Map<string, 'open' | 'done'>();
    const cycles: string[] = [];
    const visit = (file: string, trail: readonly string[]): void => {
      if (state.get(file) === 'done') return;
      if (state.get(file) === 'open') {
        cycles.push([...trail.slice(trail.indexOf(file)), file].join(' -> '));
        return;
      }
      state.set(file, 'open');
      for (const next of graph.get(file) ?? []) visit(next, [...trail, file]);
      state.set(file, 'done');
    };
    for (const file of files) visit(file, []);
    expect(cycles).toEqual([]);
  });

  it('are handed time, randomness, output and processes', () => {
    const wrong = files.flatMap((file) => {
      const text = readFileSync(join(root, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');
      return reserved
        .filter((one) => one.pattern.test(text) && !one.allowed.test(file))
        .map((one) => `${file} uses ${one.what}`);
    });
    expect(wrong).toEqual([]);
  });

  it('call crictl only with "crictl" or "crictlWords" of host/crictl.ts', () => {
    const bare = /[[(]\s*'crictl',|(?<!")\bcrictl (ps|pods|inspect[ip]?|images|exec|stop|pull|logs|rmp?) /;
    const callers = files.filter((file) => bare.test(readFileSync(join(root, file), 'utf8')));
    expect(callers).toEqual(['host/crictl.ts']);
  });

  it('are made of small files', () => {
    const sizes = files.map((file) => ({ file, lines: readFileSync(join(root, file), 'utf8').split('\n').length }));
    expect(sizes.filter((one) => one.lines > 500)).toEqual([]);
  });
});
