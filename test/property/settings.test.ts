import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { changesOf, compare, editsOf, type Target } from '../../src/cluster/kubeadm-config/comparison.ts';
import { linesThatKeep } from '../../src/cluster/kubeadm-config/describe.ts';
import {
  documentIn,
  documentOf,
  type Entry,
  fieldsOf,
  flagEntries,
  leaves,
  Mapping,
  pathOf,
  podEntries,
  podIn,
  recordIn,
  recordText,
} from '../../src/cluster/kubeadm-config/fields.ts';
import { components } from '../../src/cluster/model/components.ts';
import { sectionOf } from '../../src/cluster/kubeadm-config/files.ts';
import { withoutSecrets } from '../../src/cluster/kubeadm-config/secrets.ts';
import type { Json } from '../../src/core/value.ts';
import { type Described, modelOf } from '../unit/cluster/described.ts';
import { inventoryWith, versions } from '../unit/cluster/kubeadm-config/inventories.ts';
import { recorded, storedFor } from '../unit/cluster/kubeadm-config/recorded.ts';

/** Texts that YAML 1.1 or 1.2 would read as something else. */
const text = fc.oneof(
  fc.constantFrom(
    'no',
    'on',
    'true',
    'null',
    '~',
    '010',
    '1e3',
    '1.10',
    '1:30',
    '2001-01-01',
    'a,b',
    'a: b',
    '*',
    '#a',
    '[a]',
  ),
  fc.stringMatching(/^[a-z/=.,:' -]{1,8}$/),
);
const key = fc.constantFrom('a', 'b', 'c.d/e', 'f g');
const { mapping } = fc.letrec<{ value: Json; mapping: Record<string, Json>; named: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(text, fc.integer(), fc.boolean(), fc.array(text, { minLength: 1 })),
    tie('mapping'),
    tie('named'),
  ),
  mapping: fc.dictionary(key, tie('value'), { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
  named: fc
    .uniqueArray(fc.tuple(key, fc.oneof(fc.constant({}), tie('mapping'))), {
      minLength: 1,
      maxLength: 2,
      selector: ([name]) => name,
    })
    .map((items) => items.map(([name, rest]) => ({ name, ...rest }))),
}));
const fields = fc.dictionary(key, fc.constantFrom('1', '2', '3')).map((all) => new Map(Object.entries(all)));

describe('The fields of a document', () => {
  it('give the document back', () => {
    fc.assert(
      fc.property(mapping, (document) => {
        expect(documentOf(leaves(document, []))).toEqual(document);
      }),
    );
  });

  it('come back from their record', () => {
    const all = mapping.map((document) => fieldsOf(leaves(document)));
    fc.assert(
      fc.property(all, (some) => {
        expect(recordIn(recordText(some))).toEqual(some);
      }),
    );
  });
});

describe('A comparison', () => {
  const comparisons = fc
    .tuple(fields, fields, fc.option(fields, { nil: undefined }), fc.boolean())
    .map(([live, wanted, applied, isReadAtStart]) =>
      compare('kubelet', { live, wanted, applied }, () => isReadAtStart),
    );

  it('never changes a value that hlb did not apply, unless the operator gives it up', () => {
    fc.assert(
      fc.property(comparisons, (one) => {
        const replaced = changesOf(one, false).filter(({ field }) => one.live.get(field) !== one.wanted.get(field));
        for (const { field } of replaced) expect(one.live.get(field)).toBe(one.applied?.get(field));
      }),
    );
  });

  it('lists every field once that is not as wanted', () => {
    fc.assert(
      fc.property(comparisons, (one) => {
        const listed = [...changesOf(one, false), ...editsOf(one)].map(({ field }) => field);
        expect(new Set(listed).size).toBe(listed.length);
        for (const field of [...one.live.keys(), ...one.wanted.keys()])
          if (!listed.includes(field)) expect(one.live.get(field)).toBe(one.wanted.get(field));
      }),
    );
  });
});

describe.each(versions)('The lines that keep hand edits of what kubeadm %s writes', (version) => {
  const stored = storedFor(version, 'plain');
  const ofDocument = (yaml = '') => leaves(documentIn(yaml, Mapping) ?? {});
  const flagsOf = (manifest: string): readonly Entry[] => {
    const pod = podIn(manifest);
    return pod === undefined ? [] : podEntries(pod).filter(([[kind]]) => kind === 'flag');
  };
  /** Each configuration with its fields, and with those that a model asks for. */
  const targets: readonly (readonly [Target, readonly Entry[], (model: Described) => readonly Entry[]])[] = [
    ...components.map(
      (one) =>
        [
          one,
          flagsOf(recorded(version, 'plain', `${one}.yaml`)),
          ({ cluster }: Described) => flagEntries(sectionOf(cluster, one).extraArgs ?? []),
        ] as const,
    ),
    [
      'kubelet',
      [...ofDocument(recorded(version, 'plain', 'config.yaml')), [['flag', 'node-ip'], ''], [['flag', 'v'], '']],
      ({ node }) => [...leaves(node('cp1').kubelet_config), ...flagEntries(node('cp1').kubelet_flags)],
    ],
    ['kube-proxy', ofDocument(stored.kubeProxy?.configuration), ({ cluster }) => leaves(cluster.kube_proxy_config)],
  ];

  it.each(targets)('are a valid inventory that asks for the edited values: %s', async (target, written, askedFor) => {
    expect(written.length).toBeGreaterThan(4);
    const edited = fc.uniqueArray(fc.tuple(fc.constantFrom(...written.map(([path]) => path)), text), {
      minLength: 1,
      selector: ([path]) => path.join(),
    });
    const everything = written.map(([path]): [Entry[0], string] => [path, 'x']);
    const keeps = fc.asyncProperty(edited, async (entries) => {
      const live = fieldsOf(entries);
      const edits = [...live].map(([field, value]) => ({
        target,
        difference: { field, live: value, wanted: undefined, edited: true },
      }));
      const lines = linesThatKeep(edits, {});
      const vars = lines.map((line) => `    ${line}\n`).join('');
      const asked = fieldsOf(askedFor(await modelOf(inventoryWith({}).replace('  vars:\n', () => `  vars:\n${vars}`))));
      for (const [field, value] of asked) expect(withoutSecrets(live.get(field) ?? null, pathOf(field))).toEqual(value);
      // A comment names each edit that the inventory must not have.
      expect(lines.filter((line) => line.startsWith('#'))).toHaveLength(live.size - asked.size);
      expect(asked.size === 0).toBe(parse(lines.join('\n')) === null);
    });
    await fc.assert(keeps, { numRuns: 15, examples: [[everything]] });
  });
});
