import { Command } from 'commander';
import { expect, it } from 'vitest';
import { addDeadlineOption, deadlineOf } from '../../../src/cli/commands/deadline.ts';
import { commandTextOf } from '../../../src/cli/play/command-text.ts';
import { realClock } from '../../rig/clock.ts';

it('a deadline is a duration or a time', () => {
  expect(deadlineOf('1h30m', 1000)).toBe(5_401_000);
  expect(deadlineOf('1970-01-01T00:01Z', 1000)).toBe(60_000);
});

it.each(['', '90', '04:00', '1970-01-01T00:00Z'])('"%s" is no deadline', (text) => {
  expect(() => deadlineOf(text, 1000)).toThrow('Expected');
});

it('the command that hlb advises repeats the deadline as it was typed', () => {
  const command = addDeadlineOption(new Command('reboot'), realClock).parse(['--deadline', '1h30m'], { from: 'user' });
  expect(commandTextOf(command, () => false)({})).toBe('reboot --deadline 1h30m');
});
