/** The command line, with cobra's error messages. Models cmd/root.go, create.go and patch.go. */
const COMMON = {
  'log-level': 'info',
  'log-format': 'json',
  kubeconfig: '',
  namespace: '',
  'secret-name': '',
};
const CREATE = { ...COMMON, host: '', 'cert-name': 'cert', 'key-name': 'key' };
const PATCH = {
  ...COMMON,
  'webhook-name': '',
  'apiservice-name': '',
  'patch-validating': true,
  'patch-mutating': true,
  'patch-failure-policy': '',
};
const DEFAULTS = { ...CREATE, ...PATCH };
const REQUIRED = ['host', 'namespace', 'secret-name'];

export type Flags = Readonly<typeof DEFAULTS> & { readonly command: 'create' | 'patch' };

const isSwitch = (name: string) => name === 'patch-validating' || name === 'patch-mutating';

function splitArguments(args: readonly string[]) {
  const pending = [...args];
  const given = new Map<string, string | undefined>();
  let command: string | undefined;
  for (let arg = pending.shift(); arg !== undefined; arg = pending.shift()) {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === undefined) command ??= arg;
    else given.set(name, value ?? (isSwitch(name) ? 'true' : pending.shift()));
  }
  return { command, given };
}

/** A string is the error. */
export function readFlags(args: readonly string[]): Flags | string {
  const { command = 'help', given } = splitArguments(args);
  if (['help', '-h', 'version', 'completion'].includes(command) || given.has('help'))
    return '(Kube Orrery: only the create and patch commands are simulated)';
  if (command !== 'create' && command !== 'patch')
    return `Error: unknown command "${command}" for "kube-webhook-certgen"`;
  const known = command === 'create' ? CREATE : PATCH;
  const values: Record<string, string | boolean> = {};
  for (const [name, value] of given) {
    if (!Object.hasOwn(known, name)) return `Error: unknown flag: --${name}`;
    if (value === undefined) return `Error: flag needs an argument: --${name}`;
    if (isSwitch(name) && !/^([01tTfF]|[tT]rue|TRUE|[fF]alse|FALSE)$/.test(value))
      return `Error: invalid argument "${value}" for "--${name}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`;
    values[name] = isSwitch(name) ? /^[1tT]/.test(value) : value;
  }
  const missing = REQUIRED.filter((name) => name in known && !given.has(name));
  if (missing.length > 0) return `Error: required flag(s) "${missing.join('", "')}" not set`;
  return { ...DEFAULTS, ...values, command };
}
