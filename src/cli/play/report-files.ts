import { accessSync, constants, existsSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Event } from '../../core/events.ts';
import { messageOf } from '../../core/result.ts';
import { kindOf } from '../../project/inventory/text.ts';
import { createPage } from '../../report/html/page.ts';
import { createJunit } from '../../report/junit.ts';
import { problem } from '../problem.ts';
import type { PlayOptions } from './options.ts';

/** Returns why the report files could not be written after the run, which may take hours. */
export function reportProblems({ junit, report }: PlayOptions): readonly Diagnostic[] {
  const files = { '--junit': junit, '--report': report };
  return Object.entries(files).flatMap(([option, path]) => {
    const why = path === undefined ? undefined : whyUnwritable(path);
    return why === undefined ? [] : [problem('cli/unwritable-file', `${option} names "${path}": ${why}`)];
  });
}

function whyUnwritable(path: string): string | undefined {
  const folder = dirname(resolve(path));
  if (kindOf(path) === 'folder') return 'this is a folder';
  if (kindOf(folder) !== 'folder') return `there is no folder "${folder}"`;
  try {
    accessSync(existsSync(path) ? path : folder, constants.W_OK);
    return undefined;
  } catch {
    return 'you may not write there';
  }
}

/** Writes the report files. Returns what could not be written, such as on a full disk. */
export function writeReports(files: readonly ReportFile[]): readonly Diagnostic[] {
  return files.flatMap(({ path, text }) => {
    try {
      writeFileSync(path, text());
      return [];
    } catch (error) {
      return [problem('cli/unwritable-file', `"${path}" could not be written: ${messageOf(error)}`)];
    }
  });
}

/** A report file that is written after the run. */
interface ReportFile {
  readonly path: string;
  readonly emit: (event: Event) => void;
  readonly text: () => string;
}

/** Returns the report files that the options request. */
export function reportFiles({ junit, report }: PlayOptions): readonly ReportFile[] {
  const files: ReportFile[] = [];
  if (junit !== undefined) {
    const { emit, xml } = createJunit();
    files.push({ path: junit, emit, text: xml });
  }
  if (report !== undefined) {
    const { emit, html } = createPage();
    files.push({ path: report, emit, text: html });
  }
  return files;
}
