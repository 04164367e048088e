/** The steps of a fault on a worker node or the Pod network. The last one carries the verdict. */
import type { App } from '../../../../kube/relations/app.ts';
import { citedText } from '../../../../protocol/cited-text.ts';
import { observed } from '../../../../protocol/evidence.ts';
import { isOnLink } from '../../../../protocol/fault.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { biggestAppOf, mainAppOf } from '../app.ts';
import { Health } from '../../parts/health.ts';
import { compareTrips, renewalsOf } from '../latency.ts';
import { machineChangeOf } from '../../../cluster-model/objects/machines.ts';
import { noteOf, openingOf } from '../opening.ts';
import type { Gauge, Meter, Shot, TrialRecord, View } from '../view.ts';
import { aftermathSteps } from './aftermath.ts';
import { arrivalSteps } from './arrival-steps.ts';
import { podChangesOf } from './changes.ts';
import { clockSteps } from './clock-steps.ts';
import { flowsOf, trialEvidenceOf } from './flows.ts';
import { diskSteps, runtimeSteps, silenceOf, silenceSteps } from './outage-steps.ts';
import { recoverySteps, slowSteps } from './recovery-steps.ts';
import { type Site, trialKindOf } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Stage, type Step } from './stage.ts';
import type { Named } from './texts.ts';
import { isSlowing, networkSteps, podSteps, recordsOf, rulesSteps } from './traffic-steps.ts';

const USUAL_IN_US = 30 * SECOND_IN_US;

function reactionsOf(site: Site): readonly Step[] {
  const { subject, fault, isRepair, role, lostNode } = site;
  if (subject !== 'node') return { network: networkSteps, rules: rulesSteps, pod: podSteps }[subject](site);
  if (fault.kind === 'clock-skew') return clockSteps(site);
  if (isRepair) return arrivalSteps(site);
  if (fault.kind === 'restart') return recoverySteps(site);
  if (fault.kind === 'disk-full') return diskSteps(site);
  if (isSlowing(site)) return slowSteps(site);
  const steps = lostNode === undefined && role === 'runtime' ? runtimeSteps(site) : silenceSteps(site);
  return [...steps, ...aftermathSteps(site, (steps.at(-1) as Step).atUs)];
}

/** The second line says what the first picture shows. Faults of machines and links have their own. */
function openingWhyOf({ subject, role, fault, isRepair, link }: Site): Named<'why'> | undefined {
  if (subject === 'network') return 'network-opening';
  if (!isRepair && (fault.kind === 'clock-skew' || fault.kind === 'disk-full')) return fault.kind;
  if (isRepair) return subject === 'pod' ? 'pod-repair' : undefined;
  if (link || !('part' in fault)) return undefined;
  if (fault.kind === 'slow') return 'slow-opening';
  if (subject === 'node') return role === 'runtime' ? 'runtime-opening' : 'kubelet-opening';
  return `${subject}-opening`;
}

/** The effect of a slow link once it has been measured, or else the fault's own amount. */
function meterOf(site: Site, us: number): Meter | undefined {
  const { trace, fault, action } = site;
  if (!isSlowing(site)) return undefined;
  const script = new Script(site);
  const evidence = observed(action);
  if (fault.kind === 'slow')
    return {
      title: script.label('work'),
      usual: [1, '1×'],
      now: [fault.factor, `${fault.factor}×`],
      evidence,
    };
  const timeOf = (after: number) => [after, script.label('time', { after })] as const;
  const tripsOf = (fromUs: number, toUs: number) =>
    renewalsOf(trace, fromUs, toUs).filter(({ request }) => isOnLink(fault, request.from, request.to));
  const latency = compareTrips(tripsOf(action.atUs - USUAL_IN_US, action.atUs), tripsOf(action.atUs, us));
  if (latency && latency.now.value > latency.usual.value) {
    const { usual, now } = latency;
    return {
      title: script.label('round-trip'),
      usual: timeOf(usual.value),
      now: timeOf(now.value),
      evidence: latency.evidence,
    };
  }
  return fault.kind === 'delay'
    ? { title: script.label('delay'), usual: [0, '0'], now: timeOf(fault.delayInUs), evidence }
    : undefined;
}

function gaugeOf({ fault, isRepair }: Site, meter: Meter | undefined): Gauge | undefined {
  if (fault.kind === 'clock-skew') return 'clocks';
  if (isRepair) return undefined;
  if (fault.kind === 'disk-full') return 'disk';
  return fault.kind === 'loss' ? 'messages' : meter && 'latency';
}

function trialRecordOf(site: Site, us: number): TrialRecord {
  const script = new Script(site);
  return {
    id: 'record:trial',
    kind: script.label('trial', { kind: trialKindOf(site) }),
    note: script.note('stored', 'good'),
    evidence: trialEvidenceOf(site, us),
  };
}

/** The app of a node that is lost, returns or joins. */
function followedAppOf({ trace, action, subject, isRepair, lostNode, pods, waiting }: Site): App | undefined {
  if (lostNode !== undefined) return biggestAppOf(pods);
  if (subject !== 'node' || !isRepair) return undefined;
  return biggestAppOf([...pods, ...waiting]) ?? mainAppOf(trace, action.atUs - 1);
}

function viewOf(site: Site, stage: Stage, us: number, mark: Note | undefined): View {
  const { fault, link, agent, node, pods, trace } = site;
  const {
    calls: _calls,
    predictions: _predictions,
    trial,
    mark: own = mark,
    records,
    finding,
    report,
    scheduler,
    podNote,
    ...rest
  } = stage;
  // A name stands for the Pod that had it when the fault began, unless the step is about a later one.
  const uids = new Map([
    ...[...site.waiting, ...pods].map(({ key, object }) => [key, object.metadata.uid] as const),
    ...(stage.uids ?? []),
  ]);
  const meter = meterOf(site, us);
  const marked = 'part' in fault ? fault.part : nodeKeyOf(node);
  const notes = (...entries: readonly (readonly [string, Note | undefined | false])[]) =>
    new Map(entries.flatMap(([key, note]) => (note ? [[key, note] as const] : [])));
  return {
    ...rest,
    uids,
    app: followedAppOf(site),
    flows: flowsOf(site, { ...stage, uids }, us),
    records: [...records, ...(trial ? [trialRecordOf(site, us)] : [])],
    ...(trial && { trial: { ...trial, evidence: trialEvidenceOf(site, us) } }),
    marks: notes([marked, !link && own], [pods[0]?.key ?? '', podNote]),
    linkNote: link && own,
    duties: notes(
      [agent, finding],
      [site.engine, report],
      [new Health(trace, us).leaderOf('scheduler'), scheduler],
    ),
    gauge: gaugeOf(site, meter),
    ...(meter && { meters: [meter] }),
  };
}

/** Only the first nodes are drawn. */
export function withTakersFirst(site: Site): Site {
  const takers = podChangesOf(site).replaced.flatMap(({ after }) => after?.spec.nodeName ?? []);
  return site.subject === 'node' ? { ...site, peers: [...new Set([...takers, ...site.peers])] } : site;
}

export function nodeShots(site: Site): readonly Shot[] {
  const { action, isRepair, fault, t } = site;
  const { what, why, chapter } = openingOf(site, t);
  const own = openingWhyOf(site);
  const mark = noteOf(site, t);
  const steps: readonly Step[] = [
    {
      atUs: action.atUs,
      chapter,
      what,
      why: own ? citedText(`replay.node.${own}.why`) : why,
      stage: {
        records: [...recordsOf(site), ...(machineChangeOf(action) ? keysOf(site.waiting) : [])],
        ...(site.lostNode !== undefined && silenceOf(site, action.atUs)),
      },
    },
    ...reactionsOf(site),
  ];
  return steps.map(({ stage, verdict, ...step }, i) => {
    // Any other fault is active, and shows by itself.
    const isMarked = step.atUs === action.atUs && (isRepair ? i === 0 : fault.kind === 'restart');
    const kept = isMarked || (site.link && !isRepair) ? mark : undefined;
    const view = viewOf(site, stage, step.atUs, kept);
    const picture = verdict && i === steps.length - 1 ? { ...view, verdict } : view;
    return { ...step, picture };
  });
}
