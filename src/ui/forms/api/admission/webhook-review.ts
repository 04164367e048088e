/** A webhook's configuration, its Pod, the call that a step is about, and the objects that it has reviewed. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Webhook, WEBHOOK_KINDS, type WebhookConfiguration } from '../../../../kube/types/webhook.ts';
import {
  patchOf,
  shortPatchLine,
  type WebhookCall,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import { latestCommandContaining } from '../../../trace/terminal-commands.ts';
import { specOf } from '../../../story/poses/fields.ts';
import type { Reading } from './declaration.ts';

const ADDED_CONTAINER = /^\+ (?:initC|c)ontainers: /;

/** An object with what the webhook has done to it. */
export interface Reviewed {
  readonly call: WebhookCall;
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
  readonly current: Reviewed | undefined;
  /** The step ends before the reply. */
  readonly isWaiting: boolean;
  /** The latest call for each object that is stored, oldest first. */
  readonly stored: readonly WebhookCall[];
}

const configurationKeyOf = ({ phase, configuration }: WebhookCall): string =>
  `${WEBHOOK_KINDS[phase].toLowerCase()}s.admissionregistration.k8s.io/${configuration}`;

export function reviewedOf({ cluster, trace }: Reading, call: WebhookCall): Reviewed {
  const object = cluster.get(call.subject);
  const lines = patchOf(call).map(shortPatchLine);
  const added = lines
    .filter((line) => ADDED_CONTAINER.test(line))
    .map((line) => line.replace(ADDED_CONTAINER, ''));
  // The trace has no body for a rejected Pod, but kubectl run names the container after it.
  const isRun = latestCommandContaining(trace, call.note.atUs, '')?.prompt.text.includes(
    ` run ${call.name} `,
  );
  const sent = isRun && call.kind === 'Pod' ? [call.name] : [];
  const all = object?.kind === 'Pod' ? (object as Pod).spec.containers.map(({ name }) => name) : sent;
  const otherChanges = lines.filter((line) => !ADDED_CONTAINER.test(line));
  return { call, object, added, otherChanges, containers: all.filter((name) => !added.includes(name)) };
}

function podsOf({ cluster }: Reading, { clientConfig }: Webhook): readonly Pod[] {
  const { namespace, name } = clientConfig?.service ?? {};
  const { selector } = specOf(cluster.get(`services/${namespace}/${name}`));
  return cluster.index
    .list<Pod>('pods', namespace)
    .map(({ object }) => object)
    .filter(({ metadata }) => selector && matchesLabelSelector({ matchLabels: selector }, metadata.labels));
}

const isHeldBack = (reading: Reading): boolean =>
  reading.has('reached:call') && !reading.has('reached:reply');

/** The picture of a configuration drops a call once the user has run another command. */
const isCurrent = ({ trace, us, key }: Reading, { note }: WebhookCall): boolean =>
  key === '' || note.atUs >= (latestCommandContaining(trace, us, '')?.prompt.atUs ?? 0);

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
  return { key, configuration, webhook, current, isWaiting, stored, pods: podsOf(reading, webhook) };
}
