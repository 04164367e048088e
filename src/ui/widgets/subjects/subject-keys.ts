/** Splits a step's subjects into wires and the things that must be drawn. */

export type SubjectWire = readonly [from: string, to: string];

export const subjectWires = (subjects: readonly string[]): readonly SubjectWire[] =>
  subjects.flatMap((subject) => {
    const [from = '', to] = subject.split('~');
    return to === undefined ? [] : [[from, to] as const];
  });

/** Every subject, with each wire replaced by its two ends. */
export const subjectEnds = (subjects: readonly string[]): readonly string[] => [
  ...new Set(subjects.flatMap((subject) => subject.split('~'))),
];
