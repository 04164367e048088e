/** Renders the map offscreen at any simulated time, for exported images and videos. */
import { Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { flushSync } from 'react-dom';
import { ClusterPicture } from '../../scene/cluster-picture.tsx';
import { TextProvider } from '../../kit/i18n.ts';
import { TooltipLayer } from '../../kit/tooltip.tsx';
import { SessionProvider } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { openCaptureView } from '../../session/capture-view.ts';
import { elementToSvg } from './dom-to-svg.ts';
import css from './export.module.css';

/** px of the page. */
export interface OffscreenSize {
  readonly width: number;
  readonly height: number;
}

interface OffscreenMapOptions {
  readonly size: OffscreenSize;
  /** `paper` has no colours at all: shapes, patterns and words say everything there. */
  readonly look: 'light' | 'dark' | 'paper';
  /** The scene shows other things in Live than in slow motion. Without this, it is drawn in slow motion. */
  readonly hasPagePace?: boolean;
}

/** The map, drawn beside the page where nobody sees it, at any instant that is computed. */
export interface OffscreenMap {
  /** Stands at an instant and waits until it is drawn. */
  readonly show: (us: number) => Promise<void>;
  /** Stands at an instant from which it is played on: what moves is drawn as moving. Answers the instant. */
  readonly play: (us: number) => Promise<number>;
  /** Plays on as a reader would see it; answers the instant. What it draws is there at once. */
  readonly advance: (seconds: number) => number;
  readonly resize: (size: OffscreenSize) => Promise<void>;
  /** The map as shapes: `whole` the stage, or only as much of it as is drawn on. */
  readonly svg: (extent: 'whole' | 'drawn') => SVGSVGElement;
  /** px on the stage for one of the map. */
  readonly zoom: () => number;
  readonly root: HTMLElement;
  readonly close: () => void;
}

const READY_WITHIN_MS = 15_000;

/** Rejects if the map does not come. */
export async function openOffscreenMap(
  session: Session,
  { size, look, hasPagePace = false }: OffscreenMapOptions,
): Promise<OffscreenMap> {
  const still = openCaptureView(
    session,
    {
      theme: look === 'dark' ? 'dark' : 'light',
      textSize: 'normal',
      reducedMotion: false,
      hasActed: true,
      // Of several clusters the one that is told of is drawn, as it would be alone.
      clusters: [],
      allClusters: false,
    },
    hasPagePace,
  );
  still.show(session.playhead.us);
  const root = document.createElement('div');
  root.className = [css.stage, look === 'paper' ? css.paper : ''].join(' ');
  root.dataset['theme'] = look === 'dark' ? 'dark' : 'light';
  root.dataset['text'] = 'normal';
  root.inert = true;
  root.ariaHidden = 'true';
  const measure = ({ width, height }: OffscreenSize) => {
    root.style.width = `${width}px`;
    root.style.height = `${height}px`;
  };
  measure(size);
  document.body.append(root);
  const react = createRoot(root);
  const close = (): void => {
    still.close();
    // React must not end a tree while it draws another.
    setTimeout(() => react.unmount());
    root.remove();
  };
  react.render(
    <SessionProvider session={still.view}>
      <TextProvider locale={session.state.locale}>
        <TooltipLayer>
          <Suspense>
            <ClusterPicture isStill />
          </Suspense>
        </TooltipLayer>
      </TextProvider>
    </SessionProvider>,
  );
  const stand = async (us: number, moving: boolean): Promise<void> => {
    flushSync(() => still.show(us, moving));
    await waitForPaint();
    // Messages are painted at the playhead's word, and the map may have moved under them.
    flushSync(() => still.show(us, moving));
  };
  try {
    await untilThere(root);
    await document.fonts.ready;
  } catch (error) {
    close();
    throw error;
  }
  return {
    root,
    show: (us) => stand(us, false),
    play: async (us) => {
      await stand(us, true);
      return us;
    },
    advance: (seconds) => flushSync(() => still.advance(seconds)),
    resize: async (next) => {
      measure(next);
      await waitForPaint();
      await waitForPaint();
    },
    svg: (extent) => snapshotOf(root, extent),
    zoom: () => zoomOf(root),
    close,
  };
}

/** Two frames: in the first sizes are measured, in the second what follows from them is drawn. A hidden tab has none, and must not wait for them. */
export async function waitForPaint(): Promise<void> {
  for (let i = 0; i < 2; i += 1) await nextFrame();
}

const nextFrame = (): Promise<void> =>
  new Promise((done) => {
    const timer = setTimeout(done, 100);
    requestAnimationFrame(() => {
      clearTimeout(timer);
      done();
    });
  });

async function untilThere(root: HTMLElement): Promise<void> {
  const untilMs = performance.now() + READY_WITHIN_MS;
  while (root.querySelector('[data-card]') === null) {
    if (performance.now() > untilMs) throw new Error('The map was not drawn in time.');
    await nextFrame();
  }
  await waitForPaint();
}

function zoomOf(root: HTMLElement): number {
  const viewport = root.querySelector('.react-flow__viewport');
  return viewport === null ? 1 : new DOMMatrixReadOnly(getComputedStyle(viewport).transform).a || 1;
}

const MARGIN = 12;

/** An element of the page as an SVG picture. */
export function snapshotOf(root: HTMLElement, extent: 'whole' | 'drawn'): SVGSVGElement {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const { left, top, width, height } = root.getBoundingClientRect();
  const box =
    extent === 'whole' ? { x: 0, y: 0, width, height } : drawnBox(root, { left, top, width, height });
  svg.setAttribute('viewBox', [box.x, box.y, box.width, box.height].map(Math.round).join(' '));
  svg.setAttribute('width', String(Math.round(box.width)));
  svg.setAttribute('height', String(Math.round(box.height)));
  svg.append(elementToSvg(root));
  return svg;
}

/** All cards with a little room around them, as far as they lie on the stage. */
function drawnBox(
  root: HTMLElement,
  stage: { readonly left: number; readonly top: number } & OffscreenSize,
): { readonly x: number; readonly y: number } & OffscreenSize {
  const rects = [...root.querySelectorAll('[data-card]')].map((node) => node.getBoundingClientRect());
  if (rects.length === 0) return { x: 0, y: 0, width: stage.width, height: stage.height };
  const x = Math.max(0, Math.min(...rects.map((rect) => rect.left)) - stage.left - MARGIN);
  const y = Math.max(0, Math.min(...rects.map((rect) => rect.top)) - stage.top - MARGIN);
  const right = Math.min(stage.width, Math.max(...rects.map((rect) => rect.right)) - stage.left + MARGIN);
  const bottom = Math.min(stage.height, Math.max(...rects.map((rect) => rect.bottom)) - stage.top + MARGIN);
  return { x, y, width: right - x, height: bottom - y };
}
