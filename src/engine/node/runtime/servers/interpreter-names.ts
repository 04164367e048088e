export const INTERPRETERS: ReadonlySet<string> = new Set([
  'python',
  'python3',
  'node',
  'perl',
  'perl5',
  'ruby',
  'java',
  'php',
]);
