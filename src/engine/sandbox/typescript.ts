/** Recognizes TypeScript's syntax in a line that QuickJS could not parse. */
const PATTERNS = [
  /^\s*(?:export\s+)?(?:interface|enum|type|declare|import\s+type)\s+[\w{]/,
  // The type of a variable, a parameter and a result.
  /\b(?:const|let|var)\s+(?:\w+|\{[^{}]*\})\s*:/,
  /\((?:\s*\w+\s*,)*\s*(?:\w+\??|\{[^{}]*\})\s*:\s*[A-Za-z{]/,
  /\bfunction\b[^()]*(?:<\w|\([^()]*:[^(){}]*\)|\([^()]*\)\s*:)|\)\s*:\s*[\w<>[\]]+\s*=>/,
  // A cast, a parameter on its own line, and a non-null assertion.
  /(?:\bas|\bsatisfies|^\s*\w+\??:)\s+(?:string|number|boolean|any|unknown|const|[A-Z][a-z]\w*)\b(?![.(])/,
  /[\w)\]]![.;]/,
];

export function looksLikeTypeScript(line: string): boolean {
  const code = line.slice(0, 500).replaceAll(/(['"`]).*?\1|\/\/.*/g, "''");
  return PATTERNS.some((pattern) => pattern.test(code));
}
