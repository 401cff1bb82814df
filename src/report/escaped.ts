import { printable } from '../core/printable.ts';

/**
 * Escapes text for XML and HTML. Replaces characters that XML 1.0 cannot represent, such as most control characters.
 */
export function escaped(text: string): string {
  const xml = text.replaceAll(
    /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g,
    '\ufffd',
  );
  return printable(xml)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;');
}
