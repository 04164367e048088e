/** Invisible buttons over whatever has evidence. They wait at a motion's end, so no animation frame renders them. */
import { memo, type MouseEvent, use, useEffect, useId, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { jsonEqual } from '../../../kube/json/value.ts';
import { isInferred } from '../../../protocol/evidence.ts';
import type { Frame, Item } from '../../diagram/frame.ts';
import { bottomOf, clamp, inflate, type Rect } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { type Path, simplified } from '../../diagram/wiring.ts';
import { useText } from '../../kit/i18n.ts';
import { clickedCitationOf, openEvidence } from '../../session/citation.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { FrameView } from '../frame-view.tsx';
import css from './evidence-layer.module.css';
import { marksOf } from './marks.ts';
import { memberLogsIn } from './member-logs.ts';
import { EvidencePanelState, heldPictureOf } from './panel-link.ts';
import { scoreTableIn } from './score-table.ts';
import { type CitedShape, citedShapesOf, textOf, textsByCard } from './shapes.ts';
import { type Summary, summaryOf } from './summary.ts';

const EVERYWHERE: Rect = { x: -1e4, y: -1e4, width: 3e4, height: 3e4 };
/** A smaller shape takes the pointer around it too. */
const TOUCH_SIZE = 32;
const TIP_ROOM_IN_PX = 70;
/** A halo ends where the arrowhead begins. */
const HEAD_LENGTH = 11;
/** A lower box is a word without a frame. */
const WORD_HEIGHT_MAX = 21;

const boxPath = ({ x, y, width, height }: Rect): string => `M${x} ${y}h${width}v${height}h${-width}z`;

/** Without the last `endLength` of each path. */
const linePath = (paths: readonly Path[], endLength = 0): string =>
  paths
    .map((path) => routeThrough(path, 9))
    .map(({ pathTo, length }) => pathTo(1 - endLength / length))
    .join('');

const touchable = (box: Rect): Rect =>
  inflate(box, clamp((TOUCH_SIZE - Math.min(box.width, box.height)) / 2, 0, 6));

function Tip({ summary, anchor }: { readonly summary: Summary; readonly anchor: DOMRect }) {
  const t = useText();
  const x = anchor.left + anchor.width / 2;
  const isAbove = anchor.bottom > window.innerHeight - TIP_ROOM_IN_PX;
  // Shifting it by its own share of the window keeps it inside.
  const style = { left: x, top: isAbove ? anchor.top : anchor.bottom };
  const share = `${-100 * clamp(x / window.innerWidth)}%`;
  return createPortal(
    <div className={css.anchor} style={style} data-above={isAbove} aria-hidden>
      <div className={css.tip} style={{ translate: share }}>
        <span className={summary.isCode ? 'mono' : undefined}>{summary.text}</span>
        {summary.more > 0 && <small>{t('canvas.evidence.more', { n: summary.more })}</small>}
      </div>
    </div>,
    document.body,
  );
}

interface RingProps {
  readonly box: Rect;
  readonly radius: number;
  readonly isFramed?: boolean | undefined;
}

/** A card's ring lies on its border, because its neighbour may be only a few pixels away. */
function Ring({ box, radius, isFramed }: RingProps) {
  const isWord = box.height <= WORD_HEIGHT_MAX;
  const gap = isFramed ? 0.5 : isWord ? 2.25 : 2.75;
  return (
    <rect {...inflate(box, gap)} rx={isWord ? 4 : radius + gap} className={css.ring} data-word={isWord} />
  );
}

/** An arrow's halo leaves out its labels, which get a ring. */
function Halo({ shape: { paths, labelBoxes, box, evidence, isFramed } }: { readonly shape: CitedShape }) {
  const clip = useId();
  if (paths.length === 0) return <Ring box={box} radius={6} isFramed={isFramed} />;
  const rings = labelBoxes.map((label) => (
    <Ring key={boxPath(label)} box={label} radius={label.height / 2} />
  ));
  // A halo would fill a hollow arrow.
  if (isInferred(evidence) && rings.length > 0) return rings;
  return (
    <>
      <clipPath id={clip}>
        <path d={[EVERYWHERE, ...labelBoxes].map(boxPath).join('')} clipRule="evenodd" />
      </clipPath>
      <path
        d={linePath(paths, HEAD_LENGTH)}
        data-hollow={isInferred(evidence)}
        className={css.halo}
        clipPath={`url(#${clip})`}
      />
      {rings}
    </>
  );
}

interface ShapeButtonProps {
  readonly shape: CitedShape;
  readonly current?: string | undefined;
}

const ShapeButton = memo(function ShapeButton({ shape, current }: ShapeButtonProps) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const { id, evidence, label, box, paths, labelBoxes, holes } = shape;
  const isSelected = useSessionState(
    ({ selection }) => (current ?? clickedCitationOf(selection)?.shape) === id,
  );
  const button = useRef<SVGPathElement>(null);
  const [anchor, setAnchor] = useState<DOMRect>();
  const point = () => setAnchor(button.current?.getBoundingClientRect());
  const leave = () => setAnchor(undefined);
  const open = (event: MouseEvent) => {
    // A click that reaches the canvas clears the selection.
    event.stopPropagation();
    leave();
    openEvidence(session, evidence, { shape: id, label });
  };
  const summary = summaryOf(session.trace, evidence, names, t);
  const name = `${label.number} ${label.text}`.trim();
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions -- Enter clicks the button inside
    <g
      className={css.shape}
      data-selected={isSelected}
      onClick={open}
      // A shape that appears under a resting pointer is not pointed at.
      onPointerMove={(event) => event.pointerType !== 'touch' && anchor === undefined && point()}
      onPointerLeave={leave}
    >
      {(isSelected || anchor) && <Halo shape={shape} />}
      {paths.length > 0 && <path d={linePath(paths)} className={css.line} />}
      <path
        ref={button}
        role="button"
        tabIndex={-1}
        className={css.area}
        d={[...[box, ...labelBoxes.slice(1)].map(touchable), ...holes].map(boxPath).join('')}
        aria-label={t(name === '' ? 'canvas.evidence.unnamed' : 'canvas.evidence.named', {
          name,
          summary: summary.text,
        })}
        aria-pressed={isSelected}
        data-focus={`evidence:${id}`}
        data-cites={evidence.kind}
        onFocus={(event) => event.currentTarget.matches(':focus-visible') && point()}
        onBlur={leave}
      />
      {anchor && !isSelected && <Tip summary={summary} anchor={anchor} />}
    </g>
  );
}, jsonEqual);

/** Shows the panel what is drawn, and marks the fields that it highlights. */
function DrawnFields({ frame }: { readonly frame: Partial<Frame> }) {
  const store = heldPictureOf(useSession());
  const marked = useStore(store, (picture) => picture.marked);
  useEffect(() => store.setState({ frame }), [store, frame]);
  useEffect(() => () => store.setState({ frame: undefined }), [store]);
  const { items = [], wires = [], labels = [] } = frame;
  const lines = wires.filter(({ id }) => marked.includes(id)).map(({ points }) => simplified(points));
  return (
    <g data-drawn-fields>
      {marksOf([...items, ...labels].filter(({ id }) => marked.includes(id))).map(
        ({ id, box, isHighlighted }) => (
          <rect key={id} {...box} rx={5} className={css.mark} data-text={isHighlighted} />
        ),
      )}
      <path d={linePath(lines.filter((line) => line.length > 1))} className={css.markedLine} />
    </g>
  );
}

/** An inset is called by its first line, without its numbers. */
function withHeadingOnly(shape: CitedShape, items: readonly Item[]): CitedShape {
  const texts = textsByCard(items).get(shape.id) ?? [];
  const heading = texts.filter(({ rect }) => rect.y < bottomOf(texts[0]?.rect ?? rect) - 2);
  return { ...shape, label: { number: '', text: heading.map(textOf).join(' ') } };
}

/** kube-scheduler's scores, and etcd's members while the panel shows how an entry was replicated. */
function Insets({ frame }: { readonly frame: Partial<Frame> }) {
  const t = useText();
  const session = useSession();
  const colourOf = useAppColours();
  const entry = useStore(heldPictureOf(session), (picture) => picture.entry);
  const items = useMemo(
    () => [
      ...scoreTableIn(frame, session.trace, colourOf, t),
      ...(entry === undefined ? [] : memberLogsIn(frame, entry)),
    ],
    [frame, session, colourOf, t, entry],
  );
  if (items.length === 0) return null;
  return (
    <g data-insets>
      <g aria-hidden>
        <FrameView frame={{ items }} />
      </g>
      {citedShapesOf({ items }, false).map((shape) => (
        <ShapeButton key={shape.id} shape={withHeadingOnly(shape, items)} />
      ))}
    </g>
  );
}

/** Opens the step's first arrow, which a key or a link has asked for. */
function FirstArrow({ shapes }: { readonly shapes: readonly CitedShape[] }) {
  const session = useSession();
  const isWanted = useSessionState(({ wantsEvidence }) => wantsEvidence);
  useEffect(() => {
    if (!isWanted) return;
    session.set({ wantsEvidence: false });
    const rankOf = ({ label }: CitedShape) => Number.parseInt(label.number, 10) || Number.MAX_SAFE_INTEGER;
    const [first] = shapes.filter(({ paths }) => paths.length > 0).toSorted((a, b) => rankOf(a) - rankOf(b));
    if (first !== undefined) openEvidence(session, first.evidence, { shape: first.id, label: first.label });
  }, [session, shapes, isWanted]);
  return null;
}

interface EvidenceLayerProps {
  readonly frame: Partial<Frame>;
  /** The frame's targets are painted as buttons already. */
  readonly hasTargets?: boolean;
  /** The frame is drawn over the picture, and is not the picture itself. */
  readonly isOverlay?: boolean;
  /** The shape that has the ring, instead of the one that was clicked. */
  readonly current?: string;
}

export const EvidenceLayer = memo(
  ({ frame, hasTargets = false, isOverlay = false, current }: EvidenceLayerProps) => {
    const panel = use(EvidencePanelState);
    const hasPanel = panel !== 'none';
    const shapes = useMemo(
      () => (hasPanel ? citedShapesOf(frame, hasTargets) : []),
      [frame, hasTargets, hasPanel],
    );
    if (!hasPanel) return null;
    return (
      <g data-evidence-layer>
        {!isOverlay && <FirstArrow shapes={shapes} />}
        {panel === 'open' && !isOverlay && <DrawnFields frame={frame} />}
        {shapes.map((shape) => (
          <ShapeButton key={shape.id} {...{ shape, current }} />
        ))}
        {panel === 'open' && !isOverlay && <Insets frame={frame} />}
      </g>
    );
  },
);
