import type { Need } from '../../module/need.ts';

/** Asks for the manifest of a static pod, rendered from a template. Modules that compare checksums must render alike. */
export function manifestTemplate(src: string): Need & { kind: 'template' } {
  return { kind: 'template', src, options: { trimBlocks: true, lstripBlocks: false, newlineSequence: '\n' } };
}
