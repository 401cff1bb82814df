import type { Step } from './session.ts';

/**
 * Prints a random secret from the state directory of the session's user, and creates it at the first use. If two runs do
 * that at the same time, `ln` fails for one of them, and both read the same.
 */
export const planSecretStep: Step = {
  script: `[ -n "\${hlb_D-}" ] || exit 1
hlb_f=$hlb_D/plan-secret
if [ ! -e "$hlb_f" ]; then
umask 077; od -An -N32 -v -tx1 /dev/urandom | tr -d ' \\n' >"$hlb_f.$$" && [ -s "$hlb_f.$$" ] && ln "$hlb_f.$$" "$hlb_f"
rm -f "$hlb_f.$$"
fi
cat "$hlb_f"`,
  fatal: true,
  hangMs: 30_000,
};
