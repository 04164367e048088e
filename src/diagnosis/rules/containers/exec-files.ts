/** A `kubectl exec` that misses a file, which is under another path, on another node, or was lost with a Pod. */
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { RootCause } from '../../chain.ts';
import { excerpt, linkAt } from '../../findings.ts';
import {
  containerNamedIn,
  controllerOf,
  nameOf,
  namespaceFlag,
  namespaceOf,
  podNamedIn,
  secondsSince,
  titleOf,
} from '../../objects.ts';
import { podCaseOf } from '../../pod-rule.ts';
import type { Finding, Rule } from '../../rule.ts';
import { isForgotten, type Snapshot, type TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { blame, commandLineOf, type ContainerCase, containerCasesOf } from './container-case.ts';
import { explainHostPath, hostDirectoryOf } from './host-paths.ts';
import { explainMissingFile, writtenPathsIn } from './missing-files.ts';
import { mountAt } from './permissions.ts';

/** The paths that a `kubectl exec` did not find, or listed as empty. */
function missedPathsOf({ line, exit, stdout, stderr }: TerminalCommand): readonly string[] {
  if (exit === undefined || !/\bexec\b/.test(line)) return [];
  const listed = stdout.length === 0 && exit.code === 0 ? (/ -- ls [^;&|>]*$/.exec(line) ?? []) : [];
  return [...listed, ...stderr.filter((one) => /No such file|Is a directory/.test(one))].flatMap(
    (one) => one.match(/(?<![\w/])\/[\w./-]*/g) ?? [],
  );
}

/** A DaemonSet's Pods are meant to see only their own node's files. */
function sharerOf({ pod }: ContainerCase, directory: string): KeyedObject<Pod> | undefined {
  const { snapshot } = pod;
  return snapshot.objects
    .list<Pod>('pods', namespaceOf(pod))
    .find(
      ({ object }) =>
        isPodActive(object) &&
        ![undefined, pod.object.spec.nodeName].includes(object.spec.nodeName) &&
        controllerOf(object, snapshot)?.object.kind !== 'DaemonSet' &&
        object.spec.volumes?.some((volume) => hostDirectoryOf(volume, object, snapshot) === directory),
    );
}

/** The latest `kubectl exec` that wrote this file, or a file in this directory. */
const writeOf = (path: string, { trace }: Snapshot): TerminalCommand | undefined =>
  trace?.commands.findLast(
    ({ line, exit }) =>
      exit?.code === 0 &&
      /\bexec\b/.test(line) &&
      writtenPathsIn(line).some((one) => `${one}/`.startsWith(`${path.replace(/\/$/, '')}/`)),
  );

/** The file was written before this container or its Pod was replaced, to a place that does not outlast that. */
function explainLostFile(container: ContainerCase, path: string): RootCause | undefined {
  const { object, snapshot } = container.pod;
  const write = writeOf(path, snapshot);
  const type = mountAt(container, path)?.type;
  if (write === undefined || (type !== undefined && type !== 'emptyDir')) return undefined;
  const since = type ? object.metadata.creationTimestamp : container.status.state?.running?.startedAt;
  const writtenInSeconds = ((snapshot.trace?.nowUs ?? 0) - write.startedAtUs) / 1_000_000;
  const stem = nameOf(container.pod.source);
  if (secondsSince(since, snapshot) > writtenInSeconds || !write.line.includes(stem)) return undefined;
  return blame(container, type ? 'cause.lost-empty-dir' : 'cause.lost-layer', 'volumeMounts', path);
}

function explainPath(container: ContainerCase, path: string): Omit<Finding, 'links'> | undefined {
  const rootCause = explainLostFile(container, path) ?? explainMissingFile(container, path);
  return rootCause ? { rootCause } : explainOtherNode(container, path);
}

function explainOtherNode(container: ContainerCase, path: string): Omit<Finding, 'links'> | undefined {
  const { pod } = container;
  const mounted = mountAt(container, path);
  const volume = pod.object.spec.volumes?.find(({ name }) => name === mounted?.mount.name);
  const directory = volume && hostDirectoryOf(volume, pod.object, pod.snapshot);
  if (mounted === undefined || directory === undefined) return undefined;
  const other = sharerOf(container, directory);
  // An empty directory is no problem while nothing has been written to it.
  const isWritten =
    path !== mounted.mount.mountPath ||
    writeOf(path, pod.snapshot) !== undefined ||
    other?.object.spec.containers.some((one) => writtenPathsIn(commandLineOf(one)).length > 0);
  if (other === undefined || !isWritten) return explainHostPath(pod, pod.snapshot);
  const rootCause = blame(container, 'cause.host-path-unshared', mounted.field, mounted.mount.mountPath, {
    directory,
    pod: pod.title,
    node: pod.object.spec.nodeName ?? '',
    other: titleOf(other.object),
    otherNode: other.object.spec.nodeName ?? '',
  });
  return { rootCause };
}

const missingCommands = (snapshot: Snapshot): readonly TerminalCommand[] =>
  (snapshot.trace?.commands ?? []).filter(
    (command) => missedPathsOf(command).length > 0 && !isForgotten(command.startedAtUs, snapshot),
  );

export const execFileRule: Rule = {
  resource: 'commands',
  subjects: (snapshot) => missingCommands(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const command = missingCommands(snapshot).find((one) => one.key === key);
    const pod = command && podNamedIn(command, snapshot);
    if (command === undefined || pod === undefined) return undefined;
    const name = containerNamedIn(command, pod.object);
    const container = containerCasesOf(podCaseOf(pod, snapshot)).find(({ spec }) => spec.name === name);
    const [explanation] = missedPathsOf(command).flatMap(
      (path) => (container && explainPath(container, path)) ?? [],
    );
    const claim = text('command.misses-files', { line: excerpt(command.line, 44) });
    const pods = `kubectl get pods -o wide${namespaceFlag(namespaceOf(pod))}`;
    return explanation && { links: [linkAt(key, claim, pods)], ...explanation };
  },
};
