import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { logFile } from '../operator.ts';
import type { Fault } from './fault.ts';
import { type Planner, Verdict } from './plan.ts';

export const tableFile = join(dirname(logFile), 'search.md');
const dataFile = join(dirname(logFile), 'search.json');

/** `among` is the number of faults that the cluster had during the plan. */
const Outcome = z.object({ verdict: Verdict, finding: z.string(), among: z.number() });

/** What the experiments have shown. A `suspect` was part of one that failed, and has not been tried alone. */
const Proof = z.object({ verdict: z.enum(['harmless', 'harmful', 'suspect']), detail: z.string() });

const Row = z.object({ hlb: Outcome.optional(), baseline: Outcome.optional(), proof: Proof.optional() });
type Row = z.output<typeof Row>;

export interface Results {
  readonly of: (fault: Fault) => Row;
  /** Adds to the row of a fault, and writes the files again. */
  readonly record: (fault: Fault, more: Row) => void;
  readonly text: () => string;
}

const cell = (text = ''): string => text.replace(/\s+/g, ' ').replaceAll('|', '\\|').slice(0, 240);

const formatOutcome = (outcome: Row['hlb']): string =>
  outcome === undefined ? '' : `${outcome.verdict}${outcome.among > 1 ? ` (among ${outcome.among})` : ''}`;

const tally = (all: readonly string[], found: readonly (string | undefined)[]): string =>
  all.map((verdict) => `${found.filter((one) => one === verdict).length} ${verdict}`).join(', ');

/** With `resumes`, the results begin with those of the last run. */
export function createResults(faults: readonly Fault[], planners: readonly Planner[], resumes: boolean): Results {
  const earlier: unknown = resumes && existsSync(dataFile) ? JSON.parse(readFileSync(dataFile, 'utf8')) : {};
  const rows = z.record(z.string(), Row).parse(earlier);
  const of = ({ name }: Fault): Row => rows[name] ?? {};

  function text(): string {
    const all = faults.map(of);
    const totals = [
      ...planners.map(({ name }) => ({ name, all: Verdict.options, found: all.map((row) => row[name]?.verdict) })),
      { name: 'experiments', all: Proof.shape.verdict.options, found: all.map(({ proof }) => proof?.verdict) },
    ];
    const lines = faults.flatMap((fault) => {
      const { hlb, baseline, proof } = of(fault);
      if (hlb === undefined) return [];
      const shown = proof && `${proof.verdict}: ${proof.detail}`;
      return `| ${[fault.name, formatOutcome(baseline), formatOutcome(hlb), hlb.finding, shown].map(cell).join(' | ')} |`;
    });
    return [
      '| fault | baseline | hlb | first finding | experiment |',
      '| --- | --- | --- | --- | --- |',
      ...lines,
      '',
      `${lines.length} of ${faults.length} faults`,
      ...totals.map(({ name, all, found }) => `- ${name}: ${tally(all, found)}`),
      '',
    ].join('\n');
  }

  return {
    of,
    text,
    record: (fault, more) => {
      rows[fault.name] = { ...of(fault), ...more };
      writeFileSync(dataFile, JSON.stringify(rows));
      writeFileSync(tableFile, text());
    },
  };
}
