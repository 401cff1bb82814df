import { posix } from 'node:path';
import { type Decision, type FileChange, originalsDirectory, stateDirectory } from '../../decide.ts';
import { type Release, releaseDirectory } from '../../release.ts';
import type { Change, Systemctl, Transaction, WaitUntil } from '../../../../host/change.ts';
import { contentOf } from '../../../../host/content.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import { removePath, run, runShell, writeFile } from '../../../../modules/contract/change.ts';
import { criIsLoaded, ctrCommand } from '../../host/containerd-host.ts';
import { reported } from '../../../model/rollback-message.ts';

export const downloadDirectory = `${stateDirectory}/downloads`;
export const downloadPath = ({ url }: Release): string => `${downloadDirectory}/${posix.basename(url)}`;

function put(path: string, text: string | undefined, secret = false): readonly Change[] {
  const directory = posix.dirname(path);
  if (text === undefined) return [{ kind: 'remove', path, recursive: false }];
  return [
    { kind: 'make-directory', path: directory, parents: true, follow: true, quiet: true },
    writeFile(path, contentOf(text), { follow: true, ...(secret ? { mode: 0o600 } : {}) }),
  ];
}

/** An empty directory of a registry would hide `_default`. */
const tidied = (path: string): readonly Change[] =>
  ['hosts.toml', 'hlb-ca.pem'].includes(posix.basename(path))
    ? [run(['rmdir', '--ignore-fail-on-non-empty', posix.dirname(path)], { quiet: true, allowed: 'any' })]
    : [];

function keptOriginal(path: string): Change {
  const copy = `${originalsDirectory}${path}`;
  const script = `umask 077; mkdir -p ${quote(posix.dirname(copy))} && cp -L ${quoteAll([path, copy])}`;
  return runShell(script, { creates: copy, summary: `keep a copy of ${path} in ${originalsDirectory}` });
}

export const written = (files: readonly FileChange[]): readonly Change[] =>
  files.flatMap(({ path, after, secret, isOperators }) => [
    ...(isOperators ? [keptOriginal(path)] : []),
    ...put(path, after, secret),
    ...(after === undefined ? tidied(path) : []),
  ]);

/** Beside the programs, so that each is replaced and restored by a rename. */
const staging = `${releaseDirectory}/.hlb-containerd`;

/** Unpacks the downloads, and proves that the host can run them. */
function unpacked(downloads: readonly Release[]): Change {
  const steps = downloads.flatMap((one) => [
    one.program === 'runc'
      ? `install -m 755 ${quote(downloadPath(one))} new/runc`
      : `tar -xzf ${quote(downloadPath(one))} -C new --strip-components=1 --no-same-owner`,
    `new/${one.program} --version`,
  ]);
  const script = ['set -e', `rm -rf ${staging}`, `mkdir -p ${staging}/new ${staging}/old`, `cd ${staging}`, ...steps];
  return runShell(script.join('\n'), { summary: `unpack ${downloads.map(({ program }) => program).join(' and ')}` });
}

const replacePrograms = runShell(
  `set -e; cd ${staging}/new
for p in *; do
[ ! -e "../../$p" ] || ln "../../$p" "../old/$p"
echo "$p" >>../replaced; mv -f "$p" "../../$p"
done
! command -v restorecon >/dev/null || restorecon -R ${releaseDirectory}`,
  { summary: `replace the programs in ${releaseDirectory}` },
);

const restorePrograms = runShell(
  `set -e; cd ${staging}; [ -e replaced ] || exit 0
while read -r p; do if [ -e "old/$p" ]; then mv -f "old/$p" "../$p"; else rm -f "../$p"; fi; done <replaced`,
  { summary: `restore the programs in ${releaseDirectory}` },
);

export const systemctl = (verb: Systemctl['verb']): Systemctl =>
  verb === 'daemon-reload'
    ? { kind: 'systemctl', verb, scope: 'system' }
    : { kind: 'systemctl', verb, unit: 'containerd.service', scope: 'system' };

/** A plugin that fails leaves only a warning in the log, and containerd runs without it. */
const lastError = `printf '%s %s\\n' ${quote(reported)} "$(journalctl -u containerd --since -3min --no-pager -o cat |
grep -E '^containerd: |level=fatal|failed to load plugin.*cri' | tail -n 1)"`;

function restarted(program: string, seconds: number, servesCri: boolean): readonly Change[] {
  const answers = (what: string, argv: readonly string[], stdout: string, timeoutMs: number): WaitUntil => ({
    kind: 'wait-until',
    until: { kind: 'command', argv, code: 0, stdout },
    timeoutMs,
    intervalMs: 250,
    summary: `wait until containerd ${what}`,
    onTimeout: ['sh', '-c', lastError],
  });
  return [
    systemctl('daemon-reload'),
    runShell(
      `systemctl reset-failed containerd 2>/dev/null; systemctl restart containerd || { ${lastError} >&2; exit 1; }`,
      {
        summary: 'systemctl restart containerd',
      },
    ),
    answers('answers', ctrCommand(program, 'version'), '^Server:', seconds * 1000),
    // It answers only after it has loaded its plugins.
    ...(servesCri ? [answers('serves the CRI', ctrCommand(program, 'plugins', 'ls'), criIsLoaded, 3000)] : []),
  ];
}

/** One script on the host, which goes on if the connection is lost, and restores the former state if containerd fails. */
export function reconfigured(
  { files, downloads, program }: Decision,
  former: { readonly ran: boolean; readonly servedCri: boolean },
  seconds: number,
): readonly Change[] {
  const installs = downloads.length > 0;
  const transaction: Transaction = {
    kind: 'transaction',
    summary: 'restart containerd with its new settings',
    do: [...(installs ? [replacePrograms] : []), ...written(files), ...restarted(program, seconds, true)],
    verify: [],
    undo: [
      ...(former.ran ? [] : [run(['systemctl', 'stop', 'containerd'], { allowed: 'any' })]),
      ...files.flatMap(({ path, before, secret }) => [
        ...put(path, before, secret),
        ...(before === undefined ? tidied(path) : []),
      ]),
      ...(installs ? [restorePrograms, removePath(staging)] : []),
      ...(former.ran ? restarted(program, seconds, former.servedCri) : [systemctl('daemon-reload')]),
    ],
  };
  return installs
    ? [unpacked(downloads), transaction, removePath(staging), removePath(downloadDirectory)]
    : [transaction];
}
