const mebi = 1024 * 1024;

/**
 * The limits on input, past which hlb refuses with a message. Each lies far above what real projects need.
 * The generator of the reference says what each one counts.
 */
export const limits = {
  nesting: 200,
  aliasedValues: 100_000,
  aliasedCharacters: 16 * mebi,

  hosts: 100_000,
  hostEntries: 1_000_000,
  rangeCharacters: 255,
  groupDepth: 100,
  graphLines: 1_000_000,
  printedCharacters: 256 * mebi,

  playbookEntries: 50_000,
  importDepth: 200,
  includeDepth: 200,
  loopItems: 100_000,

  variableDepth: 100,
  macroDepth: 100,
  templateSteps: 3_000_000,
  templateSize: 64 * mebi,
  evaluationSteps: 10_000_000,
  evaluationSize: 128 * mebi,
  regexSteps: 20_000_000,

  registeredBytes: 128 * mebi,
  registeredLines: 10_000_000,
  shownBytes: 4 * mebi,
  addonObjects: 2000,
  keptRuns: 100,
  eventLogCharacters: 64_000_000,
} as const;

/** Returns a limit as messages and the reference show it, such as `100,000`. */
export function limitText(name: keyof typeof limits): string {
  return limits[name].toLocaleString('en');
}

/** Returns a limit on bytes in MiB, such as `128 MiB`. */
export function limitInMebibytes(name: 'registeredBytes' | 'shownBytes'): string {
  return `${limits[name] / mebi} MiB`;
}
