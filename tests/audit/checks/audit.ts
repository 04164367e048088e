/** Checks the held frames of a story against the record of its run. */
import { isInferred } from '../../../src/protocol/evidence.ts';
import { checkCaptions } from './captions.ts';
import { checkCitations } from './citations.ts';
import { checkCounts } from './counts.ts';
import { checkEnds, endOf } from './ends.ts';
import { EXEMPTIONS } from './exemptions.ts';
import { History } from './history.ts';
import { checkInferences } from './inferences.ts';
import { CHECK_NAMES, type CheckName, type HeldFrame, type Problem, type RunRecord } from './input.ts';
import { checkOrder, checkSequence } from './order.ts';
import { Picture } from './picture.ts';
import { checkUids } from './uids.ts';
import { checkValues } from './values.ts';
import { checkVerbs } from './verbs.ts';

const CHECKS: Readonly<
  Record<CheckName, (picture: Picture, earlier: readonly Picture[]) => readonly Problem[]>
> = {
  citations: checkCitations,
  ends: checkEnds,
  verbs: checkVerbs,
  order: (picture, earlier) => [
    ...checkOrder(picture),
    ...(picture.frame.action ? checkSequence(picture, earlier) : []),
  ],
  values: checkValues,
  counts: checkCounts,
  uids: checkUids,
  captions: checkCaptions,
  inferred: checkInferences,
};

export interface Finding {
  readonly check: CheckName;
  /** From 1. */
  readonly step: number;
  /** The key of the step's caption. */
  readonly caption: string;
  /** Of the item or the wire. */
  readonly id: string;
  readonly message: string;
}

export interface Report {
  readonly findings: readonly Finding[];
  readonly steps: number;
  readonly exempted: number;
  readonly arrows: number;
  readonly inferredArrows: number;
  /** The arrows with an end that the audit can name, and so check. */
  readonly namedArrows: number;
}

const isExempt = ({ check, caption, id }: Finding): boolean =>
  EXEMPTIONS.some((one) => one.check === check && one.pattern.test(`${caption} ${id}`));

export function audit(record: RunRecord, frames: readonly HeldFrame[]): Report {
  const history = new History(record);
  const pictures = frames.map((frame) => new Picture(frame, history));
  const all = pictures.flatMap((picture, i) =>
    CHECK_NAMES.flatMap((check) =>
      CHECKS[check](picture, pictures.slice(0, i)).map(([id, message]): Finding => {
        const caption = picture.frame.captions[0]?.code ?? '';
        return { check, step: i + 1, caption, id, message };
      }),
    ),
  );
  const findings = all.filter((finding) => !isExempt(finding));
  const arrows = pictures.flatMap((picture) =>
    picture.frame.wires
      .filter(({ evidence, isHeadless }) => evidence && !isHeadless)
      .map((wire) => ({ wire, picture })),
  );
  return {
    findings,
    steps: frames.length,
    exempted: all.length - findings.length,
    arrows: arrows.length,
    inferredArrows: arrows.filter(({ wire }) => isInferred(wire.evidence)).length,
    namedArrows: arrows.filter(({ wire, picture }) => endOf(wire, 0, picture) ?? endOf(wire, -1, picture))
      .length,
  };
}
