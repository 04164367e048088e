/** The overlay on which messages travel, and its frame loop. */
import { useStoreApi, ViewportPortal } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { formatDuration } from '../../kit/template.ts';
import { onSystemColoursChange } from '../../kit/theme-colours.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type FramePainter, type FrameScene, makeFramePainter } from '../frame-painter.ts';
import type { Depth, Graph } from '../graph/model.ts';
import type { ReadLabels } from '../../scene/cluster/model/message-labels.ts';
import type { MapMessage } from '../graph/messages.ts';
import { isTooFastToFollow } from '../../scene/cluster/model/playback-speed.ts';
import { captionFocusHop, captionFocusAt, stepHopAt } from '../../scene/cluster/model/caption-focus.ts';
import { stepFocusOf } from '../view/subjects.ts';
import { registerBenchHook } from './bench-hook.ts';
import { isStuck } from '../../scene/cluster/model/open-requests.ts';
import { readPalette } from './palette.ts';
import { makeMessageButtons, type MessageButtons } from './message-buttons.ts';
import { makeAdaptiveQuality } from './adaptive-quality.ts';
import css from './message-layer.module.css';
import { observeResize } from '../../kit/resize.ts';

export type FramePicture = Omit<FrameScene, 'plateOf' | 'reads'>;

interface TokenLayerProps {
  readonly picture: FramePicture;
  /** Called after each frame with what stands on the picture, for follow mode and the test hook. */
  readonly onFrame: (tokens: readonly MapMessage[], playing: boolean) => void;
  /** Device px that it paints to one of the page; 0 = as many as the screen has. */
  readonly scale?: number;
}

/** The one overlay on which messages travel, and the buttons that lie over them. */
export function MessageLayer({ picture, onFrame, scale = 0 }: TokenLayerProps) {
  const t = useText();
  const [canvas, setCanvas] = useState<HTMLCanvasElement | null>(null);
  const [buttons, setButtons] = useState<HTMLDivElement | null>(null);
  useFrames({ picture, onFrame, scale, canvas, buttons });
  return (
    <>
      <canvas ref={setCanvas} className={css.canvas} aria-hidden />
      <ViewportPortal>
        <div ref={setButtons} className={css.buttons} role="group" aria-label={t('canvas.tokens')} />
      </ViewportPortal>
    </>
  );
}

interface Frames extends Required<TokenLayerProps> {
  readonly canvas: HTMLCanvasElement | null;
  readonly buttons: HTMLDivElement | null;
}

/** Runs the painter over the two elements for as long as the picture, the theme and the language stay the same. */
function useFrames({ picture, onFrame, scale, canvas, buttons }: Frames): void {
  const t = useText();
  const session = useSession();
  const flow = useStoreApi();
  const theme = useSessionState((state) => state.theme);
  useEffect(() => {
    const context = canvas?.getContext('2d');
    if (!canvas || !buttons || !context || theme === undefined) return undefined;
    const painter = makeFramePainter(
      session.trace,
      { ...picture, plateOf: edgeLabelText(t, session.trace), reads: readWords(t) },
      readPalette(canvas),
    );
    const tokenButtons = makeMessageButtons({
      container: buttons,
      className: css.token ?? '',
      labelOf: (token) => messageLabel(t, token, picture.depth),
    });
    const loop = makeLoop({
      session,
      canvas,
      context,
      painter,
      graph: picture.graph,
      buttons: tokenButtons,
      transform: () => flow.getState().transform,
      onFrame,
      scale,
    });
    const stops = [
      observeResize([canvas], () => loop.resize(canvas.clientWidth, canvas.clientHeight)),
      loop.stop,
      tokenButtons.clear,
      flow.subscribe(loop.later),
      session.playhead.subscribe(loop.now),
      session.store.subscribe((state, before) => {
        if (state.selection !== before.selection || state.subjects !== before.subjects) loop.later();
      }),
      listenForMessages(buttons, session),
      registerBenchHook(painter, loop.later),
    ];
    const repaint = (): void => {
      painter.setPalette(readPalette(canvas));
      loop.later();
    };
    stops.push(onSystemColoursChange(repaint));
    loop.later();
    // The first stamps may be drawn with a stand-in font.
    void document.fonts.ready.then(repaint);
    return () => {
      for (const stop of stops) stop();
    };
  }, [canvas, buttons, picture, onFrame, scale, session, flow, t, theme]);
}

/** A token opens in the inspector on click, and its fault menu on right click; both stop time, so that it does not run away. */
function listenForMessages(container: HTMLElement, session: Session): () => void {
  const click = (event: MouseEvent): void => {
    const hop = hopOf(event.target);
    if (hop === 0) return;
    event.stopPropagation();
    session.playhead.pause();
    session.select({ kind: 'hop', id: String(hop) });
  };
  const menu = (event: MouseEvent): void => {
    const hop = hopOf(event.target);
    if (hop === 0) return;
    event.preventDefault();
    event.stopPropagation();
    session.playhead.pause();
    session.openFaultMenu({ kind: 'hop', id: String(hop) }, event.clientX, event.clientY);
  };
  container.addEventListener('click', click);
  container.addEventListener('contextmenu', menu);
  return () => {
    container.removeEventListener('click', click);
    container.removeEventListener('contextmenu', menu);
  };
}

const hopOf = (target: EventTarget | null): number =>
  target instanceof HTMLElement ? Number(target.closest('[data-hop]')?.getAttribute('data-hop') ?? 0) : 0;

function edgeLabelText(t: Translate, trace: TraceWindow): FrameScene['plateOf'] {
  return (route, hop, us) => {
    // The scissors on the edge say it, and stand where the words would.
    if (isStuck(trace, hop, us)) return '';
    if (hop.wire === 'etcd') return t('canvas.edge.grpcHeld', { verb: hop.verb, age: us - hop.dueAtUs });
    return hop.wire === 'http' && route.edge.pattern === 'http' ? t('canvas.edge.held') : '';
  };
}

const readWords = (t: Translate): ReadLabels => ({
  question: t('canvas.token.question'),
  answer: t('canvas.token.answer'),
});

function messageLabel(t: Translate, token: MapMessage, depth: Depth): string {
  const hop = token.hops[0];
  if (!hop) return '';
  const params = {
    verb: hop.verb,
    label: hop.label,
    from: hop.from,
    to: hop.to,
    n: token.hops.length,
    took: formatDuration(hop.dueAtUs - hop.atUs),
  };
  if (depth === 'story') return t('canvas.label.thing', { ...params, thing: token.text });
  return token.hops.length > 1 ? t('canvas.label.tokens', params) : t('canvas.label.token', params);
}

interface LoopOptions {
  readonly session: Session;
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D;
  readonly painter: FramePainter;
  readonly graph: Graph;
  readonly buttons: MessageButtons;
  readonly transform: () => readonly [number, number, number];
  readonly onFrame: (tokens: readonly MapMessage[], playing: boolean) => void;
  readonly scale: number;
}

interface Loop {
  /** Paints inside the playhead's own frame. */
  readonly now: () => void;
  /** Paints in the next frame, once however often it is asked. */
  readonly later: () => void;
  readonly resize: (width: number, height: number) => void;
  readonly stop: () => void;
}

/** Paints when something has moved and rests when nothing has. The size is told, not asked: asking would lay out the page each frame. */
function makeLoop(options: LoopOptions): Loop {
  const { session, canvas, context, painter, buttons } = options;
  const thrift = makeAdaptiveQuality();
  let asked = 0;
  let size = { width: canvas.clientWidth, height: canvas.clientHeight };
  const now = (): void => {
    cancelAnimationFrame(asked);
    asked = 0;
    if (size.width === 0 || size.height === 0) return;
    const [x, y, zoom] = options.transform();
    const nowInMs = performance.now();
    // What is drawn for a film has everything in every frame.
    const { us, playing, ambient, isIdle, pace, speed } = session.playhead;
    const thrifty = options.scale === 0 && playing && !isIdle && thrift.next(nowInMs);
    const deviceScale = options.scale || (thrifty ? 1 : globalThis.devicePixelRatio || 1);
    fitCanvas(canvas, Math.round(size.width * deviceScale), Math.round(size.height * deviceScale));
    const { selection, subjects } = session.state;
    const hurries = isTooFastToFollow(session.playhead);
    const selected = selection?.kind === 'hop' ? Number(selection.id) : 0;
    const viewport = { x, y, zoom, ...size, deviceScale };
    const tokens = painter.paint(context, {
      us,
      playing,
      hurries,
      liveSpeed: playing && pace === 'live' ? speed : 0,
      ambient,
      selected,
      spokenOf: captionFocusHop(captionFocusAt(session, us)),
      focus: subjects.length === 0 ? null : stepFocusOf(options.graph, subjects, stepHopAt(session, us)),
      viewport,
      nowInMs,
      thrifty,
    });
    buttons.show(tokens, !playing);
    options.onFrame(tokens, playing);
  };
  const later = (): void => {
    if (asked === 0) asked = requestAnimationFrame(now);
  };
  const resize = (width: number, height: number): void => {
    size = { width, height };
    later();
  };
  return { now, later, resize, stop: () => cancelAnimationFrame(asked) };
}

function fitCanvas(canvas: HTMLCanvasElement, width: number, height: number): void {
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
}
