/** Ends the replay of a failed fault test with a step that says what went wrong. */
import { memoizeByIdentity } from '../../../../../base/collections/memo.ts';
import type { FaultFailure, TestedFault } from '../../../../../protocol/addons/fault-test.ts';
import type { Session } from '../../../../session/session.ts';
import { type ControllerStep, controllerSteps } from './steps.ts';

interface Replay {
  readonly name: string;
  readonly place: string;
  readonly withVerdict: (steps: readonly ControllerStep[]) => readonly ControllerStep[];
}

const replays = new WeakMap<Session, Replay>();

/** Changes with the branch, and with any further action on it. */
const placeOf = ({ state: { branch, branches } }: Session): string =>
  `${branch} ${branches.find(({ id }) => id === branch)?.journal.length}`;

/** Call it on the failure's branch. After an extra object, the remaining reconciles are skipped. */
export function setVerdict(session: Session, name: string, fault: TestedFault, failure: FaultFailure): void {
  const { finding, faultLine, endUs, extraAtUs = endUs } = failure;
  const withVerdict = memoizeByIdentity((all: readonly ControllerStep[]): readonly ControllerStep[] => {
    const steps = all
      .filter(({ standUs }) => standUs < endUs)
      .map((step) => ({ ...step, ending: undefined }));
    const cut = steps.findIndex(
      ({ move, standUs }) => standUs >= extraAtUs && /done|backoff/.test(move.kind),
    );
    const last = steps.at(cut);
    if (last === undefined) return all;
    const verdict: ControllerStep = {
      kind: 'reconcile',
      move: { kind: 'verdict', evidence: last.move.evidence },
      atUs: last.standUs + 0.5,
      standUs: endUs,
      what: { ...finding, code: `faultTest.verdict.${finding.code}` },
      why: { code: `faultTest.${fault}.hit`, params: { line: faultLine } },
      event: 0,
      lights: last.lights,
      chapter: last.chapter,
      subject: '',
      motionInSeconds: last.motionInSeconds,
      ending: 'refused',
    };
    return [...steps.slice(0, steps.indexOf(last) + 1), verdict];
  });
  replays.set(session, { name, place: placeOf(session), withVerdict });
}

/** The controller's steps, as the player shows them. */
export function playedSteps(session: Session, name: string): readonly ControllerStep[] {
  const replay = replays.get(session);
  const steps = controllerSteps(session.trace, name);
  const isShown = replay?.name === name && replay.place === placeOf(session) && !session.state.isLive;
  return isShown ? replay.withVerdict(steps) : steps;
}
