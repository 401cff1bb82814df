import type {
  AnyAuthMethod,
  AuthHandlerMiddleware,
  BaseAgent,
  IdentityCallback,
  ParsedKey,
  PublicKeyEntry,
} from 'ssh2';
import type { Target } from '../session.ts';
import { codeOf } from './failures.ts';
import type { Prompt } from './options.ts';
import type { Patience } from './patience.ts';
import type { SshKeys } from './ssh-keys.ts';
import type { SshSettings } from './ssh-settings.ts';

/** The login methods, in order, and the problems of those that could not be tried. */
export interface SshAuth {
  readonly handler: AuthHandlerMiddleware;
  /** Returns the offered methods and the problems of the others, for the error message. */
  readonly story: () => { readonly tried: readonly string[]; readonly problems: readonly string[] };
}

export interface AuthOptions {
  readonly target: Target;
  readonly settings: SshSettings;
  readonly keys: SshKeys;
  readonly prompt: Prompt | undefined;
  /** Pauses the time limit while the user answers a question. */
  readonly patience: Patience;
}

/** A login method. `next` returns the next attempt, or undefined if there is none left. */
type Way = {
  readonly method: 'publickey' | 'password' | 'keyboard-interactive';
  readonly next: () => Promise<AnyAuthMethod | undefined>;
};

/**
 * Creates the login methods in this order: the key from the inventory, the password from the inventory, then ssh's
 * defaults: the agent, the identity files, and questions to the user. Each attempt costs a round trip, so unnecessary
 * ones are avoided.
 */
export function createAuth(options: AuthOptions): SshAuth {
  const { target, settings, keys, prompt, patience } = options;
  const username = settings.user;
  const tried: string[] = [];
  const problems: string[] = [];

  const keyFile = (path: string, mustExist: boolean): Way => ({
    method: 'publickey',
    next: async () => {
      const key = await patience.whileAsking(() => keys.load(path, target.passphrase));
      if (!key.ok) {
        if (mustExist || !key.error.endsWith('does not exist')) problems.push(key.error);
        return undefined;
      }
      tried.push(`key ${path}`);
      return { type: 'publickey', username, key: key.value };
    },
  });

  const agent: Way = {
    method: 'publickey',
    next: async () => {
      const socket = settings.agentSocket;
      if (socket === undefined) return undefined;
      const wanted = await Promise.all(settings.identityFiles.map(keys.publicOf));
      tried.push('keys of the agent');
      const onProblem = (why: string): void => {
        problems.push(`Cannot ask the agent at "${socket}": ${why}`);
      };
      return { type: 'agent', username, agent: await chosenKeys(socket, wanted, settings.identitiesOnly, onProblem) };
    },
  };

  const password = (word: string): readonly Way[] => [
    {
      method: 'password',
      next: async () => {
        tried.push('password');
        return { type: 'password', username, password: word };
      },
    },
    {
      method: 'keyboard-interactive',
      next: async () => {
        let given = false;
        return {
          type: 'keyboard-interactive',
          username,
          prompt: (_name, _instructions, _language, prompts, finish) => {
            tried.push('the password as the answer to its question');
            // The password answers one hidden question, and only once, because a second question asks for something
            // else.
            finish(prompts.map((one) => (!one.echo && !given ? word : '')));
            given = true;
          },
        };
      },
    },
  ];

  const questions: Way = {
    method: 'keyboard-interactive',
    next: async () => {
      if (prompt === undefined) return undefined;
      return {
        type: 'keyboard-interactive',
        username,
        prompt: (_name, _instructions, _language, prompts, finish) => {
          tried.push('the answers to its questions');
          const ask = async (): Promise<void> => {
            const answers: string[] = [];
            for (const one of prompts) {
              answers.push(
                (await prompt({ text: `${username}@${target.name}: ${one.prompt}`, echo: one.echo ?? false })) ?? '',
              );
            }
            finish(answers);
          };
          void patience.whileAsking(ask);
        },
      };
    },
  };

  const asked: Way = {
    method: 'password',
    next: async () => {
      const text = `Password of ${username}@${target.name}: `;
      const word = await patience.whileAsking(async () => prompt?.({ text, echo: false }));
      if (word === undefined) return undefined;
      tried.push('password');
      return { type: 'password', username, password: word };
    },
  };

  const explicit = target.privateKeyFile;
  const ways: Way[] = [
    ...(explicit === undefined ? [] : [keyFile(explicit, true)]),
    ...(target.password === undefined ? [] : password(target.password)),
    agent,
    ...settings.identityFiles.filter((path) => path !== explicit).map((path) => keyFile(path, false)),
    ...(target.password === undefined ? [questions, asked] : []),
  ];

  const pick = async (left: readonly string[] | null): Promise<AnyAuthMethod> => {
    for (let way = ways.shift(); way !== undefined; way = ways.shift()) {
      if (left !== null && !left.includes(way.method)) continue;
      const method = await way.next();
      if (method !== undefined) return method;
    }
    // ssh2 does not accept an asynchronous "no methods left". The server rejects this method, and the next call ends
    // the login.
    return { type: 'none', username };
  };

  return {
    handler: (left, _partial, next) => {
      if (ways.length === 0) return false;
      void pick(left).then(next);
      return undefined;
    },
    story: () => ({ tried, problems }),
  };
}

/**
 * Returns the agent's keys, with those of the identity files first, because servers accept only a few attempts. An
 * agent that does not answer counts as empty, as there are other login methods.
 */
async function chosenKeys(
  socket: string,
  wanted: readonly (Buffer | undefined)[],
  only: boolean,
  onProblem: (why: string) => void,
): Promise<BaseAgent> {
  const { default: ssh2 } = await import('ssh2');
  const rank = (key: ParsedKey | Buffer | string | PublicKeyEntry): number => {
    const blob = blobOf(key);
    const at = wanted.findIndex((one) => one?.equals(blob));
    return at === -1 ? wanted.length : at;
  };
  return new (class extends ssh2.OpenSSHAgent {
    override getIdentities(callback: IdentityCallback<ParsedKey>): void {
      super.getIdentities((error, found) => {
        if (error) onProblem(codeOf(error) ?? error.message);
        const offered = (found ?? []).filter((key) => !only || rank(key) < wanted.length);
        callback(
          undefined,
          offered.toSorted((a, b) => rank(a) - rank(b)),
        );
      });
    }
  })(socket);
}

function blobOf(key: ParsedKey | Buffer | string | PublicKeyEntry): Buffer {
  if (typeof key === 'string') return Buffer.from(key);
  if (Buffer.isBuffer(key)) return key;
  if ('getPublicSSH' in key) return key.getPublicSSH();
  return typeof key.pubKey === 'object' && 'pubKey' in key.pubKey ? blobOf(key.pubKey.pubKey) : blobOf(key.pubKey);
}
