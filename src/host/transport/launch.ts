import { randomBytes } from 'node:crypto';
import { quote } from '../quote.ts';
import type { Become } from '../session.ts';

/** How to start a program as a user, and the exchange until it answers. */
export interface Launch {
  /** A command for the login shell, which may be sh, bash, zsh, csh or fish. */
  readonly command: string;
  /** The line that the program's shell prints when it is ready for input. */
  readonly hello: string;
  readonly prompt?: Prompt;
}

/** A question on stderr that is answered with the password. */
export interface Prompt {
  /** Undefined if no password is configured. The question is then an error. */
  readonly password: string | undefined;
  /** Matches the question at the end of stderr. */
  readonly pattern: RegExp;
}

/** The program of a session, for `launchOf`. */
export const shellProgram = 'exec /bin/sh';

/**
 * Adds the folders that a login of root has. In the RHEL family, sudo's secure_path lacks /usr/local, with containerd and helm.
 * su, and sudo without a secure_path, keep the PATH of the user, in which kubeadm finds no losetup. At the end of PATH, these
 * folders hide no program.
 */
const withSystemPrograms =
  'for hlb_d in /usr/local/sbin /usr/local/bin /usr/sbin /sbin; do case :$PATH: in *:$hlb_d:*) ;; *) PATH=$PATH:$hlb_d;; esac; done; ';

/** Returns how to start a program as the user to become. `program` is shell text that ends with an `exec`. */
export function launchOf(become: Become | undefined, program: string): Launch {
  const hello = `hlb-${randomBytes(12).toString('hex')}`;
  const path = become === undefined ? '' : withSystemPrograms;
  const words = `/bin/sh -c ${quote(`LC_ALL=C; export LC_ALL; ${path}echo ${hello}; ${program}`)}`;
  if (become === undefined) return { command: `exec ${words}`, hello };
  if (become.method === 'sudo') return sudo(become, words, hello);
  if (become.method === 'su') return su(become, words, hello);
  const doas = `${become.exe ?? 'doas'} ${become.flags ?? '-n'}`;
  return { hello, command: `exec ${doas} -u ${quote(become.user)} -- ${words}` };
}

/**
 * The prompt is random, so that no other program on the host can ask for the password. sudo-rs prints it as
 * "[sudo: PROMPT] Password: ", with the question of PAM in the language of the host.
 */
function sudo(become: Become, words: string, hello: string): Launch {
  const exe = become.exe ?? 'sudo';
  const user = quote(become.user);
  if (become.password === undefined) {
    // Without -n, sudo would wait for a password.
    return { hello, command: `exec ${exe} ${become.flags ?? '-H'} -n -u ${user} -- ${words}` };
  }
  const question = `hlb-password-${randomBytes(12).toString('hex')}:`;
  const flags = (become.flags ?? '-H').replace(/(^|\s)-n(?=\s|$)/g, '$1');
  return {
    hello,
    command: `exec ${exe} ${flags} -S -p ${quote(question)} -u ${user} -- ${words}`,
    prompt: { password: become.password, pattern: new RegExp(`${question}(\\] [^\\n]*[:：] ?)?$`) },
  };
}

/**
 * The prompt of su cannot be changed. It is accepted only after a random line that is printed immediately before su
 * starts.
 */
function su(become: Become, words: string, hello: string): Launch {
  const command = `${become.exe ?? 'su'} ${become.flags ?? ''} ${quote(become.user)} -c ${quote(`exec ${words}`)}`;
  const before = `hlb-password-${randomBytes(12).toString('hex')}`;
  return {
    hello,
    command: `exec /bin/sh -c ${quote(`LC_ALL=C; export LC_ALL; echo ${before} >&2; exec ${command}`)}`,
    prompt: { password: become.password, pattern: new RegExp(`${before}\\r?\\n[^\\n]*: ?$`) },
  };
}
