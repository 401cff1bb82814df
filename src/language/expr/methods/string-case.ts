/** Converts the first character to upper case and the others to lower case. */
export function capitalize(text: string): string {
  const first = String.fromCodePoint(text.codePointAt(0) ?? 0);
  return text === '' ? '' : first.toUpperCase() + text.slice(first.length).toLowerCase();
}

/** Capitalizes every run of letters like Python's `str.title`: `they're` becomes `They'Re`. */
export function titleCase(text: string): string {
  return text.replaceAll(/\p{L}+/gu, capitalize);
}

export function swapCase(text: string): string {
  let swapped = '';
  for (const char of text) swapped += char === char.toUpperCase() ? char.toLowerCase() : char.toUpperCase();
  return swapped;
}
