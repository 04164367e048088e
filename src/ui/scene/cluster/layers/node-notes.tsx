/** What a lesson step adds to a node's header: a fact that the scheduler considers, or parts that are usually hidden. */
import type { Node } from '../../../../kube/types/node.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { type Rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObject } from '../../../session/hooks.ts';
import { Label } from '../../shapes/basics.tsx';
import { hiddenPartBoxesOf } from '../model/anchors.ts';
import { type NodeFact, nodeFactText } from '../model/node-fact.ts';
import type { StoredPod } from '../model/pod-groups.ts';
import { Chip, type Note } from './card.tsx';
import { PartTarget } from './target.tsx';

const FACT_SIZE = 21;

interface FactProps {
  readonly facts: readonly NodeFact[];
  /** The node's state, which has the same place. It is added if there is room. */
  readonly note: Note | undefined;
  readonly name: string;
  readonly box: Rect;
  readonly pods: readonly StoredPod[];
  readonly width: number;
}

export function Facts({ facts, note, name, box, pods, width }: FactProps) {
  const t = useText();
  const node = useObject(`nodes/${name}`)?.object as Node | undefined;
  const objects = pods.map(({ object }) => object);
  const texts = facts.map((fact) => (node ? nodeFactText(fact, node, objects, t) : '')).filter(Boolean);
  const full = [...texts, ...(note ? [note.text] : [])].join(' · ');
  // The note goes first, and then a taint's effect.
  const own = texts.join(' · ') || full;
  const text = [full, own].find((one) => textWidth(one, FACT_SIZE) <= width) ?? own.replace(/:\w+$/, '');
  return (
    text !== '' && (
      <g data-subject={facts.join(' ')}>
        <Label
          x={rightOf(box) - 16}
          y={box.y + 25}
          size={FACT_SIZE}
          weight={600}
          anchor="end"
          fill="var(--now)"
        >
          {fitText(text, width, FACT_SIZE)}
        </Label>
      </g>
    )
  );
}

interface HiddenPartsProps {
  readonly parts: readonly PartId[];
  readonly box: Rect;
  readonly isLarge: boolean;
}

export function HiddenParts({ parts, box, isLarge }: HiddenPartsProps) {
  return hiddenPartBoxesOf(box, parts).map(([part, chip]) => {
    const [name = part] = part.split('/');
    return (
      <PartTarget key={part} part={part} box={chip} label={part}>
        <Chip box={chip} kind={name} text={name} isLarge={isLarge} />
      </PartTarget>
    );
  });
}
