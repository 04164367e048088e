/** About how wide a label is, to choose a place for it before it is rendered. */
export const widthInEm = (text: string): number =>
  text.replaceAll(/\P{Script=Han}/gu, '').length * 0.46 + text.length * 0.54;
