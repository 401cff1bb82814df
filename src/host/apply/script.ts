import { anyProxy, unsetProxies } from '../proxy.ts';
import { quote, quoteAll } from '../quote.ts';

/**
 * Parts of the scripts that apply changes. A script exits with 0 if its change succeeded, otherwise with the code of
 * the failed command and its error on stderr. `say` reports additional results on the last line of stdout.
 */

/** Starts the line of `say`. No tool is expected to print this sequence. */
export const sayMark = '\u001ehlb ';

/** `fail` ends the change with an error; `drop` also removes the temporary file `$t`. */
export const prelude = `say() { printf '\\036hlb %s' "$*"; }
fail() { printf '%s\\n' "$1" >&2; exit "\${2:-1}"; }
drop() { c=$?; rm -f -- "$t"; [ "$1" ] && printf '%s\\n' "$1" >&2; exit "\${2:-$c}"; }
`;

/** Silences `say` inside a transaction, which reports only its own result. */
export const quietly = `say() { :; }
`;

export function exports(env: Readonly<Record<string, string>>): string {
  const names = Object.keys(env).filter((name) => /^[A-Za-z_][A-Za-z0-9_]*$/.test(name));
  const removal = anyProxy in env ? unsetProxies : '';
  if (names.length === 0) return removal;
  return `${removal}export ${names.map((name) => `${name}=${quote(env[name] ?? '')}`).join(' ')}\n`;
}

/** Returns an `env` command for the names that the shell cannot export. */
export function oddNames(env: Readonly<Record<string, string>>): string {
  const odd = Object.entries(env).filter(([name]) => name !== anyProxy && !/^[A-Za-z_][A-Za-z0-9_]*$/.test(name));
  return odd.length === 0 ? '' : `env ${quoteAll(odd.map(([name, value]) => `${name}=${value}`))} `;
}

/**
 * Formats permission bits for chmod and mkdir. The leading zeros make GNU's tools also clear a directory's set-group-id
 * bit.
 */
export function octalMode(mode: number): string {
  return `00${mode.toString(8).padStart(4, '0')}`;
}

/** Returns the owner argument for chown; undefined if neither owner nor group is given. */
export function ownership(of: { readonly owner?: string; readonly group?: string }): string | undefined {
  if (of.owner === undefined && of.group === undefined) return undefined;
  return quote(`${of.owner ?? ''}${of.group === undefined ? '' : `:${of.group}`}`);
}
