import type { Need } from '../../modules/contract/need.ts';

/** Asks for the manifest of a static pod, rendered from a template. Modules that compare checksums must render alike. */
export function manifestTemplate(src: string): Need & { kind: 'template' } {
  return { kind: 'template', src, options: { trimBlocks: true, lstripBlocks: false, newlineSequence: '\n' } };
}

export const pinComment = '# hlb: with this UID, a kubelet of another version keeps the pod';
export const withoutPin = (manifest: string): string =>
  manifest.replace(new RegExp(`^ +uid: \\S+ ${pinComment}\n`, 'm'), '');
