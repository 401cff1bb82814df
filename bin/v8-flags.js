const { setFlagsFromString } = require('node:v8');

module.exports = { setFlags };

/** Each flag as hlb sets it, and with its default. */
const always = [
  // The young generation starts with 1 MB. Let it reach its full size in one step instead of four.
  ['--semi-space-growth-factor=16', '--semi-space-growth-factor=2'],
  // Collect it when it is full, not already at 80 %.
  ['--no-minor-gc-task', '--minor-gc-task'],
  // Compile a regular expression once, not for the interpreter at its first use and to machine code at its second.
  ['--no-regexp-tier-up', '--regexp-tier-up'],
];
const forRuns = [
  // The only optimizing compiler of Node 20 is slow. A run needs all cores, so only its hottest functions are optimized.
  ['--interrupt-budget=1000000', '--interrupt-budget=67584'],
  // Several threads need more processor time to collect the same garbage than one.
  ['--no-parallel-scavenge', '--parallel-scavenge'],
];
/** A check uses one core, so the compiler can work on another one. Without inlining, its code arrives sooner. */
const forChecks = [
  ['--interrupt-budget=200000', '--interrupt-budget=67584'],
  ['--no-turbo-inlining', '--turbo-inlining'],
  // A check needs most of its old objects until it ends, so a full collection frees little.
  ['--heap-growing-percent=400', '--heap-growing-percent=0'],
];

/**
 * Sets the flags of V8 that suit a command. Does nothing after Node 20: later versions also have a fast compiler, and
 * other flags.
 *
 * Returns a function that runs `load` with the default flags. With any others, Node rejects the compiled code of its own
 * modules, and takes three times as long to load them.
 */
function setFlags(command) {
  if (!process.version.startsWith('v20.')) return (load) => load();
  const flags = [...always, ...(command === 'check' ? forChecks : forRuns)];
  const [own, defaults] = [0, 1].map((column) => flags.map((flag) => flag[column]).join(' '));
  setFlagsFromString(own);
  return (load) => {
    setFlagsFromString(defaults);
    try {
      return load();
    } finally {
      setFlagsFromString(own);
    }
  };
}
