/** Objects that admission control keeps a controller or a user from creating. */
import { lookupTable } from '../../../base/lookup.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { DaemonSet, ReplicaSet } from '../../../kube/types/workload.ts';
import type { Link } from '../../chain.ts';
import { causeAt, excerpt, linkAt, linkTo } from '../../findings.ts';
import { fullWidthAdvice } from '../../full-width.ts';
import {
  controlledBy,
  lastEvent,
  type Named,
  nameOf,
  namespaceOfCommand,
  quote,
  titleOf,
} from '../../objects.ts';
import { podSourceOf } from '../../pod-source.ts';
import { keepsRefusals } from '../../refusals/kept-refusals.ts';
import { isJobFinished, isRolloutAdvancing, isSuperseded } from '../../revisions.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import { isForgotten, type Snapshot, type TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { explainRefusal } from './plugins.ts';
import { WEBHOOK_DENIED, WEBHOOK_DOWN, WEBHOOK_FAILED } from './webhooks.ts';

function lacksPods(workload: KubeObject, snapshot: Snapshot): boolean {
  const active = controlledBy<Pod>(workload, 'Pod', snapshot).filter(({ object }) =>
    isPodActive(object),
  ).length;
  if (workload.kind === 'DaemonSet')
    return active < ((workload as DaemonSet).status?.desiredNumberScheduled || 1);
  if (workload.kind === 'Job') return active === 0 && !isJobFinished(workload as Job);
  return active < ((workload as ReplicaSet).spec.replicas ?? 1);
}

const cannotCreatePods = (resource: string): Rule =>
  objectRule(resource, (subject, snapshot) => {
    const { object } = subject;
    const event = lastEvent(object, snapshot, 'FailedCreate');
    if (event === undefined || !lacksPods(object, snapshot) || isSuperseded(object, snapshot))
      return undefined;
    if (event.message?.includes('exceeded quota') && isRolloutAdvancing(object, snapshot)) return undefined;
    // An update of the template may have removed the cause.
    if (
      object.kind !== 'ReplicaSet' &&
      lastEvent(object, snapshot, 'FailedCreate', 'SuccessfulCreate') !== event &&
      !event.message?.includes('quota')
    )
      return undefined;
    const finding = explainRefusal(event.message ?? '', podSourceOf(subject, snapshot), snapshot);
    const link = linkTo(subject, text('workload.cannot-create', { object: titleOf(object) }), quote(event));
    return finding && { ...finding, links: [link, ...finding.links] };
  });

const READ_ONLY = /^kubectl (get|describe|logs|top|events|explain|auth)\b/;

/** `refusals/` explains the commands that applied a manifest. */
const failedCommands = (snapshot: Snapshot): readonly TerminalCommand[] =>
  (snapshot.trace?.commands ?? []).filter(
    (one) => one.exit?.code && !isForgotten(one.exit.atUs, snapshot) && !keepsRefusals(one, snapshot),
  );

const isLastChange = (command: TerminalCommand, { trace }: Snapshot): boolean =>
  command === trace?.commands.findLast(({ line }) => !READ_ONLY.test(line));

const refusalLink = ({ key, line }: TerminalCommand, message: string): Link =>
  linkAt(key, text('command.refused', { line: excerpt(line, 44) }), line, { label: 'Error', quote: message });

/** The user has only looked around since, or the object that the command was to create is still missing. */
function isUnresolved(
  command: TerminalCommand,
  object: Named,
  resource: string,
  snapshot: Snapshot,
): boolean {
  if (isLastChange(command, snapshot)) return true;
  const existing = snapshot.objects.list(resource, object.metadata.namespace);
  return !existing.some((one) => nameOf(one) === object.metadata.name);
}

/** The namespace of the command's object, unless its kind or resource has none. */
const namespaceFor = (command: TerminalCommand, type: string): string | undefined =>
  findResource(type.toLowerCase())?.namespaced === false ? undefined : namespaceOfCommand(command);

const REFUSED = /(\w+)(\.[\w.]+)? "([^"]+)" is (?:forbidden|invalid): (?!User )/;
const KINDS: Readonly<Record<string, string>> = lookupTable({
  pods: 'Pod',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  services: 'Service',
  deployments: 'Deployment',
});

const INVALID = /(\w+)(?:\.[\w.]+)? "([^"]+)" is invalid:[\s*[]+([\w.[\]/-]+): (.*)/;

/** An object that failed validation. The rest of the cluster shows no sign of it. */
function invalidObject(command: TerminalCommand, snapshot: Snapshot): Finding | undefined {
  const [message = '', kind = '', name, field = '', error = ''] =
    INVALID.exec(command.stderr.join('\n')) ?? [];
  if (name === undefined || !isLastChange(command, snapshot)) return undefined;
  const object = titleOf({ kind, metadata: { name, namespace: namespaceFor(command, kind) } });
  return {
    links: [refusalLink(command, message)],
    rootCause: causeAt(
      command.key,
      fullWidthAdvice(command.line, error) ??
        text('cause.invalid', { object, field, error: excerpt(error, 240) }),
    ),
  };
}

/** These messages do not name the object. A webhook that is down counts for as long as it is. */
function refusedByWebhook(command: TerminalCommand, snapshot: Snapshot): Finding | undefined {
  const message = command.stderr.find((line) => WEBHOOK_FAILED.test(line) || WEBHOOK_DENIED.test(line));
  if (message === undefined || !(WEBHOOK_DOWN.test(message) || isLastChange(command, snapshot)))
    return undefined;
  const object = { apiVersion: '', kind: '', metadata: { namespace: namespaceOfCommand(command) } };
  const source = { key: command.key, object, title: `\`${excerpt(command.line, 44)}\``, specPath: '' };
  const finding = explainRefusal(message, source, snapshot);
  return finding && { ...finding, links: [refusalLink(command, message), ...finding.links] };
}

const refusedCommand: Rule = {
  resource: 'commands',
  subjects: (snapshot) => failedCommands(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const command = failedCommands(snapshot).find((one) => one.key === key);
    if (command === undefined) return undefined;
    const refusals = command.stderr.flatMap((message) => {
      const [, resource = '', group = '', name] = REFUSED.exec(message) ?? [];
      if (name === undefined) return [];
      const namespace = namespaceFor(command, resource);
      const object = {
        apiVersion: 'v1',
        kind: KINDS[resource] ?? resource,
        metadata: { name, ...(namespace && { namespace }) },
      };
      if (!isUnresolved(command, object, resource + group, snapshot)) return [];
      const source = {
        key: `${resource}/${namespace ?? 'default'}/${name}`,
        object,
        title: titleOf(object),
        specPath: 'spec',
      };
      const finding = explainRefusal(message, source, snapshot);
      if (finding === undefined || finding.rootCause?.isUnknown) return [];
      return { ...finding, links: [refusalLink(command, message), ...finding.links] };
    });
    return refusals.length > 0
      ? refusals
      : (refusedByWebhook(command, snapshot) ?? invalidObject(command, snapshot));
  },
};

export const refusalRules: readonly Rule[] = [
  refusedCommand,
  ...['replicasets.apps', 'replicationcontrollers', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'].map(
    cannotCreatePods,
  ),
];
