import { text } from '../contract/params.ts';

/** The name of a user or group. */
export function accountName() {
  return text().refine((name) => /^[A-Za-z0-9_.][A-Za-z0-9_.@-]*\$?$/.test(name), {
    error: 'Expected a name of letters, digits, "_", "." and "-"',
  });
}
