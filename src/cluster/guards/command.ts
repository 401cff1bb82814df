import { z } from 'zod';
import { lastLines } from '../../core/last-lines.ts';
import { command } from '../../host/ask.ts';
import { factOf } from '../../host/facts.ts';
import { defineGuard } from '../../modules/contract/guard.ts';
import { filledText, int, listOrOne, required, text, withDefault } from '../../modules/contract/params.ts';
import { complaintsOf } from './cluster/complaints.ts';

const params = z.strictObject({
  argv: required(
    z.array(text()).min(1, { error: 'Expected a program and its arguments' }),
    'Program and arguments, without a shell; it must not change anything, since check mode runs it too',
  ),
  from: required(filledText(), 'Pattern of the hosts that run it; it must succeed on all of them'),
  rc: withDefault(listOrOne(int({ min: 0, max: 255 })), [0], 'Exit codes that count as success'),
  timeout: withDefault(int({ min: 1 }), 30, 'Time limit of one run, in seconds'),
  patience: withDefault(int({ min: 0 }), 60, 'Seconds to wait after a batch until the program succeeds again'),
});
type Params = z.output<typeof params>;

const query = (p: Params) => command(p.argv, { timeoutMs: p.timeout * 1000, answers: 'any' });

/** Runs a program of the operator that decides whether to continue. */
export default defineGuard({
  name: 'command',
  summary: 'Allows a batch only if a program succeeds on given hosts',
  examples: ['command:\n  argv: [pg_isready, -h, 192.0.2.5]\n  from: workers[0]'],
  params,
  downloads: true,
  variables: [],
  observe: (p, cluster) => new Map(cluster.match(p.from).map((host) => [host, [query(p)]])),
  verdict: (p, situation) => {
    const { hosts, bad, why } = complaintsOf(p.from, situation, (facts) => {
      const fact = factOf(facts, query(p));
      if (fact === undefined) return `it did not end within ${p.timeout} s`;
      if (p.rc.includes(fact.code)) return undefined;
      const said = lastLines(fact.stderr, 1) ?? lastLines(fact.stdout, 1) ?? '';
      return `exit code ${fact.code}${said === '' ? '' : `, ${said}`}`;
    });
    const good = hosts.length - bad.length;
    const message = `${p.argv.join(' ')} succeeds on ${good} of ${hosts.length} hosts${why}`;
    const passes = hosts.length > 0 && bad.length === 0;
    return { verdict: passes ? 'pass' : 'refuse', message, numbers: { hosts: hosts.length, good } };
  },
  patience: (p) => p.patience,
});
