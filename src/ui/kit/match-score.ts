/**
 * How well an entry answers what was typed, 0 = not at all: every word must stand in its name or in the words it is also known by, as it is. Letters
 * scattered over a name are no match: "dns" must not find "Node".
 */
export function matchScore(value: string, search: string, keywords: readonly string[] = []): number {
  const name = value.toLowerCase();
  const also = keywords.join(' ').toLowerCase();
  let score = 1;
  for (const word of search.toLowerCase().split(/\s+/).filter(Boolean)) {
    if (name.startsWith(word)) continue;
    if (new RegExp(`(^|[^\\p{L}\\p{N}])${escaped(word)}`, 'u').test(name)) score = Math.min(score, 0.8);
    else if (also.split(' ').includes(word)) score = Math.min(score, 0.7);
    else if (name.includes(word)) score = Math.min(score, 0.5);
    else if (also.includes(word)) score = Math.min(score, 0.3);
    else return 0;
  }
  return score;
}

const escaped = (word: string) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
