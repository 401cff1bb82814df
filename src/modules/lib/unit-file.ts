import { posix } from 'node:path';
import { z } from 'zod';
import { file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { FileQuery } from '../../host/observation.ts';
import { removePath, writeFile } from '../contract/change.ts';
import type { Plan, Seen } from '../contract/define.ts';
import { singleText, text } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const suffix = /\.(service|socket|target|timer|mount|automount|swap|path|slice|scope|device)$/;

/** The name of a unit. Without a suffix it is a service. */
export function unitName() {
  return text()
    .refine((name) => /^[A-Za-z0-9:_.@\\-]+$/.test(name), {
      error: 'Expected the name of a unit, such as kubelet.service',
    })
    .transform((name) => (suffix.test(name) ? name : `${name}.service`));
}

/** The sections of a unit file, whose settings have one value or several. */
export function unitSections() {
  const value = z.union([singleText(), z.array(singleText()).min(1)], {
    error: 'Expected a text, a number, a boolean or a list of them',
  });
  return z.record(
    z.string().regex(/^[A-Za-z][A-Za-z0-9-]*$/),
    z.record(z.string().regex(/^[A-Za-z][A-Za-z0-9-]*$/), value),
    {
      error: (issue) => (issue.input === undefined ? 'Required' : 'Expected sections with their settings'),
    },
  );
}

export type UnitSections = z.output<ReturnType<typeof unitSections>>;

/**
 * Returns the text of a unit file. A line feed in a value becomes a backslash with a line feed, which continues the
 * line.
 */
export function unitFileText(sections: UnitSections): string {
  return Object.entries(sections)
    .map(([name, settings]) => {
      const lines = Object.entries(settings).flatMap(([key, value]) =>
        (typeof value === 'string' ? [value] : value).map((one) => `${key}=${valueText(one)}\n`),
      );
      return `[${name}]\n${lines.join('')}`;
    })
    .join('\n');
}

function valueText(value: string): string {
  if (value === 'True') return 'true';
  if (value === 'False') return 'false';
  return value.replace(/\n+$/, '').replaceAll('\n', ' \\\n  ');
}

interface UnitFileParams {
  readonly state: 'present' | 'absent';
  readonly sections?: UnitSections | undefined;
  readonly content?: string | undefined;
  readonly daemon_reload: boolean;
}

/** Checks that a file that must exist has either sections or content. */
export function checkUnitText(p: UnitFileParams, context: z.RefinementCtx): void {
  if (p.state === 'present' && (p.sections === undefined) === (p.content === undefined)) {
    const message = 'Exactly one of "sections" and "content" is required';
    context.addIssue({ code: 'custom', message, path: ['sections'] });
  }
}

export const unitFileQuery = (path: string): FileQuery => file(path, { hashes: ['sha256'] });

/** Plans a unit file, or a drop-in, whose directory is created if it is missing. */
export function planUnitFile(what: 'unit file' | 'drop-in', path: string, p: UnitFileParams, seen: Seen): Plan {
  const fact = seen(unitFileQuery(path));
  const reload: Change[] = p.daemon_reload
    ? [{ kind: 'systemctl', verb: 'daemon-reload', scope: 'system', quiet: true }]
    : [];
  if (p.state === 'absent')
    return fact.exists ? plan([removePath(path), ...reload]) : plan([], { why: `there is no such ${what}` });
  const content = contentOf(p.content ?? unitFileText(p.sections ?? {}));
  if (fact.exists && fact.hashes.sha256 === content.sha256) return plan([], { why: `the ${what} is as asked` });
  const directory: Change[] =
    what === 'drop-in' && !fact.exists && fact.parentMissing
      ? [{ kind: 'make-directory', path: posix.dirname(path), parents: true, mode: 0o755 }]
      : [];
  return plan([...directory, writeFile(path, content, { mode: 0o644 }), ...reload]);
}
