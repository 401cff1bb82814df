import { type Run, wordEnd } from '../change.ts';
import { afterLocks } from '../package-lock.ts';
import { matches } from '../pattern.ts';
import { quote, quoteAll, quotePath, quotePaths } from '../quote.ts';
import { exports, oddNames } from './script.ts';

/** In bytes. Linux limits a single argument to 128 KiB; longer scripts are passed in a file. */
const argumentLimit = 100_000;

/**
 * Runs a command and reads its output through pipes, so that processes it leaves in the background cannot write into
 * later output. `say` reports the real exit code, because the script exits with 0 for every allowed code.
 *
 * `apart`: the command runs detached from the connection; its output goes to a file and needs no pipes.
 * `limited`: the command is part of a transaction, so timeout(1) ends it on the host if available. The session cannot
 * end it without also ending the `undo`.
 */
export function run(change: Run, how: { readonly apart: boolean; readonly limited: boolean }): string {
  const { creates, removes, timeoutMs } = change;
  const limit = how.limited && timeoutMs !== undefined ? Math.max(1, Math.ceil(timeoutMs / 1000)) : undefined;
  const command = how.apart ? `${commandOf(change, limit)}; c=$?` : throughPipes(commandOf(change, limit));
  const lines = [
    exports(change.env).trimEnd(),
    ...(change.chdir === undefined
      ? []
      : [
          `cd -- ${quotePath(change.chdir)} || { say no-directory; fail ${quote(`Cannot change to the directory "${change.chdir}"`)}; }`,
        ]),
    ...(creates === undefined ? [] : [`! ${matches(creates)} || { say noop; exit 0; }`]),
    ...(removes === undefined ? [] : [`${matches(removes)} || { say noop; exit 0; }`]),
    ...(limit === undefined ? [] : [`lim=; ! command -v timeout >/dev/null 2>&1 || lim='timeout ${limit}'`]),
    change.lockSeconds === undefined ? command : afterLocks(command, change.lockSeconds),
    ...(change.program === undefined ? [] : [whyNotStarted(change.program)]),
    `say code $c`,
    verdict(change.allowed),
  ];
  return `${lines.filter(Boolean).join('\n')}\n`;
}

/** `exec` runs only programs, never a shell builtin: `echo` is /bin/echo, as in Ansible. */
function commandOf(change: Run, limit: number | undefined): string {
  const before = `${limit === undefined ? '' : '$lim '}${oddNames(change.env)}`;
  const command =
    'argv' in change.command
      ? `( exec ${before}${(change.expandsHome === true ? quotePaths : quoteAll)(change.command.argv)} )`
      : shellCommand(change.command.shell, change.command.executable ?? '/bin/sh', before);
  if (change.stdinPath !== undefined) return `${command} <${quotePath(change.stdinPath)}`;
  return change.stdin === undefined ? command : `printf %s ${quote(change.stdin)} | ${command}`;
}

/** Returns whether a program is a shell with POSIX's `eval` and `unset`. Others, such as python3, accept `-c` too. */
const isPosixShell = (path: string): boolean => /(^|\/)(ba|da|a|k|mk|z)?sh$/.test(path);

/**
 * Every user of a host can read the arguments of a process, but only its owner the environment, so the text is passed
 * there. It is gone from the environment before the text runs.
 */
function shellCommand(text: string, executable: string, before: string): string {
  const shell = quotePath(executable);
  if (Buffer.byteLength(text) <= argumentLimit) {
    if (!isPosixShell(executable)) return `( exec ${before}${shell} -c ${quote(text)} )`;
    return `( HLB_TEXT=${quote(text)}; export HLB_TEXT; exec ${before}${shell} -c 'eval "unset HLB_TEXT;$HLB_TEXT"' )`;
  }
  return `( f=\${TMPDIR:-/tmp}/.hlb-run-$$
no() { echo "hlb: nothing was run: cannot write to $f" >&2; exit 1; }
( umask 077; set -C; : >"$f" ) || no
printf %s ${quote(text)} >"$f" || { rm -f -- "$f"; no; }
${before}${shell} "$f"; c=$?; rm -f -- "$f"; exit $c )`;
}

/**
 * Pipes stdout through `cat` and captures stderr with a command substitution, which also carries the exit code between
 * two separators. This saves a second `cat`; only NUL bytes on stderr are lost.
 */
function throughPipes(command: string): string {
  return `exec 3>&1
x=$(exec 5>&1; { ${command} 2>&5 3>&- 5>&-; printf '\\036%d\\036' $? >&5; } | exec cat >&3 3>&- 5>&-)
exec 3>&-
e=\${x##*${wordEnd}} x=\${x%${wordEnd}*} c=\${x##*${wordEnd}}
printf %s "\${x%${wordEnd}*}$e" >&2`;
}

/**
 * Finds out why a program did not start. The shell exits with 126 or 127 in that case, but so do some programs, so the
 * script looks for the program as the system would. A new shell expands its name, as it did for the command.
 */
function whyNotStarted(program: string): string {
  return `case $c in 126|127)
w=$(/bin/sh -c ${quote(`printf '%s${wordEnd}' ${program}`)}) q=\${w%%${wordEnd}*}
n=$(
r=2
case $q in
*/*) ;;
*) set -f; IFS=:
for d in $PATH; do
if [ -f "\${d:-.}/$q" ]; then r=13; if [ -x "\${d:-.}/$q" ]; then r=; break; fi; fi
done
unset IFS
[ -z "$r" ] || { echo $r; exit; }
q=\${d:-.}/$q;;
esac
if [ ! -e "$q" ]; then echo 2
elif [ -d "$q" ] || [ ! -x "$q" ]; then echo 13
else
IFS= read -r l <"$q"
case $l in '#!'*) set -f; set -- \${l#??}; [ -x "\${1:-/}" ] || echo 2;; esac
fi 2>/dev/null
)
[ -z "$n" ] || { printf %s "$w"; say not-started $n; exit 1; };;
esac`;
}

function verdict(allowed: Run['allowed']): string {
  if (allowed === 'any') return 'exit 0';
  const codes = allowed ?? [0];
  // Exit code 0 of the script means success, so if the command's 0 is not allowed, the script must exit with another
  // code.
  return `case $c in ${codes.length === 0 ? 'none' : codes.join('|')}) exit 0;; 0) exit 1;; *) exit $c;; esac`;
}
