/** Webhook calls in the opened kube-apiserver: the Pod is drawn above its gate, and the request waits for it. */
import { glide, ramp } from '../../../diagram/easing.ts';
import { clamp, lerp, point, rectAround } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { useAtPlayhead } from '../../../session/hooks.ts';
import type { RequestModel } from '../../../trace/api-requests/request-model.ts';
import {
  isRejection,
  patchOf,
  shortPatchLine,
  verdictOf,
  type WebhookCall,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import { Box } from '../../shapes/basics.tsx';
import { Block, BlockName } from '../../shapes/block.tsx';
import { gateAt, PANEL, restingShareOf } from '../gates/geometry.ts';
import { GATES } from '../gates/passage.ts';
import { REVIEW_COLOUR, replyTextOf } from './reply-text.ts';
import { Detour } from './shapes.tsx';

const CALLS_MAX = 16;

export const gateOf = ({ phase }: WebhookCall) => (phase === 'mutating' ? 'mutation' : 'admission');

/** One call for each gate: the one that decides or is awaited, or else the one that changed most. */
export function useCallsOf({ request, durationInUs }: RequestModel): readonly WebhookCall[] {
  const json = useAtPlayhead((trace) => {
    const calls = webhookCallsAt(
      trace,
      request.atUs + durationInUs,
      CALLS_MAX,
      ({ exchange }) => exchange === request.id,
    );
    const weightOf = (call: WebhookCall) => (isRejection(call) || !call.result ? 100 : patchOf(call).length);
    const sorted = calls.toSorted((a, b) => weightOf(b) - weightOf(a));
    return JSON.stringify(
      ['mutating', 'validating'].flatMap((phase) => sorted.find((call) => call.phase === phase) ?? []),
    );
  });
  return JSON.parse(json) as readonly WebhookCall[];
}

/** Divides a motion from one place on the rail to another into moves, and waits at the gates in between. */
export function travelWithCalls(calls: readonly WebhookCall[], from: number, to: number, progress: number) {
  const stopOf = (call: WebhookCall) => restingShareOf(GATES.indexOf(gateOf(call)));
  const stops = calls.map(stopOf).filter((stop) => stop >= from && stop <= to);
  // A call takes twice as long as a move.
  const time = progress * (3 * stops.length + 1);
  const leg = Math.min(stops.length, Math.floor(time / 3));
  return {
    share: lerp(stops[leg - 1] ?? from, stops[leg] ?? to, glide(time - 3 * leg, 0, 1)),
    progressOf: (call: WebhookCall) =>
      stopOf(call) < from
        ? 2
        : stops.includes(stopOf(call))
          ? clamp(time - 3 * stops.indexOf(stopOf(call)) - 1, 0, 2)
          : 0,
  };
}

export function callNoteOf(call: WebhookCall, t: Translate): string {
  const verdict = verdictOf(call);
  const result =
    verdict === 'patched'
      ? patchOf(call).map(shortPatchLine).join(', ')
      : `${verdict === 'ignored' ? `${replyTextOf(call, t)} · ` : ''}${t(`webhookScene.verdict.${verdict}`)}`;
  return t('webhookScene.note', { name: call.configuration, result });
}

export function GateDetour({ call, progress }: { readonly call: WebhookCall; readonly progress: number }) {
  const gate = gateAt(GATES.indexOf(gateOf(call)));
  // The mutating webhook keeps clear of etcd's card.
  const [x, width] = call.phase === 'mutating' ? [gate.x + 140, 204] : [gate.x, 164];
  const box = rectAround(point(x, PANEL.y - 24), width, 34);
  const y = PANEL.y + 28;
  const bends = x === gate.x ? [] : [point(gate.x, y), point(x, y)];
  const route = routeThrough([point(gate.x, gate.y - 40), ...bends, point(x, PANEL.y - 6)]);
  const name = call.pod.split('/')[2] ?? '';
  return (
    <g opacity={0.35 + 0.65 * ramp(progress, 0, 0.2)}>
      {name === '' ? (
        <>
          <Box box={box} radius={6} stroke="var(--t3)" strokeWidth={2} strokeDasharray="6 6" />
          <BlockName box={box} name={call.configuration} fill="var(--t2)" />
        </>
      ) : (
        <Block box={box} name={call.configuration} colour={REVIEW_COLOUR} />
      )}
      {progress > 0 && (
        <Detour
          {...{ call, route }}
          progress={call.result ? progress : Math.min(1, progress)}
          restAt={30}
          holdAt={30}
          scale={1.3}
        />
      )}
    </g>
  );
}
