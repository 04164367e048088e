/** One log line as a slip of paper, which travels from its Pod to the search and gains fields on the way. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { ease, ramp } from '../../../diagram/easing.ts';
import { clamp, type Point, point, rect } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { fitText, monoWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { storyStepAt } from '../../../narration/story-step.ts';
import { Box, Fade, Glyph, Label, Place } from '../../../scene/shapes/basics.tsx';
import { FAILED } from '../../../scene/shapes/block.tsx';
import { Badge, Trail } from '../../../scene/shapes/component.tsx';
import { Paper } from '../../../scene/shapes/record.tsx';
import { useSession } from '../../../session/hooks.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import { Lit, usePlayedStep, XrayPicture } from '../../../xray/frame/picture.tsx';
import { delayOf, type LineProps } from './line-facts.tsx';
import { type Fields, STAGES } from './line-model.ts';
import { linePositionOf } from './line-position.ts';
import { Station } from './line-stations.tsx';
import css from './logs-xray.module.css';

const RAIL_Y = 204;
const ROW = 29;
const LETTERS_MAX = 37;
/** The time, stream and tag that the runtime writes before each line. */
const CRI_PREFIX = /^(\S+?)(\.\d+Z)?( \S+ [FP]) /;

const cut = (text: string, max: number) => (text.length > max ? `${text.slice(0, max - 1)}…` : text);

/** The narrow picture has two rows of three. */
const stopOf = (i: number, isNarrow: boolean): Point =>
  isNarrow && i > 2 ? point(160 * i - 400, RAIL_Y + 192) : point(80 + 160 * i, RAIL_Y);
const noteAt = (isNarrow: boolean): Point => (isNarrow ? point(240, 430) : point(725, 22));

function linkFrom(i: number, isNarrow: boolean) {
  const [from, to] = [stopOf(i, isNarrow), stopOf(i + 1, isNarrow)];
  const bends = [point(476, from.y), point(476, from.y + 26), point(2, from.y + 26), point(2, to.y)];
  return routeThrough([from, ...(from.y === to.y ? [] : bends), to]);
}

/** The rows below the message, each with the stage that adds it. Filebeat parses the runtime's prefix away. */
function rowsOf({ answer: { onNode, stored }, journey }: LineProps, position: number) {
  const shownAt = (stage: number) => ramp(position, stage - 0.45, stage);
  const rows = (stage: number, fields: Fields) =>
    fields.slice(0, 2).map(([name, value]) => ({ stage, text: `${name}: ${value}`, shown: shownAt(stage) }));
  const [, time, fraction, rest] = CRI_PREFIX.exec(onNode?.text ?? '') ?? [];
  const prefix = { stage: 1, text: `${time}${fraction ? '…' : ''}${rest}`, shown: shownAt(1) - shownAt(2) };
  return [
    ...(time ? [prefix] : []),
    ...rows(2, journey.filebeatFields),
    ...rows(3, journey.logstashFields),
    ...rows(4, stored ? [['_index', stored.index]] : []),
  ].filter(({ shown }) => shown > 0);
}

interface SlipProps extends LineProps {
  readonly position: number;
  readonly colour: string;
  readonly isNarrow: boolean;
  /** Outside lessons the position jumps with each answer, and a transition covers the way. */
  readonly isLive: boolean;
}

function Slip({ position, colour, isNarrow, isLive, ...props }: SlipProps) {
  const subjects = useSubjects();
  const isLit = (stage = '') => subjects.length === 0 || subjects.includes(stage);
  const message = cut(props.picked.line?.text ?? '', 26);
  const rows = rowsOf(props, position);
  const widths = rows.map(({ text, shown }) => monoWidth(cut(text, LETTERS_MAX), 20) * clamp(shown * 2));
  const width = Math.max(monoWidth(message, 26) + 16, ...widths) + 32;
  const yOf = (row: number) => 54 + rows.slice(0, row).reduce((sum, { shown }) => sum + shown * ROW, 0);
  const height = yOf(rows.length) + 2;
  const at = linkFrom(Math.floor(position), isNarrow).at(position % 1);
  const [x, y] = isNarrow ? [240, 448] : [clamp(at.x, width / 2 + 1, 959 - width / 2), 244];
  const isLost = props.journey.isLost;
  return (
    <g className={isLive ? css.gliding : undefined}>
      <g style={{ translate: `${at.x}px ${at.y}px` }}>
        {!isNarrow && <path d={`M0 0V${y - at.y}`} stroke={colour} strokeWidth={3} />}
        <circle r={8} fill={colour} />
      </g>
      <g style={{ translate: `${x}px ${y}px` }} data-slip>
        <Place at={point(0, height / 2)}>
          <Paper width={width} height={height} fold={18} colour={isLost ? FAILED : colour} isCopy={isLost} />
        </Place>
        <Label x={16 - width / 2} y={28} size={26} weight={700} isMono>
          {message}
        </Label>
        {rows.map(({ stage, text, shown }, i) => (
          <Fade key={text} opacity={ramp(shown, 0.6, 1) * (isLit(STAGES[stage]) ? 1 : 0.5)}>
            <Label x={16 - width / 2} y={yOf(i) + 8} size={20} isMono>
              {cut(text, LETTERS_MAX)}
            </Label>
          </Fade>
        ))}
      </g>
    </g>
  );
}

export function LinePicture(props: LineProps) {
  const t = useText();
  const { trace, storySteps } = useSession();
  const { picked, journey, answer } = props;
  const step = usePlayedStep();
  // In the step that deletes the Pod, that is the motion.
  const isDeleting = step && picked.isDeleted && trace.objectAt(picked.key, step.atUs) !== undefined;
  const deleted = isDeleting ? ease(step.progress, 0.2, 0.9) : Number(picked.isDeleted);
  const isContinued = step && storyStepAt(storySteps, Math.floor(step.atUs))?.isInside;
  const position = linePositionOf(journey, isDeleting ? { ...step, progress: 1 } : step, isContinued);
  const pod = trace.objectAt(picked.key, picked.line?.atUs ?? answer.atUs)?.object as KubeObject | undefined;
  const colour = pod ? appColoursOf(trace)(appOf(pod)) : 'var(--t2)';
  const delay = position === linePositionOf(journey) ? delayOf(t, props) : '';
  return (
    <XrayPicture label={t('logLine.view.line')}>
      {(isNarrow) => (
        <>
          <Box box={rect(0, 0, 480, 182)} radius={14} fill="var(--s2)" stroke="var(--line2)" />
          <Label x={14} y={22} size={20} weight={600} fill="var(--t3)">
            {picked.node}
          </Label>
          {STAGES.slice(0, -1).map((stage, i) => {
            const route = linkFrom(i, isNarrow);
            return (
              <g key={stage}>
                <path d={route.pathTo(1)} stroke="var(--line2)" strokeWidth={2} />
                <Trail route={route} share={position - i} colour={colour} hasHead={false} />
                {journey.blocked.includes(stage) && <Glyph status="failed" {...route.at(0.5)} size={28} />}
              </g>
            );
          })}
          {picked.line && <Slip {...props} {...{ position, colour, isNarrow }} isLive={step === undefined} />}
          {STAGES.map((stage, i) => {
            const stop = stopOf(i, isNarrow);
            const reached = picked.line ? ramp(position, i - 0.15, i) : 0;
            return (
              <g key={stage}>
                <Lit subject={stage}>
                  <Place at={point(stop.x, stop.y - RAIL_Y)}>
                    <Station {...props} {...{ stage, colour, deleted }} isReached={reached > 0.5} />
                  </Place>
                </Lit>
                {reached === 0 && <circle cx={stop.x} cy={stop.y} r={5} fill="var(--line3)" />}
                <Badge at={stop} number={i + 1} shown={reached} colour={colour} scale={1.25} />
              </g>
            );
          })}
          <Label {...noteAt(isNarrow)} size={20} anchor="middle" fill="var(--st-warning)">
            {fitText(delay, 470, 20)}
          </Label>
        </>
      )}
    </XrayPicture>
  );
}
