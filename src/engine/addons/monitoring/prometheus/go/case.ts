/** Letters one by one, as Go's strings.ToUpper and ToLower change them: `ß` stays, and no letter becomes two. */

export function toUpper(text: string): string {
  return Array.from(text, (char) => {
    const upper = char.toUpperCase();
    return Array.from(upper).length === 1 ? upper : char;
  }).join('');
}

export function toLower(text: string): string {
  return Array.from(text, (char) => Array.from(char.toLowerCase())[0] ?? char).join('');
}
