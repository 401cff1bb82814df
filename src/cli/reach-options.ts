import { type Command, Option } from 'commander';
import type { ConnectionDefaults } from '../engine/options.ts';
import { addOutputOptions, positiveInteger } from './option-values.ts';
import type { PasswordOptions, Passwords } from './play/passwords.ts';

/** The options for connecting to hosts and becoming another user there. */
export interface ReachOptions extends PasswordOptions {
  readonly forks: number;
  readonly user?: string;
  readonly privateKey?: string;
  readonly hostKey?: 'strict' | 'accept-new' | 'off';
  readonly connection: 'auto' | 'ssh' | 'openssh' | 'local';
  /** In seconds. */
  readonly timeout: number;
  readonly become?: true;
  readonly becomeUser: string;
  readonly becomeMethod: 'sudo' | 'su' | 'doas';
}

export function addReachOptions(command: Command): Command {
  command
    .optionsGroup('Connection (where the variables of a host do not say otherwise):')
    .option('-u, --user <name>', 'log in as this user')
    .option('--private-key <file>', 'log in with this key')
    .option('-k, --ask-pass', 'ask for the password of the login')
    .addOption(
      new Option('--host-key <mode>', 'accept-new: add the keys of unknown hosts to known_hosts')
        .choices(['strict', 'accept-new', 'off'])
        .default(undefined, 'as in the ssh configuration, otherwise strict'),
    )
    .addOption(
      new Option(
        '-c, --connection <kind>',
        "auto: hlb's own ssh client, or the system's ssh if the configuration requires it",
      )
        .choices(['auto', 'ssh', 'openssh', 'local'])
        .default('auto'),
    )
    .option('--timeout <seconds>', 'how long a connection may take to open', positiveInteger, 10);
  return command
    .optionsGroup('Privileges:')
    .option('-b, --become', 'run tasks as another user')
    .option('--become-user <name>', 'the other user', 'root')
    .addOption(
      new Option('--become-method <method>', 'how to change the user').choices(['sudo', 'su', 'doas']).default('sudo'),
    )
    .option('-K, --ask-become-pass', 'ask for the password of sudo or su')
    .option('--become-password-file <file>', 'read the password of sudo or su from a file');
}

export function connectionOf(options: ReachOptions, passwords: Passwords): ConnectionDefaults {
  return {
    connection: options.connection,
    ...(options.user === undefined ? {} : { user: options.user }),
    ...(passwords.login === undefined ? {} : { password: passwords.login }),
    ...(options.privateKey === undefined ? {} : { privateKeyFile: options.privateKey }),
    ...(options.hostKey === undefined ? {} : { hostKey: options.hostKey }),
    connectTimeoutMs: options.timeout * 1000,
    become: options.become === true,
    becomeUser: options.becomeUser,
    becomeMethod: options.becomeMethod,
    ...(passwords.become === undefined ? {} : { becomePassword: passwords.become }),
  };
}

/** Adds the options that all read-only commands share. `json` is the help text of `--json`. */
export function addReadOnlyOptions(command: Command, json: string): Command {
  addReachOptions(command.option('-f, --forks <count>', 'how many hosts are asked at once', positiveInteger, 20));
  return addOutputOptions(command.optionsGroup('Output:').option('--json', json));
}
