/** Splits a string into code points, which are Python's characters. */
export function characters(text: string): string[] {
  return hasSurrogates(text) ? Array.from(text) : text.split('');
}

export function characterCount(text: string): number {
  return hasSurrogates(text) ? Array.from(text).length : text.length;
}

export function hasSurrogates(text: string): boolean {
  return /[\ud800-\udbff]/.test(text);
}

/**
 * Compares strings by code points, as Python does. JavaScript compares UTF-16 units, which gives a different order
 * above U+FFFF.
 */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  const shared = Math.min(a.length, b.length);
  for (let at = 0; at < shared; at++) {
    const left = a.charCodeAt(at);
    const right = b.charCodeAt(at);
    if (left !== right) return surrogateLast(left) - surrogateLast(right);
  }
  return a.length - b.length;
}

/** Moves surrogates behind all other units, because they represent the highest code points. */
function surrogateLast(unit: number): number {
  return unit >= 0xd800 && unit <= 0xdfff ? unit + 0x10000 : unit;
}
