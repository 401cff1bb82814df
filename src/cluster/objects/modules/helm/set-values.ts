import { quote } from '../../../../host/quote.ts';
import { type Access, privateFolder } from '../../kube-access.ts';
import type { Params } from './params.ts';

/** `set_values` may hold secrets, so each one that `--set-file` gives the same meaning reaches helm in a file. */

type SetValue = Params['set_values'][number];

/** One key with one text. helm reads commas, backslashes and a leading brace as syntax. */
const assignment = /^([^=,]+)=([^{,\\][^,\\]*)$/;
/** What `--set` turns into a number, a boolean or null: https://github.com/helm/helm/blob/main/pkg/strvals/parser.go */
const typed = /^(true|false|null|0|(?!0)[-+]?\d+)$/i;

/** helm applies `--set-file` after the other flags, which would change the winner among values for the same key. */
function isShared(key: string, others: readonly SetValue[]): boolean {
  const keys = others.flatMap(({ value }) => value.split(',').map((part) => part.replace(/=.*/s, '')));
  const contains = (outer: string, inner: string): boolean =>
    inner.startsWith(outer) && /^($|[.[])/.test(inner.slice(outer.length));
  return keys.some((other) => contains(key, other) || contains(other, key));
}

interface SetValues {
  readonly inFiles: readonly { readonly key: string; readonly text: string }[];
  readonly inArguments: readonly SetValue[];
}

export function setValuesOf({ set_values: all }: Params): SetValues {
  const inFiles = all.flatMap((one, at) => {
    const [, key, text = ''] = assignment.exec(one.value) ?? [];
    const isText = one.value_type === 'string' || (one.value_type === 'raw' && !typed.test(text));
    return key === undefined || !isText || isShared(key, all.toSpliced(at, 1)) ? [] : [{ key, text, one }];
  });
  return { inFiles, inArguments: all.filter((one) => !inFiles.some((moved) => moved.one === one)) };
}

/** Extends an access by the files, which `setFileOptions` names. Their texts travel in the environment. */
export function withSetFiles({ prelude, env }: Access, { inFiles }: SetValues): Access {
  if (inFiles.length === 0) return { prelude, env };
  const writes = inFiles.map((_, at) => `printf %s "$HLB_SET_${at}" >"$d/set-${at}" || exit`);
  return {
    env: { ...env, ...Object.fromEntries(inFiles.map(({ text }, at) => [`HLB_SET_${at}`, text])) },
    // The prelude may have made the folder; a `d` of the environment is no such folder.
    prelude: ['d=', prelude, `[ -n "$d" ] || { ${privateFolder}; }`, ...writes].join('\n'),
  };
}

/** Returns the options as shell text, with a leading space. */
export const setFileOptions = ({ inFiles }: SetValues): string =>
  inFiles.map(({ key }, at) => ` ${quote(`--set-file=${key}=`)}"$d/set-${at}"`).join('');
