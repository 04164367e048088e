/** Models kubectl pkg/cmd/taint. */
import { findResource } from '../../../../kube/kinds/kinds.ts';
import type { Node } from '../../../../kube/types/node.ts';
import { isOn, valueOfFlag, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, discover, fail, JSON_ONLY, print, STRATEGIC_PATCH } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { chosenNodes, NODES } from './chosen-nodes.ts';
import { dryRunOf, printResult } from '../output.ts';
import { missingArgument, raise } from '../results.ts';
import { conflictsOf, isTaintArg, parseTaints, retaint, type TaintChanges } from './taint-spec.ts';

interface Wanted {
  readonly names: readonly string[];
  readonly changes: TaintChanges;
}

/** What the words ask for, or kubectl's complaint. */
function wantedOf(line: CommandLine): Wanted | string {
  const first = line.args.findIndex(isTaintArg);
  const [type, ...names] = first < 0 ? line.args : line.args.slice(0, first);
  const words = first < 0 ? [] : line.args.slice(first);
  const stray = words.find((word) => !isTaintArg(word));
  if (stray !== undefined) return `all resources must be specified before taint changes: ${stray}`;
  if (type === undefined)
    return missingArgument('one or more resources must be specified as <resource> <name>');
  if (words.length === 0) return missingArgument('at least one taint update is required');
  const changes = parseTaints(words);
  if (typeof changes === 'string') return `${changes}\nSee 'kubectl taint -h' for help and examples`;
  const complaint = typeError(type.toLowerCase()) ?? conflictError(changes) ?? choiceError(line, names);
  if (complaint !== undefined) return complaint;
  const chosen = isOn(line, 'all') || valueOfFlag(line, 'selector') !== '';
  return { names: chosen ? [] : names, changes };
}

function typeError(type: string): string | undefined {
  const resource = findResource(type);
  if (resource === undefined)
    return raise({ kind: 'unknown-kind', name: type }, `the server doesn't have a resource type "${type}"`);
  return resource.kind === 'Node'
    ? undefined
    : `invalid resource type ${type}, only node types are supported`;
}

function conflictError(changes: TaintChanges): string | undefined {
  const conflicts = conflictsOf(changes);
  return conflicts === ''
    ? undefined
    : `can not both modify and remove the following taint(s) in the same command: ${conflicts}`;
}

/** Nodes are named, selected, or all of them. */
function choiceError(line: CommandLine, names: readonly string[]): string | undefined {
  const selected = valueOfFlag(line, 'selector') !== '';
  if (isOn(line, 'all'))
    return selected ? "setting 'all' parameter with a non empty selector is prohibited" : undefined;
  return selected || names.length > 0
    ? undefined
    : missingArgument("at least one resource name must be specified since 'all' parameter is not set");
}

function* taintOne(line: CommandLine, node: Node, changes: TaintChanges): Step<string | undefined> {
  const name = node.metadata.name ?? '';
  const next = retaint(name, node.spec.taints ?? [], changes, isOn(line, 'overwrite'));
  if (typeof next === 'string') return `error: ${next}`;
  const { taints, operation } = next;
  const dry = dryRunOf(line);
  if (dry === 'client') {
    yield* printResult(line, NODES, { ...node, spec: { ...node.spec, taints } } as Node, operation);
    return undefined;
  }
  const answer = yield* ask({
    method: 'PATCH',
    path: pathOf({ resource: NODES, name }, ''),
    query: [
      ...(dry === 'server' ? [['dryRun', 'All'] as const] : []),
      ['fieldManager', valueOfFlag(line, 'field-manager') || 'kubectl-taint'],
      ['fieldValidation', 'Strict'],
    ],
    accept: JSON_ONLY,
    contentType: STRATEGIC_PATCH,
    // The list is atomic: it is sent whole.
    body: { spec: { taints: taints.length === 0 ? null : taints } },
    subject: subjectOf(NODES, '', name),
  });
  const failure = failureOf(answer);
  if (failure === undefined) yield* printResult(line, NODES, bodyOf<Node>(answer), operation);
  return failure;
}

/** kubectl taint nodes NAME KEY=VALUE:EFFECT … KEY:EFFECT- */
export function* taint(line: CommandLine, shell: Shell): Script {
  const wanted = wantedOf(line);
  if (typeof wanted === 'string') return yield* fail(`error: ${wanted}`);
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const { nodes, failures } = yield* chosenNodes(line, wanted.names, true);
  const failed = [...failures];
  for (const node of nodes) {
    const failure = yield* taintOne(line, node, wanted.changes);
    if (failure !== undefined) failed.push(failure);
  }
  for (const text of failed) yield* print(text, 'stderr');
  return failed.length > 0 ? 1 : 0;
}
