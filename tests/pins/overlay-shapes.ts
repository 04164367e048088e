/** Reads the trails and messages above a frame from the components that draw them. */
import { Children, createElement as h, isValidElement, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Overlays } from '../../scripts/screens/step-pictures.ts';
import type { Frame, Item, Wire } from '../../src/ui/diagram/frame.ts';
import { rect } from '../../src/ui/diagram/geometry.ts';
import { FrameView, WireView } from '../../src/ui/canvas/frame-view.tsx';

/** The items' rectangles are not in the frame's coordinates, but the wires' points are. */
export interface OverlayShapes {
  readonly items: Item[];
  readonly wires: Wire[];
}

interface Props {
  readonly children?: ReactNode;
  readonly frame?: Partial<Frame>;
  readonly wire?: Wire;
  readonly opacity?: number | string;
  readonly role?: string;
  readonly 'aria-current'?: string;
}

type Component = (props: Props) => ReactNode;

interface Inherited {
  readonly parent: string;
  readonly opacity: number;
}

/** Sees through `memo`. Undefined for an SVG element or a fragment. */
function componentOf(type: unknown): Component | undefined {
  if (typeof type === 'function') return type as Component;
  return typeof type === 'object' && type !== null && 'type' in type ? componentOf(type.type) : undefined;
}

function addFrame(shapes: OverlayShapes, frame: Partial<Frame>, { parent, opacity }: Inherited): void {
  const { items = [], wires = [], labels = [] } = frame;
  const faded = <Shape extends Item | Wire>(shape: Shape): Shape => ({
    ...shape,
    opacity: opacity * (shape.opacity ?? 1),
  });
  shapes.items.push(
    ...[...items, ...labels].map((item) => faded({ ...item, parent: item.parent || parent })),
  );
  shapes.wires.push(...wires.map(faded));
}

/** A button is a message. Its title names the verb and both ends. */
function addButton(shapes: OverlayShapes, props: Props, { parent, opacity }: Inherited): string {
  const id = `${props['aria-current'] ? 'current-' : ''}message:${shapes.items.filter(({ target }) => target).length + 1}`;
  const title = Children.toArray(props.children).find(
    (child) => isValidElement(child) && child.type === 'title',
  );
  const label = isValidElement<{ readonly children: string }>(title) ? title.props.children : '';
  const target = { kind: 'group', id, label } as const;
  shapes.items.push({
    id,
    parent,
    rect: rect(0, 0, 0, 0),
    paint: undefined,
    cue: undefined,
    target,
    opacity,
  });
  return id;
}

function collect(shapes: OverlayShapes, node: ReactNode, inherited: Inherited): void {
  for (const element of Children.toArray(node)) {
    if (!isValidElement<Props>(element)) continue;
    const { type, props } = element;
    const component = componentOf(type);
    if (component === FrameView) addFrame(shapes, props.frame ?? {}, inherited);
    else if (component === componentOf(WireView) && props.wire)
      addFrame(shapes, { wires: [props.wire] }, inherited);
    else if (component) collect(shapes, component(props), inherited);
    else
      collect(shapes, props.children, {
        parent: props.role === 'button' ? addButton(shapes, props, inherited) : inherited.parent,
        opacity: inherited.opacity * Number(props.opacity ?? 1),
      });
  }
}

export function overlayShapesOf(overlays: Overlays | undefined): OverlayShapes {
  const shapes: OverlayShapes = { items: [], wires: [] };
  // The components are called inside this one, so that their hooks work. It renders only once.
  const Collector = () => {
    collect(shapes, overlays?.elements, { parent: '', opacity: 1 });
    return null;
  };
  if (overlays) renderToStaticMarkup(overlays.provide(h(Collector)));
  return shapes;
}
