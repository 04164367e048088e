import { Check, X } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { useSize } from '../../kit/resize.ts';
import { useSessionState } from '../../session/hooks.ts';
import type { ContainerLane, ProbeLane, Segment, Timeline } from './model/timeline.ts';
import css from './timeline-view.module.css';

interface Axis extends Timeline {
  readonly widthInEm: number;
}

const widthOf = (box: DOMRectReadOnly): number => Math.floor(box.width);
const shareOf = ({ fromUs, toUs }: Timeline, us: number): number =>
  Math.max(0, (us - fromUs) / (toUs - fromUs));
const at = (axis: Timeline, us: number): CSSProperties => ({ left: `${shareOf(axis, us) * 100}%` });
const between = (axis: Timeline, fromUs: number, toUs: number): CSSProperties => ({
  ...at(axis, fromUs),
  width: `${(shareOf(axis, toUs) - shareOf(axis, fromUs)) * 100}%`,
});
const roomInEm = (axis: Axis, fromUs: number, toUs: number): number =>
  (shareOf(axis, toUs) - shareOf(axis, fromUs)) * axis.widthInEm;

/** An estimate that includes the padding; Chinese characters are about twice as wide as Latin ones. */
const textWidthInEm = (text: string): number =>
  0.6 + 0.55 * (text.length + (text.match(/[\u3000-\uffef]/g)?.length ?? 0));

function timeText(t: Translate, inUs: number): string {
  const seconds = Math.round(inUs / 100_000) / 10;
  return seconds >= 120 && seconds % 60 === 0
    ? t('xray.kubelet.minutes', { count: seconds / 60 })
    : t('xray.kubelet.seconds', { count: String(seconds) });
}

/** The Pod's sandbox, its containers and their probes over time. */
export function TimelineView({
  timeline,
  ip,
}: {
  readonly timeline: Timeline;
  readonly ip: string;
}): ReactNode {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, number>(600, widthOf);
  const emInPx = useSessionState(({ presenting, textSize }) =>
    presenting ? 20 : textSize === 'large' ? 15 : 14,
  );
  const axis = { ...timeline, widthInEm: size / emInPx };
  const { fromUs, toUs, stepInUs, originUs, nowUs } = timeline;
  const marks = Array.from(
    { length: Math.round((toUs - fromUs) / stepInUs) },
    (_, i) => fromUs + i * stepInUs,
  );
  return (
    <section className={css.timeline} aria-label={t('xray.kubelet.view.timeline')} data-subject="timeline">
      <div className={css.grid} ref={ref} aria-hidden>
        {marks.map((us) => (
          <i key={us} style={at(axis, us)}>
            <small>{timeText(t, us - originUs)}</small>
          </i>
        ))}
        <b style={at(axis, nowUs)} />
      </div>
      <div className={css.lane} data-subject="pause">
        <div className={css.name}>
          <b>{t('xray.kubelet.lane.pod')}</b>
        </div>
        <Bars axis={axis} segments={timeline.pod} ip={ip} />
      </div>
      {timeline.containers.map((lane) => (
        <Container key={lane.name} axis={axis} lane={lane} />
      ))}
    </section>
  );
}

function Container({ axis, lane }: { readonly axis: Axis; readonly lane: ContainerLane }) {
  const t = useText();
  return (
    <>
      <div
        className={css.lane}
        data-subject={`container:${lane.name} ${lane.kind}`}
        data-exits={lane.exits.length > 0}
      >
        <div className={css.name}>
          <b title={lane.name}>{lane.name}</b>
          <small>{t(`xray.kubelet.lane.${lane.kind}`)}</small>
        </div>
        <Bars axis={axis} segments={lane.segments}>
          <Exits axis={axis} exits={lane.exits} />
        </Bars>
      </div>
      {lane.probes.map((probe) => (
        <ProbeRuns key={probe.kind} axis={axis} probe={probe} />
      ))}
    </>
  );
}

const SUBJECTS: Partial<Record<Segment['kind'], string>> = {
  backoff: 'back-off',
  'pull-backoff': 'back-off',
  pulling: 'pull',
  'pre-stop': 'termination',
  stopping: 'termination',
};

/** From the longest to the shortest. */
function labelsOf(t: Translate, { kind, delayInUs }: Segment, ip: string): readonly [string, ...string[]] {
  const name = t(`xray.kubelet.bar.${kind}`);
  if (delayInUs !== undefined) return [`${name} ${timeText(t, delayInUs)}`, timeText(t, delayInUs)];
  return kind === 'sandbox' && ip !== '' ? [t('xray.kubelet.bar.holdsIp', { ip }), name] : [name];
}

interface BarsProps {
  readonly axis: Axis;
  readonly segments: readonly Segment[];
  readonly ip?: string;
  readonly children?: ReactNode;
}

function Bars({ axis, segments, ip = '', children }: BarsProps) {
  const t = useText();
  const current = segments.at(-1);
  return (
    <div className={css.track}>
      {segments.map((segment) => {
        if (segment.kind === 'waiting') return null;
        const { kind, fromUs } = segment;
        const isCurrent = segment === current;
        // A back-off or grace period that is under way is drawn to its end, lighter after the playhead.
        const toUs = Math.max(segment.toUs, isCurrent ? (segment.dueAtUs ?? 0) : 0);
        const labels = labelsOf(t, segment, ip);
        const label = labels.find((text) => textWidthInEm(text) <= roomInEm(axis, fromUs, toUs));
        const elapsed =
          (shareOf(axis, segment.toUs) - shareOf(axis, fromUs)) /
          (shareOf(axis, toUs) - shareOf(axis, fromUs));
        const isLabelOutside =
          label === undefined && isCurrent && textWidthInEm(labels[0]) <= roomInEm(axis, toUs, axis.toUs);
        return (
          <span
            key={`${fromUs} ${kind}`}
            className={css.bar}
            role="img"
            aria-label={labels[0]}
            title={labels[0]}
            data-kind={kind}
            data-subject={SUBJECTS[kind]}
            style={
              {
                ...between(axis, fromUs, toUs),
                '--elapsed': `${toUs > segment.toUs ? elapsed * 100 : 100}%`,
              } as CSSProperties
            }
          >
            {isLabelOutside ? <em>{labels[0]}</em> : label}
          </span>
        );
      })}
      {children}
    </div>
  );
}

/** Each label ends at its exit, and is shortened or left out if it would cover the exit before. */
function Exits({ axis, exits }: { readonly axis: Axis; readonly exits: ContainerLane['exits'] }) {
  const t = useText();
  return exits.map(({ atUs, code, reason }, i) => {
    const short = reason === 'OOMKilled' ? reason : t('xray.kubelet.exit', { code: String(code) });
    const long = reason === 'OOMKilled' ? `${reason} (${code})` : short;
    const isLast = i === exits.length - 1;
    const room = roomInEm(axis, exits[i - 1]?.atUs ?? axis.fromUs, atUs) - 1.4;
    const before = [long, short].find((text) => textWidthInEm(text) <= room);
    const isAfter = isLast && before === undefined;
    const Icon = code === 0 ? Check : X;
    return (
      <span
        key={atUs}
        className={css.exit}
        style={at(axis, atUs)}
        title={long}
        data-ok={code === 0}
        data-after={isAfter}
        data-subject={isLast ? 'exit' : undefined}
      >
        {isAfter ? long : before}
        <Icon size="1.1em" strokeWidth={3} aria-hidden />
      </span>
    );
  });
}

function ProbeRuns({ axis, probe }: { readonly axis: Axis; readonly probe: ProbeLane }) {
  const t = useText();
  const { kind, check, failures, failureThreshold, ticks } = probe;
  const summary = t('xray.kubelet.probe.failures', { count: failures, threshold: failureThreshold });
  const isDense = roomInEm(axis, axis.fromUs, axis.fromUs + probe.periodInUs) < 1.3;
  return (
    <div className={css.probe} data-subject={`${kind} probes`}>
      <div className={css.name}>
        <b>{t(`xray.kubelet.probe.${kind}`)}</b>
        <small title={check}>
          {t('xray.kubelet.probe.every', { period: timeText(t, probe.periodInUs), check })}
        </small>
      </div>
      <div className={css.track} role="img" aria-label={summary} title={summary} data-dense={isDense}>
        {ticks.map(({ atUs, isOk, streak }) => (
          <span
            key={`${atUs} ${isOk}`}
            className={css.tick}
            style={at(axis, atUs)}
            data-ok={isOk}
            data-decisive={!isOk && streak >= failureThreshold}
          >
            {!isDense && (isOk || streak > Math.min(9, failureThreshold) ? <TickIcon isOk={isOk} /> : streak)}
          </span>
        ))}
      </div>
    </div>
  );
}

function TickIcon({ isOk }: { readonly isOk: boolean }) {
  const Icon = isOk ? Check : X;
  return <Icon size="0.9em" strokeWidth={3.5} aria-hidden />;
}
