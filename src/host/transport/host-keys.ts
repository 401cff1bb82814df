import { createHmac, randomBytes } from 'node:crypto';
import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { plainAddress } from '../../core/address.ts';
import type { Failure } from '../../core/failure.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import { codeOf, fail, type SshConnectFailure } from './failures.ts';
import {
  addKnownHost,
  algorithmsFor,
  fingerprintOf,
  groupKnownHosts,
  judgeHostKey,
  type KnownHost,
  type KnownHosts,
  keyTypeOf,
  knownHostName,
  linesFor,
  parseKnownHosts,
} from './known-hosts.ts';
import type { SshSettings } from './ssh-settings.ts';

/** The known keys of one host, determined before connecting. */
export interface HostKeyCheck {
  /**
   * Returns the key algorithms to offer, so that a host with several keys presents a known one; undefined if no key is
   * known.
   */
  readonly algorithms: () => readonly string[] | undefined;
  /** True if known_hosts names a certificate authority for the host. Only the system's ssh can verify certificates. */
  readonly byAuthority: boolean;
  /**
   * Verifies the key that the host presents, and stores a new key if that is allowed. With `again` in the failure,
   * `algorithms` returns others from then on.
   */
  readonly verify: (key: Buffer) => Result<void, SshConnectFailure>;
}

export interface HostKeys {
  readonly checkFor: (name: string, settings: SshSettings) => Result<HostKeyCheck, Failure>;
}

/**
 * Creates the host key checks of one run. Files are read once, and a new key shared by several hosts is stored once.
 * Reads and writes at once, without a turn of the event loop: a host is dialled before its tasks are prepared.
 */
export function createHostKeys(): HostKeys {
  const files = new Map<string, KnownHosts>();
  /** Files whose last line has no line break. */
  const unended = new Set<string>();

  const read = (path: string): KnownHosts => {
    const text = textOf(path);
    if (text !== '' && !text.endsWith('\n')) unended.add(path);
    const known = groupKnownHosts(parseKnownHosts(path, text));
    files.set(path, known);
    return known;
  };

  const learn = (path: string, names: string, key: Buffer): void => {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    const line = `${names} ${keyTypeOf(key)} ${key.toString('base64')}\n`;
    appendFileSync(path, (unended.delete(path) ? '\n' : '') + line, { mode: 0o600 });
    for (const one of parseKnownHosts(path, line)) addKnownHost(files.get(path) ?? read(path), one);
  };

  return {
    checkFor: (name, settings) => {
      // ssh writes an IPv6 address in its shortest form.
      const asked = settings.hostKeyAlias ?? plainAddress(settings.host);
      const port = settings.hostKeyAlias === undefined ? settings.port : 22;
      const look = (key?: string): readonly KnownHost[] =>
        linesFor(
          settings.knownHostsFiles.map((path) => files.get(path) ?? read(path)),
          asked,
          port,
          key,
        );
      let lines: readonly KnownHost[];
      try {
        // No line has an empty key, so this leaves out all hashed names.
        lines = look('');
      } catch (error) {
        return fail('host-key-mismatch', `Cannot read the known host keys for "${name}": ${messageOf(error)}`);
      }
      const types = (): ReadonlySet<string> =>
        new Set(lines.filter((one) => one.marker === undefined).map((one) => one.keyType));
      return ok({
        byAuthority: lines.some((one) => one.marker === 'cert-authority'),
        algorithms: () =>
          types().size === 0 || settings.hostKey === 'off' ? undefined : [...types()].flatMap(algorithmsFor),
        verify: (key) => {
          const wasOffered = types().size > 0;
          let verdict = judgeHostKey(look(key.toString('base64')), key);
          if (verdict.kind === 'changed' || verdict.kind === 'unknown') {
            lines = look();
            verdict = judgeHostKey(lines, key);
          }
          if (verdict.kind === 'known') return ok(undefined);
          const shown = `${keyTypeOf(key)} ${fingerprintOf(key)}`;
          const line = knownHostName(asked, port);
          if (verdict.kind === 'revoked') return revoked(name, shown, verdict.by);
          if (settings.hostKey === 'off') return ok(undefined);
          if (verdict.kind === 'changed') {
            const { error } = changed(name, line, shown, verdict.known);
            return err(wasOffered || types().has(keyTypeOf(key)) ? error : { ...error, again: true });
          }
          const [file] = settings.knownHostsFiles;
          if (settings.hostKey === 'strict' || file === undefined) return unknown(name, line, shown, file);
          try {
            learn(file, settings.hashKnownHosts ? hashed(line) : line, key);
            return ok(undefined);
          } catch (error) {
            return fail('host-key-mismatch', `Cannot write the host key of "${name}" to ${file}: ${messageOf(error)}`);
          }
        },
      });
    },
  };
}

function textOf(path: string): string {
  try {
    return decodeText(path, readFileSync(path));
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return '';
    throw error;
  }
}

/** Hashes a host name as `HashKnownHosts yes` does. */
function hashed(name: string): string {
  const salt = randomBytes(20);
  return `|1|${salt.toString('base64')}|${createHmac('sha1', salt).update(name).digest('base64')}`;
}

function placeOf(line: KnownHost): string {
  return `${line.path}:${line.line}`;
}

function revoked(name: string, shown: string, by: KnownHost) {
  return fail('host-key-mismatch', `The host key of "${name}" is revoked: ${shown}, by ${placeOf(by)}`, {
    help: 'Do not connect until the host has a new key; ask whoever revoked it',
  });
}

function changed(name: string, asked: string, shown: string, known: readonly [KnownHost, ...KnownHost[]]) {
  const [first] = known;
  const expected = `${first.keyType} ${fingerprintOf(Buffer.from(first.key, 'base64'))}`;
  return fail(
    'host-key-mismatch',
    `The host key of "${name}" changed: it shows ${shown}, and ${placeOf(first)} holds ${expected}`,
    {
      help: `If the host was reinstalled, remove the old key with: ssh-keygen -f "${first.path}" -R "${asked}"; if not, somebody may be in between`,
    },
  );
}

function unknown(name: string, asked: string, shown: string, file: string | undefined) {
  return fail(
    'host-key-mismatch',
    `The host key of "${name}" is not known: it shows ${shown}, and ${file ?? 'no file'} has no line for "${asked}"`,
    {
      help: 'Compare the fingerprint with `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the host, then add the key, or run once with --host-key accept-new',
    },
  );
}
