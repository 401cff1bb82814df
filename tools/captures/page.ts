import { failing, finished, passing, playbook, rollout } from './runs.ts';
import type { Size } from './terminal.ts';

const sizes: readonly Size[] = [
  { columns: 80, rows: 24 },
  { columns: 140, rows: 40 },
];

/** Runs hlb on terminals of both sizes and returns a page with their contents. */
export async function capturesPage(): Promise<string> {
  const parts = [
    '# Runs on a terminal',
    '[The playbook guide](guide/first-playbook.md#read-the-output-and-logs) explains the parts.\n`npm run docs:captures` makes this page: it runs hlb on terminals of 80 x 24 and 140 x 40, and replaces times by fixed values.',
    fence('yaml', playbook),
    '## A run that passes',
    'One host already has the right settings.',
    ...(await captures((size) => finished(size, passing))),
    '## A run that fails',
    'One host has no token.\nThe failure shows the place of the task in the playbook, and is printed again at the end; the last line is the command that repeats the run on the failed host.',
    ...(await captures((size) => finished(size, failing))),
    '## A rollout under way',
    'Three API servers restart one after the other, and the second one is down: each of the five nodes has two live ones left, and the node that is running the task is not observed (`?`).\nSmall servers on the same machine stand in for the API servers and the balancers.',
    ...(await captures(rollout)),
  ];
  return `${parts.join('\n\n')}\n`;
}

/** Returns a fence for each size; sizes with the same text share one. */
async function captures(run: (size: Size) => Promise<string>): Promise<readonly string[]> {
  const screens: { readonly size: Size; readonly text: string }[] = [];
  // Run one after the other, so that each is as fast as for a user.
  for (const size of sizes) screens.push({ size, text: stable(await run(size)) });
  return [...new Set(screens.map(({ text }) => text))].flatMap((text) => {
    const alike = screens.filter((screen) => screen.text === text);
    const names = alike.map(({ size }) => `${size.columns} x ${size.rows}`).join(' and ');
    return [`On ${names}:`, fence('text', text)];
  });
}

/** Replaces the parts that differ in each run: times, and the character of the spinner. */
export function stable(text: string): string {
  return text
    .replaceAll(/[⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏]/g, '⠹')
    .replaceAll(/(?<=, )[\d.]+ (?:s|min \d+ s)$/gm, '0.8 s')
    .replaceAll(/(?<= · )\d+ (?:s|min \d+ s)$/gm, '3 s');
}

function fence(language: string, text: string): string {
  return `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
}
