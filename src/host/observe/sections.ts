/** One section of a script's output, with the exit code of its program. */
export interface Section {
  readonly code: number;
  readonly text: string;
  /** An additional word that the script prints. */
  readonly note: string;
}

/**
 * Splits output into sections, which end with a line `. CODE` or `. CODE NOTE`. Ignores text after the last section.
 */
export function sectionsOf(output: string): readonly Section[] {
  const sections: Section[] = [];
  let lines: string[] = [];
  for (const line of output.split('\n')) {
    const [, code, note = ''] = /^\. (\d+)(?: (.*))?$/.exec(line) ?? [];
    if (code === undefined) {
      lines.push(`${line}\n`);
      continue;
    }
    sections.push({ code: Number(code), text: lines.join(''), note });
    lines = [];
  }
  return sections;
}

/** Returns the non-empty lines of a string. */
export function filledLines(text: string): readonly string[] {
  return text.split('\n').filter((line) => line !== '');
}
