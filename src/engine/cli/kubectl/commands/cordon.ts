/** Models `kubectl cordon` and `kubectl uncordon`: pkg/cmd/drain and pkg/drain/cordon.go. */
import type { Node } from '../../../../kube/types/node.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { dryRunMark, dryRunOf } from '../output.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, discover, fail, print, STRATEGIC_PATCH, TYPED } from '../script.ts';
import { failureOf, reasonOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { chosenNodes, NODES } from './chosen-nodes.ts';

/** A node is closed for new Pods, or opened again. That one could not be changed is said, and does not count as a failure of the command. */
export function* cordonOrUncordon(line: CommandLine, node: Node, closed: boolean): Step<void> {
  const name = node.metadata.name ?? '';
  const word = closed ? 'cordon' : 'uncordon';
  const dry = dryRunOf(line);
  const mark = dryRunMark(line);
  if ((node.spec.unschedulable ?? false) === closed) {
    yield* print(`node/${name} already ${word}ed${mark}`);
    return;
  }
  if (dry !== 'client') {
    const answer = yield* ask({
      method: 'PATCH',
      path: pathOf({ resource: NODES, name }, ''),
      ...(dry === 'server' ? { query: [['dryRun', 'All']] } : {}),
      accept: TYPED,
      contentType: STRATEGIC_PATCH,
      body: { spec: { unschedulable: closed ? true : null } },
      subject: subjectOf(NODES, '', name),
    });
    const failure = reasonOf(answer);
    if (failure !== undefined) {
      yield* print(`error: unable to ${word} node "${name}": ${failure}`, 'stderr');
      return;
    }
  }
  yield* print(`node/${name} ${word}ed${mark}`);
}

function* closeNodes(line: CommandLine, shell: Shell, closed: boolean): Script {
  const word = closed ? 'cordon' : 'uncordon';
  const usage = (text: string) => fail(`error: ${text}\nSee 'kubectl ${word} -h' for help and examples`);
  const selected = line.flags.has('selector');
  if (line.args.length === 0 && !selected) return yield* usage(`USAGE: ${word} NODE [flags]`);
  if (line.args.length > 0 && valueOfFlag(line, 'selector') !== '')
    return yield* usage('error: cannot specify both a node name and a --selector option');
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const { nodes, failures } = yield* chosenNodes(line, line.args, false);
  // One name that is wrong ends it before anything is changed.
  if (failures.length > 0) return yield* fail(failures.join('\n'));
  for (const node of nodes) yield* cordonOrUncordon(line, node, closed);
  return 0;
}

/** kubectl cordon NODE. */
export function cordon(line: CommandLine, shell: Shell): Script {
  return closeNodes(line, shell, true);
}

/** kubectl uncordon NODE. */
export function uncordon(line: CommandLine, shell: Shell): Script {
  return closeNodes(line, shell, false);
}
