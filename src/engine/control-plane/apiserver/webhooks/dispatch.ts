/**
 * Calls mutating webhooks one after the other, and validating ones in parallel. The progress is the request's
 * plan. Models apiserver pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go.
 */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { randomUid } from '../../../../kube/notation/names.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { WebhookConfiguration, WebhookPhase } from '../../../../kube/types/webhook.ts';
import {
  type PatchLine,
  WEBHOOK_CALLED,
  WEBHOOK_RETURNED,
  type WebhookCalled,
  type WebhookCallFacts,
  type WebhookFailure,
  type WebhookReturned,
} from '../../../../protocol/addons/webhooks.ts';
import { refusedAt } from '../../../wires/admission.ts';
import { type HttpMessage, uriOf } from '../../../wires/http.ts';
import { takeId } from '../etcd-client.ts';
import { addInFlight, removeInFlight } from '../in-flight.ts';
import { subjectOfCall, tracePhases } from '../response.ts';
import { reinvokeBuiltIn } from '../stages/admission/admission.ts';
import { DispatchWorld } from '../stages/world.ts';
import {
  type Call,
  callWith,
  type ConfiguredWebhook,
  type Env,
  type InFlightRequest,
  isRefusal,
  type StageWorld,
  WEBHOOK_TIMER,
  type WebhookCall,
  type WebhookPlan,
  type WebhookReply,
} from '../types.ts';
import { replyOf, requestOf, type Route, routeOf, TIMED_OUT, transportFailure } from './client.ts';
import { type Match, matchOf, reviewOf } from './review.ts';
import { type Verdict, verdictOf } from './verdict.ts';

const DIAL_IN_US = 300;
const PATCH_LINES_MAX = 20;
const TEXT_LENGTH_MAX = 500;

/** Undefined if no webhook wants the request. Configurations are exempt, so that a broken one can be removed. */
export function planWebhooks(
  phase: WebhookPhase,
  configurations: SortedMap<KubeObject>,
  call: Call,
  world: StageWorld,
): WebhookPlan | undefined {
  const { resource } = call.info;
  if (resource === null || resource.group === 'admissionregistration.k8s.io') return undefined;
  const hooks = ([...configurations.values()] as readonly WebhookConfiguration[]).flatMap(
    ({ metadata, webhooks = [] }) => webhooks.map((hook) => ({ hook, configuration: metadata.name ?? '' })),
  );
  const first = hooks.findIndex(({ hook }) => matchOf(hook, call, world) !== undefined);
  if (first < 0) return undefined;
  return {
    kind: 'webhooks',
    phase,
    rest: hooks.slice(first),
    pending: [],
    invoked: [],
    again: [],
    round: 'first',
  };
}

type ContainerList = 'initContainers' | 'containers';

const planOf = (call: Call) => call.plan as WebhookPlan;
const withPlan = (call: Call, fields: Partial<WebhookPlan>) =>
  callWith(call, { plan: { ...planOf(call), ...fields } });

function targetOf({
  endpoint,
  server = '',
  otherwise,
}: Route): Pick<WebhookCalled, 'pod' | 'node' | 'server'> {
  if (endpoint?.pod === undefined) return { pod: '', node: '', server };
  const { metadata, spec } = endpoint.pod;
  return {
    pod: `pods/${metadata.namespace}/${metadata.name}`,
    node: 'gap' in otherwise ? '' : (spec.nodeName ?? ''),
    server,
  };
}

/** Empty for anything but a Pod. It is not validated yet. */
function containersOf(
  object: KubeObject | null | undefined,
  ...lists: readonly ContainerList[]
): readonly string[] {
  const spec = object?.kind === 'Pod' ? (object as Partial<Pod>).spec : undefined;
  return lists.flatMap((list) => spec?.[list] ?? []).flatMap((container) => container?.name ?? []);
}

function send(
  env: Env,
  call: Call,
  configured: ConfiguredWebhook,
  match: Match,
  afterInUs: number,
): WebhookCall {
  const { context } = env;
  const { hook, configuration } = configured;
  const id = takeId(env.draft);
  const uid = randomUid(() => context.random.next());
  const review = reviewOf(uid, hook, call, match);
  const route = routeOf(env, hook);
  const { endpoint, server, otherwise } = route;
  const { object, old, operation } = match.attributes;
  const note: WebhookCalled = {
    uid,
    exchange: call.exchange,
    sentAtUs: context.nowUs + afterInUs,
    phase: planOf(call).phase,
    webhook: hook.name ?? '',
    configuration,
    failurePolicy: hook.failurePolicy ?? 'Fail',
    timeoutInSeconds: hook.timeoutSeconds ?? 10,
    operation,
    kind: review.request?.kind.kind ?? '',
    name: call.info.name || ((call.object ?? old)?.metadata.name ?? ''),
    subject: subjectOfCall(call),
    ...targetOf(route),
  };
  const facts: WebhookCallFacts = {
    containers: containersOf(object ?? old, 'containers'),
    failure: route.failure,
  };
  const cause = context.note(WEBHOOK_CALLED, note, facts);
  const address = endpoint?.address ?? '';
  if (server !== undefined) {
    const body = requestOf(id, hook, address, review);
    context.send({
      to: server,
      wire: 'http',
      verb: 'POST',
      label: uriOf(body),
      body,
      role: 'request',
      subject: note.subject,
      afterInUs,
      cause,
    });
  }
  const isWaiting = 'cause' in otherwise && otherwise.cause === TIMED_OUT;
  const waitInUs = isWaiting ? note.timeoutInSeconds * 1_000_000 : DIAL_IN_US;
  context.timer({ name: WEBHOOK_TIMER + id, afterInUs: afterInUs + waitInUs, data: id });
  return { ...configured, id, note, address, otherwise, object, resource: match.resource };
}

/** After a patch, the built-in plugins run once more, and so do earlier webhooks with `IfNeeded`. */
function startReinvocation(call: Call, world: StageWorld): Call {
  const { invoked, again } = planOf(call);
  const output = reinvokeBuiltIn(call, world);
  if (isRefusal(output)) return withPlan(call, { refusal: output });
  const isChanged = !jsonEqual(output.object, call.object);
  return withPlan(callWith(call, output), {
    round: 'second',
    rest: invoked,
    invoked: [],
    again: isChanged ? invoked.map(keyOf) : again,
  });
}

const keyOf = ({ configuration, hook }: ConfiguredWebhook) => `${configuration}/${hook.name}`;

/** Makes the next calls. Returns the request if there are none left, for the pipeline to go on with. */
export function callWebhooks(env: Env, call: Call, afterInUs: number, fromState: string): Call | undefined {
  const world = new DispatchWorld(env);
  const { phase, rest, round, again, refusal } = planOf(call);
  if (refusal !== undefined) return call;
  const due: (readonly [ConfiguredWebhook, Match])[] = [];
  let taken = 0;
  for (const configured of rest) {
    if (phase === 'mutating' && due.length > 0) break;
    taken += 1;
    if (round === 'second' && !again.includes(keyOf(configured))) continue;
    const match = matchOf(configured.hook, call, world);
    if (match === undefined) continue;
    if (isRefusal(match)) return withPlan(call, { refusal: match });
    due.push([configured, match]);
  }
  if (due.length === 0)
    return round === 'changed' ? callWebhooks(env, startReinvocation(call, world), 0, fromState) : call;
  tracePhases(call, env.context, fromState, call.state);
  const pending = due.map(([configured, match]) => send(env, call, configured, match, afterInUs));
  addInFlight(env, {
    id: 0,
    call: withPlan(call, { rest: rest.slice(taken), pending }),
    waitsFor: 'webhook',
  });
  return undefined;
}

function failureOf(event: WebhookEvent): WebhookFailure | undefined {
  if (event === 'refused') return event;
  return typeof event === 'object' && event.kind === 'response' && event.code === 500 ? '500' : undefined;
}

function traceVerdict(
  { context }: Env,
  { note, object }: WebhookCall,
  { outcome, message = '', patch = [], changes }: Verdict,
  failure: WebhookFailure | undefined,
): void {
  const cut = (text: unknown) => String(text).slice(0, TEXT_LENGTH_MAX);
  const lines = patch.slice(0, PATCH_LINES_MAX).map(
    ({ op, path, value }): PatchLine => ({
      op: cut(op),
      path: cut(path),
      value: cut(JSON.stringify(value) ?? ''),
    }),
  );
  const sent = containersOf(object, 'initContainers', 'containers');
  const added = containersOf(changes?.object, 'initContainers', 'containers').filter(
    (name) => !sent.includes(name),
  );
  const returned: WebhookReturned = {
    ...note,
    outcome,
    message: cut(message),
    patch: JSON.stringify(lines),
    ...(failure && { failure }),
    ...(added.length > 0 && { addedContainers: added.join(' ') }),
  };
  context.note(WEBHOOK_RETURNED, returned);
}

/** A response, or the way in which the connection ended without one. */
export type WebhookEvent = HttpMessage | 'refused' | 'reset' | 'timer';

function replyTo({ hook, address, note, otherwise }: WebhookCall, event: WebhookEvent): WebhookReply {
  if (event === 'refused') return transportFailure(hook, refusedAt(address));
  if (event === 'timer') return otherwise;
  return event !== 'reset' && event.kind === 'response'
    ? replyOf(hook, note.pod, event)
    : transportFailure(hook, 'EOF');
}

/** Ends one call. Returns the request if it waits for no other. */
export function onWebhookEvent(
  env: Env,
  flight: InFlightRequest,
  sent: WebhookCall,
  event: WebhookEvent,
): Call | undefined {
  const plan = planOf(flight.call);
  env.context.cancel(WEBHOOK_TIMER + sent.id);
  const verdict = verdictOf(flight.call, sent, replyTo(sent, event));
  traceVerdict(env, sent, verdict, failureOf(event));
  const next = callWith(flight.call, {
    ...verdict.changes,
    warnings: [...flight.call.warnings, ...(verdict.warnings ?? [])],
  });
  const isChanged = !jsonEqual(next.object, flight.call.object);
  const call = withPlan(next, {
    pending: plan.pending.filter((other) => other !== sent),
    refusal: plan.refusal ?? verdict.refusal,
    ...(isChanged && { again: [...plan.again, ...plan.invoked.map(keyOf)] }),
    ...(isChanged && plan.round === 'first' && { round: 'changed' }),
    ...(sent.hook.reinvocationPolicy === 'IfNeeded' && { invoked: [...plan.invoked, sent] }),
  });
  removeInFlight(env, flight);
  if (planOf(call).pending.length === 0) return callWebhooks(env, call, 0, call.state);
  addInFlight(env, { ...flight, call });
  return undefined;
}
