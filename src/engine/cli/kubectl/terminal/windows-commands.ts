/** The bash equivalents of PowerShell and cmd commands, which many READMEs use. */
import { lookupTable } from '../../../../base/lookup.ts';

const IS_BASH = 'this terminal runs bash, not PowerShell or cmd.';
const EVAL = 'eval "$(COMMAND)"';

/** In lower case, because Windows ignores case. */
const EQUIVALENTS: Readonly<Record<string, string>> = lookupTable({
  'add-content': "echo 'TEXT' >> FILE",
  cls: 'clear',
  'convertfrom-json': 'jq',
  copy: 'cp SOURCE TARGET',
  'copy-item': 'cp SOURCE TARGET',
  del: 'rm FILE',
  dir: 'ls',
  findstr: 'grep PATTERN',
  'get-childitem': 'ls',
  'get-content': 'cat FILE',
  iex: EVAL,
  'invoke-expression': EVAL,
  'invoke-restmethod': 'curl URL',
  'invoke-webrequest': 'curl URL',
  irm: 'curl URL',
  iwr: 'curl URL',
  'move-item': 'mv SOURCE TARGET',
  'new-item': 'touch FILE, or mkdir -p DIRECTORY',
  notepad: 'nano FILE',
  'out-file': 'COMMAND > FILE',
  'remove-item': 'rm FILE',
  'select-string': 'grep PATTERN',
  'set-content': "echo 'TEXT' > FILE",
  'set-location': 'cd DIRECTORY',
  'start-process': 'open URL',
  'start-sleep': 'sleep SECONDS',
  'write-host': 'echo TEXT',
  'write-output': 'echo TEXT',
});

/** `name` is what bash has made of the first word: `$env:A=1` becomes `:A=1`, and `.\run.ps1` becomes `.run.ps1`. */
function adviceFor(name: string): string | undefined {
  const equivalent = EQUIVALENTS[name.toLowerCase()];
  if (equivalent !== undefined) return `Try: ${equivalent}`;
  if (name === 'wsl') return 'It is already Linux, so skip this step.';
  // Without `=`, only a name such as `:TAG` counts: `:wq` and `:41` are meant for vi.
  const variable = /^:(\w+(?==)|[A-Z]\w{2,}$)/.exec(name)?.[1];
  if (variable !== undefined) return `Try: export ${variable}=VALUE`;
  if (/\.(?:ps1|bat|cmd)$|^(?:powershell|pwsh)(?:\.exe)?$/i.test(name))
    return 'Open the script in the Editor, and type its commands one by one.';
  const program = /^\.?([\w-]+)\.exe$/i.exec(name)?.[1];
  if (program !== undefined) return `Try: ${program}`;
  return /^(?:Get|Set|New|Test|Start|Stop|Select|Where|ForEach|Format|Out|Write)-[A-Z]/.test(name)
    ? 'Type "help" for its commands.'
    : undefined;
}

export function windowsCommandHintOf(name: string): string | undefined {
  const advice = adviceFor(name);
  return advice && `${IS_BASH} ${advice}`;
}

/** For a line that bash misreads: PowerShell's call operator, a path with backslashes, or cmd's loop over an output. */
export function windowsSyntaxHintOf(line: string): string | undefined {
  if (line.startsWith('& '))
    return `${IS_BASH} Omit the "&". For "COMMAND | Invoke-Expression", try: ${EVAL}`;
  if (/^[^'"]*\s\.\.?\\[\w.]/.test(line)) return `${IS_BASH} Write paths with / instead of \\.`;
  return /^@?for \/f /i.test(line) ? `${IS_BASH} To run a command's output, try: ${EVAL}` : undefined;
}
