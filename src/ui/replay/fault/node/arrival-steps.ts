/** A node joins the cluster or returns to it, and takes the Pods that were Pending. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { countOf } from '../../../../protocol/cited-text.ts';
import { stored } from '../../../../protocol/evidence.ts';
import { isUnschedulable } from '../../../cluster-model/objects/effect.ts';
import { schedulingCyclesOf } from '../../../narration/decision/cycles.ts';
import type { ReplayStep } from '../../../narration/story-step.ts';
import { schedulingMotions } from '../../../story/motions/schedule.ts';
import { stepsOf } from '../../../story/steps.ts';
import { machineChangeOf } from '../../../cluster-model/objects/machines.ts';
import { Health } from '../../parts/health.ts';
import { type Change, changedCountOf, changesOf, matching } from '../node-reactions.ts';
import { writesOf } from '../observed.ts';
import { isCordonedAt, nodeChangesOf, SETTLE_IN_US } from './changes.ts';
import { readyUsOf, recoverySteps } from './recovery-steps.ts';
import { returnSteps } from './return-steps.ts';
import { podsAt, type Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Step } from './stage.ts';

/** What has happened on the node to the Pods that were Pending. */
function takenOf(site: Site): Readonly<Record<'bound' | 'started', readonly Change<Pod>[]>> {
  const uids = new Set(site.waiting.map(({ object }) => object.metadata.uid));
  const changes = changesOf<Pod>(site, 'pods/').filter(
    ({ after }) => uids.has(after?.metadata.uid) && after?.spec.nodeName === site.node,
  );
  return {
    bound: matching(changes, (pod) => pod?.spec.nodeName !== undefined),
    started: matching(changes, (pod) => pod !== undefined && isPodReady(pod)),
  };
}

function registrationSteps(site: Site): readonly Step[] {
  const [script, key] = [new Script(site), nodeKeyOf(site.node)];
  const created = writesOf(site, [key], site.endUs).find(({ verb }) => verb === 'create');
  const stage = {
    calls: [script.call('agent', 'apiserver', 'create')],
    records: [key, ...keysOf(site.waiting)],
    written: [key],
  };
  return created
    ? [script.step('registered', ['recovery', created.atUs], stage, ['registered', 'warning'])]
    : [];
}

function takingSteps(site: Site): readonly Step[] {
  const [script, { bound, started }] = [new Script(site), takenOf(site)];
  const records = [nodeKeyOf(site.node), ...keysOf(bound)];
  const binding = {
    calls: [script.call('scheduler', 'apiserver', 'bind'), script.call('apiserver', 'agent', 'watch')],
    records,
    written: keysOf(bound),
    scheduler: script.note('picks', 'good'),
  };
  const start = { calls: [script.call('agent', 'apiserver', 'status')], records, written: keysOf(started) };
  const stepOf = (name: 'bound' | 'started', changes: typeof bound, stage: typeof start, afterInUs: number) =>
    changes
      .slice(-1)
      .map(({ atUs }) =>
        script.step(name, [name, atUs + afterInUs], stage, ['back', 'good'], { n: changedCountOf(changes) }),
      );
  // The kubelet has had the watch event by then.
  return [...stepOf('bound', bound, binding, SETTLE_IN_US / 10), ...stepOf('started', started, start, 0)];
}

/** The node takes no Pod, so the answer is that the others stay. */
function joinedStep(site: Site, atUs: number): Step {
  const { trace, node } = site;
  const script = new Script(site);
  const staying = podsAt(trace, atUs).filter(
    ({ object }) => object.spec.nodeName !== node && isPodReady(object) && !isSystemObject(object),
  );
  const stage = {
    records: [nodeKeyOf(node)],
    featured: { keys: keysOf(staying), tag: script.label('stays') },
  };
  const n = countOf(staying.map(({ key, object }) => stored(key, object)));
  return script.step('joined', ['outcome', atUs], stage, ['joined', 'good'], { n });
}

function closingStep(site: Site, atUs: number): Step {
  const { trace, node } = site;
  const [script, { bound, started }] = [new Script(site), takenOf(site)];
  const isStopped = new Health(trace, atUs).outages([]).some(({ need }) => need === 'schedule');
  // A stopped scheduler marks no Pod as unschedulable.
  const waits = (pod: Pod) => (isStopped ? !pod.spec.nodeName : isUnschedulable(pod));
  const left = podsAt(trace, atUs).filter(({ object }) => waits(object) && !isSystemObject(object));
  const stage = { records: [nodeKeyOf(node), ...keysOf([...bound, ...left])], written: keysOf(bound) };
  const when = ['outcome', atUs] as const;
  const pending = countOf(left.map(({ key, object }) => stored(key, object)));
  if (started.length < bound.length)
    return script.step('unstarted', ['outcome', site.endUs], stage, ['unstarted', 'warning'], {
      n: changedCountOf(bound),
    });
  if (bound.length > 0) {
    const params = { n: changedCountOf(bound), pending };
    return script.step('taken-in', when, stage, ['taken-in', left.length > 0 ? 'warning' : 'good'], params);
  }
  return left.length > 0
    ? script.step('no-help', when, stage, ['no-help', 'warning'], { pending, isStopped })
    : joinedStep(site, atUs);
}

/** The scheduler does not wait for the NoExecute taint to go, so the report then comes before the end of the recovery. */
function withEarlyReport(site: Site, steps: readonly Step[]): readonly Step[] {
  const [{ ready }, readyUs, [first]] = [nodeChangesOf(site), readyUsOf(site), takenOf(site).bound];
  if (!ready?.before || !first || readyUs === undefined || readyUs < first.atUs) return steps;
  const script = new Script(site);
  const stage = {
    calls: [script.call('agent', 'apiserver', 'status')],
    records: [ready.key, ...keysOf(site.waiting)],
    written: [ready.key],
  };
  const report = script.step('reported', ['recovery', ready.atUs], stage, ['back', 'good']);
  return [report, ...steps.filter(({ what }) => what.code !== 'replay.node.ready.what')];
}

/** A node that only returns needs no further step, unless it takes a Pod or its own were replaced. */
export function arrivalSteps(site: Site): readonly Step[] {
  const registration = machineChangeOf(site.action) ? registrationSteps(site) : [];
  const [isNew, readyUs] = [registration.length > 0, readyUsOf(site)];
  const own = [...registration, ...withEarlyReport(site, recoverySteps(site))];
  const taking = takingSteps(site);
  const steps = [
    ...own.map((step): Step => (isNew ? { ...step, chapter: 'join' } : step)),
    ...taking,
  ].toSorted((a, b) => a.atUs - b.atUs);
  const lastUs = Math.max(readyUs ?? 0, (steps.at(-1) as Step).atUs);
  const endUs = Math.min(site.endUs, lastUs + SETTLE_IN_US);
  if (taking.length > 0 || (isNew && readyUs !== undefined)) return [...steps, closingStep(site, endUs)];
  return readyUs === undefined || isCordonedAt(site, endUs) ? steps : [...steps, ...returnSteps(site, endUs)];
}

/** The scheduler's new attempt for the first Pod that the node takes, as its close-up. */
export function retrySteps(site: Site): readonly ReplayStep[] {
  const { trace, action, endUs, t } = site;
  const [first] = takenOf(site).bound;
  if (first?.before === undefined) return [];
  const cycle = schedulingCyclesOf(trace, first.key).findLast(
    ({ decision: { startedAtUs } }) => startedAtUs >= action.atUs && startedAtUs <= first.atUs,
  );
  const motions = cycle ? schedulingMotions(trace, cycle, first.before, true) : [];
  return stepsOf({ trace, action, untilUs: endUs, writes: [] }, motions, t);
}
