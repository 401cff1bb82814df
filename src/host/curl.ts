import { quote, quotePath } from './quote.ts';

/**
 * Returns one line of a curl config. Headers and URLs with secrets are passed this way, because every user can read the
 * arguments of a process.
 */
export function curlOption(name: string, value: string): string {
  const escaped = value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
  return `${name} = "${escaped}"`;
}

/**
 * Returns the options of curl for the certificates of a request. They are arguments, because only there the shell
 * replaces `~`.
 */
export function curlFiles(files: {
  readonly caFile?: string | undefined;
  readonly clientCertFile?: string | undefined;
  readonly clientKeyFile?: string | undefined;
}): string {
  const option = (name: string, path: string | undefined): string =>
    path === undefined ? '' : ` ${name} ${quotePath(path)}`;
  // A colon would separate the path from a passphrase.
  const cert = files.clientCertFile?.replace(/[\\:]/g, String.raw`\$&`);
  return `${option('--cacert', files.caFile)}${option('--cert', cert)}${option('--key', files.clientKeyFile)}`;
}

/**
 * Returns a script that sets `w` to the option for wget's time limit. Some busybox builds do not have the option and
 * reject it.
 */
export function wgetLimit(seconds: number): string {
  return `w=; case $(wget --help 2>&1) in *-T[\\ ,]*) w='-T ${seconds}';; esac`;
}

/**
 * Returns `printf … | curl -q -g -K - FLAGS`. `-q` ignores the user's curlrc; `-g` disables globbing of brackets in
 * URLs.
 */
export function curl(config: readonly string[], flags: string): string {
  return `printf '%s\\n' ${quote(config.join('\n'))} | curl -q -g -K - ${flags}`;
}

/** Headers that every request has and that are never secret. */
const isPlain = (header: string): boolean => /^(user-agent|if-modified-since|accept|content-type):/i.test(header);

/** Reports whether the URL or one of the headers (`Name: value`) has a part that is made for credentials. */
export function mayHoldSecret(url: string, headers: readonly string[]): boolean {
  return /^\w+:\/\/[^/?#]*@|\?/.test(url) || !headers.every(isPlain);
}

/**
 * Returns a call of GNU wget that passes the URL on stdin, and headers that may be secret in a file. wget reads its config
 * only from a regular file, so the file has lost its name before wget opens it. The settings of the host, such as a proxy,
 * stay in force.
 */
export function gnuWget(url: string, headers: readonly string[], flags: string): string {
  const call = (options: string): string => `printf '%s\\n' ${quote(url)} | wget ${options} -i -`;
  if (headers.every(isPlain)) return call([flags, ...headers.map((header) => quote(`--header=${header}`))].join(' '));
  const config = headers.map((header) => `header = ${header.replace(/[\r\n]+/g, ' ')}`).join('\n');
  return `{ f=\${TMPDIR:-/tmp}/.hlb-wget-$$
( umask 077; set -C; { cat /etc/wgetrc ~/.wgetrc 2>/dev/null; printf '\\n%s\\n' ${quote(config)}; } >"$f" ) && exec 7<"$f" && rm -f -- "$f" &&
${call(`--config=/dev/fd/7 ${flags}`)}; }`;
}
