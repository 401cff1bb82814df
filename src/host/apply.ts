import { unreachable } from '../core/result.ts';
import { download } from './apply/download.ts';
import { guardScript } from './apply/guard.ts';
import { startJob } from './apply/job.ts';
import { pack } from './apply/pack.ts';
import { makeDirectory, makeLink, remove, rename, setAttributes, touch } from './apply/paths.ts';
import { run } from './apply/run.ts';
import { exports, prelude, sayMark } from './apply/script.ts';
import { reboot, systemctl } from './apply/systemctl.ts';
import { transaction } from './apply/transaction.ts';
import { unpack } from './apply/unpack.ts';
import { waitUntil } from './apply/wait-until.ts';
import { copyPath, fillFile, writeFile } from './apply/write-file.ts';
import type { Change, ChangeOutcome } from './change.ts';
import { ownExit } from './exit-meaning.ts';
import { textOf } from '../core/bytes.ts';
import { quotePath } from './quote.ts';
import type { Step, StepResult } from './session.ts';

export interface ApplyOptions {
  /** Returns the path on the host to which a large content was uploaded. Required for every `handle`. */
  readonly uploaded?: (sha256: string) => string | undefined;
  /** Set if the change is the last one that needs its upload, so that it may move it. */
  readonly takesUpload?: boolean;
  /** The task's `environment`. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * The unique id of a `detach`ed run or a transaction, one for each intended execution. Without it, the change runs
   * attached to the connection.
   */
  readonly id?: string;
  /**
   * `each` flushes each file before its rename. `later` leaves the flush to `compileFlush`, once for a group of
   * changes. Default: `each`.
   */
  readonly flush?: 'each' | 'later';
}

export interface CompiledChange {
  /** A fatal step: if it fails or is stale, the later steps of the same `run` call are skipped. */
  readonly step: Step;
  decode(result: StepResult): ChangeOutcome;
}

/** Compiles a change to one step that uses few processes and is atomic where the host allows it. Pure. */
export function compileChange(change: Change, options: ApplyOptions = {}): CompiledChange {
  // A lost connection must not interrupt a transaction halfway, so it runs detached.
  const apart = change.kind === 'transaction' || (change.kind === 'run' && change.detach);
  const script = `${prelude}${exports(options.env ?? {})}${scriptOf(change, options, false)}`;
  const timeoutMs = timeoutOf(change);
  return {
    step: {
      script,
      fatal: true,
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
      ...(apart && options.id !== undefined ? { detach: { id: options.id } } : {}),
    },
    decode: outcomeOf,
  };
}

/** Returns a step that flushes the files of a group of changes to disk in one process; undefined if there are none. */
export function compileFlush(changes: readonly Change[]): Step | undefined {
  const paths = changes.flatMap((change) => {
    if (change.kind === 'write-file' && change.temporary === true) return [];
    if (change.kind === 'write-file' || change.kind === 'fill-file' || change.kind === 'download') return [change.path];
    if (change.kind === 'pack' && !change.removes) return [change.packing.archive];
    return change.kind === 'copy-path' ? [change.to] : [];
  });
  if (paths.length === 0) return undefined;
  return {
    script: `sync -- ${[...new Set(paths)].map(quotePath).join(' ')} 2>/dev/null || sync`,
    fatal: false,
    allowed: 'any',
  };
}

/** `nested` is set inside a transaction. */
function scriptOf(change: Change, options: ApplyOptions, nested: boolean): string {
  return guardScript(change.guard) + bodyOf(change, options, nested);
}

function bodyOf(change: Change, options: ApplyOptions, nested: boolean): string {
  const flush = options.flush !== 'later' || nested;
  switch (change.kind) {
    case 'write-file':
      return writeFile(
        change,
        flush,
        options.uploaded?.(change.content.sha256),
        options.takesUpload === true && !nested,
      );
    case 'fill-file':
      return fillFile(change, flush);
    case 'make-directory':
      return makeDirectory(change);
    case 'set-attributes':
      return setAttributes(change);
    case 'make-link':
      return makeLink(change);
    case 'remove':
      return remove(change);
    case 'rename':
      return rename(change);
    case 'copy-path':
      return copyPath(change, flush);
    case 'touch':
      return touch(change);
    case 'systemctl':
      return systemctl(change);
    case 'run':
      return run(change, { apart: change.detach && options.id !== undefined && !nested, limited: nested });
    case 'start-job':
      return startJob(change);
    case 'download':
      return download(change, flush);
    case 'unpack':
      return unpack(change);
    case 'pack':
      return pack(change, flush);
    case 'wait-until':
      return waitUntil(change);
    case 'reboot':
      return reboot(change);
    case 'transaction':
      return transaction(change, (one) => scriptOf(one, options, true));
    default:
      return unreachable(change);
  }
}

/** A wait has its own time limit. The limit of its step is for a check that hangs. */
function timeoutOf(change: Change): number | undefined {
  if (change.kind === 'run') return change.timeoutMs;
  return change.kind === 'wait-until' ? change.timeoutMs + 60_000 : undefined;
}

function outcomeOf(result: StepResult): ChangeOutcome {
  if (result.status === 'skipped') return { status: 'skipped' };
  const stderr = textOf(result.stderr);
  const { durationMs } = result;
  const { text: stdout, word, rest } = said(textOf(result.stdout));
  if (result.status === 'timed-out')
    return { status: 'failed', code: 124, stdout, stderr, durationMs, reason: 'timeout' };
  const { code } = result;
  if (word === 'stale' && code === ownExit.stale) return { status: 'stale', message: rest };
  const real = ['code', 'invalid', 'not-started'].includes(word) ? Number(rest) : code;
  if (code === 0) {
    return {
      status: 'done',
      code: real,
      stdout,
      stderr,
      durationMs,
      ...(word === 'noop' ? { noop: true } : {}),
      ...(word === 'backup' ? { backup: rest } : {}),
    };
  }
  return { status: 'failed', code: real, stdout, stderr, durationMs, reason: reasonOf(word) };
}

function reasonOf(word: string): Extract<ChangeOutcome, { status: 'failed' }>['reason'] {
  if (word === 'timeout' || word === 'verify' || word === 'not-started' || word === 'no-directory') return word;
  return word === 'invalid' ? 'validate' : 'exit-code';
}

/** Splits the output of a script at the final line that `say` printed. */
function said(output: string): { readonly text: string; readonly word: string; readonly rest: string } {
  const at = output.lastIndexOf(sayMark);
  if (at === -1) return { text: output, word: '', rest: '' };
  const [word = '', ...rest] = output.slice(at + sayMark.length).split(' ');
  return { text: output.slice(0, at), word, rest: rest.join(' ') };
}
