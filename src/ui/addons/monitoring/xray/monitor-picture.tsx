/** A ServiceMonitor's selectors lead from object to object, and its scrape job through a Secret to Prometheus. */
import type { Gate } from '../../../../protocol/addons/prometheus-operator/chain.ts';
import { ramp } from '../../../diagram/easing.ts';
import {
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { fitText, MONO_ADVANCE_IN_EM, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import type { GlyphStatus } from '../../../kit/status-glyph.tsx';
import { Box, Fade, Glyph, Label, Place } from '../../../scene/shapes/basics.tsx';
import { Block, FAILED } from '../../../scene/shapes/block.tsx';
import { Panel, Trail, Wire } from '../../../scene/shapes/component.tsx';
import { Paper } from '../../../scene/shapes/record.tsx';
import { useSession } from '../../../session/hooks.ts';
import { colourOfName } from '../../../widgets/objects/app-colour.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Lit, type PlayedStep, shareIn, usePlayedStep, XrayPicture } from '../../../xray/frame/picture.tsx';
import type { MonitorProgress } from './monitor-model.ts';
import { HEALTH_STATUS } from './stage-props.ts';

const SIZE = 20;
const TARGETS_MAX = 2;
const MATCHED = 'var(--st-ready)';
/** Each selector leads to the paper after its own. */
const SELECTORS = ['monitor', 'service', 'pods'] as const;

const WIDE = {
  papers: [0, 1, 2, 3].map((i) => rect(2 + i * 246, 76, 218, 104)),
  selectors: [0, 1, 2].map((i) => [
    point(130 + i * 246, 76),
    point(130 + i * 246, 22),
    point(338 + i * 246, 22),
    point(338 + i * 246, 74),
  ]),
  port: [point(848, 180), point(848, 262)],
  write: [point(300, 180), point(300, 300)],
  reload: [point(380, 352), point(520, 352)],
  secret: rect(2, 300, 378, 104),
  prometheus: rect(520, 262, 438, 186),
};
const NARROW: typeof WIDE = {
  papers: [0, 1, 2, 3].map((i) => rect(40, 2 + i * 92, 218, 84)),
  selectors: [0, 1, 2].map((i) => [
    point(258, 56 + i * 92),
    point(370, 56 + i * 92),
    point(370, 122 + i * 92),
    point(260, 122 + i * 92),
  ]),
  port: [point(258, 336), point(400, 336), point(400, 470)],
  write: [point(40, 136), point(16, 136), point(16, 372)],
  reload: [point(16, 456), point(16, 540), point(40, 540)],
  secret: rect(2, 372, 310, 84),
  prometheus: rect(40, 470, 438, 178),
};

interface PartProps {
  readonly progress: MonitorProgress;
  readonly step: PlayedStep | undefined;
  readonly places: typeof WIDE;
}

interface LinkProps {
  readonly points: readonly Point[];
  readonly share: number;
  readonly text: string;
  readonly status: GlyphStatus;
}

function Link({ points, share, text, status }: LinkProps) {
  const route = routeThrough(points);
  const colour = share < 0.9 ? 'var(--now)' : `var(--st-${status})`;
  const [at, shown] = [route.at(share / 2), fitText(text, 170, SIZE)];
  const box = rectAround(at, textWidth(shown, SIZE) + 24, 32);
  return (
    <>
      <Trail route={route} share={share} colour={colour} />
      <Fade opacity={text === '' ? 0 : share * 10}>
        <Box box={box} radius={16} fill="var(--bg)" stroke={colour} strokeWidth={2} />
        <Label {...at} size={SIZE} weight={600} anchor="middle" fill={colour}>
          {shown}
        </Label>
        {share >= 0.9 && <Glyph status={status} x={rightOf(box)} y={box.y + 3} size={20} />}
      </Fade>
    </>
  );
}

interface SheetProps {
  readonly box: Rect;
  readonly title: string;
  readonly lines: readonly string[];
  /** The colour of the last line. */
  readonly colour: string;
}

function Sheet({ box, title, lines, colour }: SheetProps) {
  const pitch = (box.height - 10) / 3;
  return (
    <>
      <title>{[title, ...lines].join(', ')}</title>
      <Place at={centreOf(box)}>
        <Paper width={box.width} height={box.height} fold={16} colour="var(--t3)" />
      </Place>
      {[title, ...lines].map((line, i) => (
        <Label
          key={i}
          x={box.x + 12}
          y={box.y + 5 + (i + 0.5) * pitch}
          size={i === 0 ? 22 : SIZE}
          weight={i === 1 ? 500 : 600}
          fill={i === 0 ? 'var(--t1)' : i === lines.length ? colour : 'var(--t2)'}
        >
          {fitText(line, box.width - 18, SIZE)}
        </Label>
      ))}
    </>
  );
}

/** The labels of the selected objects, or of those that are there instead. */
const foundBy = ({ name, count, there, wanted }: Gate): string =>
  count === 0 || name === 'monitor' ? there.join(' | ') : wanted;

function Selector({
  name,
  progress: { chain },
  step,
  places,
}: PartProps & { readonly name: (typeof SELECTORS)[number] }) {
  const t = useText();
  const i = SELECTORS.indexOf(name);
  const gate = chain.gates.find((one) => one.name === name);
  const share = shareIn(step, [`${name}-selector`], 0.1 + i * 0.2, 0.35 + i * 0.2);
  const isShut = gate?.count === 0;
  const count =
    name === 'monitor' ? chain.monitor : t(`prometheus.gate.${name}.count`, { n: gate?.count ?? 0 });
  return (
    <Lit subject={`${name}-selector`}>
      <Wire points={places.selectors[i] ?? []} />
      <Sheet
        box={places.papers[i + 1] as Rect}
        title={{ monitor: 'ServiceMonitor', service: 'Service', pods: 'Pod' }[name]}
        lines={gate ? [count, foundBy(gate)] : [t('prometheus.gate.skipped')]}
        colour={!gate || share < 0.9 ? 'var(--t2)' : isShut ? FAILED : MATCHED}
      />
      {gate && (
        <Link
          points={places.selectors[i] ?? []}
          share={share}
          text={gate.wanted}
          status={isShut ? 'failed' : 'ready'}
        />
      )}
    </Lit>
  );
}

function Port({ progress: { chain }, step, places }: PartProps) {
  const gate = chain.gates.find(({ name }) => name === 'port');
  return (
    <Lit subject="port-selector">
      <Wire points={places.port} />
      {gate && (
        <Link
          points={places.port}
          share={shareIn(step, ['port-selector'], 0.7, 0.95)}
          text={gate.count === 0 ? `${gate.wanted} ≠ ${gate.there.join(', ')}` : `port: ${gate.wanted}`}
          status={gate.count === 0 ? 'failed' : 'ready'}
        />
      )}
    </Lit>
  );
}

const RELOAD_STATUS = { loaded: 'ready', stale: 'warning', waiting: 'pending', absent: 'failed' } as const;

function reloadOf({ secret, isLoaded }: MonitorProgress): keyof typeof RELOAD_STATUS {
  if (secret === undefined) return isLoaded ? 'stale' : 'absent';
  return isLoaded ? 'loaded' : 'waiting';
}

function Configuration({ progress, step, places }: PartProps) {
  const t = useText();
  const { secret } = progress;
  const reload = reloadOf(progress);
  const [written, loaded] = [
    shareIn(step, ['configuration'], 0.35, 0.6),
    shareIn(step, ['configuration'], 0.65, 0.9),
  ];
  const hasLabels = places === WIDE;
  return (
    <Lit subject="configuration">
      <Wire points={places.write} />
      <Wire points={places.reload} />
      <Link
        points={places.write}
        share={written}
        text={hasLabels ? 'Operator' : ''}
        status={secret ? 'ready' : 'failed'}
      />
      <Sheet
        box={places.secret}
        title={`Secret ${secret ?? ''}`}
        lines={[
          t(secret ? 'prometheus.config.written' : 'prometheus.config.notWritten'),
          loaded < 0.9 ? '' : t(`prometheus.config.${reload}`),
        ]}
        colour={`var(--st-${RELOAD_STATUS[reload]})`}
      />
      {(reload === 'loaded' || reload === 'absent') && (
        <Link
          points={places.reload}
          share={loaded}
          text={hasLabels ? t('prometheus.config.reload') : ''}
          status="ready"
        />
      )}
    </Lit>
  );
}

function Targets({
  progress: { chain, targets },
  step,
  places,
  isStopped,
}: PartProps & { readonly isStopped: boolean }) {
  const t = useText();
  const { trace } = useSession();
  const box = places.prometheus;
  const shown = shareIn(step, ['targets'], 0.5, 0.95);
  const count = t('prometheus.targets', { n: targets.length });
  const aside = chain.targets === 0 && targets.length > 0 ? t('prometheus.monitor.stale') : '';
  return (
    <Lit subject="targets">
      <Panel box={box} kind="prometheus" title="Prometheus" titleSize={22} light={1}>
        <Label x={rightOf(box) - 16} y={box.y + 25} size={22} weight={600} anchor="end">
          {isStopped ? t('canvas.fault.stop') : count}
        </Label>
        {targets.slice(0, TARGETS_MAX).map(({ url, labels, health, error }, i) => {
          const tile = rect(box.x + 16, box.y + 52 + i * 48, 270, 40);
          const name = labels['pod'] ?? labels['instance'] ?? '';
          const { y } = centreOf(tile);
          return (
            <Fade key={url} opacity={ramp(shown * TARGETS_MAX, i, i + 1)}>
              <title>{error || url}</title>
              <Block
                box={tile}
                name={shortName(name, Math.floor((tile.width - 6) / (SIZE * MONO_ADVANCE_IN_EM)))}
                colour={colourOfName(trace, name) ?? 'var(--t2)'}
              />
              <Glyph status={HEALTH_STATUS[health]} x={rightOf(tile) + 24} y={y} size={22} />
              <Label x={rightOf(tile) + 42} y={y} size={22} weight={600}>
                {health}
              </Label>
            </Fade>
          );
        })}
        <Label x={box.x + 16} y={box.y + 160} size={SIZE} fill="var(--t2)">
          {aside ||
            (targets.length > TARGETS_MAX ? t('query.more', { n: targets.length - TARGETS_MAX }) : '')}
        </Label>
      </Panel>
    </Lit>
  );
}

export function MonitorPicture({
  progress,
  isStopped,
}: {
  readonly progress: MonitorProgress;
  readonly isStopped: boolean;
}) {
  const t = useText();
  const step = usePlayedStep();
  const draw = (props: PartProps) => (
    <>
      <Lit subject="monitor-selector">
        <Sheet
          box={props.places.papers[0] as Rect}
          title="Prometheus"
          lines={[t('prometheus.gate.monitor.field'), progress.chain.gates[0]?.wanted ?? '']}
          colour="var(--t1)"
        />
      </Lit>
      {SELECTORS.map((name) => (
        <Selector key={name} name={name} {...props} />
      ))}
      <Targets {...props} isStopped={isStopped} />
      <Configuration {...props} />
      <Port {...props} />
    </>
  );
  return (
    <XrayPicture label={t('monitors.label')}>
      {(isNarrow) => draw({ progress, step, places: isNarrow ? NARROW : WIDE })}
    </XrayPicture>
  );
}
