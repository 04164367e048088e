/** `kubectl edit` as far as it comes without an editor: pkg/cmd/util/editor reads the objects first. */
import type { CommandLine } from '../command-line.ts';
import { findObjects } from '../objects.ts';
import { endWithErrors, fail } from '../script.ts';
import type { Script, Shell } from '../types.ts';

const IN_PANEL = 'kubectl edit opens the object in the Manifest panel';
const NO_EDITOR = 'this terminal has no editor: the page opens the object in its manifest editor';

/** kubectl edit TYPE NAME: reads the object. Changing it is done in the manifest editor of the page, which opens with its text. */
export function* edit(line: CommandLine, shell: Shell): Script {
  const { errors } = yield* findObjects(line, shell, { args: line.args });
  return errors.length > 0
    ? yield* endWithErrors(errors)
    : yield* fail(
        `kube-orrery: ${shell.hasEditor ? IN_PANEL : NO_EDITOR}. Apply it there, or use kubectl patch`,
      );
}
