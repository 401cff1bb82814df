import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dueText } from '../../src/cli/due/text.ts';
import { advised } from '../../src/cluster/model/advised.ts';
import { asTemplate, dataLines } from '../../src/cluster/model/settings/inventory-data.ts';
import { linesThatKeep } from '../../src/cluster/kubeadm-config/describe.ts';
import { painter } from '../../src/core/paint.ts';
import { pathIn } from '../../src/core/path-in.ts';
import { forTerminal, printableLine } from '../../src/core/printable.ts';
import { toJson } from '../../src/core/value.ts';
import { escaped } from '../../src/report/escaped.ts';
import { constantOf } from '../../src/language/vars/constant.ts';
import { termOf } from '../../src/language/vars/term-of.ts';
import { parseYaml } from '../../src/language/yaml/parse.ts';
import { modelOf } from '../unit/cluster/described.ts';

const pieces = [
  ['{{ 6 * 7 }}', '{{', '{%', '{#', '{', '}}', '#', '#jinja2:', "#jinja2:variable_start_string:'[['\n[[ 1 }}"],
  [': ', '- ', '<<', '*a', '&a', '!vault ', '---', 'no', '0644', '1:30', '~', ',', ']', '=', 'a', ' ', '\t', '\n'],
  ["'", '"', '\\', '$(echo x)', '`echo x`', ';', '*', '-', '--all', '/', '..', '../', '.'],
  [
    '\r',
    '\0',
    '\u0007',
    '\u001b[2J',
    '\u001b[8m',
    '\u001b[31m',
    '\u007f',
    '\u0085',
    '\u009b',
    '\u2028',
    '\u202e',
    '\ufeff',
  ],
].flat();
const hostile = fc.oneof(
  { weight: 5, arbitrary: fc.string({ unit: fc.constantFrom(...pieces), maxLength: 6 }) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary' }) },
);
const control = /(?![\t\n])[\p{Cc}\p{Bidi_Control}]/u;
const forAll = (holds: (text: string) => void): void => fc.assert(fc.property(hostile, holds), { numRuns: 1000 });

/** Undefined if any part is a template. */
function readBack(lines: readonly string[]) {
  const { root, diagnostics } = parseYaml({ path: 'pasted.yml', text: lines.join('\n') });
  const read = root && termOf(root);
  expect([...diagnostics, ...(read?.diagnostics ?? [])]).toEqual([]);
  const value = read && constantOf(read.term);
  return value === undefined ? undefined : toJson(value);
}

describe('Any text of a host', () => {
  it('is read back from an inventory as that text, as a key and as a value', () =>
    forAll((text) => {
      const value = { [text]: text, inner: { [text]: [text] } };
      const lines = dataLines(value, { flowFrom: 1 });
      expect(readBack(lines)).toEqual(value);
      expect(lines.join('')).not.toMatch(control);
    }));

  it('means the same in the lines that keep a hand edit, and cannot end their comments', () =>
    forAll((text) => {
      const edits = [
        ['field', 'kubeletCgroups'],
        ['file', text],
      ].map((path) => ({
        target: 'kubelet' as const,
        difference: { field: JSON.stringify(path), live: text, wanted: undefined, edited: true },
      }));
      expect(readBack(linesThatKeep(edits, {}))).toEqual({ kubelet_config: { kubeletCgroups: text } });
    }));

  it('is what its template renders to', async () => {
    // Jinja makes all line breaks the same.
    const texts = fc.sample(hostile, 500).map((text) => `${text.replaceAll('\r', '')}.`);
    const vars = dataLines({ kubelet_config: { texts: texts.map(asTemplate) } }, { flowFrom: 0 }).join('');
    const { node } = await modelOf(`control_plane: {hosts: {cp1: ${vars.replaceAll('!unsafe ', '')}}}`);
    expect(node('cp1').kubelet_config).toEqual({ texts });
  });

  it('is one word of an advised command, and no option', () => {
    const texts = fc.sample(hostile, 1000);
    const input = texts.map((text) => advised`printf '%s\\0' ${text} -- ${text}`).join('\n');
    const words = execFileSync('sh', { input, encoding: 'utf8' }).split('\0').slice(0, -1);
    expect(words).toEqual(texts.map(printableLine).flatMap((text) => [text.replace(/^-/, './-'), '--', text]));
    expect(input).not.toMatch(control);
  });

  it('is a path below its folder, or none', () => {
    const names = fc.array(fc.oneof(fc.constantFrom('..', '.', '', 'w1', 'w10'), hostile), { maxLength: 5 });
    fc.assert(
      fc.property(names, (parts) => {
        const path = pathIn('/saved/w1', parts.join('/'));
        return path === undefined || resolve(path).startsWith('/saved/w1/');
      }),
      { numRuns: 1000 },
    );
    expect(pathIn('saved', '/etc/a/../..b')).toBe('saved/etc/..b');
  });

  it('has no control character on a terminal or a page, and keeps its meaning in JSON', () =>
    forAll((text) => {
      expect(forTerminal(text, false) + escaped(text)).not.toMatch(control);
      expect(forTerminal(text, true).replaceAll('\u001b[31m', '')).not.toMatch(control);
      expect(JSON.parse(forTerminal(JSON.stringify(text), true))).toBe(text);
    }));

  it('adds no line and no color to a plan', () =>
    forAll((reason) => {
      const text = dueText([{ kind: 'broken', vars: {}, hosts: [{ host: 'w1', reason }] }], '', painter(false)).join(
        '\n',
      );
      expect(text.split('\n')).toHaveLength(2);
      expect(text).not.toMatch(control);
    }));
});
