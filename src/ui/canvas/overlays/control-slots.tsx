/** Empty places over a frame's shapes whose ID starts with `control:`, for the feature that has their controls. */
import type { Frame } from '../../diagram/frame.ts';
import { LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import { Slot } from '../../kit/slot.tsx';

const isControl = (id: string): id is `control:${string}` => /^control:\S+$/.test(id);

export function ControlSlots({ frame }: { readonly frame: Frame }) {
  return frame.items.map(({ id, rect: { x, y, width, height } }) => {
    if (!isControl(id)) return null;
    const place = { left: x, top: y, width, height, fontSize: height / LINE_HEIGHT_IN_EM };
    return (
      <div
        key={id}
        className="nopan"
        data-own-keys
        style={{ position: 'absolute', pointerEvents: 'all', ...place }}
      >
        <Slot name={id} />
      </div>
    );
  });
}
