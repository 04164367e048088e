/** One reconcile as a picture: an event arrives, desired and actual state differ, and a write closes the gap. */
import { ramp } from '../../diagram/easing.ts';
import { centreOf, point, type Rect, rect, rectAround, rightOf } from '../../diagram/geometry.ts';
import { type Route, routeThrough } from '../../diagram/route.ts';
import { fitText, MONO_ADVANCE_IN_EM, textWidth } from '../../diagram/text-width.ts';
import { useText } from '../../kit/i18n.ts';
import { objectName } from '../../narration/captions/caption-names.ts';
import { Box, Fade, Glyph, Label, mix, Place } from '../../scene/shapes/basics.tsx';
import { FAILED, WELL } from '../../scene/shapes/block.tsx';
import { Trail } from '../../scene/shapes/component.tsx';
import { Paper } from '../../scene/shapes/record.tsx';
import { useSession } from '../../session/hooks.ts';
import { colourOfName } from '../../widgets/objects/app-colour.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { Lit, type PlayedStep, shareIn, usePlayedStep, WIDE, XrayPicture } from '../frame/picture.tsx';
import { nameOfKey } from '../stages/names.ts';
import { formatTimeSpan } from '../time-format.ts';
import { type Comparison, type Item, signOf, slotsOf } from './comparison.ts';
import { controllerTitle } from './controller-kinds.ts';
import type { LoopModel } from './loop-model.ts';
import { writeTitleOf } from './loop-stages.tsx';

const SERVER = rect(0, 0, 46, WIDE.height);
const CONTROLLER = rect(76, 62, WIDE.width - 76, 314);
const SLOTS = rect(CONTROLLER.x + 16, 280, CONTROLLER.width - 32, 82);
const MIDDLE = centreOf(CONTROLLER).x;
const TURN_X = WIDE.width - 30;
const WATCH = routeThrough([point(rightOf(SERVER), 22), point(TURN_X, 22), point(TURN_X, CONTROLLER.y)]);
const WRITE = routeThrough([point(TURN_X, 376), point(TURN_X, 402), point(rightOf(SERVER), 402)]);
const SLOT_WIDTH_MAX = 300;
const SIZE = 21;
const WARNING = 'var(--st-warning)';
const MET = 'var(--st-ready)';
/** The subjects that the figures and the slots belong to. */
const COMPARED = ['compare', 'desired', 'actual', 'missing'];
const DRAWN = [
  ...COMPARED,
  ...'controller object stopped watch write backoff api-server stored-now'.split(' '),
];

export const isInComparePicture = (subject: string): boolean =>
  DRAWN.includes(subject) || subject.includes('/');

interface MessageProps {
  readonly route: Route;
  readonly share: number;
  readonly text: string;
  readonly colour: string;
}

function Message({ route, share, text, colour }: MessageProps) {
  const shown = fitText(text, 700, SIZE);
  const at = route.at(share / 2);
  return (
    <Fade opacity={share * 10}>
      <Trail route={route} share={share} colour={colour} isWatch={route === WATCH} />
      <Box box={rectAround(at, textWidth(shown, SIZE) + 32, 34)} radius={17} fill={colour} />
      <Label {...at} size={SIZE} weight={600} anchor="middle" fill="var(--pill-ink)">
        {shown}
      </Label>
    </Fade>
  );
}

interface ComparisonProps {
  readonly comparison: Comparison;
  /** 0 to 1: the objects are counted, and then the difference appears. */
  readonly counted: number;
}

function Figures({ comparison, counted }: ComparisonProps) {
  const t = useText();
  const longest = Math.max(comparison.desired.value.length, comparison.actual.value.length);
  const size = Math.min(104, 500 / longest);
  const side = (name: 'desired' | 'actual', x: number, opacity: number) => (
    <g data-subject={name} opacity={opacity}>
      <Label x={x} y={130} size={SIZE} weight={600} anchor="middle" fill="var(--t2)">
        {t(`xray.loop.${name}`)}
      </Label>
      <Label x={x} y={192} size={size} weight={700} anchor="middle">
        {comparison[name].value}
      </Label>
      <Label x={x} y={255} size={SIZE} anchor="middle" fill="var(--t2)">
        {fitText(t.say(comparison[name].label), 420, SIZE)}
      </Label>
    </g>
  );
  return (
    <>
      {side('desired', MIDDLE - 215, 1)}
      {side('actual', MIDDLE + 215, ramp(counted, 0, 0.6))}
      <Fade opacity={ramp(counted, 0.6, 1)}>
        <Label
          x={MIDDLE}
          y={192}
          size={88}
          weight={600}
          anchor="middle"
          fill={comparison.isMet ? MET : WARNING}
        >
          {signOf(comparison).replace('/', '')}
        </Label>
      </Fade>
    </>
  );
}

/** A controller sees its informer's copies, so they are dashed paper. */
function Counted({ item, box }: { readonly item: Item; readonly box: Rect }) {
  const t = useText();
  const { trace } = useSession();
  const name = nameOfKey(item.key);
  const colour = (item.isCounted && colourOfName(trace, name)) || 'var(--t2)';
  return (
    <g data-subject={item.key}>
      <title>{`${name}: ${t.say(item.note)}`}</title>
      <Place at={centreOf(box)}>
        <Paper width={box.width} height={box.height} fold={14} colour={colour} isCopy />
      </Place>
      <Label x={box.x + 10} y={box.y + 27} size={SIZE} weight={700} fill={colour} isMono>
        {shortName(name, Math.floor((box.width - 16) / (SIZE * MONO_ADVANCE_IN_EM)))}
      </Label>
      <Glyph status={item.glyph} x={box.x + 19} y={box.y + 58} size={18} />
      <Label x={box.x + 33} y={box.y + 58} size={18} fill="var(--t2)">
        {fitText(t.say(item.note), box.width - 38, 18)}
      </Label>
    </g>
  );
}

function Slots({ comparison, counted }: ComparisonProps) {
  const t = useText();
  const { kept, gaps, more } = slotsOf(comparison, useSubjects());
  const count = kept.length + gaps + Math.min(1, more);
  const pitch = Math.min(
    kept.some(({ key }) => !key.startsWith('pods/')) ? 420 : SLOT_WIDTH_MAX,
    SLOTS.width / count,
  );
  const boxAt = (i: number) => rect(MIDDLE + (i - count / 2) * pitch + 5, SLOTS.y, pitch - 10, SLOTS.height);
  const shownAt = (i: number) => ramp(counted * (count + 1), i, i + 1);
  return (
    <>
      {kept.map((item, i) => (
        <Fade key={i} opacity={shownAt(i)}>
          <Counted item={item} box={boxAt(i)} />
        </Fade>
      ))}
      {Array.from({ length: gaps }, (_, i) => kept.length + i).map((i) => (
        <g key={i} data-subject="missing">
          <Box
            box={boxAt(i)}
            fill={WELL}
            stroke={mix('var(--line3)', WARNING, shownAt(i))}
            strokeWidth={2.5}
          />
          <Fade opacity={shownAt(i)}>
            <Label {...centreOf(boxAt(i))} size={24} weight={600} anchor="middle" fill={WARNING}>
              {t('xray.loop.missing')}
            </Label>
          </Fade>
        </g>
      ))}
      {more > 0 && (
        <Label {...centreOf(boxAt(count - 1))} size={SIZE} anchor="middle" fill="var(--t2)">
          {t('xray.loop.more', { count: more })}
        </Label>
      )}
    </>
  );
}

interface LoopProps {
  readonly model: LoopModel;
  readonly us: number;
  readonly step: PlayedStep | undefined;
}

function Trigger({ model: { trigger }, step }: LoopProps) {
  const t = useText();
  return (
    <Lit subject="watch">
      <Message
        route={WATCH}
        share={shareIn(step, ['watch'], 0.1, 0.4)}
        text={trigger ? `${trigger.type} ${objectName(trigger.key)}` : t('xray.loop.watch.timer')}
        colour={trigger ? 'var(--now)' : 'var(--t2)'}
      />
    </Lit>
  );
}

/** The main write, and below it the retry, the refusal or what is stored by now. */
function Outcome({ model: { writes, backoff, stored, isOver }, us, step }: LoopProps) {
  const t = useText();
  const [write] = writes;
  const share = shareIn(step, ['write', 'backoff'], 0.6, 0.95);
  const hasFailed = Number(write?.code) >= 400;
  const keys = [...new Set(write?.keys)].filter((key) => key !== '');
  const names = keys.map((key) => shortName(nameOfKey(key), keys.length > 1 ? 12 : 28)).join(', ');
  const now =
    isOver && stored
      ? `${t('xray.loop.now')} ${stored.desired.value} ${signOf(stored)} ${stored.actual.value}`
      : '';
  const note = backoff
    ? t('xray.loop.queue.backoff', { failures: backoff.failures, left: formatTimeSpan(backoff.untilUs - us) })
    : [write?.detail, names].find(Boolean);
  return (
    <>
      <Lit subject={['write', 'backoff', ...keys].join(' ')}>
        {write && (
          <Message
            route={WRITE}
            share={share}
            text={`${writeTitleOf(t, write)} → ${write.code || '…'}`}
            colour={hasFailed ? FAILED : 'var(--w-http)'}
          />
        )}
        <Fade opacity={ramp(share, 0.8, 1)}>
          <Label x={CONTROLLER.x} y={437} size={SIZE} fill={hasFailed ? FAILED : 'var(--t1)'}>
            {fitText(note ?? '', CONTROLLER.width - textWidth(now, SIZE) - 30, SIZE)}
          </Label>
        </Fade>
      </Lit>
      <Lit subject="stored-now">
        <Label
          x={WIDE.width}
          y={437}
          size={SIZE}
          weight={600}
          anchor="end"
          fill={stored?.isMet ? MET : 'var(--t2)'}
        >
          {now}
        </Label>
      </Lit>
    </>
  );
}

function Heading({ model, isRunning }: { readonly model: LoopModel; readonly isRunning: boolean }) {
  const t = useText();
  const title = t('xray.loop.title', { name: controllerTitle(model.controller) });
  const room = CONTROLLER.width - textWidth(title, 23) - 70;
  const object =
    model.objectKey === model.key && model.cached.length === 0 ? model.key : objectName(model.objectKey);
  return (
    <g data-subject={`controller object ${model.objectKey} ${isRunning ? '' : 'stopped'}`}>
      <Label x={CONTROLLER.x + 18} y={CONTROLLER.y + 26} size={23} weight={600}>
        {title}
      </Label>
      <Label
        x={WIDE.width - 18}
        y={CONTROLLER.y + 26}
        size={SIZE}
        anchor="end"
        fill={isRunning ? 'var(--t2)' : FAILED}
      >
        {fitText(isRunning ? object : t('xray.loop.isStopped'), room, SIZE)}
      </Label>
    </g>
  );
}

export function ComparePicture({
  model,
  isRunning,
  us,
}: Omit<LoopProps, 'step'> & { readonly isRunning: boolean }) {
  const t = useText();
  const step = usePlayedStep();
  // While nothing reconciles, the gap that stays open is the thing to see.
  const comparison = isRunning ? model.seen : model.stored;
  const counted = shareIn(step, COMPARED, 0.3, 0.65);
  const draw = () => (
    <>
      <g data-subject="api-server">
        <Box box={SERVER} radius={12} fill="var(--s2)" stroke="var(--line2)" />
        <text
          transform={`translate(30 ${SERVER.height / 2}) rotate(-90)`}
          fontSize={SIZE}
          fontWeight={600}
          textAnchor="middle"
          fill="var(--t2)"
        >
          kube-apiserver
        </text>
      </g>
      {[WATCH, WRITE].map((route, i) => (
        <path key={i} d={route.pathTo(1)} stroke="var(--line2)" strokeWidth={1.5} />
      ))}
      <Box box={CONTROLLER} radius={14} fill="var(--s2)" stroke={isRunning ? 'var(--line3)' : FAILED} />
      <Heading model={model} isRunning={isRunning} />
      <g data-subject="compare">
        {comparison === null ? (
          <Label {...centreOf(CONTROLLER)} size={SIZE} anchor="middle" fill="var(--t2)">
            {t('xray.loop.compare.other')}
          </Label>
        ) : (
          <>
            <Figures comparison={comparison} counted={counted} />
            <Slots comparison={comparison} counted={counted} />
          </>
        )}
      </g>
      {isRunning && <Trigger {...{ model, us, step }} />}
      {isRunning && <Outcome {...{ model, us, step }} />}
    </>
  );
  return (
    <XrayPicture label={t('xray.loop.view')} area={WIDE}>
      {draw}
    </XrayPicture>
  );
}
