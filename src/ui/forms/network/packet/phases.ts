/** When a step plays each phase of its request. */
import { glide } from '../../../diagram/easing.ts';
import { isTranslated, type PacketStep, type Part } from './packet-step.ts';

const WEIGHTS = { send: 2, match: 3, choose: 2, follow: 1.5, rewrite: 2, track: 1, deliver: 6, arrive: 1 };
export type Phase = keyof typeof WEIGHTS;
export const PHASES = Object.keys(WEIGHTS) as readonly Phase[];

/** How far a phase has got, from 0 to 1. */
export type Clock = (phase: Phase) => number;

/** These parts show the same way, each up to its last phase. */
const LAST_PHASE: Partial<Record<Part, Phase>> = {
  send: 'send',
  dnat: 'track',
  route: 'arrive',
  drop: 'arrive',
};

const endOf = ({ part }: PacketStep): number => PHASES.indexOf(LAST_PHASE[part] ?? 'arrive');

function takesTime({ part, connection }: PacketStep, phase: Phase): boolean {
  const isRewritten = connection !== undefined && isTranslated(connection);
  if (part === 'dns') return phase !== 'choose' && phase !== 'track';
  if (phase === 'rewrite') return isRewritten || part === 'snat';
  if (phase !== 'choose' && phase !== 'follow' && phase !== 'track') return true;
  return isRewritten && part in LAST_PHASE && !connection.isTracked;
}

/** A step goes on from where the previous one left the same request. */
export function phasesAt(step: PacketStep, previous: PacketStep | undefined, progress: number): Clock {
  if (step.stream.length > 0) return () => 1;
  const goesOn =
    previous?.connection !== undefined &&
    previous.connection.first.id === step.connection?.first.id &&
    (previous.part === step.part || (previous.part in LAST_PHASE && step.part in LAST_PHASE));
  const [done, end] = [goesOn ? endOf(previous) : -1, endOf(step)];
  const timeAfter = (index: number) =>
    PHASES.slice(done + 1, index + 1).reduce(
      (sum, one) => sum + (takesTime(step, one) ? WEIGHTS[one] : 0),
      0,
    );
  const elapsed = progress * timeAfter(end);
  return (phase) => {
    const index = PHASES.indexOf(phase);
    if (index > end || index <= done) return Number(index <= end);
    return elapsed >= timeAfter(index) ? 1 : glide(elapsed, timeAfter(index - 1), timeAfter(index));
  };
}
