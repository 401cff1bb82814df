import { posix } from 'node:path';
import type { JsonObject } from '../../../core/value.ts';
import { file } from '../../../host/ask.ts';
import type { ChangeOutcome, Run } from '../../../host/change.ts';
import type { FileQuery, Observation } from '../../../host/observation.ts';
import { textOf } from '../../../core/bytes.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../contract/change.ts';
import type { Context, Seen } from '../../contract/define.ts';

/** The SSH key that `user` generates for an account. */
export interface KeySpec {
  readonly name: string;
  readonly generate_ssh_key: boolean;
  readonly ssh_key_bits: number | undefined;
  readonly ssh_key_type: string;
  readonly ssh_key_file: string | undefined;
  readonly ssh_key_comment: string | undefined;
  readonly ssh_key_passphrase: string | undefined;
}

export function keyPath(spec: KeySpec, home: string): string {
  return posix.resolve(home, spec.ssh_key_file ?? `.ssh/id_${spec.ssh_key_type}`);
}

const publicQuery = (spec: KeySpec, home: string): FileQuery =>
  file(`${keyPath(spec, home)}.pub`, { contentLimit: 64 * 1024 });

export function keyQueries(spec: KeySpec, home: string): readonly Observation[] {
  return spec.generate_ssh_key ? [file(keyPath(spec, home)), publicQuery(spec, home)] : [];
}

/**
 * Generates the key, makes the account its owner, and prints the public key. ssh-keygen asks for the passphrase, twice,
 * because every user can read the arguments of a process. It asks on the standard input only if it has no terminal.
 */
export function makeKey(spec: KeySpec, home: string, context: Context): Run {
  const path = keyPath(spec, home);
  const comment = spec.ssh_key_comment ?? `ansible-generated on ${context.host}`;
  const bits = spec.ssh_key_bits === undefined ? [] : ['-b', String(spec.ssh_key_bits)];
  const keygen = quoteAll(['ssh-keygen', '-q', '-t', spec.ssh_key_type, ...bits, '-C', comment, '-f', path]);
  const script = `umask 077
IFS= read -r passphrase || :
d=${quote(posix.dirname(path))}
[ -d "$d" ] || { mkdir -p -- "$d" && chown ${quote(spec.name)}: -- "$d"; } || exit
if [ ! "$passphrase" ]; then ${keygen} -N '' || exit
else
s=; ! command -v setsid >/dev/null || s=setsid
unset DISPLAY SSH_ASKPASS SSH_ASKPASS_REQUIRE
printf '%s\\n%s\\n' "$passphrase" "$passphrase" | $s ${keygen} || exit
fi
chown ${quote(spec.name)}: -- ${quote(path)} ${quote(`${path}.pub`)} || exit
cat -- ${quote(`${path}.pub`)}`;
  return runShell(script, {
    stdin: `${spec.ssh_key_passphrase ?? ''}\n`,
    creates: path,
    touches: [`file:${posix.dirname(path)}`],
    summary: `ssh-keygen for ${spec.name}`,
  });
}

export function keyFields(spec: KeySpec, home: string, seen: Seen, done: readonly ChangeOutcome[]): JsonObject {
  if (!spec.generate_ssh_key) return {};
  const fact = seen.maybe(publicQuery(spec, home));
  const printed = done.flatMap((one) =>
    one.status === 'done' ? (/^(ssh-|ecdsa-|sk-)\S+ .*$/m.exec(one.stdout)?.[0] ?? []) : [],
  );
  const known = fact?.exists === true && fact.content !== undefined ? textOf(fact.content).trim() : printed.at(-1);
  return { ssh_key_file: keyPath(spec, home), ...(known === undefined ? {} : { ssh_public_key: known }) };
}
