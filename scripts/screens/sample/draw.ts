/** Draws commands from courses at random. What a command does when it runs has no influence. */
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { type Course, type CourseCommand, invocationsOf } from './course.ts';

const SIZE = 40;
const GETS_MAX = 8;

const isGet = ({ text }: CourseCommand): boolean =>
  text.startsWith('kubectl') && /^get\b/.test(invocationsOf(text)[0] ?? '');

/** The courses take turns, and no line is drawn twice. Small courses may give fewer than their share. */
export function drawCommands(courses: readonly Course[], seed: number): readonly CourseCommand[] {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'sample')), 0);
  const drawn: CourseCommand[] = [];
  for (let turn = 0; turn < SIZE; turn += 1) {
    const allowsGet = drawn.filter(isGet).length < GETS_MAX;
    const left = (courses[turn % courses.length]?.commands ?? []).filter(
      (command) => (allowsGet || !isGet(command)) && !drawn.some(({ text }) => text === command.text),
    );
    if (left.length > 0) drawn.push(random.pick(left));
  }
  return drawn;
}
