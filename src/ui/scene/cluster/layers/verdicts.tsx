/** While the scheduler decides, each node has a note with its verdict or score. */
import { useMemo } from 'react';
import type { Pod } from '../../../../kube/types/pod.ts';
import { ease } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { rejectionOf } from '../../model/rejection.ts';
import { Box, Fade, Glyph, Label } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Tag } from '../../shapes/record.tsx';
import type { Story } from '../input/use-story.ts';
import type { Places } from '../model/anchors.ts';
import { type Detail, isFar } from '../model/detail.ts';
import { decisionOf } from '../model/step-decision.ts';
import { unfoldedIn } from '../model/story-frame.ts';
import { VERDICTS } from '../model/subjects.ts';
import { cardOfNode } from '../model/topology.ts';

interface NoteProps {
  readonly box: Rect;
  readonly size: number;
}

function Verdict({ box, size, reason }: NoteProps & { readonly reason: string | undefined }) {
  const t = useText();
  const { y } = centreOf(box);
  return (
    <>
      <Glyph status={reason ? 'failed' : 'ready'} x={box.x + size} y={y} size={size} />
      <Label x={box.x + 1.8 * size} y={y} size={size} weight={600} fill={reason ? FAILED : 'var(--st-ready)'}>
        {fitText(reason ?? t('scene.fits'), box.width - 2 * size, size)}
      </Label>
    </>
  );
}

interface ScoreProps extends NoteProps {
  readonly total: number;
  /** Of the highest total. */
  readonly share: number;
  readonly colour: string;
  /** Where its tag is, if it has won a random tie-break. */
  readonly tieY: number | undefined;
  readonly hasLabel: boolean;
}

function Score({ box, size, total, share, colour, tieY, hasLabel }: ScoreProps) {
  const { y } = centreOf(box);
  const t = useText();
  const label = t('clusterScene.score');
  const left = hasLabel ? textWidth(label, size * 0.85) + size : size / 2;
  const width = (box.width - left - 2.7 * size) * share;
  return (
    <>
      {hasLabel && (
        <Label x={box.x + size / 2} y={y} size={size * 0.85} fill={colour}>
          {label}
        </Label>
      )}
      <Box box={rect(box.x + left, y - size * 0.4, width, size * 0.8)} radius={4} fill={colour} />
      <Label x={rightOf(box) - size / 2} y={y} size={size} weight={700} anchor="end" fill={colour} isMono>
        {total}
      </Label>
      {tieY !== undefined && (
        <Tag
          at={point(rightOf(box) - textWidth(t('scene.tie'), size) * 0.55, tieY)}
          text={t('scene.tie')}
          colour={colour}
          scale={size / 23}
          widthMax={400}
        />
      )}
    </>
  );
}

function notePlaceOf(card: Rect, size: number, detail: Detail, isLow: boolean) {
  const [width, height] = [Math.min(card.width - 12, size * 14), size * 1.8];
  const box = rect(
    rightOf(card) - width - 6,
    isLow ? bottomOf(card) - 6 - height : card.y + 6,
    width,
    height,
  );
  return { box, tieY: isLow ? box.y - size : bottomOf(box) + size * (isFar(detail) ? 0.75 : 3.6) };
}

export function Verdicts({
  story,
  places: { layout, detail },
}: {
  readonly story: Story;
  readonly places: Places;
}) {
  const t = useText();
  const { trace } = useSession();
  const step = useAtPlayhead(() => (story()?.current.area ? undefined : story()?.current.step));
  const made = useMemo(() => step && decisionOf(trace, step), [trace, step]);
  const progress = useAtPlayhead(() => (made ? (story()?.progress ?? 0) : 0));
  const pod =
    made &&
    (trace.objectAt(`pods/${made.decision.pod}`, made.decision.startedAtUs)?.object as Pod | undefined);
  // The step's facts about the nodes have the usual place.
  const isLow = useAtPlayhead(() => unfoldedIn(story()).facts.length > 0);
  if (!made || !pod) return null;
  const { decision, stage } = made;
  const fadesIn = stage === 'filter' || step?.position !== undefined;
  const best = Math.max(...decision.nodes.map(({ total }) => total));
  const size = Math.max(detail.nameSize ? 21 : 20, detail.textSize * 1.2);
  return decision.nodes.map((node, i) => {
    const card = layout.cards.get(cardOfNode(node.name));
    if (card === undefined) return null;
    const { box, tieY } = notePlaceOf(card, size, detail, isLow);
    const reason = rejectionOf(t, node, pod)?.title;
    const delay = 0.3 + (0.4 * i) / decision.nodes.length;
    const shown = ease(progress, delay, delay + 0.3);
    const isChosen = stage === 'choice' && node.name === decision.chosen;
    // With a single feasible node, the scheduler skips scoring.
    const isScored = stage !== 'filter' && reason === undefined && node.scores.length > 0;
    return (
      <Fade key={node.name} opacity={fadesIn ? shown : 1}>
        <g data-verdict={node.name} data-subject={VERDICTS}>
          <Box
            box={box}
            fill="var(--bg)"
            stroke={isChosen ? 'var(--now)' : 'var(--line3)'}
            strokeWidth={1.5}
            strokeDasharray={isChosen ? undefined : '5 5'}
          />
          {isScored ? (
            <Score
              {...{ box, size }}
              total={node.total}
              tieY={isChosen && decision.tied.length > 1 ? tieY : undefined}
              hasLabel={!isFar(detail)}
              share={(node.total / best) * (stage === 'score' ? shown : 1)}
              colour={isChosen ? 'var(--now)' : stage === 'choice' ? 'var(--t3)' : 'var(--t2)'}
            />
          ) : (
            <Verdict {...{ box, size, reason }} />
          )}
        </g>
      </Fade>
    );
  });
}
