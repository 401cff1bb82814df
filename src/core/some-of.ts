const mostListed = 20;

/** Joins the first texts and counts the others, so that a message about thousands of hosts stays readable. */
export function someOf(texts: readonly string[], separator = ', '): string {
  const more = texts.length > mostListed ? [`and ${texts.length - mostListed} more`] : [];
  return [...texts.slice(0, mostListed), ...more].join(separator);
}
