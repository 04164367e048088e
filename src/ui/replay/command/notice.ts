import type { LogEvent } from '../../../protocol/trace.ts';

/** The shell's `[1] 4711`. Its errors never have this form. */
const JOB_NUMBER = /^\[\d+\] \d+$/;

/** A program that fails may print these before its error. A notice is whole lines, so it ends its event. */
export const isNotice = ({ text, programs }: LogEvent): boolean =>
  programs?.pieces.at(-1)?.isNotice === true || JOB_NUMBER.test(text);
