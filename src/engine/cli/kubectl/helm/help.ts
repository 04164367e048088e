/** `helm help` and `--help`. */
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { flagSpecs, GLOBAL_FLAGS } from '../../../../kube/cli/helm-grammar.ts';
import { type Command, COMMANDS, NOT_SIMULATED } from './commands/commands.ts';
import { HELM_VERSION } from './render/capabilities.ts';

export const usageOf = ({ name, usage }: Command): string =>
  `helm ${name} ${usage} [flags]`.replace(/(?<=CHART|REVISION\]) \.\.\.| (?= )/, '');

export function overview(group: string): string {
  const rows = COMMANDS.filter(({ name }) => name.startsWith(group)).map(({ name, summary }) => [
    `  ${name}`,
    summary,
  ]);
  const missing = NOT_SIMULATED.filter((name) => name.startsWith(group));
  return `Helm ${HELM_VERSION}, simulated. Find the built-in charts with "helm search repo".

Commands:
${alignColumns(rows)}${missing.length === 0 ? '' : `\nNot simulated: ${missing.join(', ')}\n`}
Run "helm COMMAND --help" for the flags of a command.`;
}

const flagLines = (declared: string) =>
  flagSpecs(declared)
    .filter(({ isSimulated }) => isSimulated)
    .map(
      ({ name, short, takesValue }) =>
        `  ${short ? `-${short},` : '   '} --${name}${takesValue ? ' VALUE' : ''}\n`,
    )
    .join('');

export const commandHelp = (command: Command): string =>
  `${command.summary}.\n\nUsage:\n  ${usageOf(command)}\n\nFlags:\n${flagLines(command.flags)}\nGlobal flags:\n${flagLines(GLOBAL_FLAGS)}`;
