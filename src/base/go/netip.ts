/** Why Go's net/netip rejects a text. Call these only for a text that is known to be invalid. */

const quote = (text: string): string => JSON.stringify(text);

function ipv4Problem(text: string): string | undefined {
  let field = '';
  let dots = 0;
  for (const [i, character] of text.split('').entries()) {
    const at = `(at ${quote(text.slice(i))})`;
    if (/\d/.test(character)) {
      if (field === '0') return 'IPv4 field has octet with leading zero';
      field += character;
      if (Number(field) > 255) return 'IPv4 field has value >255';
      continue;
    }
    if (character !== '.') return `unexpected character ${at}`;
    if (field === '' || i === text.length - 1) return `IPv4 field must have at least one digit ${at}`;
    if (dots === 3) return 'IPv4 address too long';
    dots += 1;
    field = '';
  }
  return dots < 3 ? 'IPv4 address too short' : undefined;
}

/** Go has more specific reasons for a malformed IPv6 address. */
export function parseAddrError(text: string): string {
  const problem = /^[^:]*\./.test(text) ? ipv4Problem(text) : undefined;
  return `ParseAddr(${quote(text)}): ${problem ?? 'unable to parse IP'}`;
}

function prefixProblem(text: string, isAddress: (text: string) => boolean): string {
  const slash = text.lastIndexOf('/');
  if (slash < 0) return "no '/'";
  if (!isAddress(text.slice(0, slash))) return parseAddrError(text.slice(0, slash));
  const bits = text.slice(slash + 1);
  return /^(0|[1-9]\d*)$/.test(bits) ? 'prefix length out of range' : `bad bits after slash: ${quote(bits)}`;
}

export const parsePrefixError = (text: string, isAddress: (text: string) => boolean): string =>
  `netip.ParsePrefix(${quote(text)}): ${prefixProblem(text, isAddress)}`;
