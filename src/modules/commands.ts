export { default as command } from './commands/command.ts';
export { default as raw } from './commands/raw.ts';
export { default as script } from './commands/script.ts';
export { default as shell } from './commands/shell.ts';
