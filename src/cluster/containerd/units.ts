import { releaseDirectory } from './release.ts';

export const unitPath = '/etc/systemd/system/containerd.service';
const dropInDirectory = `${unitPath}.d`;
/** Drop-ins apply in the order of their names, and these come after the usual http-proxy.conf and override.conf. */
export const programDropIn = `${dropInDirectory}/zz-hlb-program.conf`;
export const proxyPattern = `${dropInDirectory}/zz-hlb-proxy.*`;
const proxyDropIn = `${dropInDirectory}/zz-hlb-proxy.conf`;
const proxySecrets = `${dropInDirectory}/zz-hlb-proxy.env`;

export const releaseProgram = `${releaseDirectory}/containerd`;

/** With `Delegate` and `KillMode`, systemd leaves the cgroups and processes of containers alone. */
export const unitText = (program: string): string => `# Written by hlb.
[Unit]
Description=containerd
After=network.target dbus.service

[Service]
Type=notify
ExecStartPre=-/sbin/modprobe overlay
ExecStart=${program}
Restart=always
RestartSec=5
Delegate=yes
KillMode=process
OOMScoreAdjust=-999
TasksMax=infinity
LimitNPROC=infinity
LimitCORE=infinity

[Install]
WantedBy=multi-user.target
`;

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;
const unitWord = (text: string): string => quoted(text).replaceAll('%', '%%');

export const programDropInText = (args: readonly string[]): string =>
  `# Written by hlb from "containerd_version".\n[Service]\nExecStart=\nExecStart=${[releaseProgram, ...args.map(unitWord)].join(' ')}\n`;

/** Returns the files by path. "systemctl show" prints `Environment` to every user, so a URL with a password has its own file. */
export function proxyFiles(environment: Readonly<Record<string, string>>): ReadonlyMap<string, string> {
  const variables = Object.entries(environment);
  if (variables.length === 0) return new Map();
  const secret = variables.filter(([, value]) => value.includes('@'));
  const lines = [
    '# Written by hlb from "http_proxy".',
    '[Service]',
    ...variables.flatMap(([name, value]) => (value.includes('@') ? [] : `Environment=${unitWord(`${name}=${value}`)}`)),
    ...(secret.length === 0 ? [] : [`EnvironmentFile=${proxySecrets}`]),
  ];
  const secrets = secret.map(([name, value]) => `${name}=${quoted(value)}\n`).join('');
  return new Map([
    ...(secrets === '' ? [] : [[proxySecrets, secrets] as const]),
    [proxyDropIn, `${lines.join('\n')}\n`],
  ]);
}

/** NO_PROXY lists all hosts before ".svc". A new node is no reason to restart containerd on the others. */
export const withoutHosts = (dropIn: string): string => dropIn.replace(/(no_proxy=).*?,\.svc\b/gi, '$1');
