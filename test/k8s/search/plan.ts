import { z } from 'zod';
import { lastLines } from '../../../src/core/last-lines.ts';
import { tried } from '../../../src/core/result.ts';
import { run } from '../../../src/lab/run.ts';
import { pathWithOnlySsh } from '../../rig/hlb.ts';
import { log, projectFolder } from '../operator.ts';

/** `hinted`: only a warning or optional work. `failed`: hlb ended without a plan. */
export const Verdict = z.enum(['reported', 'hinted', 'missed', 'failed']);
export type Verdict = z.output<typeof Verdict>;

const Work = z.array(
  z.object({
    kind: z.string(),
    command: z.string().nullable(),
    hosts: z.array(z.object({ host: z.string(), reason: z.string() })),
  }),
);
const Plan = z.object({ due: Work, warnings: Work });

export interface Finding {
  readonly kind: string;
  readonly host: string;
  readonly reason: string;
}

/** What a plan has beyond the healthy one. `findings` are those that decide the verdict. */
export interface Seen {
  readonly verdict: Verdict;
  readonly findings: readonly Finding[];
}

/** One build of hlb, with what it says about the healthy cluster. */
export interface Planner {
  readonly name: 'hlb' | 'baseline';
  readonly plan: () => Promise<Seen>;
  /** Leaves these findings out of later plans, because they come from no fault. */
  readonly ignore: (findings: readonly Finding[]) => void;
}

export const formatFinding = ({ kind, host, reason }: Finding): string => `${kind} ${host}: ${reason}`;

/** Ages and sizes change from one plan to the next. */
const keyOf = (finding: Finding): string => formatFinding({ ...finding, reason: finding.reason.replace(/\d+/g, '0') });

export function createPlanner(name: Planner['name'], bin: string): Planner {
  const ignored = new Set<string>();
  return {
    name,
    ignore: (findings) => {
      for (const finding of findings) ignored.add(keyOf(finding));
    },
    plan: async () => {
      const began = Date.now();
      const env = { PATH: pathWithOnlySsh(projectFolder), HOME: projectFolder, LANG: 'C.UTF-8' };
      const options = { cwd: projectFolder, env, timeoutMs: 120_000 };
      const { code, stdout, stderr } = await run(process.execPath, [bin, 'plan', '--json'], options);
      const plan = tried(() => Plan.parse(JSON.parse(stdout)));
      log(`${name} plan: exit code ${code} after ${Date.now() - began} ms`);
      if (plan === undefined) {
        log(stdout + stderr);
        const reason = `exit code ${code}: ${lastLines(stdout + stderr, 6) ?? ''}`;
        return { verdict: 'failed', findings: [{ kind: 'no plan', host: 'controller', reason }] };
      }
      const findings = [...plan.due, ...plan.warnings]
        .flatMap(({ kind, command, hosts }) => hosts.map((one) => ({ kind, command, ...one })))
        .filter((finding) => !ignored.has(keyOf(finding)));
      for (const finding of findings) log(`  ${formatFinding(finding)} (${finding.command ?? 'no command'})`);
      const reported = findings.filter(({ kind }) => kind !== 'optional' && kind !== 'warning');
      if (reported.length > 0) return { verdict: 'reported', findings: reported };
      return { verdict: findings.length > 0 ? 'hinted' : 'missed', findings };
    },
  };
}
