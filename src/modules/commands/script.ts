import { posix } from 'node:path';
import { z } from 'zod';
import { textOf } from '../../core/bytes.ts';
import { unixScript } from '../../core/text-file.ts';
import type { Content, Run } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import { quote } from '../../host/quote.ts';
import { removePath, writeFile } from '../contract/change.ts';
import {
  type CommandParams,
  commandDisrupts,
  commandParams,
  commandQueries,
  commandResult,
  commandReturns,
  planCommand,
} from '../lib/command.ts';
import { temporaryPath } from '../lib/destination.ts';
import { type Context, defineModule } from '../contract/define.ts';
import type { Inputs, Need } from '../contract/need.ts';
import { outputReturns } from '../contract/output.ts';
import { filledText, optional, required, text } from '../contract/params.ts';
import { wordsOf } from '../../language/python/shell-words.ts';

const { chdir, creates, removes } = commandParams;

const params = z
  .strictObject({
    cmd: required(filledText('a script'), 'Script of the controller, searched in `files/`, and its arguments'),
    executable: optional(
      text(),
      'Interpreter, such as /usr/bin/perl; by default the one in the first line of the script',
    ),
    chdir,
    creates,
    removes,
  })
  .superRefine((p, context) => {
    const words = wordsOf(p.cmd);
    if (!words.ok) context.addIssue({ code: 'custom', message: words.error, path: ['cmd'] });
  });

type Params = z.output<typeof params>;

/** Splits `cmd` into the path of the script and the arguments for the host's shell. */
function partsOf(p: Params): { readonly src: string; readonly rest: string } {
  const words = wordsOf(p.cmd);
  const src = words.ok ? (words.value[0] ?? '') : '';
  const written = /^\s*(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|[^\s"'])+/.exec(p.cmd)?.[0] ?? '';
  return { src, rest: p.cmd.slice(written.length).trim() };
}

const needOf = (p: Params): Need & { kind: 'file' } => ({ kind: 'file', src: partsOf(p).src, isScript: true });

/** Returns the path of the script on the host. */
function remotePath(p: Params, inputs: Inputs, context: Context): string {
  return temporaryPath(inputs(needOf(p)).content.sha256, posix.basename(partsOf(p).src), context);
}

/** A file that is not in memory is large and does not come from Windows. */
const forUnix = (content: Content): Content =>
  content.kind === 'bytes' ? contentOf(unixScript(textOf(content.bytes))) : content;

function asCommand(p: Params): CommandParams {
  return { ...p, stdin: undefined, stdin_add_newline: true, strip_empty_ends: false, asksNoPlace: true };
}

export default defineModule({
  name: 'script',
  aliases: ['ansible.builtin.script', 'ansible.legacy.script'],
  summary: 'Copies a script from the controller to the host and runs it',
  examples: ['script: prepare-disk.sh --device /dev/vdb', 'script:\n  cmd: inventory.pl\n  executable: /usr/bin/perl'],
  params,
  freeForm: 'cmd',
  returns: z.object({
    ...outputReturns,
    start: commandReturns.start,
    end: commandReturns.end,
    delta: commandReturns.delta,
  }),
  farReaching: true,
  convergence: (p) => (p.creates === undefined && p.removes === undefined ? 'always' : 'converges'),
  needs: (p) => [needOf(p)],
  observe: (p) => commandQueries(asCommand(p)),
  plan: (p, seen, inputs, context) => {
    const at = remotePath(p, inputs, context);
    const { src, rest } = partsOf(p);
    const line = [p.executable, quote(at), rest].filter((part) => part !== undefined && part !== '').join(' ');
    // The script is removed by the same command, because later changes do not run if it fails.
    const command = { shell: `${line}\nc=$?\nrm -f -- ${quote(at)}\nexit $c` };
    const planned = planCommand(asCommand(p), command, seen);
    if (planned.kind !== 'plan') return planned;
    if (planned.changes.length === 0) return { ...planned, skip: true };
    const bring = writeFile(at, forUnix(inputs(needOf(p)).content), { mode: 0o700, quiet: true, temporary: true });
    const named = planned.changes.map((change): Run | typeof change =>
      change.kind === 'run' ? { ...change, summary: `run ${src} ${rest}`.trim() } : change,
    );
    return { ...planned, changes: [bring, ...named, { ...removePath(at), quiet: true }] };
  },
  result: (p, seen, _plan, done, _inputs, context) => {
    const { cmd: _, msg: said, ...rest } = commandResult(asCommand(p), p.cmd, seen, done[1], context);
    const fields = said === '' || said === undefined ? rest : { ...rest, msg: said };
    if (done.length > 0) return fields;
    const msg =
      p.creates === undefined
        ? `${p.removes ?? ''} does not exist, matching removes option`
        : `${p.creates} exists, matching creates option`;
    return p.creates === undefined && p.removes === undefined ? fields : { msg };
  },
  disrupts: (_p, planned) => commandDisrupts(planned),
});
