import type { Target } from '../session.ts';

/** Returns the inventory's settings as arguments for the system's ssh. They take precedence over ssh_config. */
export function targetArguments(target: Target): readonly string[] {
  return [
    ...(target.port === undefined ? [] : ['-p', String(target.port)]),
    ...(target.user === undefined ? [] : ['-l', target.user]),
    ...(target.privateKeyFile === undefined ? [] : ['-i', target.privateKeyFile]),
    ...(target.sshArgs ?? []),
  ];
}
