import { allContainersOf } from '../../trace/pod-containers.ts';
import { lastDecisionOf } from '../decision/last-decision.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import type { PhaseEvent } from '../../../protocol/trace.ts';
import { objectName, partLocationOf } from '../captions/caption-names.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { listAt, numberAt, textAt } from '../fields.ts';
import type { Moment } from './moments.ts';
import type { StoryRun } from './run.ts';
import { narratePluginError, narrateUnschedulable } from './waits.ts';
import { type StepOverrides, narrateLater, narrate, type NarrationContext } from './narration.ts';

function sayPhase(
  telling: NarrationContext,
  run: StoryRun,
  event: PhaseEvent,
  moment: Moment,
  subject: string,
  extra: StepOverrides = {},
): void {
  narrate(telling, run, {
    moment,
    atUs: event.atUs,
    untilUs: event.untilUs ?? event.atUs,
    event: event.id,
    lights: [event.part, subject].filter((light) => light !== ''),
    subject,
    params: { object: objectName(subject), node: partLocationOf(event.part) },
    ...extra,
  });
}

/** `default/web/nginx` and `default/web` → `pods/default/web` */
function podOf(subject: string): string {
  return `pods/${subject
    .replace(/^pods\//, '')
    .split('/')
    .slice(0, 2)
    .join('/')}`;
}

/** What a step of work means in the run that it belongs to. */
export function onPhase(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  switch (event.chart) {
    case 'request-pipeline':
      return onRequest(telling, run, event);
    case 'wal':
      if (run.said.has('copy')) sayPhase(telling, run, event, 'disk', '');
      return;
    case 'scheduling-cycle':
      return onDecision(telling, run, event);
    case 'sandbox':
      if (event.to === 'Creating') sayPhase(telling, run, event, 'sandbox', podOf(event.subject));
      return;
    case 'image':
      return onImage(telling, run, event);
    case 'container':
      if (event.to === 'Starting') sayStart(telling, run, event);
      return;
    default:
  }
}

/** What starts before the Pod's own containers is told apart from them. */
function sayStart(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  const pod = podOf(event.subject);
  const container = event.subject.slice(event.subject.lastIndexOf('/') + 1);
  const containers = allContainersOf(telling.trace.objectAt(pod, event.atUs)?.object);
  const role = containers.find(({ spec }) => spec.name === container)?.role ?? 'main';
  if (role === 'main') {
    const isAfterOthers = telling.depth === 1 && containers[0]?.role !== 'main' && containers.length > 0;
    return sayPhase(telling, run, event, 'start', pod, isAfterOthers ? { why: 'start-after-init' } : {});
  }
  const params = { object: objectName(pod), node: partLocationOf(event.part), container };
  sayPhase(telling, run, event, 'start', pod, { name: `start-${role}`, text: `start-${role}`, params });
}

/** What is told of each stage of kube-apiserver. */
const STAGES: ReadonlyMap<string, Moment> = new Map([
  ['authentication', 'who'],
  ['authorization', 'may'],
  ['decode-and-default', 'defaults'],
  ['validation', 'valid'],
]);

/** What is done to the object in a request's body: a deletion brings none, and a review or a token none that is kept. */
const OF_CONTENT: ReadonlySet<Moment> = new Set<Moment>(['defaults', 'valid']);

/** The stages of a request are marks in one step of work: each is told at its own instant. */
function onRequest(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  if (event.from !== 'authentication' || run.said.has('checks') || run.said.has('who')) return;
  const request = telling.trace.eventById(event.cause);
  if (request?.kind !== 'hop' || request.from !== 'kubectl' || request.verb === 'GET') return;
  const stages = listAt(event.data, 'stages').map((stage) => ({
    name: textAt(stage, 'stage'),
    atUs: numberAt(stage, 'atUs'),
  }));
  const lights = [event.part];
  const params = { object: objectName(request.subject), user: textAt(event.data, 'user') };
  const untilUs = stages.at(-1)?.atUs ?? event.atUs;
  const isDeletion = request.verb === 'DELETE';
  const why = isDeletion ? { why: 'checks-delete' } : {};
  sayPhase(telling, run, event, 'checks', request.subject, { untilUs, lights, params, ...why });
  const bringsObject =
    !isDeletion &&
    request.subject !== '' &&
    !['token', 'eviction', 'portforward'].includes(subresourceOfLabel(request.label));
  stages.forEach(({ name, atUs }, i) => {
    const moment = STAGES.get(name);
    if (moment === undefined || (!bringsObject && OF_CONTENT.has(moment))) return;
    const said = { moment, atUs, untilUs: stages[i + 1]?.atUs ?? atUs, event: event.id, lights, params };
    narrateLater(telling, { run: run.root, part: event.part, said: { ...said, subject: request.subject } });
  });
}

function onDecision(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  const viewState = telling.trace.viewStateAt(event.part, event.atUs)?.detail;
  const decision = lastDecisionOf(viewState);
  if (event.to === 'error') return narratePluginError(telling, run, event);
  if (event.to === 'unschedulable') return narrateUnschedulable(telling, run, event, event.subject);
  if (event.to === 'Filter')
    sayPhase(telling, run, event, 'filter', event.subject, {
      params: { object: objectName(event.subject), n: telling.trace.objectsAt(event.atUs, 'nodes/').length },
    });
  const room = event.to === 'preempting' ? decision?.preemption?.chosen : undefined;
  if (room)
    sayPhase(telling, run, event, 'evict', event.subject, {
      params: { object: objectName(event.subject), node: room.node },
      lights: [event.part, event.subject, `nodes/${room.node}`],
    });
  if (event.to === 'Score') sayPhase(telling, run, event, 'points', event.subject);
  if (event.to === 'Reserve' && decision !== null && decision.chosen !== '')
    sayPhase(telling, run, event, 'score', event.subject, {
      ...(telling.depth === 1 && whyChosen(decision)),
      params: { object: objectName(event.subject), node: decision.chosen },
      lights: [event.part, event.subject, `nodes/${decision.chosen}`],
    });
}

/** With one node left, the scheduler gives no points. */
const isOnlyOne = ({ nodes }: Decision): boolean =>
  nodes.filter(({ filters }) => filters.every((verdict) => verdict.fits)).length === 1;

function whyChosen(decision: Decision): { readonly why: string } | undefined {
  if (isOnlyOne(decision)) return { why: 'score-only' };
  return (
    decision.user && {
      why: decision.user.defaultWinners.includes(decision.chosen) ? 'score-same' : 'score-own',
    }
  );
}

function onImage(telling: NarrationContext, run: StoryRun, event: PhaseEvent): void {
  const asked = telling.trace.eventById(event.cause);
  const subject = asked?.kind === 'hop' ? asked.subject : '';
  const image = event.subject.replace('docker.io/library/', '');
  const extra = { params: { image, node: partLocationOf(event.part) } };
  if (event.to === 'Downloading') sayPhase(telling, run, event, 'download', subject, extra);
}
