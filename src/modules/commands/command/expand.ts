import { quote } from '../../../host/quote.ts';

const variable = /\$(?:\{([A-Za-z_][A-Za-z0-9_]*)\}|([A-Za-z_][A-Za-z0-9_]*))/g;

/**
 * Reports whether arguments contain environment variables or home directories (`$HOME`, `~/x`), which Ansible's
 * `command` expands without a shell.
 */
export function needsExpansion(argv: readonly string[]): boolean {
  return argv.some((word) => word.startsWith('~') || word.search(variable) !== -1);
}

/**
 * Returns a line for the host's shell that runs exactly these arguments with variables and home directories expanded,
 * and nothing else. Undefined variables stay as written.
 */
export function expandingLine(argv: readonly string[]): string {
  return argv.map(expandingWord).join(' ');
}

function expandingWord(word: string): string {
  // The slash must stay outside the quotes, because a quoted one would not end the user name after `~`.
  const tilde = /^~[A-Za-z0-9_.-]*(\/|$)/.exec(word)?.[0] ?? '';
  const rest = word.slice(tilde.length);
  const parts: string[] = [];
  let done = 0;
  for (const match of rest.matchAll(variable)) {
    if (match.index > done) parts.push(quote(rest.slice(done, match.index)));
    const name = match[1] ?? match[2] ?? '';
    parts.push(`"\${${name}-${match[0].replace('$', '\\$').replace('}', '\\}')}}"`);
    done = match.index + match[0].length;
  }
  if (done < rest.length) parts.push(quote(rest.slice(done)));
  const written = tilde + parts.join('');
  return written === '' ? "''" : written;
}
