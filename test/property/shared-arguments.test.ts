import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../src/core/value.ts';
import { createAnswers } from '../../src/engine/controller/ask.ts';
import { evaluateArguments } from '../../src/engine/task/arguments.ts';
import type { Task } from '../../src/project/playbook/tree.ts';
import { environment } from '../rig/expr-environment.ts';
import { task } from '../unit/project/playbook/harness.ts';

const text = fc.constantFrom('plain', '{{ inventory_hostname }}', 'on {{ inventory_hostname }}', '{{ omit }}', '0644');
const mode = fc.constantFrom<Json>('0644', '0600', 'u+x', '{{ "0600" if inventory_hostname == "h1" else "0644" }}');

const action: fc.Arbitrary<Readonly<Record<string, Json>>> = fc.oneof(
  fc.record({ content: text, mode }).map((copy) => ({ copy: { ...copy, dest: '/etc/x' } })),
  fc.record({ mode }).map((file) => ({ file: { ...file, path: '/etc/x', state: 'directory' } })),
  fc.array(text, { minLength: 1, maxLength: 3 }).map((argv) => ({ command: { argv: ['echo', ...argv] } })),
  text.map((password) => ({ user: { name: 'ann', password } })),
);

const taskOf = (entry: Json): Task => task(`- ${JSON.stringify(entry)}`);

async function argumentsOn(host: string, of: Task) {
  const secrets: string[] = [];
  const answers = createAnswers(async () => ({ kind: 'error', message: 'nothing is asked here' }));
  const found = await evaluateArguments(of, environment(new Map([['inventory_hostname', host]])), answers, (one) =>
    secrets.push(one),
  );
  return { found, secrets };
}

describe('the arguments of a task', () => {
  it('have the same value on each host as if only that host evaluated them', async () => {
    await fc.assert(
      fc.asyncProperty(action, async (entry) => {
        const shared = taskOf(entry);
        for (const host of ['h1', 'h2', 'h1'])
          expect(await argumentsOn(host, shared)).toEqual(await argumentsOn(host, taskOf(entry)));
      }),
    );
  });

  it('are parsed once for all hosts if they do not depend on a host', async () => {
    const shared = taskOf({ copy: { content: '{{ [1, 2] | sum }} in all', dest: '/etc/x' } });
    const [one, other] = [await argumentsOn('h1', shared), await argumentsOn('h2', shared)];
    expect(one.found.ok && other.found.ok && one.found.value === other.found.value).toBe(true);
  });
});
