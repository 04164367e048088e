/** The nodes that a command line means, as they are now: by name, by selector, or all. Models the builder's part in pkg/cmd/taint and pkg/cmd/drain. */
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { KubeList } from '../../../../kube/json/value.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf, type Target, targetOf } from '../resource-args.ts';
import { ask, JSON_ONLY } from '../script.ts';
import { bodyOf, failureOf, listFailureOf } from '../status-text.ts';
import type { Step } from '../types.ts';

export const NODES = findResource('nodes') as Resource;

export interface ChosenNodes {
  readonly nodes: readonly Node[];
  /** What the server refused, node by node. */
  readonly failures: readonly string[];
}

/** Asks for each name, if `goOn` also after one that was refused; without names, for those that the selector means. */
export function* chosenNodes(line: CommandLine, names: readonly string[], goOn: boolean): Step<ChosenNodes> {
  if (names.length === 0) {
    const labels = valueOfFlag(line, 'selector');
    const target = { resource: NODES, name: '' };
    const answer = yield* ask({
      method: 'GET',
      path: pathOf(target, ''),
      query: labels === '' ? [] : [['labelSelector', labels]],
      accept: JSON_ONLY,
    });
    const failure = listFailureOf(answer, target, line);
    if (failure !== undefined) return { nodes: [], failures: [failure] };
    return { nodes: bodyOf<KubeList>(answer).items as unknown as readonly Node[], failures: [] };
  }
  const nodes: Node[] = [];
  const failures: string[] = [];
  const targets = names.map((word) => targetOf(word, NODES));
  const invalid = targets.find((target) => typeof target === 'string');
  if (invalid !== undefined) return { nodes, failures: [invalid] };
  for (const { name } of targets as readonly Target[]) {
    const answer = yield* ask({
      method: 'GET',
      path: pathOf({ resource: NODES, name }, ''),
      accept: JSON_ONLY,
      subject: subjectOf(NODES, '', name),
    });
    const failure = failureOf(answer);
    if (failure === undefined) nodes.push(bodyOf<Node>(answer));
    else failures.push(failure);
    if (failure !== undefined && !goOn) break;
  }
  return { nodes, failures };
}
