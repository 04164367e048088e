/** The story of a fault on a worker node or the Pod network. Its last step carries the verdict. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { Incident } from '../fault/incident.ts';
import { noteOf, openingOf } from '../fault/opening.ts';
import { podChangesOf } from './changes.ts';
import { clockSteps } from './clock-steps.ts';
import { diskSteps, runtimeSteps, silenceSteps } from './outage-steps.ts';
import { stageDrawing } from './picture.ts';
import { recoverySteps, slowSteps } from './recovery-steps.ts';
import { type Site, siteOf } from './site.ts';
import { type Meter, Script, type Step } from './stage.ts';
import { type Named, textOf } from './texts.ts';
import { isSlowing, networkSteps, podSteps, recordsOf, rulesSteps, slowMeterOf } from './traffic-steps.ts';

const MOTION_IN_SECONDS = 3;
const USUAL_IN_US = 30 * SECOND_IN_US;

function reactionsOf(site: Site): readonly Step[] {
  const { subject, fault, isRepair, role, lostNode } = site;
  if (subject !== 'node') return { network: networkSteps, rules: rulesSteps, pod: podSteps }[subject](site);
  if (fault.kind === 'clock-skew') return clockSteps(site);
  if (isRepair || fault.kind === 'restart') return recoverySteps(site);
  if (fault.kind === 'disk-full') return diskSteps(site);
  if (isSlowing(site)) return slowSteps(site);
  return lostNode === undefined && role === 'runtime' ? runtimeSteps(site) : silenceSteps(site);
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

/** The mean round trip of the Lease renewals on the faulty link. */
function roundTripOf({ trace, fault }: Site, fromUs: number, toUs: number): number {
  const times = trace
    .eventsBetween(fromUs, toUs)
    .filter((event) => event.kind === 'hop')
    .filter(
      ({ verb, label, from, to }) =>
        verb === 'PUT' && label.includes('/leases/') && isOnLink(fault, from, to),
    )
    .map(({ id, atUs }) => (trace.answerOf(id)?.dueAtUs ?? atUs) - atUs)
    .filter((time) => time > 0);
  return Math.round(times.reduce((sum, time) => sum + time, 0) / times.length);
}

/** The measured effect of a slow link, or else the fault's own amount. */
function meterOf(site: Site): Meter | undefined {
  const { fault, action, endUs } = site;
  if (!isSlowing(site)) return undefined;
  const script = new Script(site);
  const timeOf = (after: number) => [after, script.label('time', { after })] as const;
  if (fault.kind === 'slow') return slowMeterOf(script, fault.factor);
  const [usual, now] = [
    roundTripOf(site, action.atUs - USUAL_IN_US, action.atUs),
    roundTripOf(site, action.atUs, endUs),
  ];
  if (now > usual) return { title: script.label('round-trip'), usual: timeOf(usual), now: timeOf(now) };
  return fault.kind === 'delay'
    ? { title: script.label('delay'), usual: [0, '0'], now: timeOf(fault.delayInUs) }
    : undefined;
}

/** The runtime's trail ends at the last of the three Pods that are drawn. */
function withVictimOverRuntime(site: Site): Site {
  const [first] = podChangesOf(site).evicted;
  const victim = site.pods.find(({ key }) => key === first?.key);
  return victim ? { ...site, pods: site.pods.filter((pod) => pod !== victim).toSpliced(2, 0, victim) } : site;
}

/** Only the first nodes are drawn, and the replacements' trail ends at the first. */
function withTakersFirst(site: Site): Site {
  const takers = podChangesOf(site).replaced.flatMap(({ after }) => after?.spec.nodeName ?? []);
  return site.subject === 'node' ? { ...site, peers: [...new Set([...takers, ...site.peers])] } : site;
}

/** Undefined for the faults that the picture of the whole cluster shows. */
export function nodeFaultStory(incident: Incident, t: Translate): readonly ReplayStep[] | undefined {
  const found = siteOf(incident, t);
  if (found === undefined) return undefined;
  const site = withTakersFirst(withVictimOverRuntime(found));
  const { action, isRepair, fault } = site;
  const [{ what, why, chapter }, own, mark] = [openingOf(site, t), openingWhyOf(site), noteOf(site, t)];
  const stage = { records: recordsOf(site), mark };
  const steps: readonly Step[] = [
    { atUs: action.atUs, chapter, what, why: own ? textOf(own, 'why', {}) : why, stage },
    ...reactionsOf(site),
  ];
  const [meter, isLasting] = [meterOf(site), !isRepair && (fault.kind === 'slow' || 'machine' in fault)];
  let standUs = action.atUs - 1;
  return steps.map((step, i): DrawnStep => {
    const verdict = i === steps.length - 1 ? step.verdict : undefined;
    // A restart is never active, so its mark would be missing from a picture of the same instant.
    const kept = isLasting || (step.atUs === action.atUs && !isRepair) ? mark : undefined;
    standUs = Math.max(step.atUs, standUs + 1 + MOTION_IN_US);
    return {
      kind: 'replay',
      what: step.what,
      why: step.why,
      atUs: standUs - MOTION_IN_US,
      standUs,
      event: 0,
      lights: [],
      subject: '',
      subjects: [],
      title: { code: `replay.fault.${step.chapter}.chapter` },
      root: action.id,
      motionInSeconds: MOTION_IN_SECONDS,
      draw: stageDrawing(site, { mark: kept, meter, ...step.stage, ...(verdict && { verdict }) }, step.atUs),
      ...(i < steps.length - 1
        ? { chapter: 'control' }
        : { chapter: 'end', ending: verdict?.tone === 'good' ? 'done' : 'waits', concerns: [] }),
    };
  });
}
