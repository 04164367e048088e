/** Chooses whose history the strip shows, and fits an axis to it. */
import { SHAPE_IDS } from '../../narration/direction.ts';
import { jobHistory } from './job-history.ts';
import { nodeHistory } from './node-history.ts';
import { podHistory } from './pod-history.ts';
import { type History, type Reading, SECOND_IN_US, type TimeStrip } from './strip.ts';

const READERS = [
  ['nodes/', nodeHistory],
  ['pods/', podHistory],
  ['jobs.batch/', jobHistory],
] as const;

const STEPS_IN_SECONDS = [5, 10, 30, 60, 120, 300, 600, 1800, 3600];
const GRIDLINES_MAX = 10;

const historyOf = (reading: Reading, key: string): History | undefined =>
  READERS.find(([prefix]) => key.startsWith(prefix))?.[1](reading, key);

/** The axis reaches a little beyond `lastUs`. */
export function fittedStrip(history: History, subject: string, nowUs: number, lastUs: number): TimeStrip {
  const { startUs, zeroUs, lanes } = history;
  // The rest is room for the last label.
  const lengthInUs = Math.max(20 * SECOND_IN_US, (lastUs - startUs) * 1.15);
  const stepInUs =
    (STEPS_IN_SECONDS.find((seconds) => seconds * SECOND_IN_US * GRIDLINES_MAX >= lengthInUs) ??
      Math.ceil(lengthInUs / SECOND_IN_US / GRIDLINES_MAX / 3600) * 3600) * SECOND_IN_US;
  const label = lanes.map(({ name, spans, ticks }) =>
    [
      name,
      ...spans.flatMap(({ texts }) => texts.slice(0, 1)),
      ...ticks.flatMap(({ text }) => text ?? []),
    ].join(', '),
  );
  return {
    ...history,
    subject,
    label: label.join('; '),
    stepInUs,
    nowUs,
    endUs: zeroUs + Math.ceil((startUs + lengthInUs - zeroUs) / stepInUs) * stepInUs,
  };
}

/** The axis reaches to `untilUs` and to the last deadline, so that it rests while a wait fills. */
export function timeStripOf(reading: Reading, key: string, untilUs = reading.us): TimeStrip | undefined {
  const history = historyOf(reading, key);
  if (history === undefined) return undefined;
  const later = untilUs > reading.us ? historyOf({ ...reading, us: untilUs }, key) : history;
  const lastUs = Math.max(
    reading.us,
    untilUs,
    ...(later?.lanes ?? []).flatMap(({ spans }) => spans.map(({ toUs }) => toUs)),
  );
  return fittedStrip(history, SHAPE_IDS.timeStrip(key), reading.us, lastUs);
}
