import { assert, expect, test } from 'vitest';
import { fieldAtPath } from '../../src/lessons/format/pattern.ts';
import { frameProblems } from '../../src/ui/diagram/testing/frame-problems.ts';
import { runDialValue } from '../../src/ui/learn/dial/run-dial-value.ts';
import { localEngine } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { parseSubjects } from '../../src/ui/lesson-state/parse-subjects.ts';
import { type Run, stillFrameOf } from '../../src/ui/pictures/cluster/still-frame.ts';
import { clientsAt } from '../../src/ui/trace/traffic/responses.ts';
import { outlineOf } from './picture-text.ts';
import { expectPin, PINNED, pinOf } from './pin-file.ts';
import { sceneDials } from './pin-names.ts';

const outcomesOf = ({ trace, us }: Run): readonly string[] =>
  clientsAt(trace, us)?.answers.map(({ code }) => code) ?? [];

/** Further claims about a dial's runs with its first and its last value. */
const CLAIMS: Readonly<Record<string, (first: Run, last: Run) => void>> = {
  // The shortest preStop sleep loses some requests, and the longest loses none.
  'dials/rolling-update-loses-requests'(first, last) {
    expect(outcomesOf(first)).toEqual(expect.arrayContaining(['200', expect.stringMatching(/^E/)]));
    expect(outcomesOf(last)).toEqual(['200']);
  },
};

const DIALS = sceneDials();

test.each(DIALS)('%s draws another picture at each end, as in its pin', async (name, dial, world) => {
  const endAt = async (value = '') => {
    const run = await runDialValue(localEngine(), dial, world, value);
    return {
      value,
      run,
      frame: stillFrameOf(run, parseSubjects(dial.subjects, false), PINNED.area, PINNED.t),
    };
  };
  const [first, last] = [await endAt(dial.values[0]), await endAt(dial.values.at(-1))];
  const ends = [first, last];
  expectPin(
    name,
    pinOf(ends.map(({ value, frame }) => ({ title: value, notes: [], outline: outlineOf(frame) }))),
  );
  expect(ends.flatMap(({ frame }) => frameProblems(frame, PINNED.area))).toEqual([]);
  expect(first.frame).not.toEqual(last.frame);
  CLAIMS[name]?.(first.run, last.run);
});

test('each larger maxSkew lets more Pods run, as its dial says', async () => {
  const found = DIALS.find(([name]) => name === 'dials/affinity-and-topology-spread');
  assert(found);
  const [, dial, world] = found;
  const running: number[] = [];
  for (const value of dial.values) {
    const { trace, us } = await runDialValue(localEngine(), dial, world, value);
    const phases = trace
      .objectsAt(us, 'pods/default/')
      .map(({ object }) => fieldAtPath(object, 'status.phase'));
    running.push(phases.filter((phase) => phase === 'Running').length);
  }
  expect(running).toEqual([3, 4, 5, 6]);
});

test('each further claim is about a dial that exists', () => {
  expect(DIALS.map(([name]) => name)).toEqual(expect.arrayContaining(Object.keys(CLAIMS)));
});
