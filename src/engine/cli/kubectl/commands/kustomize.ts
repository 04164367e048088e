/** Models kubectl pkg/cmd/kustomize, which is kustomize's own `build`. */
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { endWithErrors, fail, print, printNotice } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { kustomizationOf } from './manifests.ts';

/** What kustomize has to say about the folder that the line names. */
export function* kustomizeWarnings(line: CommandLine, shell: Shell): Step<void> {
  const folder = valueOfFlag(line, 'kustomize');
  const result = folder === '' ? { error: '' } : kustomizationOf(folder, shell);
  if ('warnings' in result) for (const warning of result.warnings) yield* printNotice(warning);
}

/** kubectl kustomize FOLDER. */
export function* kustomize(line: CommandLine, shell: Shell): Script {
  if (line.args.length > 1) return yield* fail('error: specify one path to kustomization.yaml');
  const result = kustomizationOf(line.args[0] ?? '.', shell);
  if ('error' in result) return yield* fail(`error: ${result.error}`);
  for (const warning of result.warnings) yield* printNotice(warning);
  if (result.objects.length > 0)
    yield* print(result.objects.map((object) => printYaml(object)).join('---\n'));
  return yield* endWithErrors([]);
}
