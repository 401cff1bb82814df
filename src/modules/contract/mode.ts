import { applySymbolic } from '../../host/symbolic-mode.ts';

/** Permission bits as written in a playbook. */
export type ModeSpec =
  | { readonly kind: 'octal'; readonly bits: number }
  | { readonly kind: 'symbolic'; readonly text: string }
  /** The mode of the source file. */
  | { readonly kind: 'preserve' };

const octal = /^0?o?[0-7]{1,5}$/;
const clause = '[ugoa]*([-+=]([rwxXst]*|[ugo]))+';
const symbolic = new RegExp(`^${clause}(,${clause})*$`);

/** Returns the reason why a value is not a valid mode; undefined if it is valid. */
export function modeProblem(value: string | number, preserve: boolean): string | undefined {
  if (typeof value === 'number') {
    if (Number.isInteger(value) && value >= 0 && value <= 0o7777)
      return isLikelyMode(value) ? undefined : decimalProblem(value);
    const meant = octal.test(String(value)) ? `write "0${value}" in quotes` : 'write it in quotes, with digits up to 7';
    return `A mode is octal text such as "0644"; the bare number ${value} is decimal, ${meant}`;
  }
  if (value === 'preserve') return preserve ? undefined : 'There is no source whose mode "preserve" could keep here';
  if (octal.test(value) && Number.parseInt(value.replace('o', ''), 8) <= 0o7777) return undefined;
  if (symbolic.test(value)) return undefined;
  return `Expected octal text such as "0644" or a symbolic mode such as "u=rw,go=r", found "${value}"`;
}

/**
 * Returns whether a number is meant as permission bits. It is in Ansible, so that `mode: "{{ x }}"` with `x: 0644` gets the
 * number 420. A decimal such as 644 is a mistake: its bits give others more than the owner.
 */
function isLikelyMode(bits: number): boolean {
  // Its bits are 0764, which is rare, while 0500 is not.
  if (bits === 500) return false;
  const [owner, ofGroup, others] = [(bits >> 6) & 7, (bits >> 3) & 7, bits & 7];
  const isNested = (owner | ofGroup) === owner && (ofGroup | others) === ofGroup;
  return bits === 0 || (isNested && owner >= 4 && (ofGroup & 6) !== 2);
}

/** Parses a mode that `modeProblem` has accepted. */
export function parseMode(value: string | number): ModeSpec {
  if (typeof value === 'number') return { kind: 'octal', bits: value };
  if (value === 'preserve') return { kind: 'preserve' };
  return octal.test(value)
    ? { kind: 'octal', bits: Number.parseInt(value.replace('o', ''), 8) }
    : { kind: 'symbolic', text: value };
}

function decimalProblem(bits: number): string {
  const letters = 'rwxrwxrwx'.replace(/./g, (letter, at: number) => (bits & (0o400 >> at) ? letter : '-'));
  const risk = bits & 0o2 ? ', which lets everyone write' : '';
  const meant = octal.test(String(bits)) ? `"${String(bits).padStart(4, '0')}"` : 'octal digits';
  return `The decimal number ${bits} would give the mode ${modeText(bits)} (${letters})${risk}; write ${meant} in quotes`;
}

/** Formats permission bits with at least four octal digits, as Ansible does. */
export function modeText(bits: number): string {
  return bits.toString(8).padStart(4, '0');
}

/** Returns the permission bits that result from applying `spec` to `current`. */
export function resolveMode(spec: ModeSpec, current: number, isDirectory: boolean, source = current): number {
  switch (spec.kind) {
    case 'octal':
      return spec.bits;
    case 'preserve':
      return source;
    case 'symbolic':
      return applySymbolic(spec.text, current, isDirectory);
  }
}
