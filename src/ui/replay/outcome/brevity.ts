/** An Outcome has to fit on a slide. It leaves out what its steps have shown, until it has few enough words. */
import { rect } from '../../diagram/geometry.ts';
import { LARGE, MEDIUM, SMALL } from '../../shapes/basics.ts';
import { Sketch } from '../../shapes/sketch.ts';
import { wordCountOf } from '../../shapes/word-count.ts';
import { drawAcross } from './across.ts';
import type { CuedField, Entry } from './entry.ts';
import type { Stage } from './path.ts';
import type { Outcome } from './pieces.ts';
import { isPod, isSame, uidOf } from './result.ts';
import { isTroubled } from './slots.ts';

/** About 60. The plainest Deployment has a few more, and reads better with all of them. */
const WORDS_MAX = 63;
/** The words are counted here, so that every canvas and every figure leaves out the same. */
const SLIDE = rect(0, 0, 1268, 502);

type Omission = (outcome: Outcome) => Outcome;

const ofEntries =
  (change: (entry: Entry, outcome: Outcome) => Entry): Omission =>
  (outcome) => ({
    ...outcome,
    slots: outcome.slots.map((slot) => ({
      ...slot,
      entries: slot.entries.map((entry) => change(entry, outcome)),
    })),
  });

const isOwn = (entry: Entry, { writes }: Outcome): boolean =>
  writes.some((write) => write.isOwn && uidOf(write) === uidOf(entry));

const isBlamed = (entry: Entry, { verdict: { trouble, culprit } }: Outcome): boolean =>
  isTroubled(entry) || isSame(entry, trouble) || isSame(entry, culprit);

const isTelling = ({ look, tone, isPinned }: CuedField): boolean =>
  look === 'stamp' || tone !== undefined || isPinned === true;

/** The command's own records keep what the user has typed. */
const routineFields = ofEntries((entry, outcome) =>
  isOwn(entry, outcome) || isBlamed(entry, outcome)
    ? entry
    : {
        ...entry,
        wasTerminating: false,
        fields: entry.fields.filter((field, i) => isTelling(field) || i < 1 + Number(isPod(entry))),
      },
);

const otherControllers: Omission = (outcome) => ({
  ...outcome,
  path: { ...outcome.path, others: undefined },
});

const output: Omission = (outcome) =>
  outcome.verdict.refusal ? outcome : { ...outcome, command: undefined };

/** The nodes have the same names. */
const podNames = ofEntries((entry, outcome) =>
  isPod(entry) && !isOwn(entry, outcome) && !isBlamed(entry, outcome)
    ? { ...entry, isNameless: true }
    : entry,
);

const quiet = (stage: Stage): Stage => (stage.isStop ? stage : { ...stage, note: '', notes: [] });

/** The caption has the same sentences. */
const notes: Omission = (outcome) => ({
  ...outcome,
  path: { ...outcome.path, stages: outcome.path.stages.map(quiet) },
});

const furtherFacts: Omission = (outcome) => {
  const { verdict } = outcome;
  return verdict.kind === 'succeeded'
    ? { ...outcome, verdict: { ...verdict, message: verdict.caveat ?? '' } }
    : outcome;
};

const dependentNames = ofEntries((entry, outcome) =>
  isOwn(entry, outcome) || isBlamed(entry, outcome) || entry.kind !== undefined
    ? entry
    : { ...entry, isNameless: true },
);

const namesOnNodes: Omission = (outcome) => ({ ...outcome, hasNamelessPods: true });

/** From the least to the most missed. A problem, its cause and what the user has typed always stay. */
const OMISSIONS: readonly Omission[] = [
  routineFields,
  otherControllers,
  output,
  furtherFacts,
  podNames,
  notes,
  namesOnNodes,
  dependentNames,
];

function isBrief(outcome: Outcome): boolean {
  for (const scale of [LARGE, MEDIUM, SMALL]) {
    const sketch = new Sketch(SLIDE, scale, false);
    if (drawAcross(sketch, outcome)) return wordCountOf(sketch) <= WORDS_MAX;
  }
  return false;
}

/** Finds the first brief version of an Outcome. A layout is slow, and an omission adds no words, so it bisects. */
export class BriefOutcome {
  readonly #versions: Outcome[];
  #low = 0;
  #high = OMISSIONS.length;

  constructor(whole: Outcome) {
    this.#versions = [whole];
    for (const omit of OMISSIONS) this.#versions.push(omit(this.#versions.at(-1) as Outcome));
  }

  /** Tries one more version, unless the search is over. Returns whether it goes on. */
  tryNext(): boolean {
    if (this.#low === this.#high) return false;
    // Nearly half of all Outcomes leave out nothing.
    const index = this.#low === 0 ? 0 : (this.#low + this.#high) >> 1;
    if (isBrief(this.#versions[index] as Outcome)) this.#high = index;
    else this.#low = index + 1;
    return this.#low < this.#high;
  }

  result(): Outcome {
    while (this.#low < this.#high) this.tryNext();
    return this.#versions[this.#low] as Outcome;
  }
}
