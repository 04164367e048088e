/** A webhook's configuration, its Pod, the call that a step is about, and the objects that it has reviewed. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Webhook, WEBHOOK_KINDS, type WebhookConfiguration } from '../../../../kube/types/webhook.ts';
import { WEBHOOK_RETURNED } from '../../../../protocol/addons/webhooks.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { allOf, type Evidence, observed } from '../../../../protocol/evidence.ts';
import {
  callFactsOf,
  patchOf,
  shortPatchLine,
  type WebhookCall,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { specOf } from '../../../story/poses/fields.ts';
import type { Reading } from './declaration.ts';

const CONTAINER_PATH = /^\/spec\/(?:initC|c)ontainers(?:\/[^/]+)?$/;

/** An object with what the webhook has done to it. */
export interface Reviewed {
  readonly call: WebhookCall;
  /** The call and its reply. Where no message was sent, kube-apiserver's note of the attempt. */
  readonly sent: Evidence;
  readonly returned: Evidence;
  /** Undefined until it is stored. */
  readonly object: KubeObject | undefined;
  /** The names of a Pod's own containers, and of those that the patch adds. */
  readonly containers: readonly string[];
  readonly added: readonly string[];
  readonly otherChanges: readonly string[];
}

export interface WebhookReview {
  readonly key: string;
  readonly configuration: WebhookConfiguration;
  readonly webhook: Webhook;
  readonly pods: readonly Pod[];
  /** From the configuration through its Service to those Pods. */
  readonly route: Evidence;
  readonly current: Reviewed | undefined;
  /** The step ends before the reply. */
  readonly isWaiting: boolean;
  /** The latest call for each object that is stored, oldest first. */
  readonly stored: readonly WebhookCall[];
}

const configurationKeyOf = ({ phase, configuration }: WebhookCall): string =>
  `${WEBHOOK_KINDS[phase].toLowerCase()}s.admissionregistration.k8s.io/${configuration}`;

function messagesOf(
  { trace }: Reading,
  { uid, note, result }: WebhookCall,
): Pick<Reviewed, 'sent' | 'returned'> {
  const request = trace.effectsOf(note.id).find(({ kind }) => kind === 'hop');
  const end =
    result &&
    trace
      .eventsBetween(result.atUs - 1, result.atUs)
      .find((one) => one.kind === 'note' && one.code === WEBHOOK_RETURNED && one.params['uid'] === uid);
  const reply = request && end && trace.answerOf(request.id);
  return {
    sent: request ? observed(request) : observed(note, end),
    returned: observed(reply && reply.atUs <= end.atUs ? reply : (end ?? note)),
  };
}

export function reviewedOf(reading: Reading, call: WebhookCall): Reviewed {
  const object = reading.cluster.get(call.subject);
  const added = call.result?.addedContainers?.split(' ') ?? [];
  const all =
    object?.kind === 'Pod'
      ? (object as Pod).spec.containers.map(({ name }) => name)
      : callFactsOf(call).containers;
  const otherChanges = patchOf(call)
    .filter(({ op, path }) => !(added.length > 0 && op === 'add' && CONTAINER_PATH.test(path)))
    .map(shortPatchLine);
  return {
    call,
    ...messagesOf(reading, call),
    object,
    added,
    otherChanges,
    containers: all.filter((name) => !added.includes(name)),
  };
}

function podsOf({ cluster }: Reading, { clientConfig }: Webhook): readonly Pod[] {
  const { namespace, name } = clientConfig?.service ?? {};
  const { selector } = specOf(cluster.get(`services/${namespace}/${name}`));
  return cluster.index
    .list<Pod>('pods', namespace)
    .map(({ object }) => object)
    .filter(({ metadata }) => selector && matchesLabelSelector({ matchLabels: selector }, metadata.labels));
}

function routeOf(
  { cluster }: Reading,
  key: string,
  { clientConfig }: Webhook,
  pods: readonly Pod[],
): Evidence {
  const service = clientConfig?.service;
  return allOf(
    cluster.evidenceOf(key),
    ...(service ? [cluster.evidenceOf(`services/${service.namespace}/${service.name}`)] : []),
    ...pods.map((pod) => citePod(pod).evidence),
  );
}

const isHeldBack = (reading: Reading): boolean =>
  reading.has('reached:call') && !reading.has('reached:reply');

/** The picture of a configuration drops a call once the user has run another command. */
const isCurrent = ({ trace, us, key }: Reading, { note }: WebhookCall): boolean =>
  key === '' || note.atUs >= (latestCommand(trace, us)?.prompt.atUs ?? 0);

/** Without a configuration's key, it is about the call that the step names by its uid, or else the latest. */
export function webhookReviewOf(reading: Reading): WebhookReview | undefined {
  const { trace, us, cluster } = reading;
  const calls = webhookCallsAt(
    trace,
    us,
    Number.POSITIVE_INFINITY,
    (one) => reading.key === '' || configurationKeyOf(one) === reading.key,
  );
  const call = calls.find(({ uid }) => uid === reading.following) ?? calls.at(-1);
  const key = reading.key || (call ? configurationKeyOf(call) : '');
  const configuration = cluster.index.get<WebhookConfiguration>(key);
  const webhook =
    configuration?.webhooks?.find(({ name }) => name === call?.webhook) ?? configuration?.webhooks?.[0];
  if (configuration === undefined || webhook === undefined) return undefined;
  const current = call && isCurrent(reading, call) ? reviewedOf(reading, call) : undefined;
  const isWaiting = isHeldBack(reading) || call?.result === undefined;
  const own = calls.filter((one) => configurationKeyOf(one) === key && !(isWaiting && one === call));
  const stored = [...new Map(own.map((one) => [one.subject, one])).values()].filter(({ subject }) =>
    cluster.get(subject),
  );
  const pods = podsOf(reading, webhook);
  const route = routeOf(reading, key, webhook, pods);
  return { key, configuration, webhook, current, isWaiting, stored, pods, route };
}
