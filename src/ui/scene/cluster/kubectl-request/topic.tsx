/** The topic `kubectl:request`: kubectl's latest HTTP request, with the parts of its path named, and the response. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { ease, glide } from '../../../diagram/easing.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  inflate,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { monoWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { useSession } from '../../../session/hooks.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Box, Fade, Label } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Trail } from '../../shapes/component.tsx';
import type { Topic, TopicProps } from '../model/topic.ts';
import { APISERVER, ETCD, KUBECTL } from '../model/topology.ts';
import { pathSegmentsOf } from './path-segments.ts';
import '../texts.ts';

const SUBJECT = 'kubectl:request';
const HTTP = 'var(--w-http)';
const PANEL = { width: 1180, height: 124, gap: 76 } as const;
const SIZE = { path: 28, note: 24 } as const;
const SEGMENT_GAP = 14;
/** A short segment is as wide as the name below it. */
const NAMED_WIDTH_MIN = 92;

interface Exchange {
  readonly request: HopEvent;
  readonly response: HopEvent | undefined;
}

function exchangeOf(trace: TraceWindow, step: StoryStep | undefined): Exchange | undefined {
  if (!step?.subjects?.includes(SUBJECT)) return undefined;
  const request = trace.hops
    .slice(
      0,
      countUpTo(trace.hops, step.standUs, ({ atUs }) => atUs),
    )
    .findLast(({ from, role, wire }) => from === KUBECTL && role === 'request' && wire === 'http');
  const response = request && trace.answerOf(request.id);
  return request && { request, response: response && response.atUs <= step.standUs ? response : undefined };
}

const BOXES = {
  client: rect(0, 0, 280, 190),
  server: rect(330, 0, 460, 190),
  etcd: rect(840, 0, 340, 190),
  panel: rect(0, 190 + PANEL.gap, PANEL.width, PANEL.height),
} as const;

const planOf: Topic['planOf'] = (step, { isNarrow }) =>
  !isNarrow && step.subjects?.includes(SUBJECT)
    ? {
        cards: [KUBECTL, APISERVER, ETCD],
        area: inflate(boundsOf(Object.values(BOXES)), 4),
        side: 'right',
        slots: { [KUBECTL]: BOXES.client, [APISERVER]: BOXES.server, [ETCD]: BOXES.etcd },
      }
    : undefined;

/** The segments appear one after another while `written` goes from 0 to 1. */
function RequestLine({
  request,
  box,
  written,
}: {
  readonly request: HopEvent;
  readonly box: Rect;
  readonly written: number;
}) {
  const t = useText();
  const segments = [{ text: request.verb, role: 'method' as const }, ...pathSegmentsOf(request.label)];
  const widths = segments.map(({ text, role }) =>
    Math.max(monoWidth(text, SIZE.path), role ? NAMED_WIDTH_MIN : 0),
  );
  const startOf = (count: number) =>
    widths.slice(0, count).reduce((sum, width) => sum + width + SEGMENT_GAP, 0);
  const scale = Math.min(1, (box.width - 36) / startOf(widths.length));
  return (
    <g transform={`translate(${box.x + 24} ${centreOf(box).y}) scale(${scale})`}>
      {segments.map(({ text, role }, i) => {
        const [x, width = 0] = [startOf(i), widths[i]];
        const colour = role === 'method' ? HTTP : role || segments.length === 2 ? 'var(--t1)' : 'var(--t3)';
        return (
          <Fade key={i} opacity={written * segments.length - i}>
            <Label
              x={x + width / 2}
              y={-24}
              size={SIZE.path}
              weight={role ? 700 : 500}
              anchor="middle"
              fill={colour}
              isMono
            >
              {text}
            </Label>
            {role && (
              <>
                <path d={`M${x} -2v8h${width}v-8`} stroke="var(--t3)" strokeWidth={1.5} />
                <Label x={x + width / 2} y={30} size={SIZE.note} anchor="middle" fill="var(--t2)">
                  {t(`clusterScene.request.${role}`)}
                </Label>
              </>
            )}
          </Fade>
        );
      })}
    </g>
  );
}

function View({ step, previous, progress }: TopicProps) {
  const { trace } = useSession();
  const [shown, before] = [exchangeOf(trace, step), previous && exchangeOf(trace, previous)];
  if (shown === undefined) return null;
  const { client, server, panel } = BOXES;
  const { request, response } = shown;
  // What the previous step showed stays.
  const sent = request === before?.request ? 1 : progress;
  const answered = response === before?.response ? 1 : glide(progress, sent === 1 ? 0.2 : 0.7, 1);
  const status = verbWithReason(response?.verb ?? '');
  const colour = status.startsWith('2') ? 'var(--st-ready)' : FAILED;
  const width = monoWidth(status, SIZE.note) + 32;
  const pill = rectAround(point(server.x + server.width - 150, panel.y - 12), width, 42);
  const vertical = (x: number, from: number, to: number) => routeThrough([point(x, from), point(x, to)]);
  return (
    <g data-subject={SUBJECT}>
      <path
        d={`M${rightOf(server)} ${centreOf(server).y}H${BOXES.etcd.x}`}
        stroke="var(--line2)"
        strokeWidth={1.5}
      />
      <Box box={panel} radius={16} fill="var(--s2)" stroke={HTTP} strokeWidth={2} />
      <Trail
        route={vertical(centreOf(client).x, bottomOf(client), panel.y)}
        share={glide(sent, 0, 0.2)}
        colour={HTTP}
        width={4}
      />
      <RequestLine request={request} box={panel} written={ease(sent, 0.1, 0.55)} />
      <Trail
        route={vertical(server.x + 90, panel.y, bottomOf(server))}
        share={glide(sent, 0.5, 0.7)}
        colour={HTTP}
        width={4}
      />
      {response && (
        <Fade opacity={answered}>
          <Trail
            route={vertical(centreOf(pill).x, bottomOf(server), pill.y)}
            share={answered}
            colour={colour}
            width={4}
          />
          <Box box={pill} radius={21} fill="var(--bg)" stroke={colour} strokeWidth={2.5} />
          <Label {...centreOf(pill)} size={SIZE.note} weight={700} anchor="middle" fill={colour} isMono>
            {status}
          </Label>
        </Fade>
      )}
    </g>
  );
}

export const KUBECTL_REQUEST_TOPIC: Topic = { planOf, View };
