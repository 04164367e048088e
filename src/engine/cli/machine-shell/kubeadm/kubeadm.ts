/** kubeadm: finds the subcommand, parses its flags and reports its errors. */
import { type Flags, flagValue, parseFlags } from '../../../../base/getopt.ts';
import { printJson, printYaml } from '../../../../kube/printers/yaml-json.ts';
import { fail, print, type Program, type ProgramContext, ProgramError, type Subroutine } from '../program.ts';
import { attempt } from './api.ts';
import { CERTS_COMMANDS } from './certs.ts';
import { type Command, isSet, versionOf, NotSimulated } from './command.ts';
import { onlyWithKubeadm } from './host.ts';
import { JOIN_COMMAND } from './join.ts';
import { RESET_COMMAND } from './reset.ts';
import { TOKEN_COMMANDS } from './token.ts';
import { APPLY_COMMAND, NODE_COMMAND } from './upgrade.ts';
import { PLAN_COMMAND } from './upgrade-plan.ts';

function* version(context: ProgramContext, flags: Flags): Subroutine<void> {
  const gitVersion = versionOf(context, 'kubeadm');
  const format = flagValue(flags, 'output');
  const info = { clientVersion: { major: '1', minor: '36', gitVersion, platform: 'linux/amd64' } };
  if (format === undefined)
    yield* print(
      `kubeadm version: &version.Info{Major:"1", Minor:"36", GitVersion:"${gitVersion}", Platform:"linux/amd64"}`,
    );
  else if (format === 'short') yield* print(gitVersion);
  else if (format === 'json' || format === 'yaml')
    yield* print((format === 'json' ? printJson : printYaml)(info));
  else throw new ProgramError(`invalid output format: ${format}`);
}

const COMMANDS = Object.entries<Command>({
  ...CERTS_COMMANDS,
  join: JOIN_COMMAND,
  reset: RESET_COMMAND,
  ...TOKEN_COMMANDS,
  'upgrade apply': APPLY_COMMAND,
  'upgrade node': NODE_COMMAND,
  'upgrade plan': PLAN_COMMAND,
  version: { usage: '[-o short]', flags: { values: { output: ['o'] } }, run: version },
});

const OTHER_COMMANDS =
  /^(init|config|kubeconfig|completion|alpha|upgrade diff|certs (certificate-key|generate-csr)|(join|reset|upgrade \w+) phase)\b/;

const usageOf = (prefix: string): string =>
  [
    'Usage:',
    ...COMMANDS.filter(([name]) => name.startsWith(prefix)).map(([name, { usage }]) =>
      `  kubeadm ${name} ${usage}`.trimEnd(),
    ),
  ].join('\n');

function flagsOf(args: readonly string[], { flags: own, unsupported = '' }: Command): Flags {
  const flags = parseFlags(args, {
    values: { kubeconfig: [], v: [], ...own?.values },
    switches: { help: ['h'], ...own?.switches },
  });
  const unknown = flags.unknown?.replace(/=.*/, '');
  if (unknown !== undefined)
    throw `dry-run rootfs skip-phases ${unsupported}`.split(' ').includes(unknown.replace(/^--?/, ''))
      ? new NotSimulated(`kubeadm's ${unknown}`)
      : new ProgramError(`unknown flag: ${unknown}`);
  if (flags.missingValue !== undefined)
    throw new ProgramError(`flag needs an argument: ${flags.missingValue}`);
  return flags;
}

function* dispatch(context: ProgramContext): Subroutine<void> {
  const { args } = context;
  const line = args.join(' ');
  const [other] = OTHER_COMMANDS.exec(line) ?? [];
  if (other !== undefined) throw new NotSimulated(`kubeadm ${other}`);
  const [name, command] = COMMANDS.find(([one]) => `${line} `.startsWith(`${one} `)) ?? [];
  if (name === undefined || command === undefined) {
    const [group = '', word] = args.filter((arg) => !arg.startsWith('-') && arg !== 'help');
    if (!COMMANDS.some(([one]) => group === '' || one.split(' ')[0] === group))
      throw new ProgramError(`unknown command "${group}" for "kubeadm"`);
    if (word !== undefined && !args.includes('help'))
      throw new ProgramError(`invalid subcommand "${word}"\n${usageOf(group)}`);
    return yield* print(usageOf(group));
  }
  const flags = flagsOf(args.slice(name.split(' ').length), command);
  yield* isSet(flags, 'help') ? print(usageOf(name)) : command.run(context, flags);
}

export const kubeadm: Program = onlyWithKubeadm('kubeadm', function* runKubeadm(context) {
  const error = yield* attempt(dispatch(context));
  if (!(error instanceof ProgramError)) return 0;
  return yield* fail(
    error instanceof NotSimulated
      ? `kube-orrery: ${error.message} is not simulated`
      : `error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher`,
  );
});

/** Only `kubelet --version`: systemd runs the real one. */
export const kubelet: Program = onlyWithKubeadm('kubelet --version', function* runKubelet(context) {
  if (context.args.join() !== '--version')
    return yield* fail(
      'kube-orrery: running the kubelet by hand is not simulated. Try: systemctl status kubelet',
    );
  yield* print(`Kubernetes ${versionOf(context, 'kubelet')}`);
  return 0;
});
