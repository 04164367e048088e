import { isReady } from '../../../../kube/ready-condition.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import type { Beat } from '../../beat.ts';
import { objectName } from '../../caption-words.ts';
import { storyOf } from '../../story.ts';
import type { TraceWindow } from '../../trace-window.ts';
import { numberAt } from '../fields.ts';
import { actionOf, openPlay } from './play.ts';
import { FILES } from './random-lines.ts';

type Claim = (trace: TraceWindow, beat: Beat) => boolean;

/** The object that a sentence names, when it is said. */
function namedIn(trace: TraceWindow, { what, atUs }: Beat): unknown {
  return trace.objectsAt(atUs).find(({ key }) => objectName(key) === what.params?.['object'])?.object;
}

const isThere: Claim = (trace, beat) => namedIn(trace, beat) !== undefined;
const isGone: Claim = (trace, { subject, atUs }) => trace.objectAt(subject, atUs) === undefined;
const isJustWritten: Claim = (trace, { subject, atUs }) =>
  trace.objectHistory(subject).some((version) => version.atUs <= atUs && version.atUs > atUs - 50_000);

const wants: Claim = (trace, beat) => {
  const object = namedIn(trace, beat);
  const replicas = numberAt(object, 'spec', 'replicas') || numberAt(object, 'spec', 'parallelism');
  return replicas === beat.what.params?.['wanted'] && replicas !== beat.what.params['have'];
};

const hasAll: Claim = (trace, beat) => {
  const object = namedIn(trace, beat);
  const ready = numberAt(object, 'status', 'readyReplicas') || numberAt(object, 'status', 'numberReady');
  return ready === beat.what.params?.['n'];
};

/** What has to be so when a sentence is said, by its name. */
const CLAIMS: Readonly<Record<string, Claim>> = {
  stored: isJustWritten,
  kept: isJustWritten,
  changed: isJustWritten,
  marked: isThere,
  removed: isGone,
  'make-pod': wants,
  'drop-pod': wants,
  'replace-pod': wants,
  'collect-pod': isGone,
  'end-pod': (trace, beat) => isReady(namedIn(trace, beat) as Pod | undefined),
  'end-workload': hasAll,
  'end-replaced': hasAll,
  'end-stored': isThere,
  'end-unmoved': isThere,
  'end-gone': isGone,
  'end-deleted': isGone,
  'end-collected': isGone,
  // There is always a better reason.
  'wait-long': () => false,
  'wait-answer': () => false,
};

/** Long enough for what comes by a controller's own clock. */
const AFTERMATH_IN_US = 80_000_000;

/** The sentences of some lines that are false or have a gap, and the last one if it is no end. */
export function faultsOfStory(lines: readonly string[], seed: number): readonly string[] {
  const play = openPlay(seed);
  const t = translatorFor('en');
  for (const line of lines) play.tell(actionOf(line, play.roster, FILES), 1);
  play.runTo(play.trace.frontierUs + AFTERMATH_IN_US);
  const beats = storyOf(play.trace, 1);
  return beats.flatMap((beat, i) => {
    const sentence = `${t.say(beat.what)} ${t.say(beat.why)}`;
    const place = `at ${(beat.atUs / 1_000_000).toFixed(1)} s: ${sentence}`;
    const claim = CLAIMS[beat.what.code.split('.')[2] ?? ''];
    if (/^ | [ .,]|[{}]|captions\./.test(sentence)) return [`a gap ${place}`];
    if (claim?.(play.trace, beat) === false) return [`false ${place}`];
    return i === beats.length - 1 && beat.ending === undefined ? [`no end ${place}`] : [];
  });
}
