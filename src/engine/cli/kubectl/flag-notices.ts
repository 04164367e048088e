/** Says so when a flag is accepted, but does less here than in the real kubectl. */
import { type CommandLine, isOn, valueOfFlag } from './command-line.ts';
import { hasNoEffect } from './kubectl-unsupported.ts';
import { printNotice } from './script.ts';
import type { Script } from './types.ts';

const NO_MANAGED_FIELDS =
  'kube-orrery: managedFields are not simulated for this object. Custom resources have them, and so do others after apply --server-side.';

export function* withFlagNotices(line: CommandLine, script: Script): Script {
  for (const flag of line.flags.keys())
    if (hasNoEffect(line.command.name, flag))
      yield* printNotice(`kube-orrery: --${flag} is not simulated, and has no effect here`);
  if (!isOn(line, 'show-managed-fields') || !['json', 'yaml'].includes(valueOfFlag(line, 'output')))
    return yield* script;
  let printed = '';
  let step = script.next();
  for (; !step.done; step = script.next(yield step.value))
    if (step.value.do === 'print' && step.value.stream === 'stdout') printed += step.value.text;
  if (printed !== '' && !printed.includes('managedFields')) yield* printNotice(NO_MANAGED_FIELDS);
  return step.value;
}
