type XrayContext = 'normal' | 'presenting';

/** The smallest space, header included, that views are laid out for, and how far they are enlarged. */
const LIMITS: Readonly<Record<XrayContext, { widthInPx: number; heightInPx: number; max: number }>> = {
  normal: { widthInPx: 1100, heightInPx: 720, max: 1.25 },
  presenting: { widthInPx: 920, heightInPx: 500, max: 4 },
};

const STEPS_PER_UNIT = 20;

/** The factor by which an X-ray is enlarged in the given space. It is never shrunk. */
export function xrayScale(context: XrayContext, widthInPx: number, heightInPx: number): number {
  const limit = LIMITS[context];
  const fitting = Math.min(widthInPx / limit.widthInPx, heightInPx / limit.heightInPx, limit.max);
  return Math.max(1, Math.floor(fitting * STEPS_PER_UNIT) / STEPS_PER_UNIT);
}
