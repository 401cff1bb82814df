/** A script prints this before the error of the program that it has configured. */
export const reported = 'It reported:';

/** Returns the message of a transaction that failed and took its change back. */
export function rollbackMessage(what: string, stderr: string, changed = 'settings'): string {
  const said = stderr
    .split('\n')
    .flatMap((line) => (line.startsWith(reported) ? [line.slice(reported.length).trim()] : []));
  const cause = said.find((line) => line !== '');
  const [other = ''] = stderr.split('\n').filter((line) => line.trim() !== '');
  if (/; not undone$/m.test(stderr))
    return `${what} keeps its ${changed}, because hlb could not save them first: ${other}`;
  const outcome = /^Undone$/m.test(stderr)
    ? `${what} did not work with the new ${changed}, and runs with its old ones again.`
    : `${what} did not work with the new ${changed}, and hlb could not bring it back with the old ones.`;
  return `${outcome} ${cause === undefined ? `The step failed with: ${other}` : `${reported} ${cause}`}`;
}
